import { expose } from 'comlink';
import initSqlJs from 'sql.js';
import wasm from 'sql.js/dist/sql-wasm-browser.wasm?url';
import type { Result } from '../base/result.ts';
import { NOTHING_FOLLOWED } from '../model/committed.ts';
import type { Committed, Followed } from '../model/committed.ts';
import { Mirror } from './mirror.ts';
import type { Answer } from './mirror.ts';

const mirror = initSqlJs({ locateFile: () => wasm }).then((sql) => new Mirror(sql));

const end = {
  /** Resolves when SQLite has loaded. */
  async begin(): Promise<Followed> {
    await mirror;
    return NOTHING_FOLLOWED;
  },
  /** Replays `committed` and runs the query. Also returns how far SQLite has replayed, for the next call. */
  async query(committed: Committed, text: string): Promise<{ answer: Result<Answer>; followed: Followed }> {
    const sqlite = await mirror;
    sqlite.follow(committed);
    const answer = sqlite.query(text);
    return { answer, followed: sqlite.followed };
  },
};

export type WorkerEnd = typeof end;

expose(end);
