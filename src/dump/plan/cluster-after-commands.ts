import { buildRuleList, isDefaultRule } from '../../model/placement/rules.ts';
import { MIB } from '../../model/settings/setting.ts';
import { type ImportedCluster, isTiflash, groupStoresByLabel } from '../cluster.ts';
import { commonest, maxBy, idsOf, sum, unique } from '../lists.ts';
import { storeLimitsOf } from '../placement.ts';
import type { Store } from '../read/parsed-text.ts';
import { LIFTED_STORE_LIMIT } from '../store-limit.ts';
import { MINUTE } from '../time.ts';
import type { ClusterChange, NewStore } from './change.ts';

/**
 * Returns the cluster as PD would report it right after the operator's commands, before PD has moved anything. Stores that are only
 * Disconnected have come back unless they are removed, lagging replicas have caught up, and every Region has a size.
 */
export function clusterAfterCommands(imported: ImportedCluster, change: ClusterChange): ImportedCluster {
  const lastId = maxBy([...imported.stores.keys()], Number) ?? 0;
  const addedStores = change.add.map((store, i) => newStore(store, lastId + i + 1, i + 1, imported));
  // Deleting a store that is Offline already changes nothing, not even its limit (pd: server/cluster/cluster.go, RemoveStore).
  const deletedStoreIds = change.remove.filter((id) => imported.stores.get(id)?.state !== 'Offline');
  const restoredStoreIds = idsOf(
    [...imported.stores.values()].filter(
      ({ id, state }) => state === 'Disconnected' && !deletedStoreIds.includes(id),
    ),
  );
  const stores = [...imported.stores.values(), ...addedStores].map((store): Store => {
    if (deletedStoreIds.includes(store.id)) return { ...store, state: 'Offline', silentMs: silenceOf(store) };
    return restoredStoreIds.includes(store.id) ? { ...store, state: 'Up' } : store;
  });
  const tikvStores = stores.filter((store) => store.state !== 'Tombstone' && !isTiflash(store));
  const maxReplicas = change.replicas ?? imported.settings.maxReplicas;
  const rules = imported.rules.map((rule) =>
    change.replicas !== null && isDefaultRule(rule) ? { ...rule, count: maxReplicas } : rule,
  );
  const limits = storeLimitsOf(imported.readings, stores, imported.config);
  // `store limit all` also sets the limit of stores that join later.
  const commonestLimit = commonest(imported.tikv.map(({ id }) => imported.storeLimits.get(id)?.addPeer));
  const limitOf = (id: number) => change.limit ?? (id > lastId ? commonestLimit : undefined);
  const regionMib = defaultRegionMib(imported);
  return {
    ...imported,
    stores: new Map(stores.map((store) => [store.id, store])),
    tikv: tikvStores,
    zones: groupStoresByLabel(imported.zoneLabel ?? '', tikvStores),
    regions: imported.regions.map((region) =>
      region.mib > 0 && region.down.length + region.pending.length === 0
        ? region
        : {
            ...region,
            mib: region.mib || regionMib,
            down: region.down.filter((id) => !restoredStoreIds.includes(id)),
            pending: [],
          },
    ),
    settings: { ...imported.settings, maxReplicas },
    rules,
    ruleList: buildRuleList(rules, imported.ruleGroups),
    storeLimits: new Map(
      [...limits].map(([id, own]) => [
        id,
        {
          ...own,
          addPeer: limitOf(id) ?? own.addPeer,
          removePeer: deletedStoreIds.includes(id) ? LIFTED_STORE_LIMIT : (limitOf(id) ?? own.removePeer),
        },
      ]),
    ),
  };
}

/** Returns the `silentMs` to give a store that becomes Offline. Its state then no longer says whether it is dead, so this value must. */
function silenceOf({ state, silentMs }: Store): number {
  if (state === 'Down') return Infinity;
  return state === 'Disconnected' ? Math.max(silentMs, 2 * MINUTE) : 0;
}

/**
 * Returns the size to assume for a Region whose size is unknown: the average of the other Regions, else of the stores' replicas, else the
 * size at which Regions split.
 */
export function defaultRegionMib({ regions, tikv, settings }: ImportedCluster): number {
  const sizedRegions = regions.filter(({ mib }) => mib > 0);
  const ofStores =
    sum(tikv, ({ replicaMib }) => replicaMib ?? NaN) / sum(tikv, ({ replicas }) => replicas ?? NaN);
  return (
    Math.round(sum(sizedRegions, ({ mib }) => mib) / sizedRegions.length || ofStores) || settings.splitMib
  );
}

/**
 * Builds a store that a plan adds. Its location labels above the zone are copied from another store in that zone. For those below the zone,
 * it gets a rack and a host of its own.
 */
function newStore(
  { labels: given, capacityMib }: NewStore,
  id: number,
  number: number,
  imported: ImportedCluster,
): Store {
  const { zoneLabel, zones, tikv } = imported;
  const labelLevels = unique(imported.rules.flatMap(({ locationLabels = [] }) => locationLabels));
  const [neighbour] = zones.get(given.get(zoneLabel ?? '') ?? '') ?? [];
  const levelsAboveZone = labelLevels.slice(0, Math.max(0, labelLevels.indexOf(zoneLabel ?? '')));
  const locationPairs = labelLevels.map(
    (level) =>
      [
        level,
        (levelsAboveZone.includes(level) ? neighbour?.labels.get(level) : undefined) ?? `new-${number}`,
      ] as const,
  );
  const capacity =
    capacityMib === null ? (commonest(tikv.map((store) => store.capacity)) ?? 0) : capacityMib * MIB;
  return {
    id,
    address: '',
    state: 'Up',
    labels: new Map([...locationPairs, ...given]),
    version: imported.version,
    heartbeatMs: imported.nowMs,
    silentMs: 0,
    uptimeMs: 0,
    capacity,
    available: capacity,
    leaders: 0,
    leaderWeight: 1,
    leaderScore: 0,
    leaderMib: 0,
    replicas: 0,
    replicaMib: 0,
    used: 0,
    regionWeight: 1,
    regionScore: 0,
    slowScore: 1,
    sendingSnapshots: 0,
  };
}
