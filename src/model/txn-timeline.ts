import type { ChangefeedId, ProcessId, RegionId, StoreId } from './ids.ts';
import type { SimTime } from './time.ts';
import type { Ts } from './ts.ts';
import type { CommitProtocol, TxnMode } from './txn.ts';
import type { ClientFailure, TxnPurpose } from './words/clients.ts';

/** The timeline of one upstream transaction, from its start ts to the sink, as read from the trace. */
export interface TxnTimeline {
  /** The name that a user gave the transaction in `txnBegin`; null for a workload's transaction. */
  readonly name: string | null;
  /** The transaction's start ts; TS_ZERO until PD has answered. */
  readonly startTs: Ts;
  readonly commitTs: Ts | null;
  readonly says: TxnPurpose | null;
  readonly mode: TxnMode;
  readonly from: SimTime;
  /** The transaction's finished steps. Each begins when the previous one ends. */
  readonly steps: readonly TxnStep[];
  /** The statements after BEGIN of a transaction that a user began with `txnBegin`. */
  readonly statements: readonly { readonly at: SimTime; readonly is: 'update' | 'commit' | 'rollback' }[];
  /** The number of rows that the transaction has locked or written. */
  readonly rows: number;
  readonly firstLockAt: SimTime | null;
  readonly waits: readonly TxnWait[];
  readonly heartbeats: readonly SimTime[];
  /** The transaction's locks that were only in a leader's memory, and were lost with that leader. */
  readonly lost: readonly LostLock[];
  /** The period from the transaction's first prewrite to the commit or rollback of its last prewritten key, as the leaders proposed them. */
  readonly hold: { readonly from: SimTime; readonly to: SimTime | null } | null;
  readonly end: TxnEnd | null;
  /** When the resolved ts of every span had passed the transaction's commit ts. */
  readonly passedAt: SimTime | null;
  readonly copies: readonly TxnReplication[];
  /** How far each of the transaction's rows has been replicated, in a run with one changefeed. Empty for a transaction of many rows. */
  readonly changes: readonly TxnChange[];
}

/**
 * How far one row of a transaction has been replicated: its store has sent the capture nothing, the prewrite, or the commit; or the target
 * has it.
 */
export interface TxnChange {
  readonly key: string;
  readonly reached: 'store' | 'prewrite' | 'commit' | 'target';
}

/**
 * The kinds of steps in a transaction's timeline. `earlier` covers the attempts that failed before this one, and `abandoned` the time
 * without a client.
 */
export type TxnStepKind =
  | 'earlier'
  | 'start-ts'
  | 'read'
  | 'lock'
  | 'wait'
  | 'idle'
  | 'fresh-ts'
  | 'prewrite'
  | 'commit-primary'
  | 'rollback'
  | 'abandoned';

export interface TxnStep {
  readonly is: TxnStepKind;
  readonly from: SimTime;
  readonly to: SimTime;
  /** The keys that this step of a transaction has locked: the first, their number, and where the locks are kept. */
  readonly locked?: { readonly key: string; readonly count: number; readonly kept: 'memory' | 'log' };
}

interface TxnWait {
  readonly key: string;
  readonly holderTs: Ts;
  readonly from: SimTime;
  readonly to: SimTime | null;
  /** When the deadlock detector found that this wait closes a cycle. Reset to null if the transaction retries its statement. */
  readonly deadlockAt: SimTime | null;
}

interface LostLock {
  readonly at: SimTime;
  readonly key: string;
  readonly store: StoreId;
  readonly region: RegionId;
}

export type TxnEnd = { readonly at: SimTime } & (
  | { readonly is: 'committed'; readonly protocol: CommitProtocol | null }
  /** The transaction was aborted. `error` is null if its own client died first. */
  | { readonly is: 'aborted'; readonly error: ClientFailure | null }
  /** `abandoned`: its client died before any prewrite, so it cannot commit, and its pessimistic locks still stand. */
  | { readonly is: 'unknown' | 'abandoned' }
);

/** What one changefeed has written of a transaction. */
export interface TxnReplication {
  readonly changefeed: ChangefeedId;
  /**
   * The SQL database that the changefeed writes to (`database`), and the downstream transactions that carried the rows (`pieces`). Null and
   * empty for other targets.
   */
  readonly database: ProcessId | null;
  readonly pieces: readonly { readonly at: SimTime; readonly rows: number }[];
  /** When the target had all rows of the transaction. */
  readonly doneAt: SimTime | null;
}

/** True if `id` identifies this transaction. `id` is what follows `txn:` in a reference: a name or a start ts. */
export function txnHasId(
  { name, startTs }: Pick<TxnTimeline, 'name' | 'startTs'>,
  id: string | null,
): boolean {
  return id !== null && (name === id || String(startTs) === id);
}
