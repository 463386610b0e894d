import type { ProcessId } from './ids.ts';
import type { KeyRange } from './region.ts';
import type { SimTime } from './time.ts';
import type { Ts } from './ts.ts';
import type { Held } from './words/held.ts';

/** One span's sorter, from inside its capture. It is asked for only while it is shown, so no frame has it. */
export interface SorterView {
  readonly at: SimTime;
  /** The user key by which the span was chosen. It leads to the successor of a dead capture, too. */
  readonly key: string;
  /** Null while no running capture has the span. */
  readonly process: ProcessId | null;
  /** Rows up to here may leave. */
  readonly watermark: Ts;
  readonly depth: number;
  /** Each subscription, with the resolved ts that the capture has received. */
  readonly streams: readonly (KeyRange & { readonly resolved: Ts; readonly isScanning: boolean })[];
  /** The oldest commits above the watermark, oldest first, and the number of all. */
  readonly lines: readonly SorterLine[];
  readonly linesTotal: number;
  /** Rows below the watermark that cannot leave, and why. */
  readonly held: { readonly rows: number; readonly by: Held } | null;
  /** The newest commits that have left, newest first. */
  readonly sent: readonly SentLine[];
  readonly isSql: boolean;
}

export interface SorterLine {
  readonly ts: Ts;
  readonly isTxn: boolean;
  readonly rows: readonly SorterRow[];
}

export interface SorterRow {
  readonly key: string;
  /** `coming`: proposed upstream, and not here yet. `early`: it has left although it is above the watermark. */
  readonly state: 'waiting' | 'coming' | 'early';
  /** In a large transaction it stands for all such rows of its Region. */
  readonly count: number;
  /** What it adds to an account; null outside a bank. */
  readonly amount: number | null;
}

export interface SentLine {
  readonly ts: Ts;
  /** The first of `count` rows. Without a text, a row has not left with the others. */
  readonly rows: readonly { readonly key: string; readonly text: string | null }[];
  readonly count: number;
}
