import type { Action } from './command.ts';
import type { RecoveryReport } from './report.ts';
import type { SimTime } from './time.ts';
import type { Ts } from './ts.ts';
import type { RefusalStatement } from './words/refusals.ts';
import type { RecoveryToolError } from './words/tools.ts';

/** Types of a disaster drill, which works out what a disaster would have cost at a moment when none happened. */

/** A transaction or raw write that was acknowledged to its client, but that the downstream cluster lacks wholly or in part. */
export interface MissingTxn {
  readonly ts: Ts;
  readonly keys: readonly string[];
  readonly missing: readonly string[];
}

/**
 * The watermarks of a changefeed, in pipeline order. A watermark is TS_ZERO if nothing has reached its stage, or the changefeed has no such
 * stage.
 */
export const RECOVERY_WATERMARK_KINDS = [
  'pulled',
  'flushed',
  'durable',
  'applied',
  'checkpoint',
  'syncpoint',
] as const;
type RecoveryWatermarkKind = (typeof RECOVERY_WATERMARK_KINDS)[number];

export const DRILL_RECOVERY_METHODS = ['nothing', 'undo', 'flashback', 'redo', 'switchover'] as const;
export type DrillRecoveryMethod = (typeof DRILL_RECOVERY_METHODS)[number];

export type DataLoss = Pick<RecoveryReport, 'rpoMs' | 'lostTxns' | 'tornTxns'>;

/** What a disaster at one moment would lose, as far as that is known without simulating a recovery. */
export interface DisasterForecast {
  readonly at: SimTime;
  readonly marks: Readonly<Record<RecoveryWatermarkKind, Ts>>;
  /** The downstream timestamp (secondary ts) of the newest syncpoint. */
  readonly secondaryTs: Ts;
  /** The data loss for each recovery method; null if the method is unavailable, or if only simulating it can tell. */
  readonly losses: Readonly<Record<DrillRecoveryMethod, DataLoss | null>>;
}

/** The result of one recovery method, simulated to its end on a copy of the run. */
export interface DrillResult {
  readonly way: DrillRecoveryMethod;
  /** The recovery's report; null if the recovery could not start. */
  readonly report: RecoveryReport | null;
  readonly refusal: RefusalStatement | RecoveryToolError | null;
  /** The oldest of the transactions that the downstream cluster lacks after the recovery. */
  readonly missing: readonly MissingTxn[];
  /** The SQL that an undo recovery ran. */
  readonly sql: string;
  /** The commands of a run in which this disaster and recovery happen. */
  readonly commands: readonly ({ readonly at: SimTime } & Action)[];
  readonly violations: number;
}
