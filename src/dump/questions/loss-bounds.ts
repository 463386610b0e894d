import { doubtOf } from '../doubt.ts';
import { isDead } from '../dump.ts';
import type { Dump } from '../dump.ts';
import { ruleSetsOf } from '../fit.ts';
import { idsOf, knowing, sum, unique } from '../lists.ts';
import type { Store } from '../read/reading.ts';
import type { Sentence } from '../words/index.ts';
import { fact } from './fact.ts';
import type { Fact } from './fact.ts';

/** What the counts of all stores say about losses when the Regions are not there. */
export function lossBounds(dump: Dump): Fact[] {
  const replicas = votersOfAll(dump);
  const counted = knowing(dump.tikv, 'replicas');
  const holders = counted.filter((store) => store.replicas > 0);
  if (!dump.whole.has('store') || counted.length < dump.tikv.length || holders.length < (replicas ?? 1))
    return [];
  if (replicas === null) return [fact('unknown', ['loss.unknown'])];
  const all = Math.round(sum(holders, (store) => store.replicas) / replicas);
  const fatal = Math.ceil(replicas / 2);

  const estimate = (dying: readonly Store[], says: (least: number, most: number) => Sentence): Fact => {
    const gone = holders.filter((store) => dying.includes(store) || isDead(store.id, dump));
    const lost = sum(gone, (store) => store.replicas);
    // Each Region loses from `low` to `high` replicas, since a store has at most one of them.
    const low = Math.max(0, replicas - (holders.length - gone.length));
    const high = Math.min(replicas, gone.length);
    const bounded = (count: number): number =>
      high < fatal ? 0 : low >= fatal ? all : Math.min(all, Math.max(0, count));
    const excess = lost - (fatal - 1) * all;
    const least = bounded(Math.ceil(excess / (high - fatal + 1)));
    const most = bounded(Math.floor((lost - low * all) / (fatal - low)));
    return fact(
      least > 0 ? 'risk' : most > 0 ? 'unknown' : 'fine',
      says(least, most),
      [least < most && ['loss.spread', bounded(excess)], ['loss.counted', replicas]],
      { stores: idsOf(dying) },
    );
  };

  const living = holders.filter(({ id }) => !isDead(id, dump)).sort((a, b) => b.replicas - a.replicas);
  return [
    ...[...dump.zones]
      .filter(([zone, stores]) => zone !== '' && stores.length > 1)
      .map(([zone, stores]) =>
        estimate(stores, (least, most) => ['loss.zone-bounds', zone, least, most, all]),
      ),
    ...(living.length < holders.length ? living : []).map((store) =>
      estimate([store], (least, most) => ['loss.store-bounds', store.id, least, most, all]),
    ),
  ];
}

/** Null unless every replica on TiKV is a voter, and all Regions have equally many. */
function votersOfAll(dump: Dump): number | null {
  const sets = ruleSetsOf(dump).map((rules) => rules.filter(({ group }) => group !== 'tiflash'));
  const [voters = null, ...others] = unique(sets.map((rules) => sum(rules, ({ count }) => count)));
  const hasLearners = sets.flat().some(({ role }) => role === 'learner');
  return doubtOf(dump) !== false || hasLearners || others.length > 0 ? null : voters;
}
