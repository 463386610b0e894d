import { must } from '../../base/assert.ts';
import { ruleOn } from '../../model/config.ts';
import type { ClientConfig } from '../../model/config.ts';
import type { ProcessId, RegionId } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import type { Region } from '../../model/region.ts';
import { US_PER_MS } from '../../model/time.ts';
import { composeTs, minTs, physicalMs, TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import type { Message } from '../../sim/actor.ts';
import type { KvScanLock, KvScanLockResponse, LockInfo, TxnResponse, Unrouted } from '../tikv/msg.ts';
import type { Answer, Call } from '../tikv-client/call.ts';
import type { Caller, ClientHost } from '../tikv-client/caller.ts';
import { TikvClient } from '../tikv-client/client.ts';
import type { ClientTimer } from '../tikv-client/client.ts';
import { beginResolution, onSecondary, onStatus, onKeyResolved } from '../tikv-client/txn/lock-resolution.ts';
import type { LockResolution, Step } from '../tikv-client/txn/lock-resolution.ts';
import type { KvBody } from '../tikv-client/txn/send.ts';
import { callId, setTimer } from './capture-context.ts';
import type { CaptureContext } from './capture-context.ts';
import type { Subscription } from './subscription.ts';

export const R_RESOLVE_STUCK_LOCKS = 'R-RESOLVE-STUCK-LOCKS';

const REQUEST_BYTES = 64;

/** The `Caller.index` that identifies this resolver's timestamp requests to PD. Its requests to stores have higher indexes. */
const TSO_CALLER_INDEX = 0;
const TSO_REQUEST: ResolverRequest = {
  index: TSO_CALLER_INDEX,
  request: 0,
  deadlineUs: Infinity,
  undetermined: false,
  calls: [],
  scan: null,
  startTs: TS_ZERO,
};

/** A scan of a Region for the locks of transactions with a start ts up to `upTo`. `nowTs` is PD's time when the scan began. */
interface Scan {
  readonly region: Region;
  readonly upTo: Ts;
  readonly nowTs: Ts;
}

/** A pending request, for a Region's locks or about one transaction. It has no deadline. */
interface ResolverRequest extends Caller {
  /** The lock scan that the request belongs to, or null if the request is about a transaction. */
  readonly scan: Scan | null;
  readonly startTs: Ts;
}

/** The progress in resolving one transaction's locks, and PD's time when they were found. */
interface ResolvingTxn {
  readonly resolution: LockResolution;
  readonly nowTs: Ts;
}

/**
 * Resolves the locks that keep a Region's resolved ts from advancing (tiflow: pkg/txnutil/lock_resolver.go). A client may have died while
 * holding locks, and readers clean up only the keys that they read. The locks of live transactions are left alone.
 *
 *   a Region:       rising ──not risen for resolveLockLagUs──▶ time asked of PD ──▶ locks scanned
 *                     ▲                                            ▲ after resolveLockIntervalUs │ one transaction each
 *                     └── rises ──────────────────── stands still ─┴────────────────────────────┘
 *
 *   a transaction:  status ─┬─ alive, or its primary is not there yet ────────────▶ left alone
 *                           ├─ committed, or rolled back after its TTL ──▶ resolving ──all keys resolved──▶ done
 *                           └─ async commit whose TTL has expired ─▶ secondaries ─▶ resolving
 */
export class LockResolver {
  private tikv: TikvClient | null = null;
  private requests = new Map<number, ResolverRequest>();
  private lastRequest = 0;
  /** The time at which each Region's last lock scan began. */
  private scannedAtUs = new Map<RegionId, number>();
  /** The Regions whose locks are being scanned now. */
  private scanning = new Set<RegionId>();
  private askedTime = false;
  /** The transactions whose locks are being resolved, by start ts. */
  private resolutions = new Map<Ts, ResolvingTxn>();

  /** Sets the timer for the next check, which runs every `resolveLockTickUs`. */
  start(context: CaptureContext): void {
    setTimer(context, context.env.config.ticdc.resolveLockTickUs, 'ticdc.resolve-locks');
  }

  tick(subscriptions: Iterable<Subscription>, context: CaptureContext): void {
    this.start(context);
    if (!ruleOn(context.env.rules, R_RESOLVE_STUCK_LOCKS)) return;
    const host = this.host(subscriptions, context);
    this.tikv?.sweep(host, context.ctx);
    if (this.askedTime || this.stuck(subscriptions, context).length === 0) return;
    this.askedTime = true;
    this.tikv ??= new TikvClient(context.env.upstreamPdMembers, context.env.config.client);
    this.tikv.askTs(TSO_CALLER_INDEX, host, context.ctx);
  }

  /** Handles a response from a store or PD. Returns false if the message is not for this resolver. */
  receive(
    from: ProcessId,
    message: Message,
    subscriptions: Iterable<Subscription>,
    context: CaptureContext,
  ): boolean {
    return this.tikv?.receive(from, message, this.host(subscriptions, context), context.ctx) ?? false;
  }

  timer(due: object, subscriptions: Iterable<Subscription>, context: CaptureContext): void {
    this.tikv?.timer(due as ClientTimer, this.host(subscriptions, context), context.ctx);
  }

  disconnected(peer: ProcessId, subscriptions: Iterable<Subscription>, context: CaptureContext): void {
    this.tikv?.disconnected(peer, this.host(subscriptions, context), context.ctx);
  }

  clone(): LockResolver {
    const copy = new LockResolver();
    copy.tikv = this.tikv?.clone() ?? null;
    for (const [index, pendingRequest] of this.requests)
      copy.requests.set(index, { ...pendingRequest, calls: pendingRequest.calls.slice() });
    copy.lastRequest = this.lastRequest;
    copy.scannedAtUs = new Map(this.scannedAtUs);
    copy.scanning = new Set(this.scanning);
    copy.askedTime = this.askedTime;
    copy.resolutions = new Map(this.resolutions);
    return copy;
  }

  pendingRequest(index: number): ResolverRequest {
    return index === TSO_CALLER_INDEX ? TSO_REQUEST : must(this.requests.get(index), 'question');
  }

  /**
   * Handles a timestamp from PD by scanning for locks in the Regions whose resolved ts is stuck. Locks far above the resolved ts do not
   * hold it back, and are skipped (tiflow: cdc/puller/multiplexing_puller.go).
   */
  onTime(nowTs: Ts, subscriptions: Iterable<Subscription>, context: CaptureContext): void {
    this.askedTime = false;
    const lagMs = Math.floor(context.env.config.ticdc.resolveLockLagUs / US_PER_MS);
    for (const { task, published } of this.stuck(subscriptions, context)) {
      const { region } = task;
      const upTo = minTs(nowTs, composeTs(physicalMs(published) + lagMs, 0));
      this.scannedAtUs.set(region.id, context.ctx.monotonicUs());
      this.scanning.add(region.id);
      this.scan({ region, upTo, nowTs }, '', context);
    }
  }

  onAnswer(index: number, message: TxnResponse, context: CaptureContext): void {
    const { scan, startTs } = this.pendingRequest(index);
    this.requests.delete(index);
    if (message.kind === 'kv.scan-lock-response') {
      if (scan !== null) this.onLocks(scan, message, context);
      return;
    }
    const existingResolution = this.resolutions.get(startTs);
    if (existingResolution === undefined) return;
    const { resolution, nowTs } = existingResolution;
    if (message.kind === 'kv.check-txn-status-response') {
      const step = resolution.phase === 'status' ? onStatus(resolution, message, nowTs) : null;
      if (step !== null) this.take(step, nowTs, context);
      else if (resolution.phase === 'status') this.resolutions.delete(startTs);
    } else if (message.kind === 'kv.check-secondary-locks-response') {
      if (resolution.phase === 'secondaries') this.take(onSecondary(resolution, message), nowTs, context);
    } else if (message.kind === 'kv.resolve-lock-response') {
      const updatedResolution = onKeyResolved(resolution);
      if (updatedResolution.pendingResponses === 0) this.resolutions.delete(startTs);
      else this.resolutions.set(startTs, { resolution: updatedResolution, nowTs });
    }
  }

  /** Returns one subscription for each Region whose resolved ts is stuck and that is due for a lock scan. */
  private stuck(subscriptions: Iterable<Subscription>, context: CaptureContext): readonly Subscription[] {
    const { resolveLockLagUs, resolveLockIntervalUs } = context.env.config.ticdc;
    const nowUs = context.ctx.monotonicUs();
    const dueSubscriptions = new Map<RegionId, Subscription>();
    for (const subscription of subscriptions) {
      const { initialized, advancedAtUs, task } = subscription;
      if (!initialized || nowUs - advancedAtUs < resolveLockLagUs) continue;
      const { region } = task;
      const isDue = nowUs - (this.scannedAtUs.get(region.id) ?? -Infinity) >= resolveLockIntervalUs;
      if (isDue && !this.scanning.has(region.id)) dueSubscriptions.set(region.id, subscription);
    }
    return [...dueSubscriptions.values()];
  }

  private scan(scan: Scan, startKey: string, context: CaptureContext): void {
    const encodedKey = startKey === '' ? scan.region.startKey : encodeRawKey(startKey);
    const limit = context.ctx.limit('ticdc.lock-page');
    const body = { kind: 'kv.scan-lock', startKey, ts: scan.upTo, limit } as const;
    this.ask(encodedKey, body, { scan, startTs: TS_ZERO }, context);
  }

  private onLocks(scan: Scan, { locks, keyError }: KvScanLockResponse, context: CaptureContext): void {
    const { capture } = context.env;
    const { region, nowTs } = scan;
    const eventFields = { capture, region: region.id, ts: scan.upTo, locks: locks.length };
    if (keyError === null) context.ctx.trace({ kind: 'puller.locks-scanned', ...eventFields });
    for (const lock of locks) this.onLock(lock, nowTs, context);
    const last = context.ctx.reaches('ticdc.lock-page', locks.length, region.id) ? locks.at(-1) : undefined;
    // A lock that is still being written makes the scan fail. The next scan will find that lock.
    if (last === undefined) this.scanning.delete(region.id);
    else this.scan(scan, last.key, context);
  }

  private onLock(lock: LockInfo, nowTs: Ts, context: CaptureContext): void {
    const existingResolution = this.resolutions.get(lock.startTs);
    if (existingResolution === undefined) {
      this.take(beginResolution(lock, TS_ZERO, nowTs), nowTs, context);
      return;
    }
    const { resolution } = existingResolution;
    // If the transaction is already being resolved without this key, a later scan finds the lock again.
    if (resolution.phase === 'resolving' || resolution.keys.includes(lock.key)) return;
    const keys = [...resolution.keys, lock.key];
    this.resolutions.set(lock.startTs, { ...existingResolution, resolution: { ...resolution, keys } });
  }

  /** Records the next step of resolving a transaction, and sends that step's requests. */
  private take({ resolution, requests }: Step, nowTs: Ts, context: CaptureContext): void {
    const { phase, commitTs, lock } = resolution;
    const { startTs } = lock;
    const { capture } = context.env;
    context.ctx.sometimes('ticdc.stuck-lock-resolved', phase === 'resolving');
    this.resolutions.set(startTs, { resolution, nowTs });
    for (const { key, body } of requests) {
      if (phase === 'resolving')
        context.ctx.trace({ kind: 'puller.lock-resolved', capture, key, lockTs: startTs, commitTs });
      this.ask(encodeRawKey(key), body, { scan: null, startTs }, context);
    }
  }

  private ask(
    encodedKey: string,
    body: Unrouted<KvScanLock> | KvBody,
    about: Pick<ResolverRequest, 'scan' | 'startTs'>,
    context: CaptureContext,
  ): void {
    const index = ++this.lastRequest;
    const request = context.ids.next();
    const pendingRequest = { index, request, deadlineUs: Infinity, undetermined: false, calls: [], ...about };
    this.requests.set(index, pendingRequest);
    const spec = {
      encodedKey,
      body: { bytes: REQUEST_BYTES, ...body },
      readOnly: true,
      tag: 0,
      pinned: 0,
    } as const;
    must(this.tikv, 'client').call(pendingRequest, spec, this.host([], context), context.ctx);
  }

  private host(subscriptions: Iterable<Subscription>, context: CaptureContext): ResolverHost {
    return new ResolverHost(this, subscriptions, context);
  }
}

class ResolverHost implements ClientHost {
  constructor(
    private readonly resolver: LockResolver,
    private readonly subscriptions: Iterable<Subscription>,
    private readonly context: CaptureContext,
  ) {}

  get process(): ProcessId {
    return this.context.env.process;
  }

  get client(): ClientConfig {
    return this.context.env.config.client;
  }

  nextId(): number {
    return callId(this.context);
  }

  callerOf(index: number): Caller {
    return this.resolver.pendingRequest(index);
  }

  isNonIdempotent(): boolean {
    return false;
  }

  onAnswered(call: Call, answer: Answer): void {
    this.resolver.onAnswer(call.caller, answer as Answer & TxnResponse, this.context);
  }

  onTs(_caller: number, ts: Ts): void {
    this.resolver.onTime(ts, this.subscriptions, this.context);
  }

  wake(us: number, due: object): void {
    setTimer(this.context, us, 'ticdc.lock-resolver', '', 0, due);
  }

  // These callbacks of the TiKV client are unused: the resolver's requests have no deadline and one key each, and it traces only their
  // results, not their attempts.
  onGaveUp(): void {}
  onSpansRegions(): void {}
  onNoTs(): void {}
  onRetry(): void {}
}
