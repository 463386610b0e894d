import type { ChangefeedId, ProcessId } from '../ids.ts';
import type { WriteKind } from '../target-errors.ts';
import type { Ts } from '../ts.ts';

/** Trace events of changefeed targets other than TiKV clusters. `keys[i]` was changed at `tss[i]`. */
export type TargetEvent =
  /** The broker appended messages, the first of them at `offset`. */
  | {
      kind: 'queue.appended';
      process: ProcessId;
      changefeed: ChangefeedId;
      topic: string;
      /** The id of the sink's request, as in its `sink.sent` event. */
      request?: number;
      partition: number;
      offset: number;
      messages: number;
      /** The encoded key and value of each appended message. */
      messageKeys: readonly string[];
      messageValues: readonly string[];
      keys: readonly string[];
      tss: readonly Ts[];
    }
  /** The TiCDC owner wrote a watermark to a partition, promising that everything up to `ts` is in the topic. */
  | {
      kind: 'queue.watermark';
      process: ProcessId;
      changefeed: ChangefeedId;
      topic: string;
      partition: number;
      offset: number;
      ts: Ts;
    }
  /** An SQL database committed a transaction. */
  | {
      kind: 'sql.committed';
      process: ProcessId;
      changefeed: ChangefeedId;
      /** The id of the sink's request, as in its `sink.sent` event. */
      request?: number;
      statements: number;
      /** The process that sent the statements, and the text of each. */
      from: ProcessId;
      texts: readonly string[];
      keys: readonly string[];
      tss: readonly Ts[];
    }
  /** A target answered a write with this error of its own, because of a fault or a write conflict. */
  | { kind: 'target.refused'; process: ProcessId; changefeed: ChangefeedId; write: WriteKind; error: string }
  /** A file was deleted. Traced only for the object store that holds redo logs, because a check must know which files are left. */
  | { kind: 'storage.deleted'; process: ProcessId; path: string }
  | {
      kind: 'storage.put';
      process: ProcessId;
      changefeed: ChangefeedId;
      path: string;
      bytes: number;
      /** For a file with a sink's rows: the process that wrote it, and its contents. */
      from?: ProcessId;
      body?: string;
      /** The id of the sink's flush that the file belongs to, as in `sink.sent`. */
      request?: number;
      keys: readonly string[];
      tss: readonly Ts[];
    };
