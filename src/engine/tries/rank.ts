import type { Action } from '../../model/command.ts';
import type { OutrankReason, Price, TryResult } from '../../model/tries.ts';

/** Ranks tries (alternative remedies). The thresholds below are in election timeouts, unless they say otherwise. */

/** Two remedies whose recovery times differ by at most this many election timeouts are tied. */
const TIE = 0.5;
/** A remedy ranks lower, even if it recovers sooner, when its outage is this many election timeouts longer than a recovering rival's. */
const OUTAGE = 0.5;
/** Two outages whose lengths differ by at most this many election timeouts count as equal. */
const SAME_OUTAGE = 0.2;
/** A lead of up to this many election timeouts may be luck: an election takes one to two, and twice that after a split vote. */
const LUCK = 2;
/** Two remedies whose slowdown factors (see `slowdownOf`) differ by at most this much count as equally fast. */
const SAME_SLOWDOWN = 0.1;

/** A remedy that stops or kills a process ranks below a gentler one that recovers at most this many election timeouts later. */
const ABOUT_AS_FAST = 2;
/** Stopping a server outranks a gentler remedy if the gentler one leaves writes or reads more than this many times as slow. */
const SLOWDOWN_WORTH_A_STOP = 2;

/** The ways in which a remedy can end a process, the gentlest first. */
const FORCES = ['none', 'stop', 'kill'] as const;
type Force = (typeof FORCES)[number];

export function forceOf(commands: readonly Action[]): Force {
  if (commands.some((command) => ['kill', 'pause', 'killAz'].includes(command.do))) return 'kill';
  return commands.some((command) => ['terminate', 'rollingRestart'].includes(command.do)) ? 'stop' : 'none';
}

/** How disruptive a remedy is, in rising order. Among tied remedies, the least disruptive ranks first. */
const HARSHNESS = { nothing: 0, move: 1, pause: 2, restart: 3, stop: 4, loss: 5 };
const HARSHNESS_OF_PRICE: Readonly<Record<Price['is'], number>> = {
  evicted: HARSHNESS.move,
  drained: HARSHNESS.move,
  'leader-rule': HARSHNESS.move,
  setting: HARSHNESS.move,
  added: HARSHNESS.move,
  stopped: HARSHNESS.pause,
  'less-load': HARSHNESS.pause,
  down: HARSHNESS.stop,
  deleted: HARSHNESS.stop,
  'given-up': HARSHNESS.loss,
  lost: HARSHNESS.loss,
  diverted: HARSHNESS.loss,
  dropped: HARSHNESS.loss,
  violated: HARSHNESS.loss,
};

/** True if a remedy's side effect stops no server or changefeed, sheds no load and loses no data. */
export function isMild(price: Price): boolean {
  return harshnessOfPrice(price) <= HARSHNESS.move;
}

function harshnessOfPrice(price: Price): number {
  // A short `max-store-down-time` applies to every store, so it is no gentler than deleting the one that has failed.
  return price.is === 'setting' && price.unmodelled === 'needless-repairs'
    ? HARSHNESS.stop
    : HARSHNESS_OF_PRICE[price.is];
}

export interface Contender extends Pick<
  TryResult,
  'recoveredAfterMs' | 'wholeAfterMs' | 'worstLagMs' | 'withoutServiceMs' | 'prices' | 'remaining' | 'barred'
> {
  /** True if the remedy's run ends with a wait that only an operator can resolve. */
  readonly needsAction: boolean;
  /** The roughest way in which the remedy ends a process; null for doing nothing. */
  readonly force: Force | null;
}

/**
 * Orders remedies, best first. The first of `tries` must be doing nothing. `best` is how many tie for first place, including those that
 * `isTied` adds. A barred remedy, which may not win, ranks after the unbarred ones that recover, or last if it does not recover.
 */
