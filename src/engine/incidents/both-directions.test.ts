// @module-tag long

import { describe, expect, test } from 'vitest';
import type { Incident } from './testing.ts';
import { replayIncident, WRITE_ONLY_WORKLOAD } from './testing.ts';

const CHANGEFEED = { id: 'cf-1', bdrMode: true };
const CLUSTER = {
  captures: [{ az: 'az-1' }, { az: 'az-2' }],
  recovery: { az: 'az-3' },
  changefeeds: [CHANGEFEED],
};
const HERE = {
  kind: 'bank',
  id: 'here',
  threads: 1,
  accounts: 4,
  thinkUs: '150ms',
  endAtUs: '5s',
  lockTtlMs: 500,
};
const THERE = { ...HERE, id: 'there', cluster: 'recovery', firstAccount: 4, balance: 70 };

const bdr = ({ cluster, ...incident }: Partial<Incident>) =>
  replayIncident({
    seconds: 9,
    script: [],
    workload: [HERE, THERE],
    ...incident,
    cluster: { ...CLUSTER, ...cluster },
  });

const keysOf = (run: ReturnType<typeof bdr>, id: string) =>
  [
    ...new Set(run.all('sink.wrote').flatMap(({ changefeed, key }) => (changefeed === id ? key : []))),
  ].toSorted();

const restarts = (...processes: string[]) => [
  ...processes.map((process) => `2s kill process=${process}`),
  ...processes.map((process) => `2.5s restart process=${process}`),
];

describe('two clusters copy to each other', () => {
  // After each of these, an incremental scan reads what the other direction wrote in the meantime.
  test.each([
    ['tiflow#10925: all upstream captures are killed', restarts('capture-a', 'capture-b')],
    ['the capture of the downstream cluster is killed', restarts('r-capture-a')],
    [
      'the reversed changefeed is paused',
      ['2s pauseChangefeed changefeed=cf-1-back', '4s resumeChangefeed changefeed=cf-1-back'],
    ],
  ])('%s, and each change goes one way', (_, script) => {
    const run = bdr({ script });
    expect(run.all('cdc.subscribed', 3)).not.toEqual([]);
    expect(keysOf(run, 'cf-1')).toEqual(['t1_r0', 't1_r1', 't1_r2', 't1_r3']);
    expect(keysOf(run, 'cf-1-back')).toEqual(['t1_r4', 't1_r5', 't1_r6', 't1_r7']);
    expect(run.engine.frame().downstream).toMatchObject({ keys: 8, equal: 8, drained: true });
    expect(run.engine.frame().changefeeds.map(({ state }) => state)).toEqual(['normal', 'normal']);
    expect(run.engine.violations).toEqual([]);
  });

  test('raw keys go one way, and a queue gets the rows of both clusters', () => {
    const run = bdr({
      cluster: {
        changefeeds: [CHANGEFEED, { id: 'mq', sink: 'kafka://broker:9092/t?protocol=open-protocol' }],
      },
      workload: [HERE, THERE, { ...WRITE_ONLY_WORKLOAD, endAtUs: '3s' }],
    });
    expect(keysOf(run, 'cf-1-back')).toHaveLength(4);
    expect(keysOf(run, 'mq')).toEqual([...keysOf(run, 'cf-1'), ...keysOf(run, 'cf-1-back')].toSorted());
    expect(run.all('run.drained')).toHaveLength(1);
    expect(run.engine.violations).toEqual([]);
  });

  test('they drift apart where both write the same rows', () => {
    const found = bdr({ workload: [HERE, { ...THERE, firstAccount: 0 }] }).engine.violations.map(
      ({ check }) => check,
    );
    expect(found).toContain('downstream-equality');
    expect(found).not.toContain('no-loop');
  });

  test.each(['switchover', 'removeChangefeed changefeed=cf-1-back', 'createChangefeed changefeed=third'])(
    '%s is refused',
    (action) => {
      expect(() => bdr({ seconds: 2, script: [`1s ${action}`] })).toThrow('no.in-bdr-mode');
    },
  );

  test.each([
    [[{ id: 'cf-1' }], 'workload[1].cluster: expected upstream, or a changefeed with bdrMode'],
    [[{ ...CHANGEFEED, endKey: 'm' }], 'changefeeds[0].endKey: expected none with bdrMode'],
    [[CHANGEFEED, { id: 'cf-2' }], 'changefeeds[1].sink: expected the downstream cluster for the one'],
  ])('a document with the changefeeds %j is refused', (changefeeds, line) => {
    expect(() => bdr({ cluster: { changefeeds } })).toThrow(line);
  });
});

test('tiflow#11219: updates survive a table that moves between captures and restarts again and again', () => {
  const { all, engine } = bdr({
    cluster: { recovery: null, changefeeds: [{ id: 'cf-1', sink: 'mysql://mysql-1/' }] },
    workload: [{ ...HERE, thinkUs: '40ms' }],
    script: [
      '1.5s moveSpan changefeed=cf-1 key=t1_r0 to=capture-b',
      ...[2, 3, 4].flatMap((s) => [
        `${s}.5s pauseChangefeed changefeed=cf-1`,
        `${s}.8s resumeChangefeed changefeed=cf-1`,
      ]),
    ],
  });
  const written = all('sink.wrote');
  expect(new Set(written.map(({ capture }) => capture)).size).toBe(2);
  expect(new Set(written.map(({ key, ts }) => `${key} ${ts}`)).size).toBeLessThan(written.length);
  expect(all('run.drained')).toHaveLength(1);
  expect(engine.violations).toEqual([]);
});
