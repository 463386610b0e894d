import { ruleOn } from '../../model/config.ts';
import type { RuleSet, SystemConfig } from '../../model/config.ts';
import type { ProcessId, RegionId, StoreId } from '../../model/ids.ts';
import type { Ts } from '../../model/ts.ts';
import { maxTs, minTs, TS_ZERO } from '../../model/ts.ts';
import type { BusyReason } from '../../model/words/clients.ts';
import type { ActorContext } from '../../sim/actor.ts';
import type { PdMembers, TsoRequest, TsoResponse } from '../pd/msg.ts';
import type { RenewOutcome, TsoCall } from '../timestamps/index.ts';
import { BatchTsoProvider, HybridClock } from '../timestamps/index.ts';
import type { RawCas, RawScan, ReceivedWrite } from './msg.ts';
import type { ProposalWork } from './raftstore/command.ts';

/** An operation that waits for timestamps from PD. */
export type TsWaiter =
  /** A leader that must not assign timestamps until the cache is flushed. */
  | { readonly type: 'flush'; readonly region: RegionId; readonly term: number; readonly version: number }
  /** A backup that must not read until the cache is flushed. */
  | { readonly type: 'backup'; readonly from: ProcessId; readonly message: RawScan }
  /** A resolved-ts round in a store whose timestamp cache is empty or disabled. */
  | { readonly type: 'round' }
  | (WaitingWrite & { readonly attempts: number });

/** A write that found the timestamp cache empty, either in the storage layer or just before its proposal. */
type WaitingWrite =
  | { readonly type: 'write'; readonly from: ProcessId; readonly message: ReceivedWrite }
  | { readonly type: 'cas'; readonly from: ProcessId; readonly message: RawCas }
  | { readonly type: 'latched-cas'; readonly task: number }
  | { readonly type: 'proposal'; readonly work: ProposalWork };

/** An operation whose wait for timestamps from PD has ended, with the timestamp or the error. */
export interface TsReady {
  readonly waiter: TsWaiter;
  readonly ts: Ts | null;
  /** The reason why the request for timestamps failed, or null if it succeeded. */
  readonly error: BusyReason | null;
}

export interface TsTimeout {
  readonly kind: 'ts.timeout';
  readonly id: number;
}

/** The timeout of a call to PD (tikv: components/pd_client/src/lib.rs, REQUEST_TIMEOUT). */
export const PD_TIMEOUT_US = 2_000_000;

/**
 * The store's causal timestamp provider and its calls to PD, of which one is in flight at a time. The cache is renewed in the background,
 * and flushed on a new leadership, a merge and a backup. In generation `hlc` (`clock` is not null) the timer only refreshes a hybrid
 * clock and nothing is ever flushed. A store without raw keys, or with `causalTs.cache` off, caches nothing, and asks PD for each timestamp
 * that it needs.
 */
export class StoreTimestamps {
  provider: BatchTsoProvider;
  /** The store's hybrid clock in generation `hlc`, else null. */
  clock: HybridClock | null;
  /** In generation `hlc`: the largest resolved ts that any store may have published, as far as this store knows. Survives a crash. */
  promised: Ts = TS_ZERO;
  /** The newest PD timestamp with which the hybrid clock was refreshed. */
  private lastTso: Ts = TS_ZERO;
  private lastRefresh = 0;
  private lastAnswered = 0;
  private unanswered = 0;
  private readonly config: SystemConfig;
  private readonly rules: RuleSet;
  private readonly pd: PdMembers;
  private readonly waiters = new Map<number, TsWaiter>();
  private nextWaiter = 1;
  /** True once the first batch of timestamps has arrived. Until then, each periodic renewal is a flush. */
  ready = false;

  constructor(config: SystemConfig, rules: RuleSet, pd: PdMembers, caches = true) {
    this.config = config;
    this.rules = rules;
    this.pd = pd;
    this.provider = new BatchTsoProvider(config.causalTs, rules);
    this.provider.caches = caches;
    this.clock = config.causalTs.generation === 'hlc' ? new HybridClock() : null;
  }

  get caches(): boolean {
    return this.provider.caches;
  }