export function rankTries<T extends Contender>(
  tries: readonly T[],
  electionMs: number,
  isTied: (each: T) => boolean = () => false,
): { order: T[]; best: number } {
  const { order, best } = orderOf(
    tries.filter(({ barred }) => barred === null),
    electionMs,
    isTied,
    tries[0],
  );
  const barred = orderOf(
    tries.filter((each) => !order.includes(each)),
    electionMs,
    () => false,
  ).order;
  const recovers = ({ recoveredAfterMs }: T) => recoveredAfterMs !== null;
  const end = order.findLastIndex(recovers) + 1;
  const [early, late] = [barred.filter(recovers), barred.filter((each) => !recovers(each))];
  return { order: [...order.toSpliced(end, 0, ...early), ...late], best };
}

function orderOf<T extends Contender>(
  tries: readonly T[],
  electionMs: number,
  isTied: (each: T) => boolean,
  nothing?: T,
): { order: T[]; best: number } {
  const order: T[] = [];
  let best = 0;
  while (order.length < tries.length) {
    const unplaced = tries.filter((each) => !order.includes(each));
    // A remedy that is worse than doing nothing must rank below doing nothing.
    const allowed = unplaced.filter(
      (each) => nothing === undefined || order.includes(nothing) || !losesTo(each, nothing, electionMs),
    );
    const rest = allowed.filter((each) => !allowed.some((other) => givesWayTo(each, other, electionMs)));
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
      tries.indexOf(each),
    ];
    const compare = (a: T, b: T) =>
      keyOf(a)
        .map((key, i) => key - (keyOf(b)[i] ?? 0))
        .find(Boolean) ?? 0;
    order.push(...tied.toSorted(compare));
  }
  return { order, best };
}

/**
 * Returns the best of `tries`: those that recover soonest with the shortest outage or, if none recovers, those with the least harm and lag.
 * Ties are broken by the time to replace lost replicas, and then by the remaining slowdown.
 */
