import type { CaptureId, ChangefeedId, RegionId, StoreId } from '../ids.ts';
import type { Ts } from '../ts.ts';

/** Change data capture inside TiKV: subscriptions, rows sent, resolved timestamps. */
export type CdcEvent =
  | {
      kind: 'cdc.subscribed';
      store: StoreId;
      region: RegionId;
      capture: CaptureId;
      changefeed: ChangefeedId;
      requestId: number;
      observeId: number;
      checkpointTs: Ts;
      startKey: string;
      endKey: string;
      /** True if the subscription skips rows that a changefeed has marked as its own writes. */
      filterLoop?: true;
    }
  /** The incremental scan reads what was applied up to `index`; entries applied later arrive as deltas. */
  | { kind: 'cdc.snapshot-taken'; store: StoreId; region: RegionId; requestId: number; index: number }
  | { kind: 'cdc.initialized'; store: StoreId; region: RegionId; requestId: number; rows: number }
  /** A row was sent to the subscriber: from the incremental scan or from the apply stream. */
  | {
      kind: 'cdc.sent';
      store: StoreId;
      region: RegionId;
      requestId: number;
      key: string;
      ts: Ts;
      op: 'put' | 'delete';
      from: 'scan' | 'delta';
      /** The row's previous value. Present only for a transaction's row that is sent complete, without a prewrite before it. */
      oldValue?: string | null;
    }
  /** A transaction's lock, or the end of one, was sent to the subscriber. */
  | {
      kind: 'cdc.sent-txn';
      store: StoreId;
      region: RegionId;
      requestId: number;
      key: string;
      startTs: Ts;
      what: 'prewrite' | 'rollback';
      from: 'scan' | 'delta';
      /** The row's previous value; null if it had none, and for a rollback. */
      oldValue: string | null;
    }
  /** A store published a resolved ts for several subscriptions: `regions[i]` belongs to `requestIds[i]`. */
  | {
      kind: 'cdc.resolved';
      store: StoreId;
      ts: Ts;
      regions: readonly RegionId[];
      requestIds: readonly number[];
    }
  /** The subscription ended without an error: its capture gave it up, or the stream broke. */
  | { kind: 'cdc.unsubscribed'; store: StoreId; region: RegionId; requestId: number }
  /** The bytes that a store has queued for all captures passed another eighth of the quota. `largest` is the size of the largest message. */
  | { kind: 'cdc.sink-memory'; store: StoreId; used: number; quota: number; largest: number }
  /** The subscription ended with an error; nothing may follow for this request id. */
  | { kind: 'cdc.error'; store: StoreId; region: RegionId; requestId: number; error: string };
