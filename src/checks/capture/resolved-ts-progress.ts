import { InFlightMap } from '../../base/in-flight.ts';
import { parseStoreId } from '../../model/ids.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import { rangeContains } from '../../model/region.ts';
import type { KeyRange } from '../../model/region.ts';
import type { SimTime } from '../../model/time.ts';
import { US_PER_S } from '../../model/time.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';
import { DurationInForce } from '../shared/duration-in-force.ts';
import type { RegionColumn } from '../shared/region-state-table.ts';
import { CheckLeaderDelays } from './check-leader-delays.ts';
import type { PrewriteLock } from './prewrite-locks.ts';
import { PrewriteLocks } from './prewrite-locks.ts';
import { storeName } from '../shared/store-name.ts';

const INFO = {
  id: 'resolved-ts-progress',
  title: 'The resolved ts keeps advancing',
  words:
    'The resolved ts of every subscription to a healthy Region advances at least every 4.5 seconds, plus the amount by which the store’s `cdc.min-ts-interval` exceeds 1 s and its TSO cache exceeds 3 s. Healthy means that no fault is active, the Region keeps its leader and commits writes, PD supplies timestamps, no write on its store or transaction lock in the Region is pending for more than a second, and no Region of that store needs an unresponsive store for its majority. An expired lock is resolved within the time that captures need to notice it, provided that the Region of its primary key has a leader. A subscription to a Region that has left the store is closed.',
  source: 'rfcs: text/0083-rawkv-change-data-capture.md; tikv#15567',
  noticeable: false,
  kinds: [
    'raft.applied',
    'region.updated',
    'fault.began',
    'fault.healed',
    'process.started',
    'process.crashed',
    'process.paused',
    'process.resumed',
    'tso.granted',
    'raft.role-changed',
    'region.destroyed',
    'raft.recovered',
    'raw.proposed',

    'raw.refused',
    'raft.committed',
    'cdc.subscribed',
    'cdc.initialized',
    'cdc.resolved',
    'cdc.error',
    'cdc.unsubscribed',
    'quorum.answered',
    'net.waiting',
    'net.dropped',
    'store.configured',
  ],
} as const satisfies CheckInfo;

/** TiKV's defaults: timestamps are cached 3 s ahead, and the resolved ts advances every second. Shorter settings get the same limit. */
const CACHED_AHEAD_US = 3 * US_PER_S;
const INTERVAL_US = US_PER_S;
/** The longest that the resolved ts of a healthy Region may stall with those defaults, with half a second for messages. */
const STALL_LIMIT_US = CACHED_AHEAD_US + INTERVAL_US + US_PER_S / 2;
/**
 * A pending write on a store, a lock in a Region, or silence from PD counts as the cause of a stalled resolved ts once it has lasted longer
 * than this. How long such a lock lasts is checked separately.
 */
const BLOCKER_AGE_MIN_US = US_PER_S;

interface Subscription {
  readonly store: StoreId;
  readonly region: RegionId;
  readonly requestId: number;
  /** When the subscription's scan ended or its resolved ts last rose; null during the scan. A capture measures a stall from this time. */
  readonly risen: SimTime | null;
  /** When the subscription's resolved ts began to stall. Like `risen`, but also reset each time that the check judges a stall. */
  readonly since: SimTime | null;
}

