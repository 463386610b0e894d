import type { ActionStatement } from './actions/index.ts';
import type { Cause } from './cause.ts';
import type { ProcessId, RegionId, ZoneId } from './ids.ts';
import type { Quantiles } from './quantiles.ts';
import type { CausingCommand, WhyNotJudged } from './verdict.ts';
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
  /** The outcome of the `reads` workloads; absent without one. */
  readonly reads?: ReadsOutcome;
  readonly delivery: readonly Delivery[];
  /** Acknowledged writes and changes that are missing for good, upstream or in any target. */
  readonly lost: number;
  /** The writes and changes that an action of the user is known to have destroyed. */
  readonly damage: readonly CaveatStatement[];
  readonly notJudged: readonly { readonly why: WhyNotJudged; readonly says: CaveatStatement }[];
  /** Commands that were accepted but have not taken effect. They do not change the run's overall `result`. */
  readonly notCarriedOut: readonly UnfulfilledCommand[];
  /** Commands of a saved scenario that were carried out, although they would be refused if a user gave them now. */
  readonly discouraged: readonly { readonly says: ActionStatement; readonly why: RefusalStatement }[];
  /**
   * True if no command is left, no request is pending, and every changefeed and view has passed the last write. After a disaster, only the
   * commands and the recovery must be over.
   */
  readonly atRest: boolean;
}

export function hasBrokenGuarantee({ safety }: Outcome): boolean {
  return safety.violated.length > 0;
}

export interface UnfulfilledCommand {
  /** The command's index in the scenario. Null for a request that the run makes by itself, such as creating a changefeed that starts later. */
  readonly command: number | null;
  readonly atMs: number;
  readonly says: ActionStatement;
  /**
   * Whether a command that has not taken effect is `waiting` or has `failed`. It is listed as waiting as soon as something that it needs
   * has stopped, otherwise after 2 s, and at the end of the run.
   */
  readonly state: 'waiting' | 'failed';
  readonly why: CancelStatement;
  /**
   * Why the command has not taken effect yet; null while it is on time. For a failed command, what stopped it; null if that no longer
   * applies.
   */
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
  /** The violated checks that a client, or a consumer of a changefeed's target, can notice. */
  readonly noticed: readonly string[];
  /** The commands that gave up a guarantee before the first violation. The violation still fails the run. Absent if there are none. */
  readonly possibleCauses?: readonly CausingCommand[];
}

/** True if a run proves nothing: no check judged it, or the memory budget stopped it before its end. */
function isInconclusive({ notJudged }: Outcome): boolean {
  return notJudged.some(({ why }) => why === 'idle' || why === 'memory');
}

/** True if a run passes: no check was violated, and the run is conclusive. With `isStrict`, its result must also be `ok`. */
export function hasRunPassed(outcome: Outcome, isStrict = false): boolean {
  return isStrict ? outcome.result === 'ok' : !hasBrokenGuarantee(outcome) && !isInconclusive(outcome);
}

/**
 * Write availability and latency, each write measured from when its thread began it. A transaction counts as one write, and so does each
 * retry after a conflict.
 */
export interface Service {
  /** All attempts to write: `answered + failed + waiting`. A transaction makes another attempt after each abort; any other write makes one. */
  readonly offered: number;
  /** The number of answered attempts. An abort because of a conflict counts as an answer. */
  readonly answered: number;
  /** The number of writes that were refused, were given up, timed out behind a lock, or have an unknown result. */
  readonly failed: number;
  readonly waiting: number;
  /** The age of the oldest waiting attempt; null while no write waits. */
  readonly oldestWaitingMs: number | null;
  /** The latency of attempts. A pending one counts with its age, and a failed one counts only if it had waited. */
  readonly latency: Quantiles | null;
  /** The number of attempts that took longer than network distance explains, but were answered without an outage. */
  readonly slow: number;
  /** The figures of writes, where a transaction is one write from its first attempt to its last. `failed` and `waiting` hold for writes too. */
  readonly writes: {
    readonly offered: number;
    readonly answered: number;
    readonly oldestWaitingMs: number | null;
    /** The greatest latency, in which a pending write counts with its age; null if there is none. */
    readonly slowestMs: number | null;
  };
  /** The total time in which some keys had no write service. Overlapping outages count once. */
  readonly withoutServiceMs: number;
  /** The write outages in progress and the newest ended ones, ordered by start time. */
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
  /** True if a write outage has been in progress for longer than an election timeout. */
  readonly stalled: boolean;
  /** Acknowledged writes that a disaster or an unsafe recovery has lost. */
  readonly lost: number;
  /** The threads of all workloads. */
  readonly threads: number;
  /**
   * The number of client threads that have waited longer than an election timeout for a read, or for the rest of a committed transaction.
   * Such a thread sends no writes, so the write counts cannot show it.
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
  /** The number of read clients with work left that have been down or paused for longer than an election timeout. */
  readonly stopped: number;
  /** The longest outage of any read client, ended or not; null if there was none. */
  readonly longestGap: ReadGap | null;
  /** The read clients' outages that no answer has ended yet, the longest first. */
  readonly openGaps: readonly ReadGap[];
  /** Why read clients get no answer now. */
  readonly waits: readonly { readonly reader: string; readonly cause: Cause }[];
}

