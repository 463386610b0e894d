import type { ClientConfig } from '../../model/config.ts';
import type { ProcessId, StoreId } from '../../model/ids.ts';
import type { KeyRange } from '../../model/region.ts';
import type { Ts } from '../../model/ts.ts';
import type { ClientFailure } from '../../model/words/clients.ts';
import type { ActorContext } from '../../sim/actor.ts';
import type { Answer, Call } from './call.ts';
import type { ClientTimer } from './client.ts';
import type { Target } from './routes.ts';

/** The operation that calls are made for, such as a client thread's operation or a sink's batch. */
export interface Caller {
  readonly index: number;
  /** The operation's number in the trace and in requests, unique in the run. */
  readonly request: number;
  /** The time at which the operation gives up (monotonic µs), or Infinity. It is extended by the time that calls wait for responses. */
  deadlineUs: number;
  /** True if an attempt of one of the calls may have been executed although no response arrived. */
  undetermined: boolean;
  /** The ids of the operation's unanswered calls. */
  calls: number[];
}

export interface Choice {
  readonly store: StoreId;
  readonly fields?: object;
}

/** The process that owns a client, and is notified of the results of its calls. */
export interface ClientHost {
  readonly process: ProcessId;
  readonly client: ClientConfig;
  /** Returns an id that no request of this process has had, so that late responses to earlier requests match nothing. */
  nextId(): number;
  callerOf(index: number): Caller;
  /** True if the operation's write, such as a compare-and-swap, must not be retried after a lost response: it could take effect twice. */
  isNonIdempotent(caller: Caller): boolean;
  onAnswered(call: Call, answer: Answer, ctx: ActorContext): void;
  onGaveUp(call: Call, error: ClientFailure, ctx: ActorContext): void;
  /** Called when a call ends unsent because its keys span several Regions. `range` is that of its first key's Region. */
  onSpansRegions(call: Call, range: KeyRange, ctx: ActorContext): void;
  onTs(caller: number, ts: Ts, ctx: ActorContext): void;
  /** Called when PD has given the timestamp for a heartbeat of the transaction with this start ts, which may have ended meanwhile. */
  onHeartbeatTs?(caller: number, startTs: Ts, ctx: ActorContext): void;
  /** Called when PD has given no timestamp by the caller's deadline. */
  onNoTs(caller: number, ctx: ActorContext): void;
  /** Called when an attempt has failed with an error that is retried. The call is still given up if its backoff would pass the deadline. */
  onRetry(call: Call, error: ClientFailure, ctx: ActorContext): void;
  /** Sets a timer for the TiKV client: the process passes `timer` back to the client after `us` microseconds. */
  wake(us: number, timer: ClientTimer, ctx: ActorContext): void;
  /**
   * Returns the store and extra message fields for the next attempt, or null if no replica is left to try. Without this method, every
   * attempt goes to `leader`.
   */
  choose?(call: Call, leader: Target, ctx: ActorContext): Choice | null;
  /** Called when an attempt is sent to a store. */
  onSent?(call: Call, ctx: ActorContext): void;
  /** True if the call must not be sent now although its route is known. It then backs off and retries. */
  shouldDelay?(call: Call): boolean;
}
