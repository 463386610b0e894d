// @module-tag long

import { describe, expect, test } from 'vitest';
import { REDO_STORE } from '../../model/recovery.ts';
import { injectableErrorsOf, nameOfError } from '../../model/target-errors.ts';
import { replayIncident } from './testing.ts';

const MYSQL = 'mysql://mysql-1/';
const KAFKA = 'kafka://kafka-1/bank?protocol=canal-json&enable-tidb-extension=true';
const S3 = 's3://b/p?protocol=csv&flush-interval=2s';
const RESUME = 'resumeChangefeed changefeed=cf-1';
const SOON_STUCK = ['ticdc.changefeedErrorStuckUs=5s'];

const refuse = (process: string, given: string) =>
  `fault id=f fault=target-error process=${process} ${given}`;

/** Plays a journal workload that writes for six seconds. */
function played(
  sink: string,
  seconds: number,
  script: readonly string[],
  set: readonly string[] = [],
  more: object = {},
  rows = 0,
) {
  const run = replayIncident({
    seconds,
    script,
    set,
    cluster: {
      splitKeys: ['t3_r0', 't998_r0'],
      captures: [{ az: 'az-1' }, { az: 'az-2' }],
      tables: [{ name: 'journal', rows }],
      changefeeds: [{ id: 'cf-1', startKey: 't1_r0', sink, ...more }],
    },
    workload: [
      {
        kind: 'journal',
        id: 'journal',
        threads: 1,
        rows: 6,
        thinkUs: '150ms',
        reloadUs: '1s',
        endAtUs: '6s',
      },
    ],
  });
  const { engine, report, all } = run;
  return {
    ...run,
    states: all('changefeed.state-changed').map(({ state }) => state),
    reasons: JSON.stringify(all('changefeed.state-changed').map(({ reason }) => reason)),
    end: { drained: engine.drained, violations: engine.violations, damage: report.damage },
  };
}

const WHOLE = { drained: true, violations: [], damage: [] };

describe.each([
  ['mysql-1', 'sql-server', MYSQL],
  ['kafka-1', 'broker', KAFKA],
  ['s3', 'object-store', S3],
] as const)('%s', (process, kind, sink) => {
  const errors = injectableErrorsOf({ id: process, kind }).filter((error) => error !== 'min-insync-replicas');

  test.each(errors)('takes nothing while it answers %s, and gets everything afterwards', (error) => {
    const script = [
      `2s ${refuse(process, `error=${error}`)}`,
      '3s ddl op=addColumn table=journal column=fee default=0',
      '5s heal id=f',
    ];
    const { all, first, end } = played(sink, 11, script);
    expect(first('target.refused').error).toBe(nameOfError(error, kind));
    const taken = (['sql.committed', 'queue.appended', 'storage.put', 'ddl.applied'] as const).flatMap(
      (each) => all(each, 2.1, 5).map(({ s }) => s),
    );
    expect([taken, end]).toEqual([[], WHOLE]);
  });
});

