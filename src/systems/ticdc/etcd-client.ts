import type { ChangefeedId, ProcessId } from '../../model/ids.ts';
import type { ChangefeedStateReason } from '../../model/words/servers.ts';
import type { EtcdCompare, EtcdOp, EtcdRange, EtcdRequest, EtcdWatchCancel } from '../etcd/msg.ts';
import { EtcdEndpoints } from './etcd-endpoints.ts';
import { CDC_PREFIX, type ChangefeedStatus } from './keys.ts';
import { setTimer, type CaptureContext } from './capture-context.ts';

/**
 * The etcd client's own background reads. A `health` check finds out whether a failed member is back. The monitor sends a `probe` to every
 * member, and then asks for the list of `members` (tiflow: cdc/server/server.go, upstreamPDHealthChecker). Only that last request shares
 * the connection of the capture's requests.
 */
const BACKGROUND = ['health', 'probe', 'members'] as const;

/** The purpose of a pending etcd request, which determines how its response is handled. */
export type Purpose =
  | {
      readonly for:
        | 'grant'
        | 'register'
        | 'load'
        | 'keep-alive'
        | 'campaign'
        | 'resign'
        | 'give-up'
        | 'leave'
        | 'revoke'
        | 'create'
        | (typeof BACKGROUND)[number];
    }
  | { readonly for: 'take-over'; readonly revision: number; readonly readsLeft: number }
  | {
      readonly for: 'status';
      readonly changefeed: ChangefeedId;
      readonly status: ChangefeedStatus;
      /** The reason for the state change, or null if only the progress changed. */
      readonly reason: ChangefeedStateReason | null;
    };

/** The delay before a failed request is sent again (tiflow: pkg/etcd/client.go, backoffBaseDelayInMs). */
const RETRY_US = 500_000;

/** The client's timeouts on production timers, in seconds (tiflow: pkg/etcd/client.go). */
const TIMEOUTS_S = {
  /** gRPC's keepalive timeout, which also limits how long sent data may stay unacknowledged. */
  connection: 20,
  /** A watch that has been silent for this long is opened again. */
  watch: 10,
  healthInterval: 10,
  monitorInterval: 3,
  /** How long the client's health monitor waits for an etcd member to answer a probe. */
  probe: 5,
  /** How long a capture that shuts down tries to delete its key (tiflow: cdc/capture/capture.go, cleanMetaDuration). */
  leave: 10,
} as const;
/** `net.keepaliveTimeoutUs` on production timers, in seconds. The client's timeouts scale with that setting. */
const NET_KEEPALIVE_S = 13;

export function etcdTimeoutUs(name: keyof typeof TIMEOUTS_S, { env }: Pick<CaptureContext, 'env'>): number {
  return Math.ceil((TIMEOUTS_S[name] * env.config.net.keepaliveTimeoutUs) / NET_KEEPALIVE_S);
}

interface Call {
  readonly purpose: Purpose;
  readonly request: Extract<EtcdRequest, { id: number }>;
  /** The etcd member that the request was sent to; null while it waits to be sent. */
  readonly member: ProcessId | null;
  readonly sentAtUs: number;
}

/** The etcd requests that the client never resends, because their callers repeat them if they are still needed. */
const NOT_RESENT: readonly Purpose['for'][] = ['keep-alive', 'create', ...BACKGROUND];

/**
 * The reads of an elected owner before its first tick: older candidates, its own revision, the version of the metadata, and all keys
 * (tiflow: cdc/capture/capture.go, campaignOwner).
 */
const TAKE_OVER_READS = 4;

/** The etcd requests that set up a session. They all go to the member that will carry its streams; real TiCDC sends them round-robin. */
const SESSION_SETUP: readonly Purpose['for'][] = ['grant', 'register', 'load', 'campaign', 'create'];

/**
 * A capture's etcd client. Requests go to the members round-robin, while the keep-alives and the watch each stay on one member. If a member
 * refuses or resets the connection, its requests and streams move to another after 500 ms. If it is silent, they move only 20 s after its
 * first unanswered request, and a pending write of the owner then fails. The simulated network gives up on a silent peer sooner than that,
 * so the client resends to it meanwhile, which stands for TCP's retransmissions.
 */
