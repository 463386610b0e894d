import { AssertionError } from '../../base/assert.ts';
import { ruleOn, type SystemConfig } from '../../model/config.ts';
import type { PdRow } from '../../model/frame.ts';
import type { ClusterName, ProcessId, StoreId, ZoneId } from '../../model/ids.ts';
import type { RulesByKeyRange } from '../../model/placement/rules.ts';
import type { Region } from '../../model/region.ts';
import type { ClusterSpec, ScenarioDoc } from '../../scenario/document/document.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import { isolationOf } from '../../scenario/document/placement.ts';
import type { Actor } from '../../sim/actor.ts';
import type { World } from '../../sim/world.ts';
import { EtcdMember } from '../../systems/etcd/member.ts';
import { hasReadWorkloads } from '../../scenario/workloads/traits.ts';
import { PdServer } from '../../systems/pd-server/index.ts';
import { PdActor } from '../../systems/pd/index.ts';
import type { Known, PdOptions } from '../../systems/pd/index.ts';
import { R_GC_SAFEPOINT, serviceOf, StatusTap } from '../../systems/ticdc/index.ts';
import type { WorldBuilder } from './builder.ts';
import { ETCD, pdMemberIdsOf, pdProcesses, RECOVERY_PD, UPSTREAM_PD } from './members.ts';
import { storeProcess } from './stores.ts';
import { firstRecoveryRegionOf } from '../../scenario/document/ids.ts';

/** How many Region ids are reserved for the downstream cluster. */
const RECOVERY_REGION_IDS = 50_000;

/** Where PD's ids begin, and what it knows at the start. */
export interface PdInitialState {
  readonly zones: readonly ZoneId[];
  /** The placement rules; null for the default rule, which spreads replicas by zone. */
  readonly rules: RulesByKeyRange | null;
  readonly firstRegionId: number;
  readonly firstPeerId: number;
  readonly regions: readonly Region[];
  readonly leaders: readonly StoreId[];
  readonly known?: Known;
}

export function addPd(builder: WorldBuilder, cluster: ClusterName, start: PdInitialState): void {
  const { config: common, rules } = builder.scenario;
  const gcLifeTimeUs = cluster === 'recovery' ? builder.scenario.cluster.recovery?.gcLifeTimeUs : undefined;
  const { firstRegionId, firstPeerId } = start;
  const baseConfig = gcLifeTimeUs === undefined ? common : { ...common, pd: { ...common.pd, gcLifeTimeUs } };
  const configWithRules =
    start.rules === null ? baseConfig : withPlacement(baseConfig, builder.scenario.cluster, start.rules);
  const withReaders =
    cluster === 'upstream' && hasReadWorkloads(builder.scenario)
      ? { ...configWithRules, readers: common.reads }
      : configWithRules;
  // Reserve the downstream cluster's Region ids. Each new PD leader skips a block of ids, so a dozen failovers would reach them.
  const from = firstRecoveryRegionOf(builder.scenario.cluster);
  const config: PdOptions['config'] =
    cluster === 'upstream' && builder.scenario.cluster.recovery !== null
      ? { ...withReaders, reservedRegionIds: { from, to: from + RECOVERY_REGION_IDS } }
      : withReaders;
  const members = pdMemberIdsOf(cluster, builder.scenario);
  const hasEtcd = cluster === 'upstream' && builder.scenario.cluster.etcd === null;
  const separateEtcd = members.length > 1 ? { etcd: ETCD } : {};
  members.forEach((process, i) => {
    const etcd = hasEtcd ? { etcd: process } : separateEtcd;
    const pd = new PdActor({ process, cluster, config, rules, firstRegionId, firstPeerId, ...etcd });
    if (cluster === 'upstream') for (const service of firstServices(builder.scenario)) pd.holdGcFor(service);
    pd.bootstrap(start.regions, start.leaders, start.known);
    const actor: Actor = hasEtcd
      ? new PdServer(pd, etcdMember(process, members, builder), preferenceOf(i, members, builder.scenario))
      : pd;
    builder.add(process, 'pd', cluster, start.zones[i] ?? '', actor);
  });
}

/**
 * The initial GC service safe points. A changefeed that exists from the start got its safe point when it was created, however long the
 * first owner takes to start it.
 */
function firstServices({ cluster, rules }: ScenarioDoc): string[] {
  return cluster.changefeeds
    .filter(({ atUs, after }) => atUs === 0 && after === undefined && ruleOn(rules, R_GC_SAFEPOINT))
    .map(({ id }) => serviceOf('creating', id));
}

/** Returns PD's config with the placement rules, and with the rule checker, without which they would have no effect. */
function withPlacement(
  config: SystemConfig,
  cluster: ClusterSpec,
  first: RulesByKeyRange,
): PdOptions['config'] {
  const { leaderAz: leaderZone } = cluster;
  const rules = cluster.placement?.rules === undefined ? undefined : first;
  const schedulers = new Set(config.pd.schedulers);
  if ((rules ?? leaderZone) !== undefined) schedulers.add('rule-checker');
  const placement = { rules, leaderZone, isolation: isolationOf(cluster) };
  return { store: config.store, pd: { ...config.pd, schedulers: [...schedulers] }, placement };
}

