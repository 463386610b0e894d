import { unreachable } from '../../base/assert.ts';
import { hash32 } from '../../base/hash.ts';
import { SharedLog } from '../../base/shared-log.ts';
import type { SqlRow, SqlStatement } from '../../formats/sql.ts';
import type { TargetPart } from '../../model/frame.ts';
import type { ProcessId } from '../../model/ids.ts';
import { TABLES } from '../../model/table-row.ts';
import { TS_ZERO } from '../../model/ts.ts';
import type { Actor, Context, Message, Work } from '../../sim/actor.ts';
import type { ExecuteTxn, ExecuteTxnResponse, SqlMessage } from './msg.ts';

const RESPONSE_BYTES = 40;

interface Commit extends Work {
  readonly kind: 'sql.commit';
  readonly from: ProcessId;
  readonly request: ExecuteTxn;
}

/** By primary key. */
type Rows = ReadonlyMap<string, SqlRow['cells']>;

/** A transaction that took effect. */
export interface CommittedTxn {
  readonly statements: readonly string[];
  /** Of this one and all before it. */
  readonly digest: number;
}

/**
 * An SQL database: it executes a transaction and answers once that is on disk. What it executed is kept in order, so that a real database
 * can be brought to the same state.
 */
export class SqlServerActor implements Actor {
  private tables = new Map<string, Rows>(TABLES.map(({ name }) => [name, new Map()]));
  private committed: SharedLog<CommittedTxn> = SharedLog.empty<CommittedTxn>();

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
      case 'sql.execute-response':
        return;
      default:
        unreachable(request);
    }
  }

  timer(): void {
    // It sets none.
  }

  written(work: Work, ctx: Context): void {
    const { from, request } = work as Commit;
    const { id, changefeed, statements, changes } = request;
    const after = this.execute(statements);
    const error = after === null ? 'ErrMySQLDuplicateEntry' : null;
    if (after !== null) {
      this.tables = after;
      const texts = statements.map(({ text }) => text);
      if (texts.length > 0) this.keep(texts);
      ctx.trace({
        ...{ kind: 'sql.committed', process: ctx.self, changefeed, statements: statements.length },
        ...{ from, texts },
        keys: changes.map(({ key }) => key),
        tss: changes.map(({ ts }) => ts),
      });
    }
    const response: ExecuteTxnResponse = { kind: 'sql.execute-response', bytes: RESPONSE_BYTES, id, error };
    ctx.send(from, response);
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
    return [...(this.tables.get(table) ?? [])]
      .map(([id, cells]) => ({ id, cells }))
      .toSorted((a, b) => Number(a.id) - Number(b.id));
  }

  parts(): readonly TargetPart[] {
    return [...this.tables]
      .filter(([, rows]) => rows.size > 0)
      .map(([name, rows]) => ({ name, count: rows.size, upToTs: TS_ZERO }));
  }

  clone(): SqlServerActor {
    const copy = new SqlServerActor();
    // Tables are replaced and never changed.
    copy.tables = new Map(this.tables);
    copy.committed = this.committed.clone();
    return copy;
  }

  /** Only what was on disk had taken effect. */
  afterCrash(): SqlServerActor {
    return this.clone();
  }

  private keep(statements: readonly string[]): void {
    const before = this.committed.at(this.committed.length - 1)?.digest ?? 0;
    this.committed.push({ statements, digest: hash32(statements.join(';'), before) });
  }

  /** The tables after the statements; null where one fails, and then none has an effect. */
  private execute(statements: readonly SqlStatement[]): Map<string, Rows> | null {
    const after = new Map<string, Map<string, SqlRow['cells']>>();
    for (const { does, table, rows } of statements) {
      const held = after.get(table) ?? new Map(this.tables.get(table));
      after.set(table, held);
      for (const { id, cells } of rows) {
        if (does === 'insert' && held.has(id)) return null;
        if (does === 'delete') held.delete(id);
        // An UPDATE whose row is not there changes nothing.
        else if (does !== 'update' || held.has(id)) held.set(id, cells);
      }
    }
    return new Map([...this.tables, ...after]);
  }
}
