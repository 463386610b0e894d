import { createsTableId } from '../../model/catalogue.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import { tableOfKey } from '../../model/record-key.ts';
import type { Table } from '../../model/table-row.ts';
import type { TraceEvent, TraceRecord } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import type { Caveat } from '../../model/verdict.ts';
import type { SharedCheckState } from '../shared/shared-state.ts';
import type { CheckInfo, CheckSpec, ReportViolation } from '../check.ts';
import { CopyOnWriteNumbers } from '../shared/copy-on-write.ts';
import { KeyStatusTally } from '../shared/key-tally.ts';
import {
  countWriteToExcludedTable,
  tableLeftChangefeedCaveats,
  tableAddedLateCaveats,
  nameConflictCaveats,
} from './table-caveats.ts';
import {
  CHANGEFEED_EVENT_KINDS,
  SCHEMA_CHECK_PRECONDITION,
  raiseHighWaterMark,
  SchemaCheck,
} from './schema-check.ts';
import type { WatchedChangefeed, ReportViolationMessage } from './schema-check.ts';

const INFO = {
  id: 'tables-covered',
  title: 'No table is left out',
  words:
    'The checkpoint passes a timestamp only after every table that the filter selects at that time has been written up to it. The redo log passes it only after every such table has been pulled up to it. Nothing from a table that the filter excludes reaches the downstream.',
  source: 'tiflow#7682; tiflow#6277; tiflow#3607',
  noticeable: false,
  only: SCHEMA_CHECK_PRECONDITION,
  kinds: [
    ...CHANGEFEED_EVENT_KINDS,
    'sink.flushed',
    'puller.resolved',
    'redo.durable',
    'sink.wrote',
    'ddl.sent',
    'ddl.applied',
  ],
} as const satisfies CheckInfo;

/** The period in which a table keeps the same id and name. */
interface Tenure {
  readonly table: Table;
  readonly fromTs: number;
  readonly untilTs: number;
}

class TablesCovered extends SchemaCheck {
  /** By key, the commit ts of its newest upstream version; negated if that version is a delete. */
  private newest = new CopyOnWriteNumbers();
  private readonly takenInLate = new Map<ChangefeedId, KeyStatusTally<true>>();

  override observe(record: TraceRecord, report: ReportViolation): void {
    this.shared.writes.observe(record, (write) => {
      if (write.cluster !== 'upstream') return;
      const key = this.shared.keys.idOf(write.key);
      if (write.ts >= Math.abs(this.newest.get(key)))
        this.newest.set(key, write.value === null ? 0 - write.ts : write.ts);
      for (const tally of this.takenInLate.values()) tally.touch(key);
      for (const changefeed of this.changefeeds.values())
        countWriteToExcludedTable(changefeed, write, this.shared);
    });
    super.observe(record, report);
  }

  protected judge(
    event: TraceEvent,
    changefeed: WatchedChangefeed & { readonly startTs: Ts },
    reportViolation: ReportViolationMessage,
  ): void {
    if (event.kind === 'sink.flushed' || event.kind === 'puller.resolved')
      raiseHighWaterMark(changefeed, `${event.kind} ${/^\[t(\d+)_r/.exec(event.span)?.[1]}`, event.ts);
    else if (event.kind === 'changefeed.persisted')
      this.compare(changefeed, 'sink.flushed', event.checkpoint, reportViolation);
    else if (event.kind === 'redo.durable')
      this.compare(changefeed, 'puller.resolved', event.resolved, reportViolation);
    else if (event.kind === 'ddl.applied' && event.error !== null)
      raiseHighWaterMark(changefeed, `ignored ${event.version}`, 1);
    else if (event.kind === 'ddl.sent') this.judgeChosen(changefeed, event.table, event.ts, reportViolation);
    else if (event.kind === 'sink.wrote' && this.replicated.hasFilter(changefeed.id))
      this.judgeChosen(
        changefeed,
        this.replicated.nameAt(tableOfKey(event.key), event.ts),
        event.ts,
        reportViolation,
      );
  }

  caveats(): readonly Caveat[] {
    return [...this.changefeeds.values()].flatMap((changefeed) => {
      const tally = this.takenInLate.get(changefeed.id) ?? new KeyStatusTally(this.shared.keys);
      this.takenInLate.set(changefeed.id, tally);
      return [
        ...tableLeftChangefeedCaveats(changefeed, this.id, this.shared),
        ...nameConflictCaveats(changefeed, this.id, this.shared),
        ...tableAddedLateCaveats(changefeed, this.newest, tally, this.id, this.shared),
      ];
    });
  }

  /**
   * Reports each table whose key span has not reached the timestamp that the changefeed has `claimed`. `kind` names the trace event that
   * shows a span's progress.
   */
  private compare(
    changefeed: WatchedChangefeed & { readonly startTs: Ts },
    kind: 'sink.flushed' | 'puller.resolved',
    claimed: Ts,
    reportViolation: ReportViolationMessage,
  ): void {
    for (const { table, fromTs, untilTs } of this.tenures()) {
      const { id, name } = table;
      const requiredTs = Math.min(claimed, untilTs);
      if (
        requiredTs <= Math.max(changefeed.startTs, fromTs) ||
        !this.replicated.table(changefeed.id, table, requiredTs)
      )
        continue;
      this.evaluations++;
      if ((changefeed.marks.get(`${kind} ${id}`) ?? 0) >= requiredTs) continue;
      // Pretend that the table is fully replicated from now on, so that this violation is reported only once.
      raiseHighWaterMark(changefeed, `${kind} ${id}`, Infinity);
      reportViolation([
        kind === 'sink.flushed' ? 'tables-covered.checkpoint' : 'tables-covered.redo',
        changefeed.id,
        claimed,
        name,
        id,
      ]);
    }
  }

  private tenures(): readonly Tenure[] {
    const tenures = this.catalogue.initial.map((table): Tenure => ({ table, fromTs: 0, untilTs: Infinity }));
    for (const job of this.catalogue.jobs) {
      const { op, before, after, ts } = job;
      if (after !== null && op !== 'renameTable' && !createsTableId(job)) continue;
      const index = tenures.findLastIndex(({ table }) => table.id === before?.id);
      const endedTenure = tenures[index];
      if (endedTenure !== undefined) tenures[index] = { ...endedTenure, untilTs: ts };
      if (after !== null) tenures.push({ table: after, fromTs: ts, untilTs: Infinity });
    }
    return tenures;
  }

  /**
   * Reports a change that reached the target although no filter of the changefeed accepts its table. `name` is the table's name, or empty
   * for a raw key.
   */
  private judgeChosen(
    changefeed: WatchedChangefeed,
    name: string,
    ts: Ts,
    reportViolation: ReportViolationMessage,
  ): void {
    if (
      name === '' ||
      changefeed.marks.has(`unchosen ${name}`) ||
      !this.replicated.neverChose(changefeed.id, name)
    )
      return;
    raiseHighWaterMark(changefeed, `unchosen ${name}`, 1);
    reportViolation(['tables-covered.unchosen', changefeed.id, name, ts]);
  }

  clone(shared: SharedCheckState): TablesCovered {
    const copy = this.copyInto(new TablesCovered(INFO, shared));
    copy.newest = this.newest.clone();
    return copy;
  }
}

export const tablesCoveredCheck: CheckSpec = { ...INFO, create: (shared) => new TablesCovered(INFO, shared) };
