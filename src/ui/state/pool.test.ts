import { expect, test } from 'vitest';
import { fail } from '../../base/result.ts';
import type { HuntJobResult, HuntJob } from '../../hunt/index.ts';
import { aStoreDiesStory } from '../../scenario/library/a-store-dies.ts';
import { WorkerPool } from './pool.ts';

const jobs = [0, 1, 2, 3].map((seed): HuntJob => ({
  scenario: { ...aStoreDiesStory, seed },
  goal: { on: 'violation' },
  nemesis: false,
  control: null,
}));
const settled = () => new Promise((resolve) => setTimeout(resolve));

/** Two workers whose jobs end when the test says so. */
function bench() {
  const busy = new Map<number, { finish: (answer: HuntJobResult) => void; crash: (error: Error) => void }>();
  const heard: number[] = [];
  const pool = new WorkerPool<HuntJob, HuntJobResult>(() => {
    let seed = -1;
    return {
      run: ({ scenario }) =>
        new Promise((finish, crash) => void busy.set((seed = scenario.seed), { finish, crash })),
      close() {
        busy.get(seed)?.crash(new Error('closed'));
        busy.delete(seed);
      },
    };
  }, 2);
  const finish = async (seed: number) => {
    busy.get(seed)?.finish(fail('any answer'));
    busy.delete(seed);
    await settled();
  };
  return { pool, busy, heard, finish, done: pool.runJobs(jobs, (_, index) => heard.push(index) < 3) };
}

test('a pause ends the workers, and their jobs start again afterwards', async () => {
  const { pool, busy, heard, finish, done } = bench();
  await finish(1);
  expect([...busy.keys()]).toEqual([0, 2]);
  pool.pause();
  await settled();
  expect(busy.size).toBe(0);
  pool.resume();
  await settled();
  await finish(0);
  await finish(2);
  // Job 3 is still under way, and no longer wanted.
  await done;
  await finish(3);
  expect(heard).toEqual([1, 0, 2]);
});

test('closing ends the jobs without answers, while a crash is an error', async () => {
  const closed = bench();
  closed.pool.close();
  await closed.done;
  expect(closed.heard).toEqual([]);
  const crashed = bench();
  crashed.busy.get(1)?.crash(new Error('out of memory'));
  await expect(crashed.done).rejects.toThrow('out of memory');
});
