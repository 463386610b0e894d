import type { ActionStatement } from './actions/index.ts';
import type { Cause } from './cause.ts';
import type { ProcessId, RegionId, ZoneId } from './ids.ts';
import type { Quantiles } from './quantiles.ts';
import type { WhyNotJudged } from './verdict.ts';
import type { CauseStatement } from './words/causes.ts';
import type { CaveatStatement } from './words/caveats.ts';
import type { CancelStatement } from './words/operators.ts';
import type { DeliveryReason } from './words/outcome.ts';
import type { RefusalStatement } from './words/refusals.ts';

/**
 * How a run has gone up to some moment. The engine computes it, and other code only prints it. Anything still pending counts with its age,
 * or is listed as not judged.
 */
export interface Outcome {
  readonly result: RunResult;
  /** The time in the run that the outcome describes. */
  readonly atMs: number;
  readonly safety: Safety;
  readonly service: Service;
  /** The outcome of the reads; absent without a `reads` workload. */
  readonly reads?: ReadsOutcome;
  readonly delivery: readonly Delivery[];
  /** Acknowledged writes and changes that are missing for good, upstream or in any target. */
  readonly lost: number;
  /** Data that is wrong or lost because of an action that the user chose. */
  readonly damage: readonly CaveatStatement[];
  readonly notJudged: readonly { readonly why: WhyNotJudged; readonly says: CaveatStatement }[];
  /** Commands that were accepted and have not taken effect. They do not change the result. */
  readonly notCarriedOut: readonly NotCarriedOut[];
  /** Commands of the document that were carried out, although a new action like them would be refused. */
  readonly discouraged: readonly { readonly says: ActionStatement; readonly why: RefusalStatement }[];
  /** True if no command is left, no request or write is pending, and every changefeed and view has passed the last write. */
  readonly atRest: boolean;
}

/**
 * Whether a guarantee is broken, even if a command has forfeited it. Rows that a second changefeed overwrote do not count: their
 * damage already names the writer.
 */
export function hasFindings({ safety, damage }: Outcome): boolean {
  const isFinding = ([name, check]: CaveatStatement) =>
    name === 'damage.findings' && check !== 'target-contents';
  return safety.violated.length > 0 || damage.some(isFinding);
}

export interface NotCarriedOut {
  /** The command's index in the document. Null for an order that the run itself gives, such as a changefeed that starts later. */
  readonly command: number | null;
  readonly atMs: number;
  readonly says: ActionStatement;
  /** A command is listed as `waiting` as soon as something on its path has stopped, otherwise after 2 s, and at the end of the run. */
  readonly state: 'waiting' | 'failed';
  readonly why: CancelStatement;
  /** Why the command is late; null while it is on time. After it has failed: what stopped it, if that persists, otherwise null. */
  readonly cause: Cause | null;
}

/**
 * A run's overall result: the first of these that applies. `broken`: a check is violated. `degraded`: a request has failed, service has
 * stalled, a changefeed or view does not follow, or data is wrong or lost. `unjudged`: something was not judged. A gap in service that is
 * over does not change the result.
 */
export type RunResult = 'broken' | 'degraded' | 'unjudged' | 'ok';

export interface Safety {
  /** The number of checks that have made at least one evaluation. */
  readonly judged: number;
  readonly violated: readonly string[];
  /** The violated checks that a client, or the reader of a target, can see. */
  readonly noticed: readonly string[];
}

/**
 * Write availability and latency, each write measured from when its thread began it. A transaction counts as one write, and so does each
 * retry after a conflict.
 */
