import { openDatabase } from '../database/client.ts';
import type { Database } from '../database/client.ts';
import type { ProcessId } from '../model/ids.ts';
import type { EngineCalls } from '../worker/protocol.ts';

/** Starts SQLite in a worker of its own, with the rows that a simulated database has at the cursor. */
export function openSqliteFor(engine: EngineCalls, process: ProcessId): Database {
  return openDatabase(
    () =>
      new Worker(new URL('../database/sqlite-worker.ts', import.meta.url), {
        type: 'module',
        name: 'sqlite',
      }),
    (since) => engine.committed(process, since),
  );
}