class ResolvedTsProgress extends CheckBase {
  private subscriptions = new Map<string, Subscription>();
  private faults = 0;
  /**
   * When the last fault or other disturbance of the whole system ended. `storeCalmSince` has that time for each store, and `leaders` for
   * each Region.
   */
  private calmSince: SimTime = 0;
  private storeCalmSince = new Map<StoreId, SimTime>();
  private readonly leaders: RegionColumn<{ readonly store: StoreId; readonly since: SimTime }>;
  private down: readonly (StoreId | null)[] = [];
  /** The ids of the Regions seen so far. Clones share the list, so it is replaced and never mutated. */
  private regions: readonly RegionId[] = [];
  private grantedAt = new Map<StoreId, SimTime>();
  /**
   * When PD last granted a timestamp to a client. It proves that PD responds even if a store has no timestamp cache, and so asks PD only
   * once per resolved-ts round.
   */
  private clientGrantedAt: SimTime = -Infinity;
  /** When the upstream PD last granted a timestamp to anybody. `pdBackAt` is when it last did so after a silence. */
  private anyGrantedAt: SimTime = 0;
  private pdBackAt: SimTime = 0;
  /** When each upstream RawKV write was proposed that its store has not applied yet: by store, then by log entry, oldest first. */
  private inFlight = new Map<StoreId, InFlightMap<number, SimTime>>();
  /** Subscriptions whose Region has left the store, and since when. */
  private orphans = new Map<string, SimTime>();
  private locks = new PrewriteLocks('upstream');
  /**
   * The locks in the downstream cluster, where a dead sink may have left some. They explain a stalled resolved ts when the undo tool
   * subscribes there, and are never reported.
   */
  private downstreamLocks = new PrewriteLocks('recovery');
  private downstreamStores: readonly StoreId[] = [];
  private silent: CheckLeaderDelays;
  private intervals: DurationInForce;
  /** The expired locks that were already reported for holding back a resolved ts, keyed by start ts and key. */
  private reported = new Set<string>();
  /** The newest key range of each Region. */
  private readonly ranges: RegionColumn<KeyRange & { readonly version: number }>;

  constructor(private readonly shared: SharedCheckState) {
    super(INFO, shared.txns);
    this.leaders = shared.rows.byRegion(`${INFO.id} leaders`);
    this.ranges = shared.rows.byRegion(`${INFO.id} ranges`);
    this.silent = new CheckLeaderDelays(shared.rows);
    this.intervals = new DurationInForce(shared.resolvedTsTimes.intervalUs);
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    this.locks.observe(record, this.shared.txns);
    this.downstreamLocks.observe(record, this.shared.txns);
    const event = record.event;
    const { at } = record;
    switch (event.kind) {
      case 'fault.began':
        this.faults++;
        return;
      case 'fault.healed':
        this.faults--;
        this.calmSince = at;
        return;
      case 'process.started':
      case 'process.crashed':
      case 'process.paused':
      case 'process.resumed':
        this.onProcess(event, at);
        return;
      case 'tso.granted':
        this.onGranted(event, at);
        return;
      case 'raft.role-changed':
        if (event.role === 'leader') this.leaders.set(event.region, { store: event.store, since: at });
        else this.depose(event);
        return;
      case 'store.configured':
        if (event.name === 'cdc.min-ts-interval') this.intervals = this.intervals.withChange(event, at);
        return;
      case 'quorum.answered':
        this.silent.onAnswer(event);
        return;
      case 'net.waiting':
      case 'net.dropped':
        this.silent.onUndelivered(event, at);
        return;
      case 'region.updated': {
        this.silent.onRegion(event);
        if (this.ranges.get(event.region) === undefined) this.regions = [...this.regions, event.region];
        const leader = this.leaders.get(event.region);
        if (leader !== undefined) this.leaders.set(event.region, { ...leader, since: at });
        if (event.version >= (this.ranges.get(event.region)?.version ?? 0)) {
          const { startKey, endKey, version } = event;
          this.ranges.set(event.region, { startKey, endKey, version });
        }
        return;
      }
      case 'region.destroyed':
        this.silent.onDestroyed(event);
        for (const [name, each] of this.subscriptions)
          if (each.store === event.store && each.region === event.region) this.orphans.set(name, at);
        return;
      case 'raft.recovered':
        this.depose(event);
        this.inFlight.delete(event.store);
        return;
      case 'raw.proposed':
        if (event.cluster === 'upstream') {
          let inFlightWrites = this.inFlight.get(event.store);
          if (inFlightWrites === undefined)
            this.inFlight.set(event.store, (inFlightWrites = new InFlightMap<number, SimTime>()));
          inFlightWrites.set(entryOf(event.region, event.index), at);
        }
        return;
      case 'raw.refused':
        // PD may answer and still grant fewer timestamps than the writes use. The resolved-ts rounds then find the cache empty too, which
        // excuses a stall.
        if (event.error === 'TsoBatchUsedUp') this.storeCalmSince.set(event.store, at);
        return;
      case 'raft.applied':
        this.onApplied(event, at);
        return;
      case 'raft.committed':
        this.judgeOrphans(record, report);
        if (this.leaders.get(event.region)?.store === event.store) this.judge(event, record, report);
        return;
      case 'cdc.subscribed': {
        const { store, region, requestId } = event;
        this.subscriptions.set(nameOf(event), { store, region, requestId, risen: null, since: null });
        return;
      }
      case 'cdc.initialized': {
        const name = nameOf(event);
        const subscription = this.subscriptions.get(name);
        if (subscription !== undefined)
          this.subscriptions.set(name, { ...subscription, risen: at, since: at });
        return;
      }
      case 'cdc.resolved':
        this.onResolved(event, record, report);
        return;
      case 'cdc.error':
      case 'cdc.unsubscribed':
        this.end(nameOf(event));
        return;
    }
  }