export interface Service {
  /** All writes that were begun: `answered + failed + waiting`. */
  readonly offered: number;
  /** The number of answered writes. An abort because of a conflict counts as an answer. */
  readonly answered: number;
  /** The number of writes that were refused, were given up, timed out behind a lock, or have an unknown result. */
  readonly failed: number;
  readonly waiting: number;
  /** The age of the oldest waiting write; null while no write waits. */
  readonly oldestWaitingMs: number | null;
  /** Write latency. A pending write counts with its age, and a failed one counts only if it had waited. */
  readonly latency: Quantiles | null;
  /** The number of writes that took longer than network distance explains, but were answered without a gap in service. */
  readonly slow: number;
  /** The total time without write service: the length of the union of all gaps. */
  readonly withoutServiceMs: number;
  /** The open gaps in service and the newest closed ones, ordered by start time. */
  readonly gaps: readonly Gap[];
  /**
   * Why writes wait now. `regions` share the cause, and is empty if all keys are affected. With `refused` the writes fail instead of
   * waiting.
   */
  readonly waits: readonly {
    readonly regions: readonly RegionId[];
    readonly cause: Cause;
    readonly refused?: true;
  }[];
  /** True if a gap in service has been open for longer than an election timeout. */
  readonly stalled: boolean;
  /** Acknowledged writes that a disaster or an unsafe recovery has lost. */
  readonly lost: number;
  /** The threads of all workloads. */
  readonly threads: number;
  /**
   * Threads that have waited longer than an election timeout for a read, or for the rest of a committed transaction. Such a thread offers
   * no writes, so the write counts cannot show it.
   */
  readonly blockedThreads: number;
  /** The number of workload reads that were given up. */
  readonly failedReads: number;
}

/** The reads of all `reads` workloads. They are no part of {@link Service}. */
export interface ReadsOutcome {
  readonly answered: number;
  readonly failed: number;
  readonly waiting: number;
  /** The number of `waiting` reads that are older than an election timeout. */
  readonly stuck: number;
  /** Readers with work left that have been down or paused for longer than an election timeout. */
  readonly stopped: number;
  /** The longest gap in service of any reader, ended or not; null if there was none. */
  readonly longestGap: ReadGap | null;
  /** The readers' gaps in service that no answer has ended yet, the longest first. */
  readonly openGaps: readonly ReadGap[];
  /** Why readers get no answer now. */
  readonly waits: readonly { readonly reader: string; readonly cause: Cause }[];
}

/**
 * A period in which a reader had no service: from the start of a read until any answer, if longer than network distance explains, or while
 * the reader was stopped.
 */
export interface ReadGap {
  /** The id of the reader's workload. */
  readonly reader: string;
  readonly fromMs: number;
  readonly lengthMs: number;
}

/** A time in which some keys had no service. */
export interface Gap {
  /** The affected range of user keys, half-open; '' at either end means no bound. */
  readonly startKey: string;
  readonly endKey: string;
  /** The affected Regions; empty if the gap affects all keys, as a wait for a timestamp does. */
  readonly regions: readonly RegionId[];
  /** How many real Regions each of `regions` represents. Only for an imported cluster that was sampled. */
  readonly standsFor?: readonly number[];
  /** The zone of the clients that had no service; null for all clients. */
  readonly zone: ZoneId | null;
  readonly fromMs: number;
  /** When the gap ended; null while it lasts. */
  readonly untilMs: number | null;
  readonly cause: GapCause;
  /** The locked row, if the wait was for a row lock. Its Region served other rows meanwhile. */
  readonly lockedKey?: string;
}

/**
 * Why some keys had no service.
 *
 * - `silence`: a write waited, and no other one to these keys was answered after the first tenth of that time.
 * - `wait`: a write waited while others were answered, or it was answered in the end.
 * - `no-majority`, `no-leader`: the Regions were stopped, whether or not anybody wrote to them.
 * - `refused`: a write failed for lack of timestamps, and the Region's leader has got none since.
 * - `client`: a client with work to do was down or paused.
 * - `disaster`, `switchover`: until the application was served downstream.
 */
export type GapCause =
  | 'silence'
  | 'wait'
  | 'no-majority'
  | 'no-leader'
  | 'refused'
  | 'client'
  | 'disaster'
  | 'switchover';