/** PD checks its members' priorities once a minute, which is twenty of etcd's election timeouts (pd: server/config/config.go). */
const ELECTIONS_PER_PRIORITY_CHECK = 20;

/** Returns the PD members that this one outranks in leader priority, and how often it checks; null if it outranks none. */
function preferenceOf(member: number, members: readonly ProcessId[], { cluster, config }: ScenarioDoc) {
  const { priorities = [] } = cluster.pd;
  const lowerPriorityMembers = members.filter((_, i) => (priorities[i] ?? 0) < (priorities[member] ?? 0));
  return lowerPriorityMembers.length === 0
    ? null
    : {
        lowerPriority: lowerPriorityMembers,
        everyUs: ELECTIONS_PER_PRIORITY_CHECK * config.pd.etcdElectionUs,
      };
}

function etcdMember(
  process: ProcessId,
  members: readonly ProcessId[],
  { scenario, chance }: WorldBuilder,
): EtcdMember {
  const { etcdTickUs, etcdElectionUs } = scenario.config.pd;
  const rng = chance.fork(`${process}/etcd`);
  const tap = new StatusTap(scenario.cluster.tables !== undefined);
  return new EtcdMember({
    process,
    members,
    tickUs: etcdTickUs,
    electionUs: etcdElectionUs,
    rng,
    tap,
    limits: scenario.limits,
  });
}

/** The upstream PD's leader, or its first member if there is no leader. */
export function pdLeader(world: World): ProcessId {
  return leaderOf(world, 'serving') ?? leaderOf(world, 'leading') ?? UPSTREAM_PD;
}

/** The members of the upstream PD. */
export function pdMembers(world: World): ProcessId[] {
  return pdProcesses(LIMITS.pdMembers).filter((id) => world.hasProcess(id));
}

export function pdOf(world: World, process: ProcessId = pdLeader(world)): PdActor {
  const { actor } = world.process(process);
  if (actor instanceof PdActor) return actor;
  if (actor instanceof PdServer) return actor.pd;
  throw new AssertionError(`${process} is no PD`);
}

/** The Region of an encoded key, as the PD of a cluster knows it. */
export function pdRegionOfKey(key: string, cluster: ClusterName, world: World): Region | null {
  return pdOf(world, cluster === 'upstream' ? pdLeader(world) : RECOVERY_PD).state.regionByKey(key);
}

/** The etcd member embedded in a PD member; null if etcd is a separate process. */
export function embeddedEtcd(world: World, process: ProcessId): EtcdMember | null {
  const { actor } = world.process(process);
  return actor instanceof PdServer ? actor.etcd : null;
}

export function pdRows(world: World): PdRow[] {
  return [...pdMembers(world), RECOVERY_PD]
    .filter((id) => world.hasProcess(id))
    .map((id) => {
      const pd = pdOf(world, id);
      const row = pd.status();
      if (world.process(id).health === 'down') return { ...row, leader: false, operators: [] };
      const unreportedRoutes = row.leader
        ? pd.state
            .regions()
            .filter(
              ({ leaderStore }) =>
                leaderStore === 0 || world.process(storeProcess(leaderStore, world)).health !== 'up',
            )
        : [];
      const settings = pd.state.changedSettings();
      const { leaderZones } = pd.state.patrol.picture;
      return {
        ...row,
        ...(unreportedRoutes.length > 0 && { unheard: unreportedRoutes.map(({ region }) => region.id) }),
        ...(row.leader &&
          id !== RECOVERY_PD && {
            schedulers: pd.state.schedulers(),
            ...(leaderZones.length > 0 && { leaderZones }),
            ...(Object.keys(settings).length > 0 && { changedSettings: settings }),
          }),
      };
    });
}

/**
 * Returns the PD member that was elected last among those that consider themselves leader, as a paused one still may. At a tie, a running
 * member wins.
 */
function leaderOf(world: World, what: 'serving' | 'leading'): ProcessId | null {
  let bestMember: { readonly id: ProcessId; readonly rank: number } | null = null;
  for (const id of pdMembers(world)) {
    const { health } = world.process(id);
    const pd = pdOf(world, id);
    if (health === 'down' || !pd.leading || (what === 'serving' && !pd.serving)) continue;
    const rank = pd.electedRevision * 2 + (health === 'up' ? 1 : 0);
    if (bestMember === null || rank > bestMember.rank) bestMember = { id, rank };
  }
  return bestMember === null ? null : bestMember.id;
}

/** True if an unsafe recovery has made this store Tombstone. A real PD would reject such a store when it starts. */
export function isStoreDeclaredFailed(id: ProcessId, world: World): boolean {
  return pdOf(world).state.hasFailed(id);
}
