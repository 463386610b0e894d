import type { ChangefeedId, ProcessId } from '../ids.ts';
import type { PointInTimeMethod, RecoveryPhase, RecoveryToolName } from '../recovery.ts';
import type { Ts } from '../ts.ts';
import type { RecoveryToolError } from '../words/tools.ts';

/** Trace events of disaster recovery: syncpoints, redo logs, backups and the recovery itself. */
export type RecoveryEvent =
  /** A syncpoint row was written downstream: the downstream at `secondaryTs` equals the upstream at `primaryTs`. */
  | { kind: 'syncpoint.written'; changefeed: ChangefeedId; primaryTs: Ts; secondaryTs: Ts }
  /**
   * An owner reached a syncpoint whose row already exists downstream. It does not record its own transaction's start ts (`ignoredTs`),
   * since later rows may have arrived by then.
   */
  | { kind: 'syncpoint.repeated'; changefeed: ChangefeedId; primaryTs: Ts; ignoredTs: Ts }
  /** The redo log has every change up to `resolved`. Changes up to `checkpoint` are downstream already, so the log no longer needs them. */
  | { kind: 'redo.durable'; changefeed: ChangefeedId; checkpoint: Ts; resolved: Ts }
  /** What `cdc redo meta` prints. */
  | { kind: 'redo.meta-read'; checkpoint: Ts; resolved: Ts }
  /** A recovery began. It claims to restore the changefeed's keys downstream to their upstream state at `claimedTs`. */
  | {
      kind: 'recovery.began';
      process: ProcessId;
      way: PointInTimeMethod;
      changefeed: ChangefeedId;
      claimedTs: Ts;
    }
  | { kind: 'recovery.phase'; process: ProcessId; phase: RecoveryPhase; keys: number }
  /** A recovery tool refused to run, and wrote nothing. */
  | { kind: 'recovery.refused'; process: ProcessId; way: RecoveryToolName; reason: RecoveryToolError }
  /** A recovery tool failed, and may have written something. */
  | { kind: 'recovery.failed'; process: ProcessId; way: RecoveryToolName; reason: RecoveryToolError }
  | { kind: 'recovery.ended'; process: ProcessId; way: PointInTimeMethod; claimedTs: Ts }
  /** Replication was reversed: the downstream cluster is now the source, and this changefeed writes to the former upstream. */
  | { kind: 'recovery.reversed'; changefeed: ChangefeedId }
  /** The application committed its first transaction in the downstream cluster. */
  | { kind: 'recovery.served'; client: ProcessId }
  | { kind: 'backup.began'; process: ProcessId; storage: string; backupTs: Ts }
  | { kind: 'backup.ended'; process: ProcessId; backupTs: Ts; files: number; keys: number; bytes: number }
  /** A backup was restored. `startKey` and `endKey` are encoded keys. */
  | {
      kind: 'backup.restored';
      process: ProcessId;
      backupTs: Ts;
      keys: number;
      startKey: string;
      endKey: string;
    };
