import { isDefaultRule, ruleName } from '../../model/placement/rules.ts';
import { missingRulesWarning, MOVING_REGIONS_SHARE } from '../missing-rules.ts';
import { isStoreDead, isStoreDown, isTiflash, replicaStoresOf, zoneOfStore } from '../cluster.ts';
import type { ImportedCluster } from '../cluster.ts';
import { maxBy, idsOf, filterByNonNullFields, sum } from '../lists.ts';
import type { Region, Store } from '../read/parsed-text.ts';
import { MINUTE } from '../time.ts';
import type { Sentence } from '../words/index.ts';
import {
  storeLimitCostOfMove,
  LIFTED_STORE_LIMIT,
  minMoveMsUnderStoreLimits,
  storeLimitCostOfRemoval,
} from '../store-limit.ts';
import { makeFact } from './fact.ts';
import type { ClusterFact, ConditionalList } from './fact.ts';
import {
  minDrainTime,
  likelyTargetStores,
  replicaMovesOffStore,
  ruleThatNeedsStore,
} from './offline-targets.ts';
import type { ReplicaMove } from './offline-targets.ts';
import { hasMajority, isRegionServing } from '../voting.ts';
import { settingThatBlocksRepair } from '../settings.ts';
import { mayReceiveReplicas } from '../store-space.ts';

/** Returns a fact on why each Offline store is still Offline. PD makes a store a tombstone only when its last replica has left. */
export function offlineStoreFacts(imported: ImportedCluster): ClusterFact[] {
  return [...imported.stores.values()]
    .filter(({ state }) => state === 'Offline')
    .map((store) => departureOf(store, imported))
    .map((departure) => blockage(departure, imported) ?? progress(departure, imported));
}

/** What is known about the replicas that remain on an Offline store. */
interface Departure {
  readonly store: Store;
  /** The pasted Regions that have a replica on the Offline store. */
  readonly held: readonly Region[];
  readonly replicas: number;
  /** True if the pasted stores and rules determine where a replica can go. Otherwise `moves` is empty. */
  readonly knowsTargets: boolean;
  readonly moves: ReturnType<typeof replicaMovesOffStore>;
  /** Regions whose replica no store can take. */
  readonly stuck: readonly number[];
  /**
   * True if the result is a guess: for a TiFlash store without pasted placement rules, a learner that was just added as a replacement looks
   * like an extra one that TiDB has asked for.
   */
  readonly isGuessed: boolean;
  /** A warning about placement rules that the texts leave unknown; false if there is none. */
  readonly open: Sentence | false;
  readonly about: Pick<ClusterFact, 'stores' | 'regions' | 'symptom'>;
}

function departureOf(store: Store, imported: ImportedCluster): Departure {
  const regionsOnStore = imported.regions.filter((region) => replicaStoresOf(region).includes(store.id));
  const rulesWarning =
    isTiflash(store) && !imported.kinds.has('rules') ? false : missingRulesWarning(imported);
  const knowsTargets = imported.whole.has('store') && rulesWarning === false;
  const moves = knowsTargets ? replicaMovesOffStore(store.id, regionsOnStore, imported) : [];
  const stuckRegions = moves.filter(({ targets }) => targets.length === 0).map(({ region }) => region);
  const isGuessed = isTiflash(store) && !imported.hasRules;
  return {
    store,
    held: regionsOnStore,
    knowsTargets,
    moves,
    stuck: stuckRegions,
    isGuessed,
    replicas: store.replicas || regionsOnStore.length,
    open:
      rulesWarning ||
      (isGuessed && (regionsOnStore.length === 0 || stuckRegions.length > 0) && ['doubt.tiflash']),
    about: { stores: [store.id], regions: idsOf(regionsOnStore), symptom: 'offline' },
  };
}

/** Returns a fact on what keeps an Offline store from ever becoming empty; null if no obstacle is known. */
function blockage(departure: Departure, imported: ImportedCluster): ClusterFact | null {
  const { store, held, replicas, knowsTargets, moves, stuck, isGuessed, about } = departure;
  const { id } = store;
  const unservedRegions = idsOf(held.filter((region) => !isRegionServing(region, imported)));
  const canElect = held.every((region) => hasMajority(region, imported));
  if (unservedRegions.length > 0)
    return makeFact(
      'broken',
      ['offline.no-leader', id, unservedRegions],
      [canElect && ['pd.restarted'], (!canElect || !imported.whole.has('store')) && ['region.recover']],
      {
        ...about,
        regions: unservedRegions,
      },
    );
  const obstacle = knowsTargets && (replicas > 0 || !isTiflash(store)) && obstacleOf(store, imported);
  if (obstacle !== false) return makeFact('broken', obstacle, [], about);
  if (stuck.length > (isGuessed ? MOVING_REGIONS_SHARE * moves.length : 0)) {
    const says: Sentence = isTiflash(store) ? ['offline.tiflash', id] : ['offline.no-target', id, stuck];
    return makeFact('broken', says, [], { ...about, regions: stuck });
  }
  const setting = settingThatBlocksRepair('leaving', imported.settings);
  if (setting === null) return null;
  const says: Sentence =
    setting[0] === 'replica-schedule-limit'
      ? ['offline.no-limit', id]
      : ['offline.switched-off', id, ...setting];
  return makeFact('broken', says, [], about);
}

