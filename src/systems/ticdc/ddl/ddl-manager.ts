import {
  isGlobalBarrier,
  changefeedDdlFields,
  jobThatEndedTable,
  createsTableId,
  ddlVerbAndTable,
  tableAt,
  tablesAfterDdlJob,
  tablesAt,
} from '../../../model/catalogue.ts';
import type { Catalogue, CommittedDdlJob } from '../../../model/catalogue.ts';
import { ruleOn } from '../../../model/config.ts';
import type { DdlRow } from '../../../model/frame.ts';
import { DEFAULT_SINK } from '../../../model/sink-uri.ts';
import { tablesPassingFilter, filterAccepts, filterAcceptsJob } from '../../../model/table-filter.ts';
import type { Table } from '../../../model/table-row.ts';
import { maxTs, minTs, TS_MAX, type Ts } from '../../../model/ts.ts';
import type { ResolvedTsHoldReason } from '../../../model/words/held.ts';
import type { ChangefeedStateReason } from '../../../model/words/servers.ts';
import type { CaptureContext } from '../capture-context.ts';
import type { Position } from '../keys.ts';
import type { ChangefeedSpec, DdlBarriers } from '../msg.ts';
import { DdlLog } from '../redo/ddl-log.ts';
import { carriesJob } from '../span.ts';
import { DdlSink } from './ddl-sink.ts';
import type { JobPuller } from './job-puller.ts';
import { firstRefused } from './renames.ts';

/** The stale DDL state that a restarted changefeed wrongly keeps if the rule R-DDL-FORGET is off. */
export interface StaleDdlState {
  readonly tables: readonly Table[];
  readonly job: CommittedDdlJob;
}

/**
 * The owner's part in the schema changes of one changefeed (tiflow: cdc/owner/ddl_manager.go). It executes them one at a time:
 *
 *     pulled: a barrier at D ──stored checkpoint = D──▶ sent ──answered──▶ stored barrier > D ──▶ the tables change, rows go on
 *
 * Each step waits for etcd, so that the next owner can tell from the checkpoint and the barrier what is left to do. With a redo log, a DDL
 * job counts as known only once it is in a log file. It is sent only once the log's checkpoint has reached it, because a recovery from the
 * log could not write older rows into the changed table.
 */
export class DdlManager {
  private catalogue: Catalogue | null = null;
  /** The tables that pass the changefeed's filter. Null until the jobs up to the checkpoint are known. */
  private tablesNow: readonly Table[] | null = null;
  /** All jobs up to this ts are finished. */
  private passedTs: Ts;
  /** All jobs up to this ts are known, and are in the redo log if there is one. */
  private knownTs: Ts;
  /** All jobs up to this ts have been taken from the puller, so they are pending or finished. */
  private takenTs: Ts;
  /** True while the DDL barrier is unknown: etcd had none stored, and no DDL jobs have been pulled yet. */
  private unknown: boolean;
  private pending: readonly CommittedDdlJob[] = [];
  private sending: DdlSink | null = null;
  private jobsHeldBy: readonly ResolvedTsHoldReason[] = [];
  private refused: ChangefeedStateReason | null = null;
  /** The writer of DDL jobs to the redo log, or null without a redo log. */
  readonly log: DdlLog | null;

  constructor(
    private readonly spec: ChangefeedSpec,
    { checkpoint, barrier }: Position,
    /** True if a job at the checkpoint may not have been executed yet, and so must be executed again. */
    repeats: boolean,
    private readonly leftover: StaleDdlState | null,
  ) {
    this.passedTs = repeats ? ((checkpoint - 1) as Ts) : checkpoint;
    this.takenTs = this.passedTs;
    this.knownTs = maxTs(checkpoint, barrier ?? checkpoint);
    this.unknown = barrier === undefined;
    this.log = spec.redo === undefined ? null : new DdlLog(spec.id);
  }

  static from(
    spec: ChangefeedSpec,
    stored: Position,
    former: DdlManager | null,
    { ctx, env }: CaptureContext,
  ): DdlManager {
    const { rules } = env;
    const atBarrier = stored.barrier === stored.checkpoint || !ruleOn(rules, 'R-DDL-ONCE');
    ctx.sometimes('ddl.next-owner-starts-at-barrier', stored.barrier === stored.checkpoint);
    const staleDdlState = ruleOn(rules, 'R-DDL-FORGET') ? null : (former?.currentJobState ?? null);
    return new DdlManager(spec, stored, atBarrier && ruleOn(rules, 'R-DDL-RESUME'), staleDdlState);
  }

  get tables(): readonly Table[] | null {
    return this.tablesNow;
  }

  /**
   * The reason that the changefeed cannot replicate an upcoming job, or null. It is set when the job is pulled, before the checkpoint
   * reaches it.
   */
  get refusal(): ChangefeedStateReason | null {
    return this.refused;
  }

  get hasPending(): boolean {
    return this.pending.length > 0;
  }

  get sink(): DdlSink | null {
    return this.sending;
  }

  /** The barrier ts to store with the checkpoint: no earlier job is left to execute. Undefined while it is unknown. */
  get barrier(): Ts | undefined {
    if (this.unknown) return undefined;
    return minTs(this.knownTs, this.pending[this.sending?.done === true ? 1 : 0]?.ts ?? TS_MAX);
  }

  /**
   * The upper limit of the changefeed's checkpoint. Even an executed DDL job holds the checkpoint back, until the job's tables have spans.
   */
  get checkpointMax(): Ts {
    return minTs(this.knownTs, this.pending[0]?.ts ?? TS_MAX);
  }

  /** The ts up to which every job is known, and is in the redo log if there is one. */
  get resolvedTs(): Ts {
    return this.knownTs;
  }

