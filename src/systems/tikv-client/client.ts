import type { AwaitedReply } from '../../model/awaited.ts';
import type { ClientConfig } from '../../model/config.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { Ts } from '../../model/ts.ts';
import type { ActorContext, Message } from '../../sim/actor.ts';
import type {
  GetMembersResponse,
  PdNotLeader,
  ScanRegionsResponse,
  TsoResponse,
  UpdateSafePoint,
} from '../pd/msg.ts';
import type { KvHealthResponse, RegionError } from '../tikv/msg.ts';
import type { Answer, CallSpec } from './call.ts';
import type { Caller, ClientHost } from './caller.ts';
import { Calls } from './calls.ts';
import type { WakeTimer } from './calls.ts';
import { PdDiscovery } from './pd-discovery.ts';
import { PdLink } from './pd-link.ts';
import type { PdTimer } from './pd-link.ts';
import type { KnownStores } from './stores.ts';
import { TsQueue } from './ts-queue.ts';

export type ClientTimer = WakeTimer | PdTimer;

/** A store's response to a call. Each kind of request has its own response type, and all can carry a Region error. */
interface StoreAnswer extends Answer {
  readonly error: RegionError | null;
}

/**
 * A client of one TiKV cluster, modelled on client-go. It finds a key's Region, retries according to the error, and
 * gets timestamps from PD in batches. Workloads, captures and all other users of a cluster have one each.
 *
 *     call ──▶ route known? ──▶ store ──▶ answered, or given up at the caller's deadline
 *                 │ no    ▲        │ Region error, time-out, connection lost
 *                 ▼       │        ▼
 *                 PD ─────┴──── backoff
 */
export class TikvClient {
  private calls = new Calls();
  private pdLink: PdLink;
  private tsQueue = new TsQueue();

  constructor(pd: readonly ProcessId[], config: ClientConfig) {
    this.pdLink = new PdLink(new PdDiscovery(pd), config);
  }

  /** True if the client waits for no response and no timestamp. */
  get idle(): boolean {
    return this.calls.size === 0 && this.pdLink.idle && !this.tsQueue.waits;
  }

  /** The PD member that the client sends its requests to. */
  get pdMember(): ProcessId {
    return this.pdLink.member;
  }

  get stores(): KnownStores {
    return this.calls.stores;
  }

  /** Returns the encoded key of an operation's oldest unanswered TiKV request, or null if it has no such request. */
  keyOfCall(caller: Caller): string | null {
    return this.calls.keyOf(caller.calls[0] ?? 0);
  }

  /** Returns the replies that a caller, or all callers, wait for. */
  awaited(caller?: Caller): AwaitedReply[] {
    const awaitedPdReply = this.pdLink.awaited;
    return [
      ...this.calls.awaited(caller?.calls, awaitedPdReply),
      ...(this.tsQueue.has(caller?.index) ? [awaitedPdReply] : []),
    ];
  }

  call(caller: Caller, spec: CallSpec, host: ClientHost, ctx: ActorContext): void {
    this.calls.begin(caller, spec, host, ctx);
    this.askPd(host, ctx);
  }

  /** Drops the caller's calls. Their responses are ignored from now on. */
  forget(caller: Caller): void {
    this.calls.forget(caller);
  }

  /** Stops retrying the caller's calls. Attempts in flight are still awaited. */
  finish(caller: Caller, host: ClientHost, ctx: ActorContext): void {
    this.calls.finish(caller, host, ctx);
  }

  /** Requests a timestamp from PD that no other operation shares. It is delivered to `ClientHost.onTs`. */
  askTs(caller: number, host: ClientHost, ctx: ActorContext): void {
    this.tsQueue.push({ caller });
    this.askPd(host, ctx);
  }

  /** Requests a timestamp for a heartbeat of the caller's transaction. It is delivered to `ClientHost.onHeartbeatTs`, however late. */
  askHeartbeatTs(caller: number, startTs: Ts, host: ClientHost, ctx: ActorContext): void {
    this.tsQueue.push({ caller, heartbeatOf: startTs });
    this.askPd(host, ctx);
  }

  /** Asks PD to keep the GC safe point below `startTs` for `ttlUs`, to protect a transaction's reads. Expects no reply. */
  holdGc(startTs: Ts, ttlUs: number, ctx: ActorContext): void {
    const ts = (startTs - 1) as Ts;
    const safePointRequest: UpdateSafePoint = {
      kind: 'pd.update-safe-point',
      bytes: 48,
      service: ctx.self,
      ts,
      ttlUs,
    };
    ctx.send(this.pdLink.member, safePointRequest);
  }