  clone(shared: SharedCheckState): ResolvedTsProgress {
    const copy = new ResolvedTsProgress(shared);
    copy.evaluations = this.evaluations;
    copy.subscriptions = new Map(this.subscriptions);
    copy.faults = this.faults;
    copy.down = this.down;
    copy.regions = this.regions;
    copy.calmSince = this.calmSince;
    copy.storeCalmSince = new Map(this.storeCalmSince);
    copy.grantedAt = new Map(this.grantedAt);
    copy.clientGrantedAt = this.clientGrantedAt;
    copy.anyGrantedAt = this.anyGrantedAt;
    copy.pdBackAt = this.pdBackAt;
    for (const [store, list] of this.inFlight) copy.inFlight.set(store, new InFlightMap(list));
    copy.orphans = new Map(this.orphans);
    copy.locks = this.locks.clone();
    copy.downstreamLocks = this.downstreamLocks.clone();
    copy.downstreamStores = this.downstreamStores;
    copy.silent = this.silent.clone(shared.rows);
    copy.intervals = this.intervals;
    copy.reported = new Set(this.reported);
    return copy;
  }

  private onGranted({ to, cluster }: EventOf<'tso.granted'>, at: SimTime): void {
    if (cluster === 'upstream') {
      if (at - this.anyGrantedAt > BLOCKER_AGE_MIN_US) this.pdBackAt = at;
      this.anyGrantedAt = at;
      if (to.startsWith('client-')) this.clientGrantedAt = at;
    }
    const store = storeOf(to);
    if (store === null) return;
    if (cluster !== 'upstream' && !this.downstreamStores.includes(store))
      this.downstreamStores = [...this.downstreamStores, store];
    if (this.seeksPd(store)) this.storeCalmSince.set(store, at);
    this.grantedAt.set(store, at);
  }

  /** True if the store has got no timestamp since PD came back. Clients may find the new PD leader, and commit, before the store does. */
  private seeksPd(store: StoreId): boolean {
    return (this.grantedAt.get(store) ?? 0) < this.pdBackAt;
  }

  private onApplied(event: EventOf<'raft.applied'>, at: SimTime): void {
    const inFlightWrites = this.inFlight.get(event.store);
    if (inFlightWrites === undefined || inFlightWrites.size === 0) return;
    this.noticeSlowWrites(event.store, inFlightWrites, at);
    for (let i = 0; i < event.terms.length; i++) inFlightWrites.delete(entryOf(event.region, event.from + i));
  }

