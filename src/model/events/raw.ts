import type { ClusterName, ProcessId, RegionId, StoreId } from '../ids.ts';
import type { Ts } from '../ts.ts';
import type { ConsoleAnswer, ClientFailure } from '../words/clients.ts';

export type ClientOp = 'put' | 'get' | 'delete' | 'cas';

/** The arguments of a scan. `from` and `to` are user keys of a half-open range; '' means unbounded. */
export type ScanRange = {
  readonly from: string;
  readonly to: string;
  readonly limit: number;
  readonly reverse: boolean;
  readonly keyOnly: boolean;
};

/** Trace events of RawKV: the clients' requests and answers, and what the stores did for them. */
export type RawEvent =
  /**
   * A client began an operation; `value` is null for get and delete. `request` is unique in the run. A `cas` says what it
   * expects the key to hold.
   */
  | {
      kind: 'client.invoked';
      client: ProcessId;
      request: number;
      op: ClientOp;
      key: string;
      value: string | null;
      expected?: string | null;
      /** The id of the batch request. An operation on several keys is traced as one operation for each key. */
      batch?: number;
    }
  /** A client began a scan. The result combines the answers of several Regions, read at different times. */
  | ({ kind: 'client.scan-began'; client: ProcessId; request: number } & ScanRange)
  /** A scan finished. `keys` are in scan order; `values` is empty for a key-only scan. */
  | {
      kind: 'client.scanned';
      client: ProcessId;
      request: number;
      keys: readonly string[];
      values: readonly string[];
      regionCount: number;
      latencyUs: number;
    }
  | { kind: 'client.scan-failed'; client: ProcessId; request: number; error: ClientFailure }
  /**
   * An operation succeeded. For put and delete, `ts` is the version written. For get, `value` is what was read (null if absent). For `cas`,
   * `value` is what the key held, and `ts` is 0 if the comparison failed and nothing was written.
   */
  | {
      kind: 'client.acked';
      client: ProcessId;
      request: number;
      op: ClientOp;
      key: string;
      value: string | null;
      ts: Ts;
      latencyUs: number;
    }
  /** An operation failed, and certainly had no effect. */
  | {
      kind: 'client.failed';
      client: ProcessId;
      request: number;
      op: ClientOp;
      key: string;
      error: ClientFailure;
    }
  /** No definite answer came: the write may or may not have happened (docs/protocols/raw-writes.md#lost-responses). */
  | {
      kind: 'client.unknown';
      client: ProcessId;
      request: number;
      op: ClientOp;
      key: string;
      error: ClientFailure;
    }
  /** The answer that the console shows for a typed operation. Traced after the event that ends the operation. */
  | { kind: 'client.answered'; client: ProcessId; request: number; typed: string; answer: ConsoleAnswer }
  /** A retry after a Region error; part of the same request. */
  | { kind: 'client.retried'; client: ProcessId; request: number; error: ClientFailure; attempt: number }
  /** Every operation of the workload ended; `ts` is a TSO taken afterwards. */
  | { kind: 'workload.finished'; client: ProcessId; workload: string; ts: Ts }
  /** The YCSB workload has loaded each record once, and starts its mix of operations. */
  | { kind: 'workload.loaded'; client: ProcessId; workload: string }
  /** A finished workload was started again, because the user continued the run past its end. */
  | { kind: 'workload.resumed'; client: ProcessId; workload: string }
  /**
   * A stamped write entered the leader's log at (index, term). `key` is the user key; `value` null is a delete.
   * Whether it took effect is known from `raft.applied` of that index with that term.
   */
  | {
      kind: 'raw.proposed';
      store: StoreId;
      cluster: ClusterName;
      region: RegionId;
      index: number;
      term: number;
      version: number;
      key: string;
      value: string | null;
      ts: Ts;
      request: number;
      /** On the downstream cluster, the upstream timestamp of the replicated change (ground truth for the checks); otherwise 0. */
      sourceTs: Ts;
      /** The UNIX second at which the value expires; absent if it never does. */
      expireS?: number;
      /** Time from the write's arrival at the storage layer to its proposal: stamping, locking, encoding and queueing. */
      waitedUs: number;
    }
  /** A write took a memory lock (key guard), which holds the resolved ts at `ts` until the write is applied. */
  | { kind: 'raw.locked'; store: StoreId; region: RegionId; request: number; ts: Ts }
  /** A write got its data timestamp; it is proposed later, or refused. With `lockFree` it has no lock, and must be proposed at once. */
  | { kind: 'raw.stamped'; store: StoreId; region: RegionId; request: number; ts: Ts; lockFree?: true }
  /** The memory lock of the write stamped `ts` is dropped. */
  | { kind: 'raw.unlocked'; store: StoreId; region: RegionId; request: number; ts: Ts }
  /** A read found a version whose TTL has expired by this store's clock, and treats the key as absent. */
  | { kind: 'raw.expired'; store: StoreId; cluster: ClusterName; key: string; ts: Ts; wallMs: number }
  | { kind: 'raw.refused'; store: StoreId; region: RegionId; request: number; error: string };
