import type { RedoMeta, RedoRow } from '../../formats/redo-log.ts';
import {
  changefeedOfFolder,
  isDdlFile,
  isMetaFile,
  maxCommitTsOfFile,
  mergeMeta,
  readDdlJob,
  readMeta,
  readRows,
} from '../../formats/redo-log.ts';
import { changefeedDdlFields, encodeJob } from '../../model/catalogue.ts';
import type { CommittedDdlJob } from '../../model/catalogue.ts';
import { ruleOn } from '../../model/config.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import { ddlJobKey } from '../../model/record-key.ts';
import { TS_MAX, TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import type { CaptureContext } from '../ticdc/capture-context.ts';
import { rowBytes } from '../ticdc/row-bytes.ts';
import type { TxnWrite } from '../tikv-client/txn/host.ts';
import type { Reply, ToolOptions } from './tool.ts';
import { Tool } from './tool.ts';

export interface RedoApplyOptions extends ToolOptions {
  readonly folder: string;
  /** True for a disaster recovery drill: the upstream cluster is still running, and the changefeed will resume from its checkpoint. */
  readonly drill: boolean;
}

interface RedoState {
  /** The meta files that are still to be read, or null until the folder has been listed. */
  readonly metaFiles: readonly string[] | null;
  readonly logFiles: readonly string[];
  readonly meta: RedoMeta;
  /** The rows that are still to be written. They are sorted once all files are read. */
  readonly rows: readonly RedoRow[];
  /** The schema changes that are still to be executed. They are sorted once all files are read. */
  readonly jobs: readonly CommittedDdlJob[];
  /** The schema change that is being executed, or null. */
  readonly executing: CommittedDdlJob | null;
}

/**
 * `cdc redo apply`: brings a downstream cluster forward to where the redo log ends (tiflow: pkg/applier/redo.go):
 *
 *     meta files: (checkpoint, resolved] ──▶ files that reach beyond the checkpoint ──▶ rows by commit ts ──▶ written over what is there
 *
 * The downstream cluster already has some of these rows, and no later ones. Rows overwrite whatever is there, so a rerun after a crash ends
 * in the same state. Everything is read and sorted before anything is written; the real tool sorts on disk.
 *
 * A schema change is executed after all rows up to its commit ts. One at exactly the checkpoint may not have been executed yet, so it is
 * repeated.
 */
export class RedoApply<Options extends RedoApplyOptions = RedoApplyOptions> extends Tool<Options, RedoState> {
  constructor(options: Options) {
    super('redo', options, {
      metaFiles: null,
      logFiles: [],
      meta: { checkpointTs: TS_ZERO, resolvedTs: TS_ZERO },
      rows: [],
      jobs: [],
      executing: null,
    });
  }

  onReply(reply: Reply, context: CaptureContext): void {
    const { metaFiles } = this.state;
    if (reply.to === 'transact') this.onWritten(reply.values, context);
    if (reply.to !== 'store') return;
    if (metaFiles === null) this.onListed(reply.paths, context);
    else if (metaFiles.length > 0) this.onMeta(reply.body, metaFiles.slice(1), context);
    else this.onFile(reply.body, context);
  }

  protected fresh(): RedoApply<Options> {
    return new RedoApply(this.options);
  }

  protected begin(context: CaptureContext): void {
    this.update({ metaFiles: null });
    this.sendToObjectStore({ kind: 's3.list', prefix: this.options.folder }, context);
  }

  protected get changefeed(): ChangefeedId {
    return changefeedOfFolder(this.options.folder);
  }

  private onListed(paths: readonly string[], context: CaptureContext): void {
    const metaFiles = paths.filter(isMetaFile);
    this.update({ metaFiles, logFiles: paths });
    if (metaFiles.length > 0 && this.changefeed !== '') this.readNext(context);
    else this.giveUp('refused', ['tool.no-redo-log', `s3://${this.options.folder}`], context);
  }

  private onMeta(body: string | null, metaFiles: readonly string[], context: CaptureContext): void {
    // A listed meta file is gone if a slow object store has since executed the last owner's request to delete it. List the folder again.
    if (body === null) {
      this.begin(context);
      return;
    }
    const { process, rules, drill } = this.options;
    const meta = mergeMeta(this.state.meta, readMeta(body));
    this.update({ meta, metaFiles });
    if (metaFiles.length === 0) {
      const limit = ruleOn(rules, 'R-REDO-APPLY-ALL') ? TS_MAX : meta.resolvedTs;
      const logFiles = this.state.logFiles.filter((path) => {
        const maxCommitTs = maxCommitTsOfFile(path) ?? TS_ZERO;
        if (isDdlFile(path)) return maxCommitTs >= meta.checkpointTs && maxCommitTs <= meta.resolvedTs;
        return maxCommitTs > meta.checkpointTs && maxCommitTs <= limit;
      });
      const ddlFile = logFiles.find(isDdlFile);
      if (drill && ddlFile !== undefined) {
        this.giveUp('refused', ['tool.drill-ddl', maxCommitTsOfFile(ddlFile) ?? TS_ZERO], context);
        return;
      }
      this.update({ logFiles });
      context.ctx.trace({
        kind: 'recovery.began',
        process,
        way: 'redo',
        changefeed: this.changefeed,
        claimedTs: meta.resolvedTs,
      });
      this.enter('read-log', logFiles.length, context);
    }
    this.readNext(context);
  }

  private onFile(body: string | null, context: CaptureContext): void {
    const { rows, jobs } = this.state;
    const [path = '', ...logFiles] = this.state.logFiles;
    if (body !== null && isDdlFile(path)) this.update({ jobs: [...jobs, readDdlJob(body)], logFiles });
    else this.update({ rows: [...rows, ...readRows(body ?? '')], logFiles });
    this.readNext(context);
  }

  private readNext(context: CaptureContext): void {
    const { metaFiles, logFiles, rows, jobs, meta } = this.state;
    const path = metaFiles?.[0] ?? logFiles[0];
    if (path !== undefined) {
      this.sendToObjectStore({ kind: 's3.get', path }, context);
      return;
    }
    // Each owner logs the jobs that it finds pending, so a job may be in the log twice.
    const uniqueJobs = new Map(jobs.map((job) => [job.version, job]));
    this.update({
      rows: rowsToApply(rows, meta),
      jobs: [...uniqueJobs.values()].toSorted((a, b) => a.ts - b.ts || a.version - b.version),
    });
    this.enter('apply-log', this.state.rows.length, context);
    this.writeNext(context);
  }

  /** Handles the end of a transaction. `found` holds the existing values of the keys that a plain INSERT was to write. */
  private onWritten(found: readonly (string | null)[], context: CaptureContext): void {
    const { executing } = this.state;
    if (executing !== null)
      context.ctx.trace({
        kind: 'ddl.applied',
        ...changefeedDdlFields(this.changefeed, executing),
        process: context.env.recoveryPd,
        error: null,
      });
    const duplicate = this.plan.reads.find((_, i) => found[i] !== null);
    if (duplicate === undefined) this.writeNext(context);
    else this.giveUp('failed', ['tool.duplicate-entry', duplicate], context);
  }

  /** Returns the transaction's writes, or none if an INSERT found a duplicate entry, which aborts the transaction. */
  override writes(found: readonly (string | null)[] = []): readonly TxnWrite[] {
    return found.some((value) => value !== null) ? [] : super.writes();
  }

  protected writeNext(context: CaptureContext): void {
    const { process } = this.options;
    const { rows, jobs, meta } = this.state;
    const [job] = jobs;
    this.update({ executing: null });
    if (job !== undefined && job.ts < (rows[0]?.commitTs ?? TS_MAX)) {
      this.update({ jobs: jobs.slice(1), executing: job });
      context.ctx.sometimes('recovery.redo-applies-ddl');
      this.execute(job, context);
    } else if (rows.length > 0) this.write(this.takeBatch(job?.ts ?? TS_MAX, context), context);
    else this.end({ kind: 'recovery.ended', process, way: 'redo', claimedTs: meta.resolvedTs }, context);
  }

  /** Executes a schema change by writing a copy of the job's row downstream, as the changefeed would. */
  protected execute(job: CommittedDdlJob, context: CaptureContext): void {
    this.transact(
      [],
      [{ op: 'put', key: ddlJobKey(job.version), value: encodeJob(job), sourceTs: job.ts }],
      context,
    );
  }

  /** Writes a batch downstream in one transaction. */
  protected write(batch: readonly RedoRow[], context: CaptureContext): void {
    const inserts = ruleOn(this.options.rules, 'R-REDO-SAFE-MODE') ? [] : batch.filter((row) => row.inserted);
    const last = new Map(
      batch.map(({ key, value, commitTs: sourceTs }): [string, TxnWrite] => [
        key,
        { op: value === null ? 'delete' : 'put', key, value, sourceTs },
      ]),
    );
    this.transact(
      inserts.map(({ key }) => key),
      [...last.values()],
      context,
    );
  }

  /**
   * Removes and returns the next batch: whole transactions up to the commit ts `limit`, until the batch size or the memory quota is
   * reached.
   */
  private takeBatch(limit: Ts, { ctx, env }: CaptureContext): readonly RedoRow[] {
    const { rows } = this.state;
    const quota = env.config.ticdc.memoryQuotaBytes;
    const enforcesQuota = ruleOn(env.rules, 'R-REDO-APPLY-QUOTA');
    let count = 0;
    let usedBytes = 0;
    let ofTxn = 0;
    let largestBytes = 0;
    for (const { key, value, commitTs: ts } of rows) {
      const opensTxn = ts !== rows[count - 1]?.commitTs;
      if (ts > limit) break;
      if (
        enforcesQuota &&
        opensTxn &&
        count > 0 &&
        (ctx.reaches('recovery.redo-batch', count) || usedBytes >= quota)
      )
        break;
      const bytes = rowBytes({ key, value, ts });
      ofTxn = opensTxn ? bytes : ofTxn + bytes;
      largestBytes = Math.max(largestBytes, ofTxn);
      usedBytes += bytes;
      count++;
    }
    ctx.trace({
      kind: 'sink.memory',
      capture: env.capture,
      changefeed: this.changefeed,
      used: usedBytes,
      quota,
      largest: largestBytes,
    });
    this.update({ rows: rows.slice(count) });
    return rows.slice(0, count);
  }
}

/**
 * Returns the rows in (checkpoint, resolved], sorted by commit ts and start ts. It drops duplicates, since two captures may have logged a
 * span that moved.
 */
function rowsToApply(rows: readonly RedoRow[], { checkpointTs, resolvedTs }: RedoMeta): readonly RedoRow[] {
  const rowsInRange = rows.filter(({ commitTs }) => commitTs > checkpointTs && commitTs <= resolvedTs);
  const uniqueRows = new Map(rowsInRange.map((row) => [`${row.commitTs} ${row.key}`, row]));
  return [...uniqueRows.values()].toSorted((a, b) => a.commitTs - b.commitTs || a.startTs - b.startTs);
}
