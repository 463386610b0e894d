import { allowsLeader } from '../../model/placement/rules.ts';
import { missingRulesWarning } from '../missing-rules.ts';
import { runsScheduler, zoneOfStore } from '../cluster.ts';
import type { ImportedCluster } from '../cluster.ts';
import { labelledStore, distinctPlacementRuleSets } from '../fit.ts';
import { groupBy, maxBy, idsOf, filterByNonNullFields, sum, unique } from '../lists.ts';
import type { Store } from '../read/parsed-text.ts';
import { MINUTE } from '../time.ts';
import type { Sentence } from '../words/index.ts';
import { makeFact, withoutFalse } from './fact.ts';
import type { ClusterFact, ConditionalList } from './fact.ts';
import { SLOW_SCORE } from './slow.ts';
import { lacksManyLeaders } from '../unreported.ts';

const BALANCE_LEADER = 'balance-leader-scheduler';
/** PD's default tolerance when it balances by count: how many leaders one store may have too many, and the other too few. */
const LEADER_TOLERANCE = 5;
/** When PD balances leaders by size, its tolerance is this share of the fullest store's Regions, and at least one Region. */
const SIZE_TOLERANCE = 0.005;
const RECENT_START_MS = 30 * MINUTE;

/** Returns facts on whether PD would balance the leaders, and on what prevents it. */
export function leaderFacts(imported: ImportedCluster): ConditionalList<ClusterFact> {
  const orderFacts = withoutFalse(orders(imported));
  return [
    ...orderFacts,
    ...(lacksManyLeaders(imported)
      ? [makeFact('unknown', ['leaders.unreported'])]
      : [...byRules(imported), largeRegions(imported)]),
    imported.whole.has('scheduler') && orderFacts.length === 0 && makeFact('fine', ['leaders.schedulers']),
  ];
}

/** Returns facts on the schedulers and limits with which operators have restricted PD. */
function orders(imported: ImportedCluster): ConditionalList<ClusterFact> {
  const { evicted, granted, paused, settings } = imported;
  return [
    evicted[0] === undefined
      ? imported.schedulers.includes('evict-leader-scheduler') && makeFact('risk', ['leaders.evicted-where'])
      : makeFact(
          'risk',
          ['leaders.evicted', evicted],
          [evicted.length >= settings.maxReplicas && ['leaders.no-heir'], ['leaders.remove', evicted[0]]],
          { stores: evicted },
        ),
    granted.length > 0 && makeFact('risk', ['leaders.granted', granted], [], { stores: granted }),
    settings.leaderLimit === 0 && makeFact('risk', ['leaders.no-limit']),
    ...unique([BALANCE_LEADER, 'balance-region-scheduler', ...paused]).map(
      (name) =>
        !runsScheduler(name, imported) &&
        makeFact('risk', [paused.includes(name) ? 'leaders.paused' : 'leaders.no-scheduler', name]),
    ),
  ];
}

/**
 * Checks the balance of leaders within each group of stores that the placement rules allow to lead the same ranges. Other stores cannot be
 * compared. If the rules are not known, all TiKV stores form one group.
 */
function byRules(imported: ImportedCluster): ConditionalList<ClusterFact> {
  if (!imported.hasRules || missingRulesWarning(imported) !== false)
    return [balance(imported.tikv, imported)];
  const ruleSets = distinctPlacementRuleSets(imported).map((rules) => {
    const leaderRules = rules.filter(({ role }) => role === 'leader');
    return leaderRules.length > 0 ? leaderRules : rules;
  });
  const groups = groupBy(imported.tikv, ({ id }) =>
    ruleSets.map((rules) => Number(allowsLeader(rules, labelledStore(id, imported)))).join(''),
  );
  return [...groups].map(([leads, stores]) =>
    leads.includes('1')
      ? balance(stores, imported)
      : makeFact('note', ['leaders.by-rule', idsOf(stores)], [], { stores: idsOf(stores) }),
  );
}

/**
 * Returns a warning if placement rules that were not pasted may explain why a store has few leaders. A whole zone without leaders suggests
 * such a rule, unless the zone has only one store and a scheduler may be evicting its leaders.
 */
function doubtAbout({ id }: Store, imported: ImportedCluster): Sentence | false {
  const zone = zoneOfStore(id, imported);
  const members = (zone === '' ? undefined : imported.zones.get(zone)) ?? [];
  const isEvicting =
    !imported.whole.has('scheduler') || imported.schedulers.some((name) => name.startsWith('evict-leader'));
  const hasNoLeaders =
    members.length > Number(isEvicting) && members.every(({ leaders: count }) => count === 0);
  return (
    missingRulesWarning(imported) ||
    (hasNoLeaders && !imported.hasRules && imported.settings.usesRules && ['doubt.leaders', zone])
  );
}

