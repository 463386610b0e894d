import type { CausalTsConfig, RuleSet } from '../../model/config.ts';
import { ruleOn } from '../../model/config.ts';
import type { Ts } from '../../model/ts.ts';
import { TS_ZERO } from '../../model/ts.ts';
import type { BusyReason } from '../../model/words/clients.ts';
import type { NoTimestampReason } from '../../model/words/servers.ts';
import { BatchList } from './batch-list.ts';

/** A request to PD for `count` consecutive timestamps; the answer is matched by `id`. */
export interface TsoCall {
  readonly id: number;
  readonly count: number;
  /** True if the store must discard its cached timestamps when PD responds, so that it issues only newer ones from then on. */
  readonly flush: boolean;
}

/** The result of one `requestRenew` call whose caller waits for the new timestamps. */
interface EndedRenew {
  /** The waiter id that was passed to `requestRenew`. */
  readonly waiter: number;
  readonly flush: boolean;
  /**
   * After a successful flush of the cache, a timestamp of the new batch, for `update_max_ts`. Null after a failure, and after a renewal
   * without a flush, whose caller should call `getTs` again.
   */
  readonly ts: Ts | null;
  /** The reason for the failure, or null on success. */
  readonly error: BusyReason | null;
}

/** The effects of a finished call to PD. */
export interface RenewOutcome {
  /** The `requestRenew` calls that this request to PD has finished, oldest first. */
  readonly ended: readonly EndedRenew[];
  /** The result of a flush, traced as `ts.flushed` or `ts.flush-failed`. Null if the call was not a flush. */
  readonly flush: 'flushed' | 'failed' | null;
  /** The first timestamp of the batch that was added to the cache, or TS_ZERO if none was. */
  readonly firstTs: Ts;
  /** The reason that no batch was added, or null on success. */
  readonly error: NoTimestampReason | null;
  /** The next request to send to PD, which serves the `requestRenew` calls that were queued meanwhile, or null. */
  readonly next: TsoCall | null;
}

/** The settings that control timestamp batches. */
export type BatchConfig = Pick<CausalTsConfig, 'renewUs' | 'allocAheadUs' | 'batchMin' | 'batchMax'>;

interface Request {
  readonly waiter: number | null;
  /** The number of timestamps that the waiter needs. */
  readonly count: number;
  readonly flush: boolean;
}

/** The most batches that the cache holds, whatever the settings (tikv: components/causal_ts/src/tso.rs). */
const BATCH_LIST_MAX = 1024;

const EMPTY_OUTCOME: RenewOutcome = { ended: [], flush: null, firstTs: TS_ZERO, error: null, next: null };

/**
 * The causal-timestamp provider of one store (docs/protocols/timestamps.md#cached-timestamps). It does no I/O: it returns
 * each call to send, and the store sends it and reports the result.
 *
 * ```
 *              requestRenew                     onRenewed / onRenewFailed
 *   ┌──────┐ ───────────────▶ ┌─────────┐ ────────────────────────────────▶ ┌──────┐
 *   │ idle │    call          │ calling │   nothing queued                  │ idle │
 *   └──────┘                  └─────────┘ ──┐                               └──────┘
 *                               ▲   ▲ │     │ queued: one call for many of them, flush flags ORed
 *                    queue one ─┘   └─┘◀────┘
 * ```
 *
 * A request made while a call is under way is never answered by that call: PD may have granted its batch
 * before the request was made, which for a flush would be too early.
 */
export class BatchTsoProvider {
  private readonly config: BatchConfig;
  private readonly rules: RuleSet;
  private list: BatchList;
  private queue: Request[] = [];
  private calling: readonly Request[] = [];
  private call: TsoCall | null = null;
  private lastCallId = 0;
  private pops = 0;
  private issued: Ts = TS_ZERO;
  private hasFailed = false;
  /** The number of renew intervals for which timestamps are cached ahead. It is also the most batches that the cache holds. */
  readonly cacheMultiplier: number;
  /**
   * True if timestamps are cached. If false, the store requests from PD only as many as its waiting callers need, so that none are left
   * over.
   */
  caches = true;
  /** The most queued requests that one call to PD serves. The store sets this when it starts. */
  mergeMax = Infinity;

  constructor(config: BatchConfig, rules: RuleSet) {
    this.config = config;
    this.rules = rules;
    const ahead = Math.ceil(config.allocAheadUs / config.renewUs);
    this.cacheMultiplier = ruleOn(rules, 'R-BATCH-LIST') ? Math.max(1, Math.min(ahead, BATCH_LIST_MAX)) : 1;
    this.list = new BatchList(this.cacheMultiplier, rules);
  }

  /** Takes the smallest cached timestamp. Returns null if the cache is empty; the caller should then call `requestRenew(false, waiter)`. */
  getTs(): Ts | null {
    const ts = this.list.pop();
    if (ts !== null) {
      this.pops++;
      this.issued = ts;
    }
    return ts;
  }

