import { must, unreachable } from '../../base/assert.ts';
import { hash32 } from '../../base/hash.ts';
import { SharedLog } from '../../base/shared-log.ts';
import { createSchemaStatements, ddlStatement } from '../../formats/ddl.ts';
import type { SqlRow } from '../../formats/sql.ts';
import { changefeedDdlFields, ddlVerbAndTable } from '../../model/catalogue.ts';
import type { DatabaseConfig } from '../../model/config.ts';
import type { SqlTableRow, SinkPartitionProgress } from '../../model/frame.ts';
import type { ChangefeedId, ProcessId } from '../../model/ids.ts';
import type { Table } from '../../model/table-row.ts';
import { TS_ZERO } from '../../model/ts.ts';
import type { Actor, ActorContext, Message, Timer, QueuedWork } from '../../sim/actor.ts';
import { injectedWriteError } from '../../sim/write-errors.ts';
import { IDLE_CORES, startNext } from './cores.ts';
import type { Cores, Execution } from './cores.ts';
import { enqueued, nextToGrant, rowsOf } from './locks.ts';
import type { LockQueue, RowLocks } from './locks.ts';
import type { ExecuteDdl, ExecuteTxn, ExecuteTxnResponse, SqlError, SqlRequest, TxnRequest } from './msg.ts';
import { isIgnorable } from './msg.ts';
import { afterDdl, afterStatements, emptyTable, errorOfStatements } from './tables.ts';
import type { SqlTables } from './tables.ts';

const RESPONSE_BYTES = 40;
/** The time that building an index takes per row (modelled). */
const INDEX_US_PER_ROW = 10;
/** The length of one step of building an index. After a restart TiDB repeats only the last step. */
const INDEX_BUILD_STEP_US = 1_000_000;
/** The default of `innodb_lock_wait_timeout`. */
const LOCK_WAIT_US = 50_000_000;

/** A transaction between BEGIN and COMMIT. */
interface OpenTxn {
  readonly from: ProcessId;
  readonly txn: number;
  /** The number of transactions in the server's commit log at BEGIN, which identifies this transaction's snapshot. */
  readonly snapshot: number;
  /** The request with the transaction's statements, once it has arrived. */
  readonly request?: ExecuteTxn;
}

interface LockTimeout extends Timer {
  readonly kind: 'sql.lock-timeout';
  readonly from: ProcessId;
  readonly id: number;
}

interface Running extends Execution {
  readonly core: number;
}

interface Commit extends QueuedWork {
  readonly kind: 'sql.commit';
  readonly from: ProcessId;
  readonly request: ExecuteTxn;
  readonly snapshot: number;
}

/**
 * Signals progress of the schema change that is running on `table`. As a timer, it ends one step of the work. As a disk write, it commits
 * the schema change.
 */
interface Step extends Timer, QueuedWork {
  readonly kind: 'sql.step';
  readonly table: string;
}

interface Job {
  /** The client, or null if its connection was lost in a restart of the server. */
  readonly from: ProcessId | null;
  readonly request: ExecuteDdl;
  /** The remaining work, or null until the job is first in its table's queue. */
  readonly leftUs: number | null;
  /** When the work will be done, once it has started. */
  readonly doneAtUs?: number;
}

/** A transaction that took effect. */
export interface CommittedTxn {
  readonly statements: readonly string[];
  /** True for a schema change, which commits implicitly. */
  readonly isDdl?: true;
  /** The hash of this transaction and all earlier ones. */
  readonly digest: number;
}

/**
 * An SQL database, in which a transaction takes effect once its COMMIT is on disk. It logs the executed statements in order, so that a real
 * database can be brought to the same state.
 *
 * MySQL locks rows. In TiDB a sink's transactions are optimistic (tiflow: pkg/sink/mysql/config.go, defaultTiDBTxnMode): they lock
 * nothing, and COMMIT fails if another transaction has written one of their rows since BEGIN.
 */
