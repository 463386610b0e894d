import type { Action } from './command.ts';
import type { RecoveryReport } from './report.ts';
import type { SimTime } from './time.ts';
import type { Ts } from './ts.ts';
import type { RefusalStatement } from './words/refusals.ts';
import type { ToolError } from './words/tools.ts';

/** What a disaster would cost, at moments at which none happened. */

/** A transaction, or a raw write, that its client was told is committed and that the second cluster lacks wholly or in part. */
export interface MissingTxn {
  readonly ts: Ts;
  readonly keys: readonly string[];
  readonly missing: readonly string[];
}

/** How far changes have come on their way, in its order. TS_ZERO: nothing has, or the changefeed has no such stage. */
export const WATERMARKS = ['pulled', 'flushed', 'durable', 'applied', 'checkpoint', 'syncpoint'] as const;
export type Watermark = (typeof WATERMARKS)[number];

export const DRILL_WAYS = ['nothing', 'undo', 'flashback', 'redo', 'switchover'] as const;
export type DrillWay = (typeof DRILL_WAYS)[number];

export type DataLoss = Pick<RecoveryReport, 'rpoMs' | 'lostTxns' | 'tornTxns'>;

/** What is known of a moment without playing a recovery. */
export interface Prospect {
  readonly at: SimTime;
  readonly marks: Readonly<Record<Watermark, Ts>>;
  /** Of the newest syncpoint. */
  readonly secondaryTs: Ts;
  /** Null: that way is closed, or only a rehearsal can tell. */
  readonly losses: Readonly<Record<DrillWay, DataLoss | null>>;
}

/** One way, played to its end on a copy of the run. */
export interface Rehearsal {
  readonly way: DrillWay;
  /** Null where the way could not be begun. */
  readonly report: RecoveryReport | null;
  readonly refusal: RefusalStatement | ToolError | null;
  /** The oldest ones. */
  readonly missing: readonly MissingTxn[];
  /** Of an undo. */
  readonly sql: string;
  /** Those of the run in which this happens. */
  readonly commands: readonly ({ readonly at: SimTime } & Action)[];
  readonly violations: number;
}
