import { Limiter } from './limiter.ts';
import { setTimer, type CaptureContext } from './capture-context.ts';
import type { EtcdClient } from './etcd-client.ts';
import { captureKey, encodeCapture } from './keys.ts';

type Phase = 'waiting' | 'granting' | 'registering' | 'loading' | 'live' | 'ignored';

/**
 * A capture's session in etcd (docs/protocols/capture-cluster.md#captures-and-their-leases): a lease, kept alive every third of its TTL,
 * and the capture's key under that lease.
 *
 *   waiting ──limiter──> granting ──lease──> registering ──key──> loading ──keys──> live
 *      ^                                                                             │ no answer for a TTL,
 *      └────────── fresh identity ───────────────── lost <───────────────────────────┘ lease or key gone
 */
export class Session {
  private phase: Phase = 'waiting';
  private limiter: Limiter | null = null;
  private leaseNow = 0;
  private deadlineUs = 0;
  /** The time until which the lease is certain to be valid, counted from when the last confirmed keep-alive was sent. */
  private validUntilUs = 0;
  private askedAtUs = -1;

  /** `resetUs` is the interval at which the rate limiter allows new sessions. */
  constructor(private readonly resetUs: number) {}

  get live(): boolean {
    return this.phase === 'live' || this.phase === 'ignored';
  }

  get registered(): boolean {
    return this.live || this.phase === 'loading';
  }

  get lease(): number {
    return this.leaseNow;
  }

  /** Returns the end of `lease` on this capture's clock, or null if it is not the session's current lease. */
  endOf(lease: number): number | null {
    return lease === this.leaseNow ? this.deadlineUs : null;
  }

  /** Starts a new session if the rate limiter allows. Otherwise sets a `ticdc.reset` timer to try again. */
  begin(etcd: EtcdClient, context: CaptureContext): void {
    const nowUs = context.ctx.monotonicUs();
    this.phase = 'waiting';
    this.leaseNow = 0;
    this.limiter ??= new Limiter(this.resetUs, context.ctx.limit('ticdc.session-resets'));
    if (!this.limiter.allow(nowUs)) {
      context.ctx.sometimes('limit.ticdc.session-resets');
      setTimer(context, this.limiter.waitUs(nowUs), 'ticdc.reset');
      return;
    }
    this.phase = 'granting';
    this.sendPhaseRequest(etcd, context);
  }

  onGranted(lease: number, ttlUs: number, etcd: EtcdClient, context: CaptureContext): void {
    if (this.phase !== 'granting') return;
    this.phase = 'registering';
    this.leaseNow = lease;
    this.deadlineUs = context.ctx.monotonicUs() + ttlUs;
    this.validUntilUs = this.deadlineUs;
    this.askedAtUs = -1;
    setTimer(context, keepAliveEveryUs(context), 'ticdc.keep-alive');
    this.sendPhaseRequest(etcd, context);
  }

  onRegistered(etcd: EtcdClient, context: CaptureContext): void {
    if (this.phase !== 'registering') return;
    this.phase = 'loading';
    const { process, capture } = context.env;
    context.ctx.trace({ kind: 'capture.registered', process, capture });
    this.sendPhaseRequest(etcd, context);
  }

  /** Records that etcd's keys are loaded. Returns true the first time, when the capture starts to work. */
  onLoaded(): boolean {
    if (this.phase !== 'loading') return false;
    this.phase = 'live';
    return true;
  }

  onKeptAlive(ttlUs: number, context: CaptureContext): void {
    if (this.askedAtUs >= 0) this.validUntilUs = this.askedAtUs + ttlUs;
    this.askedAtUs = -1;
    this.deadlineUs = ttlUs === 0 ? 0 : context.ctx.monotonicUs() + ttlUs;
  }

  onKeepAliveTimer(etcd: EtcdClient, context: CaptureContext): void {
    if (this.leaseNow === 0) return;
    if (this.askedAtUs < 0) this.askedAtUs = context.ctx.monotonicUs();
    etcd.keepAlive(this.leaseNow, context);
    setTimer(context, keepAliveEveryUs(context), 'ticdc.keep-alive');
  }

  /** True if no keep-alive was confirmed for a whole TTL, or etcd reported that the lease is gone. */
  expired(nowUs: number): boolean {
    return this.leaseNow !== 0 && this.phase !== 'ignored' && nowUs >= this.deadlineUs;
  }

  /** True if the lease may have expired, as far as this capture can tell. */
  doubtful(nowUs: number): boolean {
    return this.leaseNow !== 0 && nowUs >= this.validUntilUs;
  }

  /** Continues as if a lost session were still valid. Used only if the rule R-SUICIDE is off. */
  ignoreLoss(): void {
    this.phase = 'ignored';
  }

  /** Ends the session for good, because the process shuts down. The lease is left to expire. */
  close(): void {
    this.phase = 'waiting';
    this.leaseNow = 0;
  }

  private sendPhaseRequest(etcd: EtcdClient, context: CaptureContext): void {
    const { capture, process, config } = context.env;
    if (this.phase === 'granting') etcd.grant(config.ticdc.sessionTtlUs, context);
    else if (this.phase === 'loading') etcd.load(context);
    else if (this.phase === 'registering') {
      const value = encodeCapture({ capture, process });
      const putOp = { type: 'put', key: captureKey(capture), value, lease: this.leaseNow } as const;
      etcd.txn({ for: 'register' }, [], [putOp], context);
    }
  }

  clone(): Session {
    const copy = new Session(this.resetUs);
    copy.phase = this.phase;
    copy.limiter = this.limiter?.clone() ?? null;
    copy.leaseNow = this.leaseNow;
    copy.deadlineUs = this.deadlineUs;
    copy.validUntilUs = this.validUntilUs;
    copy.askedAtUs = this.askedAtUs;
    return copy;
  }
}

function keepAliveEveryUs(context: CaptureContext): number {
  return Math.floor(context.env.config.ticdc.sessionTtlUs / 3);
}
