// @module-tag long

import { describe, expect, test } from 'vitest';
import { english } from '../../model/words/index.ts';
import { formatStatement } from '../../model/words/statement.ts';
import { parseAction } from '../../scenario/actions/parse-action.ts';
import { parseScenario } from '../../scenario/document/parse.ts';
import { tablesInStores } from '../servers/testing.ts';
import { engineOf, FULL_CLUSTER_SCENARIO, storyOf } from '../testing.ts';
import { replayIncident } from './testing.ts';

const MYSQL = 'mysql://root@mysql-1:3306/';
const SECOND_CLUSTER = 'tikv://';
const FILES = 's3://b/csv?protocol=csv&flush-interval=2s';
const SINKS = [
  MYSQL,
  SECOND_CLUSTER,
  'kafka://kafka-1/t?protocol=canal-json&enable-tidb-extension=true',
  FILES,
];
const ROWS = { kind: 'journal', id: 'rows', threads: 2, rows: 6, thinkUs: '60ms', endAtUs: '7s' };

/** Plays a run that writes to the tables `a`, `b` and `c` until 7 s. Each changefeed writes to MySQL unless it names a sink. */
function run(
  changefeeds: readonly object[],
  script: readonly string[],
  workload: readonly object[] = [ROWS],
) {
  const played = replayIncident({
    // A file sink takes longer to drain.
    seconds: changefeeds.some((each) => 'sink' in each && each.sink === FILES) ? 22 : 12,
    cluster: {
      captures: [{ az: 'az-1' }, { az: 'az-2' }],
      recovery: { stores: 1, replicas: 1, az: 'az-3' },
      tables: [{ name: 'a' }, { name: 'b' }, { name: 'c' }],
      changefeeds: changefeeds.map((each, i) => ({
        id: `cf-${i + 1}`,
        startKey: 't1_r0',
        sink: MYSQL,
        ...each,
      })),
    },
    workload,
    script,
  });
  const { engine, report, all } = played;
  const { changefeeds: rows, targets } = engine.frame();
  return {
    ...played,
    states: rows.map(({ state }) => state),
    spans: rows[0]?.spans.map(({ table }) => table?.name),
    there: Object.fromEntries(targets[0]?.tables?.map(({ name, rows: count }) => [name, count]) ?? []),
    /** How many rows these tables have upstream. */
    upstream: (...names: readonly string[]) => {
      const tables = tablesInStores(engine);
      return Object.fromEntries(
        names.map((name) => [`bank.${name}`, (tables[`bank.${name}`]?.length ?? 0) - 1]),
      );
    },
    applied: all('ddl.applied').map(({ verb, table }) => `${verb} ${table}`),
    damage: report.damage.map(({ words }) => words),
    failures: all('changefeed.state-changed').filter(
      ({ state }) => state === 'failed' || state === 'pending',
    ),
  };
}