export class SqlServerActor implements Actor {
  readonly groupCommit = true;
  private tables: SqlTables;
  private open: readonly OpenTxn[] = [];
  private locks: LockQueue = [];
  private cores: Cores = IDLE_CORES;
  /** By row, the length of the commit log after the row's last write or delete. Only TiDB uses this, to detect write conflicts. */
  private versions = new Map<string, number>();
  /** The unfinished schema changes, in order of arrival. Each waits for the earlier ones of its table. Row writes do not wait for them. */
  private jobs: readonly Job[] = [];
  private committed: SharedLog<CommittedTxn> = SharedLog.empty<CommittedTxn>();

  /** `initial` lists the tables that the database begins with, all empty. */
  constructor(
    readonly initial: readonly Table[],
    private readonly tidb: boolean,
    private readonly config: DatabaseConfig,
  ) {
    this.tables = new Map(initial.map((table) => [table.name, emptyTable(table)]));
  }

  start(ctx: ActorContext): void {
    ctx.sometimes('target.database-restarted', this.committed.length > 0);
    for (const table of new Set(this.jobs.map(tableOf))) this.work(table, ctx);
  }

  receive(from: ProcessId, message: Message, ctx: ActorContext): void {
    const request = message as SqlRequest;
    const { tidb } = this;
    if ((request.tidb ?? tidb) !== tidb) return answer(from, request, { tidb }, ctx);
    switch (request.kind) {
      case 'sql.begin':
      case 'sql.set-write-source':
      case 'sql.execute':
      case 'sql.commit':
      case 'sql.rollback':
        this.transact(from, request, ctx);
        return this.grant(ctx);
      case 'sql.ddl': {
        const error = injectedWriteError('sql-server', { ...request, is: 'schema-changes' }, ctx);
        if (error !== null) return answer(from, request, { error }, ctx);
        return this.queue({ from, request, leftUs: null }, ctx);
      }
      case 'sql.connect':
        return answer(from, request, {}, ctx);
      case 'sql.show-ddl-jobs':
        return answer(
          from,
          request,
          { building: request.tables.some((table) => this.isBuildingIndex(table)) },
          ctx,
        );
      default:
        return unreachable(request);
    }
  }

  timer(timer: Timer, ctx: ActorContext): void {
    if (timer.kind === 'sql.lock-timeout') return this.timeOut(timer as LockTimeout, ctx);
    const step = timer as Step;
    const job = must(this.firstOf(step.table), 'running job');
    const leftUs = Math.max(0, (job.leftUs ?? 0) - INDEX_BUILD_STEP_US);
    this.jobs = this.jobs.map((each) => (each === job ? { ...job, leftUs } : each));
    if (leftUs > 0) this.work(step.table, ctx);
    else ctx.write(step, job.request.bytes);
  }

  written(work: QueuedWork, ctx: ActorContext): void {
    const finishedWork = work as Commit | Step;
    if (finishedWork.kind === 'sql.commit') {
      answer(finishedWork.from, finishedWork.request, { error: this.commit(finishedWork, ctx) }, ctx);
      const releasedLocks = this.locksOf(finishedWork.from, finishedWork.request.id);
      this.locks = this.locks.filter((each) => each !== releasedLocks);
      return this.grant(ctx);
    }
    const job = must(this.firstOf(finishedWork.table), 'running job');
    this.jobs = this.jobs.filter((each) => each !== job);
    const error = this.commitDdl(job.request, ctx);
    if (job.from !== null) answer(job.from, job.request, { error }, ctx);
    this.work(finishedWork.table, ctx);
  }

  worked(_lane: string, work: QueuedWork, ctx: ActorContext): void {
    const { core, from, request } = work as Running;
    this.cores = { ...this.cores, busy: this.cores.busy.filter((each) => each !== core) };
    // Finish the statements only if their transaction was not rolled back while they ran.
    if (this.open.some((each) => each.from === from && each.request?.id === request.id))
      this.finishStatements(from, request, ctx);
    this.useIdleCores(ctx);
    this.grant(ctx);
  }

