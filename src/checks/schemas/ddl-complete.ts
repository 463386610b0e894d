import { ddlVerbAndTable } from '../../model/catalogue.ts';
import type { TraceEvent, TraceRecord } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import type { Caveat } from '../../model/verdict.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';
import type { TargetBacklog, CheckInfo, CheckSpec, ReportViolation } from '../check.ts';
import { MissedDdlJobs } from './missed-jobs.ts';
import {
  CHANGEFEED_EVENT_KINDS,
  SCHEMA_CHECK_PRECONDITION,
  raiseHighWaterMark,
  SchemaCheck,
} from './schema-check.ts';
import type { WatchedChangefeed, ReportViolationMessage } from './schema-check.ts';

const INFO = {
  id: 'ddl-complete',
  title: 'Every schema change arrives',
  words:
    'Once the checkpoint has passed a schema change, the downstream has that change. The exception is adding an index on a TiDB downstream: the changefeed does not wait for it, and the run has a warning until the index is built.',
  source: 'tiflow#1260; tiflow: cdc/sink/ddlsink/mysql/async_ddl.go',
  noticeable: true,
  only: SCHEMA_CHECK_PRECONDITION,
  kinds: [...CHANGEFEED_EVENT_KINDS, 'changefeed.writes-to', 'ddl.applied', 'ddl.finished'],
} as const satisfies CheckInfo;

class DdlComplete extends SchemaCheck {
  private missed = new MissedDdlJobs(this.shared);

  override observe(record: TraceRecord, report: ReportViolation): void {
    super.observe(record, report);
    this.missed.observe(record.event);
  }

  arrivals(): readonly TargetBacklog[] {
    return this.missed.arrivals();
  }

  protected judge(
    event: TraceEvent,
    changefeed: WatchedChangefeed & { readonly startTs: Ts },
    reportViolation: ReportViolationMessage,
  ): void {
    if (event.kind === 'ddl.applied') raiseHighWaterMark(changefeed, `judged ${event.version}`, 1);
    if (event.kind === 'ddl.finished' && !event.waited)
      raiseHighWaterMark(changefeed, `building ${event.version}`, 1);
    if (event.kind !== 'changefeed.persisted') return;
    for (const job of this.catalogue.jobs) {
      if (
        job.ts <= changefeed.startTs ||
        job.ts >= event.checkpoint ||
        !this.replicated.job(changefeed.id, job)
      )
        continue;
      this.evaluations++;
      if (changefeed.marks.has(`judged ${job.version}`) || changefeed.marks.has(`building ${job.version}`))
        continue;
      raiseHighWaterMark(changefeed, `judged ${job.version}`, 1);
      reportViolation([
        'ddl-complete.lost',
        changefeed.id,
        event.checkpoint,
        ...ddlVerbAndTable(job),
        job.ts,
      ]);
    }
  }

  caveats(): readonly Caveat[] {
    const buildingJobCaveats = [...this.changefeeds.values()].flatMap(({ id, marks }) =>
      this.catalogue.jobs
        .filter(({ version }) => marks.has(`building ${version}`) && !marks.has(`judged ${version}`))
        .map((job): Caveat => ({
          id: `${this.id}/${id}/${job.version}`,
          kind: 'not-judged',
          check: this.id,
          cause: null,
          size: 1,
          unit: 'changes',
          keys: [],
          says: ['damage.index-missing', id, ddlVerbAndTable(job)[1]],
        })),
    );
    return [...this.missed.caveats(this.id), ...buildingJobCaveats];
  }

  clone(shared: SharedCheckState): DdlComplete {
    const copy = this.copyInto(new DdlComplete(INFO, shared));
    copy.missed = this.missed.clone(shared);
    return copy;
  }
}

export const ddlCompleteCheck: CheckSpec = { ...INFO, create: (shared) => new DdlComplete(INFO, shared) };
