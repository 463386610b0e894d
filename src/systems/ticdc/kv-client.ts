import { unreachable } from '../../base/assert.ts';
import type { RangeAwaitingResolvedTs } from '../../model/awaited.ts';
import { ruleOn } from '../../model/config.ts';
import type { SubscriptionGap } from '../../model/frame.ts';
import type { ChangefeedId, ProcessId, RegionId } from '../../model/ids.ts';
import { encodeRawKey, isTableKey } from '../../model/key.ts';
import { rangeContains, rangesOverlap, type KeyRange } from '../../model/region.ts';
import { LOGICAL_PER_TICK, TS_ZERO, type Ts } from '../../model/ts.ts';
import type { ResolvedTsHoldReason } from '../../model/words/held.ts';
import type { SinkError } from '../../model/words/servers.ts';
import type { ScanRegions, ScanRegionsResponse } from '../pd/msg.ts';
import type { CdcDeregister, CdcError, CdcEventBatch, CdcRegister } from '../tikv/msg.ts';
import { blameOf, type Subscription, type RegionTask } from './subscription.ts';
import { smallerEnd, SpanFrontier } from './frontier.ts';
import { setTimer, type CaptureContext, type Env } from './capture-context.ts';
import { Gaps } from './gaps.ts';
import { Limiter } from './limiter.ts';
import { Matcher } from './matcher.ts';
import type { Span } from './msg.ts';
import { RangeLock, type LockedRange } from './range-lock.ts';
import type { Sorter } from './sorter.ts';
import { StoreCache } from './store-cache.ts';

const R_RANGE_LOCK = 'R-RANGE-LOCK';
/**
 * The rule that a Region's resolved ts does not count until its incremental scan has ended. Both the store and the capture enforce it
 * (tikv#12156).
 */
const R_NO_RTS_BEFORE_INIT = 'R-NO-RTS-BEFORE-INIT';
const R_SAFE_INTERVAL = 'R-SAFE-INTERVAL';

/** After a burst of failures a Region is tried again once per interval (migration: cdc/cdc/kv/client.go). */
const FAILURE_EVERY_US = 100_000;
const FAILURE_QUEUE_US = 50_000;

/** The options that every subscription of a span sends in its register request. */
export type SubscriptionOptions = Pick<CdcRegister, 'ownStream' | 'filterLoop'>;

type Retry =
  | { readonly type: 'range'; readonly range: KeyRange }
  | { readonly type: 'region'; readonly task: RegionTask };

/** A retry that waits for its timer. `limitedBy` is the Region whose rate limiter it must pass, or 0 if it is only delayed. */
interface QueuedRetry {
  readonly retry: Retry;
  readonly limitedBy: RegionId;
}

/**
 * Keeps every key of one span subscribed exactly once at the stores, and maintains the span's frontier (its resolved ts by key range).
 *
 *   range ──PD──> Regions ──lock──> subscribed ──INITIALIZED──> resolved ts count
 *     ^             │ wait: until an older lock is released         │ error, broken stream
 *     │             └ stale: the parts that nobody holds ─┐         v
 *     └───────────────────────────────────────────────────┴── unlocked at its resolved ts
 */
export class KvClient {
  readonly range: KeyRange;
  /** A fatal error, or null. Once it is set, the frontier stops advancing until the changefeed restarts. */
  failure: SinkError | null = null;
  private lock: RangeLock;
  private spanFrontier: SpanFrontier;
  private byRequest = new Map<number, Subscription>();
  private scans = new Map<number, { readonly range: KeyRange; readonly sentAtUs: number }>();
  private waiting: RegionTask[] = [];
  private retries = new Map<number, QueuedRetry>();
  private limiters = new Map<RegionId, Limiter>();
  private stores = new StoreCache();
  private unsubscribed = new Gaps();