  /** Rolls back the peer's open transactions. A transaction whose COMMIT has arrived continues. */
  disconnected(peer: ProcessId, ctx: ActorContext): void {
    for (const { from, txn } of this.open) if (from === peer) this.rollBack(from, txn);
    this.grant(ctx);
  }

  /** Returns the clients of the open transactions whose row locks block a changefeed. */
  blockersOf(changefeed: ChangefeedId): readonly ProcessId[] {
    return this.locks
      .filter(({ state, blocks }) => state === 'held' && blocks.includes(changefeed))
      .map(({ from }) => from);
  }

  /** True if every CPU core is busy and more transactions are waiting for one. */
  get isSaturated(): boolean {
    return this.cores.waiting.length > 0;
  }

  /** Returns when the schema change that is running on a table will be done; null if none is running. */
  schemaChangeEndOf(table: string): number | null {
    return this.firstOf(table)?.doneAtUs ?? null;
  }

  /** Runs CREATE TABLE IF NOT EXISTS, as an operator does before adding tables to a changefeed. */
  create(tables: readonly Table[]): void {
    const missingTables = tables.filter(({ name }) => !this.tables.has(name));
    if (missingTables.length === 0) return;
    this.tables = new Map([
      ...this.tables,
      ...missingTables.map((each) => [each.name, emptyTable(each)] as const),
    ]);
    for (const statement of createSchemaStatements(missingTables))
      this.appendToLog([statement], { isDdl: true });
  }

  /** Every transaction that took effect, in order. */
  get log(): SharedLog<CommittedTxn> {
    return this.committed;
  }

  /** Returns the rows of a table, in numeric order of their keys. */
  rows(table: string): readonly SqlRow[] {
    return [...(this.tables.get(table)?.rows ?? [])]
      .map(([id, cells]) => ({ id, cells }))
      .toSorted((a, b) => Number(a.id) - Number(b.id));
  }

  status(): readonly SqlTableRow[] {
    return [...this.tables].map(([name, { columns, indexes, rows }]) => ({
      name,
      indexes,
      rows: rows.size,
      columns: columns.slice(1).map((column) => column.name),
    }));
  }

  parts(): readonly SinkPartitionProgress[] {
    return [...this.tables]
      .filter(([, { rows }]) => rows.size > 0)
      .map(([name, { rows }]) => ({ name, count: rows.size, upToTs: TS_ZERO }));
  }

  clone(): SqlServerActor {
    const copy = new SqlServerActor(this.initial, this.tidb, this.config);
    copy.tables = this.tables;
    copy.open = this.open;
    copy.locks = this.locks;
    copy.cores = this.cores;
    copy.versions = new Map(this.versions);
    copy.jobs = this.jobs;
    copy.committed = this.committed.clone();
    return copy;
  }

  /**
   * Returns the restarted server, which keeps all committed data. TiDB persists unfinished schema changes as jobs and resumes them; MySQL
   * loses them.
   */
  afterCrash(): SqlServerActor {
    const next = this.clone();
    next.open = [];
    next.locks = [];
    next.cores = IDLE_CORES;
    next.jobs = this.tidb ? this.jobs.map((job) => ({ ...job, from: null })) : [];
    return next;
  }

  private transact(from: ProcessId, request: TxnRequest, ctx: ActorContext): void {
    const { kind, id, txn } = request;
    if (kind === 'sql.rollback') return this.rollBack(from, txn);
    if (kind === 'sql.begin') {
      // A repeated BEGIN means that the client has closed the connection of its last attempt.
      this.rollBack(from, txn);
      this.open = [...this.open, { from, txn, snapshot: this.committed.length }];
    }
    const openTxn = this.open.find((each) => each.from === from && each.txn === txn);
    if (openTxn === undefined) return answer(from, request, { error: '2013 (lost connection)' }, ctx);
    if (kind === 'sql.execute') {
      this.open = this.open.map((each) => (each === openTxn ? { ...openTxn, request } : each));
      if (this.tidb) this.execute(from, request, ctx);
      else this.lock(from, request, ctx);
    } else if (kind === 'sql.commit') {
      const { snapshot } = openTxn;
      const work: Commit = {
        kind,
        from,
        snapshot,
        request: must(openTxn.request, 'statements before COMMIT'),
      };
      this.open = this.open.filter((each) => each !== openTxn);
      if (!this.tidb) this.setState(must(this.locksOf(from, id), 'locks before COMMIT'), 'committing');
      ctx.write(work, work.request.bytes);
    } else answer(from, request, {}, ctx);
  }