export class EtcdClient {
  private endpoints: EtcdEndpoints;
  private calls = new Map<number, Call>();
  /** By etcd member, the time since which it has not answered. It is set once the network has reported the member as silent. */
  private silentSinceUs = new Map<ProcessId, number>();
  /** The etcd members that have answered since they last failed. Only these have an open connection that can go silent. */
  private connected: readonly ProcessId[] = [];
  private leaseMember: ProcessId | null = null;
  /** The id of a lease whose keep-alive must be sent as soon as an etcd member is usable; 0 if there is none. */
  private unsentLease = 0;
  private watchMember: ProcessId | null = null;
  private watchNow = 0;
  /** The revision from which the watch has to be opened again after a failure, or 0 if there is no watch. */
  private watchRevision = 0;
  private retryAtUs: number | null = null;
  /** When the monitor sent its current probes to etcd's members; null between rounds. */
  private probedAtUs: number | null = null;

  constructor(members: readonly ProcessId[]) {
    this.endpoints = new EtcdEndpoints(members);
  }

  get watch(): number {
    return this.watchNow;
  }

  /**
   * Returns the etcd member with the request that blocks the owner, and when that request times out if the member is silent; null without
   * one.
   */
  ownerRequest(context: Pick<CaptureContext, 'env'>): { member: ProcessId; failsAtUs: number | null } | null {
    const isOwners = ({ purpose }: Call) => purpose.for === 'status' || purpose.for === 'take-over';
    const member = this.calls.values().find(isOwners)?.member ?? null;
    if (member === null) return null;
    const sinceUs = this.silentSinceUs.get(member);
    return {
      member,
      failsAtUs: sinceUs === undefined ? null : sinceUs + etcdTimeoutUs('connection', context),
    };
  }

  /** The etcd members that the capture is waiting on or streaming from. If there are none, the member that it would try first. */
  get membersInUse(): readonly ProcessId[] {
    const calls = [...this.calls.values()].filter(({ purpose }) => !NOT_RESENT.includes(purpose.for));
    const members = [...calls.map(({ member }) => member), this.watchMember, this.leaseMember];
    const inUse = [...new Set(members)].filter((member) => member !== null);
    return inUse.length > 0 ? inUse : this.endpoints.members.slice(0, 1);
  }

  start(context: CaptureContext): void {
    if (this.endpoints.members.length === 1) return;
    setTimer(context, etcdTimeoutUs('healthInterval', context), 'ticdc.etcd-health');
    setTimer(context, etcdTimeoutUs('monitorInterval', context), 'ticdc.etcd-monitor');
  }

  /** Returns the purpose of the request that a response answers, or null if nobody waits for it. */
  take(from: ProcessId, id: number, context: CaptureContext): Purpose | null {
    this.onHeard(from);
    const call = this.calls.get(id);
    if (call?.member !== from) return null;
    this.calls.delete(id);
    const { purpose } = call;
    if (purpose.for === 'health') this.endpoints.add(from);
    else if (purpose.for === 'probe') this.maybeEndRound(context);
    else if (purpose.for === 'take-over' && purpose.readsLeft > 0)
      this.call({ ...purpose, readsLeft: purpose.readsLeft - 1 }, readOf('owner', context), context);
    else if (purpose.for !== 'members') return purpose;
    return null;
  }

  /** Records that the watch has delivered everything up to `revision`. */
  onWatched(from: ProcessId, revision: number): void {
    this.onHeard(from);
    this.watchRevision = Math.max(this.watchRevision, revision + 1);
  }

  /** Cancels the watch and all requests of a session that has ended. The connections outlive it. */
  endSession(context: CaptureContext): void {
    this.cancelWatch(context);
    this.watchRevision = 0;
    this.unsentLease = 0;
    for (const [id, { purpose }] of this.calls) if (!isBackground(purpose)) this.calls.delete(id);
  }

  grant(ttlUs: number, context: CaptureContext): void {
    this.call({ for: 'grant' }, { kind: 'etcd.grant', bytes: 16, id: context.ids.next(), ttlUs }, context);
  }

  keepAlive(lease: number, context: CaptureContext): void {
    this.leaseMember ??= this.endpoints.first;
    this.unsentLease = this.leaseMember === null ? lease : 0;
    if (this.leaseMember === null) return;
    const request = { kind: 'etcd.keep-alive', bytes: 16, id: context.ids.next(), lease } as const;
    this.send({ for: 'keep-alive' }, request, this.leaseMember, context);
  }

  revoke(lease: number, context: CaptureContext): void {
    this.call({ for: 'revoke' }, { kind: 'etcd.revoke', bytes: 16, id: context.ids.next(), lease }, context);
  }

  load(context: CaptureContext): void {
    const id = context.ids.next();
    this.call({ for: 'load' }, { kind: 'etcd.range', bytes: 32, id, key: CDC_PREFIX, prefix: true }, context);
  }