  constructor(
    private readonly table: string,
    private readonly changefeed: ChangefeedId,
    private readonly span: Span,
    start: Ts,
    private readonly subscriptionOptions: SubscriptionOptions = {},
  ) {
    this.range = {
      startKey: span.startKey === '' ? '' : encodeRawKey(span.startKey),
      endKey: span.endKey === '' ? '' : encodeRawKey(span.endKey),
    };
    this.lock = new RangeLock(this.range, start);
    this.spanFrontier = new SpanFrontier(this.range, TS_ZERO);
  }

  get frontier(): SpanFrontier {
    return this.spanFrontier;
  }

  get subscriptions(): Iterable<Subscription> {
    return this.byRequest.values();
  }

  start(context: CaptureContext): void {
    this.divide(this.range, context);
  }

  /** Ends every subscription. */
  close(context: CaptureContext): void {
    for (const subscription of this.byRequest.values()) this.deregister(subscription, context);
    this.byRequest.clear();
    this.scans.clear();
    this.waiting = [];
    this.retries.clear();
    this.unsubscribed.close(this.range);
  }

  /** Subscribes to the Regions in PD's response. Returns false if the response is not for this client. */
  onScanRegions(message: ScanRegionsResponse, context: CaptureContext): boolean {
    const scan = this.scans.get(message.id);
    if (scan === undefined) return false;
    this.scans.delete(message.id);
    this.stores.learn(message.stores);
    context.ctx.reaches('ticdc.region-page', message.routes.length);
    const { endKey } = scan.range;
    let cursor = scan.range.startKey;
    for (const { region, leaderStore } of message.routes) {
      const remainingRange = { startKey: cursor, endKey };
      if (!rangesOverlap(region, remainingRange)) continue;
      // Skipping a gap in PD's response would lose changes, so ask again from the gap.
      if (region.startKey > cursor) break;
      const range = { startKey: cursor, endKey: smallerEnd(region.endKey, endKey) };
      if (leaderStore === 0)
        this.retryLater({ type: 'range', range }, context.env.config.ticdc.retryUs, context);
      else this.subscribe({ region, leaderStore, range: this.partOf(region) }, context);
      cursor = range.endKey;
      if (cursor === endKey) return true;
    }
    const rest = { startKey: cursor, endKey };
    if (cursor === scan.range.startKey)
      this.retryLater({ type: 'range', range: rest }, context.env.config.ticdc.retryUs, context);
    else this.divide(rest, context);
    return true;
  }

  onEvents(message: CdcEventBatch, sorter: Sorter, context: CaptureContext): void {
    const subscription = this.byRequest.get(message.requestId);
    if (subscription === undefined) return;
    const { rules } = context.env;
    for (const row of message.rows) {
      // A Region may extend beyond the span, and its incremental scan ignores the requested range.
      if (this.containsKey(row.key)) sorter.push(row, rules);
    }
    for (const each of message.txns ?? []) {
      if (!this.containsKey(each.key)) continue;
      if (subscription.matcher.isUnmatched(each, subscription.initialized))
        this.failure = ['sink.error', 'ErrPrewriteNotMatch'];
      const row = subscription.matcher.take(each, subscription.initialized);
      if (row !== null) sorter.push(row, rules);
    }
    if (message.initialized) {
      subscription.initialized = true;
      this.unsubscribed.close(subscription.lock);
      subscription.advancedAtUs = context.ctx.monotonicUs();
      const earlyRows = subscription.matcher.takeEarly();
      context.ctx.sometimes('ticdc.commit-before-its-prewrite', earlyRows.length > 0, message.region);
      for (const row of earlyRows) sorter.push(row, rules);
    }
    if (message.error !== null) this.onError(subscription, message.error, context);
  }

