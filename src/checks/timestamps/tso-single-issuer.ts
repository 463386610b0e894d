import type { ClusterName, ProcessId } from '../../model/ids.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';

const INFO = {
  id: 'tso-single-issuer',
  title: 'One PD member allocates timestamps at a time',
  words: 'Once a newly elected PD leader has allocated a timestamp, no earlier leader allocates another.',
  source: 'pd: pkg/tso/tso.go',
  noticeable: false,
  kinds: ['pd.elected', 'tso.granted'],
} as const satisfies CheckInfo;

/** One term of a PD member as leader, identified by the etcd revision of its election. */
interface LeaderTerm {
  readonly revision: number;
  readonly pd: ProcessId;
}

const NO_LEADER: LeaderTerm = { revision: -1, pd: '' };

class TsoSingleIssuer extends CheckBase {
  /** By PD member: the etcd revision of its newest election. */
  private elected = new Map<ProcessId, number>();
  /** By cluster: the newest PD leader that has granted a timestamp. */
  private newest = new Map<ClusterName, LeaderTerm>();

  constructor() {
    super(INFO);
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    const { event } = record;
    if (event.kind === 'pd.elected') this.elected.set(event.pd, event.revision);
    else if (event.kind === 'tso.granted') this.onGranted(event, record, report);
  }

  clone(): TsoSingleIssuer {
    const copy = new TsoSingleIssuer();
    copy.evaluations = this.evaluations;
    copy.elected = new Map(this.elected);
    copy.newest = new Map(this.newest);
    return copy;
  }

  private onGranted(event: EventOf<'tso.granted'>, record: TraceRecord, report: ReportViolation): void {
    // A single-member PD holds no election, so all its grants count as one leader's term.
    const revision = this.elected.get(event.pd) ?? 0;
    const newest = this.newest.get(event.cluster) ?? NO_LEADER;
    this.evaluations++;
    if (revision >= newest.revision) {
      if (revision > newest.revision) this.newest.set(event.cluster, { revision, pd: event.pd });
      return;
    }
    report(this.violation(record, 0, 0, ['tso-single-issuer.deposed', event.pd, event.to, newest.pd]));
  }
}

export const tsoSingleIssuerCheck: CheckSpec = { ...INFO, create: () => new TsoSingleIssuer() };