  /**
   * Starts the etcd reads that a newly elected owner makes. They go round-robin, so any silent member delays one of them. With a single
   * member they are skipped, and this returns false.
   */
  takeOver(revision: number, context: CaptureContext): boolean {
    if (this.endpoints.members.length === 1) return false;
    this.call(
      { for: 'take-over', revision, readsLeft: TAKE_OVER_READS - 1 },
      readOf('owner', context),
      context,
    );
    return true;
  }

  watchFrom(startRevision: number, context: CaptureContext): void {
    this.watchRevision = startRevision;
    this.openWatch(this.endpoints.first, context);
  }

  txn(
    purpose: Purpose,
    compares: readonly EtcdCompare[],
    success: readonly EtcdOp[],
    context: CaptureContext,
  ): void {
    let bytes = 32 + 48 * compares.length;
    for (const op of success) bytes += op.key.length + (op.type === 'put' ? op.value.length : 0);
    const id = context.ids.next();
    this.call(purpose, { kind: 'etcd.txn', bytes, id, compares, success, failure: [] }, context);
  }

  /** Handles a broken connection to `peer`, which need not be a member. */
  onDisconnected(peer: ProcessId, context: CaptureContext): void {
    if (!this.endpoints.members.includes(peer)) return;
    if (context.isPeerSilent === true && this.connected.includes(peer)) this.onSilent(peer, context);
    else this.onFailed(peer, context);
  }

  /** Stops using an etcd member until it answers a health check, and moves its requests and streams to another. */
  onFailed(member: ProcessId, context: CaptureContext): void {
    this.endpoints.remove(member);
    this.connected = this.connected.filter((each) => each !== member);
    this.silentSinceUs.delete(member);
    this.recall(member);
    this.maybeEndRound(context);
    if (this.leaseMember === member) this.leaseMember = null;
    if (this.watchMember === member) this.openWatch(null, context);
    if (this.retryAtUs !== null) return;
    this.retryAtUs = context.ctx.monotonicUs() + RETRY_US;
    setTimer(context, RETRY_US, 'ticdc.etcd-due');
  }

  /**
   * Handles the timeouts and the retry that are due. Returns true if a write of the owner has failed, because TiCDC does not retry one whose
   * connection timed out (tiflow: pkg/errorutil/util.go, IsRetryableEtcdError).
   */
  onDue(context: CaptureContext): boolean {
    const nowUs = context.ctx.monotonicUs();
    let hasWriteFailed = false;
    for (const [member, sinceUs] of this.silentSinceUs) {
      if (nowUs >= sinceUs + etcdTimeoutUs('connection', context)) {
        if (this.dropStatusWrites(member)) hasWriteFailed = true;
        this.onFailed(member, context);
      } else if (member === this.watchMember && nowUs >= sinceUs + etcdTimeoutUs('watch', context)) {
        const next = this.endpoints.next();
        if (next !== member) this.openWatch(next, context);
      }
    }
    if (this.retryAtUs !== null && nowUs >= this.retryAtUs) this.retry(context);
    return hasWriteFailed;
  }

  onHealthTimer(context: CaptureContext): void {
    setTimer(context, etcdTimeoutUs('healthInterval', context), 'ticdc.etcd-health');
    for (const member of this.endpoints.failed)
      if (!this.has('health', member))
        this.send({ for: 'health' }, readOf('health', context), member, context);
    this.call({ for: 'members' }, readOf('members', context), context);
  }

  /** Sends the monitor's next probes to etcd's members, or ends the current round if its probes have timed out. */
  onMonitorTimer(context: CaptureContext): void {
    const nowUs = context.ctx.monotonicUs();
    const [intervalUs, probeUs] = [
      etcdTimeoutUs('monitorInterval', context),
      etcdTimeoutUs('probe', context),
    ];
    const waitUs = this.probedAtUs === null ? 0 : this.probedAtUs + probeUs - nowUs;
    setTimer(context, waitUs > 0 ? waitUs : intervalUs, 'ticdc.etcd-monitor');
    if (waitUs > 0) return;
    for (const [id, { purpose }] of this.calls) if (purpose.for === 'probe') this.calls.delete(id);
    this.maybeEndRound(context);
    this.probedAtUs = nowUs;
    for (const member of this.endpoints.members)
      this.send({ for: 'probe' }, { ...readOf('health', context), serializable: true }, member, context);
  }

  clone(): EtcdClient {
    return Object.assign(new EtcdClient(this.endpoints.members), this, {
      endpoints: this.endpoints.clone(),
      calls: new Map(this.calls),
      silentSinceUs: new Map(this.silentSinceUs),
    });
  }

  private has(purpose: Purpose['for'], member?: ProcessId): boolean {
    return this.calls
      .values()
      .some((call) => call.purpose.for === purpose && call.member === (member ?? call.member));
  }

