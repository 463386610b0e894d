import type { RegionId, StoreId } from '../../model/ids.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';

const INFO = {
  id: 'merge-rollback',
  title: 'A merge is never both committed and rolled back',
  words:
    'If one store commits a merge, no store rolls it back. If one store rolls a merge back, no store commits it.',
  source: 'tikv#6584',
  noticeable: false,
  only: 'merges',
  kinds: ['region.merge-prepared', 'region.merge-committed', 'region.merge-rolled-back', 'raft.forced'],
} as const satisfies CheckInfo;

/** How a merge ended, and the store that first showed it. A merge is identified by its source Region and the index of its PrepareMerge. */
interface End {
  readonly how: 'committed' | 'rolled back';
  readonly store: StoreId;
}

class MergeRollback extends CheckBase {
  /** Index of the newest PrepareMerge, by store and Region. */
  private prepared = new Map<string, number>();
  private ends = new Map<string, End>();

  constructor() {
    super(INFO);
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    const { event } = record;
    if (event.kind === 'region.merge-prepared')
      this.prepared.set(`${event.store}/${event.region}`, event.index);
    else if (event.kind === 'region.merge-committed')
      this.onEnd(event.source, event.sourceIndex, { how: 'committed', store: event.store }, record, report);
    else if (event.kind === 'region.merge-rolled-back') this.onRolledBack(event, record, report);
    else if (event.kind === 'raft.forced')
      for (const merge of this.ends.keys()) if (merge.startsWith(`${event.region}/`)) this.ends.delete(merge);
  }

  clone(): MergeRollback {
    const copy = new MergeRollback();
    copy.evaluations = this.evaluations;
    copy.prepared = new Map(this.prepared);
    copy.ends = new Map(this.ends);
    return copy;
  }

  private onRolledBack(
    event: EventOf<'region.merge-rolled-back'>,
    record: TraceRecord,
    report: ReportViolation,
  ): void {
    const index = this.prepared.get(`${event.store}/${event.region}`);
    // If the store got the PrepareMerge through a snapshot, it is not known which merge this rolls back, so skip it.
    if (index === undefined) return;
    this.onEnd(event.region, index, { how: 'rolled back', store: event.store }, record, report);
  }

  private onEnd(
    source: RegionId,
    index: number,
    end: End,
    record: TraceRecord,
    report: ReportViolation,
  ): void {
    this.evaluations++;
    const mergeKey = `${source}/${index}`;
    const knownOutcome = this.ends.get(mergeKey);
    if (knownOutcome === undefined) {
      this.ends.set(mergeKey, end);
      return;
    }
    if (knownOutcome.how === end.how) return;
    const [committed, rolledBack] = end.how === 'committed' ? [end, knownOutcome] : [knownOutcome, end];
    const statement = ['merge-rollback.both', source, index, committed.store, rolledBack.store] as const;
    report(this.violation(record, source, end.store, statement));
  }
}

export const mergeRollbackCheck: CheckSpec = { ...INFO, create: () => new MergeRollback() };
