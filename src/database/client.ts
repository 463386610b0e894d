import type { Endpoint, Remote } from 'comlink';
import { wrap } from 'comlink';
import type { Result } from '../base/result.ts';
import { fail } from '../base/result.ts';
import { SQL_HISTORY_START } from '../model/sql-history.ts';
import type { SqlHistory, SqlHistoryPosition } from '../model/sql-history.ts';
import type { QueryResult } from './mirror.ts';
import type { SqliteWorkerApi } from './sqlite-worker.ts';

export type { QueryResult } from './mirror.ts';

/** The timeout of a query. It is longer than any query over a few thousand rows takes. */
const QUERY_TIMEOUT_MS = 2_000;

/** The part of the `Worker` interface that the client uses. */
interface WorkerPort extends Endpoint {
  terminate(): void;
}

/**
 * Returns the transactions that the simulated database committed after `since`, up to the time that the page shows; null if the database
 * does not exist then.
 */
export type TransactionSource = (since: SqlHistoryPosition) => Promise<SqlHistory | null>;

/** A SQLite instance that mirrors the rows of a simulated database. */
export interface Database {
  /** Runs a SQL query against the simulated database, as of the time that the page shows. */
  query(text: string): Promise<Result<QueryResult>>;
  close(): void;
}

export function openDatabase(startWorker: () => WorkerPort, source: TransactionSource): Database {
  return new Client(startWorker, source);
}

class Client implements Database {
  private worker: WorkerPort;
  private remote: Remote<SqliteWorkerApi>;
  private position: SqlHistoryPosition = SQL_HISTORY_START;
  private ready: Promise<unknown>;
  /** The previous query. Queries run one at a time, because each continues from the state in which the previous one left SQLite. */
  private last: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly startWorker: () => WorkerPort,
    private readonly source: TransactionSource,
  ) {
    this.worker = startWorker();
    this.remote = wrap<SqliteWorkerApi>(this.worker);
    this.ready = this.remote.begin();
  }

  query(text: string): Promise<Result<QueryResult>> {
    const answer = this.last.then(() => this.ask(text));
    this.last = answer.catch(() => undefined);
    return answer;
  }

  close(): void {
    this.worker.terminate();
  }

  private async ask(text: string): Promise<Result<QueryResult>> {
    await this.ready;
    const sqlHistory = await this.source(this.position);
    if (sqlHistory === null) return fail('there is no such database at this moment');
    const { promise: timeout, resolve } = Promise.withResolvers<null>();
    const timer = setTimeout(() => resolve(null), QUERY_TIMEOUT_MS);
    const reply = await Promise.race([this.remote.query(sqlHistory, text), timeout]);
    clearTimeout(timer);
    if (reply === null) {
      this.startOver();
      return fail(`no answer within ${QUERY_TIMEOUT_MS / 1_000} s: stopped`);
    }
    this.position = reply.followed;
    return reply.answer;
  }

  /** Replaces the worker, which is the only way to stop an endless query. */
  private startOver(): void {
    this.worker.terminate();
    this.worker = this.startWorker();
    this.remote = wrap<SqliteWorkerApi>(this.worker);
    this.ready = this.remote.begin();
    this.position = SQL_HISTORY_START;
  }
}
