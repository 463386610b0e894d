import { must } from '../../../base/assert.ts';
import type { ProcessId } from '../../../model/ids.ts';
import { encodeRawKey } from '../../../model/key.ts';
import type { Ts } from '../../../model/ts.ts';
import { TS_ZERO } from '../../../model/ts.ts';
import type { BusyReason } from '../../../model/words/clients.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import { exponential } from '../../../sim/exponential.ts';
import type { RawCas, RawCasResponse, RegionError } from '../msg.ts';
import type { Peer } from '../raftstore/peer.ts';
import { leaseHolds, readIndex } from '../raftstore/reads.ts';
import type { Store } from '../raftstore/state.ts';
import { Latches } from '../txn/latches.ts';
import { answerPermanentFailure } from '../errors.ts';
import { permanentFailureOf } from './limits.ts';
import type { RawService, Stamp } from './service.ts';

/** An atomic command in progress. Immutable: each step replaces it. */
interface Task {
  readonly from: ProcessId;
  readonly message: RawCas;
  readonly receivedUs: number;
  /** The timestamp taken before the key's latch, which happens only with the rule R-TS-IN-LATCH off. Null otherwise. */
  readonly early: Stamp | null;
  readonly previous: string | null;
  readonly dataTs: Ts;
  /** The number of times that the command has waited for timestamps while holding its latch. */
  readonly attempts?: number;
}

/** Fires when a thread of the scheduler pool picks up an atomic command. */
export interface ScheduledTimer {
  readonly kind: 'raw.scheduled';
  readonly task: number;
}

/** The latches and tasks of a store's atomic commands. Lost in a crash. */
export class AtomicState {
  latches = new Latches();
  tasks = new Map<number, Task>();
  nextTask = 1;

  clone(): AtomicState {
    const copy = new AtomicState();
    copy.latches = this.latches.clone();
    copy.tasks = new Map(this.tasks);
    copy.nextTask = this.nextTask;
    return copy;
  }
}

/**
 * Compare-and-swap (tikv: src/storage/txn/commands/compare_and_swap.rs). Commands go through the transaction scheduler, whose
 * threads take commands independently of each other. The key's latch orders them, and the timestamp is taken under it
 * (R-TS-IN-LATCH):
 *
 *     arrives ─▶ a thread takes it ─▶ latch ─▶ S1 lease or read index ─▶ reads, compares ─┬─ differs ─▶ answer
 *                                       ▲                                                 └─ equal ─▶ S2 … S5 … applied ─▶ answer
 *                                       └────────────── the next one, when the latch is released ◀─────────────────────┘
 */
export class AtomicCommands {
  private readonly s: Store;
  private readonly raw: RawService;
  readonly state: AtomicState;

  constructor(store: Store, raw: RawService, state: AtomicState | null) {
    this.s = store;
    this.raw = raw;
    this.state = state ?? new AtomicState();
  }

  onCas(from: ProcessId, message: RawCas, ctx: ActorContext, attempts = 0): void {
    const permanentFailure = permanentFailureOf('raw_compare_and_swap', message.key, message.value);
    if (permanentFailure !== null) {
      answerPermanentFailure('raw.cas-response', { from, ...message }, permanentFailure, ctx);
      return;
    }
    const peer = this.raw.check(message, [message.key]);
    if ('type' in peer) {
      this.refuse(from, message, peer, ctx);
      return;
    }
    const { timestamps } = this.s;
    if (timestamps.clock?.ready === false) {
      this.refuse(from, message, { type: 'ServerIsBusy', reason: ['busy.clock-not-set'] }, ctx);
      return;
    }
    let preLatchStamp: Stamp | null = null;
    if (!this.s.rules.tsInLatch) {
      preLatchStamp = this.raw.takeStamp(peer, message.request, message.key, ctx);
      if (preLatchStamp === null) {
        if (timestamps.waitForBatch({ type: 'cas', from, message }, attempts, ctx)) return;
        this.refuse(from, message, { type: 'TsoBatchUsedUp', reason: ['busy.timestamps-used-up'] }, ctx);
        return;
      }
    }
    const task = this.state.nextTask++;
    const receivedUs = ctx.monotonicUs();
    this.state.tasks.set(task, {
      from,
      message,
      receivedUs,
      early: preLatchStamp,
      previous: null,
      dataTs: TS_ZERO,
    });
    const timer: ScheduledTimer = { kind: 'raw.scheduled', task };
    ctx.setTimer(exponential(ctx.rng('storage'), this.s.options.config.store.scheduleUs), timer);
  }

  /** Retries or fails a request that found the timestamp cache empty, once the cache's renewal has ended. */
  onBatch(
    from: ProcessId,
    message: RawCas,
    attempts: number,
    error: BusyReason | null,
    ctx: ActorContext,
  ): void {
    if (error === null) this.onCas(from, message, ctx, attempts);
    else this.refuse(from, message, { type: 'TsoBatchUsedUp', reason: error }, ctx);
  }

