import type { ClusterName, ProcessId, RegionId, StoreId } from '../ids.ts';
import type { Ts } from '../ts.ts';
import type { CommitProtocol, TxnMode } from '../txn.ts';
import type { Failure, Purpose } from '../words/clients.ts';

/** Where an entry of a transaction's command stands; `request` is that of whoever sent it. */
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

export type StatementKind = 'begin' | 'update' | 'commit' | 'rollback';

/** Transactions, as their clients and the stores saw them. */
export type TxnEvent =
  /** A client began a transaction, for a purpose. Without `mode` it is optimistic. */
  | { kind: 'txn.begun'; client: ProcessId; request: number; startTs: Ts; says: Purpose; mode?: TxnMode }
  /** The application asks a named transaction for its next statement. The client answers with `client.answered`. */
  | { kind: 'txn.statement'; client: ProcessId; request: number; txn: string; statement: StatementKind }
  /** It has locked these keys, and read them as of `forUpdateTs`. */
  | {
      kind: 'txn.read-for-update';
      client: ProcessId;
      request: number;
      startTs: Ts;
      forUpdateTs: Ts;
      keys: readonly string[];
      values: readonly (string | null)[];
    }
  /** It begins to commit `keys` rows. Only of pessimistic and named transactions. */
  | { kind: 'txn.committing'; client: ProcessId; request: number; startTs: Ts; keys: number }
  /** It has the timestamp that its commit ts must reach, and sends its prewrites. Likewise. */
  | { kind: 'txn.prewriting'; client: ProcessId; request: number; startTs: Ts }
  /** It read these keys as of `startTs` (null: absent). A transaction may read several times. */
  | {
      kind: 'txn.read';
      client: ProcessId;
      request: number;
      startTs: Ts;
      keys: readonly string[];
      values: readonly (string | null)[];
    }
  /** Its primary is committed, and so is all of it. `keys` were written. */
  | {
      kind: 'txn.committed';
      client: ProcessId;
      request: number;
      startTs: Ts;
      commitTs: Ts;
      keys: readonly string[];
      /** Of a named transaction, only the time for which its statements ran. */
      latencyUs: number;
      protocol: CommitProtocol;
    }
  /** It certainly has no effect; the client may try the same again with a new transaction. */
  | { kind: 'txn.aborted'; client: ProcessId; request: number; startTs: Ts; error: Failure }
  /** The answer never came: it may or may not be committed. */
  | { kind: 'txn.unknown'; client: ProcessId; request: number; startTs: Ts; error: Failure }
  /** Somebody ran into a lock of another transaction; `error` is what the store said. */
  | { kind: 'txn.blocked'; client: ProcessId; request: number; key: string; lockTs: Ts; error: string }
  /** What it found out about the transaction of a lock: commit ts, TS_ZERO for rolled back. */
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
  /** `ts` is the commit ts. `sourceTs` as for `raw.proposed`. `source`: the mark of a changefeed in BDR mode. */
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
  /** The rollback leaves a record that keeps a late prewrite out, whether or not the key was locked. */
  | ({ kind: 'txn.rollback-record-proposed' } & TxnProposal)
  /** The client says that it is alive: its locks are left alone for `ttlMs` after its start ts. `key` is its primary. */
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
    }
  /** A leader removes a pessimistic lock, and leaves no record. */
  | { kind: 'txn.unlocked'; store: StoreId; region: RegionId; key: string; startTs: Ts }
  /** A request for a pessimistic lock waits at the store. */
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
  /** Locks in memory follow their keys to `region` in a split, or are proposed in it before a transfer or merge. */
  | {
      kind: 'txn.locks-moved';
      store: StoreId;
      region: RegionId;
      why: 'split' | 'transfer' | 'merge';
      count: number;
    }
  | { kind: 'txn.locks-lost'; store: StoreId; region: RegionId; count: number }
  | { kind: 'txn.refused'; store: StoreId; region: RegionId; request: number; error: string };
