import type { ClusterName, ProcessId, RegionId, StoreId } from '../ids.ts';
import type { Ts } from '../ts.ts';
import type { CommitProtocol, TxnMode } from '../txn.ts';
import type { ClientFailure, TxnPurpose } from '../words/clients.ts';

/** The position in the Raft log at which a transaction's command was proposed. `request` is the sender's request id. */
type TxnProposal = {
  store: StoreId;
  cluster: ClusterName;
  region: RegionId;
  index: number;
  term: number;
  version: number;
  request: number;
  key: string;
  startTs: Ts;
};

type StatementKind = 'begin' | 'update' | 'commit' | 'rollback';

/** Trace events of transactions, as their clients and the stores saw them. */
export type TxnEvent =
  /** A client began a transaction. `says` describes its purpose. Without `mode` it is optimistic. */
  | { kind: 'txn.begun'; client: ProcessId; request: number; startTs: Ts; says: TxnPurpose; mode?: TxnMode }
  /** The next statement of a transaction that the user began with `txnBegin` was handed to its client, which answers with `client.answered`. */
  | { kind: 'txn.statement'; client: ProcessId; request: number; txn: string; statement: StatementKind }
  /** A transaction locked these keys, and read them as of `forUpdateTs`. */
  | {
      kind: 'txn.read-for-update';
      client: ProcessId;
      request: number;
      startTs: Ts;
      forUpdateTs: Ts;
      keys: readonly string[];
      values: readonly (string | null)[];
    }
  /** A transaction begins to commit `keys` rows. Traced only for pessimistic transactions and those begun with `txnBegin`. */
  | { kind: 'txn.committing'; client: ProcessId; request: number; startTs: Ts; keys: number }
  /**
   * A transaction has the lower bound for its commit ts, and sends its prewrites. Traced only for pessimistic transactions and those begun
   * with `txnBegin`.
   */
  | { kind: 'txn.prewriting'; client: ProcessId; request: number; startTs: Ts }
  /** A transaction read these keys as of `startTs`; a null value means absent. A transaction may read several times. */
  | {
      kind: 'txn.read';
      client: ProcessId;
      request: number;
      startTs: Ts;
      keys: readonly string[];
      values: readonly (string | null)[];
    }
  /** A transaction's primary key is committed, and with it the whole transaction. `keys` are the keys that it wrote. */
  | {
      kind: 'txn.committed';
      client: ProcessId;
      request: number;
      startTs: Ts;
      commitTs: Ts;
      keys: readonly string[];
      /** The transaction's latency. For one that a user began with `txnBegin`, only the time during which its statements ran. */
      latencyUs: number;
      protocol: CommitProtocol;
    }
  /** A transaction aborted, and certainly has no effect. The client may retry with a new transaction. */
  | { kind: 'txn.aborted'; client: ProcessId; request: number; startTs: Ts; error: ClientFailure }
  /** A transaction ended without a definite answer, so it may or may not be committed. */
  | { kind: 'txn.unknown'; client: ProcessId; request: number; startTs: Ts; error: ClientFailure }
  /** A request ran into another transaction's lock; `error` is the store's answer. */
  | { kind: 'txn.blocked'; client: ProcessId; request: number; key: string; lockTs: Ts; error: string }
  /** A client learned the outcome of a lock's transaction: its commit ts, or TS_ZERO if it was rolled back. */
  | { kind: 'txn.resolved'; client: ProcessId; request: number; key: string; lockTs: Ts; commitTs: Ts }
  | ({
      kind: 'txn.prewrite-proposed';
      op: 'put' | 'delete' | 'lock';
      value: string | null;
      primary: string;
      ttlMs: number;
      minCommitTs: Ts;
      asyncCommit: boolean;
    } & TxnProposal)
  /** A commit was proposed at commit ts `ts`. `sourceTs` is as in `raw.proposed`; `source` marks a changefeed's write in BDR mode. */
  | ({
      kind: 'txn.commit-proposed';
      value: string | null;
      ts: Ts;
      sourceTs: Ts;
      source?: number;
      /** A one-phase commit: no prewritten lock came before. */
      onePc?: true;
    } & TxnProposal)
  /** A pessimistic lock goes through Raft. */
  | ({ kind: 'txn.lock-proposed' } & TxnProposal)
  | ({ kind: 'txn.rollback-proposed' } & TxnProposal)
  /** A rollback record was proposed. It keeps a late prewrite out, whether or not the key was locked. */
  | ({ kind: 'txn.rollback-record-proposed' } & TxnProposal)
  /** A client's heartbeat was proposed for the primary `key`: its locks stay valid until `ttlMs` after its start ts. */
  | ({ kind: 'txn.heart-beat-proposed'; ttlMs: number } & TxnProposal)
  /** A leader grants a pessimistic lock. */
  | {
      kind: 'txn.locked';
      store: StoreId;
      region: RegionId;
      key: string;
      startTs: Ts;
      forUpdateTs: Ts;
      kept: 'memory' | 'log';
      /** With fair locking: the key had a version above the request's for-update ts, and `forUpdateTs` is the commit ts of that version. */
      hasConflict?: true;
    }
  /** A leader removed a pessimistic lock without writing a rollback record. */
  | { kind: 'txn.unlocked'; store: StoreId; region: RegionId; key: string; startTs: Ts }
  /** A request for a pessimistic lock waits at the store. With fair locking, this is traced again for each new holder. */
  | {
      kind: 'txn.waits';
      store: StoreId;
      region: RegionId;
      request: number;
      key: string;
      startTs: Ts;
      holderTs: Ts;
    }
  /** Each transaction of `cycle` waits for the next, and the last for the first. The request of the first fails. */
  | { kind: 'txn.deadlock'; store: StoreId; cycle: readonly Ts[] }
  /** In-memory pessimistic locks followed their keys to `region` in a split, or were proposed in it before a leader transfer or merge. */
  | {
      kind: 'txn.locks-moved';
      store: StoreId;
      region: RegionId;
      why: 'split' | 'transfer' | 'merge';
      count: number;
    }
  | { kind: 'txn.locks-lost'; store: StoreId; region: RegionId; count: number }
  | { kind: 'txn.refused'; store: StoreId; region: RegionId; request: number; error: string };
