import type { StoreId } from '../../model/ids.ts';
import { replicaCountOf, rulesForRange } from '../../model/placement/rules.ts';
import { staysVoter, type Region } from '../../model/region.ts';
import type { ReplicaShortage } from '../../model/shortage.ts';
import type { TraceEvent } from '../../model/trace.ts';
import type { World } from '../../sim/world.ts';
import { pdOf } from '../servers/pd.ts';
import { regionExistsAmong, regionsOf, upstreamStores } from '../servers/regions.ts';

/** True if an event can change which Regions lack a replica. Counting them visits every replica, so it is done only after such events. */
export function mayChangeShortage({ kind }: TraceEvent): boolean {
  return (
    kind === 'region.updated' ||
    kind === 'process.crashed' ||
    kind === 'process.started' ||
    kind === 'process.paused' ||
    kind === 'process.resumed' ||
    kind === 'command.applied'
  );
}

/** Counts the Regions that lack a replica now, and returns the run's list of shortages updated with that count. */
export function updatedShortages(
  shortages: readonly ReplicaShortage[],
  world: World,
): readonly ReplicaShortage[] {
  const last = shortages.at(-1);
  const open = last?.until === null ? last : undefined;
  const stopped = stoppedStoresOf(world);
  if (open === undefined && stopped.length === 0) return shortages;
  const regions = underReplicatedRegionsOf(world, stopped).length;
  if (regions === (open?.regions ?? 0)) return shortages;
  if (open === undefined)
    return [...shortages, { since: world.now, until: null, regions, stores: stopped, isRepaired: false }];
  const end = regions === 0 && {
    until: world.now,
    isRepaired: open.stores.every((store) => stopped.includes(store)),
  };
  return shortages.with(-1, { ...open, regions, ...end });
}

function stoppedStoresOf(world: World): StoreId[] {
  return upstreamStores(world).flatMap(({ store, isUp }) => (isUp && !store.diskLost ? [] : store.storeId));
}

/** Returns the upstream Regions with fewer voters on running stores than their placement rules ask for. */
export function underReplicatedRegionsOf(world: World, stopped = stoppedStoresOf(world)): Region[] {
  const { picture } = pdOf(world).state.patrol;
  const [ruleList, maxReplicas] = [picture.configuredRules([]), picture.maxReplicas];
  const regions = regionsOf(world);
  const shortRegions = [...regions.values()].filter((region) => {
    const rules = rulesForRange(ruleList, region).filter(({ role }) => role !== 'learner');
    const voters = region.peers.filter((peer) => staysVoter(peer) && !stopped.includes(peer.storeId));
    return voters.length < (rules.length === 0 ? maxReplicas : replicaCountOf(rules));
  });
  return shortRegions.length === 0 ? [] : shortRegions.filter(regionExistsAmong(regions));
}