  start(store: StoreId, ctx: ActorContext): void {
    const { hlcStaggerUs, hlcRefreshUs } = this.config.causalTs;
    this.provider.mergeMax = ctx.limit('ts.renew-batch');
    if (this.caches) this.onRenewTimer(ctx, ((store - 1) * hlcStaggerUs) % hlcRefreshUs);
  }

  /**
   * Requests a timestamp for a resolved-ts round. This renews an empty cache, as a write does (tikv: components/cdc/src/endpoint.rs,
   * async_get_ts).
   */
  requestForRound(ctx: ActorContext): void {
    this.request(!this.caches, { type: 'round' }, ctx);
  }

  /** Renews the cache or refreshes the hybrid clock. `staggerUs` postpones the clock's next refresh, and so all later ones. */
  onRenewTimer(ctx: ActorContext, staggerUs = 0): void {
    const { renewUs, hlcRefreshUs } = this.config.causalTs;
    if (this.clock === null) this.send(this.provider.requestRenew(!this.ready), ctx);
    else this.refresh(hlcRefreshUs, ctx);
    ctx.setTimer(this.clock === null ? renewUs : hlcRefreshUs + staggerUs, { kind: 'ts.renew' });
  }

  /**
   * Asks PD for a timestamp to refresh the hybrid clock, which keeps counting without a reply. Switches to the next PD member only after a
   * whole timeout without replies.
   */
  private refresh(everyUs: number, ctx: ActorContext): void {
    const timeoutTicks = Math.max(2, Math.floor(PD_TIMEOUT_US / everyUs) + 1);
    if (++this.unanswered % timeoutTicks === 0) this.pd.tryNext();
    this.call({ id: ++this.lastRefresh, count: 1 }, ctx);
  }

  /** The number of refresh requests sent to PD so far. */
  get refreshes(): number {
    return this.lastRefresh;
  }

  /**
   * Returns a timestamp from a clock refresh request later than number `refreshes`, or null if PD has not answered one yet. Sends such a
   * request if none was sent.
   */
  grantedAfter(refreshes: number, ctx: ActorContext): Ts | null {
    if (this.lastRefresh === refreshes) this.call({ id: ++this.lastRefresh, count: 1 }, ctx);
    return this.lastAnswered > refreshes ? this.lastTso : null;
  }

  get hasWaitingWrite(): boolean {
    return [...this.waiters.values()].some((waiter) => 'attempts' in waiter);
  }

  get isEmpty(): boolean {
    return this.clock === null && this.provider.remain === 0;
  }

  getTs(): Ts | null {
    return this.clock === null ? this.provider.getTs() : this.clock.next();
  }

  /**
   * Returns a candidate for the resolved ts. A hybrid clock is capped at PD's last timestamp: PD may still grant later ones to
   * transactions.
   */
  getCandidate(): Ts | null {
    // PD has not answered a refresh of the hybrid clock, so the candidate would be the same as before.
    if (this.unanswered > 1) return null;
    const ts = this.getTs();
    return ts === null || this.clock === null ? ts : minTs(ts, this.lastTso);
  }

  /** Keeps the hybrid clock, if there is one, above `ts` from now on. */
  promise(ts: Ts): void {
    if (this.clock === null || ts <= this.promised) return;
    this.promised = ts;
    this.clock.advance((ts + 1) as Ts);
  }

  requestFlush(region: RegionId, term: number, version: number, ctx: ActorContext): void {
    this.request(true, { type: 'flush', region, term, version }, ctx);
  }

  flushForBackup(from: ProcessId, message: RawScan, ctx: ActorContext): void {
    this.request(true, { type: 'backup', from, message }, ctx);
  }

  /** Queues a write until the next batch of timestamps. Returns false if the write has used up its attempts (TsoBatchUsedUp). */
  waitForBatch(write: WaitingWrite, attempts: number, ctx: ActorContext): boolean {
    if (ctx.reaches('ts.write-tries', attempts)) return false;
    ctx.sometimes('ts.write-waits-for-batch');
    this.enableCache(ctx);
    const count = write.type !== 'proposal' && ruleOn(this.rules, 'R-SECOND-TS') ? 2 : 1;
    this.request(false, { ...write, attempts: attempts + 1 }, ctx, count);
    return true;
  }

