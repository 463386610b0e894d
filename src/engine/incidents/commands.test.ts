// @module-tag long

import { describe, expect, test } from 'vitest';
import { storyVariantOf } from '../recovery/testing.ts';
import { engineAt, refusalText } from '../testing.ts';
import { replayIncident } from './testing.ts';

const CLUSTER = {
  splitKeys: ['t3_r0', 't998_r0'],
  captures: [{ az: 'az-1' }, { az: 'az-2' }],
  tables: [{ name: 'journal' }],
  changefeeds: [{ id: 'cf-1', startKey: 't1_r0', sink: 'mysql://root@mysql-1:3306/' }],
};
const loadUntil = (s: number) => [
  { kind: 'bank', id: 'bank', threads: 1, thinkUs: '500ms', endAtUs: `${s}s` },
  {
    kind: 'journal',
    id: 'journal',
    threads: 1,
    rows: 12,
    thinkUs: '500ms',
    reloadUs: '2s',
    endAtUs: `${s}s`,
  },
];
const PAUSE = 'pauseChangefeed changefeed=cf-1';
const RESUME = 'resumeChangefeed changefeed=cf-1';
const OTHER = 'sink=mysql://root@mysql-2:3306/';

/** Replicates two tables into MySQL on production timers. `capture-a` is the owner. The load ends 20 s before the run does. */
function playFor(seconds: number, script: readonly string[]) {
  const workload = loadUntil(seconds - 20);
  const run = replayIncident({ seconds, realClocks: true, cluster: CLUSTER, workload, script });
  expect(run.engine.violations).toEqual([]);
  const states = run.report.outcome.delivery.map(({ id, state }) => `${id} ${state}`);
  return { ...run, states };
}

const play = (...script: readonly string[]) => playFor(60, script);
const briefly = (...script: readonly string[]) => playFor(30, script);

describe('an order outlasts its owner', () => {
  test('ticdc#1443: a pause while the owner changes', () => {
    const { states, first, report } = play('10s kill process=capture-a', `12s ${PAUSE}`);
    expect(states).toEqual(['cf-1 stopped']);
    expect(first('changefeed.state-changed', 12).s - first('owner.elected', 12).s).toBeLessThan(0.5);
    expect(report.outcome.notCarriedOut).toEqual([]);
  });

  test('an update as the owner resigns', () => {
    const { all, states } = play(
      ...[
        `10s ${PAUSE}`,
        `20s updateChangefeed changefeed=cf-1 ${OTHER}`,
        '20s resignOwner',
        `30s ${RESUME}`,
      ],
    );
    expect(new Set(all('sql.committed', 30).map(({ process }) => process))).toEqual(new Set(['mysql-2']));
    expect(states).toEqual(['cf-1 following']);
  });

  test('a creation whose capture dies while etcd is down', () => {
    const { states } = play(
      ...['10s kill process=etcd-1', '11s createChangefeed changefeed=cf-2 startKey=t1_r0 sink=blackhole://'],
      ...['12s kill process=capture-a', '13s restart process=etcd-1'],
    );
    expect(states).toEqual(['cf-1 following', 'cf-2 following']);
  });

  test('a resume and a move are judged by what etcd holds', () => {
    const { states, engine } = play(
      ...[`10s ${PAUSE}`, '20s kill process=capture-a', `22s ${RESUME}`, '22s addCapture az=az-3'],
      '22s moveSpan changefeed=cf-1 key=t3_r0 to=capture-c',
    );
    expect(states).toEqual(['cf-1 following']);
    expect(engine.frame().changefeeds[0]?.spans[1]?.primary).toBe('capture-c#1');
  });

  test('orders at one instant are carried out in their order', () => {
    const { all } = play(
      `10s ${PAUSE}`,
      `10s updateChangefeed changefeed=cf-1 targetTs=50s`,
      `10s ${RESUME}`,
    );
    expect(all('changefeed.state-changed', 10).map(({ state }) => state)).toEqual([
      'stopped',
      'stopped',
      'normal',
      'finished',
    ]);
  });

  test('without any owner the report names each order, and the run is not at rest', () => {
    const { report } = briefly('15s kill process=etcd-1', `16s ${PAUSE}`, `17s ${RESUME}`);
    expect(report.warnings.filter((each) => each.includes('executed'))).toEqual([
      `at=16s ${PAUSE} has not been executed yet: the captures have no owner`,
      `at=17s ${RESUME} has not been executed yet: the captures have no owner`,
    ]);
    expect(report.outcome.atRest).toBe(false);
  });

  test('an order that still waits for its turn at the end is named', () => {
    // The run ends after the owner's next tick, and before the order is next checked.
    const script = [`9.96s ${PAUSE}`, `9.96s ${RESUME}`];
    const { report, first } = replayIncident({ seconds: 10.05, realClocks: true, cluster: CLUSTER, script });
    expect(first('changefeed.state-changed', 9).state).toBe('stopped');
    expect(report.outcome.notCarriedOut).toMatchObject([{ command: 1, state: 'waiting' }]);
  });

  test('a paused changefeed has no span to move', () => {
    const { engine } = briefly(`10s ${PAUSE}`);
    const refusal = engine.impossible({ do: 'moveSpan', changefeed: 'cf-1', key: 't1_r0', to: 'capture-b' });
    expect(refusalText(refusal)).toBe('cf-1 has no spans while it is stopped');
  });
});

