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
 * How a run has gone up to a moment. The engine computes it, and everything else only prints it. What is missing counts with its
 * age, or is named as not judged.
 */
export interface Outcome {
  readonly result: RunResult;
  /** The moment that it describes. */
  readonly atMs: number;
  readonly safety: Safety;
  readonly service: Service;
  /** Absent without a `reads` workload. */
  readonly reads?: ReadsOutcome;
  readonly delivery: readonly Delivery[];
  /** Acknowledged writes and changes that are missing for good, upstream or in any target. */
  readonly lost: number;
  /** Data that is wrong or lost by the user's choice. */
  readonly damage: readonly CaveatStatement[];
  readonly notJudged: readonly { readonly why: WhyNotJudged; readonly says: CaveatStatement }[];
  /** Commands that were accepted and have not taken effect. They do not change the result. */
  readonly notCarriedOut: readonly NotCarriedOut[];
  /** Commands of the document that were carried out, although a new action like them would be refused. */
  readonly discouraged: readonly { readonly says: ActionStatement; readonly why: RefusalStatement }[];
  /** No command is left, no request is open, no write is on its way, and every changefeed and view has passed the last one. */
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
  /** Its place among the document's commands. Null for an order of the run itself, such as a changefeed that begins later. */
  readonly command: number | null;
  readonly atMs: number;
  readonly says: ActionStatement;
  /** `waiting` is listed as soon as something on its path has stopped, else after 2 s, and at the end of the run. */
  readonly state: 'waiting' | 'failed';
  readonly why: CancelStatement;
  /** Null while it is on time. Once it has failed: what stopped it and is still there, else null. */
  readonly cause: Cause | null;
}

/**
 * The first that applies. `broken`: a check is violated. `degraded`: a request has failed, service has stalled, a changefeed or view
 * does not follow, or data is wrong or lost. `unjudged`: something was not judged. A gap that is over does not change the result.
 */
export type RunResult = 'broken' | 'degraded' | 'unjudged' | 'ok';

export interface Safety {
  /** Checks that have made at least one evaluation. */
  readonly judged: number;
  readonly violated: readonly string[];
  /** The violated checks that a client, or the reader of a target, can see. */
  readonly noticed: readonly string[];
}

/** Writes, each from the moment its thread began it. A transaction is one write, and so is each of its attempts after a conflict. */
export interface Service {
  /** `answered + failed + waiting`. */
  readonly offered: number;
  /** An abort by a conflict is an answer too. */
  readonly answered: number;
  /** Refused, given up, timed out behind a lock, or with an unknown result. */
  readonly failed: number;
  readonly waiting: number;
  /** Null while no write waits. */
  readonly oldestWaitingMs: number | null;
  /** A write that waits counts with its age, and one that failed only if it had waited. */
  readonly latency: Quantiles | null;
  /** Writes that took longer than distance explains, but were answered without a gap. */
  readonly slow: number;
  /** The length of the union of all gaps. */
  readonly withoutServiceMs: number;
  /** The open ones and the newest closed ones, by their beginnings. */
  readonly gaps: readonly Gap[];
  /** Why writes wait now. `regions` share the cause; it is empty for a wait that concerns all keys. `refused`: they fail instead. */
  readonly waits: readonly {
    readonly regions: readonly RegionId[];
    readonly cause: Cause;
    readonly refused?: true;
  }[];
  /** A gap has been open for longer than an election timeout. */
  readonly stalled: boolean;
  /** Acknowledged writes that a disaster or an unsafe recovery has lost. */
  readonly lost: number;
  /** The threads of all workloads. */
  readonly threads: number;
  /**
   * Threads that have waited longer than an election timeout for something else: a read, or the rest of a committed transaction.
   * Such a thread offers no writes, so the counts above cannot show it.
   */
  readonly blockedThreads: number;
  /** Reads of workloads that were given up. */
  readonly failedReads: number;
}

/** The reads of all `reads` workloads. They are no part of {@link Service}. */
export interface ReadsOutcome {
  readonly answered: number;
  readonly failed: number;
  readonly waiting: number;
  /** Those of `waiting` that are older than an election timeout. */
  readonly stuck: number;
  /** Readers with work left that have been down or paused for longer than an election timeout. */
  readonly stopped: number;
  /** The longest of any reader, over or not; null without one. */
  readonly longestGap: ReadGap | null;
  /** Those that no answer has ended, the longest first. */
  readonly openGaps: readonly ReadGap[];
  /** Why readers get no answer now. */
  readonly waits: readonly { readonly reader: string; readonly cause: Cause }[];
}

