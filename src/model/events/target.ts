import type { ChangefeedId, ProcessId } from '../ids.ts';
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
      keys: readonly string[];
      tss: readonly Ts[];
    }
  /** Only of the store that holds redo logs: a check must know which of their files are left. */
  | { kind: 'storage.deleted'; process: ProcessId; path: string }
  | {
      kind: 'storage.put';
      process: ProcessId;
      changefeed: ChangefeedId;
      path: string;
      bytes: number;
      keys: readonly string[];
      tss: readonly Ts[];
    };
