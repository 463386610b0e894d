import type { SimTime } from '../../model/time.ts';

export type SlipLabel =
  | 'acked'
  | 'unacked'
  | 'read'
  | 'unanswered'
  | 'swapped'
  | 'swapFound'
  | 'firstSum'
  | 'sum'
  | 'upstreamSum'
  | 'copiedSum'
  | 'defined'
  | 'published'
  | 'otherRows'
  | 'overdrawn'
  | 'granted'
  | 'stamped'
  | 'saved'
  | 'resolved'
  | 'copied'
  | 'checkpoint'
  | 'next'
  | 'nextWrite'
  | 'quota'
  | 'used'
  | 'now'
  | 'copiedUpTo';

/** One side of a receipt for one value. */
export interface Slip {
  readonly label: SlipLabel;
  /** The key or view that the label speaks of. */
  readonly of?: string;
  readonly at: SimTime | null;
  /** Null: there is none. */
  readonly value: string | number | null;
}

/** Null: there is nothing to compare, because nobody has answered or nothing was copied. */
type Holds = boolean | null;

export interface ValueReceipt {
  readonly form: 'value';
  readonly told: Slip;
  readonly found: Slip;
  /** Null: the two are not to be compared, as when a write was never acknowledged. */
  readonly sign: '=' | '≠' | '<' | '>' | null;
  readonly holds: Holds;
  /** Of a promise of progress: how long somebody has waited. */
  readonly waitUs?: number;
}

export interface KeyRow {
  readonly key: string;
  /** Upstream, and in the second cluster; null: absent. */
  readonly told: string | null;
  readonly found: string | null;
  readonly status: 'equal' | 'missing' | 'stale' | 'extra';
}

export interface RowsReceipt {
  readonly form: 'rows';
  /** What says that the two clusters are equal. */
  readonly claim: 'at-rest' | 'checkpoint' | 'point';
  readonly differing: number;
  readonly rows: readonly KeyRow[];
  readonly holds: Holds;
}

/** What somebody was told, beside what is there. */
export type Receipt = ValueReceipt | RowsReceipt;

/** Two values that should be equal. */
export function compared(told: Slip, found: Slip): ValueReceipt {
  if (found.at === null && found.value === null) return undecided(told, found);
  const holds = told.value === found.value;
  return { form: 'value', told, found, sign: holds ? '=' : '≠', holds };
}

/** Silence is neither right nor wrong. */
export function undecided(told: Slip, found: Slip): ValueReceipt {
  return { form: 'value', told, found, sign: null, holds: null };
}
