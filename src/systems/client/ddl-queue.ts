import { ddlVerbAndTable, splitIntoSingleTableJobs } from '../../model/catalogue.ts';
import type { DdlJob } from '../../model/catalogue.ts';
import { ddlJobKey } from '../../model/record-key.ts';
import type { ActorContext } from '../../sim/actor.ts';
import type { TxnWork } from '../tikv-client/txn/work.ts';
import type { Ending } from './operation.ts';
import type { TxnSpec } from './operations/txn-program.ts';

/** Fires when a DDL job has passed through its schema states, so that the transaction that writes its row in the job table can start. */
export interface JobTimer {
  readonly kind: 'client.job';
  readonly job: DdlJob;
}

/**
 * The bounds of the random delay before a DDL job's last transaction. The delay stands in for the intermediate schema states, which TiCDC
 * does not see.
 */
const STATES_MIN_US = 5_000;
const STATES_MAX_US = 50_000;

/** The default lock TTL of client-go. */
const LOCK_TTL_MS = 3_000;

/**
 * The queue of unfinished schema changes. Like TiDB's DDL owner, it runs one job at a time for each table, and the jobs of different tables
 * concurrently. A job is retried until its row is committed, even after a crash.
 */
export class DdlQueue {
  private running: readonly number[] = [];

  constructor(private jobs: readonly DdlJob[] = []) {}

  submit(job: DdlJob, sql: string, ctx: ActorContext): void {
    this.jobs = [...this.jobs, job];
    ctx.trace({ kind: 'ddl.submitted', ...traceFieldsOf(job), sql });
    this.startJobs(ctx);
  }

  startJobs(ctx: ActorContext): void {
    this.jobs.forEach((job, i) => {
      if (this.running.includes(job.version) || this.jobs.slice(0, i).some((other) => collide(job, other)))
        return;
      this.running = [...this.running, job.version];
      const timer: JobTimer = { kind: 'client.job', job };
      ctx.setTimer(ctx.rng('ddl').between(STATES_MIN_US, STATES_MAX_US), timer);
    });
  }

  onEnded(job: DdlJob, how: Ending, { commitTs, startTs, mutations }: TxnWork, ctx: ActorContext): void {
    this.running = this.running.filter((version) => version !== job.version);
    if (how === 'acked') {
      this.jobs = this.jobs.filter(({ version }) => version !== job.version);
      ctx.trace({ kind: 'ddl.done', ...traceFieldsOf(job), ts: mutations.length > 0 ? commitTs : startTs });
    }
    this.startJobs(ctx);
  }

  clone(): DdlQueue {
    const copy = new DdlQueue(this.jobs);
    copy.running = this.running;
    return copy;
  }

  afterCrash(): DdlQueue {
    return new DdlQueue(this.jobs);
  }
}

export function transactionOf(job: DdlJob): TxnSpec {
  return {
    op: 'txn',
    purpose: ['ddl.job', ...ddlVerbAndTable(job)],
    reads: [ddlJobKey(job.version)],
    program: { type: 'job', job },
    lockTtlMs: LOCK_TTL_MS,
    asyncCommit: false,
    keepAlive: false,
  };
}

/** True if two jobs involve the same table. Tables are compared by name, since a new table may take the name that another one frees. */
function collide(a: DdlJob, b: DdlJob): boolean {
  return namesOf(a).some((name) => namesOf(b).includes(name));
}

function namesOf(job: DdlJob): readonly string[] {
  return splitIntoSingleTableJobs(job).flatMap(({ before, after }) =>
    [before, after].flatMap((table) => table?.name ?? []),
  );
}

function traceFieldsOf(job: DdlJob) {
  const [verb, table] = ddlVerbAndTable(job);
  return { version: job.version, verb, table };
}