  /** Handles a message. Returns false if it is not for this client, or if the process's other clients need it too. */
  receive(from: ProcessId, message: Message, host: ClientHost, ctx: ActorContext): boolean {
    const isHandled = this.take(from, message, host, ctx);
    if (isHandled) this.askPd(host, ctx);
    return isHandled;
  }

  timer(timer: ClientTimer, host: ClientHost, ctx: ActorContext): void {
    if (timer.kind === 'client.wake') this.calls.onWake(timer, host, ctx);
    else if (timer.kind === 'client.pd-timeout') this.checkPd(host, ctx);
    else this.pdLink.onTimer(timer, host, ctx);
    this.askPd(host, ctx);
  }

  disconnected(peer: ProcessId, host: ClientHost, ctx: ActorContext): void {
    if (peer === this.pdLink.member) this.onPdFailed('', host, ctx);
    else this.calls.onDisconnected(peer, host, ctx);
    this.askPd(host, ctx);
  }

  /** Times out overdue calls and timestamp requests. A periodic sweep replaces a timer per request. */
  sweep(host: ClientHost, ctx: ActorContext): void {
    const now = ctx.monotonicUs();
    this.checkPd(host, ctx);
    this.calls.onSweep(host, ctx);
    const isOverdue = (caller: number): boolean => now >= host.callerOf(caller).deadlineUs;
    for (const caller of this.tsQueue.takeOverdue(isOverdue)) host.onNoTs(caller, ctx);
    this.askPd(host, ctx);
  }

  private checkPd(host: ClientHost, ctx: ActorContext): void {
    if (this.pdLink.checkOverdue(host, ctx)) this.onPdFailed('', host, ctx);
  }

  /** Sends the pending timestamp and route requests to PD, unless one of the same kind is in flight. */
  private askPd(host: ClientHost, ctx: ActorContext): void {
    if (this.pdLink.canAskTs && this.tsQueue.waits) this.pdLink.sendTso(this.tsQueue.send(), host, ctx);
    if (!this.pdLink.canScan) return;
    const first = this.calls.firstUnrouted();
    if (first !== null) this.pdLink.sendScan(first, host, ctx);
  }

  clone(): TikvClient {
    const copy = new TikvClient([], this.pdLink.config);
    copy.calls = this.calls.clone();
    copy.pdLink = this.pdLink.clone();
    copy.tsQueue = this.tsQueue.clone();
    return copy;
  }

  private take(from: ProcessId, message: Message, host: ClientHost, ctx: ActorContext): boolean {
    const incoming = message as
      | ScanRegionsResponse
      | TsoResponse
      | PdNotLeader
      | GetMembersResponse
      | KvHealthResponse;
    switch (incoming.kind) {
      case 'pd.scan-regions-response': {
        const startKey = from === this.pdLink.member ? this.pdLink.endScan(incoming.id) : null;
        if (startKey !== null) this.calls.onRoutes(incoming, startKey, host, ctx);
        return startKey !== null;
      }
      case 'pd.tso-response':
        return from === this.pdLink.member && this.onTso(incoming, host, ctx);
      case 'pd.not-leader':
        if (from === this.pdLink.member) this.onPdFailed(incoming.leader, host, ctx);
        this.askPd(host, ctx);
        return false;
      case 'pd.get-members-response':
        if (this.pdLink.onLeaderNamed(incoming.leader)) this.tsQueue.failed();
        this.askPd(host, ctx);
        return false;
      case 'kv.health-response':
        this.stores.onHealthy(from);
        return false;
      default: {
        const answer = message as StoreAnswer;
        return this.calls.onResponse(from, answer, answer.error, host, ctx);
      }
    }
  }

  /**
   * Hands out PD's batch of timestamps, one per waiting operation in the order of asking. Returns false if the response does not match the
   * TSO request in flight.
   */
  private onTso(response: TsoResponse, host: ClientHost, ctx: ActorContext): boolean {
    if (!this.pdLink.endTso(response.id)) return false;
    if (response.error !== null) {
      this.tsQueue.failed();
      this.pdLink.onRefused(host, ctx);
      return true;
    }
    let ts = response.last - response.count;
    for (const { caller, heartbeatOf } of this.tsQueue.answered()) {
      ts++;
      if (heartbeatOf === undefined) host.onTs(caller, ts as Ts, ctx);
      else host.onHeartbeatTs?.(caller, heartbeatOf, ctx);
    }
    return true;
  }

  /** Handles the failure of the current PD member. Its calls in flight are abandoned, and will be sent again. */
  private onPdFailed(leader: ProcessId, host: ClientHost, ctx: ActorContext): void {
    this.tsQueue.failed();
    this.pdLink.onFailed(leader, host, ctx);
  }
}
