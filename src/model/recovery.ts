import type { ChangefeedId, ProcessId } from './ids.ts';
import type { SimTime } from './time.ts';
import type { Ts } from './ts.ts';

/** The recovery methods that bring a downstream cluster to a state that upstream once had, after upstream is lost. */
export const RECOVERY_METHODS = ['undo', 'redo', 'flashback'] as const;
export type RecoveryMethod = (typeof RECOVERY_METHODS)[number];

/** Why a recovery method would give up if it were started now. */
export interface RecoveryObstacle {
  /**
   * `none-yet`: no syncpoint or redo log has been written. `collected`: GC has passed the newest syncpoint. `schema-changed`: a schema
   * change bars the way back to it. `deleted`: the redo log went with its changefeed.
   */
  readonly why: 'none-yet' | 'collected' | 'schema-changed' | 'deleted';
  readonly since: SimTime;
}

export interface Recoverability {
  /** For each recovery method, why it would give up; null if it has a point to recover to. */
  readonly obstacles: Readonly<Record<RecoveryMethod, RecoveryObstacle | null>>;
  /** When a method last got its first recovery point; 0 if none has. */
  readonly readyAt: SimTime;
}

/** The recovery methods that end with a claim that the downstream cluster equals upstream at some timestamp. */
export type PointInTimeMethod = RecoveryMethod | 'switchover';
export type RecoveryToolName = RecoveryMethod | 'backup' | 'restore';

/** How an undo recovery writes. `collapse`: each key once. `reverse`: each transaction is undone, the newest first. */
export const UNDO_MODES = ['collapse', 'reverse'] as const;
export type UndoMode = (typeof UNDO_MODES)[number];

/** The step that a recovery tool or the operator is working on. */
export type RecoveryPhase =
  | 'read-changes'
  | 'write-back'
  | 'read-log'
  | 'apply-log'
  | 'lock-regions'
  | 'rewrite'
  | 'stop-writes'
  | 'drain'
  | 'reverse'
  | 'restore-files'
  | 'first-commit';

/**
 * Where syncpoints are placed. `multiple`: at multiples of the interval. `resolved`: at the current resolved ts when one is due
 * (tiflow#932).
 */
export const SYNCPOINT_ALIGNMENTS = ['multiple', 'resolved'] as const;

/** How a changefeed prepares for a disaster. */
export interface DisasterRecoverySpec {
  /**
   * The time between syncpoints. At each, the downstream cluster equals upstream, and a row there records the two timestamps (TiCDC:
   * `sync-point-interval`). TiCDC refuses less than 30 s, and its default is 10 min. Default: no syncpoints.
   */
  readonly syncpointIntervalUs?: number;
  /** The age at which the row of a syncpoint is deleted (TiCDC: `sync-point-retention`). Default: 24 h, longer than any run. */
  readonly syncpointRetentionUs?: number;
  /**
   * Where syncpoints are placed. `multiple`: at multiples of the interval. `resolved`: at the current resolved ts when one is due. Default:
   * `multiple`.
   */
  readonly syncpointAlign?: (typeof SYNCPOINT_ALIGNMENTS)[number];
  /**
   * Keeps a redo log: changes also go into an object store, and none goes downstream before it is there (TiCDC:
   * `consistent.level = eventual`).
   */
  readonly redo?: RedoSpec;
}

export function hasSyncpointsOrRedo({ syncpointIntervalUs, redo }: DisasterRecoverySpec): boolean {
  return syncpointIntervalUs !== undefined || redo !== undefined;
}

/** Returns the id of the reverse changefeed, which replicates from the downstream cluster to the upstream one. */
export function reverseChangefeedId(changefeed: ChangefeedId): ChangefeedId {
  return `${changefeed}-back`;
}

/** Returns the ids of a scenario's changefeeds, including the reverse changefeed of each one in BDR mode. */
export function changefeedIds(
  changefeeds: readonly { readonly id: ChangefeedId; readonly bdrMode?: boolean }[],
): Set<ChangefeedId> {
  return new Set(
    changefeeds.flatMap(({ id, bdrMode }) => (bdrMode === true ? [id, reverseChangefeedId(id)] : id)),
  );
}

/** The number of newest syncpoints that a flashback may return to. The checks keep history for these. */
export const FLASHBACK_SYNCPOINTS_MAX = 8;

/** The upstream and downstream timestamps that a syncpoint records in the downstream cluster. */
export interface SyncpointPair {
  readonly primaryTs: Ts;
  readonly secondaryTs: Ts;
}

export function syncpointValue({ primaryTs, secondaryTs }: SyncpointPair): string {
  return `primary_ts=${primaryTs} secondary_ts=${secondaryTs}`;
}

export function readSyncpoint(value: string): SyncpointPair | null {
  const [, primaryTs, secondaryTs] = /^primary_ts=(\d+) secondary_ts=(\d+)$/.exec(value) ?? [];
  return secondaryTs === undefined
    ? null
    : { primaryTs: Number(primaryTs) as Ts, secondaryTs: Number(secondaryTs) as Ts };
}

/** These fields configure a changefeed's redo log. */
export interface RedoSpec {
  /** How often changes are written to the log (TiCDC: `consistent.flush-interval`). */
  readonly flushUs: number;
  /** How often the log's checkpoint and resolved ts are written (TiCDC: `consistent.meta-flush-interval`). */
  readonly metaFlushUs: number;
  /** A log file is rotated before it grows larger than this (TiCDC: `consistent.max-log-size`). */
  readonly fileBytesMax: number;
}

const MIB = 1_048_576;

export const REDO_DEFAULTS: RedoSpec = {
  flushUs: 2_000_000,
  metaFlushUs: 200_000,
  fileBytesMax: 64 * MIB,
};

/** The shortest flush interval of the redo log that TiCDC accepts. */
export const REDO_FLUSH_MIN_US = 50_000;

/** The object store that holds the redo logs. It is located with the downstream cluster, so it survives a disaster. */
export const REDO_STORE: ProcessId = 's3';

/**
 * Returns the folder that `s3://bucket/prefix` names in the object store; null for any other text. URL parameters are refused, since they
 * carry secrets.
 */
export function storageFolderOf(storage: string): string | null {
  const path = /^s3:\/\/([\w.-]+(?:\/[\w.-]+)*)\/?$/.exec(storage)?.[1];
  return path === undefined ? null : `${path}/`;
}