  onResolved(requestId: number, ts: Ts, context: CaptureContext): void {
    const subscription = this.byRequest.get(requestId);
    const { rules } = context.env;
    if (subscription === undefined || (!subscription.initialized && ruleOn(rules, R_NO_RTS_BEFORE_INIT)))
      return;
    const loweredTs = lowerTs(ts, this.safeIntervalUs(context.env));
    if (loweredTs <= subscription.resolved || this.failure !== null) return;
    subscription.published = ts;
    subscription.resolved = loweredTs;
    subscription.advancedAtUs = context.ctx.monotonicUs();
    this.spanFrontier.forward(subscription.lock, loweredTs);
  }

  /** Handles a broken stream to a store: its ranges are subscribed again from their last resolved ts. */
  onDisconnected(process: ProcessId, context: CaptureContext): void {
    const brokenSubscriptions = [...this.byRequest.values()].filter(
      (subscription) => subscription.process === process,
    );
    for (const subscription of brokenSubscriptions) {
      this.unsubscribed.open(subscription.lock, null);
      this.release(subscription, context);
      this.retryLater({ type: 'range', range: subscription.lock }, context.env.config.ticdc.retryUs, context);
    }
    if (process === context.env.upstreamPd) this.askAgain(Infinity, context);
  }

  /** Resends all unanswered Region scans after a switch to another PD member. */
  onPdChanged(context: CaptureContext): void {
    this.askAgain(Infinity, context);
  }

  /** Resends the Region scans that PD has not answered within `timeoutUs`. */
  checkTimeouts(timeoutUs: number, context: CaptureContext): void {
    this.askAgain(context.ctx.monotonicUs() - timeoutUs, context);
  }

  onRetry(id: number, context: CaptureContext): void {
    const queuedRetry = this.retries.get(id);
    if (queuedRetry === undefined) return;
    this.retries.delete(id);
    if (queuedRetry.limitedBy === 0) this.carryOut(queuedRetry.retry, context);
    else this.retryRateLimited(queuedRetry.limitedBy, queuedRetry.retry, context);
  }

  /** Returns the reasons that hold back the slowest piece of the frontier. */
  heldBy(nowUs: number): readonly ResolvedTsHoldReason[] {
    const slowest = this.spanFrontier.slowest;
    for (const subscription of this.byRequest.values()) {
      if (!rangesOverlap(subscription.lock, slowest)) continue;
      return blameOf(subscription, nowUs);
    }
    for (const task of this.waiting) {
      if (rangesOverlap(task.range, slowest)) return [['held.region-waits-for-range', task.region.id]];
    }
    for (const scan of this.scans.values()) {
      if (rangesOverlap(scan.range, slowest)) return [['held.asks-pd-for-regions']];
    }
    return [['held.subscribes-again']];
  }

  get awaited(): RangeAwaitingResolvedTs[] {
    const retryTasks = [...this.retries.values()].map(({ retry }) =>
      retry.type === 'range' ? retry : retry.task,
    );
    return [
      ...[...this.byRequest.values()].map(({ lock, process, requestId, resolved, sinceUs }) => ({
        range: lock,
        subscription: { store: process, requestId, region: lock.region, resolved, since: sinceUs },
      })),
      ...[...this.waiting, ...this.scans.values(), ...retryTasks].map(({ range }) => ({
        range,
        subscription: null,
      })),
    ];
  }

  get gaps(): readonly SubscriptionGap[] {
    return this.unsubscribed.rows(this.subscriptions);
  }

  get regionsInitialized(): number {
    let count = 0;
    for (const subscription of this.byRequest.values()) if (subscription.initialized) count++;
    return count;
  }

  get regions(): number {
    return this.byRequest.size;
  }

  clone(): KvClient {
    const copy = new KvClient(this.table, this.changefeed, this.span, TS_ZERO, this.subscriptionOptions);
    copy.failure = this.failure;
    copy.lock = this.lock.clone();
    copy.spanFrontier = this.spanFrontier.clone();
    for (const [id, subscription] of this.byRequest)
      copy.byRequest.set(id, { ...subscription, matcher: subscription.matcher.clone() });
    copy.scans = new Map(this.scans);
    copy.waiting = this.waiting.slice();
    copy.retries = new Map(this.retries);
    for (const [region, limiter] of this.limiters) copy.limiters.set(region, limiter.clone());
    copy.stores = this.stores.clone();
    copy.unsubscribed = this.unsubscribed.clone();
    return copy;
  }

