import type { RegionId, StoreId } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import { isDdlJobKey, isSyncpointKey } from '../../model/record-key.ts';
import { rangeContains } from '../../model/region.ts';
import type { KeyRange } from '../../model/region.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { ViolationStatement } from '../../model/words/violations/index.ts';
import type { Ts } from '../../model/ts.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';
import type { AppliedWriteTracker, WriteProposal } from '../shared/applied-writes.ts';
import type { RegionColumn } from '../shared/region-state-table.ts';

const INFO = {
  id: 'snapshot-cut',
  title: 'No gap or overlap between scan and stream',
  words:
    'A subscription’s stream carries exactly the changes applied after the snapshot of its incremental scan: each once, in log order, and none left over from an earlier subscription. All changes up to a resolved ts are sent before that resolved ts is published.',
  source: 'tikv: components/cdc/src/initializer.rs',
  noticeable: false,
  kinds: [
    'cdc.subscribed',
    'cdc.snapshot-taken',
    'cdc.sent',
    'cdc.resolved',
    'cdc.error',
    'cdc.unsubscribed',
    'raft.recovered',
  ],
} as const satisfies CheckInfo;

/**
 * The minimum number of recent writes kept per Region, to check a subscription whose snapshot is older than what other stores have applied.
 * The list is cut back to this length when it is twice as long.
 */
const KEPT_MAX = 128;

interface Write {
  readonly index: number;
  readonly key: string;
  readonly ts: Ts;
  /** True if a changefeed marked the write as a copy from the other cluster. */
  readonly marked: boolean;
}

/** A subscription to a Region on one store. `expected` has the writes after its snapshot that were not sent yet, in log order. */
interface Subscription {
  readonly region: RegionId;
  readonly store: StoreId;
  readonly range: KeyRange;
  readonly filterLoop: boolean;
  /** The log index at which the subscription's snapshot was taken; -1 until then. */
  readonly cut: number;
  /**
   * True if the check had already forgotten some writes after the index of the subscription's snapshot. The CDC stream may then send writes
   * that the check does not know.
   */
  readonly partial: boolean;
  readonly expected: Write[];
}

interface Recent {
  writes: Write[];
  /** The log index up to which old writes have been removed from `writes`. */
  forgotten: number;
}

const NO_RECENT_WRITES: Recent = { writes: [], forgotten: 0 };

class SnapshotCut extends CheckBase {
  private readonly writes: AppliedWriteTracker;
  private readonly recent: RegionColumn<Recent>;
  /** The open subscriptions by `store/region/request`. `ofRegion` lists those keys for each Region. */
  private subscriptions = new Map<string, Subscription>();
  private ofRegion = new Map<RegionId, readonly string[]>();

  /** True if writes of both clusters are tracked, because a recovery tool may subscribe to the downstream cluster too. */
  private readonly tracksBothClusters: boolean;

  constructor({ rows, writes, hasPoints }: SharedCheckState) {
    super(INFO, writes);
    this.recent = rows.byRegion(INFO.id, (recent) => ({
      writes: recent.writes.slice(),
      forgotten: recent.forgotten,
    }));
    this.writes = writes;
    this.tracksBothClusters = hasPoints;
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    this.writes.observe(record, (write) => this.onEffective(write));
    const event = record.event;
    switch (event.kind) {
      case 'cdc.subscribed': {
        const { region, store, startKey, endKey, filterLoop = false } = event;
        const name = nameOf(event);
        const range = { startKey, endKey };
        this.subscriptions.set(name, {
          region,
          store,
          range,
          filterLoop,
          cut: -1,
          partial: false,
          expected: [],
        });
        this.ofRegion.set(region, [...(this.ofRegion.get(region) ?? []), name]);
        return;
      }
      case 'cdc.snapshot-taken':
        this.onCut(event);
        return;
      case 'cdc.sent':
        if (event.from === 'delta' && !isSyncpointKey(event.key) && !isDdlJobKey(event.key))
          this.onDelta(event, record, report);
        return;
      case 'cdc.resolved':
        this.onResolved(event, record, report);
        return;
      case 'cdc.error':
      case 'cdc.unsubscribed':
        this.end(nameOf(event));
        return;
      case 'raft.recovered':
        for (const [name, each] of [...this.subscriptions]) if (each.store === event.store) this.end(name);
        return;
    }
  }

  clone(shared: SharedCheckState): SnapshotCut {
    const copy = new SnapshotCut(shared);
    copy.evaluations = this.evaluations;
    for (const [name, each] of this.subscriptions)
      copy.subscriptions.set(name, { ...each, expected: each.expected.slice() });
    copy.ofRegion = new Map(this.ofRegion);
    return copy;
  }