describe('a database', () => {
  test('with deadlocks gets the transactions again, and the changefeed stays normal (tiflow#3589)', () => {
    const { all, states, end } = played(MYSQL, 20, [`1s ${refuse('mysql-1', 'error=deadlock percent=50')}`]);
    expect(all('target.refused').length).toBeGreaterThan(2);
    expect([states, end]).toEqual([['normal'], WHOLE]);
  });

  test('that is read-only restarts the changefeed only after eight tries', () => {
    const { all, first, reasons } = played(`${MYSQL}?worker-count=1`, 190, [
      `2s ${refuse('mysql-1', 'error=read-only')}`,
    ]);
    const pending = first('changefeed.state-changed', 1);
    expect([pending.state, all('target.refused', 0, pending.s).length]).toEqual(['pending', 8]);
    expect(all('target.refused', pending.s - 1, pending.s)).toHaveLength(1);
    expect(reasons).toContain('1290 (read-only)');
  });

  test('that is missing restarts the changefeed at once (tiflow#9269)', () => {
    const { first } = played(MYSQL, 4, [`2s ${refuse('mysql-1', 'error=missing')}`]);
    expect(first('changefeed.state-changed', 1).state).toBe('pending');
  });

  test('that is created late lets the changefeed go on by itself (tiflow#3988)', () => {
    const script = [
      `7s ${refuse('mysql-1', 'error=missing')}`,
      '7s ddl op=createTable table=audit',
      '11s heal id=f',
    ];
    const { states, reasons, all, end } = played(MYSQL, 17, script);
    expect([states, all('ddl.applied').length, end]).toEqual([['normal', 'warning', 'normal'], 1, WHOLE]);
    expect(reasons).toContain('1049 (unknown database)');
  });

  test('that refuses rows does not keep a span from moving', () => {
    const script = [
      `2s ${refuse('mysql-1', 'error=read-only')}`,
      '6s pauseChangefeed changefeed=cf-1',
      '7s heal id=f',
      `12s ${RESUME}`,
    ];
    const { all, end } = played(MYSQL, 16, script);
    expect([all('sql.committed', 7, 12), end]).toEqual([[], WHOLE]);
  });

  test.each([MYSQL, 'tidb://tidb-1/'])(
    '%s that refuses an index for a while still builds it, however long that takes',
    (sink) => {
      const server = sink === MYSQL ? 'mysql-1' : 'tidb-1';
      const script = (error: string, healS: number) => [
        `1s ${refuse(server, `error=${error} on=schema-changes`)}`,
        '1s ddl op=addIndex table=journal column=amount',
        `${healS}s heal id=f`,
      ];
      const denied = played(sink, 18, script('access-denied', 2), SOON_STUCK, {}, 900_000);
      expect([denied.states, denied.end]).toEqual([['normal', 'warning', 'normal'], WHOLE]);
      const retried = played(sink, 38, script('read-only', 20));
      expect([retried.all('ddl.applied').length, retried.end]).toEqual([1, WHOLE]);
    },
  );

  describe('that cannot parse a schema change (tiflow#1519)', () => {
    const script = [
      `1s ${refuse('mysql-1', 'error=syntax on=schema-changes')}`,
      '2s ddl op=addColumn table=journal column=fee default=0',
    ];

    test('fails the changefeed, which healing alone does not revive', () => {
      const { states, end } = played(MYSQL, 16, [...script, '9s heal id=f'], SOON_STUCK);
      expect([states, end.drained]).toEqual([['normal', 'warning', 'failed'], false]);
    });

    test('gets everything when it is healed and resumed', () => {
      expect(played(MYSQL, 16, [...script, '9s heal id=f', `10s ${RESUME}`], SOON_STUCK).end).toEqual(WHOLE);
    });

    test('fails it again when it is only resumed, and not at once (tiflow#9892)', () => {
      const { all } = played(MYSQL, 17, [...script, `10s ${RESUME}`], SOON_STUCK);
      expect(all('changefeed.state-changed', 10).map(({ state, s }) => [state, Math.round(s)])).toEqual([
        ['normal', 10],
        ['warning', 10],
        ['failed', 15],
      ]);
    });

    test('is skipped from a later checkpoint, with damage (tiflow#2766)', () => {
      const { states, all, end } = played(
        MYSQL,
        16,
        [...script, `10s ${RESUME} overwriteCheckpointTs=now`],
        SOON_STUCK,
      );
      expect([states.at(-1), all('ddl.applied'), end.violations]).toEqual(['normal', [], []]);
      expect(end.damage).not.toEqual([]);
    });
  });
});

describe('a queue', () => {
  test('refuses only the messages above its limit', () => {
    const limit = (bytes: number) =>
      played(KAFKA, 8, [`1s ${refuse('kafka-1', `error=too-large aboveBytes=${bytes}`)}`]);
    expect(limit(2_000).states).toEqual(['normal']);
    const { states, reasons, all } = limit(330);
    expect(states).toEqual(['normal', 'warning']);
    expect(reasons).toContain('MESSAGE_TOO_LARGE');
    expect(new Set(all('target.refused').map(({ write }) => write))).toEqual(new Set(['rows']));
  });

  test('whose min.insync.replicas is too high fails the changefeed without a wait, and it can be resumed', () => {
    const script = [`2s ${refuse('kafka-1', 'error=min-insync-replicas')}`, '8s heal id=f', `9s ${RESUME}`];
    const { states, reasons, end } = played(KAFKA, 14, script);
    expect([states, end]).toEqual([['normal', 'warning', 'failed', 'normal'], WHOLE]);
    expect(reasons).toContain('ErrKafkaInvalidConfig');
  });
});

describe('a bucket', () => {
  test.each(['rows', 'metadata'])(
    'that takes only half of a flush, refusing %s, ends with files without a gap (ticdc#4530)',
    (on) => {
      const { all, states, end } = played(S3, 16, [
        `4s ${refuse('s3', `error=full on=${on}`)}`,
        '8s heal id=f',
      ]);
      const numbers = all('storage.put')
        .flatMap(({ path }) => /CDC(\d+)\.csv$/.exec(path)?.[1] ?? [])
        .map(Number);
      expect(numbers.length).toBeGreaterThan(1);
      expect(numbers).toEqual(numbers.map((_, i) => i + 1));
      expect([states, end]).toEqual([['normal', 'warning', 'normal'], WHOLE]);
    },
  );

  test('that refuses the redo log stops the changefeed, and nothing counts as durable meanwhile', () => {
    const script = [`2s ${refuse(REDO_STORE, 'error=access-denied')}`, '7s heal id=f'];
    const { all, reasons, end } = played(MYSQL, 22, script, [], { redo: {} });
    expect([all('redo.durable', 2.1, 7), end]).toEqual([[], WHOLE]);
    expect(all('target.refused').length).toBeLessThan(40);
    expect(reasons).toContain('403 AccessDenied');
  });
});

test.each([
  ['store-1', '', '"no.target-fault","store-1","mysql-1"'],
  ['mysql-1', 'error=min-insync-replicas', 'no.target-error'],
  ['mysql-1', 'on=metadata', 'no.target-metadata'],
  ['mysql-1', 'percent=0', 'expected.number'],
])('a fault of %s with "%s" is refused', (process, given, reason) => {
  expect(() => played(MYSQL, 1, [`0.5s ${refuse(process, given)}`])).toThrow(reason);
});