  /** The ts up to which no pending job creates a table id, so that the current spans cover all tables. */
  get coveredTs(): Ts {
    return minTs(this.knownTs, this.pending.find(createsTableId)?.ts ?? TS_MAX);
  }

  /**
   * Takes newly pulled DDL jobs, and advances the first pending one. `jobs` is null until this capture's processor runs the changefeed.
   * `redoCheckpoint` is the checkpoint in the redo log's newest meta file.
   */
  tick(stored: Position, jobs: JobPuller | null, context: CaptureContext, redoCheckpoint = TS_MAX): void {
    if (jobs !== null) this.take(jobs, context);
    this.log?.tick(context);
    this.knownTs = maxTs(this.knownTs, minTs(this.takenTs, this.log?.durable ?? TS_MAX));
    const [job] = this.pending;
    if (job === undefined || minTs(stored.checkpoint, redoCheckpoint) < job.ts) return;
    this.sending ??= DdlSink.send(this.spec.sink ?? DEFAULT_SINK, this.spec.id, job, context);
    this.sending.tick(context);
    // The jobs of one RENAME statement share a ts, so only the last waits for the stored barrier to pass it.
    const isLastJobAtTs = this.pending[1]?.ts !== job.ts;
    if (!this.sending.done || (isLastJobAtTs && (stored.barrier ?? job.ts) <= job.ts)) return;
    this.sending = null;
    this.pending = this.pending.slice(1);
    this.passedTs = job.ts;
    const { leftover, tablesNow } = this;
    this.tablesNow =
      leftover?.job.ts === job.ts
        ? leftover.tables
        : tablesPassingFilter(this.spec.filter, tablesAfterDdlJob(tablesNow ?? [], job));
  }

  barriers({ env: { rules } }: CaptureContext): DdlBarriers {
    if (!ruleOn(rules, 'R-DDL-BARRIER')) return { global: this.knownTs, tables: [] };
    const tables = new Map<number, Ts>();
    for (const { before, ts } of this.pending)
      if (before !== null && !(tables.has(before.id) && ruleOn(rules, 'R-DDL-BARRIER-MIN')))
        tables.set(before.id, ts);
    return {
      global: minTs(this.knownTs, this.pending.find(isGlobal)?.ts ?? TS_MAX),
      tables: [...tables].map(([table, ts]) => ({ table, ts })),
    };
  }

  /** True if a finished job has dropped the table, truncated it, or renamed it out of the filter. */
  isGone(table: number): boolean {
    const { catalogue, passedTs } = this;
    if (catalogue === null) return false;
    const name = tableAt(catalogue, table, passedTs)?.name;
    return name === undefined
      ? (jobThatEndedTable(catalogue, table)?.ts ?? TS_MAX) <= passedTs
      : !filterAccepts(this.spec.filter, name);
  }

  /** Returns the reasons that hold the checkpoint at `checkpointMax`. */
  blame(nowUs: number): readonly ResolvedTsHoldReason[] {
    const [job] = this.pending;
    if (job === undefined) return [['held.ddl-jobs', this.knownTs], ...this.jobsHeldBy];
    if (this.sending === null && this.log !== null) return [['held.ddl-redo', ...ddlVerbAndTable(job)]];
    if (this.sending === null || this.sending.done)
      return [['held.ddl-waits', ...ddlVerbAndTable(job), job.ts]];
    return [this.sending.blame(nowUs)];
  }

  row(nowUs: number): DdlRow {
    const { sending } = this;
    const pendingJobs = this.pending.map((job) => {
      const [verb, table] = ddlVerbAndTable(job);
      const runningUs = sending?.job.ts === job.ts ? sending.runningUs(nowUs) : null;
      return { verb, table, tableId: isGlobal(job) ? null : (job.before?.id ?? null), ts: job.ts, runningUs };
    });
    return { resolvedTs: this.knownTs, pending: pendingJobs };
  }

  clone(): DdlManager {
    const copy = new DdlManager(
      this.spec,
      { checkpoint: this.knownTs, resolved: this.knownTs },
      false,
      this.leftover,
    );
    return Object.assign(copy, this, {
      sending: this.sending?.clone() ?? null,
      log: this.log?.clone() ?? null,
    });
  }

  private get currentJobState(): StaleDdlState | null {
    const { sending, tablesNow } = this;
    return sending === null || tablesNow === null ? null : { job: sending.job, tables: tablesNow };
  }

  private take({ catalogue, resolved, client }: JobPuller, { ctx, env }: CaptureContext): void {
    this.jobsHeldBy = client.heldBy(ctx.monotonicUs());
    if (resolved <= this.takenTs || this.refused !== null) return;
    this.catalogue = catalogue;
    this.tablesNow ??= tablesPassingFilter(this.spec.filter, tablesAt(catalogue, this.passedTs));
    const jobs = catalogue.jobs.filter(
      (job) => job.ts > this.takenTs && job.ts <= resolved && carriesJob(this.spec, job),
    );
    const firstRefusal = firstRefused(jobs, this.spec.filter, env.rules);
    const untilTs = firstRefusal === null ? resolved : ((firstRefusal.ts - 1) as Ts);
    this.refused = firstRefusal?.reason ?? null;
    for (const job of jobs) {
      if (job.ts > untilTs || !filterAcceptsJob(this.spec.filter, job)) continue;
      this.log?.add(job);
      this.pending = [...this.pending, job];
      ctx.sometimes('ddl.several-jobs-pending', this.pending.length > 1);
      ctx.trace({ kind: 'ddl.pulled', ...changefeedDdlFields(this.spec.id, job), global: isGlobal(job) });
    }
    this.takenTs = untilTs;
    this.unknown = false;
  }
}

function isGlobal({ op }: CommittedDdlJob): boolean {
  return isGlobalBarrier(op);
}
