import { isDdlJobKey, isRecordKey, ddlJobKey } from '../../model/record-key.ts';
import type { TraceRecord } from '../../model/trace.ts';
import { maxTs, TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import { changefeedCoversChange } from '../shared/shared-state.ts';
import type { PlannedChangefeed, SharedCheckState } from '../shared/shared-state.ts';
import { isChangefeedRemoval } from '../shared/changefeed-scopes.ts';
import { CheckBase, NoopCheck } from '../check.ts';
import type { CheckInfo, CheckSpec, CheckedRecord, ReportViolation } from '../check.ts';
import type { FirstApplyOfWrite, AppliedWriteTracker, WriteProposal } from '../shared/applied-writes.ts';
import type { ReplicatedTables } from '../shared/replicated-tables.ts';

const INFO = {
  id: 'redo-coverage',
  title: 'The redo log covers every downstream change',
  words:
    'No change is written downstream beyond the redo log’s resolved ts. Every change between the log’s checkpoint and its resolved ts is in a redo file, and no such file is deleted. A schema change is sent only once the log’s checkpoint has reached it.',
  source: 'tiflow#5587; tiflow: cdc/redo/meta_manager.go',
  noticeable: false,
  only: 'a redo log',
  kinds: [
    'storage.put',
    'storage.deleted',
    'sql.committed',
    'redo.durable',
    'ddl.sent',
    'changefeed.state-changed',
    'recovery.began',
    'recovery.reversed',
  ],
} as const satisfies CheckInfo;

/** What the check knows of one changefeed's redo log. */
class Log {
  checkpoint = TS_ZERO;
  resolved = TS_ZERO;
  /** Upstream changes that are in no redo file yet, by timestamp and key. */
  unlogged = new Map<string, { readonly key: string; readonly ts: Ts }>();
  /** The timestamp up to which DDL jobs have been checked to be in a redo file. */
  jobsTs = TS_ZERO;
  /** The keys of the DDL jobs that were written to a redo file. */
  jobs: readonly string[] = [];
  /** The timestamp of the newest row in each redo file, by path. */
  files = new Map<string, Ts>();

  constructor(readonly changefeed: PlannedChangefeed) {}

  clone(): Log {
    const copy = new Log(this.changefeed);
    copy.checkpoint = this.checkpoint;
    copy.resolved = this.resolved;
    copy.unlogged = new Map(this.unlogged);
    copy.jobsTs = this.jobsTs;
    copy.jobs = this.jobs;
    copy.files = new Map(this.files);
    return copy;
  }
}

class RedoCoverage extends CheckBase {
  private readonly writes: AppliedWriteTracker;
  private readonly replicated: ReplicatedTables;

  constructor(
    { writes, replicated }: SharedCheckState,
    private logs: readonly Log[],
  ) {
    super(INFO, writes);
    this.writes = writes;
    this.replicated = replicated;
  }

  observe(record: CheckedRecord<typeof INFO>, report: ReportViolation): void {
    this.writes.observe(record, (write, applied) => this.onEffective(write, applied, report));
    const { event } = record;
    if (event.kind === 'recovery.reversed') this.logs = [];
    for (const log of this.logs) {
      if (event.kind === 'storage.deleted') this.onDeleted(log, event.path, record, report);
      if (!('changefeed' in event) || event.changefeed !== log.changefeed.id) continue;
      if (isChangefeedRemoval(event)) this.logs = this.logs.filter((each) => each !== log);
      else if (event.kind === 'storage.put' && event.keys.length > 0) {
        log.files.set(event.path, event.tss.reduce(maxTs));
        event.keys.forEach((key, i) => log.unlogged.delete(`${event.tss[i]} ${key}`));
        log.jobs = [...log.jobs, ...event.keys.filter(isDdlJobKey)];
      } else if (event.kind === 'ddl.sent') {
        this.evaluations++;
        const { verb, table, ts } = event;
        if (log.checkpoint < ts)
          report(
            this.violation(record, 0, 0, [
              'redo-coverage.ddl-early',
              log.changefeed.id,
              verb,
              table,
              ts,
              log.checkpoint,
            ]),
          );
      } else if (event.kind === 'sql.committed') {
        for (const [i, key] of event.keys.entries())
          this.onDownstream(log, key, event.tss[i] ?? TS_ZERO, record, report);
      } else if (event.kind === 'redo.durable') {
        log.checkpoint = maxTs(log.checkpoint, event.checkpoint);
        this.onReached(log, event.resolved, record, report);
      } else if (event.kind === 'recovery.began' && event.way === 'redo') {
        // Also check the timestamp that redo recovery claims: the last TiCDC owner may have written it to the meta file, and died before
        // learning that the write succeeded.
        this.onReached(log, event.claimedTs, record, report);
      }
    }
  }

  clone(shared: SharedCheckState): RedoCoverage {
    const copy = new RedoCoverage(
      shared,
      this.logs.map((log) => log.clone()),
    );
    copy.evaluations = this.evaluations;
    return copy;
  }

  private onEffective(write: WriteProposal, applied: FirstApplyOfWrite, report: ReportViolation): void {
    const { cluster, key, ts, sourceTs } = write;
    for (const log of this.logs) {
      if (
        !isRecordKey(key) ||
        !changefeedCoversChange(log.changefeed, key, cluster === 'upstream' ? ts : sourceTs, this.replicated)
      )
        continue;
      if (cluster === 'upstream') log.unlogged.set(`${ts} ${key}`, { key, ts });
      else if (sourceTs > 0) this.onDownstream(log, key, sourceTs, applied, report, write);
    }
  }

  private onDownstream(
    { changefeed, resolved }: Log,
    key: string,
    ts: Ts,
    where: Omit<FirstApplyOfWrite, 'store'>,
    report: ReportViolation,
    /** The downstream write; absent if the target is a SQL database. */
    write?: WriteProposal,
  ): void {
    this.evaluations++;
    if (ts <= resolved) return;
    const statement = ['redo-coverage.outrun', changefeed.id, key, ts, resolved] as const;
    report(this.violation(where, write?.region ?? 0, write?.store ?? 0, statement));
  }

  private onReached(log: Log, resolved: Ts, record: TraceRecord, report: ReportViolation): void {
    log.resolved = maxTs(log.resolved, resolved);
    this.evaluations++;
    const overdueWrites = [...log.unlogged].filter(([, { ts }]) => ts <= resolved);
    for (const [name] of overdueWrites) log.unlogged.delete(name);
    const jobs = this.writes.catalogue.jobs
      .filter(
        (job) => job.ts > log.jobsTs && job.ts <= resolved && this.replicated.job(log.changefeed.id, job),
      )
      .map(({ version, ts }) => ({ key: ddlJobKey(version), ts }))
      .filter(({ key }) => !log.jobs.includes(key));
    log.jobsTs = log.resolved;
    const missingChange = [...overdueWrites.map(([, row]) => row), ...jobs].find(
      ({ key, ts }) =>
        ts > log.checkpoint &&
        !this.writes.isLate(key, ts) &&
        (isDdlJobKey(key) || changefeedCoversChange(log.changefeed, key, ts, this.replicated)),
    );
    if (missingChange !== undefined)
      report(
        this.violation(record, 0, 0, [
          'redo-coverage.lacks',
          log.changefeed.id,
          missingChange.key,
          missingChange.ts,
          resolved,
        ]),
      );
  }

  private onDeleted(
    { files, checkpoint }: Log,
    path: string,
    record: TraceRecord,
    report: ReportViolation,
  ): void {
    const newestTs = files.get(path);
    if (newestTs === undefined) return;
    files.delete(path);
    this.evaluations++;
    if (newestTs > checkpoint)
      report(this.violation(record, 0, 0, ['redo-coverage.deleted', path, newestTs, checkpoint]));
  }
}

export const redoCoverageCheck: CheckSpec = {
  ...INFO,
  create: (shared) => {
    const logs = shared.changefeeds
      .filter(({ redo }) => redo !== undefined)
      .map((changefeed) => new Log(changefeed));
    return logs.length > 0 ? new RedoCoverage(shared, logs) : new NoopCheck(INFO);
  },
};
