import type { StoreLimits } from '../../model/placement/store-spec.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import { isStoreDown } from '../cluster.ts';
import type { ImportedCluster } from '../cluster.ts';
import { commonest, sum } from '../lists.ts';
import { storeLimitCostOfMove, LIFTED_STORE_LIMIT, storeLimitCostOfRemoval } from '../store-limit.ts';
import { regionGroupMib, sumRegionGroupsByStore } from './region-groups.ts';
import type { RegionGroup } from './region-groups.ts';

/** The store limits of a run, in replicas per minute. */
export interface RunStoreLimits {
  /** The default store limit of the run, which is that of most stores. */
  readonly usual: number;
  of(store: number): Required<StoreLimits>;
}

const LIMIT_MAX = LIMITS.storeLimit.max;
const LIMIT_STEPS_PER_UNIT = 1 / LIMITS.storeLimit.min;
/** A store whose own limit exceeds the run's default store limit by at most this factor uses the default. */
const USUAL_LIMIT_TOLERANCE = 1.02;

/**
 * Returns the store limits for a simulation: the real ones times `speedup`. They are then lowered to make up for grouping, since a
 * simulated Region that represents several real ones counts against a limit only once.
 */
export function scaledStoreLimits(
  imported: ImportedCluster,
  groups: readonly RegionGroup[],
  speedup: number,
): RunStoreLimits {
  const { regions, settings, storeLimits, stores, tikv } = imported;
  const share =
    sum(groups, (group) => storeLimitCostOfMove(regionGroupMib(group))) /
      sum(regions, ({ mib }) => storeLimitCostOfMove(mib)) || 1;
  const scaleLimit = (realCostByStore = LIFTED_STORE_LIMIT, by = share): number =>
    settings.usesStoreLimits && realCostByStore < LIMIT_MAX
      ? Math.min(
          LIMIT_MAX,
          Math.max(1, Math.floor(realCostByStore * speedup * by * LIMIT_STEPS_PER_UNIT)) /
            LIMIT_STEPS_PER_UNIT,
        )
      : LIMIT_MAX;
  // A draining store loses all its replicas, so the ratio of the simulated (grouped) cost of removing them to the real cost can be computed
  // for that store.
  const costThere = (mib: number, id: number): number => {
    const store = stores.get(id);
    return storeLimitCostOfRemoval(mib, store !== undefined && isStoreDown(store, imported));
  };
  const groupedCostByStore = sumRegionGroupsByStore(groups, costThere);
  const realCosts = sumRegionGroupsByStore(
    regions.map((representative) => ({ members: [representative], representative })),
    costThere,
  );
  const shareOf = (id: number): number =>
    stores.get(id)?.state === 'Up'
      ? share
      : (groupedCostByStore.get(id) ?? 0) / (realCosts.get(id) ?? 0) || share;
  const commonestLimit = commonest(tikv.map(({ id }) => storeLimits.get(id)?.addPeer));
  return {
    usual: Math.max(1, Math.floor(scaleLimit(commonestLimit))),
    of: (id) => ({
      addPeer: scaleLimit(storeLimits.get(id)?.addPeer),
      removePeer: scaleLimit(storeLimits.get(id)?.removePeer, shareOf(id)),
    }),
  };
}

/** Returns the limits of a store that differ from a scenario's defaults. By default, an Offline store's limit on removals is lifted. */
export function storeLimitOverrides(
  limits: RunStoreLimits,
  store: number,
  isOffline: boolean,
): { limits?: StoreLimits } {
  const { addPeer, removePeer } = limits.of(store);
  const isUsual = (limit: number): boolean =>
    limit >= limits.usual && limit <= USUAL_LIMIT_TOLERANCE * limits.usual;
  const storeOverrides = {
    ...(isUsual(addPeer) ? {} : { addPeer }),
    ...((isOffline ? removePeer === LIMIT_MAX : isUsual(removePeer)) ? {} : { removePeer }),
  };
  return Object.keys(storeOverrides).length === 0 ? {} : { limits: storeOverrides };
}
