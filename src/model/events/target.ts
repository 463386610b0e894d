import type { ChangefeedId, ProcessId } from '../ids.ts';
import type { WriteKind } from '../target-errors.ts';
import type { Ts } from '../ts.ts';

/** What the targets of changefeeds hold, apart from TiKV clusters. `keys[i]` was changed at `tss[i]`. */
export type TargetEvent =
  /** The broker appended messages, the first of them at `offset`. */
  | {
      kind: 'queue.appended';
      process: ProcessId;
      changefeed: ChangefeedId;
      topic: string;
      partition: number;
      offset: number;
      messages: number;
      /** The bytes of each message. */
      messageKeys: readonly string[];
      messageValues: readonly string[];
      keys: readonly string[];
      tss: readonly Ts[];
    }
  /** The owner promised that everything up to `ts` is in the topic. */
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
      statements: number;
      /** Who sent them, and each as text. */
      from: ProcessId;
      texts: readonly string[];
      keys: readonly string[];
      tss: readonly Ts[];
    }
  /** A target answered a write with this error of its own, because of a fault or a write conflict. */
  | { kind: 'target.refused'; process: ProcessId; changefeed: ChangefeedId; write: WriteKind; error: string }
  /** Only of the store that holds redo logs: a check must know which of their files are left. */
  | { kind: 'storage.deleted'; process: ProcessId; path: string }
  | {
      kind: 'storage.put';
      process: ProcessId;
      changefeed: ChangefeedId;
      path: string;
      bytes: number;
      /** Of a file with the rows of a sink: who put it, and its contents. */
      from?: ProcessId;
      body?: string;
      keys: readonly string[];
      tss: readonly Ts[];
    };
