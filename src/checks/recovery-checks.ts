import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from './check.ts';
import { CheckBase } from './check.ts';

const COMMON_CHECK_INFO = {
  source: 'TigerBeetle, “Simulation Testing For Liveness”',
  only: 'the action expectRecovery',
  kinds: ['run.recovered', 'run.stuck'],
} as const;

const NOT_DRAINED = {
  ...COMMON_CHECK_INFO,
  id: 'not-drained',
  title: 'The cluster recovers once faults end',
  words:
    'After expectRecovery every Region is available, every request completes, and every changefeed and view catches up.',
  noticeable: true,
} as const satisfies CheckInfo;

const REPLICAS_DIFFER = {
  ...COMMON_CHECK_INFO,
  id: 'replicas-differ',
  title: 'Replicas converge',
  words: 'After expectRecovery, all replicas of a Region end up with the same log and data.',
  noticeable: false,
} as const satisfies CheckInfo;

/**
 * Reports that the cluster did not recover. An event that never happens leaves no trace record, so the engine waits and traces its own
 * verdict, which this check reads.
 */
class Recovers extends CheckBase {
  constructor(private readonly info: CheckInfo) {
    super(info);
  }

  observe(record: CheckedRecord<typeof NOT_DRAINED>, report: ReportViolation): void {
    const { event } = record;
    if (COMMON_CHECK_INFO.kinds.includes(event.kind)) this.evaluations++;
    if (event.kind === 'run.stuck' && event.says[0].startsWith(this.id))
      report(this.violation(record, event.region, 0, event.says));
  }

  clone(): Recovers {
    const copy = new Recovers(this.info);
    copy.evaluations = this.evaluations;
    return copy;
  }
}

export const RECOVERY_CHECKS: readonly CheckSpec[] = [NOT_DRAINED, REPLICAS_DIFFER].map((info) => ({
  ...info,
  create: () => new Recovers(info),
}));
