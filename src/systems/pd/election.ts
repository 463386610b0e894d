import { unreachable } from '../../base/assert.ts';
import type { RuleSet } from '../../model/config.ts';
import { ruleOn } from '../../model/config.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { StepDownReason } from '../../model/words/servers.ts';
import type { ActorContext, Timer } from '../../sim/actor.ts';
import type { EtcdCompare, EtcdKeyValue, EtcdRequest, EtcdResponse } from '../etcd/msg.ts';
import type { PdWork } from './disk.ts';

/** A member's phase in the leader election. */
type Phase = 'watching' | 'granting' | 'campaigning' | 'loading' | 'leading';

/** The purpose of a pending etcd request, which determines how its response is handled. */
type Purpose =
  | { readonly for: 'look' | 'grant' | 'keep-alive'; readonly askedUs: number }
  | { readonly for: 'campaign' | 'load' | 'revoke' | 'clear' }
  | {
      readonly for: 'save';
      readonly work: PdWork;
      readonly leaderRevision: number;
      readonly askedUs: number;
    };

/** An event of the election that the PD member must handle. */
export type ElectionEvent =
  /** This member was elected. `saved` is the state that earlier leaders saved. */
  | { readonly type: 'elected'; readonly saved: readonly PdWork[] }
  | { readonly type: 'saved'; readonly work: PdWork; readonly revision: number }
  | { readonly type: 'lost'; readonly reason: StepDownReason };

export interface ElectionTimer extends Timer {
  readonly kind: 'pd.keep-alive' | 'pd.campaign' | 'pd.etcd-retry';
  readonly lease: number;
}

export interface ElectionOptions {
  readonly process: ProcessId;
  /** The etcd process. If it equals `process`, etcd is embedded in PD. */
  readonly etcd: ProcessId;
  /** The TTL of the leader's lease, in µs (pd.leader-lease). */
  readonly leaseUs: number;
  readonly rules: RuleSet;
}

const LEADER_KEY = '/pd/leader';
const DATA_PREFIX = '/pd/data/';
/** The delay before a broken connection to etcd, or a failed campaign, is retried. */
const ETCD_RETRY_US = 200_000;
/** A member that finds no leader key, but does not lead etcd, looks again after this long (pd: server/server.go, leaderLoop). */
const ETCD_LEADER_WAIT_US = 200_000;
const WATCH_ID = 1;

/**
 * One PD member's part in the leader election. The leader holds a key in etcd under a lease. It also saves its state in etcd, on the
 * condition that the key is still the one it created (R-TSO-SAVE-GUARDED).
 *
 *     watching ──key gone──▶ granting ──lease──▶ campaigning ──key is mine──▶ loading ──data──▶ leading
 *        ▲  ▲                                         │ somebody else's                          │
 *        │  └─────────────────────────────────────────┘                                          │
 *        └────── lease ran out, lease or key gone, resigned ─────────────────────────────────────┘
 *
 * The lease is timed from when its renewal was requested, so it expires for the member before it does in etcd.
 *
 * If etcd is embedded in PD, a member campaigns only while it also leads etcd (pd: server/server.go, leaderLoop).
 */
export class Election {
  private readonly options: ElectionOptions;
  private phase: Phase = 'watching';
  private lease = 0;
  private leaseUntil = 0;
  private leaderKeyRevision = 0;
  private leaderNow: ProcessId = '';
  private noCampaignUntilUs = 0;
  private lastId = 0;
  private pending = new Map<number, Purpose>();
  /** True if this member may campaign. Always true if etcd is a separate process. */
  private mayLeadNow: boolean;

  constructor(options: ElectionOptions) {
    this.options = options;
    this.mayLeadNow = !this.isInside;
  }

  /** True unless etcd is embedded in PD and this member does not lead it. */
  get mayLead(): boolean {
    return this.mayLeadNow;
  }

  private get isInside(): boolean {
    return this.options.etcd === this.options.process;
  }

  /** Records whether this member now leads the embedded etcd. */
  onEtcdLeaderChanged(here: boolean, ctx: ActorContext): void {
    this.mayLeadNow = here;
    if (here && this.phase === 'watching') this.readLeaderKey(ctx);
  }

  /** True if a save of the timestamp window has been pending for `timeoutUs`, so that the leader must step down. */
  failedToSave(nowUs: number, timeoutUs: number): boolean {
    for (const purpose of this.pending.values())
      if (
        purpose.for === 'save' &&
        purpose.leaderRevision === this.leaderKeyRevision &&
        purpose.work.kind === 'pd.save-window'
      )
        if (nowUs - purpose.askedUs >= timeoutUs) return true;
    return false;
  }

