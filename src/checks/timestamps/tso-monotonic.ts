import type { ClusterName, ProcessId } from '../../model/ids.ts';
import type { EventOf, TraceRecord } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import { TS_ZERO } from '../../model/ts.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import { CheckBase } from '../check.ts';

const INFO = {
  id: 'tso-monotonic',
  title: 'TSO never regresses',
  words:
    'PD never allocates the same timestamp twice, or one smaller than an earlier one, whichever PD member responds.',
  source: 'Percolator paper, 2.3; pd: pkg/tso/tso.go',
  noticeable: true,
  kinds: ['tso.granted'],
} as const satisfies CheckInfo;

interface Newest {
  readonly last: Ts;
  readonly pd: ProcessId;
}

class TsoMonotonic extends CheckBase {
  /** By cluster: the largest timestamp granted so far, and who granted it. */
  private newest = new Map<ClusterName, Newest>();

  constructor() {
    super(INFO);
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    const { event } = record;
    if (event.kind === 'tso.granted') this.onGranted(event, record, report);
  }

  clone(): TsoMonotonic {
    const copy = new TsoMonotonic();
    copy.evaluations = this.evaluations;
    copy.newest = new Map(this.newest);
    return copy;
  }

  private onGranted(event: EventOf<'tso.granted'>, record: TraceRecord, report: ReportViolation): void {
    const first = (event.last - event.count + 1) as Ts;
    const newest = this.newest.get(event.cluster) ?? { last: TS_ZERO, pd: '' };
    this.evaluations++;
    if (first <= newest.last) {
      const previousGrant = [newest.pd, newest.last] as const;
      const statement = ['tso-monotonic.granted-again', event.pd, event.to, first, ...previousGrant] as const;
      report(this.violation(record, 0, 0, statement));
    }
    if (event.last > newest.last) this.newest.set(event.cluster, { last: event.last, pd: event.pd });
  }
}

export const tsoMonotonicCheck: CheckSpec = { ...INFO, create: () => new TsoMonotonic() };
