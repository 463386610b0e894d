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

/** What a store answers to a call: each kind of request has its own answer, all with a place for a Region error. */
interface StoreAnswer extends Answer {
  readonly error: RegionError | null;
}

/**
 * A client of one TiKV cluster, as client-go is: it finds the Region of a key, tries again as the error demands, and
 * gets timestamps from PD in batches. Workloads, captures and whatever else reads or writes a cluster have one each.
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

  /** Nothing is waited for. */
  get idle(): boolean {
    return this.calls.size === 0 && this.pdLink.idle && !this.tsQueue.waits;
  }

  /** The member of PD that it talks to. */
  get pdMember(): ProcessId {
    return this.pdLink.member;
  }

  get stores(): KnownStores {
    return this.calls.stores;
  }

  /** The encoded key of the oldest call of a caller; null without one. */
  keyOfCall(caller: Caller): string | null {
    return this.calls.keyOf(caller.calls[0] ?? 0);
  }

  /** What a caller waits for, or all callers. */
  awaited(caller?: Caller): AwaitedReply[] {
    const pd = this.pdLink.awaited;
    return [...this.calls.awaited(caller?.calls, pd), ...(this.tsQueue.has(caller?.index) ? [pd] : [])];
  }

  call(caller: Caller, spec: CallSpec, host: ClientHost, ctx: ActorContext): void {
    this.calls.begin(caller, spec, host, ctx);
    this.askPd(host, ctx);
  }

  /** Answers to the caller's calls are ignored from now on. */
  forget(caller: Caller): void {
    this.calls.forget(caller);
  }

  /** No call of the caller is tried again. What was sent is waited for. */
  finish(caller: Caller, host: ClientHost, ctx: ActorContext): void {
    this.calls.finish(caller, host, ctx);
  }

  /** `onTs` follows with a timestamp for this caller alone. */
  askTs(caller: number, host: ClientHost, ctx: ActorContext): void {
    this.tsQueue.push(caller);
    this.askPd(host, ctx);
  }

  /** Asks PD to keep what a transaction that began at `startTs` reads, for `ttlUs`. Nobody waits for an answer. */
  holdGc(startTs: Ts, ttlUs: number, ctx: ActorContext): void {
    const ts = (startTs - 1) as Ts;
    const hold: UpdateSafePoint = { kind: 'pd.update-safe-point', bytes: 48, service: ctx.self, ts, ttlUs };
    ctx.send(this.pdLink.member, hold);
  }

  /** False when the message is no answer to this client, or is news for the other clients of the process too. */
  receive(from: ProcessId, message: Message, host: ClientHost, ctx: ActorContext): boolean {
    const mine = this.take(from, message, host, ctx);
    if (mine) this.askPd(host, ctx);
    return mine;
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

  /** Finds what has waited too long. One sweep now and then replaces a timer per request. */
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

  /** Sends whatever is wanted from PD and not under way. */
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

  /** Each caller gets a timestamp of its own, in the order they asked. */
  private onTso(response: TsoResponse, host: ClientHost, ctx: ActorContext): boolean {
    if (!this.pdLink.endTso(response.id)) return false;
    if (response.error !== null) {
      this.tsQueue.failed();
      this.pdLink.onRefused(host, ctx);
      return true;
    }
    let ts = response.last - response.count;
    for (const caller of this.tsQueue.answered()) host.onTs(caller, ++ts as Ts, ctx);
    return true;
  }

  /** Nothing under way will be answered; what was asked for is asked for again. */
  private onPdFailed(leader: ProcessId, host: ClientHost, ctx: ActorContext): void {
    this.tsQueue.failed();
    this.pdLink.onFailed(leader, host, ctx);
  }
}