/** Returns a fact on what is left to move off an Offline store, and how long that takes. */
function progress(
  { store, held, replicas, knowsTargets, moves, open, about }: Departure,
  imported: ImportedCluster,
): ClusterFact {
  const { id } = store;
  if (replicas === 0 && store.replicas === null && !imported.whole.has('region'))
    return makeFact('unknown', ['offline.uncounted', id], [], about);
  if (replicas === 0) return makeFact('note', ['offline.empty', id], [], about);

  const pace = paceOf(store, imported);
  if (open !== false && pace[0] === 'offline.again')
    return makeFact('unknown', ['offline.unknown', id], [open, pace], about);
  const usesStoreCount = !imported.whole.has('region') && held.length < replicas;
  const targets = knowsTargets && usesStoreCount ? likelyTargetStores(store, imported) : null;
  if (targets?.length === 0 && pace[0] !== 'offline.rate')
    return makeFact('broken', ['offline.full', id], [], about);
  const meanMib = (store.replicaMib ?? Infinity) / replicas;
  const allMoves = targets === null ? moves : [{ targets, cost: replicas * storeLimitCostOfMove(meanMib) }];
  const removals = usesStoreCount
    ? replicas * storeLimitCostOfRemoval(meanMib, isStoreDown(store, imported))
    : sum(held, ({ mib }) => storeLimitCostOfRemoval(mib, isStoreDown(store, imported)));
  return makeFact(
    pace[0] === 'offline.still' ? 'risk' : 'note',
    ['offline.left', id, replicas, store.replicaMib, store.leaders],
    [
      !isStoreDead(id, imported) && ['offline.keep-running'],
      ...timeLeft(store, allMoves, removals, usesStoreCount, imported),
      exampleMove(id, moves, imported),
      store.sendingSnapshots > 0 && ['offline.sending', store.sendingSnapshots],
      pace,
    ],
    about,
  );
}

/** Describes an example move off an Offline store: its first replica that can move, and a target store for it, in the same zone if possible. */
function exampleMove(from: number, moves: Departure['moves'], imported: ImportedCluster): Sentence | false {
  const first = moves.find(({ targets }) => targets.length > 0);
  if (first === undefined) return false;
  const sameZoneTarget = first.targets.find(
    (target) => zoneOfStore(target, imported) === zoneOfStore(from, imported),
  );
  return ['offline.target', first.region, sameZoneTarget ?? first.targets[0] ?? 0];
}

/** Returns why a store cannot be emptied, as far as the list of stores alone shows; false if it shows no reason. */
function obstacleOf(store: Store, imported: ImportedCluster): Sentence | false {
  const { id } = store;
  const ruleNeedingStore = ruleThatNeedsStore(store, imported);
  if (ruleNeedingStore === undefined) return false;
  const { rule, room } = ruleNeedingStore;
  if (isTiflash(store)) return ['offline.tiflash', id];
  if (imported.hasRules || !isDefaultRule(rule))
    return ['offline.rule', id, ruleName(rule), rule.count, room];
  const receivingStoreCount = imported.tikv.filter((each) => mayReceiveReplicas(each, imported)).length;
  if (receivingStoreCount < rule.count) return ['offline.few-stores', id, receivingStoreCount, rule.count];
  // Skip this general explanation if the store's Regions were pasted, since they give a more exact one.
  const hasListedReplica = imported.regions.some((region) => replicaStoresOf(region).includes(id));
  return !hasListedReplica && ['offline.isolation', id, rule.isolationLevel ?? ''];
}

/**
 * Describes the minimum time to empty a store. The targets' limits decide, unless the store's own limit was set again after `store delete`
 * had lifted it (pd: server/cluster/cluster.go).
 */
function timeLeft(
  { id }: Store,
  moves: readonly ReplicaMove[],
  removals: number,
  isCounted: boolean,
  imported: ImportedCluster,
): ConditionalList<Sentence> {
  const { storeLimits, settings } = imported;
  const { ms, stores, perMinute } = minDrainTime(moves, imported);
  const { removePeer = LIFTED_STORE_LIMIT } = storeLimits.get(id) ?? {};
  const removalMinMs = minMoveMsUnderStoreLimits(removals, [removePeer]);
  if (Math.max(ms, removalMinMs) === 0 || !settings.usesStoreLimits) return [];
  return [
    removalMinMs > ms
      ? ['offline.own-limit', removalMinMs, id, removePeer]
      : ['offline.least', ms, stores, perMinute],
    removalMinMs <= ms &&
      stores.some((target) => storeLimits.get(target)?.isPasted === false) && ['offline.usual-limit'],
    isCounted && ['offline.by-count'],
  ];
}

function paceOf(store: Store, imported: ImportedCluster): Sentence {
  const heartbeatAgeOf = ({ heartbeatMs }: Store): number =>
    heartbeatMs === null ? 0 : (store.heartbeatMs ?? 0) - heartbeatMs;
  const first = maxBy(
    filterByNonNullFields(imported.reports, 'replicas').filter(
      ({ id, state }) => id === store.id && state === 'Offline',
    ),
    heartbeatAgeOf,
  );
  if (first === undefined || store.replicas === null) return ['offline.again'];
  const movedReplicas = first.replicas - store.replicas;
  const elapsedMs = heartbeatAgeOf(first);
  if (elapsedMs < MINUTE) return ['offline.again'];
  return movedReplicas > 0
    ? ['offline.rate', movedReplicas, elapsedMs, (elapsedMs * store.replicas) / movedReplicas]
    : ['offline.still', elapsedMs];
}
