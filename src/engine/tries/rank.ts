import type { TryResult } from '../../model/tries.ts';

/** The order of tries. All limits are in election timeouts. */

/** Recoveries this close are a tie. */
const TIE = 0.5;
/** A try that is without service for this much longer than another that recovers comes after it, however soon it recovers. */
const OUTAGE = 0.5;
/** Times without service this close are the same. */
const SAME_OUTAGE = 0.2;
/** An election takes one to two timeouts, and twice that after a split vote. So a lead this small may be luck. */
const LUCK = 2;

export interface Contender extends Pick<
  TryResult,
  'index' | 'recoveredAfterMs' | 'wholeAfterMs' | 'worstLagMs' | 'withoutServiceMs' | 'prices'
> {
  /** True if the try kills or freezes a process, even if that comes back. */
  readonly stopsProcess: boolean;
}

/** Orders tries, best first. `best` is how many share the first place: those close to the fastest, and those that `isTied` adds. */
export function rankTries<T extends Contender>(
  tries: readonly T[],
  electionMs: number,
  isTied: (each: T) => boolean = () => false,
): { order: T[]; best: number } {
  const order: T[] = [];
  let best = 0;
  for (let rest = tries; rest.length > 0; rest = rest.filter((each) => !order.includes(each))) {
    const leaders = leadersOf(rest, electionMs);
    const isFirstPlace = order.length === 0 && leaders[0]?.recoveredAfterMs !== null;
    const keepsUp = (each: T) =>
      isTied(each) && !isAhead(leaders[0]?.wholeAfterMs ?? null, each.wholeAfterMs, electionMs);
    const tied = isFirstPlace ? rest.filter((each) => leaders.includes(each) || keepsUp(each)) : leaders;
    if (isFirstPlace) best = tied.length;
    const leastOutageMs = Math.min(...tied.map(({ withoutServiceMs }) => withoutServiceMs));
    const keyOf = (each: T) => [
      Math.floor((each.withoutServiceMs - leastOutageMs) / (SAME_OUTAGE * electionMs)),
      harshnessOf(each),
      timeOf(each),
      each.index,
    ];
    const orderOf = (a: T, b: T) =>
      keyOf(a)
        .map((key, i) => key - (keyOf(b)[i] ?? 0))
        .find(Boolean) ?? 0;
    order.push(...tied.toSorted(orderOf));
  }
  return { order, best };
}

/** Returns the tries that come next: those that recover first at the least outage, or else those that do the least harm and lag least. The repair of lost replicas breaks a tie. */
function leadersOf<T extends Contender>(tries: readonly T[], electionMs: number): readonly T[] {
  const near = (some: readonly T[], valueOf: (each: T) => number, margin: number) => {
    const least = Math.min(...some.map(valueOf));
    return some.filter((each) => valueOf(each) <= least + margin);
  };
  const recovering = near(tries, ({ recoveredAfterMs }) => Number(recoveredAfterMs === null), 0);
  // A try that does not recover must not lead because it has removed what would lag.
  const harmless =
    recovering[0]?.recoveredAfterMs !== null
      ? recovering
      : near(recovering, ({ prices }) => prices.filter(({ is }) => is !== 'down').length, 0);
  const served = near(harmless, ({ withoutServiceMs }) => withoutServiceMs, OUTAGE * electionMs);
  const soonest = near(served, timeOf, TIE * electionMs);
  // A cluster that gets over its trouble as fast by itself needs no remedy for that.
  if (
    soonest.some(({ index, recoveredAfterMs }) => index === 0 && (recoveredAfterMs ?? 0) > TIE * electionMs)
  )
    return soonest;
  return near(soonest, ({ wholeAfterMs }) => wholeAfterMs ?? Infinity, TIE * electionMs);
}

function timeOf({ recoveredAfterMs, worstLagMs }: Contender): number {
  return recoveredAfterMs ?? worstLagMs ?? 0;
}

/** Orders tries by how much they ask of the cluster: nothing, a move, a pause, a restart, a stop. */
function harshnessOf({ index, prices, stopsProcess }: Contender): number {
  if (index === 0) return 0;
  if (prices.some(({ is }) => is === 'down' || is === 'deleted')) return 4;
  if (stopsProcess) return 3;
  return prices.length > 0 ? 2 : 1;
}

/** True if a try does worse than another in its time, its repair, its service or its lag, and better in none. A mixed result is no loss. */
export function losesTo(each: Contender, other: Contender, electionMs: number): boolean {
  const beats = (a: Contender, b: Contender) =>
    isAhead(a.recoveredAfterMs, b.recoveredAfterMs, electionMs) ||
    isAhead(a.wholeAfterMs, b.wholeAfterMs, electionMs) ||
    a.withoutServiceMs + SAME_OUTAGE * electionMs < b.withoutServiceMs ||
    (a.worstLagMs ?? 0) + TIE * electionMs < (b.worstLagMs ?? 0);
  return beats(other, each) && !beats(each, other);
}

/** True if `winner` recovers sooner than `other` by more than a tie. A try that never recovers is infinitely late. */
export function isAhead(winnerMs: number | null, otherMs: number | null, electionMs: number): boolean {
  return winnerMs !== null && (otherMs ?? Infinity) > winnerMs + TIE * electionMs;
}

/** True if only its time puts `other` behind `winner`, and by no more than another draw of the election timeouts could change. */
export function isWithinLuck(winner: Contender, other: Contender, electionMs: number): boolean {
  const leadMs = (other.recoveredAfterMs ?? Infinity) - (winner.recoveredAfterMs ?? Infinity);
  return (
    leadMs > 0 &&
    leadMs <= LUCK * electionMs &&
    other.withoutServiceMs <= winner.withoutServiceMs + OUTAGE * electionMs
  );
}