  /** The leader as far as this member knows, or '' if it knows none. */
  get leader(): ProcessId {
    return this.leaderNow;
  }

  get leading(): boolean {
    return this.phase === 'leading';
  }

  /** The end of the lease, in µs on this member's monotonic clock. No other member can be elected before then. */
  get leaseUntilUs(): number {
    return this.leaseUntil;
  }

  /** Returns the end of `lease` on this member's clock, or null if it is not the member's current lease. */
  endOf(lease: number): number | null {
    return lease === this.lease ? this.leaseUntil : null;
  }

  /** The etcd revision of the last election that this member won, or 0. */
  get revision(): number {
    return this.leaderKeyRevision;
  }

  start(ctx: ActorContext): void {
    this.send({ kind: 'etcd.watch', bytes: 32, watch: WATCH_ID, prefix: LEADER_KEY, startRevision: 0 }, ctx);
    this.readLeaderKey(ctx);
  }

  /**
   * Saves `work` in etcd, on the condition that the leader key is still this member's. With the rule R-TSO-SAVE-GUARDED off, the timestamp
   * window is saved unconditionally.
   */
  save(work: PdWork, bytes: number, ctx: ActorContext): void {
    const isGuarded = work.kind !== 'pd.save-window' || ruleOn(this.options.rules, 'R-TSO-SAVE-GUARDED');
    const leaderGuard: EtcdCompare = {
      target: 'create',
      key: LEADER_KEY,
      op: '=',
      revision: this.leaderKeyRevision,
    };
    const putOp = { type: 'put', key: keyOf(work), value: JSON.stringify(work), lease: 0 } as const;
    const id = this.expect({
      for: 'save',
      work,
      leaderRevision: this.leaderKeyRevision,
      askedUs: ctx.monotonicUs(),
    });
    const compares = isGuarded ? [leaderGuard] : [];
    this.send({ kind: 'etcd.txn', bytes: 64 + bytes, id, compares, success: [putOp], failure: [] }, ctx);
  }

  /** Resigns by revoking the lease, which deletes the leader key. This member then waits one lease period, so that another can win. */
  resign(ctx: ActorContext): void {
    this.noCampaignUntilUs = ctx.monotonicUs() + this.options.leaseUs;
    this.revoke(ctx);
  }

  /** Leaves the election for good, because the process shuts down. Revoking the lease lets a successor begin at once. */
  leave(ctx: ActorContext): void {
    this.noCampaignUntilUs = Infinity;
    // A leader with an embedded etcd revokes its lease when it steps down, so skip that here.
    if (this.lease !== 0 && !(this.isInside && this.leading)) this.revoke(ctx);
    if (this.leading) return;
    this.phase = 'watching';
    this.lease = 0;
  }

  /** Ends this member's leadership. Saves in flight may still be reported as completed. */
  stepDown(ctx: ActorContext): void {
    if (this.isInside) this.revoke(ctx);
    this.phase = 'watching';
    this.lease = 0;
    this.leaseUntil = 0;
    // Forget that this member was the leader. Otherwise it would redirect clients to itself until etcd names the new leader.
    if (this.leaderNow === this.options.process) this.leaderNow = '';
    for (const [id, purpose] of this.pending) if (purpose.for !== 'save') this.pending.delete(id);
    this.readLeaderKey(ctx);
  }

  receive(response: EtcdResponse, ctx: ActorContext): ElectionEvent | null {
    if (response.kind === 'etcd.watch-events') {
      for (const { type, kv } of response.events) this.leaderNow = type === 'put' ? kv.value : '';
      if (response.events.length > 0 && this.leaderNow === '') this.campaign(ctx);
      return null;
    }
    if (response.kind === 'etcd.failed') {
      this.onDisconnected(ctx);
      return null;
    }
    const purpose = this.pending.get(response.id);
    this.pending.delete(response.id);
    if (purpose === undefined) return null;
    switch (response.kind) {
      case 'etcd.range-response':
        return purpose.for === 'load' ? this.onLoaded(response.kvs) : this.onLeaderKeyRead(response.kvs, ctx);
      case 'etcd.grant-response':
        if (this.phase === 'granting' && purpose.for === 'grant')
          this.onGranted(response.lease, purpose.askedUs + response.ttlUs, ctx);
        return null;
      case 'etcd.keep-alive-response':
        if (purpose.for !== 'keep-alive' || response.lease !== this.lease) return null;
        if (response.ttlUs === 0) return { type: 'lost', reason: ['pd.lease-gone'] };
        this.leaseUntil = purpose.askedUs + response.ttlUs;
        return null;
      case 'etcd.txn-response':
        if (purpose.for === 'save') {
          const { work, leaderRevision } = purpose;
          if (response.succeeded) return { type: 'saved', work, revision: response.revision };
          ctx.sometimes('pd.save-of-former-leader-refused');
          return leaderRevision === this.leaderKeyRevision
            ? { type: 'lost', reason: ['pd.leader-key-gone'] }
            : null;
        }
        if (purpose.for === 'campaign') this.onCampaigned(response, ctx);
        return null;
      case 'etcd.revoke-response':
        return null;
      default:
        return unreachable(response);
    }
  }