  private onEffective(write: WriteProposal): void {
    if (write.cluster !== 'upstream' && !this.tracksBothClusters) return;
    const { region, index, key, ts } = write;
    const entry: Write = { index, key, ts, marked: 'source' in write };
    let recent = this.recent.get(region);
    if (recent === undefined) this.recent.set(region, (recent = { writes: [], forgotten: 0 }));
    if (recent.writes.length >= 2 * KEPT_MAX) {
      recent.writes = recent.writes.slice(-KEPT_MAX);
      recent.forgotten = (recent.writes[0] as Write).index;
    }
    recent.writes.push(entry);
    for (const name of this.ofRegion.get(region) ?? []) {
      const subscription = this.subscriptions.get(name);
      if (subscription === undefined || subscription.cut < 0 || index <= subscription.cut) continue;
      if (wants(subscription, entry)) subscription.expected.push(entry);
    }
  }

  private onCut(event: EventOf<'cdc.snapshot-taken'>): void {
    const name = nameOf(event);
    const subscription = this.subscriptions.get(name);
    if (subscription === undefined) return;
    const { writes, forgotten } = this.recent.get(event.region) ?? NO_RECENT_WRITES;
    // Another store may already have applied entries beyond this store's snapshot.
    const expectedWrites = writes.filter((write) => write.index > event.index && wants(subscription, write));
    const isPartial = event.index < forgotten;
    this.subscriptions.set(name, {
      ...subscription,
      cut: event.index,
      partial: isPartial,
      expected: expectedWrites,
    });
  }

  private onDelta(event: EventOf<'cdc.sent'>, record: TraceRecord, report: ReportViolation): void {
    const name = nameOf(event);
    const subscription = this.subscriptions.get(name);
    if (subscription === undefined) return;
    this.evaluations++;
    const index = subscription.expected.findIndex(
      (write) => write.ts === event.ts && write.key === event.key,
    );
    if (index !== 0) {
      const skippedWrite = subscription.expected[0];
      const { region, requestId, store, key, ts } = event;
      const sentDetails = [region, requestId, store, key, ts] as const;
      const unexpected: ViolationStatement =
        subscription.cut < 0
          ? ['snapshot-cut.before-snapshot', ...sentDetails]
          : ['snapshot-cut.sent-again', ...sentDetails];
      const statement: ViolationStatement =
        index > 0 && skippedWrite !== undefined
          ? ['snapshot-cut.out-of-order', ...sentDetails, skippedWrite.key, skippedWrite.ts]
          : unexpected;
      if (index > 0 || !subscription.partial) report(this.violation(record, region, store, statement));
    }
    subscription.expected.splice(0, index + 1);
  }

  private onResolved(event: EventOf<'cdc.resolved'>, record: TraceRecord, report: ReportViolation): void {
    const { store, regions, requestIds, ts } = event;
    for (let i = 0; i < regions.length; i++) {
      const subscription = { store, region: regions[i] as RegionId, requestId: requestIds[i] as number };
      const name = nameOf(subscription);
      const knownSubscription = this.subscriptions.get(name);
      if (knownSubscription === undefined) continue;
      this.evaluations++;
      const lateWrite = knownSubscription.expected.find((write) => write.ts <= ts);
      if (lateWrite === undefined) continue;
      const { region, requestId } = subscription;
      const statement = [
        'snapshot-cut.not-sent',
        region,
        requestId,
        store,
        ts,
        lateWrite.key,
        lateWrite.ts,
      ] as const;
      report(this.violation(record, region, store, statement));
      this.subscriptions.set(name, {
        ...knownSubscription,
        expected: knownSubscription.expected.filter((write) => write.ts > ts),
      });
    }
  }

  private end(name: string): void {
    const subscription = this.subscriptions.get(name);
    if (subscription === undefined) return;
    this.subscriptions.delete(name);
    const remainingNames = (this.ofRegion.get(subscription.region) ?? []).filter((each) => each !== name);
    if (remainingNames.length === 0) this.ofRegion.delete(subscription.region);
    else this.ofRegion.set(subscription.region, remainingNames);
  }
}

function wants({ range, filterLoop }: Subscription, { key, marked }: Write): boolean {
  return !(filterLoop && marked) && rangeContains(range, encodeRawKey(key));
}

function nameOf(event: {
  readonly store: StoreId;
  readonly region: RegionId;
  readonly requestId: number;
}): string {
  return `${event.store}/${event.region}/${event.requestId}`;
}

export const scanStreamBoundaryCheck: CheckSpec = { ...INFO, create: (shared) => new SnapshotCut(shared) };
