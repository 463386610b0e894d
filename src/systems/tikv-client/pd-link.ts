import type { AwaitedReply } from '../../model/awaited.ts';
import type { ClientConfig } from '../../model/config.ts';
import type { ProcessId } from '../../model/ids.ts';
import { US_PER_S } from '../../model/time.ts';
import type { ActorContext } from '../../sim/actor.ts';
import type { ScanRegions, TsoRequest } from '../pd/msg.ts';
import { backoffUs } from './backoff.ts';
import type { ClientHost } from './caller.ts';
import type { DiscoveryTimer, PdDiscovery } from './pd-discovery.ts';

const REQUEST_BYTES = 48;

interface Call {
  readonly id: number;
  readonly sentAtUs: number;
  /** The start key of a scan for routes, or '' for a timestamp request. */
  readonly startKey: string;
}

export type PdTimer =
  | DiscoveryTimer
  | { readonly kind: 'client.pd-retry'; readonly id: number }
  | { readonly kind: 'client.pd-timeout' };

/**
 * Returns the timeout of a call to PD (pd: client/opt/option.go, defaultPDTimeout). Fast timers do not divide it by ten, since they do not
 * shorten round trips.
 */
export function pdTimeoutUs({ rpcTimeoutUs }: ClientConfig): number {
  return Math.min(3 * US_PER_S, rpcTimeoutUs);
}

/**
 * The client's calls to PD for routes and timestamps. At most one of each kind is in flight, and a failed one is retried after a backoff.
 */
export class PdLink {
  private readonly pd: PdDiscovery;
  readonly config: ClientConfig;
  private scan: Call | null = null;
  private tso: Call | null = null;
  private failures = 0;
  /** The id of the timer that ends the backoff, or 0. */
  private retryId = 0;
  /** True if the client has switched to another member without a backoff, and has no response from it yet. */
  private isRedirected = false;
  /** The latest deadline for which a timeout timer was set (monotonic µs). */
  private timerDeadlineUs = 0;

  constructor(pd: PdDiscovery, config: ClientConfig) {
    this.pd = pd;
    this.config = config;
  }

  /** True if a scan for routes may be sent: none is in flight, and the client is not backing off. */
  get canScan(): boolean {
    return !this.isBackingOff && this.scan === null;
  }

  get canAskTs(): boolean {
    return !this.isBackingOff && this.tso === null;
  }

  get idle(): boolean {
    return this.scan === null && this.tso === null;
  }

  get awaited(): Extract<AwaitedReply, { on: 'pd' }> {
    return {
      on: 'pd',
      member: this.member,
      sentAt: (this.tso ?? this.scan)?.sentAtUs ?? 0,
      isBackingOff: this.isBackingOff,
    };
  }

  sendScan(startKey: string, host: ClientHost, ctx: ActorContext): void {
    this.scan = { id: host.nextId(), sentAtUs: ctx.monotonicUs(), startKey };
    const message: ScanRegions = {
      kind: 'pd.scan-regions',
      bytes: REQUEST_BYTES + startKey.length,
      id: this.scan.id,
      startKey,
      endKey: '',
      limit: ctx.limit('client.route-page'),
    };
    ctx.send(this.pd.leader, message);
  }

  /** Requests `count` consecutive timestamps in one call. */
  sendTso(count: number, host: ClientHost, ctx: ActorContext): void {
    this.tso = { id: host.nextId(), sentAtUs: ctx.monotonicUs(), startKey: '' };
    const message: TsoRequest = { kind: 'pd.tso-request', bytes: REQUEST_BYTES, id: this.tso.id, count };
    ctx.send(this.pd.leader, message);
  }

  /** Ends the scan with this id and returns its start key. Returns null if that scan was abandoned. */
  endScan(id: number): string | null {
    if (this.scan?.id !== id) return null;
    const { startKey } = this.scan;
    this.scan = null;
    this.onAnswered();
    return startKey;
  }

  endTso(id: number): boolean {
    if (this.tso?.id !== id) return false;
    this.tso = null;
    this.onAnswered();
    return true;
  }

  /** The PD member that requests are sent to. */
  get member(): ProcessId {
    return this.pd.leader;
  }

  /** Abandons the calls in flight after the current member has failed. `leader` is the new leader if the member named one, else ''. */
  onFailed(leader: ProcessId, host: ClientHost, ctx: ActorContext): void {
    if (!this.pd.follow(leader)) this.pd.onFailed(host, ctx);
    // Skip the backoff only for the first redirect, or two members that name each other as leader would be asked in turn without a pause.
    else if (!this.isRedirected) this.startOver();
    if (!this.idle) this.backOff(host, ctx);
  }

  /** Backs off and looks for the leader, after PD has replied with an error. */
  onRefused(host: ClientHost, ctx: ActorContext): void {
    this.pd.onFailed(host, ctx);
    this.backOff(host, ctx);
  }

  /** Handles another member's report of PD's leader. Returns true if the client switches to it, abandoning the calls in flight. */
  onLeaderNamed(leader: ProcessId): boolean {
    const hasSwitchedLeader = this.pd.isLeaderUnknown && this.pd.follow(leader);
    if (hasSwitchedLeader) this.startOver();
    return hasSwitchedLeader;
  }

  onTimer(timer: PdTimer, host: ClientHost, ctx: ActorContext): void {
    if (timer.kind === 'client.pd-discover')
      this.pd.onTimer(timer, this.isBackingOff || !this.idle, host, ctx);
    else if (timer.kind === 'client.pd-retry' && timer.id === this.retryId) this.retryId = 0;
  }

  /**
   * Returns true if a request to PD has timed out. Also sets a timer for a request that has used up half of its timeout, because the
   * client's periodic timeout checks are too far apart.
   */
  checkOverdue(host: ClientHost, ctx: ActorContext): boolean {
    const timeoutUs = pdTimeoutUs(this.config);
    const dueUs = Math.min(this.scan?.sentAtUs ?? Infinity, this.tso?.sentAtUs ?? Infinity) + timeoutUs;
    const leftUs = dueUs - ctx.monotonicUs();
    if (leftUs <= 0) return true;
    if (leftUs <= timeoutUs / 2 && dueUs !== this.timerDeadlineUs) {
      this.timerDeadlineUs = dueUs;
      host.wake(leftUs, { kind: 'client.pd-timeout' }, ctx);
    }
    return false;
  }

  clone(): PdLink {
    const copy = new PdLink(this.pd.clone(), this.config);
    copy.scan = this.scan;
    copy.tso = this.tso;
    copy.failures = this.failures;
    copy.retryId = this.retryId;
    copy.isRedirected = this.isRedirected;
    copy.timerDeadlineUs = this.timerDeadlineUs;
    return copy;
  }

  private get isBackingOff(): boolean {
    return this.retryId !== 0;
  }

  private onAnswered(): void {
    this.failures = 0;
    this.isRedirected = false;
    this.pd.onAnswered();
  }

  /** Abandons the calls in flight and clears the backoff, so that a new leader is asked at once. */
  private startOver(): void {
    this.scan = null;
    this.tso = null;
    this.failures = 0;
    this.retryId = 0;
    this.isRedirected = true;
  }

  private backOff(host: ClientHost, ctx: ActorContext): void {
    this.scan = null;
    this.tso = null;
    this.isRedirected = false;
    this.retryId = host.nextId();
    const waitUs = backoffUs('pdRpc', this.failures++, this.config, ctx.rng('client/backoff'));
    host.wake(waitUs, { kind: 'client.pd-retry', id: this.retryId }, ctx);
  }
}
