// @module-tag long

import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { runToCompletion, DisasterDrill } from '../drill/drill.ts';
import { storyOf, refusalText } from '../testing.ts';
import { QueryableTestRun, SECOND_US, storyVariantOf } from './testing.ts';

const STORY = 'ddl-no-way-back';
const TRUNCATE = 'at=2.1s ddl op=truncateTable table=journal';
const CHANGEFEED = 'cluster.changefeeds[0]';

test('after a TRUNCATE undo refuses and writes nothing; redo repeats it, and flashback takes it back', () => {
  const run = new QueryableTestRun(storyVariantOf(STORY, [TRUNCATE, 'at=6.7s disaster']), 8);
  const written = run.writesDownstream;
  expect(run.type('recover way=undo', 2)).toMatch(
    /^TRUNCATE TABLE on bank\.journal .* undo has nothing to reverse$/,
  );
  expect(run.writesDownstream).toBe(written);
  const [pulled] = run.all('ddl.pulled');
  expect(run.all('storage.put').map(({ path }) => path)).toContainEqual(
    expect.stringMatching(new RegExp(`^redo/cf-1/capture-.#1_cf-1_ddl_${pulled?.ts}_\\d+\\.log$`)),
  );
  expect(run.all('redo.durable').at(-1)?.checkpoint).toBe(pulled?.ts);

  expect(run.type('recover way=redo', 2)).toBe('');
  expect(run.all('ddl.applied')).toHaveLength(2);
  const forward = run.bill;
  expect(forward).toMatchObject({ way: 'redo', equal: true, tornTxns: 0 });

  expect(run.type('recover way=flashback', 2)).toBe('');
  expect(run.bill).toMatchObject({ way: 'flashback', equal: true, tornTxns: 0 });
  expect(run.bill.lostTxns).toBeGreaterThan(forward.lostTxns);
  const job = run.all('txn.commit-proposed').findLast(({ key }) => key === 't998_r1');
  expect(job).toMatchObject({ cluster: 'recovery', value: null });
  expect(run.violated).toEqual([]);
});

test('redo executes the schema changes that the second cluster lacks, also where no bank runs', () => {
  const scenario = storyVariantOf(STORY, [
    'at=2s ddl op=addColumn table=journal column=fee default=7',
    'at=2.3s ddl op=renameTable table=journal to=ledger',
    'at=3.8s disaster',
  ]);
  const run = new QueryableTestRun(
    { ...scenario, workload: scenario.workload.filter(({ kind }) => kind === 'journal') },
    4,
  );
  expect(run.all('ddl.applied')).toEqual([]);
  expect(run.type('recover way=redo', 4)).toBe('');
  expect(run.all('ddl.applied').map(({ verb }) => verb)).toEqual(['ADD COLUMN', 'RENAME TABLE']);
  expect(run.bill).toMatchObject({ equal: true, tornTxns: 0, rtoMs: expect.any(Number) as number });
  expect(run.violated).toEqual([]);
});

test('flashback refuses a syncpoint that was written while a job ran', () => {
  const set = [`${CHANGEFEED}.syncpointAlign=resolved`, `${CHANGEFEED}.syncpointIntervalUs=3s`];
  const run = new QueryableTestRun(storyVariantOf(STORY, [TRUNCATE], set), 0);
  run.until('ddl.finished');
  run.engine.advance(run.engine.at + SECOND_US / 2);
  expect(run.all('syncpoint.written').at(-1)?.primaryTs).toBe(run.all('ddl.pulled')[0]?.ts);
  run.type('disaster', 0.1);
  expect(run.type('recover way=flashback', 4)).toMatch(
    /^Detected another DDL job .* TRUNCATE TABLE on bank\.journal/,
  );
  expect(run.all('recovery.began')).toEqual([]);
});

test('a drill across a schema change is refused, and so is a switchover', () => {
  const run = new QueryableTestRun(
    storyVariantOf(STORY, [TRUNCATE, 'at=3.8s pauseChangefeed changefeed=cf-1']),
    5,
  );
  expect(run.type('recover way=redo', 0.5)).toContain('the log has a schema change');
  expect(run.type('switchover')).toBe(refusalText(['no.switchover-tables']));
});

test('the prospects close undo from the TRUNCATE until the next syncpoint, and leave the other ways open', () => {
  const drill = DisasterDrill.of(storyOf(STORY, { untilUs: 8 * SECOND_US }), []);
  if (!drill.ok) throw new Error(drill.error);
  const forecasts = runToCompletion(drill.value.survey());
  const closedAt = (seconds: number) => {
    const { losses } = must(
      forecasts.find(({ at }) => at >= seconds * SECOND_US),
      'prospect',
    );
    return (['undo', 'flashback', 'redo'] as const).filter((way) => losses[way] === null);
  };
  expect([4.5, 6, 7.9].map(closedAt)).toEqual([[], ['undo'], []]);
});
