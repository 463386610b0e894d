import { unreachable } from '../../base/assert.ts';
import { hash32 } from '../../base/hash.ts';
import { SharedLog } from '../../base/shared-log.ts';
import { ddlStatement } from '../../formats/ddl.ts';
import type { SqlRow } from '../../formats/sql.ts';
import { carriedJob, nameOfJob } from '../../model/catalogue.ts';
import type { SqlTableRow, TargetPart } from '../../model/frame.ts';
import type { ProcessId } from '../../model/ids.ts';
import { ACCOUNTS } from '../../model/table-row.ts';
import type { Table } from '../../model/table-row.ts';
import { TS_ZERO } from '../../model/ts.ts';
import type { Actor, Context, Message, Timer, Work } from '../../sim/actor.ts';
import type { ExecuteDdl, ExecuteTxn, ExecuteTxnResponse, SqlError, SqlMessage } from './msg.ts';
import { isIgnorable } from './msg.ts';
import { afterDdl, afterStatements, emptyTable } from './tables.ts';
import type { SqlTables } from './tables.ts';

const RESPONSE_BYTES = 40;
/** How long building an index takes for each row (modelled). */
const INDEX_US_PER_ROW = 10;

interface Commit extends Work {
  readonly kind: 'sql.commit';
  readonly from: ProcessId;
  readonly request: ExecuteTxn | ExecuteDdl;
}

/** An index is built: the schema change can be committed. */
interface Built extends Timer {
  readonly kind: 'sql.built';
  readonly work: Commit;
}

/** A transaction that took effect. */
export interface CommittedTxn {
  readonly statements: readonly string[];
  /** It is a schema change, which commits by itself. */
  readonly isDdl?: true;
  /** Of this one and all before it. */
  readonly digest: number;
}

/**
 * An SQL database: it executes a transaction and answers once that is on disk. What it executed is kept in order, so that a real database
 * can be brought to the same state.
 */
export class SqlServerActor implements Actor {
  private tables: SqlTables;
  /** Schema changes in the order of their arrival. Each waits for the earlier ones of its table; rows do not. */
  private altering: readonly Commit[] = [];
  private committed: SharedLog<CommittedTxn> = SharedLog.empty<CommittedTxn>();

  /** `initial`: the tables that it begins with, empty. */
  constructor(readonly initial: readonly Table[] = [ACCOUNTS]) {
    this.tables = new Map(initial.map((table) => [table.name, emptyTable(table)]));
  }

  start(): void {
    // Whoever wants something asks.
  }

  receive(from: ProcessId, message: Message, ctx: Context): void {
    const request = message as SqlMessage;
    switch (request.kind) {
      case 'sql.execute': {
        const work: Commit = { kind: 'sql.commit', from, request };
        ctx.write(work, request.bytes);
        return;
      }
      case 'sql.ddl': {
        const work: Commit = { kind: 'sql.commit', from, request };
        this.altering = [...this.altering, work];
        if (this.altering.filter((other) => tableOf(other) === tableOf(work)).length === 1)
          this.alter(work, ctx);
        return;
      }
      case 'sql.execute-response':
        return;
      default:
        unreachable(request);
    }
  }

  timer(timer: Timer, ctx: Context): void {
    const { work } = timer as Built;
    ctx.write(work, work.request.bytes);
  }

  written(work: Work, ctx: Context): void {
    const { from, request } = work as Commit;
    const error = request.kind === 'sql.ddl' ? this.commitDdl(request, ctx) : this.commit(from, request, ctx);
    const response: ExecuteTxnResponse = {
      kind: 'sql.execute-response',
      bytes: RESPONSE_BYTES,
      id: request.id,
      error,
    };
    ctx.send(from, response);
    if (request.kind !== 'sql.ddl') return;
    const [first, next] = this.altering.filter((other) => tableOf(other) === tableOf(work as Commit));
    this.altering = this.altering.filter((other) => other !== first);
    if (next !== undefined) this.alter(next, ctx);
  }

  worked(): void {
    // It has no lanes.
  }

  disconnected(): void {
    // Requests are answered or sent again.
  }

  /** Every transaction that took effect, in order. */
  get log(): SharedLog<CommittedTxn> {
    return this.committed;
  }

  /** The rows of each table, in the order of their keys as numbers. */
  rows(table: string): readonly SqlRow[] {
    return [...(this.tables.get(table)?.rows ?? [])]
      .map(([id, cells]) => ({ id, cells }))
      .toSorted((a, b) => Number(a.id) - Number(b.id));
  }

  status(): readonly SqlTableRow[] {
    return [...this.tables].map(([name, { columns, indexes, rows }]) => ({
      ...{ name, indexes, rows: rows.size },
      columns: columns.slice(1).map((column) => column.name),
    }));
  }

  parts(): readonly TargetPart[] {
    return [...this.tables]
      .filter(([, { rows }]) => rows.size > 0)
      .map(([name, { rows }]) => ({ name, count: rows.size, upToTs: TS_ZERO }));
  }

  clone(): SqlServerActor {
    const copy = new SqlServerActor(this.initial);
    copy.tables = this.tables;
    copy.altering = this.altering;
    copy.committed = this.committed.clone();
    return copy;
  }

  /** Only what was on disk had taken effect. */
  afterCrash(): SqlServerActor {
    const next = this.clone();
    next.altering = [];
    return next;
  }

  private commit(
    from: ProcessId,
    { changefeed, statements, changes }: ExecuteTxn,
    ctx: Context,
  ): SqlError | null {
    const after = afterStatements(this.tables, statements);
    if (!after.ok) return after.error;
    this.tables = after.value;
    const texts = statements.map(({ text }) => text);
    if (texts.length > 0) this.keep(texts);
    ctx.trace({
      ...{ kind: 'sql.committed', process: ctx.self, changefeed, statements: statements.length },
      ...{ from, texts },
      keys: changes.map(({ key }) => key),
      tss: changes.map(({ ts }) => ts),
    });
    return null;
  }

  /** Only an index takes time: the other changes rewrite no row. */
  private alter(work: Commit, ctx: Context): void {
    const { job } = work.request as ExecuteDdl;
    const table = this.tables.get(tableOf(work));
    const builds = table !== undefined && job.op === 'addIndex' && afterDdl(this.tables, job).ok;
    const built: Built = { kind: 'sql.built', work };
    ctx.setTimer(builds ? (table.rows.size + table.otherRows) * INDEX_US_PER_ROW : 0, built);
  }

  private commitDdl({ changefeed, job }: ExecuteDdl, ctx: Context): SqlError | null {
    const after = afterDdl(this.tables, job);
    const error = after.ok ? null : after.error;
    if (after.ok) {
      this.tables = after.value;
      this.keep([ddlStatement(job)], { isDdl: true });
    }
    if (error === null || isIgnorable(error))
      ctx.trace({ kind: 'ddl.applied', ...carriedJob(changefeed, job), process: ctx.self, error });
    return error;
  }

  private keep(statements: readonly string[], kind: Pick<CommittedTxn, 'isDdl'> = {}): void {
    const before = this.committed.at(this.committed.length - 1)?.digest ?? 0;
    this.committed.push({ statements, ...kind, digest: hash32(statements.join(';'), before) });
  }
}

function tableOf({ request }: Commit): string {
  return request.kind === 'sql.ddl' ? nameOfJob(request.job)[1] : '';
}
