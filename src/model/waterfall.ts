import type { Cause } from './cause.ts';
import type { ProcessId } from './ids.ts';
import type { WriteRow } from './journal.ts';
import type { WriteResultKind } from './request.ts';
import type { SimTime } from './time.ts';
import type { TxnPhase } from './txn.ts';
import type { WaitChainLink } from './words/causes.ts';
import type { ClientFailure } from './words/clients.ts';

/** Identifies a write. It includes the start time, because the statements and attempts of a transaction share one request number. */
export type WriteId = Pick<WriteRow, 'request' | 'at'>;

/**
 * What a write can wait for, in order from the furthest from completion to the nearest. `request` lasts until the leader proposes or the
 * attempt ends, `raft` until the entry is committed, and `reply` until the client has the answer.
 */
export const WAIT_KINDS = ['lock', 'backoff', 'pd', 'request', 'raft', 'reply'] as const;
export type WaitKind = (typeof WAIT_KINDS)[number];

export interface TimeInterval {
  readonly from: SimTime;
  readonly to: SimTime;
}

export interface WaitBar extends TimeInterval {
  readonly is: WaitKind;
}

/** A cause that blocked a write, and for about how long. */
export interface BlockingCause extends Pick<Cause, 'says' | 'chain'> {
  readonly us: number;
}

/** One step in a write's latency breakdown, with all its repeats. A failed attempt includes the backoff after it. */
export interface WaterfallRow {
  /** The transaction phase of this step; null for a raw write. */
  readonly phase: TxnPhase | null;
  readonly error: ClientFailure | null;
  readonly count: number;
  readonly stores: readonly ProcessId[];
  readonly bars: readonly WaitBar[];
  /** The causes that blocked this step of the write, the longest first. */
  readonly obstacles: readonly BlockingCause[];
}

/** A breakdown of one write's latency. The bars of all rows cover `at` to `to`, without a gap or an overlap. */
export interface WriteLatencyWaterfall extends Pick<
  WriteRow,
  'request' | 'at' | 'op' | 'key' | 'retries' | 'attempts'
> {
  readonly to: SimTime;
  /** How the write ended; null if it is still pending at `to`. */
  readonly ending: WriteResultKind | null;
  /** The error that the application received, if any. */
  readonly error: ClientFailure | null;
  readonly rows: readonly WaterfallRow[];
  readonly obstacle: BlockingCause | null;
}

/** Identifies a lag to explain: a changefeed or view, by its id in the outcome, and a time. */
export interface LagSampleRef {
  readonly id: string;
  readonly at: SimTime;
}

export interface LagRow {
  /** The cause of this part of the lag; null for the normal lag. */
  readonly cause: Pick<Cause, 'says' | 'chain'> | null;
  /** True if this part of the lag was caused by something broken or stopped, rather than by a recovery step or ordinary work. */
  readonly isFailure: boolean;
  readonly bars: readonly TimeInterval[];
  /** What the cause blocked, such as the election in a Region, and for about how long. The earliest comes first. */
  readonly blocked: readonly { readonly link: WaitChainLink; readonly us: number }[];
}

/** A breakdown of a lag by cause. The bars of all rows cover the `us` before `at`, without a gap or an overlap. */
export interface LagWaterfall extends LagSampleRef {
  readonly of: 'changefeed' | 'view';
  readonly us: number;
  /** The parts of the lag: the normal lag first, then each cause in order of appearance. */
  readonly rows: readonly LagRow[];
}

export function totalDurationOf(bars: readonly TimeInterval[]): number {
  return bars.reduce((sum, { from, to }) => sum + to - from, 0);
}
