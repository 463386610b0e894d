import type { ClientConfig, RuleSet, TxnConfig } from '../../model/config.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { KeyRange } from '../../model/region.ts';
import type { WriteOp } from '../../model/request.ts';
import type { Ts } from '../../model/ts.ts';
import type { ConsoleAnswer as Answered, ClientFailure } from '../../model/words/clients.ts';
import type { ActorContext } from '../../sim/actor.ts';
import type { Answer, Call, CallSpec } from '../tikv-client/call.ts';
import type { TxnOutcome } from '../tikv-client/txn/host.ts';
import type { ClientThread } from './client-thread.ts';

export type { TxnOutcome as Ending };

/**
 * The services that the client offers to an operation. The client handles Region errors, lost responses, routing and backoff. An operation
 * learns only of the response to each TiKV request (call), or that the client gave up on it.
 */
export interface OperationHost {
  readonly process: ProcessId;
  readonly client: ClientConfig;
  readonly txn: TxnConfig | undefined;
  readonly rules: RuleSet;
  /** Sends a TiKV request to the Region of its key. An operation may have several requests in flight. */
  call(thread: ClientThread, spec: CallSpec, ctx: ActorContext): void;
  /** Cancels the operation's TiKV requests in flight. The operation continues. */
  cancel(thread: ClientThread): void;
  /** Allocates a further operation number for the trace, which records an operation on several keys as one operation per key. */
  allocateRequestNumber(): number;
  /** Requests a timestamp from PD, which is delivered to `onTs`. */
  askTs(thread: ClientThread, ctx: ActorContext): void;
  /** Requests a timestamp for a heartbeat of the transaction with this start ts. `onHeartbeatTs` is called when it has come. */
  askHeartbeatTs(thread: ClientThread, startTs: Ts, ctx: ActorContext): void;
  /** Calls `onWake` after `us`, unless the operation has ended by then. */
  sleep(thread: ClientThread, us: number, ctx: ActorContext): void;
  /**
   * Returns another client thread, with its own deadline, that continues the operation's work in the background. Nothing waits for
   * that work, and it is not counted as an operation.
   */
  background(thread: ClientThread, ctx: ActorContext): ClientThread;
  /** Ends the operation, and discards its calls in flight. */
  end(thread: ClientThread, how: TxnOutcome, ctx: ActorContext): void;
  /** Shows the operation's result in the command console, if the user typed the operation there. Must be called before `end`. */
  answerConsole(thread: ClientThread, answer: Answered, ctx: ActorContext): void;
}

/**
 * The stateless logic of one kind of client operation, from its first TiKV request to its end. An operation keeps its state in `thread.work`.
 * Each kind traces its own start and end events.
 */
export interface OperationKind {
  /** Returns the type and key of the operation's write, or null for a read. */
  writeOf(thread: ClientThread): { readonly op: WriteOp; readonly key: string } | null;
  /**
   * Returns the user key that the operation waits for, or null if it waits for a timestamp. Without this method, the key of the operation's
   * oldest outstanding TiKV request is used.
   */
  awaitedKey?(thread: ClientThread): string | null;
  begin(thread: ClientThread, host: OperationHost, ctx: ActorContext): void;
  onAnswer(thread: ClientThread, call: Call, answer: Answer, host: OperationHost, ctx: ActorContext): void;
  /**
   * Handles a TiKV request that was given up, because its deadline passed, its error is final, or it may not be retried (`pinned`,
   * `onceOnly`). `error` is the reason, and `thread.undetermined` is true if an attempt may have been executed.
   */
  onGaveUp(
    thread: ClientThread,
    call: Call,
    error: ClientFailure,
    host: OperationHost,
    ctx: ActorContext,
  ): void;
  /** Handles a TiKV request that was not sent because its keys are in several Regions. `range` is the range of the first key's Region. */
  onSpansRegions?(
    thread: ClientThread,
    call: Call,
    range: KeyRange,
    host: OperationHost,
    ctx: ActorContext,
  ): void;
  onTs?(thread: ClientThread, ts: Ts, host: OperationHost, ctx: ActorContext): void;
  onHeartbeatTs?(thread: ClientThread, startTs: Ts, host: OperationHost, ctx: ActorContext): void;
  onWake?(thread: ClientThread, host: OperationHost, ctx: ActorContext): void;
  /** Handles the case that PD returned no timestamp before the deadline. */
  onNoTs?(thread: ClientThread, error: ClientFailure, host: OperationHost, ctx: ActorContext): void;
  /** True if a TiKV request must not be retried after a lost response, because the operation is not idempotent. */
  readonly onceOnly?: boolean;
}
