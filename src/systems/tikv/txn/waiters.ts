import type { ProcessId } from '../../../model/ids.ts';
import { US_PER_MS } from '../../../model/time.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { ScanRegionsResponse } from '../../pd/msg.ts';
import type { Store } from '../raftstore/state.ts';
import { Deadlocks } from './deadlocks.ts';
import type { KeyError, KvDetect, KvDetectResponse, KvPessimisticLock, LockInfo, WaitFor } from './msg.ts';

/** The delay before the waiters behind the oldest one are woken (`wake-up-delay-duration`). */
const WAKE_UP_DELAY_US = 20 * US_PER_MS;

/** A request for a pessimistic lock that another transaction holds. Immutable. */
export interface Waiter {
  readonly from: ProcessId;
  readonly message: KvPessimisticLock;
  readonly lock: LockInfo;
  /** The time at which the wait times out (monotonic µs). */
  readonly untilUs: number;
}

export interface WaiterTimer {
  readonly kind: 'txn.wait-over' | 'txn.wake';
  readonly waiter: number;
}

/** The lock waiters' interface to the transaction scheduler. */
export interface WaiterHost {
  runAgain(waiter: Waiter, ctx: ActorContext): void;
  rejectWaiter(waiter: Waiter, error: KeyError, ctx: ActorContext): void;
}

/**
 * Requests that wait for a lock. They hold no latch (tikv: src/storage/lock_manager/lock_waiting_queue.rs).
 *
 *     waiting ─┬─ the lock is released ─▶ runs again: the oldest transaction at once, the others 20 ms later;
 *              │                          but all behind a fair request stay, and wait for it
 *              ├─ it closes a cycle ────▶ Deadlock
 *              └─ it times out ─────────▶ KeyIsLocked, and the client checks on the holder
 */
export class Waiters {
  private waiting = new Map<number, Waiter>();
  private lastId = 0;
  private deadlocks: Deadlocks;

  constructor(
    private readonly s: Store,
    private readonly host: WaiterHost,
  ) {
    this.deadlocks = new Deadlocks(s);
  }

  clone(store: Store, host: WaiterHost): Waiters {
    const copy = new Waiters(store, host);
    copy.waiting = new Map(this.waiting);
    copy.lastId = this.lastId;
    copy.deadlocks = this.deadlocks.clone(store);
    return copy;
  }

  /** Returns the waiters in arrival order. */
  all(): Iterable<Waiter> {
    return this.waiting.values();
  }

  get size(): number {
    return this.waiting.size;
  }

  add(waiter: Waiter, ctx: ActorContext): void {
    const id = ++this.lastId;
    this.waiting.set(id, waiter);
    this.trace(waiter, ctx);
    const timer: WaiterTimer = { kind: 'txn.wait-over', waiter: id };
    ctx.setTimer(Math.max(0, waiter.untilUs - ctx.monotonicUs()), timer);
    this.report('kv.detect', waiter, ctx);
  }

  /** Hands a released key to its oldest waiter if that waiter uses fair locking, and runs its request again. Returns true if it did. */
  handOver(key: string, ctx: ActorContext): boolean {
    const [oldest] = this.queuedAt(new Set([key]));
    if (oldest?.[1].message.isFair !== true) return false;
    this.onTimer({ kind: 'txn.wake', waiter: oldest[0] }, ctx);
    return true;
  }

  /** Wakes the waiters for user keys whose locks were released and not handed over. */
  onReleased(keys: ReadonlySet<string>, ctx: ActorContext): void {
    const takenKeys = new Set<string>();
    const reservedForFair = new Set<string>();
    for (const [id, { lock, message }] of this.queuedAt(keys)) {
      if (reservedForFair.has(lock.key)) continue;
      const timer: WaiterTimer = { kind: 'txn.wake', waiter: id };
      if (takenKeys.has(lock.key)) ctx.setTimer(WAKE_UP_DELAY_US, timer);
      else this.onTimer(timer, ctx);
      takenKeys.add(lock.key);
      if (message.isFair) reservedForFair.add(lock.key);
    }
  }

