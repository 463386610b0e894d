import type { Endpoint, Remote } from 'comlink';
import { wrap } from 'comlink';
import type { Result } from '../base/result.ts';
import { fail } from '../base/result.ts';
import { NOTHING_FOLLOWED } from '../model/committed.ts';
import type { Committed, Followed } from '../model/committed.ts';
import type { Answer } from './mirror.ts';
import type { WorkerEnd } from './sqlite-worker.ts';

export type { Answer } from './mirror.ts';

/** The timeout of a query. It is longer than any query over a few thousand rows takes. */
const QUERY_MS = 2_000;

/** The part of the `Worker` interface that the client uses. */
interface WorkerPort extends Endpoint {
  terminate(): void;
}

/**
 * Returns the transactions that the simulated database committed after `since`, up to the playhead; null if the database does not exist
 * then.
 */
export type Source = (since: Followed) => Promise<Committed | null>;

/** A SQLite instance that mirrors the rows of a simulated database. */
export interface Database {
  /** Runs a SQL query against the database's state at the playhead. */
  query(text: string): Promise<Result<Answer>>;
  close(): void;
}

export function openDatabase(startWorker: () => WorkerPort, source: Source): Database {
  return new Client(startWorker, source);
}

class Client implements Database {
  private worker: WorkerPort;
  private remote: Remote<WorkerEnd>;
  private at: Followed = NOTHING_FOLLOWED;
  private ready: Promise<unknown>;
  /** The previous query. Queries run one at a time, because each continues from the state in which the previous one left SQLite. */
  private last: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly startWorker: () => WorkerPort,
    private readonly source: Source,
  ) {
    this.worker = startWorker();
    this.remote = wrap<WorkerEnd>(this.worker);
    this.ready = this.remote.begin();
  }

  query(text: string): Promise<Result<Answer>> {
    const answer = this.last.then(() => this.ask(text));
    this.last = answer.catch(() => undefined);
    return answer;
  }

  close(): void {
    this.worker.terminate();
  }

  private async ask(text: string): Promise<Result<Answer>> {
    await this.ready;
    const committed = await this.source(this.at);
    if (committed === null) return fail('there is no such database at this moment');
    let timer: ReturnType<typeof setTimeout> | undefined;
    const late = new Promise<null>((resolve) => {
      timer = setTimeout(() => resolve(null), QUERY_MS);
    });
    const reply = await Promise.race([this.remote.query(committed, text), late]);
    clearTimeout(timer);
    if (reply === null) {
      this.startOver();
      return fail(`no answer within ${QUERY_MS / 1_000} s: stopped`);
    }
    this.at = reply.followed;
    return reply.answer;
  }

  /** Replaces the worker, which is the only way to stop an endless query. */
  private startOver(): void {
    this.worker.terminate();
    this.worker = this.startWorker();
    this.remote = wrap<WorkerEnd>(this.worker);
    this.ready = this.remote.begin();
    this.at = NOTHING_FOLLOWED;
  }
}