function leadersOf<T extends Contender>(tries: readonly T[], electionMs: number): readonly T[] {
  const near = (some: readonly T[], valueOf: (each: T) => number, margin: number) => {
    const least = Math.min(...some.map(valueOf));
    return some.filter((each) => valueOf(each) <= least + margin);
  };
  const recovering = near(tries, ({ recoveredAfterMs }) => Number(recoveredAfterMs === null), 0);
  // If no remedy recovers, prefer the harmless ones. Otherwise removing a changefeed would win, since it leaves no lag.
  const harmless =
    recovering[0]?.recoveredAfterMs !== null
      ? recovering
      : near(
          recovering,
          ({ prices }) => prices.filter((price) => !isMild(price) && price.is !== 'down').length,
          0,
        );
  const freed = near(
    harmless,
    ({ needsAction }) => Number(needsAction && recovering[0]?.recoveredAfterMs === null),
    0,
  );
  const served = near(freed, ({ withoutServiceMs }) => withoutServiceMs, OUTAGE * electionMs);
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

function harshnessOf({ force, prices }: Contender): number {
  if (force === null) return HARSHNESS.nothing;
  const ofPrices = prices.map(harshnessOfPrice);
  return Math.max(force === 'none' ? HARSHNESS.move : HARSHNESS.restart, ...ofPrices);
}

/** True if `each` is worse than `other` in recovery time, repair time, outage, lag, latency or safety, and better in none of them. */
export function losesTo(each: Contender, other: Contender, electionMs: number): boolean {
  const beats = (a: Contender, b: Contender) =>
    isAhead(a.recoveredAfterMs, b.recoveredAfterMs, electionMs) ||
    isAhead(a.wholeAfterMs, b.wholeAfterMs, electionMs) ||
    (b.recoveredAfterMs === null && b.needsAction && !a.needsAction) ||
    a.withoutServiceMs + SAME_OUTAGE * electionMs < b.withoutServiceMs ||
    (a.worstLagMs ?? 0) + TIE * electionMs < (b.worstLagMs ?? 0) ||
    (b.recoveredAfterMs !== null &&
      a.recoveredAfterMs !== null &&
      slowdownOf(a) + SAME_SLOWDOWN < slowdownOf(b)) ||
    (harshnessOf(a) < HARSHNESS.loss && harshnessOf(b) === HARSHNESS.loss);
  return beats(other, each) && !beats(each, other);
}

/** True if `each` must rank below `gentler`: it ends a process more roughly, without a clearly faster recovery or shorter outage. */
function givesWayTo(each: Contender, gentler: Contender, electionMs: number): boolean {
  const keepsUp = (ownMs: number | null, otherMs: number | null) =>
    (ownMs ?? Infinity) <= (otherMs ?? Infinity) + ABOUT_AS_FAST * electionMs;
  // Stopping a server can shorten the wait for an election, but that alone is no reason to stop one.
  const outageGain = gentler.force === null ? ABOUT_AS_FAST : ABOUT_AS_FAST / 2;
  return (
    FORCES.indexOf(gentler.force ?? 'none') < FORCES.indexOf(each.force ?? 'none') &&
    gentler.recoveredAfterMs !== null &&
    keepsUp(gentler.recoveredAfterMs, each.recoveredAfterMs) &&
    keepsUp(gentler.wholeAfterMs, each.wholeAfterMs) &&
    gentler.withoutServiceMs <= each.withoutServiceMs + outageGain * electionMs &&
    slowdownOf(gentler) <= SLOWDOWN_WORTH_A_STOP * slowdownOf(each)
  );
}

/** Returns why `each` ranks below `winner` although it recovers sooner; null if it does not recover sooner. */
export function whyOutranked(each: Contender, winner: Contender, electionMs: number): OutrankReason | null {
  if ((each.recoveredAfterMs ?? Infinity) >= (winner.recoveredAfterMs ?? 0)) return null;
  if (FORCES.indexOf(each.force ?? 'none') > FORCES.indexOf(winner.force ?? 'none')) return 'stops-server';
  if (each.withoutServiceMs >= winner.withoutServiceMs + SAME_OUTAGE * electionMs) return 'longer-outage';
  if (isAhead(winner.wholeAfterMs, each.wholeAfterMs, electionMs)) return 'slower-repair';
  if (slowdownOf(each) > slowdownOf(winner) + SAME_SLOWDOWN) return 'slower-writes';
  return harshnessOf(each) > harshnessOf(winner) ? 'side-effects' : null;
}

/** True if `each` clearly outranks `rival` when only these two are ranked, whether or not either is barred from winning. */
export function gainsOver(each: Contender, rival: Contender, electionMs: number): boolean {
  const { order, best } = orderOf([rival, each], electionMs, () => false, rival);
  return best === 1 && order[0] === each;
}

/** The best recovery, repair and outage times that a remedy can still reach. Each is 0 if it is left out. */
export type BestCase = Partial<Pick<Contender, 'recoveredAfterMs' | 'wholeAfterMs' | 'withoutServiceMs'>>;

/**
 * True if an ideal remedy that uses `force` and reaches the figures `best` would outrank `each`. If not, the search can skip such remedies.
 */
export function canBeBeaten(each: Contender, force: Force, electionMs: number, best: BestCase = {}): boolean {
  const perfect: Contender = {
    force,
    recoveredAfterMs: 0,
    wholeAfterMs: 0,
    withoutServiceMs: 0,
    ...best,
    worstLagMs: each.worstLagMs,
    prices: [],
    remaining: [],
    barred: null,
    needsAction: false,
  };
  return gainsOver(perfect, each, electionMs);
}

/** True if `winner` recovers sooner than `other` by more than a tie. A try that never recovers is infinitely late. */
export function isAhead(winnerMs: number | null, otherMs: number | null, electionMs: number): boolean {
  return winnerMs !== null && (otherMs ?? Infinity) > winnerMs + TIE * electionMs;
}

/** True if `other` ranks below `winner` only by recovery time, and by so little that other random election timeouts could reverse it. */
export function isWithinLuck(winner: Contender, other: Contender, electionMs: number): boolean {
  const leadMs = (other.recoveredAfterMs ?? Infinity) - (winner.recoveredAfterMs ?? Infinity);
  return (
    other.barred === null &&
    !givesWayTo(other, winner, electionMs) &&
    leadMs > 0 &&
    leadMs <= LUCK * electionMs &&
    other.withoutServiceMs <= winner.withoutServiceMs + OUTAGE * electionMs
  );
}