  timer(timer: ElectionTimer, ctx: ActorContext): void {
    switch (timer.kind) {
      case 'pd.keep-alive':
        if (timer.lease !== this.lease || this.lease === 0) return;
        this.keepAlive(ctx);
        this.arm('pd.keep-alive', Math.floor(this.options.leaseUs / 3), ctx);
        return;
      case 'pd.campaign':
        if (this.leaderNow === '') this.campaign(ctx);
        return;
      case 'pd.etcd-retry':
        this.onReconnect(ctx);
        return;
      default:
        unreachable(timer.kind);
    }
  }

  /** Handles a broken connection to etcd. Pending requests may or may not have taken effect, and will get no response. */
  onDisconnected(ctx: ActorContext): void {
    for (const [id, purpose] of this.pending) if (purpose.for !== 'save') this.pending.delete(id);
    this.arm('pd.etcd-retry', ETCD_RETRY_US, ctx);
  }

  clone(): Election {
    const copy = new Election(this.options);
    copy.phase = this.phase;
    copy.lease = this.lease;
    copy.leaseUntil = this.leaseUntil;
    copy.leaderKeyRevision = this.leaderKeyRevision;
    copy.leaderNow = this.leaderNow;
    copy.noCampaignUntilUs = this.noCampaignUntilUs;
    copy.lastId = this.lastId;
    copy.pending = new Map(this.pending);
    copy.mayLeadNow = this.mayLeadNow;
    return copy;
  }

  private onReconnect(ctx: ActorContext): void {
    this.send({ kind: 'etcd.watch', bytes: 32, watch: WATCH_ID, prefix: LEADER_KEY, startRevision: 0 }, ctx);
    if (this.phase === 'leading') {
      this.keepAlive(ctx);
      const inDoubtRequests = [...this.pending.values()];
      this.pending.clear();
      for (const purpose of inDoubtRequests)
        if (purpose.for === 'save' && purpose.leaderRevision === this.leaderKeyRevision) {
          ctx.sometimes('pd.save-repeated');
          this.save(purpose.work, 0, ctx);
        }
      return;
    }
    this.phase = 'watching';
    this.lease = 0;
    this.readLeaderKey(ctx);
  }

  private readLeaderKey(ctx: ActorContext): void {
    const id = this.expect({ for: 'look', askedUs: ctx.monotonicUs() });
    this.send({ kind: 'etcd.range', bytes: 32, id, key: LEADER_KEY, prefix: false }, ctx);
  }

  private onLeaderKeyRead(kvs: readonly EtcdKeyValue[], ctx: ActorContext): null {
    this.leaderNow = kvs[0]?.value ?? '';
    if (this.leaderNow === '') this.campaign(ctx);
    else if (this.leaderNow === this.options.process && this.isInside) this.clearOwnKey(ctx);
    return null;
  }

  /**
   * Deletes a leader key left from this member's earlier leadership, so that no one waits for its lease (pd: pkg/member/member.go,
   * CheckLeader).
   */
  private clearOwnKey(ctx: ActorContext): void {
    if (this.phase !== 'watching') return;
    const leaderGuard: EtcdCompare = {
      target: 'value',
      key: LEADER_KEY,
      op: '=',
      value: this.options.process,
    };
    const deleteLeaderKeyOp = { type: 'delete', key: LEADER_KEY, prefix: false } as const;
    const id = this.expect({ for: 'clear' });
    this.send(
      { kind: 'etcd.txn', bytes: 64, id, compares: [leaderGuard], success: [deleteLeaderKeyOp], failure: [] },
      ctx,
    );
  }