  private lock(from: ProcessId, request: ExecuteTxn, ctx: ActorContext): void {
    this.locks = enqueued(this.locks, from, request);
    const timeout: LockTimeout = { kind: 'sql.lock-timeout', from, id: request.id };
    if (nextToGrant(this.locks) === undefined) ctx.setTimer(LOCK_WAIT_US, timeout);
  }

  /**
   * Grants row locks to the transactions that no longer have to wait, and executes their statements. A statement can fail only now, for
   * example on a row that the locks' previous holder inserted.
   */
  private grant(ctx: ActorContext): void {
    for (let next = nextToGrant(this.locks); next !== undefined; next = nextToGrant(this.locks)) {
      this.setState(next, 'held');
      this.execute(next.from, next.request, ctx);
    }
  }

  /** Executes a transaction's statements: at once if rows take no time, and else on the next idle core. */
  private execute(from: ProcessId, request: ExecuteTxn, ctx: ActorContext): void {
    if (this.config.rowUs === 0) return this.finishStatements(from, request, ctx);
    this.cores = {
      ...this.cores,
      waiting: [...this.cores.waiting, { kind: 'sql.execution', from, request }],
    };
    this.useIdleCores(ctx);
  }

  private useIdleCores(ctx: ActorContext): void {
    const { cores: count, rowUs } = this.config;
    for (let next = startNext(this.cores, count); next !== null; next = startNext(this.cores, count)) {
      const { core, execution } = next;
      const work: Running = { ...execution, core };
      this.cores = next.cores;
      ctx.enqueue(`core-${core}`, work, rowsOf(execution.request).length * rowUs);
    }
  }

  private finishStatements(from: ProcessId, request: ExecuteTxn, ctx: ActorContext): void {
    const error = this.errorOf(request, ctx);
    if (error !== null) this.rollBack(from, request.txn);
    answer(from, request, { error }, ctx);
  }

  private timeOut({ from, id }: LockTimeout, ctx: ActorContext): void {
    const locks = this.locksOf(from, id);
    if (locks?.state !== 'waiting') return;
    this.rollBack(from, locks.request.txn);
    answer(from, locks.request, { error: '1205 (lock wait timeout)' }, ctx);
    this.grant(ctx);
  }

  private rollBack(from: ProcessId, txn: number): void {
    this.open = this.open.filter((each) => each.from !== from || each.txn !== txn);
    const waiting = this.cores.waiting.filter((each) => each.from !== from || each.request.txn !== txn);
    this.cores = { ...this.cores, waiting };
    this.locks = this.locks.filter(
      (each) => each.from !== from || each.request.txn !== txn || each.state === 'committing',
    );
  }

  /**
   * Returns the locks of one attempt. They are found by attempt id, since an earlier attempt at the same transaction may still be
   * committing.
   */
  private locksOf(from: ProcessId, id: number): RowLocks | undefined {
    return this.locks.find((each) => each.from === from && each.request.id === id);
  }

  private setState(locks: RowLocks, state: RowLocks['state']): void {
    this.locks = this.locks.map((each) => (each === locks ? { ...locks, state } : each));
  }

  private errorOf(request: ExecuteTxn, ctx: ActorContext): SqlError | null {
    const refusal = injectedWriteError('sql-server', { ...request, is: 'rows' }, ctx);
    const error = refusal ?? errorOfStatements(this.tables, request.statements);
    // An optimistic transaction checks uniqueness only at COMMIT (`tidb_constraint_check_in_place` is off).
    return this.tidb && error === 'ErrMySQLDuplicateEntry' ? null : error;
  }

