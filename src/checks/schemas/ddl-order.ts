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
  id: 'ddl-order',
  title: 'Schema changes and rows arrive in order',
  words:
    'A schema change reaches the downstream after all of the table’s rows up to the change’s commit ts and before any later row.',
  source: 'tiflow: cdc/owner/ddl_manager.go',
  noticeable: true,
  only: SCHEMA_CHECK_PRECONDITION,
  kinds: [...CHANGEFEED_EVENT_KINDS, 'sink.wrote', 'sink.discarded', 'ddl.applied', 'ddl.finished'],
} as const satisfies CheckInfo;

class DdlOrder extends SchemaCheck {
  protected judge(
    event: TraceEvent,
    changefeed: WatchedChangefeed & { readonly startTs: Ts },
    reportViolation: ReportViolationMessage,
  ): void {
    // A DDL job also counts as applied downstream once the changefeed stops waiting for it, because rows keep flowing while TiDB builds an
    // index.
    if (event.kind === 'ddl.applied' || event.kind === 'ddl.finished')
      raiseHighWaterMark(changefeed, `job ${event.version}`, 1);
    if (event.kind !== 'sink.wrote' && event.kind !== 'sink.discarded') return;
    const { key, ts } = event;
    const table = tableOfKey(key);
    // Skip a row that is no newer than one already written to its table: the table's former capture may be repeating it.
    if (ts <= (changefeed.marks.get(`table ${table}`) ?? 0)) return;
    raiseHighWaterMark(changefeed, `table ${table}`, ts);
    for (const job of this.catalogue.jobs) {
      if (
        job.ts <= changefeed.startTs ||
        !tableIdsOfJob(job).includes(table) ||
        !this.replicated.job(changefeed.id, job)
      )
        continue;
      this.evaluations++;
      const hasJobArrived = changefeed.marks.has(`job ${job.version}`);
      if (hasJobArrived === ts > job.ts) continue;
      reportViolation([
        hasJobArrived ? 'ddl-order.row-late' : 'ddl-order.row-early',
        changefeed.id,
        key,
        ts,
        ...ddlVerbAndTable(job),
        job.ts,
      ]);
      return;
    }
  }

  clone(shared: SharedCheckState): DdlOrder {
    return this.copyInto(new DdlOrder(INFO, shared));
  }
}

export const ddlOrderCheck: CheckSpec = { ...INFO, create: (shared) => new DdlOrder(INFO, shared) };
