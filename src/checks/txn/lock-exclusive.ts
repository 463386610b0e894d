import type { RegionId, StoreId } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import { rangeContains } from '../../model/region.ts';
import type { KeyRange } from '../../model/region.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';
import { RangeMap } from '../shared/range-map.ts';
import type { RegionColumn } from '../shared/region-state-table.ts';
import { storeName } from '../shared/store-name.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';

const INFO = {
  id: 'lock-exclusive',
  title: 'A pessimistic lock keeps other writers out',
  words:
    'While a transaction holds a pessimistic lock on a key, no other transaction locks or writes that key. A lock may be lost only if it was not yet in a committed Raft entry when the leader changed, and the change was not a leader transfer.',
  source: 'tikv: components/raftstore/src/store/txn_ext.rs',
  noticeable: true,
  only: 'pessimistic transactions',
  kinds: [
    'txn.locked',
    'txn.unlocked',
    'txn.lock-proposed',
    'txn.prewrite-proposed',
    'txn.commit-proposed',
    'txn.rollback-proposed',
    'raft.role-changed',
    'raft.transfer-started',
    'region.updated',
    'process.crashed',
    'recovery.began',
  ],
} as const satisfies CheckInfo;

/** A pessimistic lock, tracked until a command begins to remove or replace it. Immutable. */
interface Held {
  readonly startTs: Ts;
  /** The store that is currently responsible for remembering this pessimistic lock. */
  readonly store: StoreId;
  readonly region: RegionId;
  readonly kept: 'memory' | 'proposed' | 'committed';
  /** The store to which the leader that holds this lock is transferring its leadership; 0 for none. */
  readonly transferee: StoreId;
}

interface Known extends KeyRange {
  readonly version: number;
  /** The store that was last elected leader of the Region; 0 before the first election. */
  readonly leader: StoreId;
}

type Claim = EventOf<'txn.locked' | 'txn.prewrite-proposed' | 'txn.commit-proposed'>;

class LockExclusive extends CheckBase {
  /** The held pessimistic locks, by user key. Both clusters have the same keys, and only the upstream one is checked. */
  private heldLocks = new Map<string, Held>();
  /** The store of the newest leader for each key. Locks and writes by a deposed leader are ignored. */
  private leaders = new RangeMap<StoreId>();
  private readonly regions: RegionColumn<Known>;

  constructor(private readonly shared: SharedCheckState) {
    super(INFO, shared.txns);
    this.regions = shared.rows.byRegion(INFO.id);
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    this.shared.txns.observe(record, (step) => {
      if (step.kind === 'txn.lock-proposed') this.advance(step, 'proposed', 'committed');
    });
    const { event } = record;
    switch (event.kind) {
      case 'txn.locked':
        this.onLocked(event, record, report);
        return;
      case 'txn.lock-proposed':
        this.advance(event, 'memory', 'proposed');
        return;
      case 'txn.prewrite-proposed':
      case 'txn.commit-proposed':
        if (this.heldLocks.size === 0) return;
        this.judge(event, record, report);
        this.release(event);
        return;
      case 'txn.unlocked':
      case 'txn.rollback-proposed':
        this.release(event);
        return;
      case 'region.updated':
        if (event.cluster === 'upstream') this.onRegion(event);
        return;
      case 'raft.role-changed':
        if (event.role === 'leader') this.onElected(event);
        else if (this.regions.get(event.region)?.leader === event.store)
          this.excuse(
            ({ store, region, transferee }) =>
              store === event.store && region === event.region && transferee === 0,
          );
        return;
      case 'raft.transfer-started':
        for (const [key, lock] of this.heldLocks)
          if (lock.store === event.store && this.isIn(key, event.region))
            this.heldLocks.set(key, { ...lock, transferee: event.to });
        return;
      case 'process.crashed':
        this.excuse(({ store }) => `store-${store}` === storeName(event.process));
        return;
      case 'recovery.began':
        this.heldLocks.clear();
        return;
    }
  }

  clone(shared: SharedCheckState): LockExclusive {
    const copy = new LockExclusive(shared);
    copy.evaluations = this.evaluations;
    copy.heldLocks = new Map(this.heldLocks);
    copy.leaders = this.leaders.clone();
    return copy;
  }

  private onLocked(event: EventOf<'txn.locked'>, record: TraceRecord, report: ReportViolation): void {
    const { key, startTs, store, region } = event;
    if (!this.leads(event)) return;
    this.evaluations++;
    this.judge(event, record, report);
    this.heldLocks.set(key, {
      startTs,
      store,
      region,
      kept: event.kept === 'log' ? 'proposed' : 'memory',
      transferee: 0,
    });
  }

  private judge(claim: Claim, record: TraceRecord, report: ReportViolation): void {
    const { key, startTs, store, region } = claim;
    const lock = this.heldLocks.get(key);
    if (lock === undefined || lock.startTs === startTs || !this.leads(claim)) return;
    this.heldLocks.delete(key);
    report(
      this.violation(record, region, store, ['lock-exclusive.taken', store, key, startTs, lock.startTs]),
    );
  }

  private leads({ key, store }: Claim): boolean {
    return this.leaders.get(encodeRawKey(key)) === store;
  }

  private release({ key, startTs }: { readonly key: string; readonly startTs: Ts }): void {
    if (this.heldLocks.get(key)?.startTs === startTs) this.heldLocks.delete(key);
  }

  private advance(
    { key, startTs }: EventOf<'txn.lock-proposed'>,
    from: Held['kept'],
    kept: Held['kept'],
  ): void {
    const lock = this.heldLocks.get(key);
    if (lock?.startTs === startTs && lock.kept === from) this.heldLocks.set(key, { ...lock, kept });
  }

  private excuse(isLost: (lock: Held) => boolean): void {
    for (const [key, lock] of this.heldLocks)
      if (lock.kept !== 'committed' && isLost(lock)) this.heldLocks.delete(key);
  }

  private onRegion({ region, startKey, endKey, version, reason }: EventOf<'region.updated'>): void {
    const { leader = 0, version: knownVersion = -1 } = this.regions.get(region) ?? {};
    if (version <= knownVersion) return;
    this.regions.set(region, { startKey, endKey, version, leader });
    if (reason === 'commit-merge') this.leaders.raise(startKey, endKey, leader, () => true);
  }

  private onElected({ region, store }: EventOf<'raft.role-changed'>): void {
    const knownRegion = this.regions.get(region);
    if (knownRegion === undefined) return;
    this.regions.set(region, { ...knownRegion, leader: store });
    this.leaders.raise(knownRegion.startKey, knownRegion.endKey, store, () => true);
    for (const [key, lock] of this.heldLocks) {
      if (!this.isIn(key, region)) continue;
      // The first leader of a Region created by a split inherits the in-memory locks of its own store.
      const isLockKept =
        lock.kept === 'committed' || store === (knownRegion.leader === 0 ? lock.store : lock.transferee);
      if (isLockKept) this.heldLocks.set(key, { ...lock, store, region, transferee: 0 });
      else this.heldLocks.delete(key);
    }
  }

  private isIn(key: string, region: RegionId): boolean {
    const knownRegion = this.regions.get(region);
    return knownRegion !== undefined && rangeContains(knownRegion, encodeRawKey(key));
  }
}

export const lockExclusiveCheck: CheckSpec = { ...INFO, create: (shared) => new LockExclusive(shared) };