/** From the beginning of a read until its reader got any answer, where that is longer than distance explains; or while the reader was stopped. */
export interface ReadGap {
  /** The id of its workload. */
  readonly reader: string;
  readonly fromMs: number;
  readonly lengthMs: number;
}

/** A time in which some keys had no service. */
export interface Gap {
  /** User keys, half-open; '' at either end means no bound. */
  readonly startKey: string;
  readonly endKey: string;
  /** Empty where it concerns all keys, such as a wait for a timestamp. */
  readonly regions: readonly RegionId[];
  /** Only of an imported cluster that was sampled: how many real Regions each of `regions` stands for. */
  readonly standsFor?: readonly number[];
  /** The zone of the clients that had no service; null for everybody. */
  readonly zone: ZoneId | null;
  readonly fromMs: number;
  /** Null while it lasts. */
  readonly untilMs: number | null;
  readonly cause: GapCause;
  /** Only where the wait was for the lock on this row. Its Region served other rows meanwhile. */
  readonly lockedKey?: string;
}

/**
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
  /** With several streaming clusters, a view is `cluster/view`. */
  readonly id: string;
  readonly kind: 'changefeed' | 'view';
  /** `behind`: it is in error, or something has not arrived and the lag exceeds three election timeouts plus two of its usual steps. */
  readonly state: 'following' | 'behind' | 'stopped' | 'failed' | 'finished' | 'removed' | 'lost';
  /** PD's time minus the checkpoint, or a view's age. Null once it has ended. */
  readonly lagMs: number | null;
  /** It has no checkpoint yet, or no query can read the view yet. */
  readonly starting: boolean;
  /** Keys whose newest change has not arrived. Null for a view, and where no target can be compared. */
  readonly lacking: number | null;
  /** Keys that lack a change below the checkpoint, because a raw scan sent only their newest version, which is still on its way. Absent: none. */
  readonly overtaken?: number;
  /** Keys that differ although the checkpoint has passed them. */
  readonly wrong: number;
  /** Tables that a missed schema change has left unlike upstream's. Absent: none. */
  readonly wrongTables?: readonly string[];
  /** Acknowledged changes that will never come. */
  readonly lost: number;
  /** The server that a changefeed writes to; null for a view and for a blackhole. */
  readonly target: ProcessId | typeof SECOND_CLUSTER | null;
  /** Since when it has been stopped, failed or in error, and the reason for that or for being behind. Otherwise null. */
  readonly sinceMs: number | null;
  readonly why: DeliveryReason | CauseStatement | null;
  /** Why it waits now; null while it is on time. It has one long before it is `behind`. */
  readonly cause: Cause | null;
  /** How often it has started over since it was last normal. */
  readonly restarts: number;
}

export const SECOND_CLUSTER = 'second-cluster';

/** It should be delivering, and is not. */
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
export function lengthMs({ fromMs, untilMs }: Gap, atMs: number): number {
  return (untilMs ?? atMs) - fromMs;
}

/** A difference between two runs that is not chance. Times are in ms, and more is worse. */
export interface Effect {
  /** `crossZoneBytes` is for each answered write. */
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
  /** The changefeed or view of a lag, the check of a violation, the reader, the streaming cluster, or for the latency of the Regions that were named `region:6` or `regions`. Otherwise null. */
  readonly subject: string | null;
  /** Without the action, or in variant a. */
  readonly a: number;
  readonly b: number;
  /** A latency is the mean of the writes that did not wait, and some did. */
  readonly isUsual?: true;
}

/**
 * A reader's longest gap, its reads that failed, the answers that it lacks beside the other run, its mean latency, and the bytes
 * between zones for each of its reads.
 */
const READER_FIGURES = ['readGap', 'failedReads', 'missedReads', 'readLatency', 'readBytes'] as const;
export type ReaderFigure = (typeof READER_FIGURES)[number];

export function isOfReader(effect: Effect): effect is Effect & { readonly figure: ReaderFigure } {
  return READER_FIGURES.some((figure) => figure === effect.figure);
}

/** It is that of the first pair of runs, whatever the others show. */
export function isOfFirstPair({ figure }: Effect): boolean {
  return figure === 'violation' || figure === 'lost' || figure === 'failedWrites';
}

/** A difference is an effect only if it comes in so many pairs of runs, always in the same direction. */
export const PAIRS = 3;

/** Cross-zone traffic differs if it changes by more than this share. */
export const TRAFFIC_SHARE = 0.15;