  /** Returns the safe interval for this span, or 0. R-SAFE-INTERVAL comes from TiKV-CDC; TiCDC, which replicates tables, has none. */
  private safeIntervalUs({ rules, config, safeIntervalFor = 'all' }: Env): number {
    const usesSafeInterval =
      safeIntervalFor === 'raw' ? !isTableKey(this.range.startKey) : safeIntervalFor === 'all';
    return usesSafeInterval && ruleOn(rules, R_SAFE_INTERVAL) ? config.ticdc.safeIntervalUs : 0;
  }

  /** True if the span contains the user key. Keys are compared in the store's order, where table records follow all raw keys. */
  private containsKey(key: string): boolean {
    const { startKey, endKey } = this.range;
    return (startKey === '' && endKey === '') || rangeContains(this.range, encodeRawKey(key));
  }

  /**
   * Returns the whole overlap of the Region with the span, even if only part of it lost its subscription. After a merge, the other part is
   * still subscribed in a Region that no longer exists. The new subscription must wait for that one to end, and start from the older
   * resolved ts.
   */
  private partOf(region: KeyRange): KeyRange {
    const { startKey, endKey } = this.range;
    return {
      startKey: region.startKey > startKey ? region.startKey : startKey,
      endKey: smallerEnd(region.endKey, endKey),
    };
  }

  private divide(range: KeyRange, context: CaptureContext): void {
    const id = context.ids.next();
    this.scans.set(id, { range, sentAtUs: context.ctx.monotonicUs() });
    const { startKey, endKey } = range;
    const limit = context.ctx.limit('ticdc.region-page');
    const request: ScanRegions = { kind: 'pd.scan-regions', bytes: 64, id, startKey, endKey, limit };
    context.ctx.send(context.env.upstreamPd, request);
  }

  private subscribe(task: RegionTask, context: CaptureContext): void {
    const { region, range } = task;
    const process = this.stores.open(task.leaderStore, context.env.rules);
    if (process === null) {
      this.retryLater({ type: 'range', range }, context.env.config.ticdc.retryUs, context);
      return;
    }
    const wantedRange: LockedRange = { ...range, region: region.id, version: region.epoch.version };
    const result = this.lock.tryLock(wantedRange, ruleOn(context.env.rules, R_RANGE_LOCK));
    if (result.type === 'wait') {
      context.ctx.sometimes('ticdc.range-still-locked', true, region.id);
      this.waiting.push(task);
      return;
    }
    if (result.type === 'stale') {
      context.ctx.sometimes('ticdc.range-of-stale-region', true, region.id);
      for (const uncoveredRange of result.uncovered)
        this.retryRateLimited(region.id, { type: 'range', range: uncoveredRange }, context);
      return;
    }
    const { checkpoint } = result;
    const requestId = context.ids.next();
    const sinceUs = context.ctx.monotonicUs();
    this.byRequest.set(requestId, {
      requestId,
      task,
      lock: wantedRange,
      process,
      sinceUs,
      initialized: false,
      advancedAtUs: sinceUs,
      matcher: new Matcher(),
      published: checkpoint,
      resolved: checkpoint,
    });
    context.router.set(requestId, this.table);
    // Update the frontier now: if this range restarts from a lower ts, it must hold back the span's resolved ts from this moment on.
    this.spanFrontier.forward(wantedRange, checkpoint);
    const register: CdcRegister = {
      kind: 'cdc.register',
      bytes: 96 + range.startKey.length + range.endKey.length,
      requestId,
      region: region.id,
      epoch: region.epoch,
      checkpointTs: checkpoint,
      startKey: range.startKey,
      endKey: range.endKey,
      capture: context.env.capture,
      changefeed: this.changefeed,
      ...this.subscriptionOptions,
    };
    context.ctx.send(process, register);
  }

