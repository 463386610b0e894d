import type { Price, TryResult } from '../../model/tries.ts';

/** The order of tries. All limits are in election timeouts. */

/** Recoveries this close are a tie. */
const TIE = 0.5;
/** A try that is without service for this much longer than another that recovers comes after it, however soon it recovers. */
const OUTAGE = 0.5;
/** Times without service this close are the same. */
const SAME_OUTAGE = 0.2;
/** An election takes one to two timeouts, and twice that after a split vote. So a lead this small may be luck. */
const LUCK = 2;
/** Slowdowns that differ by no more than this are the same. It is a ratio, and no time. */
const SAME_SLOWDOWN = 0.1;

/** How much a try asks of the cluster, the least first. */
const HARSHNESS = { nothing: 0, move: 1, pause: 2, restart: 3, stop: 4, loss: 5 };
const HARSHNESS_OF_PRICE: Readonly<Record<Price['is'], number>> = {
  ...{ evicted: HARSHNESS.move, drained: HARSHNESS.move, 'leader-rule': HARSHNESS.move },
  ...{ setting: HARSHNESS.move, added: HARSHNESS.move },
  ...{ stopped: HARSHNESS.pause, 'less-load': HARSHNESS.pause },
  ...{ down: HARSHNESS.stop, deleted: HARSHNESS.stop },
  ...{ 'given-up': HARSHNESS.loss, lost: HARSHNESS.loss, violated: HARSHNESS.loss },
};

/** True if a price stops nothing and loses nothing. */
export function isMild({ is }: Price): boolean {
  return HARSHNESS_OF_PRICE[is] <= HARSHNESS.move;
}

export interface Contender extends Pick<
  TryResult,
  'index' | 'recoveredAfterMs' | 'wholeAfterMs' | 'worstLagMs' | 'withoutServiceMs' | 'prices' | 'remaining'
> {
  /** True if the try stops or freezes a process, even if that comes back. */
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
  const nothing = tries.find(({ index }) => index === 0);
  while (order.length < tries.length) {
    // A try that is worse than doing nothing gets no place before doing nothing has one.
    const mustWait = (each: T) =>
      nothing !== undefined && !order.includes(nothing) && losesTo(each, nothing, electionMs);
    const rest = tries.filter((each) => !order.includes(each) && !mustWait(each));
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

/** Returns the tries that come next: those that recover first at the least outage, or else those that do the least harm and lag least. The repair of lost replicas breaks a tie, and then the slowdown that remains. */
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
      : near(
          recovering,
          ({ prices }) => prices.filter((price) => !isMild(price) && price.is !== 'down').length,
          0,
        );
  const served = near(harmless, ({ withoutServiceMs }) => withoutServiceMs, OUTAGE * electionMs);
  const soonest = near(served, timeOf, TIE * electionMs);
  const repaired = near(soonest, ({ wholeAfterMs }) => wholeAfterMs ?? Infinity, TIE * electionMs);
  return near(repaired, slowdownOf, SAME_SLOWDOWN);
}

/** Returns by what factor writes or reads stay slower than without the incident. */
function slowdownOf({ remaining, recoveredAfterMs }: Contender): number {
  const latencies = remaining.filter(({ figure }) => figure === 'latency' || figure === 'readLatency');
  return recoveredAfterMs === null ? 1 : Math.max(1, ...latencies.map(({ a, b }) => b / a));
}

function timeOf({ recoveredAfterMs, worstLagMs }: Contender): number {
  return recoveredAfterMs ?? worstLagMs ?? 0;
}

function harshnessOf({ index, prices, stopsProcess }: Contender): number {
  if (index === 0) return HARSHNESS.nothing;
  const ofPrices = prices.map(({ is }) => HARSHNESS_OF_PRICE[is]);
  return Math.max(stopsProcess ? HARSHNESS.restart : HARSHNESS.move, ...ofPrices);
}

/** True if a try does worse than another in its time, its repair, its service, its lag, its speed or its safety, and better in none. A mixed result is no loss. */
export function losesTo(each: Contender, other: Contender, electionMs: number): boolean {
  const beats = (a: Contender, b: Contender) =>
    isAhead(a.recoveredAfterMs, b.recoveredAfterMs, electionMs) ||
    isAhead(a.wholeAfterMs, b.wholeAfterMs, electionMs) ||
    a.withoutServiceMs + SAME_OUTAGE * electionMs < b.withoutServiceMs ||
    (a.worstLagMs ?? 0) + TIE * electionMs < (b.worstLagMs ?? 0) ||
    (b.recoveredAfterMs !== null &&
      a.recoveredAfterMs !== null &&
      slowdownOf(a) + SAME_SLOWDOWN < slowdownOf(b)) ||
    (harshnessOf(a) < HARSHNESS.loss && harshnessOf(b) === HARSHNESS.loss);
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
