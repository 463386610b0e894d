import type { ClientConfig } from '../../model/config.ts';
import type { ProcessId, StoreId } from '../../model/ids.ts';
import type { KeyRange } from '../../model/region.ts';
import type { Ts } from '../../model/ts.ts';
import type { ClientFailure } from '../../model/words/clients.ts';
import type { ActorContext } from '../../sim/actor.ts';
import type { Answer, Call } from './call.ts';
import type { ClientTimer } from './client.ts';
import type { Target } from './routes.ts';

/** On whose behalf calls are made: the operation of a thread, a batch of a sink. */
export interface Caller {
  readonly index: number;
  /** Its number in the trace and in requests, unique in the run. */
  readonly request: number;
  /** Given up after this moment (monotonic µs); Infinity: never. It moves on by the time that a call waits for its answer. */
  deadlineUs: number;
  /** Some attempt of some call may have been carried out though no answer came. */
  undetermined: boolean;
  /** Its calls that are not answered, by id. */
  calls: number[];
}

export interface Choice {
  readonly store: StoreId;
  readonly fields?: object;
}

/** The server that a client belongs to: it hears how calls ended. */
export interface ClientHost {
  readonly process: ProcessId;
  readonly client: ClientConfig;
  /** A number that no request of this process had before: late answers to former ones match nothing. */
  nextId(): number;
  callerOf(index: number): Caller;
  /** True when a second attempt would be another operation. */
  onceOnly(caller: Caller): boolean;
  onAnswered(call: Call, answer: Answer, ctx: ActorContext): void;
  onGaveUp(call: Call, error: ClientFailure, ctx: ActorContext): void;
  /** The keys of the call are not in one Region: it ended without being sent. `range` is that of its first key. */
  onScattered(call: Call, range: KeyRange, ctx: ActorContext): void;
  onTs(caller: number, ts: Ts, ctx: ActorContext): void;
  /** PD had no timestamp before the caller's deadline. */
  onNoTs(caller: number, ctx: ActorContext): void;
  /** An attempt failed and another follows. */
  onRetry(call: Call, error: ClientFailure, ctx: ActorContext): void;
  /** Hands `timer` back to the client after `us`. */
  wake(us: number, timer: ClientTimer, ctx: ActorContext): void;
  /** Where the next attempt goes, and with which `fields` in its message; null when no replica is left to try. Absent: to `leader`. */
  choose?(call: Call, leader: Target, ctx: ActorContext): Choice | null;
  /** An attempt left for a store. */
  onSent?(call: Call, ctx: ActorContext): void;
  /** True when the call must not be sent now though its route is known: it waits and tries again. */
  holdsBack?(call: Call): boolean;
}