function balance(among: readonly Store[], imported: ImportedCluster): ClusterFact | false {
  const { settings } = imported;
  const stores = filterByNonNullFields(among, 'leaders').filter(
    ({ id, state, slowScore, replicas, leaderWeight }) =>
      state === 'Up' &&
      replicas !== 0 &&
      leaderWeight > 0 &&
      slowScore < SLOW_SCORE &&
      !imported.evicted.includes(id),
  );
  // Without a version or settings, the stores' leader scores show whether PD balances by size or by count.
  const bySize =
    settings.leadersBySize ||
    filterByNonNullFields(stores, 'leaderMib').some(
      (store) =>
        store.leaderWeight === 1 && store.leaderScore === store.leaderMib && store.leaderMib > store.leaders,
    );
  if (bySize && stores.some(({ leaderMib }) => leaderMib === null)) return false;
  const score = (store: Store): number =>
    ((bySize ? store.leaderMib : store.leaders) ?? 0) / store.leaderWeight;
  const [most, ...others] = stores.toSorted((a, b) => score(b) - score(a));
  const lowestStore = others.at(-1);
  if (most === undefined || lowestStore === undefined) return false;
  const tolerance =
    toleranceOf(stores, bySize, settings) * (1 / most.leaderWeight + 1 / lowestStore.leaderWeight);
  const difference = score(most) - score(lowestStore);
  const extremes = [most.id, most.leaders, lowestStore.id, lowestStore.leaders] as const;
  const rule: ConditionalList<Sentence> = [
    [bySize ? 'leaders.by-size' : 'leaders.by-count', difference, tolerance],
    stores.some(({ leaderWeight }) => leaderWeight !== 1) && ['leaders.weights'],
  ];
  const factSubject = { stores: idsOf(among), symptom: 'leaders' } as const;
  if (difference <= tolerance)
    return imported.whole.has('store') && makeFact('fine', ['leaders.rests', ...extremes], rule, factSubject);
  const uptimeMs = lowestStore.uptimeMs ?? Infinity;
  const doubt = uptimeMs >= RECENT_START_MS && doubtAbout(lowestStore, imported);
  if (doubt !== false) return makeFact('unknown', ['leaders.unknown', ...extremes], [doubt], factSubject);
  const cause: Sentence =
    uptimeMs < RECENT_START_MS
      ? ['leaders.young', lowestStore.id, uptimeMs]
      : ['leaders.kept-away', lowestStore.id];
  return makeFact(
    'risk',
    ['leaders.uneven', ...extremes],
    [...rule, runsScheduler(BALANCE_LEADER, imported) && settings.leaderLimit > 0 && cause],
    factSubject,
  );
}

/** Returns how far leader scores may differ before PD moves a leader, for a weight of 1. The unit is leaders, or MiB if PD balances by size. */
function toleranceOf(
  stores: readonly Store[],
  bySize: boolean,
  { tolerantSizeRatio }: ImportedCluster['settings'],
): number {
  if (!bySize) return tolerantSizeRatio || LEADER_TOLERANCE;
  const count = sum(stores, (store) => store.leaders ?? 0);
  const meanMib = sum(stores, (store) => store.leaderMib ?? 0) / Math.max(1, count);
  const mostReplicas = maxBy(stores, (store) => store.replicas ?? 0)?.replicas ?? 0;
  return (tolerantSizeRatio || Math.max(1, mostReplicas * SIZE_TOLERANCE)) * meanMib;
}

/**
 * Warns if one store leads over 80% of the data, in Regions that are on average above the split size. The counts of leaders may be even all
 * the same.
 */
function largeRegions({ tikv, whole, settings }: ImportedCluster): ClusterFact | false {
  const sizedStores = filterByNonNullFields(tikv, 'leaders', 'leaderMib');
  const store = maxBy(sizedStores, ({ leaderMib }) => leaderMib);
  if (store === undefined || !whole.has('store') || sizedStores.length < Math.max(2, tikv.length))
    return false;
  const totalLeaderMib = sum(sizedStores, ({ leaderMib }) => leaderMib);
  return (
    store.leaderMib > Math.max(0.8 * totalLeaderMib, store.leaders * settings.splitMib) &&
    makeFact('risk', ['leaders.data', store.id, store.leaderMib, totalLeaderMib], [], { stores: [store.id] })
  );
}