/** What a changefeed or a materialized view has delivered. */
export interface Delivery {
  /** The id of the changefeed or view. With several streaming clusters, a view's id is `cluster/view`. */
  readonly id: string;
  readonly kind: 'changefeed' | 'view';
  /**
   * The state of the changefeed or view. It is `behind` if it is in error, or if something has not arrived and the lag exceeds three
   * election timeouts plus two of its normal steps.
   */
  readonly state: 'following' | 'behind' | 'stopped' | 'failed' | 'finished' | 'removed' | 'lost';
  /** The lag: PD's time minus the checkpoint, or a view's age. Null once the changefeed or view has ended. */
  readonly lagMs: number | null;
  /** True if the changefeed has no checkpoint yet, or no query can read the view yet. */
  readonly starting: boolean;
  /** The number of keys whose newest change has not arrived. Null for a view, and if no target can be compared. */
  readonly lacking: number | null;
  /**
   * The number of keys that lack a change below the checkpoint, because a raw scan sent only their newest version, which is still in
   * transit. Absent if 0.
   */
  readonly overtaken?: number;
  /** The number of keys that differ from upstream although the checkpoint has passed them. */
  readonly wrong: number;
  /** The tables that differ from upstream's because a schema change was missed; absent if none does. */
  readonly wrongTables?: readonly string[];
  /** The number of acknowledged changes that will never be delivered. */
  readonly lost: number;
  /** The server that a changefeed writes to; null for a view and for a blackhole. */
  readonly target: ProcessId | typeof DOWNSTREAM_TARGET | null;
  /** Since when the changefeed or view has been stopped, failed or in error, and the reason for that or for being behind. Otherwise null. */
  readonly sinceMs: number | null;
  readonly why: DeliveryReason | CauseStatement | null;
  /** Why the changefeed or view is waiting now; null while it is on time. A cause is known long before the state is `behind`. */
  readonly cause: Cause | null;
  /** How often the changefeed or view has restarted since its state was last normal. */
  readonly restarts: number;
}

export const DOWNSTREAM_TARGET = 'second-cluster';

/** True if a changefeed or view should be delivering, but is not. */
export function isStuck({ state }: Pick<Delivery, 'state'>): boolean {
  return state === 'behind' || state === 'stopped' || state === 'failed';
}

/** The changefeed or view with the greatest lag, null if none has one. */
export function furthestBehind(delivery: readonly Delivery[], kind: Delivery['kind']): Delivery | null {
  const lagging = delivery.filter((each) => each.kind === kind && each.lagMs !== null);
  return lagging.toSorted((a, b) => (b.lagMs ?? 0) - (a.lagMs ?? 0))[0] ?? null;
}

export function isLockWait({ lockedKey }: Gap): boolean {
  return lockedKey !== undefined;
}

/** How long a gap lasted, or has lasted by `atMs`. */
export function gapLengthMs({ fromMs, untilMs }: Gap, atMs: number): number {
  return (untilMs ?? atMs) - fromMs;
}

/** A difference between two runs that is not chance. Times are in ms, and more is worse. */
export interface Effect {
  /** The metric that differs. `crossZoneBytes` is per answered write. */
  readonly figure:
    | 'withoutService'
    | 'failedWrites'
    | 'latency'
    | 'lag'
    | 'lost'
    | 'violation'
    | 'crossZoneBytes'
    | 'viewsRestarted'
    | ReaderFigure;
  /**
   * What the metric belongs to: a changefeed or view (lag), a check (violation), a reader, a streaming cluster, or `region:6` or `regions`
   * (the latency of the Regions that were named). Otherwise null.
   */
  readonly subject: string | null;
  /** The metric's value: `a` without the action or in variant a, and `b` with the action or in variant b. */
  readonly a: number;
  readonly b: number;
  /** True if the latency is the mean of only the writes that did not wait, while others did. */
  readonly isUsual?: true;
}

/**
 * The metrics of a reader: its longest gap, its failed reads, the answers that it lacks compared with the other run, its mean latency, and
 * the cross-zone bytes per read.
 */
const READER_FIGURES = ['readGap', 'failedReads', 'missedReads', 'readLatency', 'readBytes'] as const;
export type ReaderFigure = (typeof READER_FIGURES)[number];

export function isReaderEffect(effect: Effect): effect is Effect & { readonly figure: ReaderFigure } {
  return READER_FIGURES.some((figure) => figure === effect.figure);
}

/** True if the effect is taken from the first pair of runs alone, whatever the other pairs show. */
export function usesFirstPairOnly({ figure }: Effect): boolean {
  return figure === 'violation' || figure === 'lost' || figure === 'failedWrites';
}

/** The number of pairs of runs in which a difference must occur, always in the same direction, to count as an effect. */
export const PAIRS_TO_CONFIRM = 3;

/** Cross-zone traffic differs if it changes by more than this share. */
export const TRAFFIC_CHANGE_MIN = 0.15;
