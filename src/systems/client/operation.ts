import type { ClientConfig, RuleSet, TxnConfig } from '../../model/config.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { KeyRange } from '../../model/region.ts';
import type { WriteOp } from '../../model/request.ts';
import type { Ts } from '../../model/ts.ts';
import type { ConsoleAnswer as Answered, ClientFailure } from '../../model/words/clients.ts';
import type { ActorContext } from '../../sim/actor.ts';
import type { Answer, Call, CallSpec } from '../tikv-client/call.ts';
import type { Ending } from '../tikv-client/txn/host.ts';
import type { Slot } from './slot.ts';

export type { Ending };

/**
 * What an operation may ask of the client's core. Region errors, lost answers, routes and waits are the core's
 * business; an operation sees answers, and calls that were given up.
 */
export interface OperationHost {
  readonly process: ProcessId;
  readonly client: ClientConfig;
  readonly txn: TxnConfig | undefined;
  readonly rules: RuleSet;
  /** Sends a call to the Region of its key; several may be under way. */
  call(slot: Slot, spec: CallSpec, ctx: ActorContext): void;
  /** Cancels the calls under way; the operation goes on. */
  cancel(slot: Slot): void;
  /** Another number for the trace: an operation on several keys is told as one for each. */
  anotherRequest(): number;
  /** Asks PD for a timestamp of its own; `onTs` follows. */
  askTs(slot: Slot, ctx: ActorContext): void;
  /** `onWake` follows after so long, unless the operation has ended. */
  sleep(slot: Slot, us: number, ctx: ActorContext): void;
  /** Another slot that goes on with the operation's work, with a deadline of its own. Nobody waits for it, and it is not counted. */
  background(slot: Slot, ctx: ActorContext): Slot;
  /** The operation is over; calls still under way are forgotten. */
  end(slot: Slot, how: Ending, ctx: ActorContext): void;
  /** What the console tells the person who typed it; nothing for a workload. Before `end`. */
  tell(slot: Slot, answer: Answered, ctx: ActorContext): void;
}

/**
 * A kind of operation: its course from the first call to the end, without state of its own. What it must remember
 * is `slot.work`. It traces how it began and ended, in its own words.
 */
export interface OperationKind {
  /** What it writes; null for a read. */
  writeOf(slot: Slot): { readonly op: WriteOp; readonly key: string } | null;
  /** The user key that it waits for, null for a timestamp. Absent: the key of its oldest call. */
  awaitedKey?(slot: Slot): string | null;
  begin(slot: Slot, host: OperationHost, ctx: ActorContext): void;
  onAnswer(slot: Slot, call: Call, answer: Answer, host: OperationHost, ctx: ActorContext): void;
  /**
   * A call will not be answered any more: its time is over, or (`pinned`) its store refused. `error` says why;
   * `slot.undetermined` whether an attempt may have been carried out.
   */
  onGaveUp(slot: Slot, call: Call, error: ClientFailure, host: OperationHost, ctx: ActorContext): void;
  /** Its keys turned out to be in several Regions: it was not sent. `range` is that of its first key. */
  onScattered?(slot: Slot, call: Call, range: KeyRange, host: OperationHost, ctx: ActorContext): void;
  onTs?(slot: Slot, ts: Ts, host: OperationHost, ctx: ActorContext): void;
  onWake?(slot: Slot, host: OperationHost, ctx: ActorContext): void;
  /** PD had no timestamp before the deadline. */
  onNoTs?(slot: Slot, error: ClientFailure, host: OperationHost, ctx: ActorContext): void;
  /** Without it lost answers are followed by another attempt. True: the second attempt would not be the same operation. */
  readonly onceOnly?: boolean;
}
