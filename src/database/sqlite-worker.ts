import { expose } from 'comlink';
import initSqlJs from 'sql.js';
import wasm from 'sql.js/dist/sql-wasm-browser.wasm?url';
import type { Result } from '../base/result.ts';
import { SQL_HISTORY_START } from '../model/sql-history.ts';
import type { SqlHistory, SqlHistoryPosition } from '../model/sql-history.ts';
import { SqliteMirror } from './mirror.ts';
import type { QueryResult } from './mirror.ts';

const mirror = initSqlJs({ locateFile: () => wasm }).then((sql) => new SqliteMirror(sql));

const end = {
  /** Resolves when SQLite has loaded. */
  async begin(): Promise<SqlHistoryPosition> {
    await mirror;
    return SQL_HISTORY_START;
  },
  /**
   * Replays the simulated database's `committed` transactions into SQLite, and runs the query. Also returns how far SQLite has replayed,
   * for the next call.
   */
  async query(
    committed: SqlHistory,
    text: string,
  ): Promise<{ answer: Result<QueryResult>; followed: SqlHistoryPosition }> {
    const sqlite = await mirror;
    sqlite.follow(committed);
    const answer = sqlite.query(text);
    return { answer, followed: sqlite.followed };
  },
};

export type SqliteWorkerApi = typeof end;

expose(end);