describe.each(SINKS)('into %s', (sink) => {
  test('a filter follows its tables through TRUNCATE and RENAME, and hears nothing of the others', () => {
    const { engine, report, spans, applied, all, damage } = run(
      [{ sink, filter: ['bank.*', '!bank.b', '!bank.accounts'] }],
      [
        '1s ddl op=truncateTable table=a',
        '2s ddl op=truncateTable table=b',
        '2500ms kill process=capture-a',
        '3s ddl op=renameTable table=a,c to=d,a',
        '3500ms restart process=capture-a',
        '4s ddl op=addColumn table=b column=fee',
        '5s ddl op=createTable table=e',
      ],
    );
    expect([engine.violations, damage]).toEqual([[], []]);
    expect(report.drained).toBe(true);
    expect(spans).toEqual(['bank.a', 'bank.d', 'bank.e']);
    expect([...new Set(applied)]).toEqual([
      'TRUNCATE TABLE bank.a',
      'RENAME TABLE bank.a',
      'RENAME TABLE bank.c',
      'CREATE TABLE bank.e',
    ]);
    const written = all('sink.wrote').map(({ key }) => key.split('_')[0]);
    expect(new Set(written.filter((id) => id !== 't998'))).toEqual(new Set(['t3', 't5', 't6', 't8']));
    expect(report.outcome.delivery).toMatchObject([{ lacking: 0 }]);
  });

  test('a table that is renamed out is renamed in the target, and then left alone (tiflow#9488, tidb#43338)', () => {
    const { engine, report, spans, applied, all, damage, first } = run(
      [{ sink, filter: ['bank.?'] }],
      ['2s ddl op=renameTable table=a,b to=old_a,old_b', '3s ddl op=dropTable table=old_b'],
      // A writer whose schema is out of date goes on under the old name.
      [{ ...ROWS, tables: ['bank.a'], reloadUs: '1500ms' }],
    );
    expect(engine.violations).toEqual([]);
    expect(report.drained).toBe(true);
    expect(applied).toEqual(['RENAME TABLE bank.a', 'RENAME TABLE bank.b']);
    expect(spans).toEqual(['bank.c']);
    const { ts } = first('ddl.done');
    expect(all('sink.wrote').filter((row) => row.ts > ts)).toEqual([]);
    const late = all('txn.committed')
      .filter(({ commitTs }) => commitTs > ts)
      .flatMap(({ keys }) => keys.filter((key) => key.startsWith('t3_')));
    expect(late.length).toBeGreaterThan(5);
    expect(damage).toEqual([
      `changefeed cf-1 skipped ${late.length} changes to bank.a after it was renamed to bank.old_a, which the filter does not match`,
    ]);
  });
});

describe('a rename into the filter (tiflow#3607)', () => {
  const CUT_OVER = ['2s ddl op=dropTable table=a', '3s ddl op=renameTable table=b to=a'];

  test('fails the changefeed before the statement, and again when it is only resumed', () => {
    const { engine, failures, states, all, first, report } = run(
      [{ filter: ['bank.a'] }],
      [...CUT_OVER, '6s resumeChangefeed changefeed=cf-1'],
    );
    const { ts } = first('ddl.done', 3);
    const failure = { state: 'failed', reason: ['feed.renamed-in', 'bank.b', 'bank.a', ts] };
    expect(failures).toMatchObject([failure, failure]);
    expect(states).toEqual(['failed']);
    expect(all('changefeed.persisted').at(-1)?.checkpoint).toBeLessThan(ts);
    expect(engine.violations).toEqual([]);
    expect(report.warnings.join('\n')).toContain('ErrSyncRenameTableFailed');
  });

  test('goes through with the old name in the filter, and the rows from before are damage', () => {
    const { engine, report, applied, damage, there, upstream } = run(
      [{ filter: ['bank.a'] }],
      [
        ...CUT_OVER,
        '6s updateChangefeed changefeed=cf-1 filter=bank.a,bank.b',
        '7s resumeChangefeed changefeed=cf-1',
      ],
      [{ ...ROWS, rows: 40, thinkUs: '200ms', deletePercent: 0 }],
    );
    expect(engine.violations).toEqual([]);
    expect(report.drained).toBe(true);
    expect(applied).toEqual(['DROP TABLE bank.a', 'RENAME TABLE bank.b']);
    expect(Object.keys(there)).toEqual(['bank.a']);
    const lacking = (upstream('a')['bank.a'] ?? 0) - (there['bank.a'] ?? 0);
    expect(damage).toEqual([
      expect.stringContaining(`cf-1 never replicated the last change to ${lacking} rows`),
    ]);
  });
});

test('a second rename out to the same name has no effect in the database, and that is damage', () => {
  const archive = (s: number) => [
    `${s}s ddl op=renameTable table=a to=old`,
    `${s}s ddl op=createTable table=a`,
  ];
  const { engine, damage, all } = run(
    [{ filter: ['bank.a'] }],
    [...archive(2), '3s ddl op=dropTable table=old', ...archive(5)],
  );
  expect(engine.violations).toEqual([]);
  expect(all('ddl.applied').map(({ error }) => error !== null)).toEqual([false, false, true, true]);
  expect(damage.filter((words) => words.includes('did not rename'))).toEqual([
    'the downstream database of changefeed cf-1 did not rename bank.a, and keeps its old rows: it still has the bank.old that left the filter earlier',
  ]);
});