  private noticeSlowWrites(store: StoreId, list: InFlightMap<number, SimTime>, at: SimTime): void {
    for (const oldest of list.values()) {
      if (at - oldest > BLOCKER_AGE_MIN_US) this.storeCalmSince.set(store, at);
      return;
    }
  }

  private onResolved(event: EventOf<'cdc.resolved'>, record: TraceRecord, report: ReportViolation): void {
    const { store, regions, requestIds } = event;
    for (let i = 0; i < regions.length; i++) {
      const name = nameOf({ store, region: regions[i] as RegionId, requestId: requestIds[i] as number });
      const subscription = this.subscriptions.get(name);
      if (subscription === undefined) continue;
      this.evaluations++;
      this.subscriptions.set(name, { ...subscription, risen: record.at, since: record.at });
    }
    this.judgeOrphans(record, report);
  }

  private judgeOrphans(record: TraceRecord, report: ReportViolation): void {
    for (const [name, since] of this.orphans) {
      const subscription = this.subscriptions.get(name);
      if (subscription === undefined || !this.isCalm(subscription.store, since, record.at)) continue;
      this.orphans.delete(name);
      const { region, store, requestId } = subscription;
      const statement = [
        'resolved-ts-progress.never-told',
        region,
        store,
        record.at - since,
        requestId,
      ] as const;
      report(this.violation(record, region, store, statement));
    }
  }

  /** Called when a leader commits an entry. A quorum evidently answers that leader, so its resolved ts must rise too. */
  private judge(
    { region, store }: { readonly region: RegionId; readonly store: StoreId },
    record: TraceRecord,
    report: ReportViolation,
  ): void {
    const { at } = record;
    this.noticeSlowWrites(store, this.inFlight.get(store) ?? NO_WRITES, at);
    const grantedAt = Math.max(this.grantedAt.get(store) ?? -Infinity, this.clientGrantedAt);
    if (at - grantedAt > BLOCKER_AGE_MIN_US || this.seeksPd(store)) this.storeCalmSince.set(store, at);
    const leader = this.leaders.get(region);
    if (this.subscriptions.size === 0 || leader === undefined || !this.isCalm(store, leader.since, at))
      return;
    const isUpstream = !this.downstreamStores.includes(store);
    const lock = this.oldestLockOf(region, isUpstream);
    const hasOldLock = lock !== null && at - lock.since > BLOCKER_AGE_MIN_US;
    for (const [name, each] of this.subscriptions) {
      if (each.store !== store || each.region !== region || each.since === null) continue;
      this.evaluations++;
      if (
        !hasOldLock &&
        !this.isCalm(store, each.since, at, STALL_LIMIT_US + this.extraUs(store, each.since))
      )
        continue;
      this.subscriptions.set(name, { ...each, since: at });
      if (hasOldLock) {
        if (isUpstream) this.judgeLock(lock, each, Math.max(leader.since, each.risen ?? at), record, report);
        continue;
      }
      // Excuse the stall if a CheckLeader round may be waiting for its timeout. Such a round may have begun just before the last resolved
      // ts was published.
      if (this.silent.delayRoundOf(store, each.since - BLOCKER_AGE_MIN_US, this.regions)) continue;
      const statement = ['resolved-ts-progress.stands-still', region, store, at - each.since] as const;
      report(this.violation(record, region, store, statement));
    }
  }

  /** Returns the extra time, beyond the default limit, that a store's settings allow a resolved-ts stall that began at `since` to last. */
  private extraUs(store: StoreId, since: SimTime): number {
    return (
      Math.max(0, this.intervals.longestSince(since, store) - INTERVAL_US) +
      Math.max(0, this.shared.resolvedTsTimes.cachedAheadUs - CACHED_AHEAD_US)
    );
  }

  private oldestLockOf(region: RegionId, isUpstream: boolean): PrewriteLock | null {
    const range = this.ranges.get(region);
    return range === undefined ? null : (isUpstream ? this.locks : this.downstreamLocks).oldestIn(range);
  }