  private onError(subscription: Subscription, error: CdcError, context: CaptureContext): void {
    this.unsubscribed.open(subscription.lock, error.type);
    this.release(subscription, context);
    const { task } = subscription;
    const rangeRetry: Retry = { type: 'range', range: task.range };
    switch (error.type) {
      case 'NotLeader': {
        const { leaderStore } = error;
        if (leaderStore === 0) this.retryLater(rangeRetry, context.env.config.ticdc.retryUs, context);
        else
          this.retryRateLimited(task.region.id, { type: 'region', task: { ...task, leaderStore } }, context);
        return;
      }
      case 'EpochNotMatch':
      case 'RegionNotFound':
        this.retryRateLimited(task.region.id, rangeRetry, context);
        return;
      case 'DuplicateRequest':
      case 'ServerIsBusy':
      case 'Congested':
        this.retryLater(rangeRetry, context.env.config.ticdc.retryUs, context);
        return;
      default:
        unreachable(error);
    }
  }

  /** Unlocks a subscription's range at its resolved ts, and tries again to subscribe the Regions that were waiting for a range lock. */
  private release(subscription: Subscription, context: CaptureContext): void {
    this.byRequest.delete(subscription.requestId);
    context.router.delete(subscription.requestId);
    this.lock.unlock(subscription.lock, subscription.resolved);
    const waitingTasks = this.waiting;
    this.waiting = [];
    for (const task of waitingTasks) this.subscribe(task, context);
  }

  private deregister(subscription: Subscription, context: CaptureContext): void {
    context.router.delete(subscription.requestId);
    const region = subscription.task.region.id;
    const message: CdcDeregister = {
      kind: 'cdc.deregister',
      bytes: 32,
      requestId: subscription.requestId,
      region,
    };
    context.ctx.send(subscription.process, message);
  }

  /** Retries at once if the Region's rate limiter allows, or else after a delay. */
  private retryRateLimited(region: RegionId, retry: Retry, context: CaptureContext): void {
    let limiter = this.limiters.get(region);
    if (limiter === undefined) {
      limiter = new Limiter(FAILURE_EVERY_US, context.ctx.limit('ticdc.region-failures'));
      this.limiters.set(region, limiter);
    }
    if (limiter.allow(context.ctx.monotonicUs())) this.carryOut(retry, context);
    else {
      context.ctx.sometimes('limit.ticdc.region-failures', true, region);
      this.retryLater(retry, FAILURE_QUEUE_US, context, region);
    }
  }

  private retryLater(retry: Retry, delayUs: number, context: CaptureContext, limitedBy: RegionId = 0): void {
    const id = context.ids.next();
    this.retries.set(id, { retry, limitedBy });
    setTimer(context, delayUs, 'ticdc.kv-retry', this.table, id);
  }

  private carryOut(retry: Retry, context: CaptureContext): void {
    if (retry.type === 'range') this.divide(retry.range, context);
    else this.subscribe(retry.task, context);
  }

  private askAgain(sentBeforeUs: number, context: CaptureContext): void {
    for (const [id, scan] of [...this.scans]) {
      if (scan.sentAtUs >= sentBeforeUs) continue;
      this.scans.delete(id);
      this.retryLater({ type: 'range', range: scan.range }, context.env.config.ticdc.retryUs, context);
    }
  }
}

/** Returns `ts` lowered by `byUs`, rounded down to whole milliseconds (R-SAFE-INTERVAL). */
function lowerTs(ts: Ts, byUs: number): Ts {
  return Math.max(TS_ZERO, ts - Math.floor(byUs / 1_000) * LOGICAL_PER_TICK) as Ts;
}