  onResponse(response: TsoResponse, storeId: StoreId, ctx: ActorContext): readonly TsReady[] {
    if (this.clock !== null) {
      this.unanswered = 0;
      if (response.error !== null) return [];
      this.clock.refresh(response.last);
      this.lastTso = maxTs(this.lastTso, response.last);
      this.lastAnswered = Math.max(this.lastAnswered, response.id);
      return [];
    }
    const outcome =
      response.error === null
        ? this.provider.onRenewed(response.id, response.last, response.count)
        : this.provider.onRenewFailed(response.id, response.error);
    return this.finish(outcome, storeId, ctx);
  }

  /** True if the call to PD with this id is still in flight. */
  isCallInFlight(id: number): boolean {
    return this.provider.outstanding?.id === id;
  }

  /** Fails the call in flight, after a timeout or the loss of the connection to PD. */
  onLost(storeId: StoreId, ctx: ActorContext): readonly TsReady[] {
    const call = this.provider.outstanding;
    if (call === null) return [];
    return this.finish(this.provider.onRenewFailed(call.id), storeId, ctx);
  }

  /**
   * Turns the timestamp cache on at the first raw write in a cluster that expected only transactions, such as a write that the user types.
   */
  private enableCache(ctx: ActorContext): void {
    if (this.caches || !this.config.causalTs.cache) return;
    this.provider.caches = true;
    this.onRenewTimer(ctx);
  }

  private request(flush: boolean, waiter: TsWaiter, ctx: ActorContext, count = 1): void {
    const id = this.nextWaiter++;
    this.waiters.set(id, waiter);
    this.send(this.provider.requestRenew(flush, id, count), ctx);
  }

  private finish(outcome: RenewOutcome, store: StoreId, ctx: ActorContext): readonly TsReady[] {
    if (outcome.error === null) this.ready = true;
    if (this.caches) traceFlush(outcome, store, ctx);
    ctx.sometimes('limit.ts.renew-batch', outcome.next !== null && this.provider.queued > 0);
    this.send(outcome.next, ctx);
    const readyTimestamps: TsReady[] = [];
    for (const endedRenewal of outcome.ended) {
      const waiter = this.waiters.get(endedRenewal.waiter);
      this.waiters.delete(endedRenewal.waiter);
      // A resolved-ts round takes its timestamp first, or a steady stream of writes could starve it.
      const ts =
        endedRenewal.ts ?? (waiter?.type === 'round' && endedRenewal.error === null ? this.getTs() : null);
      if (waiter !== undefined) readyTimestamps.push({ waiter, ts, error: endedRenewal.error });
    }
    return readyTimestamps;
  }

  private send(call: TsoCall | null, ctx: ActorContext): void {
    if (call === null) return;
    this.call(call, ctx);
    const timer: TsTimeout = { kind: 'ts.timeout', id: call.id };
    ctx.setTimer(PD_TIMEOUT_US, timer);
  }

  private call({ id, count }: Pick<TsoCall, 'id' | 'count'>, ctx: ActorContext): void {
    const request: TsoRequest = { kind: 'pd.tso-request', bytes: 24, id, count };
    ctx.send(this.pd.current, request);
  }

  /** Returns a copy that uses `pd` as its connection to PD. */
  clone(pd: PdMembers): StoreTimestamps {
    const copy = new StoreTimestamps(this.config, this.rules, pd);
    copy.unanswered = this.unanswered;
    copy.provider = this.provider.clone();
    copy.clock = this.clock?.clone() ?? null;
    copy.lastRefresh = this.lastRefresh;
    copy.lastAnswered = this.lastAnswered;
    copy.lastTso = this.lastTso;
    copy.promised = this.promised;
    for (const [id, waiter] of this.waiters) copy.waiters.set(id, waiter);
    copy.nextWaiter = this.nextWaiter;
    copy.ready = this.ready;
    return copy;
  }
}

function traceFlush({ flush, firstTs, error }: RenewOutcome, store: StoreId, ctx: ActorContext): void {
  if (flush === 'flushed') ctx.trace({ kind: 'ts.flushed', store, ts: firstTs });
  else if (flush === 'failed' && error !== null) ctx.trace({ kind: 'ts.flush-failed', store, reason: error });
}
