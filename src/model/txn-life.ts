import type { ChangefeedId, ProcessId, RegionId, StoreId } from './ids.ts';
import type { SimTime } from './time.ts';
import type { Ts } from './ts.ts';
import type { CommitProtocol, TxnMode } from './txn.ts';
import type { Failure, Purpose } from './words/clients.ts';

/** What the trace tells of one upstream transaction, from its start ts to the sink. */
export interface TxnLife {
  /** Null for one of a workload. */
  readonly name: string | null;
  /** TS_ZERO until PD has answered. */
  readonly startTs: Ts;
  readonly commitTs: Ts | null;
  readonly says: Purpose | null;
  readonly mode: TxnMode;
  readonly from: SimTime;
  /** The steps that have ended. Each begins where the one before it ends. */
  readonly steps: readonly TxnStep[];
  /** Those of a named transaction after its BEGIN. */
  readonly statements: readonly { readonly at: SimTime; readonly is: 'update' | 'commit' | 'rollback' }[];
  /** How many rows it has locked or written. */
  readonly rows: number;
  readonly firstLockAt: SimTime | null;
  readonly waits: readonly TxnWait[];
  readonly heartbeats: readonly SimTime[];
  /** Its locks that were only in a leader's memory, and went with it. */
  readonly lost: readonly LostLock[];
  /** From its first prewrite to the commit or rollback of its last, as the leaders proposed them. */
  readonly hold: { readonly from: SimTime; readonly to: SimTime | null } | null;
  readonly end: TxnEnd | null;
  /** When the resolved ts of every span had passed its commit ts. */
  readonly passedAt: SimTime | null;
  readonly copies: readonly TxnCopy[];
  /** How far each row has come in a run with one changefeed. Empty for a transaction of many rows. */
  readonly changes: readonly TxnChange[];
}

/** Its store has sent the capture nothing, the prewrite, or the commit; or the target has it. */
export interface TxnChange {
  readonly key: string;
  readonly reached: 'store' | 'prewrite' | 'commit' | 'target';
}

/** `earlier` stands for the attempts that failed before this one, and `abandoned` for the time without a client. */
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
  /** What a lock step has locked. */
  readonly locked?: { readonly key: string; readonly count: number; readonly kept: 'memory' | 'log' };
}

export interface TxnWait {
  readonly key: string;
  readonly holderTs: Ts;
  readonly from: SimTime;
  readonly to: SimTime | null;
  /** When the detector found that this wait closes a cycle. */
  readonly deadlockAt: SimTime | null;
}

export interface LostLock {
  readonly at: SimTime;
  readonly key: string;
  readonly store: StoreId;
  readonly region: RegionId;
}

export type TxnEnd = { readonly at: SimTime } & (
  | { readonly is: 'committed'; readonly protocol: CommitProtocol | null }
  /** `error` is null where somebody else rolled it back, or its client died first. */
  | { readonly is: 'aborted'; readonly error: Failure | null }
  | { readonly is: 'unknown' }
);

/** What one changefeed has written of it. */
export interface TxnCopy {
  readonly changefeed: ChangefeedId;
  /** An SQL database, and its transactions that carried the rows. Null and empty for other targets. */
  readonly database: ProcessId | null;
  readonly pieces: readonly { readonly at: SimTime; readonly rows: number }[];
  /** When the target had all rows. */
  readonly doneAt: SimTime | null;
}

/** `id` is what follows `txn:` in a reference: a name or a start ts. */
export function isTxn({ name, startTs }: Pick<TxnLife, 'name' | 'startTs'>, id: string | null): boolean {
  return id !== null && (name === id || String(startTs) === id);
}
