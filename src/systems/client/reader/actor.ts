import { readableValue } from '../../../model/table-row.ts';
import type { Failure } from '../../../model/words/clients.ts';
import type { ProcessId, StoreId } from '../../../model/ids.ts';
import { sameEpoch } from '../../../model/region.ts';
import type { Context, Message, Timer } from '../../../sim/actor.ts';
import type { Answer, Call, CallSpec } from '../../tikv-client/call.ts';
import type { ScanRegionsResponse } from '../../pd/msg.ts';
import type { Choice } from '../../tikv-client/caller.ts';
import { nextAttempt } from '../../tikv-client/replicas.ts';
import type { Attempt } from '../../tikv-client/replicas.ts';
import type { Target } from '../../tikv-client/routes.ts';
import { workOf } from '../../tikv-client/txn/send.ts';
import type { KvGet, KvGetResponse, KvHealthResponse } from '../../tikv/msg.ts';
import { ClientActor } from '../actor.ts';
import type { ReadOnce, SetReads } from '../msg.ts';
import type { Ending } from '../operation.ts';
import type { ClientOptions } from '../options.ts';
import { ONE_OFF } from '../slot.ts';
import type { OpSpec, Slot } from '../slot.ts';
import { KnownStores } from './stores.ts';
import { Tally } from './tally.ts';
import { ReadsWorkload } from './workload.ts';
import type { ReadSpec, ReadsSpec } from './workload.ts';

export interface ReaderOptions extends ClientOptions {
  readonly reads: ReadsSpec;
}

/** The attempts of one call since it last had a new route. */
interface Tries {
  readonly region: Target['region'];
  readonly attempts: readonly Attempt[];
  /** A replica has refused it as no leader, and its hint or the next voter is to be asked. */
  readonly isForLeader: boolean;
}

const LOCKED: Failure = ['failure.error', 'KeyIsLocked'];

/** The client of one `reads` workload. Its reads are ordinary transactions that write nothing; it decides where they go, and counts them. */
export class ReaderActor extends ClientActor {
  declare protected readonly options: ReaderOptions;
  tally = new Tally();
  private stores = new KnownStores();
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
    const m = message as ReadOnce | SetReads | KvHealthResponse | ScanRegionsResponse;
    switch (m.kind) {
      case 'client.read':
        this.begin(this.slots.takeOneOff(), this.reads.readOf([m.key], m.store), m.typed, ctx);
        return;
      case 'client.set-reads':
        this.reads.change(m.change);
        return;
      case 'kv.health-response':
        this.stores.onHealthy(from);
        return;
      default:
        if (m.kind === 'pd.scan-regions-response') this.stores.learn(m);
        super.receive(from, message, ctx);
    }
  }

  override timer(timer: Timer, ctx: Context): void {
    // A wait for PD has no error of its own until the read is given up.
    if (timer.kind === 'client.sweep') this.noteWaitForPd(ctx);
    if (timer.kind === 'client.probe') this.stores.onProbeTimer(ctx);
    else super.timer(timer, ctx);
  }

  protected override blank(run: number, nextRequest: number): ReaderActor {
    return new ReaderActor(this.options, run, nextRequest);
  }

  override clone(): ReaderActor {
    const copy = super.clone() as ReaderActor;
    copy.tally = this.tally.clone();
    copy.stores = this.stores.clone();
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
    super.call(slot, spec.body.kind === 'kv.get' ? { ...spec, pinned: specOf(slot).pinned } : spec, ctx);
  }

  choose(call: Call, target: Target, ctx: Context): Choice | null {
    // What a read does about a lock is for leaders.
    if (call.spec.body.kind !== 'kv.get') return { store: target.store };
    const { region } = target;
    const known = call.tries as Tries | null;
    const isSame = known?.region.id === region.id && sameEpoch(known.region.epoch, region.epoch);
    const tries = isSame ? known : { region, attempts: [], isForLeader: false };
    const attempt = this.attemptAfter(tries, call, target, ctx);
    ctx.sometimes('read.no-replica-left', attempt === null, region.id);
    call.tries = attempt && { ...tries, attempts: [...tries.attempts, attempt], isForLeader: false };
    return attempt && { store: attempt.store, fields: { mode: attempt.mode } };
  }

  private attemptAfter(
    { attempts, isForLeader }: Tries,
    call: Call,
    target: Target,
    ctx: Context,
  ): Attempt | null {
    const { policy, pinned } = specOf(this.callerOf(call.caller));
    if (pinned !== 0) return { store: pinned, mode: 'replica' };
    const toLeader: Attempt = { store: target.store, mode: 'leader' };
    if (policy.replicaRead === 'leader') return toLeader;
    const candidates = this.stores.candidates(target.region, this.options.reads.labels, ctx.monotonicUs());
    const isUntried = (store: StoreId) => attempts.every((each) => each.store !== store);
    if (isForLeader && isUntried(target.store) && candidates.some(({ store }) => store === target.store))
      return toLeader;
    return nextAttempt(policy, candidates, target.store, attempts, ctx.rng('client/replica'));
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
    if (error[0] === 'failure.connection-lost') this.stores.onSilent(call.store, 0, ctx);
    if (error[0] === 'failure.timed-out') this.stores.onSilent(call.store, this.client.rpcTimeoutUs, ctx);
    if (error[1] === 'NotLeader' && call.tries !== null) call.tries = { ...call.tries, isForLeader: true };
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
