import type { ProcessId } from './ids.ts';
import type { KeyRange } from './region.ts';
import type { SimTime } from './time.ts';
import type { Ts } from './ts.ts';
import type { ResolvedTsHoldReason } from './words/held.ts';

/** The state of one span's sorter inside its capture. The page requests it only while it is shown, so it is not part of a frame. */
export interface SorterView {
  readonly at: SimTime;
  /** The user key that selects the span whose sorter is shown. It also finds the capture that takes over from a dead one. */
  readonly key: string;
  /** The capture that has the span; null while no running capture does. */
  readonly process: ProcessId | null;
  /** The sorter may release rows up to this timestamp. */
  readonly watermark: Ts;
  readonly depth: number;
  /** Each subscription, with the resolved ts that the capture has received. */
  readonly streams: readonly (KeyRange & { readonly resolved: Ts; readonly isScanning: boolean })[];
  /** The oldest commits above the watermark, oldest first, and the total number of such commits. */
  readonly lines: readonly SorterCommit[];
  readonly linesTotal: number;
  /** The number of rows below the watermark that the sorter cannot release, and why. */
  readonly held: { readonly rows: number; readonly by: ResolvedTsHoldReason } | null;
  /** The latest commits that the sorter has released, newest first. */
  readonly sent: readonly SentCommit[];
  readonly isSql: boolean;
}

interface SorterCommit {
  readonly ts: Ts;
  readonly isTxn: boolean;
  readonly rows: readonly SorterRow[];
}

export interface SorterRow {
  readonly key: string;
  /** The row's state. `coming`: proposed upstream, but not yet in the sorter. `early`: released although it is above the watermark. */
  readonly state: 'waiting' | 'coming' | 'early';
  /** The number of rows that this entry represents: in a large transaction, all rows of its Region in the same state. */
  readonly count: number;
  /** The amount that the row adds to an account; null outside the bank workload. */
  readonly amount: number | null;
}

export interface SentCommit {
  readonly ts: Ts;
  /** The first few rows of a commit that the sorter has released, out of `count`. A row with null `text` was not released with the others. */
  readonly rows: readonly { readonly key: string; readonly text: string | null }[];
  readonly count: number;
}