/**
 * An outage of a read client: from the start of a read until any answer, if longer than network distance explains, or while the client was
 * down or paused.
 */
export interface ReadGap {
  /** The id of the `reads` workload that had the outage. */
  readonly reader: string;
  readonly fromMs: number;
  readonly lengthMs: number;
}

/** A write outage: a period in which some keys had no service. */
export interface Gap {
  /** The affected range of user keys, half-open; '' at either end means no bound. */
  readonly startKey: string;
  readonly endKey: string;
  /** The Regions that the outage affects; empty if it affects all keys, as a wait for a timestamp does. */
  readonly regions: readonly RegionId[];
  /**
   * How many real Regions each of `regions` represents. Present only if the scenario was imported from a real cluster by sampling its
   * Regions.
   */
  readonly standsFor?: readonly number[];
  /** The zone of the clients that had no service; null for all clients. */
  readonly zone: ZoneId | null;
  readonly fromMs: number;
  /** When the outage ended; null while it lasts. */
  readonly untilMs: number | null;
  readonly cause: GapCause;
  /** The locked row, if the outage was a wait for a row lock. Its Region served other rows meanwhile. */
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
   * The state of the changefeed or view. It is `behind` if it is in error, or if some change has not arrived and the lag exceeds three
   * election timeouts plus two of its normal intervals between advances.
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
  readonly target: ProcessId | typeof DOWNSTREAM_CLUSTER_TARGET_ID | null;
  /**
   * `sinceMs` is when the changefeed or view stopped, failed or entered an error state. `why` is the reason for that, or for being behind.
   * Each is null if it does not apply.
   */
  readonly sinceMs: number | null;
  readonly why: DeliveryReason | CauseStatement | null;
  /** Why the changefeed or view is waiting now; null while it is on time. This is set long before `state` becomes `behind`. */
  readonly cause: Cause | null;
  /** How often the changefeed or view has restarted since its state was last normal. */
  readonly restarts: number;
}

export const DOWNSTREAM_CLUSTER_TARGET_ID = 'second-cluster';

/** True if a changefeed or view should be delivering, but is not. */
export function isDeliveryStuck({ state }: Pick<Delivery, 'state'>): boolean {
  return state === 'behind' || state === 'stopped' || state === 'failed';
}

/** The changefeed or view with the greatest lag, null if none has one. */
export function mostLaggingDelivery(delivery: readonly Delivery[], kind: Delivery['kind']): Delivery | null {
  const laggingDeliveries = delivery.filter((each) => each.kind === kind && each.lagMs !== null);
  return laggingDeliveries.toSorted((a, b) => (b.lagMs ?? 0) - (a.lagMs ?? 0))[0] ?? null;
}

export function isLockWaitGap({ lockedKey }: Gap): boolean {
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
    | ReadClientMetric;
  /**
   * What the metric was measured for: a changefeed or view (lag), a check (violation), a read client, a streaming cluster, or `region:6` or
   * `regions` (the latency of particular Regions). Otherwise null.
   */
  readonly subject: string | null;
  /** The metric's value: `a` without the action or in variant a, and `b` with the action or in variant b. */
  readonly a: number;
  readonly b: number;
  /** True if the compared latency is the mean of only the undelayed writes, because some others were delayed. */
  readonly isUsual?: true;
  /** True if the compared lag leaves out a higher one: the usual wait for a changefeed's first checkpoint, or a view's first commit. */
  readonly isAfterStart?: true;
}

/**
 * The metrics of a read client by which two runs are compared: its longest outage, its failed reads, the answers that it lacks compared
 * with the other run, its mean latency, and the cross-zone bytes per read.
 */
const READER_FIGURES = ['readGap', 'failedReads', 'missedReads', 'readLatency', 'readBytes'] as const;
export type ReadClientMetric = (typeof READER_FIGURES)[number];

export function isReadClientEffect(effect: Effect): effect is Effect & { readonly figure: ReadClientMetric } {
  return READER_FIGURES.some((figure) => figure === effect.figure);
}

/** True if this difference between two runs counts after the first pair of runs, without confirmation by further pairs. */
export function isConclusiveAfterOnePair({ figure }: Effect): boolean {
  return figure === 'violation' || figure === 'lost' || figure === 'failedWrites';
}

/**
 * The number of pairs of runs, with and without a change, in which a difference must occur in the same direction to count as more than
 * chance.
 */
export const RUN_PAIRS_TO_CONFIRM = 3;

/** The relative change above which the cross-zone traffic of two runs counts as different. */
export const SIGNIFICANT_TRAFFIC_CHANGE = 0.15;