test('renames among tables that are left out concern nobody (tiflow#9476)', () => {
  const { engine, report, applied, failures, there, upstream } = run(
    [{ filter: ['*.*', '!bank.a*', '!bank.b'] }],
    ['2s ddl op=renameTable table=a,b to=a_bak,a'],
  );
  expect([engine.violations, applied, failures, report.damage]).toEqual([[], [], [], []]);
  expect(there).toEqual(upstream('c'));
});

describe('two tables swap their names (tiflow#12286)', () => {
  test('in one statement: the changefeed starts over and over, and stays before it', () => {
    const { engine, failures, applied } = run([{}], ['2s ddl op=renameTable table=a,b,x to=x,a,b']);
    expect(failures.length).toBeGreaterThan(1);
    for (const { state, reason } of failures)
      expect([state, reason[0], reason[1]]).toEqual(['pending', 'feed.renamed-twice', 'bank.a']);
    expect([engine.violations, applied]).toEqual([[], []]);
  });

  test('in two statements: it follows', () => {
    const { engine, failures, there, upstream } = run(
      [{}],
      ['2s ddl op=renameTable table=a,b to=x,a', '2s ddl op=renameTable table=x to=b'],
    );
    expect([engine.violations, failures]).toEqual([[], []]);
    expect(there).toEqual(upstream('accounts', 'a', 'b', 'c'));
  });
});

describe('a changefeed of a key range', () => {
  const TWICE = ['2s ddl op=truncateTable table=a', '4s ddl op=truncateTable table=a'];

  test('says that it has lost a table to a TRUNCATE, and how much since', () => {
    const { engine, report, all } = run([{ endKey: 't4_r0' }], TWICE);
    const lost = all('txn.committed').flatMap(({ keys }) => keys.filter((key) => /^t[67]_/.test(key)));
    expect(engine.violations).toEqual([]);
    expect(report.warnings).toContainEqual(expect.stringContaining('cf-1 lost bank.a and'));
    expect(report.damage).toHaveLength(1);
    // The damage counts all lost rows, except those that were committed too late for their table.
    expect(report.damage[0]?.size).toBeGreaterThan(lost.length - 10);
    expect(report.damage[0]?.size).toBeLessThanOrEqual(lost.length);
  });

  test('says nothing where the new id is in the range', () => {
    expect(run([{}], TWICE).damage).toEqual([]);
  });
});

describe.each([MYSQL, SECOND_CLUSTER])('a filter that changes, into %s', (sink) => {
  const refilter = (s: number, filter: string) => [
    `${s}s pauseChangefeed changefeed=cf-1`,
    `${s}.4s updateChangefeed changefeed=cf-1 filter=${filter}`,
    `${s}.8s resumeChangefeed changefeed=cf-1`,
  ];

  test('holds from the checkpoint on, also for a table that comes back', () => {
    const { engine, report, spans } = run(
      [{ sink, filter: ['bank.a'] }],
      [...refilter(2, 'bank.b'), ...refilter(5, 'bank.?')],
    );
    expect(engine.violations).toEqual([]);
    expect(report.drained).toBe(true);
    expect(spans).toEqual(['bank.a', 'bank.b', 'bank.c']);
  });

  test('two changefeeds share a target where their filters are apart', () => {
    const { engine, report, damage } = run(
      [{ sink, filter: ['bank.a', 'bank.c'] }],
      [`1s createChangefeed changefeed=cf-2 startKey=t1_r0 startTs=beginning filter=bank.b sink=${sink}`],
    );
    expect([engine.violations, damage]).toEqual([[], []]);
    expect(report.outcome.delivery).toMatchObject([{ lacking: 0 }, { lacking: 0 }]);
  });
});

