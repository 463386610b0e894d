import type { RegionId, StoreId } from '../../model/ids.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { ViolationStatement } from '../../model/words/violations/index.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';
import type { PeerColumn } from '../shared/region-state-table.ts';

const INFO = {
  id: 'merge-completeness',
  title: 'A merge loses no writes',
  words:
    'When a store commits a merge, its peer of the source Region has applied every write before the PrepareMerge entry. Nothing is written to the source Region afterwards.',
  source: 'tikv#6460',
  noticeable: false,
  only: 'merges',
  kinds: [
    'raft.applied',
    'raft.snapshot-applied',
    'raft.recovered',
    'region.destroyed',
    'region.updated',
    'raw.proposed',
    'region.merge-committed',
    'raft.forced',
  ],
} as const satisfies CheckInfo;

/** A merge's source Region whose PrepareMerge some store has applied. */
interface Prepared {
  /** The log index of the source Region's PrepareMerge entry. */
  readonly index: number;
  /** The Region's epoch version since the PrepareMerge. A write with this version came after that entry. */
  readonly version: number;
}

/** A write proposed to a Region after its PrepareMerge, kept until it is known whether it was applied. */
interface Late {
  readonly term: number;
  readonly key: string;
  readonly store: StoreId;
}

class MergeCompleteness extends CheckBase {
  /** The last applied index of each peer; absent if the store has no peer of the Region. */
  private readonly applied: PeerColumn<number>;
  private prepared = new Map<RegionId, Prepared>();
  private lateWritesByRegion = new Map<RegionId, ReadonlyMap<number, Late>>();

  constructor({ rows }: SharedCheckState) {
    super(INFO);
    this.applied = rows.byPeer(INFO.id);
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    const { event } = record;
    switch (event.kind) {
      case 'raft.applied':
        this.onApplied(event, record, report);
        return;
      case 'raft.snapshot-applied':
        this.applied.set(event.region, event.store, event.index);
        return;
      case 'raft.recovered':
        this.applied.set(event.region, event.store, event.applied);
        return;
      case 'region.destroyed':
        this.applied.delete(event.region, event.store);
        return;
      case 'region.updated':
        if (event.reason === 'prepare-merge')
          this.prepared.set(event.region, { index: event.index, version: event.version });
        return;
      case 'raft.forced':
        this.prepared.delete(event.region);
        this.lateWritesByRegion.delete(event.region);
        return;
      case 'raw.proposed':
        this.onProposed(event);
        return;
      case 'region.merge-committed':
        this.onCommitted(event, record, report);
        return;
      default:
        return;
    }
  }

  clone(shared: SharedCheckState): MergeCompleteness {
    const copy = new MergeCompleteness(shared);
    copy.evaluations = this.evaluations;
    copy.prepared = new Map(this.prepared);
    copy.lateWritesByRegion = new Map(this.lateWritesByRegion);
    return copy;
  }

  private onApplied(event: EventOf<'raft.applied'>, record: TraceRecord, report: ReportViolation): void {
    const last = event.from + event.terms.length - 1;
    this.applied.set(event.region, event.store, last);
    const lateWrites = this.lateWritesByRegion.get(event.region);
    if (lateWrites === undefined) return;
    for (let i = 0; i < event.terms.length; i++) {
      const write = lateWrites.get(event.from + i);
      if (write === undefined) continue;
      this.evaluations++;
      if (write.term !== event.terms[i]) continue;
      const entries = [event.from + i, this.prepared.get(event.region)?.index ?? 0] as const;
      const lostWriteDetails = [event.region, write.key, write.store] as const;
      const statement = ['merge-completeness.late-write', ...lostWriteDetails, ...entries] as const;
      report(this.violation(record, event.region, event.store, statement));
      // Report only the first late write: those that follow are lost in the same way.
      this.lateWritesByRegion.delete(event.region);
      this.prepared.delete(event.region);
      return;
    }
  }

  private onProposed(event: EventOf<'raw.proposed'>): void {
    const preparedMerge = this.prepared.get(event.region);
    if (
      preparedMerge === undefined ||
      event.version !== preparedMerge.version ||
      event.index <= preparedMerge.index
    )
      return;
    const lateWrites = this.lateWritesByRegion.get(event.region) ?? [];
    const write: Late = { term: event.term, key: event.key, store: event.store };
    this.lateWritesByRegion.set(event.region, new Map([...lateWrites, [event.index, write]]));
  }

  private onCommitted(
    event: EventOf<'region.merge-committed'>,
    record: TraceRecord,
    report: ReportViolation,
  ): void {
    this.evaluations++;
    const sourceAppliedIndex = this.applied.get(event.source, event.store);
    if (sourceAppliedIndex !== undefined && sourceAppliedIndex >= event.sourceIndex) return;
    const mergeDetails = [event.store, event.region, event.source, event.sourceIndex] as const;
    const statement: ViolationStatement =
      sourceAppliedIndex === undefined
        ? ['merge-completeness.source-gone', ...mergeDetails]
        : ['merge-completeness.source-behind', ...mergeDetails, sourceAppliedIndex];
    report(this.violation(record, event.region, event.store, statement));
  }
}

export const mergeCompletenessCheck: CheckSpec = {
  ...INFO,
  create: (shared) => new MergeCompleteness(shared),
};
