import type { ChangefeedId, ProcessId } from '../ids.ts';
import type { ClaimingWay, RecoveryPhase, ToolName } from '../recovery.ts';
import type { Ts } from '../ts.ts';
import type { ToolError } from '../words/tools.ts';

/** Being prepared for a disaster, and getting over it. */
export type RecoveryEvent =
  /** Downstream has a row that says so: at `secondaryTs` it is what upstream was at `primaryTs`. */
  | { kind: 'syncpoint.written'; changefeed: ChangefeedId; primaryTs: Ts; secondaryTs: Ts }
  /** An owner came to a point whose row is there. At `ignoredTs`, its own start ts, later rows may have arrived. */
  | { kind: 'syncpoint.repeated'; changefeed: ChangefeedId; primaryTs: Ts; ignoredTs: Ts }
  /** The redo log has every change up to `resolved`. Those up to `checkpoint` are downstream, and nobody needs them there. */
  | { kind: 'redo.durable'; changefeed: ChangefeedId; checkpoint: Ts; resolved: Ts }
  /** What `cdc redo meta` prints. */
  | { kind: 'redo.meta-read'; checkpoint: Ts; resolved: Ts }
  /** The keys of the changefeed shall become downstream what they were upstream at `claimedTs`. */
  | { kind: 'recovery.began'; process: ProcessId; way: ClaimingWay; changefeed: ChangefeedId; claimedTs: Ts }
  | { kind: 'recovery.phase'; process: ProcessId; phase: RecoveryPhase; keys: number }
  /** Nothing was written. */
  | { kind: 'recovery.refused'; process: ProcessId; way: ToolName; reason: ToolError }
  /** Something may have been. */
  | { kind: 'recovery.failed'; process: ProcessId; way: ToolName; reason: ToolError }
  | { kind: 'recovery.ended'; process: ProcessId; way: ClaimingWay; claimedTs: Ts }
  /** From now on the second cluster is the source, and this changefeed writes to the first. */
  | { kind: 'recovery.reversed'; changefeed: ChangefeedId }
  /** The application has committed its first transaction in the second cluster. */
  | { kind: 'recovery.served'; client: ProcessId }
  | { kind: 'backup.began'; process: ProcessId; storage: string; backupTs: Ts }
  | { kind: 'backup.ended'; process: ProcessId; backupTs: Ts; files: number; keys: number; bytes: number }
  /** `startKey`, `endKey`: encoded. */
  | {
      kind: 'backup.restored';
      process: ProcessId;
      backupTs: Ts;
      keys: number;
      startKey: string;
      endKey: string;
    };
