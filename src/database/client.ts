import type { Endpoint, Remote } from 'comlink';
import { wrap } from 'comlink';
import type { Result } from '../base/result.ts';
import { fail } from '../base/result.ts';
import { NOTHING_FOLLOWED } from '../model/committed.ts';
import type { Committed, Followed } from '../model/committed.ts';
import type { Answer } from './mirror.ts';
import type { WorkerEnd } from './sqlite-worker.ts';

export type { Answer } from './mirror.ts';

/** Longer than any question about a few thousand rows takes. */
const QUERY_MS = 2_000;

/** The part of a `Worker` that is used. */
interface WorkerPort extends Endpoint {
  terminate(): void;
}

/** What the simulated database has executed up to the page's cursor, from where SQLite stands; null where there is none. */
export type Source = (since: Followed) => Promise<Committed | null>;

/** SQLite with the rows of a simulated database. */
export interface Database {
  /** Answers as of the page's cursor. */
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
  /** Questions are asked one after the other: each goes on from where the one before left SQLite. */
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

  /** An endless query ends with its worker. */
  private startOver(): void {
    this.worker.terminate();
    this.worker = this.startWorker();
    this.remote = wrap<WorkerEnd>(this.worker);
    this.ready = this.remote.begin();
    this.at = NOTHING_FOLLOWED;
  }
}
