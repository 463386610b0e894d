import type { Cause } from './cause.ts';
import type { ProcessId } from './ids.ts';
import type { WriteRow } from './journal.ts';
import type { WriteEnding } from './request.ts';
import type { SimTime } from './time.ts';
import type { TxnPhase } from './txn.ts';
import type { Failure } from './words/clients.ts';

/** The statements and attempts of a transaction share one request number, so the start is part of a write's name. */
export type WriteId = Pick<WriteRow, 'request' | 'at'>;

/**
 * What a write can wait for, from the furthest from an answer to the nearest. `request` lasts until the leader proposes or the
 * attempt ends, `raft` until the entry is committed, and `reply` until the client has the answer.
 */
export const WAITS = ['lock', 'backoff', 'pd', 'request', 'raft', 'reply'] as const;
export type WaitKind = (typeof WAITS)[number];

export interface Stretch {
  readonly from: SimTime;
  readonly to: SimTime;
}

export interface Bar extends Stretch {
  readonly is: WaitKind;
}

/** What stood in a write's way, and for about how long. */
export interface Obstacle extends Pick<Cause, 'says' | 'chain'> {
  readonly us: number;
}

/** One step of a write, with all its repeats. A failed attempt includes the backoff after it. */
export interface WaterfallRow {
  /** Null in a raw write. */
  readonly phase: TxnPhase | null;
  readonly error: Failure | null;
  readonly count: number;
  readonly stores: readonly ProcessId[];
  readonly bars: readonly Bar[];
  /** The one that lasted longest. */
  readonly obstacle: Obstacle | null;
}

/** Where a write's time went. The bars of all rows cover `at` to `to`, without a gap or an overlap. */
export interface Waterfall extends Pick<WriteRow, 'request' | 'at' | 'op' | 'key' | 'retries'> {
  readonly to: SimTime;
  /** Null while it still waits at `to`. */
  readonly ending: WriteEnding | null;
  /** What the application was told, if that was an error. */
  readonly error: Failure | null;
  readonly rows: readonly WaterfallRow[];
  readonly obstacle: Obstacle | null;
}

/** The lag of a changefeed or view, by its id in the outcome, at one moment. */
export interface LagId {
  readonly id: string;
  readonly at: SimTime;
}

export interface LagRow {
  /** Null for the usual lag. */
  readonly cause: Pick<Cause, 'says' | 'chain'> | null;
  /** As of a `CostCause`. */
  readonly isFailure: boolean;
  readonly bars: readonly Stretch[];
}

/** Why a lag is what it is. The bars of all rows cover the `us` before `at`, without a gap or an overlap. */
export interface LagWaterfall extends LagId {
  readonly of: 'changefeed' | 'view';
  readonly us: number;
  /** The usual lag first, then each cause as it came. */
  readonly rows: readonly LagRow[];
}

export function durationOf(bars: readonly Stretch[]): number {
  return bars.reduce((sum, { from, to }) => sum + to - from, 0);
}
