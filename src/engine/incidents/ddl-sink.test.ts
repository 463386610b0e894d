// @module-tag long

import { describe, expect, test } from 'vitest';
import { replayIncident } from './testing.ts';

const TIDB = 'tidb://tidb-1:4000/';
const INDEX = '1s ddl op=addIndex table=journal column=amount';
const TRUNCATE = 'ddl op=truncateTable table=journal';

/** Plays a journal workload with one changefeed into each sink. Adding an index takes `indexS` seconds. */
function played(
  sinks: readonly string[],
  indexS: number,
  seconds: number,
  script: readonly string[],
  set: readonly string[] = [],
  writes = true,
  limits: object = {},
) {
  const run = replayIncident({
    seconds,
    script,
    set,
    limits,
    cluster: {
      splitKeys: ['t3_r0', 't998_r0'],
      captures: [{ az: 'az-1' }, { az: 'az-2' }],
      tables: [{ name: 'journal', rows: indexS * 100_000 }],
      changefeeds: sinks.map((sink, i) => ({ id: `cf-${i + 1}`, startKey: 't1_r0', sink })),
    },
    workload: writes
      ? [{ kind: 'journal', id: 'journal', threads: 1, rows: 6, thinkUs: '400ms', endAtUs: '4s' }]
      : [],
  });
  return {
    ...run,
    applied: run.all('ddl.applied').map(({ verb }) => verb),
    states: run.all('changefeed.state-changed').map(({ state }) => state),
  };
}

describe('an index in TiDB', () => {
  const SHORT_TIMEOUT = `${TIDB}?write-timeout=1s`;

  test.each([
    ['TRUNCATE TABLE', [`13s ${TRUNCATE}`]],
    ['ADD COLUMN', ['13s ddl op=addColumn table=journal column=fee default=0']],
    ['RENAME TABLE', ['13s ddl op=renameTable table=journal to=ledger']],
    ['TRUNCATE TABLE', [`13s ${TRUNCATE}`, '17s resignOwner']],
    ['TRUNCATE TABLE', ['12.5s kill process=tidb-1', `13s ${TRUNCATE}`, '15s restart process=tidb-1']],
  ])('is waited for, and %s is sent once (tiflow#10682): %j', (verb, script) => {
    const { applied, states, all, report, engine } = played([SHORT_TIMEOUT], 30, 45, [INDEX, ...script]);
    expect(applied).toEqual(['ADD INDEX', verb]);
    expect([all('ddl.queued'), states, engine.violations, report.damage]).toEqual([[], ['normal'], [], []]);
  });

  test('is named as the reason for the lag', () => {
    const { engine } = played([TIDB], 30, 20, [INDEX, `13s ${TRUNCATE}`]);
    expect(engine.frame().changefeeds[0]?.heldBy[0]?.slice(0, 3)).toEqual([
      'held.ddl-index',
      'TRUNCATE TABLE',
      'bank.journal',
    ]);
  });

  test('holds no change of another table', () => {
    const script = [INDEX, '13s ddl op=addColumn table=accounts column=fee default=0'];
    expect(played([TIDB], 30, 16, script).applied).toEqual(['ADD COLUMN']);
  });

  test('goes on after a restart from where it was (tiflow#10267)', () => {
    const script = [INDEX, '14s kill process=tidb-1', '16s restart process=tidb-1'];
    const { first, report } = played([TIDB], 20, 26, script);
    expect(first('ddl.applied').s - first('ddl.sent').s).toBeCloseTo(22.5, 0);
    expect(report.damage).toEqual([]);
  });

  test.each([
    ['mysql://root@tidb-1:4000/', false],
    ['mysql://db:4000/', false],
    ['tidb://db/', false],
    ['tidb://mysql-1/', true],
    ['tidb://db:3306/', true],
    ['mysql://db/', true],
  ])('is told from one in MySQL by the server: %s', (sink, waited) => {
    expect(played([sink], 12, 15, [INDEX]).first('ddl.finished')).toMatchObject({ waited });
  });

  test.each([
    ['tidb://db/', 'mysql://db/', false],
    ['mysql://db/', 'tidb://db/', true],
  ])('a server that began as %s stays what it is for %s', (sink, other, waited) => {
    const { first, report, all, engine } = played([sink], 12, 20, [
      '1s pauseChangefeed changefeed=cf-1',
      `2s updateChangefeed changefeed=cf-1 sink=${other}`,
      '3s resumeChangefeed changefeed=cf-1',
      '5s ddl op=addIndex table=journal column=amount',
    ]);
    expect(first('ddl.finished')).toMatchObject({ waited });
    expect(all('sql.committed', 3).length).toBeGreaterThan(0);
    expect([engine.violations, report.damage]).toEqual([[], []]);
  });
});

describe('a schema change that cannot be delivered', () => {
  test.each([
    ['kafka-1', 'kafka://kafka-1/bank?protocol=canal-json'],
    ['s3', 's3://b/p?protocol=csv&flush-interval=2s'],
  ])('to %s is tried again, while the spans go on', (server, sink) => {
    const script = [`7s kill process=${server}`, `7s ${TRUNCATE}`, `12s restart process=${server}`];
    const { states, applied, all, engine } = played([sink], 0, 18, script);
    expect([states, applied, engine.violations]).toEqual([
      ['normal', 'warning', 'normal'],
      ['TRUNCATE TABLE'],
      [],
    ]);
    expect(all('ddl.failed').length).toBeGreaterThan(1);
    expect(all('span.state-changed', 7, 12)).toEqual([]);
  });

  test('fails the changefeed by the time since its checkpoint last moved', () => {
    const script = ['7s pause process=mysql-1', `7s ${TRUNCATE}`];
    const sink = 'mysql://mysql-1/?write-timeout=1ms';
    const { states, all } = played([sink], 0, 35, script, ['ticdc.changefeedErrorStuckUs=25s'], true, {
      'sink.ddl-tries': 2,
    });
    expect(states).toEqual(['normal', 'warning', 'failed']);
    const [, warned, failed] = all('changefeed.state-changed');
    // Two tries of five seconds and a backoff come before the first warning.
    expect(warned?.s).toBeGreaterThan(7 + 10.5);
    expect((failed?.s ?? 0) - (all('ddl.sent')[0]?.s ?? 0)).toBeCloseTo(25, 0);
  });

  test.each(['canal-json', 'open-protocol'])('as %s above max-message-bytes is never sent', (protocol) => {
    const sink = `kafka://kafka-1/bank?protocol=${protocol}&max-message-bytes=200`;
    const script = ['0.3s ddl op=createTable table=audit'];
    // An earlier row would be too large as well, and fail the changefeed first.
    const { applied, all } = played([sink], 0, 4, script, [], false);
    expect(applied).toEqual([]);
    expect(all('ddl.failed')[0]?.error).toEqual(['sink.error', 'ErrMessageTooLarge']);
  });
});
