import type { RegionId, StoreId } from '../../model/ids.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';
import type { RegionColumn } from '../shared/region-state-table.ts';

const INFO = {
  id: 'lease-disjoint',
  title: 'No lease read after a leader is replaced',
  words:
    'No leader serves a lease read once any store has applied an entry of a later term of that Region, or has merged the Region into its neighbor.',
  source: 'Raft thesis, 6.4.1; tikv#8056',
  noticeable: false,
  kinds: [
    'raft.applied',
    'raft.snapshot-applied',
    'region.merge-committed',
    'raft.lease-read',
    'raft.forced',
  ],
} as const satisfies CheckInfo;

/** The newest term applied in a Region, and the store that applied it first. */
interface Newest {
  readonly term: number;
  readonly store: StoreId;
}

/** The Region that a source Region was merged into, and the store that first committed the merge. */
interface Merged {
  readonly into: RegionId;
  readonly store: StoreId;
}

class LeaseDisjoint extends CheckBase {
  private readonly newest: RegionColumn<Newest>;
  private merged = new Map<RegionId, Merged>();

  constructor({ rows }: SharedCheckState) {
    super(INFO);
    this.newest = rows.byRegion(INFO.id);
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    const { event } = record;
    switch (event.kind) {
      case 'raft.applied':
        for (const term of event.terms) this.onApplied(event.region, event.store, term);
        return;
      case 'raft.snapshot-applied':
        this.onApplied(event.region, event.store, event.term);
        return;
      case 'region.merge-committed':
        if (!this.merged.has(event.source))
          this.merged.set(event.source, { into: event.region, store: event.store });
        return;
      case 'raft.forced':
        this.newest.delete(event.region);
        this.merged.delete(event.region);
        return;
      case 'raft.lease-read':
        this.onRead(event, record, report);
        return;
      default:
        return;
    }
  }

  clone(shared: SharedCheckState): LeaseDisjoint {
    const copy = new LeaseDisjoint(shared);
    copy.evaluations = this.evaluations;
    copy.merged = new Map(this.merged);
    return copy;
  }

  private onApplied(region: RegionId, store: StoreId, term: number): void {
    if (term > (this.newest.get(region)?.term ?? 0)) this.newest.set(region, { term, store });
  }

  private onRead(event: EventOf<'raft.lease-read'>, record: TraceRecord, report: ReportViolation): void {
    this.evaluations++;
    const { region, store, term } = event;
    const mergeRecord = this.merged.get(region);
    if (mergeRecord !== undefined) {
      const statement = [
        'lease-disjoint.merged',
        region,
        store,
        mergeRecord.store,
        mergeRecord.into,
      ] as const;
      report(this.violation(record, region, store, statement));
      return;
    }
    const newest = this.newest.get(region);
    if (newest === undefined || newest.term <= term) return;
    const statement = ['lease-disjoint.later-term', region, store, term, newest.store, newest.term] as const;
    report(this.violation(record, region, store, statement));
  }
}

/** Checks each lease read against what other stores have applied by then. */
export const leaseDisjointCheck: CheckSpec = { ...INFO, create: (shared) => new LeaseDisjoint(shared) };
