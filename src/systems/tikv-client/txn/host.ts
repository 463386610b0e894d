import type { ClientConfig, TxnConfig } from '../../../model/config.ts';
import type { Ts } from '../../../model/ts.ts';
import type { CommitProtocol, TxnMode } from '../../../model/txn.ts';
import type { ClientFailure } from '../../../model/words/clients.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { Mutation } from '../../tikv/msg.ts';
import type { CallSpec } from '../call.ts';
import type { Caller } from '../caller.ts';

/** An operation's outcome: it took effect, it certainly did not, or that is unknown. */
export type TxnOutcome = 'acked' | 'failed' | 'unknown';

/** Describes how to run a transaction. Immutable. */
export interface TxnPlan {
  /** The keys to read before any write: as of the start ts or, in a pessimistic transaction, under locks. */
  readonly reads: readonly string[];
  /** The position in `reads` at which each statement's keys end. If absent, one statement reads them all. */
  readonly statements?: readonly number[];
  /** For an interactive transaction, which is never retried: whether it stays open, commits or rolls back after its statements so far. */
  readonly ending?: 'open' | 'commit' | 'rollback';
  /** The transaction mode, optimistic by default. */
  readonly mode?: TxnMode | undefined;
  readonly onePc?: boolean | undefined;
  /** The minimum TTL of an optimistic transaction's locks, in ms. A large size and heartbeats extend it. */
  readonly lockTtlMs: number;
  readonly asyncCommit: boolean;
  /** True to send a heartbeat every half TTL, which client-go does only for large transactions. */
  readonly keepAlive: boolean;
  /** The id of the cluster that a changefeed copied the transaction from (txn_source). Absent if an application wrote it. */
  readonly source?: number | undefined;
}

/** The caller that runs a transaction. `work` is the transaction's state, which is replaced and never changed in place. */
export interface TxnCaller extends Caller {
  work: object | null;
}

/** A mutation and, on a downstream cluster, its upstream commit ts. */
export type TxnWrite = Mutation & { readonly sourceTs?: Ts };

/** The effect of a response on a transaction: progress, a further wait for a pessimistic lock, or no progress for another reason. */
export type Progress = 'made' | 'lock-wait' | 'none';

/** An event that a running transaction reports to its host. */
export type TxnEvent =
  | { readonly type: 'begun'; readonly startTs: Ts }
  /** Keys were read, under pessimistic locks if there is a `forUpdateTs`. */
  | {
      readonly type: 'read';
      readonly startTs: Ts;
      readonly forUpdateTs: Ts | null;
      readonly keys: readonly string[];
      readonly values: readonly (string | null)[];
    }
  /** The transaction has run its statements and is still open. */
  | { readonly type: 'idle'; readonly startTs: Ts }
  /** A store has responded to a request other than a heartbeat. */
  | { readonly type: 'answered'; readonly progress: Progress }
  | { readonly type: 'committing'; readonly startTs: Ts; readonly keys: number }
  | { readonly type: 'prewriting'; readonly startTs: Ts }
  | {
      readonly type: 'committed';
      readonly startTs: Ts;
      readonly commitTs: Ts;
      readonly keys: readonly string[];
      readonly protocol: CommitProtocol;
    }
  /** The transaction was rolled back, because of a conflict or on request. */
  | {
      readonly type: 'conflict';
      readonly startTs: Ts;
      readonly error: ClientFailure;
      readonly isRetried: boolean;
    }
  /** The client gave up on the transaction, which is aborted or has an unknown outcome. */
  | { readonly type: 'aborted' | 'unknown'; readonly startTs: Ts; readonly error: ClientFailure }
  | { readonly type: 'blocked'; readonly key: string; readonly lockTs: Ts }
  | { readonly type: 'resolved'; readonly key: string; readonly lockTs: Ts; readonly commitTs: Ts };

/** The services that a transaction needs from the process that runs it. */
export interface TxnHost {
  readonly client: ClientConfig;
  /** The transaction settings. Required only for pessimistic plans. */
  readonly txn?: TxnConfig | undefined;
  /** True if the primary is committed before the secondaries (R-TXN-PRIMARY-FIRST). */
  readonly primaryFirst: boolean;
  /**
   * True if a statement that was locked with a conflict is repeated with a fresh for-update ts (R-FAIR-FRESH-TS). Only for pessimistic
   * plans.
   */
  readonly repeatsWithFreshTs?: boolean;
  planOf(caller: TxnCaller): TxnPlan;
  /** Returns the writes for the values that were read. With no writes, the transaction ends without a commit. */
  writesOf(caller: TxnCaller, values: readonly (string | null)[]): readonly TxnWrite[];
  call(caller: TxnCaller, spec: CallSpec, ctx: ActorContext): void;
  /** Cancels the caller's calls in progress. None is retried, and their responses are ignored. */
  cancel(caller: TxnCaller): void;
  askTs(caller: TxnCaller, ctx: ActorContext): void;
  /** Requests a timestamp for a heartbeat, without blocking the transaction. The answer goes to `transaction.onHeartbeatTs`. */
  askHeartbeatTs(caller: TxnCaller, startTs: Ts, ctx: ActorContext): void;
  sleep(caller: TxnCaller, us: number, ctx: ActorContext): void;
  /**
   * Returns a new `TxnCaller` that takes over the transaction's state, to finish its work in the background. Returns null if the process
   * must not write any more.
   */
  background(caller: TxnCaller, ctx: ActorContext): TxnCaller | null;
  trace(caller: TxnCaller, event: TxnEvent, ctx: ActorContext): void;
  end(caller: TxnCaller, how: TxnOutcome, ctx: ActorContext): void;
}