  /**
   * Updates a key's waiters for its new lock holder. Fair waiters are reported to the detector again, because they may now close a cycle.
   * The others are reported when they retry (tikv: src/server/lock_manager/waiter_manager.rs, handle_update_wait_for).
   */
  onLocked(lock: LockInfo, ctx: ActorContext): void {
    for (const [id, before] of this.queuedAt(new Set([lock.key]))) {
      if (!this.waiting.has(id) || before.lock.startTs === lock.startTs) continue;
      if (before.message.startTs === lock.startTs) {
        // The new lock holder is this waiter's own transaction, which sent the request twice. Wake the waiter, or it would wait for itself.
        this.onTimer({ kind: 'txn.wake', waiter: id }, ctx);
        continue;
      }
      const waiter = { ...before, lock };
      this.waiting.set(id, waiter);
      this.trace(waiter, ctx);
      if (!waiter.message.isFair) continue;
      this.report('kv.detect-clean-up', before, ctx);
      this.report('kv.detect', waiter, ctx);
    }
  }

  onTimer({ kind, waiter: id }: WaiterTimer, ctx: ActorContext): void {
    const waiter = this.waiting.get(id);
    if (waiter === undefined) return;
    this.waiting.delete(id);
    if (kind === 'txn.wait-over') {
      this.host.rejectWaiter(waiter, { type: 'KeyIsLocked', lock: waiter.lock }, ctx);
      return;
    }
    this.report('kv.detect-clean-up', waiter, ctx);
    this.host.runAgain(waiter, ctx);
  }

  onDetect(from: ProcessId, message: KvDetect, ctx: ActorContext): void {
    const response = this.deadlocks.answer(message, ctx);
    if (response !== null) ctx.send(from, response);
  }

  onDetected(from: ProcessId, response: KvDetectResponse, ctx: ActorContext): void {
    const { deadlock, waiterTs, holderTs, key } = response;
    if (deadlock === null) {
      this.deadlocks.forget(from);
      return;
    }
    for (const [id, waiter] of this.waiting) {
      const { message, lock } = waiter;
      if (message.startTs !== waiterTs || lock.startTs !== holderTs || lock.key !== key) continue;
      this.waiting.delete(id);
      this.host.rejectWaiter(waiter, { type: 'Deadlock', key, ...deadlock }, ctx);
    }
  }

  onRoute(response: ScanRegionsResponse, ctx: ActorContext): void {
    if (!this.deadlocks.onRoute(response)) return;
    for (const waiter of this.waiting.values()) this.report('kv.detect', waiter, ctx);
  }

  onDisconnected(peer: ProcessId): void {
    this.deadlocks.forget(peer);
  }

  /** Returns the waiters for these user keys, the oldest transaction first. */
  private queuedAt(keys: ReadonlySet<string>): (readonly [number, Waiter])[] {
    return [...this.waiting]
      .filter(([, { lock }]) => keys.has(lock.key))
      .sort(([, a], [, b]) => a.message.startTs - b.message.startTs);
  }

  private trace({ message: { region, request, startTs }, lock }: Waiter, ctx: ActorContext): void {
    const eventFields = { store: this.s.storeId, region, request, key: lock.key };
    ctx.trace({ kind: 'txn.waits', ...eventFields, startTs, holderTs: lock.startTs });
  }

  private report(kind: KvDetect['kind'], { message, lock }: Waiter, ctx: ActorContext): void {
    if (message.isFirstLock) return;
    const wait: WaitFor = { waiterTs: message.startTs, holderTs: lock.startTs, key: lock.key };
    const response = this.deadlocks.report(kind, wait, ctx);
    if (response !== null) this.onDetected(ctx.self, response, ctx);
  }
}
