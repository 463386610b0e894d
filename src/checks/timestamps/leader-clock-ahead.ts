import { encodeRawKey } from '../../model/key.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import { intersectKeyRanges, type KeyRange, rangeContains } from '../../model/region.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';
import { CopyOnWriteNumbers } from '../shared/copy-on-write.ts';
import type { AppliedWriteTracker } from '../shared/applied-writes.ts';
import type { KeyIdTable } from '../shared/key-table.ts';
import { isRecordKey } from '../../model/record-key.ts';

const INFO = {
  id: 'region-max-ts',
  title: 'A leader’s clock is ahead of its Region’s writes',
  words:
    'With hybrid logical clocks, the clock of a Region’s new leader is ahead of the timestamp of every write that has taken effect in that Region.',
  source: 'rfcs#86, first draft',
  noticeable: false,
  only: 'stores with hybrid clocks',
  kinds: ['region.updated', 'region.merge-committed', 'ts.led'],
} as const satisfies CheckInfo;

class RegionMaxTs extends CheckBase {
  private readonly keys: KeyIdTable;
  private readonly writes: AppliedWriteTracker;
  /** By key: the largest timestamp of an upstream RawKV write that took effect. */
  private newest = new CopyOnWriteNumbers();
  private keyCount = 0;
  /** By Region and store: the Region's key range as that store knows it. */
  private ranges = new Map<string, KeyRange>();
  /** By Region: its newest key range on any store, or null once it is merged away. A lagging replica can write nothing outside that range. */
  private current = new Map<RegionId, (KeyRange & { readonly version: number }) | null>();
  /** By Region: the leader with the highest term. An earlier leader that has not stepped down yet cannot commit a write. */
  private leaders = new Map<RegionId, { readonly store: StoreId; readonly term: number }>();
  /**
   * The trace record that shows a new leader's clock, waiting to be checked. Only at the end of its simulation step is it known which
   * writes took effect before it.
   */
  private waiting: TraceRecord | null = null;

  constructor({ keys, writes }: SharedCheckState) {
    super(INFO, writes);
    this.keys = keys;
    this.writes = writes;
  }

  get waits(): boolean {
    return this.waiting !== null;
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    if (this.waiting !== null && this.waiting.item !== record.item) {
      const { waiting } = this;
      this.waiting = null;
      this.writes.observe(record, (write) => this.onEffective(write));
      if (waiting.event.kind === 'ts.led') this.onLed(waiting.event, waiting, report);
    } else {
      this.writes.observe(record, (write) => this.onEffective(write));
    }
    const { event } = record;
    // Only upstream's writes are tracked here: the downstream cluster has other timestamps for the same keys.
    if (event.kind === 'region.updated' && event.cluster === 'upstream') {
      const { region, startKey, endKey, version } = event;
      this.ranges.set(peerName(region, event.store), { startKey, endKey });
      const knownRange = this.current.get(region);
      if (knownRange === undefined || (knownRange !== null && version > knownRange.version))
        this.current.set(region, { startKey, endKey, version });
    } else if (event.kind === 'region.merge-committed') {
      this.current.set(event.source, null);
    } else if (event.kind === 'ts.led') {
      const { region, store, term } = event;
      if (term > (this.leaders.get(region)?.term ?? 0)) this.leaders.set(region, { store, term });
      if (this.leaders.get(region)?.store === store) this.waiting = record;
    }
  }

  clone(shared: SharedCheckState): RegionMaxTs {
    const copy = new RegionMaxTs(shared);
    copy.evaluations = this.evaluations;
    copy.newest = this.newest.clone();
    copy.keyCount = this.keyCount;
    copy.ranges = new Map(this.ranges);
    copy.current = new Map(this.current);
    copy.leaders = new Map(this.leaders);
    copy.waiting = this.waiting;
    return copy;
  }

  private onEffective(write: { readonly cluster: string; readonly key: string; readonly ts: Ts }): void {
    // Transactions take their timestamps from PD, and never from a store's clock.
    if (write.cluster !== 'upstream' || isRecordKey(write.key)) return;
    const id = this.keys.idOf(write.key);
    this.keyCount = Math.max(this.keyCount, id + 1);
    if (write.ts > this.newest.get(id)) this.newest.set(id, write.ts);
  }

  /**
   * Compares a new leader's clock with the newest write in its Region. Scanning all keys is affordable: elections are rare, and only stores
   * with hybrid logical clocks trace `ts.led`.
   */
  private onLed(event: EventOf<'ts.led'>, record: TraceRecord, report: ReportViolation): void {
    const peerRange = this.ranges.get(peerName(event.region, event.store));
    const current = this.current.get(event.region) ?? null;
    const range = peerRange === undefined || current === null ? null : intersectKeyRanges(peerRange, current);
    if (range === null) return;
    let newestTs = 0;
    let key = '';
    for (let id = 0; id < this.keyCount; id++) {
      const ts = this.newest.get(id);
      if (ts <= newestTs || !rangeContains(range, encodeRawKey(this.keys.keyOf(id)))) continue;
      newestTs = ts;
      key = this.keys.keyOf(id);
    }
    if (newestTs === 0) return;
    this.evaluations++;
    if (event.clock > newestTs) return;
    const { region, store, clock } = event;
    const statement = ['region-max-ts.clock-behind', region, store, clock, key, newestTs as Ts] as const;
    report(this.violation(record, region, store, statement));
  }
}

function peerName(region: RegionId, store: StoreId): string {
  return `${region}@${store}`;
}

export const leaderClockAheadCheck: CheckSpec = { ...INFO, create: (shared) => new RegionMaxTs(shared) };
