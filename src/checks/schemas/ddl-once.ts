import { ddlVerbAndTable } from '../../model/catalogue.ts';
import { tableOfKey } from '../../model/record-key.ts';
import type { TraceEvent } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';
import type { CheckInfo, CheckSpec } from '../check.ts';
import {
  CHANGEFEED_EVENT_KINDS,
  SCHEMA_CHECK_PRECONDITION,
  raiseHighWaterMark,
  SchemaCheck,
  tableIdsOfJob,
} from './schema-check.ts';
import type { WatchedChangefeed, ReportViolationMessage } from './schema-check.ts';

const INFO = {
  id: 'ddl-once',
  title: 'No schema change reruns after later rows, or piles up',
  words:
    'A schema change may reach the downstream twice, but is not executed again after a later row of its table was written there. While the downstream builds an index, duplicates of another schema change do not queue up behind it.',
  source: 'tiflow#6927; tiflow#10682',
  noticeable: true,
  only: SCHEMA_CHECK_PRECONDITION,
  kinds: [...CHANGEFEED_EVENT_KINDS, 'sink.wrote', 'ddl.queued', 'ddl.applied', 'recovery.began'],
} as const satisfies CheckInfo;

class DdlOnce extends SchemaCheck {
  protected judge(
    event: TraceEvent,
    changefeed: WatchedChangefeed & { readonly startTs: Ts },
    reportViolation: ReportViolationMessage,
  ): void {
    // `cdc redo apply` repeats a DDL job at its checkpoint and then writes all later rows again, so forget what was written before.
    if (event.kind === 'recovery.began' && event.way === 'redo') changefeed.marks.clear();
    if (event.kind === 'sink.wrote')
      raiseHighWaterMark(changefeed, `table ${tableOfKey(event.key)}`, event.ts);
    // ADD INDEX may be queued twice: it is sent again after a change of owner or a broken connection, and nothing can prevent that.
    if (event.kind === 'ddl.queued' && this.jobOf(event.version)?.op !== 'addIndex') {
      const queuedCount = 1 + (changefeed.marks.get(`queued ${event.version}`) ?? 0);
      raiseHighWaterMark(changefeed, `queued ${event.version}`, queuedCount);
      this.evaluations++;
      if (queuedCount > 1)
        reportViolation([
          'ddl-once.piled-up',
          changefeed.id,
          event.verb,
          event.table,
          event.ts,
          event.process,
          queuedCount,
        ]);
    }
    if (event.kind !== 'ddl.applied') return;
    const job = this.jobOf(event.version);
    if (job === undefined) return;
    const isRepeat = changefeed.marks.has(`job ${job.version}`);
    raiseHighWaterMark(changefeed, `job ${job.version}`, 1);
    this.evaluations++;
    const newestTs = Math.max(
      ...tableIdsOfJob(job).map((table) => changefeed.marks.get(`table ${table}`) ?? 0),
    ) as Ts;
    if (isRepeat && event.error === null && newestTs > job.ts)
      reportViolation([
        'ddl-once.again',
        changefeed.id,
        ...ddlVerbAndTable(job),
        job.ts,
        event.process,
        newestTs,
      ]);
  }

  clone(shared: SharedCheckState): DdlOnce {
    return this.copyInto(new DdlOnce(INFO, shared));
  }
}

export const ddlOnceCheck: CheckSpec = { ...INFO, create: (shared) => new DdlOnce(INFO, shared) };