  private commit({ from, request, snapshot }: Commit, ctx: ActorContext): SqlError | null {
    const { changefeed, statements, changes } = request;
    const unlockedRows = this.tidb ? rowsOf(request) : [];
    if (unlockedRows.some((row) => (this.versions.get(row) ?? 0) > snapshot)) {
      const error = '9007 (write conflict)';
      ctx.trace({ kind: 'target.refused', process: ctx.self, changefeed, write: 'rows', error });
      return error;
    }
    const after = afterStatements(this.tables, statements);
    if (!after.ok) return after.error;
    this.tables = after.value;
    const texts = statements.map(({ text }) => text);
    if (texts.length > 0) this.appendToLog(texts);
    for (const row of unlockedRows) this.versions.set(row, this.committed.length);
    ctx.trace({
      kind: 'sql.committed',
      process: ctx.self,
      changefeed,
      statements: statements.length,
      request: request.id,
      from,
      texts,
      keys: changes.map(({ key }) => key),
      tss: changes.map(({ ts }) => ts),
    });
    return null;
  }

  private firstOf(table: string): Job | undefined {
    return this.jobs.find((job) => tableOf(job) === table);
  }

  private isBuildingIndex(table: string): boolean {
    return this.jobs.some((job) => tableOf(job) === table && job.request.job.op === 'addIndex');
  }

  private queue(job: Job, ctx: ActorContext): void {
    const table = tableOf(job);
    const { changefeed, job: change } = job.request;
    if (this.isBuildingIndex(table))
      ctx.trace({ kind: 'ddl.queued', ...changefeedDdlFields(changefeed, change), process: ctx.self });
    this.jobs = [...this.jobs, job];
    if (this.firstOf(table) === job) this.work(table, ctx);
  }

  /** Begins the next step of a table's first job, if it has one. */
  private work(table: string, ctx: ActorContext): void {
    const job = this.firstOf(table);
    if (job === undefined) return;
    const leftUs = job.leftUs ?? this.durationUs(job);
    const doneAtUs = ctx.monotonicUs() + leftUs;
    this.jobs = this.jobs.map((each) => (each === job ? { ...job, leftUs, doneAtUs } : each));
    const step: Step = { kind: 'sql.step', table };
    ctx.setTimer(Math.min(leftUs, INDEX_BUILD_STEP_US), step);
  }

  /** Returns the time that a schema change takes. Only building an index takes any, since the other changes rewrite no rows. */
  private durationUs(job: Job): number {
    const table = this.tables.get(tableOf(job));
    const change = job.request.job;
    const buildsIndex = table !== undefined && change.op === 'addIndex' && afterDdl(this.tables, change).ok;
    return buildsIndex ? (table.rows.size + table.otherRows) * INDEX_US_PER_ROW : 0;
  }

  private commitDdl({ changefeed, job }: ExecuteDdl, ctx: ActorContext): SqlError | null {
    const after = afterDdl(this.tables, job);
    const error = after.ok ? null : after.error;
    if (after.ok) {
      this.tables = after.value;
      this.appendToLog([ddlStatement(job)], { isDdl: true });
    }
    if (error === null || isIgnorable(error))
      ctx.trace({ kind: 'ddl.applied', ...changefeedDdlFields(changefeed, job), process: ctx.self, error });
    return error;
  }

  private appendToLog(statements: readonly string[], kind: Pick<CommittedTxn, 'isDdl'> = {}): void {
    const previousDigest = this.committed.at(this.committed.length - 1)?.digest ?? 0;
    this.committed.push({ statements, ...kind, digest: hash32(statements.join(';'), previousDigest) });
  }
}

function tableOf({ request }: Job): string {
  return ddlVerbAndTable(request.job)[1];
}

function answer(
  to: ProcessId,
  { id }: SqlRequest,
  says: Partial<ExecuteTxnResponse>,
  ctx: ActorContext,
): void {
  const response: ExecuteTxnResponse = {
    kind: 'sql.execute-response',
    bytes: RESPONSE_BYTES,
    id,
    error: null,
    ...says,
  };
  ctx.send(to, response);
}
