import type { SharedCheckState } from '../shared/shared-state.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase, NoopCheck } from '../check.ts';
import type { AppliedWriteTracker } from '../shared/applied-writes.ts';

const INFO = {
  id: 'no-loop',
  title: 'No change is replicated back to its source',
  words:
    'When two clusters replicate to each other, a change that a changefeed has written is never replicated back to the cluster it came from.',
  source: 'tiflow#7630; tiflow#10925',
  noticeable: true,
  only: 'changefeeds in both directions',
  kinds: [],
} as const satisfies CheckInfo;

/**
 * Checks that no change is replicated back to the cluster it came from. It tracks which version each write really copies, and does not
 * trust the write's own flag for its source.
 */
class NoLoop extends CheckBase {
  /**
   * The writes that sinks have committed, by cluster, commit ts and key. The key is needed because a client's async commit may have the
   * same ts as a sink's.
   */
  private copies = new Set<string>();

  constructor(private readonly writes: AppliedWriteTracker) {
    super(INFO, writes);
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    this.writes.observe(record, ({ kind, cluster, key, ts, sourceTs, region, store }, applied) => {
      if (kind === 'raw.proposed' || sourceTs === 0) return;
      this.copies.add(`${cluster} ${ts} ${key}`);
      this.evaluations++;
      if (this.copies.has(`${cluster === 'upstream' ? 'recovery' : 'upstream'} ${sourceTs} ${key}`))
        report(this.violation(applied, region, store, ['no-loop.came-back', key, sourceTs, ts]));
    });
  }

  clone({ writes }: SharedCheckState): NoLoop {
    const copy = new NoLoop(writes);
    copy.evaluations = this.evaluations;
    copy.copies = new Set(this.copies);
    return copy;
  }
}

export const noReplicationLoopCheck: CheckSpec = {
  ...INFO,
  create: ({ bdrMode, writes }) => (bdrMode ? new NoLoop(writes) : new NoopCheck(INFO)),
};