  /**
   * Retries or fails a compare-and-swap that waited for timestamps while holding its latch. The retry compares the value again, since a
   * plain write takes no latch and may have changed it.
   */
  onLatchedBatch(id: number, attempts: number, error: BusyReason | null, ctx: ActorContext): void {
    this.state.tasks.set(id, { ...this.task(id), attempts });
    if (error === null) this.run(id, ctx);
    else this.fail(id, { type: 'TsoBatchUsedUp', reason: error }, ctx);
  }

  onScheduled({ task }: ScheduledTimer, ctx: ActorContext): void {
    if (this.state.latches.acquire(task, this.keysOf(task))) this.run(task, ctx);
  }

  /** Runs a command that has acquired its key's latch. */
  private run(id: number, ctx: ActorContext): void {
    const { message } = this.task(id);
    const peer = this.raw.check(message, [message.key]);
    if ('type' in peer) this.fail(id, peer, ctx);
    else if (leaseHolds(peer, ctx)) this.onReadReady(peer, id, ctx);
    else readIndex(this.s, peer, { type: 'atomic', task: id }, ctx);
  }

  onReadReady(peer: Peer, id: number, ctx: ActorContext): void {
    const task = this.task(id);
    const { message, from, early } = task;
    const peerOrError = this.raw.check(message, [message.key]);
    if ('type' in peerOrError) {
      this.fail(id, peerOrError, ctx);
      return;
    }
    if (this.s.rules.syncGate && !peer.sync.synced) {
      this.fail(id, { type: 'MaxTimestampNotSynced' }, ctx);
      return;
    }
    peer.readsServed++;
    const previous = this.raw.liveValue(message.key, ctx);
    if (previous !== message.expected) {
      this.state.tasks.set(id, { ...task, previous });
      this.dropEarly(task);
      this.finish(id, false, ctx);
      return;
    }
    const stamp = early ?? this.raw.takeStamp(peer, message.request, message.key, ctx);
    if (stamp === null) {
      if (this.s.timestamps.waitForBatch({ type: 'latched-cas', task: id }, task.attempts ?? 0, ctx)) return;
      this.fail(id, { type: 'TsoBatchUsedUp', reason: ['busy.timestamps-used-up'] }, ctx);
      return;
    }
    this.state.tasks.set(id, { ...task, previous, dataTs: stamp.dataTs });
    const pairs = [{ key: message.key, value: message.value, sourceTs: TS_ZERO }];
    this.raw.queue(peer, { from, receivedUs: task.receivedUs, ...message, pairs }, stamp, id, ctx);
  }

  onReadFailed(id: number, error: RegionError, ctx: ActorContext): void {
    this.fail(id, error, ctx);
  }

  /** Completes a command whose write was applied here at `ts`, or rejected. */
  onWriteDone(id: number, ts: Ts, error: RegionError | null, ctx: ActorContext): void {
    const task = this.state.tasks.get(id);
    if (task === undefined) return;
    this.state.tasks.set(id, { ...task, early: null, dataTs: ts });
    if (error === null) {
      this.finish(id, true, ctx);
      return;
    }
    // The raftstore has already traced the rejection.
    answer(task.from, task.message, { succeeded: false, previous: null, ts: TS_ZERO, error }, ctx);
    this.release(id, ctx);
  }

  private finish(id: number, succeeded: boolean, ctx: ActorContext): void {
    const { from, message, previous, dataTs } = this.task(id);
    answer(from, message, { succeeded, previous, ts: succeeded ? dataTs : TS_ZERO, error: null }, ctx);
    this.release(id, ctx);
  }

  private fail(id: number, error: RegionError, ctx: ActorContext): void {
    const task = this.task(id);
    this.dropEarly(task);
    this.refuse(task.from, task.message, error, ctx);
    this.release(id, ctx);
  }

  private release(id: number, ctx: ActorContext): void {
    const keys = this.keysOf(id);
    this.state.tasks.delete(id);
    for (const next of this.state.latches.release(id, keys)) this.run(next, ctx);
  }

  private refuse(from: ProcessId, message: RawCas, error: RegionError, ctx: ActorContext): void {
    this.raw.traceRefused(message.region, message.request, error, ctx);
    answer(from, message, { succeeded: false, previous: null, ts: TS_ZERO, error }, ctx);
  }

  private dropEarly({ early }: Task): void {
    if (early !== null) this.s.locks.unlock(early.dataTs);
  }

  private keysOf(id: number): string[] {
    return [encodeRawKey(this.task(id).message.key)];
  }

  private task(id: number): Task {
    return must(this.state.tasks.get(id), `atomic command ${id}`);
  }
}

function answer(
  to: ProcessId,
  { request, call }: RawCas,
  outcome: Pick<RawCasResponse, 'succeeded' | 'previous' | 'ts' | 'error'>,
  ctx: ActorContext,
): void {
  const response: RawCasResponse = {
    kind: 'raw.cas-response',
    bytes: 40 + (outcome.previous?.length ?? 0),
    request,
    call,
    ...outcome,
  };
  ctx.send(to, response);
}
