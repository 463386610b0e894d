import { doubtOf } from '../doubt.ts';
import { isDead } from '../cluster.ts';
import type { ImportedCluster } from '../cluster.ts';
import { ruleSetsOf } from '../fit.ts';
import { idsOf, sum, unique } from '../lists.ts';
import type { Store } from '../read/reading.ts';
import type { Sentence } from '../words/index.ts';
import { fact } from './fact.ts';
import type { Fact } from './fact.ts';

/** Of `all` Regions, so many stop. Where the stores have no counts, `all` is 1: none, perhaps some, or all. */
export interface Bounds {
  readonly least: number;
  readonly most: number;
  readonly all: number;
  /** If replicas are spread as evenly as they can be. */
  readonly even: number;
  readonly isCounted: boolean;
}

const holdersOf = ({ tikv }: ImportedCluster): Store[] => tikv.filter(({ replicas }) => replicas !== 0);

/** Gives what stops when some stores die, by the list of all stores alone; null where that cannot be told. */
export function boundsBy(imported: ImportedCluster): ((dying: readonly Store[]) => Bounds) | null {
  const replicas = votersOfAll(imported);
  const holders = holdersOf(imported);
  if (!imported.whole.has('store') || replicas === null || holders.length < replicas) return null;
  const isCounted = holders.every((store) => store.replicas !== null);
  const all = isCounted ? Math.round(sum(holders, (store) => store.replicas ?? 0) / replicas) : 1;
  const fatal = Math.ceil(replicas / 2);
  return (dying) => {
    const gone = holders.filter((store) => dying.includes(store) || isDead(store.id, imported));
    const lost = sum(gone, (store) => store.replicas ?? 0);
    // Each Region loses from `low` to `high` replicas, since a store has at most one of them.
    const low = Math.max(0, replicas - (holders.length - gone.length));
    const high = Math.min(replicas, gone.length);
    const bounded = (count: number): number => {
      if (high < fatal) return 0;
      return low >= fatal ? all : Math.min(all, Math.max(0, count));
    };
    const excess = lost - (fatal - 1) * all;
    const least = bounded(isCounted ? Math.ceil(excess / (high - fatal + 1)) : 0);
    const most = bounded(isCounted ? Math.floor((lost - low * all) / (fatal - low)) : 1);
    return { least, most, all, even: bounded(excess), isCounted };
  };
}

/** By how many Regions stop, at least and at most. */
function stateOf(least: number, most: number): Fact['state'] {
  if (least > 0) return 'risk';
  return most > 0 ? 'unknown' : 'fine';
}

/** What the counts of all stores say about losses when the Regions are not there. */
export function lossBounds(imported: ImportedCluster): Fact[] {
  const replicas = votersOfAll(imported);
  const holders = holdersOf(imported);
  if (!imported.whole.has('store') || holders.length === 0) return [];
  if (replicas === null) return [fact('unknown', ['loss.unknown'])];
  const boundsOf = boundsBy(imported);
  if (boundsOf === null) return [];

  const estimate = (
    dying: readonly Store[],
    says: (...figures: [least: number, most: number, all: number]) => Sentence,
    zone?: string,
  ): Fact => {
    const { least, most, all, even, isCounted } = boundsOf(dying);
    const stores = idsOf(dying);
    const blind: Sentence =
      zone === undefined
        ? ['loss.stores-uncounted', stores, least, most]
        : ['loss.zone-uncounted', zone, least, most];
    return fact(
      stateOf(least, most),
      isCounted ? says(least, most, all) : blind,
      isCounted
        ? [least < most && ['loss.spread', even], ['loss.counted', replicas]]
        : [['loss.assumed', replicas]],
      { stores, ...(zone === undefined ? {} : { zone }) },
    );
  };

  const living = holders
    .filter(({ id }) => !isDead(id, imported))
    .sort((a, b) => (b.replicas ?? 0) - (a.replicas ?? 0));
  const zones = [...imported.zones]
    .filter(([zone, stores]) => zone !== '' && stores.length > 1)
    .map(([zone, stores]) => estimate(stores, (...figures) => ['loss.zone-bounds', zone, ...figures], zone));
  if (living.length < holders.length)
    return [
      ...zones,
      ...living.map((store) =>
        estimate([store], (...figures) => ['loss.store-bounds', store.id, ...figures]),
      ),
    ];
  // Of all stores, the fullest stop the most.
  const fullest = [1, 2]
    .filter((count) => count <= living.length)
    .map((count): Fact => {
      const worst = estimate(living.slice(0, count), (...figures) => ['loss.any-bounds', count, ...figures]);
      const { least, most, isCounted } = boundsOf(living.slice(0, count));
      const says: Sentence = isCounted ? worst.says : ['loss.any-uncounted', count, least, most];
      return { ...worst, says, state: count === 2 && most > 0 ? 'note' : worst.state };
    });
  return [...zones, ...fullest];
}

/** Null unless every replica on TiKV is a voter, and all Regions have equally many. */
function votersOfAll(imported: ImportedCluster): number | null {
  const sets = ruleSetsOf(imported).map((rules) => rules.filter(({ group }) => group !== 'tiflash'));
  const [voters = null, ...others] = unique(sets.map((rules) => sum(rules, ({ count }) => count)));
  const hasLearners = sets.flat().some(({ role }) => role === 'learner');
  return doubtOf(imported) !== false || hasLearners || others.length > 0 ? null : voters;
}
