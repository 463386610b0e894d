// @module-tag long

import { expect, test } from 'vitest';
import { replayIncident } from './testing.ts';

/** The rows that one database core executes in a second, at 50 ms each. The load writes over 100, so the database is the bottleneck. */
const ROWS_PER_CORE = 20;
const SET = ['database.rowUs=50ms', 'net.crossClusterUs=100us'];

interface Setup {
  readonly workers: number;
  readonly cores: number;
  /** The number of different rows that the load writes. */
  readonly rows?: number;
  readonly server?: string;
}

function played(
  { workers, cores, rows = 1_000, server = 'mysql-1' }: Setup,
  seconds = 4,
  ...script: string[]
) {
  const sink = `mysql://${server}/?worker-count=${workers}&max-txn-row=1`;
  const run = replayIncident({
    seconds,
    cluster: {
      captures: [{ az: 'az-2' }],
      tables: [{ name: 'journal' }],
      changefeeds: [{ id: 'cf-1', startKey: 't1_r0', sink }],
    },
    workload: [{ kind: 'journal', id: 'journal', threads: 1, rows, deletePercent: 0, thinkUs: '10ms' }],
    set: [...SET, `database.cores=${cores}`],
    script,
  });
  expect(run.engine.violations).toEqual([]);
  const statements = run.all('sql.committed', seconds - 2).reduce((sum, each) => sum + each.statements, 0);
  // Each statement has one row, so this is how many cores were busy in the last two seconds.
  return { ...run, busyCores: statements / 2 / ROWS_PER_CORE };
}

test.each<[limit: string, Setup, busyCores: number]>([
  ['one worker', { workers: 1, cores: 8 }, 1],
  ['two workers', { workers: 2, cores: 8 }, 2],
  ['two cores', { workers: 16, cores: 2 }, 2],
  ['two cores of TiDB', { workers: 16, cores: 2, server: 'tidb-1' }, 2],
  ['conflicts on one row', { workers: 16, cores: 8, rows: 1 }, 1],
])('the database is as fast as its limit allows: %s', (_, setup, expected) => {
  const { busyCores } = played(setup);
  expect(busyCores).toBeGreaterThan(0.9 * expected);
  expect(busyCores).toBeLessThan(1.03 * expected);
});

test('a sink that is paused, given more workers and resumed catches up', () => {
  const { engine, all } = played(
    { workers: 1, cores: 16 },
    10,
    '3s pauseChangefeed changefeed=cf-1',
    '3s updateChangefeed changefeed=cf-1 workerCount=16',
    '3s resumeChangefeed changefeed=cf-1',
  );
  expect(all('changefeed.writes-to').at(-1)?.sink).toBe('mysql://mysql-1/?worker-count=16&max-txn-row=1');
  expect(engine.frame().outcome.delivery).toMatchObject([{ state: 'following', cause: null }]);
});

test('the cores are free again after a crash of the database or of the capture', () => {
  for (const process of ['mysql-1', 'capture-a']) {
    const script = [`1.5s kill process=${process}`, `1.6s restart process=${process}`];
    expect(played({ workers: 16, cores: 2 }, 9, ...script).busyCores).toBeCloseTo(2, 1);
  }
});

test('only an SQL sink has a number of workers', () => {
  const { engine } = replayIncident({
    seconds: 1,
    cluster: { captures: [{ az: 'az-2' }], changefeeds: [{ id: 'cf-1', sink: 'blackhole://' }] },
    script: ['0.5s pauseChangefeed changefeed=cf-1'],
  });
  const update = { do: 'updateChangefeed', changefeed: 'cf-1', workerCount: 4 } as const;
  expect(engine.impossible(update)).toEqual(['no.sink-workers', 'cf-1']);
});
