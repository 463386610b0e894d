// @module-tag long

import { describe, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { QueryableTestRun, storyVariantOf } from './testing.ts';

const APPLY = 'cdc redo apply --storage=s3://redo/cf-1 --sink-uri=';
const PAUSE = 'pauseChangefeed changefeed=cf-1';
const RESUME = 'resumeChangefeed changefeed=cf-1';

const claimed = (run: QueryableTestRun) =>
  must(run.all('recovery.ended').at(-1), 'end of the tool').claimedTs;

describe('into the second cluster', () => {
  /** In this run one of the two captures is cut off, so the redo log has rows that the downstream cluster lacks. */
  const behind = (story: string) =>
    new QueryableTestRun(
      storyVariantOf(
        story,
        ['at=3.2s fault id=cut fault=cut-link from=capture-b to=r-store-101'],
        ['untilUs=30s'],
      ),
      4.5,
    );

  test('a drill reaches the end of the log while upstream lives, and the changefeed goes on afterwards', () => {
    const run = behind('dr-store-outage');
    expect(run.type(`${APPLY}tidb://`)).toContain('cf-1 is not paused');
    run.type(PAUSE);
    const before = run.accounts('recovery');
    expect(run.type(`${APPLY}mysql://root@mysql-1:3306/`)).toContain('only for the downstream');
    expect(run.type(`${APPLY}tidb://`, 0)).toBe('');
    for (const line of [
      RESUME,
      'removeChangefeed changefeed=cf-1',
      'createChangefeed changefeed=cf-2',
      'recover way=redo',
    ])
      expect(run.type(line, 0)).toContain('tool-1 may');
    run.until('recovery.ended');
    expect(before).not.toEqual(run.accounts('upstream', claimed(run)));
    expect(run.accounts('recovery')).toEqual(run.accounts('upstream', claimed(run)));
    run.type('heal id=cut');
    expect(run.type(RESUME, 0)).toBe('');
    expect(run.type('recover way=redo', 0)).toContain('cf-1 is not paused');
    run.until('run.drained');
    expect(run.accounts('recovery')).toEqual(run.accounts('upstream'));
    expect([run.violated, run.all('recovery.served'), run.engine.report().recovery]).toEqual([
      ['point-in-time'],
      [],
      null,
    ]);
    // The syncpoint of 4 s was written after the tool had passed it.
    expect(run.engine.violations[0]?.possibleCauses).toMatchObject([
      { says: expect.arrayContaining(['redo']) },
    ]);
  });
});

describe('into an SQL database', () => {
  const SINK = 'mysql://root@mysql-1:3306/';
  const behind = () =>
    new QueryableTestRun(
      storyVariantOf(
        'sql-sink',
        ['at=2.5s fault id=slow fault=slow-disk process=mysql-1 addUs=600ms'],
        [
          'cluster.changefeeds[0].redo={"flushUs":"500ms"}',
          'workload[0].endAtUs=5s',
          'workload[0].accounts=10',
          'stopWhenDrained=false',
        ],
      ),
      4.5,
    );

  /** Reads the balances from the statements that the database has executed. The last statement that names an account wins. */
  function balances(run: QueryableTestRun): Record<string, string> {
    const text = run.engine.written().find(({ path }) => path === 'mysql-1/statements.sql')?.text ?? '';
    const found = text.matchAll(/\((\d+),(-?\d+),|SET `id` = (\d+), `balance` = (-?\d+)/g);
    return Object.fromEntries([...found].map(([, a, b, c, d]) => [a ?? c, b ?? d]));
  }

  function upstream(run: QueryableTestRun, ts?: number): Record<string, string> {
    const rows = Object.entries(run.accounts('upstream', ts));
    return Object.fromEntries(
      rows.map(([key, value]) => [key.slice('t1_r'.length), /balance=(-?\d+)/.exec(value ?? '')?.[1] ?? '']),
    );
  }

  test('a drill, after which the changefeed goes on', () => {
    const run = behind();
    run.type(PAUSE, 0.5);
    run.type('heal id=slow', 0.5);
    const before = balances(run);
    expect(run.type(`${APPLY}tidb://`)).toContain('only for the downstream');
    expect(run.type(`${APPLY}${SINK}`)).toBe('');
    expect(before).not.toEqual(upstream(run, claimed(run)));
    expect(balances(run)).toEqual(upstream(run, claimed(run)));
    run.type(RESUME, 0);
    run.until('run.drained');
    expect([balances(run), run.violated]).toEqual([upstream(run), []]);
  });

  test('after a disaster, although the database restarts meanwhile', () => {
    const run = behind();
    run.type('disaster');
    run.type('kill process=mysql-1', 0);
    expect(run.type('recover way=redo')).toBe('');
    run.type('restart process=mysql-1', 0);
    run.until('recovery.ended');
    expect(balances(run)).toEqual(upstream(run, claimed(run)));
    expect(run.bill).toMatchObject({ way: 'redo', equal: true, tornTxns: 0, claimedTs: claimed(run) });
    expect([run.bill.lostTxns > 0, (run.bill.rtoMs ?? 0) > 2_000, run.violated]).toEqual([true, true, []]);
  });

  test('the checks see rows that the tool leaves out', () => {
    const scenario = behind().engine.doc;
    const run = new QueryableTestRun(
      { ...scenario, rules: { ...scenario.rules, off: ['R-REDO-KEEP', 'R-REDO-FIRST'] } },
      4.5,
    );
    expect(run.violated).toContain('redo-coverage');
  });
});
