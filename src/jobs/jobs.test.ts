import { describe, expect, test } from 'vitest';
import { JobQueue } from './job-queue.ts';
import { finished, unfinished, untilDone } from './until-done.ts';
import { WorkAhead } from './work-ahead.ts';
import { WorkerPool, type PoolWorker } from './worker-pool.ts';

const settled = () => new Promise((resolve) => setTimeout(resolve));

/** A worker whose job ends when the test says so. */
class FakeWorker implements PoolWorker {
  status: PoolWorker['status'] = 'idle';
  job: number | null = null;
  private reply = Promise.withResolvers<number>();

  run(job: number): Promise<number> {
    [this.status, this.job, this.reply] = ['busy', job, Promise.withResolvers()];
    return this.reply.promise;
  }

  finish(): void {
    this.reply.resolve(this.job ?? -1);
    [this.status, this.job] = ['idle', null];
  }

  close(why = 'closed'): void {
    if (this.job !== null) this.reply.reject(new Error(why));
    [this.status, this.job] = ['failed', null];
  }
}

const call = (worker: Pick<FakeWorker, 'run'>, job: number) => worker.run(job);

/** Returns a queue of two workers. `list` runs jobs until it has heard `wanted` results. */
function bench() {
  const workers: FakeWorker[] = [];
  const start = () => {
    const worker = new FakeWorker();
    workers.push(worker);
    return worker;
  };
  const { lend } = new WorkerPool({ start, restingMax: 2 });
  const owner = new AbortController();
  const queue = new JobQueue(lend, 2, owner.signal);
  const heard: number[] = [];
  const workerOf = (job: number) => workers.find((each) => each.job === job);
  return {
    workers,
    lend,
    owner,
    queue,
    heard,
    list: (jobs: number[], wanted = Infinity) =>
      queue.run(jobs, call, (result) => heard.push(result) < wanted),
    running: () => workers.flatMap(({ job }) => job ?? []),
    crash: (job: number) => workerOf(job)?.close('out of memory'),
    async finish(...jobs: number[]) {
      for (const job of jobs) {
        workerOf(job)?.finish();
        await settled();
      }
    },
  };
}

describe('untilDone', () => {
  test('reports each slice’s progress, and returns the result', async () => {
    const heard: number[] = [];
    const slice = async () => (heard.length < 2 ? unfinished(heard.length / 2) : finished('result'));
    expect(await untilDone(slice, new AbortController().signal, (each) => heard.push(each))).toBe('result');
    expect(heard).toEqual([0, 0.5]);
  });

  test('drops a result that arrives after the abort, and makes no call after it', async () => {
    const job = new AbortController();
    let calls = 0;
    const slice = async () => {
      job.abort(new Error('cancelled'));
      return finished(++calls);
    };
    await expect(untilDone(slice, job.signal)).rejects.toThrow('cancelled');
    await expect(untilDone(slice, job.signal)).rejects.toThrow('cancelled');
    expect(calls).toBe(1);
  });
});

describe('a queue of jobs', () => {
  test('ends its busy workers in a pause, and starts their jobs again afterwards', async () => {
    const { queue, list, heard, running, finish } = bench();
    const done = list([0, 1, 2, 3]);
    await finish(1);
    expect(running()).toEqual([0, 2]);
    queue.pause();
    await settled();
    expect(running()).toEqual([]);
    queue.resume();
    await settled();
    await finish(0, 2, 3);
    await done;
    expect(heard).toEqual([1, 0, 2, 3]);
  });

  test('keeps its workers from list to list, and a dropped job’s result reaches nobody', async () => {
    const { workers, list, heard, running, finish } = bench();
    const first = list([0, 1, 2], 1);
    await finish(1);
    await first;
    const second = list([10, 11]);
    expect(running()).toEqual([0, 10]);
    await finish(0, 11, 10);
    await second;
    expect([heard, workers.length]).toEqual([[1, 11, 10], 2]);
  });

  test('takes a warm worker, and on abort gives back the idle one and ends the busy one', async () => {
    const { workers, lend, owner, list, heard, finish } = bench();
    lend(owner.signal).close();
    const done = list([0, 1]);
    await finish(0);
    owner.abort();
    await done;
    lend(new AbortController().signal);
    expect([heard, workers.map(({ status }) => status)]).toEqual([[0], ['idle', 'failed']]);
  });

  test('fails if a worker crashes, and replaces that worker for the next list', async () => {
    const { list, running, crash } = bench();
    const done = list([0, 1, 2]);
    crash(1);
    await expect(done).rejects.toThrow('out of memory');
    void list([10]);
    expect(running()).toEqual([0, 10]);
  });

  test('yields results and a crash in the order of the jobs, and takes jobs only as workers become free', async () => {
    const { queue, heard, crash, finish } = bench();
    let taken = 0;
    function* endless() {
      for (;;) yield taken++;
    }
    const read = async () => {
      for await (const result of queue.inOrder(endless(), call)) heard.push(result);
    };
    const failure = read().catch((error: unknown) => error);
    await finish(1);
    crash(2);
    await settled();
    expect([heard, taken]).toEqual([[], 4]);
    await finish(0);
    expect([heard, await failure]).toEqual([[0, 1], new Error('out of memory')]);
  });
});

describe('work ahead', () => {
  const WARM_UP = 0;
  const jobsOf = (...jobs: number[]) => jobs.map((job) => ({ key: `job ${job}`, job }));

  async function warmedUp() {
    const team = bench();
    const ahead = new WorkAhead({
      lend: team.lend,
      size: 2,
      signal: team.owner.signal,
      warmUp: (worker) => worker.run(WARM_UP),
      call: (worker, { job }: { key: string; job: number }) => worker.run(job),
    });
    expect(team.running()).toEqual([WARM_UP, WARM_UP]);
    await team.finish(WARM_UP, WARM_UP);
    return { ...team, ahead };
  }

  test('takes the expected jobs from the back, each once, and hands over each result once', async () => {
    const team = await warmedUp();
    const { ahead } = team;
    ahead.expect(jobsOf(1, 2, 3, 4));
    await settled();
    expect(team.running()).toEqual([4, 3]);
    ahead.expect(jobsOf(5, 3, 4));
    await team.finish(4, 3);
    expect(team.running()).toEqual([5]);
    expect(Object.fromEntries(ahead.takeResults())).toEqual({ 'job 4': 4, 'job 3': 3 });
    expect(ahead.takeResults().size).toBe(0);
  });

  test('continues without a worker that has crashed, and ends its workers when it is aborted', async () => {
    const team = await warmedUp();
    team.ahead.expect(jobsOf(1, 2, 3));
    await settled();
    team.crash(3);
    await team.finish(2);
    expect(team.running()).toEqual([1]);
    team.owner.abort();
    expect(team.running()).toEqual([]);
  });
});
