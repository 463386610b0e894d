import { readableValue } from '../../../model/table-row.ts';
import type { Failure } from '../../../model/words/clients.ts';
import type { ProcessId } from '../../../model/ids.ts';
import type { Context, Message, Timer } from '../../../sim/actor.ts';
import type { Answer, Call, CallSpec } from '../../tikv-client/call.ts';
import { workOf } from '../../tikv-client/txn/send.ts';
import type { KvGet, KvGetResponse } from '../../tikv/msg.ts';
import { ClientActor } from '../actor.ts';
import type { ReadOnce } from '../msg.ts';
import type { Ending } from '../operation.ts';
import type { ClientOptions } from '../options.ts';
import { ONE_OFF } from '../slot.ts';
import type { OpSpec, Slot } from '../slot.ts';
import { Tally } from './tally.ts';
import { ReadsWorkload } from './workload.ts';
import type { ReadSpec, ReadsSpec } from './workload.ts';

export interface ReaderOptions extends ClientOptions {
  readonly reads: ReadsSpec;
}

const LOCKED: Failure = ['failure.error', 'KeyIsLocked'];

/** The client of one `reads` workload. Its reads are ordinary transactions that write nothing; it decides where they go, and counts them. */
export class ReaderActor extends ClientActor {
  declare protected readonly options: ReaderOptions;
  tally = new Tally();
  /** The newest thing that went wrong. A read that is given up ends right after its own. */
  private trouble = LOCKED;

  constructor(options: ReaderOptions, run = 0, nextRequest = 1) {
    super(options, run, nextRequest);
    this.workloads = [new ReadsWorkload(options.reads, { firstThread: 0, run })];
    this.slots.addThreads(0, options.reads.threads);
  }

  /** How long each read of its workload has waited. */
  ages(nowUs: number): number[] {
    return this.slots.busy().flatMap((slot) => (slot.owner === ONE_OFF ? [] : nowUs - slot.invokedAtUs));
  }

  private get reads(): ReadsWorkload {
    return this.workloads[0] as ReadsWorkload;
  }

  /* ---- Actor -------------------------------------------------------------------------------------- */

  override receive(from: ProcessId, message: Message, ctx: Context): void {
    const m = message as ReadOnce;
    if (m.kind === 'client.read')
      this.begin(this.slots.takeOneOff(), this.reads.readOf([m.key], m.store), m.typed, ctx);
    else super.receive(from, message, ctx);
  }

  override timer(timer: Timer, ctx: Context): void {
    // A wait for PD has no error of its own until the read is given up.
    if (timer.kind === 'client.sweep') this.noteWaitForPd(ctx);
    super.timer(timer, ctx);
  }

  protected override blank(run: number, nextRequest: number): ReaderActor {
    return new ReaderActor(this.options, run, nextRequest);
  }

  override clone(): ReaderActor {
    const copy = super.clone() as ReaderActor;
    copy.tally = this.tally.clone();
    copy.trouble = this.trouble;
    return copy;
  }

  override afterCrash(): ReaderActor {
    const next = super.afterCrash() as ReaderActor;
    next.tally = this.tally.afterCrash();
    return next;
  }

  /* ---- the course of a read ------------------------------------------------------------------------- */

  override begin(slot: Slot, spec: OpSpec, typed: string, ctx: Context): void {
    if (slot.owner !== ONE_OFF) this.tally.onIssued(ctx.monotonicUs());
    super.begin(slot, spec, typed, ctx);
  }

  override call(slot: Slot, spec: CallSpec, ctx: Context): void {
    if (spec.body.kind !== 'kv.get') {
      super.call(slot, spec, ctx);
      return;
    }
    const body: Message & Pick<KvGet, 'mode'> = { ...spec.body, mode: 'leader' };
    super.call(slot, { ...spec, body, pinned: specOf(slot).pinned }, ctx);
  }

  override onAnswered(call: Call, answer: Answer, ctx: Context): void {
    const slot = this.callerOf(call.caller);
    const { kind, keyError, way, value } = answer as KvGetResponse;
    if (kind !== 'kv.get-response' || way === undefined) {
      // Any other call of a read is about a lock in its way.
      this.note(
        slot,
        keyError?.type === 'GCTooEarly' ? ['failure.gc-too-early', keyError.safePoint] : LOCKED,
      );
      super.onAnswered(call, answer, ctx);
      return;
    }
    const { store, region } = call;
    const { key, ts: readTs } = call.spec.body as KvGet;
    ctx.trace({ kind: 'read.served', reader: this.process, store, region, key, way, readTs });
    this.tell(slot, ['answer.served', readableValue(key, value), readTs, store, way], ctx);
    if (slot.owner !== ONE_OFF) this.tally.served[way]++;
    super.onAnswered(call, answer, ctx);
  }

  override onRetry(call: Call, error: Failure, ctx: Context): void {
    this.note(this.callerOf(call.caller), error);
    super.onRetry(call, error, ctx);
  }

  override onGaveUp(call: Call, error: Failure, ctx: Context): void {
    this.note(this.callerOf(call.caller), error);
    super.onGaveUp(call, error, ctx);
  }

  override onNoTs(caller: number, ctx: Context): void {
    this.note(this.callerOf(caller), ['failure.no-timestamp']);
    super.onNoTs(caller, ctx);
  }

  override end(slot: Slot, how: Ending, ctx: Context): void {
    const nowUs = ctx.monotonicUs();
    if (slot.owner === ONE_OFF) {
      if (how !== 'acked') this.tell(slot, ['answer.failed', this.trouble], ctx);
    } else if (how === 'acked') {
      this.tally.onAnswered(nowUs - slot.invokedAtUs, nowUs - workOf(slot).startedUs, nowUs);
    } else this.tally.onFailed(this.trouble, nowUs);
    super.end(slot, how, ctx);
  }

  private note(slot: Slot, trouble: Failure): void {
    this.trouble = trouble;
    if (slot.owner !== ONE_OFF) this.tally.onTrouble(trouble);
  }

  private noteWaitForPd(ctx: Context): void {
    const lateUs = ctx.monotonicUs() - this.client.rpcTimeoutUs / 2;
    const waits = (slot: Slot) => slot.invokedAtUs < lateUs && workOf(slot).phase === 'start-ts';
    const slot = this.slots.busy().find(waits);
    if (slot !== undefined) this.note(slot, ['failure.no-timestamp']);
  }
}

function specOf(slot: Slot): ReadSpec {
  return slot.spec as ReadSpec;
}