describe('tiflow#3988: a new database begins with the tables as of the start ts', () => {
  const ADD = 'ddl op=addColumn table=journal column=fee default=0';
  const CREATE = `createChangefeed changefeed=cf-2 startKey=t1_r0 ${OTHER}`;

  test.each([
    ['after a schema change', [`10s ${ADD}`, `25s ${CREATE} startTs=20s`], 0],
    ['before one', [`22s ${ADD}`, `25s ${CREATE} startTs=20s`], 1],
    ['now, while one is under way', [`25s ${ADD}`, `25s ${CREATE}`], 1],
    ['now, just before one', [`25s ${CREATE}`, `25s ${ADD}`], 1],
    [
      'at the checkpoint of an updated changefeed',
      [
        `10s ${PAUSE}`,
        '15s ddl op=dropColumn table=journal column=note',
        `25s updateChangefeed changefeed=cf-1 ${OTHER}`,
        `30s ${RESUME}`,
      ],
      1,
    ],
  ])('%s', (_, script, executed) => {
    const { all, report } = play(...script);
    const applied = all('ddl.applied').filter(({ process }) => process === 'mysql-2');
    expect(applied.map(({ error }) => error)).toEqual(Array.from({ length: executed }, () => null));
    expect(
      report.outcome.delivery.every(({ state, restarts }) => state === 'following' && restarts === 0),
    ).toBe(true);
  });
});

describe('tiflow#6042: a drained capture stays drained', () => {
  const DRAIN = '15s drainCapture process=capture-b';
  const given = (run: ReturnType<typeof play>, from: number, to?: number) =>
    run.all('span.state-changed', from, to).filter(({ secondary }) => secondary?.startsWith('capture-b'));

  test('through a new owner, a pause and another changefeed', () => {
    const run = play(
      ...[DRAIN, '20s resignOwner', `25s ${PAUSE}`, `27s ${RESUME}`],
      '30s createChangefeed changefeed=cf-2 startKey=t1_r0 sink=blackhole://',
    );
    expect(run.all('owner.elected', 15).map(({ process }) => process)).toEqual(['capture-a']);
    expect(given(run, 15)).toEqual([]);
    expect(run.engine.frame().captures[1]).toMatchObject({ drained: true, spans: [] });
    expect(run.states).toEqual(['cf-1 following', 'cf-2 following']);
  });

  test('until it restarts, also when nobody else is left', () => {
    const run = play(
      DRAIN,
      '20s kill process=capture-a',
      '40s kill process=capture-b',
      '41s restart process=capture-b',
    );
    expect(run.all('owner.elected', 15, 41)).toEqual([]);
    expect(given(run, 41)).toHaveLength(2);
  });

  test('the owner is refused, and a document that drains it runs with a warning', () => {
    const { engine, report } = briefly('15s drainCapture process=capture-a');
    const why = 'TiCDC cannot drain the owner: let capture-a resign first';
    expect(refusalText(engine.impossible({ do: 'drainCapture', process: 'capture-a' }))).toBe(why);
    expect(report.warnings).toEqual([
      `at=15s drainCapture process=capture-a would be refused as a new action: ${why}`,
    ]);
    expect(engine.frame().captures[0]).toMatchObject({ owner: true, spans: [] });
  });
});

