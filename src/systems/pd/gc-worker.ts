import type { PdConfig } from '../../model/config.ts';
import type { StoreId } from '../../model/ids.ts';
import { composeTs, maxTs, minTs, TS_MAX, TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import type { ActorContext } from '../../sim/actor.ts';
import type { GetGcSafePoint } from './msg.ts';

export interface GcTimer {
  readonly kind: 'pd.gc';
  /**
   * How many times the GC worker had been started when it set this timer. It identifies timers of an earlier PD leadership, which are
   * ignored.
   */
  readonly round: number;
}

/** The name of the GC worker's own service safe point, which never expires. */
export const GC_WORKER = 'gc_worker';
export const GC_WORKER_TTL_US = 1_000_000_000_000_000;

/** A store's oldest lock, and the time of its report (monotonic µs). */
interface LockReport {
  readonly oldestLock: Ts;
  readonly atUs: number;
}

/**
 * The worker that moves the safe point of garbage collection (TiDB, store/gcworker; for RawKV alone tikv/migration, gc-worker):
 *
 *     every run:  now − life time ──▶ smallest live service safe point ──▶ below every lock ──▶ saved ──▶ stores poll it
 *
 * No lock may be older than the safe point, because its transaction's outcome could no longer be looked up. The real worker resolves such
 * locks, and this one waits until they are gone.
 */
export class GcWorker {
  private readonly config: PdConfig;
  private locks = new Map<StoreId, LockReport>();
  private round = 0;

  constructor(config: PdConfig) {
    this.config = config;
  }

  start(ctx: ActorContext): void {
    this.round++;
    this.arm(ctx);
  }

  isCurrent(timer: GcTimer): boolean {
    return timer.round === this.round;
  }

  arm(ctx: ActorContext): void {
    const timer: GcTimer = { kind: 'pd.gc', round: this.round };
    ctx.setTimer(this.config.gcRunIntervalUs, timer);
  }

  onPoll({ store, oldestLock }: GetGcSafePoint, ctx: ActorContext): void {
    this.locks.set(store, { oldestLock, atUs: ctx.monotonicUs() });
  }

  /** Returns the safe point that the GC life time allows, or TS_ZERO while the cluster is younger than that. */
  wanted(ctx: ActorContext): Ts {
    const safePointMs = ctx.wallMs() - Math.ceil(this.config.gcLifeTimeUs / 1_000);
    return safePointMs <= 0 ? TS_ZERO : composeTs(safePointMs, 0);
  }

  /**
   * Returns the new safe point: at most the lowest service safe point `services` and below every lock, but never below the current one,
   * `current`.
   */
  allowed(current: Ts, services: Ts, ctx: ActorContext): Ts {
    const disconnectCutoffUs = ctx.monotonicUs() - this.config.storeDisconnectedUs;
    let limit = services;
    for (const { oldestLock, atUs } of this.locks.values()) {
      // Ignore a disconnected store's report, because other stores have replicas of its locks.
      if (oldestLock !== TS_MAX && atUs >= disconnectCutoffUs) limit = minTs(limit, (oldestLock - 1) as Ts);
    }
    ctx.sometimes('gc.held-by-lock', limit < services);
    return maxTs(current, limit);
  }

  clone(): GcWorker {
    const copy = this.afterCrash();
    copy.locks = new Map(this.locks);
    return copy;
  }

  afterCrash(): GcWorker {
    const next = new GcWorker(this.config);
    next.round = this.round;
    return next;
  }
}