  private maybeEndRound(context: CaptureContext): void {
    if (this.probedAtUs === null || this.has('probe')) return;
    this.probedAtUs = null;
    // The model needs only which member gets this frequent request, so it uses a local read, which skips the round trip to the leader.
    this.call({ for: 'members' }, { ...readOf('members', context), serializable: true }, context);
  }

  private onHeard(member: ProcessId): void {
    this.silentSinceUs.delete(member);
    if (!this.connected.includes(member)) this.connected = [...this.connected, member];
  }

  private onSilent(member: ProcessId, context: CaptureContext): void {
    const nowUs = context.ctx.monotonicUs();
    const calls = [...this.calls.values()].filter(
      (call) => call.member === member && call.purpose.for !== 'probe' && call.purpose.for !== 'health',
    );
    if (!this.silentSinceUs.has(member) && (calls.length > 0 || this.watchMember === member)) {
      const sinceUs = calls.reduce((oldestUs, { sentAtUs }) => Math.min(oldestUs, sentAtUs), nowUs);
      this.silentSinceUs.set(member, sinceUs);
      for (const name of ['watch', 'connection'] as const)
        setTimer(context, Math.max(0, sinceUs + etcdTimeoutUs(name, context) - nowUs), 'ticdc.etcd-due');
    }
    for (const { purpose, request } of calls) {
      if (purpose.for === 'create') this.calls.delete(request.id);
      else context.ctx.send(member, request);
    }
    if (this.watchMember === member) this.openWatch(member, context);
  }

  /** Discards the owner's pending status writes to an etcd member. Returns true if there were any. */
  private dropStatusWrites(member: ProcessId): boolean {
    const { size } = this.calls;
    for (const [id, call] of this.calls)
      if (call.member === member && call.purpose.for === 'status') this.calls.delete(id);
    return this.calls.size < size;
  }

  /** Withdraws the requests pending on a failed etcd member, and queues those that are to be resent. */
  private recall(member: ProcessId): void {
    for (const [id, call] of this.calls) {
      if (call.member !== member) continue;
      if (call.request.kind === 'etcd.keep-alive') this.unsentLease = call.request.lease;
      if (NOT_RESENT.includes(call.purpose.for)) this.calls.delete(id);
      else this.calls.set(id, { ...call, member: null });
    }
  }

  private retry(context: CaptureContext): void {
    this.retryAtUs = null;
    this.endpoints.refill();
    this.sendUnsent(context);
  }

  private sendUnsent(context: CaptureContext): void {
    if (this.unsentLease !== 0) this.keepAlive(this.unsentLease, context);
    if (this.watchRevision !== 0 && this.watchMember === null) this.openWatch(this.endpoints.first, context);
    for (const [id, { purpose, request, member }] of [...this.calls]) {
      if (member !== null) continue;
      this.calls.delete(id);
      this.call(purpose, { ...request, id: context.ids.next() }, context);
    }
  }

  private openWatch(member: ProcessId | null, context: CaptureContext): void {
    this.watchMember = member;
    this.watchNow = member === null ? 0 : context.ids.next();
    if (member === null) return;
    const { watchNow: watch, watchRevision: startRevision } = this;
    const request: EtcdRequest = { kind: 'etcd.watch', bytes: 32, watch, prefix: CDC_PREFIX, startRevision };
    context.ctx.send(member, request);
  }

  private cancelWatch(context: CaptureContext): void {
    const request: EtcdWatchCancel = { kind: 'etcd.watch-cancel', bytes: 16, watch: this.watchNow };
    if (this.watchMember !== null) context.ctx.send(this.watchMember, request);
    this.openWatch(null, context);
  }

  private call(purpose: Purpose, request: Call['request'], context: CaptureContext): void {
    const member = SESSION_SETUP.includes(purpose.for) ? this.endpoints.first : this.endpoints.next();
    if (member !== null || !NOT_RESENT.includes(purpose.for)) this.send(purpose, request, member, context);
  }

  private send(
    purpose: Purpose,
    request: Call['request'],
    member: ProcessId | null,
    { ctx }: CaptureContext,
  ): void {
    this.calls.set(request.id, { purpose, request, member, sentAtUs: ctx.monotonicUs() });
    if (member !== null) ctx.send(member, request);
  }
}

function isBackground(purpose: Purpose): boolean {
  return BACKGROUND.some((each) => each === purpose.for);
}

/** Returns an etcd read of `key` whose result is ignored. It only models the delay of the real read. */
function readOf(key: string, { ids }: CaptureContext): EtcdRange {
  return { kind: 'etcd.range', bytes: 32, id: ids.next(), key, prefix: false };
}