test('an order that is open in a keyframe goes on after a seek', () => {
  const script = ['kill process=cdc-owner', PAUSE, 'splitRegion region=1', 'put key=a value=1'];
  const engine = engineAt(
    storyVariantOf(
      'first-light',
      script.map((line) => `at=3s ${line}`),
    ),
    9e6,
  );
  const { fingerprint } = engine;
  for (const second of [3.5, 4.5, 5.5]) {
    engine.seek(second * 1e6);
    engine.seek(9e6);
    expect(engine.fingerprint).toBe(fingerprint);
  }
});

describe('tiflow#2766: a schema change that is skipped is damage', () => {
  const SKIP = `20s ${RESUME} overwriteCheckpointTs=now`;
  const FEE = 'table=journal column=fee';

  test.each([
    [['ddl op=truncateTable table=journal'], 'TRUNCATE TABLE bank.journal', ['bank.journal']],
    [['ddl op=createTable table=audit'], 'CREATE TABLE bank.audit', ['bank.audit']],
    [['ddl op=renameTable table=journal to=log'], 'RENAME TABLE bank.journal', ['bank.journal', 'bank.log']],
    [
      [`ddl op=addColumn ${FEE} default=0`, `ddl op=dropColumn ${FEE}`],
      'ADD COLUMN bank.journal, DROP COLUMN bank.journal',
      undefined,
    ],
  ])('%s', (changes, named, wrongTables) => {
    const { report } = briefly(`15s ${PAUSE}`, ...changes.map((line) => `16s ${line}`), SKIP);
    expect(report.damage).toMatchObject([
      { cause: `at=${SKIP}`, size: changes.length, words: expect.stringContaining(`(${named})`) },
    ]);
    expect(report.outcome.result).toBe('degraded');
    expect(report.outcome.delivery[0]?.wrongTables).toEqual(wrongTables);
  });

  test('also between a changefeed and its successor, and after that is removed too', () => {
    const create = '20s createChangefeed changefeed=cf-2 startKey=t1_r0 sink=mysql://root@mysql-1:3306/';
    const { report } = briefly(
      ...['15s removeChangefeed changefeed=cf-1', '16s ddl op=truncateTable table=journal', create],
      '28s removeChangefeed changefeed=cf-2',
    );
    expect(report.damage).toMatchObject([{ cause: `at=${create}`, size: 1 }]);
  });

  test('also while a filter left its table out, but not before the table first joined', () => {
    const filtered = (second: number, rules: string) =>
      [PAUSE, `updateChangefeed changefeed=cf-1 filter=${rules}`, RESUME].map((line) => `${second}s ${line}`);
    const { report } = briefly(
      ...filtered(15, 'bank.accounts'),
      `17s ddl op=addColumn ${FEE} default=0`,
      ...filtered(22, 'bank.*'),
    );
    expect(report.outcome.delivery[0]?.wrongTables).toEqual(['bank.journal']);

    const cluster = { ...CLUSTER, changefeeds: [{ ...CLUSTER.changefeeds[0], filter: ['bank.accounts'] }] };
    const script = [`5s ddl op=addColumn ${FEE} default=0`, ...filtered(10, 'bank.*')];
    expect(replayIncident({ seconds: 20, realClocks: true, cluster, script }).report.damage).toEqual([]);
  });

  test('until an operator goes back before it', () => {
    const { report } = briefly(
      ...[`15s ${PAUSE}`, '16s ddl op=truncateTable table=journal', SKIP],
      ...[`22s ${PAUSE}`, `23s ${RESUME} overwriteCheckpointTs=15s`],
    );
    expect(report.damage).toEqual([]);
  });

  test('a second cluster that lacks it is not equal', () => {
    const cluster = {
      ...CLUSTER,
      recovery: { az: 'az-3', stores: 3 },
      changefeeds: [{ id: 'cf-1', startKey: 't1_r0' }],
    };
    const script = [`15s ${PAUSE}`, `16s ddl op=addColumn ${FEE} default=0`, SKIP];
    const { report } = replayIncident({
      seconds: 30,
      realClocks: true,
      cluster,
      workload: loadUntil(10),
      script,
    });
    expect(report.downstream).toMatchObject({ equal: false, stale: 0, wrongTables: ['bank.journal'] });
  });
});