  /**
   * Reports a lock that holds back a resolved ts for too long. It may do so while its client could still return, plus the time that a
   * capture needs to detect that the client is gone.
   */
  private judgeLock(
    lock: PrewriteLock,
    { store, region }: Subscription,
    since: SimTime,
    record: TraceRecord,
    report: ReportViolation,
  ): void {
    const { at } = record;
    const name = `${lock.startTs} ${lock.key}`;
    if (this.reported.has(name)) return;
    if (
      !this.isCalm(
        store,
        Math.max(since, lock.until),
        at,
        this.shared.watchdogUs + this.extraUs(store, since),
      )
    )
      return;
    // Only the Region of the lock's primary key can decide the transaction, so that Region must have had a leader for long enough.
    if (at - this.ledSince(lock.primary) <= this.shared.watchdogUs) return;
    this.reported.add(name);
    const lockDetails = [region, lock.startTs, lock.key, store, at - lock.until] as const;
    report(this.violation(record, region, store, ['resolved-ts-progress.dead-lock', ...lockDetails]));
  }

  private onProcess(
    { kind, process }: EventOf<'process.started' | 'process.crashed' | 'process.paused' | 'process.resumed'>,
    at: SimTime,
  ): void {
    this.calmSince = at;
    this.silent.onProcess(storeName(process), kind === 'process.paused');
    const store = storeOf(process);
    const otherDownStores = this.down.filter((each) => each !== store);
    this.down =
      kind === 'process.crashed' || kind === 'process.paused' ? [...otherDownStores, store] : otherDownStores;
    if (kind !== 'process.crashed') return;
    // A crashed store's connections break, which notifies every subscriber. The store may come back without a single peer.
    for (const [name, each] of [...this.subscriptions]) if (each.store === store) this.end(name);
  }

  private depose({ region, store }: { readonly region: RegionId; readonly store: StoreId }): void {
    if (this.leaders.get(region)?.store === store) this.leaders.delete(region);
  }

  /**
   * Returns the time since which the key's Region has had the same leader and has not been updated. Infinity if it has no leader, or the
   * leader's store is down or paused.
   */
  private ledSince(key: string): SimTime {
    const encodedKey = encodeRawKey(key);
    let holder: RegionId = 0;
    let version = -1;
    for (const region of this.regions) {
      const range = this.ranges.get(region);
      if (range !== undefined && range.version > version && rangeContains(range, encodedKey))
        [holder, version] = [region, range.version];
    }
    const leader = this.leaders.get(holder);
    return leader === undefined || this.down.includes(leader.store) ? Infinity : leader.since;
  }

  /** True if nothing has disturbed the store for longer than `boundUs`, counted from `since` at the earliest. */
  private isCalm(store: StoreId, since: SimTime, at: SimTime, boundUs = STALL_LIMIT_US): boolean {
    if (this.faults > 0) return false;
    const storeCalm = this.storeCalmSince.get(store) ?? 0;
    const countedSince = Math.max(since, this.calmSince, storeCalm);
    return at - countedSince > boundUs;
  }

  private end(name: string): void {
    this.subscriptions.delete(name);
    this.orphans.delete(name);
  }
}

const NO_WRITES = new InFlightMap<number, SimTime>();

function nameOf(event: {
  readonly store: StoreId;
  readonly region: RegionId;
  readonly requestId: number;
}): string {
  return `${event.store}/${event.region}/${event.requestId}`;
}

/** Packs a Region id and a log index into one number. */
function entryOf(region: RegionId, index: number): number {
  return index * 0x100000 + region;
}

function storeOf(process: string): StoreId | null {
  const name = storeName(process);
  return name.startsWith('store-') ? parseStoreId(name.slice('store-'.length)) : null;
}

export const resolvedTsProgressCheck: CheckSpec = {
  ...INFO,
  create: (shared) => new ResolvedTsProgress(shared),
};
