import type { ClusterName, ProcessId } from '../../model/ids.ts';
import type { PdConfig, RuleSet } from '../../model/config.ts';
import { ruleOn } from '../../model/config.ts';
import { LOGICAL_PER_TICK, TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import type { NoTimestampReason } from '../../model/words/servers.ts';
import type { ActorContext } from '../../sim/actor.ts';
import { TsoAllocator } from '../timestamps/index.ts';
import type { PdWork } from './disk.ts';
import type { TsoRequest, TsoResponse } from './msg.ts';

const RESPONSE_BYTES = 48;
const WINDOW_BYTES = 24;

interface Waiting {
  readonly from: ProcessId;
  readonly id: number;
  readonly count: number;
  readonly attempts: number;
}

export interface TsoTimer {
  readonly kind: 'pd.tso-tick';
  /** The number of the leadership period that set this timer. A timer from an earlier period is ignored. */
  readonly leaderTerm: number;
}

/** Answers timestamp requests from an allocator whose window is saved on PD's disk, or in etcd if PD has several members. */
export class TsoService {
  private readonly config: PdConfig;
  private readonly cluster: ClusterName;
  private allocator: TsoAllocator;
  /** Requests that wait, because the window is not saved yet or the grant does not fit into the current millisecond. */
  private waiting: Waiting[] = [];
  /** The end of the leader's lease (monotonic µs), before which no other member can lead. `Infinity` if PD has one member. */
  leaseUntilUs = Infinity;
  private leaderTerm = 0;
  private readonly rules: RuleSet;

  constructor(config: PdConfig, cluster: ClusterName, savedMs: number, rules: RuleSet) {
    this.config = config;
    this.cluster = cluster;
    this.rules = rules;
    this.allocator = new TsoAllocator(config.tsoWindowMs, savedMs, rules);
  }

  get serving(): boolean {
    return this.allocator.serving;
  }

  get now(): Ts {
    return this.allocator.now;
  }

  get savedMs(): number {
    return this.allocator.savedMs;
  }

  /** Starts to serve as the new leader. `savedMs` is the window bound that earlier leaders saved. */
  start(savedMs: number, ctx: ActorContext): void {
    this.leaderTerm++;
    const boundMs = this.allocator.begin(ctx.wallMs(), savedMs);
    if (boundMs !== null) this.save(boundMs, ctx);
    this.arm(ctx);
  }

  /** Stops serving when leadership ends, and fails the waiting requests so that their clients ask another member. */
  stop(ctx: ActorContext): void {
    const waitingRequests = this.waiting;
    this.waiting = [];
    this.allocator.stop();
    for (const entry of waitingRequests)
      this.answer(entry.from, entry.id, TS_ZERO, 0, ['tso.not-leader'], ctx);
  }

  onTick(timer: TsoTimer, leads: boolean, ctx: ActorContext): void {
    if (timer.leaderTerm !== this.leaderTerm) return;
    if (!leads) {
      this.allocator.strayTick(ctx.wallMs());
      return;
    }
    const boundMs = this.allocator.tick(ctx.wallMs());
    if (boundMs !== null) this.save(boundMs, ctx);
    this.serveWaiting(ctx);
    this.arm(ctx);
  }

  /** Handles a saved window bound. `revision` is the etcd revision of the write, or 0 if it went to this member's disk. */
  onSaved(boundMs: number, revision: number, ctx: ActorContext): void {
    this.allocator.onSaved(boundMs);
    const { cluster } = this;
    ctx.trace({ kind: 'tso.window-saved', pd: ctx.self, cluster, savedMs: boundMs, revision });
    this.serveWaiting(ctx);
  }

  onRequest(from: ProcessId, request: TsoRequest, ctx: ActorContext): void {
    const { id, count } = request;
    if (!(count >= 1 && count < LOGICAL_PER_TICK)) {
      this.answer(from, id, TS_ZERO, 0, ['tso.too-many', count], ctx);
      return;
    }
    // Queue behind waiting requests, so that earlier requests get smaller timestamps.
    if (this.waiting.length > 0 || !this.grant(from, id, count, ctx)) {
      this.waiting.push({ from, id, count, attempts: 0 });
    }
  }

  clone(): TsoService {
    const copy = new TsoService(this.config, this.cluster, 0, this.rules);
    copy.leaderTerm = this.leaderTerm;
    copy.leaseUntilUs = this.leaseUntilUs;
    copy.allocator = this.allocator.clone();
    copy.waiting = this.waiting.slice();
    return copy;
  }

  private grant(from: ProcessId, id: number, count: number, ctx: ActorContext): boolean {
    const last = this.allocator.grant(count);
    if (last === null) return false;
    // Check the lease after generating the timestamps, because it may have expired during a long pause.
    if (ctx.monotonicUs() >= this.leaseUntilUs && ruleOn(this.rules, 'R-TSO-POSTCHECK')) {
      ctx.sometimes('pd.lease-ended-before-grant');
      this.answer(from, id, TS_ZERO, 0, ['tso.not-leader'], ctx);
      return true;
    }
    ctx.trace({ kind: 'tso.granted', pd: ctx.self, cluster: this.cluster, to: from, last, count });
    this.answer(from, id, last, count, null, ctx);
    return true;
  }

  private serveWaiting(ctx: ActorContext): void {
    if (this.waiting.length === 0 || !this.allocator.serving) return;
    const waitingRequests = this.waiting;
    this.waiting = [];
    for (const entry of waitingRequests) {
      if (this.waiting.length === 0 && this.grant(entry.from, entry.id, entry.count, ctx)) continue;
      if (!ctx.reaches('pd.tso-tries', entry.attempts + 1))
        this.waiting.push({ ...entry, attempts: entry.attempts + 1 });
      else this.answer(entry.from, entry.id, TS_ZERO, 0, ['tso.clock-overflow'], ctx);
    }
  }

  private answer(
    to: ProcessId,
    id: number,
    last: Ts,
    count: number,
    error: NoTimestampReason | null,
    ctx: ActorContext,
  ): void {
    const response: TsoResponse = { kind: 'pd.tso-response', bytes: RESPONSE_BYTES, id, last, count, error };
    ctx.send(to, response);
  }

  private arm(ctx: ActorContext): void {
    const timer: TsoTimer = { kind: 'pd.tso-tick', leaderTerm: this.leaderTerm };
    ctx.setTimer(this.config.tsoUpdateUs, timer);
  }

  private save(boundMs: number, ctx: ActorContext): void {
    const work: PdWork = { kind: 'pd.save-window', boundMs };
    ctx.write(work, WINDOW_BYTES);
  }
}
