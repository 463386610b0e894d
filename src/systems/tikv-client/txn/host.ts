import type { ClientConfig, TxnConfig } from '../../../model/config.ts';
import type { Ts } from '../../../model/ts.ts';
import type { CommitProtocol, TxnMode } from '../../../model/txn.ts';
import type { ClientFailure } from '../../../model/words/clients.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { Mutation } from '../../tikv/msg.ts';
import type { CallSpec } from '../call.ts';
import type { Caller } from '../caller.ts';

/** How an operation ended: with its effect, certainly without, or it is not known. */
export type Ending = 'acked' | 'failed' | 'unknown';

/** How a transaction is carried out. Frozen. */
export interface TxnPlan {
  /** Read before anything is written: as of its start, or under a lock if it is pessimistic. */
  readonly reads: readonly string[];
  /** Where each statement's keys end in `reads`. Absent: one statement has them all. */
  readonly statements?: readonly number[];
  /** Of a transaction that an application drives statement by statement: what follows those. It is never tried again. */
  readonly ending?: 'open' | 'commit' | 'rollback';
  /** Absent: optimistic. */
  readonly mode?: TxnMode | undefined;
  readonly onePc?: boolean | undefined;
  /** How long the locks of an optimistic one are left alone at least, ms. Its size and its heartbeats lengthen that. */
  readonly lockTtlMs: number;
  readonly asyncCommit: boolean;
  /** Says at half its TTL that it is alive, as client-go does for large transactions only. */
  readonly keepAlive: boolean;
  /** Id of the cluster that a changefeed has copied it from (txn_source); absent: an application wrote it. */
  readonly source?: number | undefined;
}

/** On whose behalf a transaction runs. `work` is how far it is: replaced, never changed. */
export interface TxnCaller extends Caller {
  work: object | null;
}

/** A change, and on a downstream cluster the commit ts that it had upstream. */
export type TxnWrite = Mutation & { readonly sourceTs?: Ts };

/** What an answer has brought a transaction: a step forward, more waiting for a pessimistic lock, or another obstacle. */
export type Progress = 'made' | 'lock-wait' | 'none';

/** What its client says of a transaction as it goes on. */
export type TxnEvent =
  | { readonly type: 'begun'; readonly startTs: Ts }
  /** Under locks if there is a `forUpdateTs`. */
  | {
      readonly type: 'read';
      readonly startTs: Ts;
      readonly forUpdateTs: Ts | null;
      readonly keys: readonly string[];
      readonly values: readonly (string | null)[];
    }
  /** Its statements are done, and it is still open. */
  | { readonly type: 'idle'; readonly startTs: Ts }
  /** A store has answered something other than a heartbeat. */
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
  /** It was rolled back because of another transaction, or on request. */
  | {
      readonly type: 'conflict';
      readonly startTs: Ts;
      readonly error: ClientFailure;
      readonly isRetried: boolean;
    }
  /** It was given up. */
  | { readonly type: 'aborted' | 'unknown'; readonly startTs: Ts; readonly error: ClientFailure }
  | { readonly type: 'blocked'; readonly key: string; readonly lockTs: Ts }
  | { readonly type: 'resolved'; readonly key: string; readonly lockTs: Ts; readonly commitTs: Ts };

/** What a transaction needs of whoever runs it. */
export interface TxnHost {
  readonly client: ClientConfig;
  /** Only a host with pessimistic plans needs it. */
  readonly txn?: TxnConfig | undefined;
  /** The primary is committed before the others (R-TXN-PRIMARY-FIRST). */
  readonly primaryFirst: boolean;
  /** A statement that was locked with a conflict is repeated with a fresh for-update ts (R-FAIR-FRESH-TS). Only pessimistic plans need it. */
  readonly repeatsWithFreshTs?: boolean;
  planOf(caller: TxnCaller): TxnPlan;
  /** What to write, given what was read. Nothing: the transaction ends. */
  writesOf(caller: TxnCaller, values: readonly (string | null)[]): readonly TxnWrite[];
  call(caller: TxnCaller, spec: CallSpec, ctx: ActorContext): void;
  /** Cancels the calls under way: none is sent again, and their answers are ignored. */
  cancel(caller: TxnCaller): void;
  askTs(caller: TxnCaller, ctx: ActorContext): void;
  sleep(caller: TxnCaller, us: number, ctx: ActorContext): void;
  /** Another caller, which takes over the work of this one and goes on after it has ended; null for a host that must write nothing more. */
  background(caller: TxnCaller, ctx: ActorContext): TxnCaller | null;
  trace(caller: TxnCaller, event: TxnEvent, ctx: ActorContext): void;
  end(caller: TxnCaller, how: Ending, ctx: ActorContext): void;
}