  private campaign(ctx: ActorContext): void {
    if (this.phase !== 'watching' || this.noCampaignUntilUs === Infinity) return;
    const nowUs = ctx.monotonicUs();
    if (!this.mayLeadNow) {
      this.noCampaignUntilUs = Math.max(this.noCampaignUntilUs, nowUs + ETCD_LEADER_WAIT_US);
      return;
    }
    if (nowUs < this.noCampaignUntilUs) {
      this.arm('pd.campaign', this.noCampaignUntilUs - nowUs, ctx);
      return;
    }
    this.phase = 'granting';
    const id = this.expect({ for: 'grant', askedUs: nowUs });
    this.send({ kind: 'etcd.grant', bytes: 16, id, ttlUs: this.options.leaseUs }, ctx);
  }

  private onGranted(lease: number, untilUs: number, ctx: ActorContext): void {
    this.phase = 'campaigning';
    this.lease = lease;
    this.leaseUntil = untilUs;
    this.arm('pd.keep-alive', Math.floor(this.options.leaseUs / 3), ctx);
    const noLeaderKeyCompare: EtcdCompare = { target: 'create', key: LEADER_KEY, op: '=', revision: 0 };
    const putOp = { type: 'put', key: LEADER_KEY, value: this.options.process, lease } as const;
    const readLeaderKey = { type: 'range', key: LEADER_KEY, prefix: false } as const;
    const id = this.expect({ for: 'campaign' });
    this.send(
      {
        kind: 'etcd.txn',
        bytes: 96,
        id,
        compares: [noLeaderKeyCompare],
        success: [putOp],
        failure: [readLeaderKey],
      },
      ctx,
    );
  }

  private onCampaigned(
    response: {
      readonly succeeded: boolean;
      readonly revision: number;
      readonly ranges: readonly (readonly EtcdKeyValue[])[];
      readonly error: string;
    },
    ctx: ActorContext,
  ): void {
    if (this.phase !== 'campaigning') return;
    if (!response.succeeded || response.error !== '') {
      this.revoke(ctx);
      this.phase = 'watching';
      this.lease = 0;
      this.leaderNow = response.ranges[0]?.[0]?.value ?? '';
      if (this.leaderNow === '') this.arm('pd.campaign', ETCD_RETRY_US, ctx);
      return;
    }
    this.phase = 'loading';
    this.leaderKeyRevision = response.revision;
    this.leaderNow = this.options.process;
    const id = this.expect({ for: 'load' });
    this.send({ kind: 'etcd.range', bytes: 32, id, key: DATA_PREFIX, prefix: true }, ctx);
  }

  private onLoaded(kvs: readonly EtcdKeyValue[]): ElectionEvent | null {
    if (this.phase !== 'loading') return null;
    this.phase = 'leading';
    return { type: 'elected', saved: kvs.map((kv) => JSON.parse(kv.value) as PdWork) };
  }

  private revoke(ctx: ActorContext): void {
    this.send({ kind: 'etcd.revoke', bytes: 16, id: this.expect({ for: 'revoke' }), lease: this.lease }, ctx);
  }

  private keepAlive(ctx: ActorContext): void {
    const id = this.expect({ for: 'keep-alive', askedUs: ctx.monotonicUs() });
    this.send({ kind: 'etcd.keep-alive', bytes: 16, id, lease: this.lease }, ctx);
  }

  private arm(kind: ElectionTimer['kind'], delayUs: number, ctx: ActorContext): void {
    const timer: ElectionTimer = { kind, lease: this.lease };
    ctx.setTimer(delayUs, timer);
  }

  private expect(purpose: Purpose): number {
    this.pending.set(++this.lastId, purpose);
    return this.lastId;
  }

  private send(request: EtcdRequest, ctx: ActorContext): void {
    ctx.send(this.options.etcd, request);
  }
}

/** Returns the etcd key for a record. Ids are zero-padded, so that etcd's key order loads Regions in order of creation. */
function keyOf(work: PdWork): string {
  switch (work.kind) {
    case 'pd.save-window':
      return `${DATA_PREFIX}timestamp`;
    case 'pd.save-ids':
      return `${DATA_PREFIX}alloc-id`;
    case 'pd.save-region':
    case 'pd.save-region-removal':
      return `${DATA_PREFIX}region/${String(work.region.id).padStart(12, '0')}`;
    case 'pd.save-store':
      return `${DATA_PREFIX}store/${String(work.record.store).padStart(12, '0')}`;
    case 'pd.save-safe-point':
      return `${DATA_PREFIX}gc/${work.safePoint.service}`;
    case 'pd.save-gc-safe-point':
      return `${DATA_PREFIX}gc/safe_point`;
    case 'pd.save-schedule':
      return `${DATA_PREFIX}config`;
    default:
      return unreachable(work);
  }
}