test('the redo log, syncpoints and a recovery concern only the chosen tables', () => {
  const { engine, report, all } = run(
    [
      {
        sink: SECOND_CLUSTER,
        filter: ['bank.a', 'bank.d'],
        redo: { flushUs: '200ms', metaFlushUs: '100ms' },
        syncpointIntervalUs: '1s',
      },
    ],
    [
      '2s ddl op=renameTable table=a,b to=d,e',
      '3s ddl op=truncateTable table=d',
      '6s disaster',
      '7s recover way=redo',
    ],
  );
  expect(engine.violations).toEqual([]);
  expect(all('syncpoint.written').length).toBeGreaterThan(1);
  expect(report.recovery).toMatchObject({ way: 'redo', equal: true });
  const afterClaim = all('txn.committed').filter(
    ({ commitTs }) => commitTs > (report.recovery?.claimedTs ?? 0),
  );
  expect(report.recovery?.lostTxns).toBe(afterClaim.filter(({ keys }) => keys[0]?.startsWith('t6_')).length);
});

test('each table has its own load, and a reload of the schema takes no pause', () => {
  const own = (table: string, thinkUs: string) => ({
    ...ROWS,
    id: table,
    threads: 1,
    tables: [`bank.${table}`],
    thinkUs,
  });
  const { all } = run([], [], [own('a', '50ms'), own('b', '250ms')]);
  const count = (id: number) =>
    all('txn.committed').filter(({ keys }) => keys[0]?.startsWith(`t${id}_`)).length;
  expect(count(3)).toBeGreaterThan(100);
  expect(count(4)).toBeGreaterThan(18);
  expect(count(4)).toBeLessThan(40);
  expect(count(5)).toBe(0);
});

describe('mistakes', () => {
  test('a rule that matches nothing, and a filter that chooses nothing, are warnings', () => {
    const { report } = run(
      [{ filter: ['bank.*', '!bank.bb'] }, { filter: ['!bank.b'], sink: 'blackhole://' }],
      [],
    );
    expect(report.warnings).toEqual([
      'the filter of cf-1: the rule !bank.bb does not match any table',
      'the filter of cf-2: !bank.b does not match any table; tables that match no rule are not replicated',
    ]);
  });

  test.each([
    [
      { tables: [], changefeeds: [{ id: 'c', filter: ['bank.*', 'audit'] }] },
      'filter[1]: expected a rule database.table, such as bank.* or !bank.audit, got "audit"',
    ],
    [
      { changefeeds: [{ id: 'c', filter: ['bank.*'] }] },
      'filter: expected cluster.tables to choose from, such as [{"name": "journal"}]',
    ],
  ])('%j is no cluster', (cluster, error) => {
    expect(parseScenario({ v: 1, id: 'x', cluster })).toEqual({
      ok: false,
      error: `cluster.changefeeds[0].${error}`,
    });
  });

  test.each([
    ['ddl-by-name', 'ddl op=renameTable table=journal,drafts to=x', 'one new name for each table'],
    ['ddl-by-name', 'ddl op=dropTable table=journal,drafts', 'dropTable takes one table'],
    ['ddl-by-name', 'ddl op=renameTable table=journal,drafts to=x,x', 'bank.x already exists'],
    ['ddl-by-name', 'createChangefeed changefeed=x filter=bank.*,', 'expected a rule database.table'],
    [
      'ddl-no-way-back',
      'updateChangefeed changefeed=cf-1 filter=bank.accounts',
      'the filter of cf-1 cannot be changed',
    ],
    [
      FULL_CLUSTER_SCENARIO.id,
      'createChangefeed changefeed=x filter=bank.*',
      'needs a scenario with cluster.tables',
    ],
  ])('in %s, %s is refused', (story, text, reason) => {
    const engine = engineOf(storyOf(story), false);
    engine.advance(1_000_000);
    const action = parseAction(text);
    const acted = action.ok ? engine.act(action.value) : null;
    const refusal = acted?.ok === false ? formatStatement(acted.error, english) : '';
    expect(action.ok ? refusal : action.error).toContain(reason);
  });
});