  /**
   * Requests a new batch. With `needFlush`, everything cached before it arrives is discarded. Returns the call to send to PD, or null if
   * one is in flight, in which case the request waits for the next call. `waiter` is returned in `ended`. Omit it for the background renew
   * every `renewUs`.
   */
  requestRenew(needFlush: boolean, waiter: number | null = null, count = 1): TsoCall | null {
    this.list.finishClear();
    const isAlreadyQueued =
      waiter === null && this.queue.some((each) => each.waiter === null && each.flush === needFlush);
    if (!isAlreadyQueued) this.queue.push({ waiter, count, flush: needFlush });
    return this.call === null ? this.nextCall() : null;
  }

  /** Handles PD's grant of the `count` consecutive timestamps that end at `last`. A response to an abandoned call is ignored. */
  onRenewed(id: number, last: Ts, count: number): RenewOutcome {
    if (this.call === null || this.call.id !== id) return EMPTY_OUTCOME;
    const { flush } = this.call;
    const error = this.list.push(last, count, flush);
    if (error !== null) return this.finish(error, TS_ZERO);
    this.pops = 0;
    return this.finish(null, (last - count + 1) as Ts);
  }

  /** Handles a call that PD refused or did not answer. A failed flush empties the cache. */
  onRenewFailed(id: number, reason: NoTimestampReason = ['tso.no-answer']): RenewOutcome {
    if (this.call === null || this.call.id !== id) return EMPTY_OUTCOME;
    if (this.call.flush && ruleOn(this.rules, 'R-CLEAR-ON-FAILED-FLUSH')) this.list.clear();
    return this.finish(reason, TS_ZERO);
  }

  /** The number of timestamps taken since the last batch was added. */
  get usage(): number {
    return this.pops;
  }

  /** Timestamps left in the cache. */
  get remain(): number {
    return this.list.remain;
  }

  /** True if the cache is empty and the last call to PD failed. */
  get isExhausted(): boolean {
    return this.hasFailed && this.list.remain === 0;
  }

  /** Batches in the cache. */
  get batches(): number {
    return this.list.length;
  }

  /** The timestamp that `getTs` would return, or null if the cache is empty. */
  get nextTs(): Ts | null {
    return this.list.peek();
  }

  /** The newest timestamp issued, TS_ZERO before the first. */
  get lastTs(): Ts {
    return this.issued;
  }

  /** The timestamp request to PD that is in flight, or null. */
  get outstanding(): TsoCall | null {
    return this.call;
  }

  /** The number of requests that wait for the next call. */
  get queued(): number {
    return this.queue.length;
  }

  clone(): BatchTsoProvider {
    const copy = new BatchTsoProvider(this.config, this.rules);
    copy.list = this.list.clone();
    copy.queue = this.queue.slice();
    copy.calling = this.calling;
    copy.call = this.call;
    copy.lastCallId = this.lastCallId;
    copy.pops = this.pops;
    copy.issued = this.issued;
    copy.hasFailed = this.hasFailed;
    copy.caches = this.caches;
    copy.mergeMax = this.mergeMax;
    return copy;
  }

  /** Returns the size of the next batch: `clamp(usage × cacheMultiplier − (flush ? 0 : remain), batchMin, batchMax)`. */
  private renewSize(flush: boolean): number {
    if (!this.caches) return this.calling.reduce((sum, { count }) => sum + count, 0);
    const wantedCount = this.pops * this.cacheMultiplier - (flush ? 0 : this.list.remain);
    return Math.max(this.config.batchMin, Math.min(wantedCount, this.config.batchMax));
  }

  private nextCall(): TsoCall | null {
    if (this.queue.length === 0) return null;
    this.calling = this.queue.slice(0, this.mergeMax);
    this.queue = this.queue.slice(this.mergeMax);
    const flush = this.calling.some((request) => request.flush);
    this.call = { id: ++this.lastCallId, count: this.renewSize(flush), flush };
    return this.call;
  }

  private finish(error: NoTimestampReason | null, firstTs: Ts): RenewOutcome {
    const outcome = error === null ? 'flushed' : 'failed';
    const flush = this.call?.flush === true ? outcome : null;
    const refusal: BusyReason | null = error === null ? null : ['busy.no-timestamps', error];
    const endedRenewals: EndedRenew[] = [];
    for (const request of this.calling) {
      if (request.waiter === null) continue;
      const ts = error === null && request.flush ? this.getTs() : null;
      const usedUp = error === null && request.flush && ts === null;
      const busyReason: BusyReason | null = usedUp ? ['busy.timestamps-used-up'] : refusal;
      endedRenewals.push({ waiter: request.waiter, flush: request.flush, ts, error: busyReason });
    }
    this.hasFailed = error !== null;
    this.call = null;
    this.calling = [];
    return { ended: endedRenewals, flush, firstTs, error, next: this.nextCall() };
  }
}
