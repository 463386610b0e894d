import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';

const INFO = {
  id: 'log-kept',
  title: 'A store’s log keeps committed entries',
  words:
    'No process finds that its own log lacks or contradicts a committed entry. A real process would panic at that point, and again at every restart, while the others keep running.',
  source: 'raft-rs: src/raft_log.rs (commit_to)',
  noticeable: false,
  kinds: ['raft.committed', 'process.crashed'],
} as const satisfies CheckInfo;

/**
 * Reports a process's panic as a violation. The actual test is in the process, which verifies its Raft log whenever it learns a commit
 * index.
 */
class LogKept extends CheckBase {
  constructor() {
    super(INFO);
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    const { event } = record;
    if (event.kind === 'raft.committed') this.evaluations++;
    if (event.kind !== 'process.crashed' || event.panic === undefined) return;
    report(this.violation(record, 0, 0, ['log-kept', event.process, event.panic]));
  }

  clone(): LogKept {
    const copy = new LogKept();
    copy.evaluations = this.evaluations;
    return copy;
  }
}

export const committedLogKeptCheck: CheckSpec = { ...INFO, create: () => new LogKept() };
