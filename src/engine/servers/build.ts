import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';
import type { ZoneId, ClusterName, RegionId } from '../../model/ids.ts';
import type { ClusterSpec, ZoneDistance, RegionSpec, ScenarioDoc } from '../../scenario/document/document.ts';
import type { RulesByKeyRange } from '../../model/placement/rules.ts';
import { initialPlacementRules } from '../../scenario/document/placement.ts';
import { clusterProblemOf } from '../../scenario/document/validate-cluster.ts';
import { hasReadWorkloads } from '../../scenario/workloads/traits.ts';
import type { ZoneLatencies } from '../../sim/network.ts';
import { World } from '../../sim/world.ts';
import { addReadClients } from '../reads/index.ts';
import { addStreamingClusters } from '../streaming/index.ts';
import { addReverseReplication } from './bdr.ts';
import { WorldBuilder } from './builder.ts';
import { addCaptures } from './captures.ts';
import { addClients } from './clients.ts';
import { addEtcd } from './etcd.ts';
import { initialPdClusterInfo, explicitlyPlacedRegions } from './explicit-layout.ts';
import type { StorePlacement } from './layout.ts';
import { placeInitialRegions } from './layout.ts';
import { addPd } from './pd.ts';
import { addStores, FIRST_RECOVERY_PEER, recoveryStores, upstreamStores } from './stores.ts';
import { addSinkTargetServers } from './targets.ts';
import { firstRecoveryRegionOf, nextRegionIdOf, regionIdsOf } from '../../scenario/document/ids.ts';

/**
 * Builds the world of a scenario at time 0, with its processes in a fixed order: PD, stores, etcd, captures, clients, the downstream
 * cluster's PD and stores, the changefeeds' other targets, BDR mode's reverse direction, streaming clusters, then read clients. Fails with
 * a one-line message if it cannot be built. Add new kinds of server last, since the order affects every fingerprint.
 */
export function buildWorld(scenario: ScenarioDoc): Result<World> {
  const problem = clusterProblemOf(scenario);
  if (problem !== null) return fail(problem);
  const { azs: zones, distances } = scenario.cluster;
  const world = new World({
    seed: scenario.seed,
    net: scenario.config.net,
    disk: scenario.config.disk,
    limits: scenario.limits,
    ...(distances === undefined ? {} : { zoneLatencies: latenciesOf(zones, distances) }),
  });
  const builder = new WorldBuilder(scenario, world);
  const { pd, splitKeys, regions, replicas, recovery } = scenario.cluster;
  addCluster(builder, 'upstream', upstreamStores(scenario), {
    pdZones: [pd.az, ...pd.otherAzs],
    splitKeys,
    regions,
    replicas,
    rules: initialPlacementRules(scenario.cluster),
    firstRegionId: regionIdsOf(scenario.cluster)[0] ?? 1,
    firstPeerId: 1,
  });
  addEtcd(builder);
  addCaptures(builder);
  addClients(builder);
  if (recovery !== null) {
    addCluster(builder, 'recovery', recoveryStores(scenario, recovery.stores, recovery.az), {
      pdZones: [recovery.az],
      splitKeys: recovery.splitKeys ?? [],
      replicas: recovery.replicas,
      rules: null,
      firstRegionId: firstRecoveryRegionOf(scenario.cluster),
      firstPeerId: FIRST_RECOVERY_PEER,
    });
  }
  addSinkTargetServers(builder);
  for (const { id, bdrMode } of scenario.cluster.changefeeds)
    if (bdrMode === true) addReverseReplication(id, builder);
  const buildError = scenario.cluster.streaming === undefined ? null : addStreamingClusters(builder);
  if (hasReadWorkloads(scenario)) addReadClients(builder);
  return buildError === null ? ok(world) : fail(buildError);
}

function latenciesOf(zones: ClusterSpec['azs'], distances: readonly ZoneDistance[]): ZoneLatencies {
  const latencies = new Map(zones.map(({ id }) => [id, new Map<ZoneId, number>()]));
  for (const {
    between: [a = '', b = ''],
    roundTripUs,
  } of distances) {
    latencies.get(a)?.set(b, Math.floor(roundTripUs / 2));
    latencies.get(b)?.set(a, Math.floor(roundTripUs / 2));
  }
  return latencies;
}

interface ClusterPlan {
  readonly pdZones: readonly ZoneId[];
  readonly splitKeys: readonly string[];
  readonly regions?: readonly RegionSpec[] | undefined;
  readonly replicas: number;
  readonly rules: RulesByKeyRange | null;
  readonly firstRegionId: RegionId;
  readonly firstPeerId: number;
}

/** Adds a TiKV cluster: its PD and its stores, with their initial Regions. */
function addCluster(
  builder: WorldBuilder,
  cluster: ClusterName,
  stores: readonly StorePlacement[],
  plan: ClusterPlan,
): void {
  const placedRegions =
    plan.regions === undefined
      ? placeInitialRegions({ stores, ...plan })
      : explicitlyPlacedRegions(plan.splitKeys, plan.regions, regionIdsOf(builder.scenario.cluster));
  // Initialise PD's state directly if the scenario configures it, since PD could not learn that from the stores' heartbeats.
  const isGiven =
    plan.regions !== undefined ||
    plan.rules !== null ||
    stores.some(
      ({ down, offline, regionWeight, limits }) =>
        down === true || offline === true || (regionWeight ?? limits) !== undefined,
    );
  addPd(builder, cluster, {
    zones: plan.pdZones,
    rules: plan.rules,
    firstRegionId:
      plan.regions === undefined
        ? plan.firstRegionId + placedRegions.length
        : nextRegionIdOf(builder.scenario.cluster),
    firstPeerId: plan.firstPeerId + placedRegions.reduce((sum, { region }) => sum + region.peers.length, 0),
    regions: placedRegions.map((entry) => entry.region),
    leaders: placedRegions.map((entry) => entry.leaderStore),
    ...(isGiven ? { known: initialPdClusterInfo(cluster, stores, placedRegions, plan.replicas) } : {}),
  });
  addStores(builder, cluster, stores, placedRegions);
}
