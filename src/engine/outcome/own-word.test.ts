// @module-tag long

import { describe, expect, test } from 'vitest';
import { Rng } from '../../base/rng.ts';
import { US_PER_S } from '../../model/time.ts';
import { formatRoundedMs } from '../../model/words/amounts.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { parseScenario } from '../../scenario/document/parse.ts';
import { engineOf, withLighterLoad } from '../testing.ts';
import { storyWithoutCommands, changedScenario, deliveryStateById, playToEnd } from './testing.ts';

/** Tests that the outcome does not take a component's own report, or its silence, as proof of its health. */

function scenarioOf(untilUs: string, cluster: object, workload: object): ScenarioDoc {
  const parsed = parseScenario({ v: 1, id: 'own', untilUs, cluster, workload: [{ id: 'app', ...workload }] });
  if (!parsed.ok) throw new Error(parsed.error);
  return parsed.value;
}

const CAPTURED = { captures: [{ az: 'az-1' }, { az: 'az-2' }] };
const STANDBY = {
  ...CAPTURED,
  azs: ['az-1', 'az-2', 'az-3', 'dr'].map((id) => ({ id, name: id })),
  recovery: { az: 'dr' },
};
const HOT_KEYS = { kind: 'mixed', threads: 2, keys: 2, thinkUs: '300ms', readPercent: 0 };
const BANK = { kind: 'bank', threads: 3, accounts: 30, thinkUs: '1s', sumPercent: 0 };
const MYSQL = 'mysql://root@mysql-1:3306/';

function tables(until: string): ScenarioDoc {
  const changefeeds = [{ id: 'cf-1', startKey: 't1_r0', sink: MYSQL }];
  return scenarioOf(
    until,
    { ...CAPTURED, tables: [{ name: 'orders' }, { name: 'items' }], changefeeds },
    { kind: 'journal', threads: 1, thinkUs: '1s' },
  );
}

describe('a target that is gone', () => {
  test('counts as behind even though a scan moves the checkpoint', () => {
    const scenario = scenarioOf('70s', { ...STANDBY, changefeeds: [{ id: 'cf-1' }] }, HOT_KEYS);
    const cut = '10s fault id=f fault=partition-az az=dr';
    const { outcome, changefeeds } = playToEnd(scenario, [cut]).report();
    const rpoMs = playToEnd(scenario, [cut, '69.8s disaster']).report().recovery?.rpoMs ?? 0;
    expect(changefeeds[0]?.checkpointLagMs).toBeLessThan(30_000);
    expect([outcome.result, deliveryStateById(outcome, 'cf-1').state]).toEqual(['degraded', 'behind']);
    expect(rpoMs).toBeGreaterThan(50_000);
    expect(deliveryStateById(outcome, 'cf-1').overtaken).toBe(HOT_KEYS.keys);
  });

  test.each([
    ['r-store-101', 'raw', {}],
    ['r-store-101', 'txn', {}],
    ['kafka-1', 'raw', { sink: 'kafka://kafka-1:9092/t?protocol=open-protocol' }],
    ['mysql-1', 'txn', { sink: MYSQL }],
    ['s3', 'txn', { sink: 's3://bucket/t?protocol=csv' }],
  ])('never follows again once it is behind: %s, %s', (target, load, sink) => {
    const rng = Rng.fromSeed(1).fork(`${target} ${load}`);
    const scenario = scenarioOf(
      '75s',
      { ...STANDBY, changefeeds: [{ id: 'cf-1', ...sink }] },
      load === 'raw' ? HOT_KEYS : BANK,
    );
    for (const how of ['kill', 'pause']) {
      const script = [
        `${rng.between(3, 8)}s ${how} process=${target}`,
        `${rng.between(50, 55)}s kill process=capture-a`,
      ];
      const engine = engineOf(changedScenario(scenario, script), false);
      const states: string[] = [];
      while (!engine.ended) {
        engine.advance(engine.at + US_PER_S);
        const { state } = deliveryStateById(engine.frame().outcome, 'cf-1');
        if (state !== states.at(-1)) states.push(state);
      }
      expect(states, script.join()).toEqual(['following', 'behind']);
    }
  });
});

test('a topic that refuses every watermark degrades the run, until it takes one', () => {
  const refuse = '2s fault id=f fault=target-error process=kafka-1 on=metadata';
  const { outcome, warnings } = playToEnd(withLighterLoad(storyWithoutCommands('mq-consumer', 6), 5), [
    refuse,
  ]).report();
  expect(outcome.result).toBe('degraded');
  expect(warnings.join()).toContain('writing a watermark failed: TOPIC_AUTHORIZATION_FAILED');
  const healed = playToEnd(withLighterLoad(storyWithoutCommands('mq-consumer', 10), 5), [
    refuse,
    '4s heal id=f',
  ]);
  expect(healed.report().outcome.result).toBe('ok');
});

test.each([
  ['kill', 'restart'],
  ['pause', 'resume'],
])('a reader has a gap from its %s to its %s', (stop, start) => {
  const scenario = storyWithoutCommands('reads-three-ways', 9);
  const { result, reads } = playToEnd(scenario, [`6s ${stop} process=reader-stale`]).report().outcome;
  expect(result).toBe('degraded');
  expect(reads?.openGaps.map(({ reader, lengthMs }) => [reader, formatRoundedMs(lengthMs)])).toEqual([
    ['stale', '3.0 s'],
  ]);
  const back = playToEnd(scenario, [`6s ${stop} process=reader-stale`, `8s ${start} process=reader-stale`]);
  expect(back.report().outcome.reads).toMatchObject({
    stopped: 0,
    openGaps: [],
    longestGap: { reader: 'stale', lengthMs: expect.closeTo(2_000, -2) },
  });
});

test('a changefeed that has finished lacks nothing that came later', () => {
  const scenario = withLighterLoad(storyWithoutCommands('mq-consumer', 6), 5);
  const { outcome } = playToEnd(scenario, [], ['cluster.changefeeds[0].targetTs=2.85s']).report();
  expect(deliveryStateById(outcome, 'cf-1')).toMatchObject({ state: 'finished', lacking: 0 });
});

test.each([
  [
    'target-error process=mysql-1 error=read-only',
    'addColumn table=items column=fee',
    ['cause.refused', 'mysql-1', '1290 (read-only)'],
  ],
  [
    'cut-link from=az:az-1 to=mysql-1',
    'addIndex table=items column=amount',
    ['cause.link-cut', 'capture-a', 'mysql-1'],
  ],
])('a schema change is not running behind %s', (fault, ddl, says) => {
  const frame = playToEnd(
    tables('70s'),
    [`8s fault id=f fault=${fault}`, `10s ddl op=${ddl}`],
    ['workload[0].endAtUs=5s'],
  ).frame();
  expect(deliveryStateById(frame.outcome, 'cf-1')).toMatchObject({
    state: 'behind',
    why: says,
    cause: { says, end: 'heal' },
  });
  expect(frame.changefeeds[0]?.ddl?.pending).toMatchObject([{ runningUs: null }]);
});

test('the lag of a new changefeed counts from its start ts', () => {
  const create = `90s createChangefeed changefeed=cf-2 startKey=t1_r0 sink=${MYSQL} startTs=2s`;
  const { outcome } = playToEnd(
    tables('110s'),
    [create],
    ['cluster.changefeeds=[]', 'config.cdc.scanBytesPerS=100'],
  ).report();
  expect(deliveryStateById(outcome, 'cf-2')).toMatchObject({
    state: 'behind',
    lagMs: expect.closeTo(108_000, -2),
  });
  expect(deliveryStateById(outcome, 'cf-2').cause?.says[0]).toBe('cause.scan');
});

test('a changefeed in error does not follow', () => {
  const { outcome } = playToEnd(tables('25s'), [
    '8s ddl op=renameTable table=items,orders,tmp to=tmp,items,orders',
  ]).report();
  expect([outcome.result, deliveryStateById(outcome, 'cf-1').state]).toEqual(['degraded', 'behind']);
  expect(deliveryStateById(outcome, 'cf-1').cause?.says.join()).toContain('feed.renamed-twice');
});

test('barriers that are stuck count with their age', () => {
  const open = playToEnd(storyWithoutCommands('ckpt-whole-way', 15), [
    '2s slowView view=levels rowUs=2s',
  ]).report().streaming?.[0]?.openBarriers;
  // One barrier is injected each second.
  expect(open?.count).toBeGreaterThanOrEqual(12);
  expect(open?.oldestMs).toBeGreaterThan(11_000);
});

test.each([
  ['contended', [], ['workload[0].thinkUs=50ms']],
  ['far from PD', ['2s fault id=f fault=slow-link from=pd-1 to=az:az-2 addUs=50ms'], []],
])('writes that are %s are slow, and have service', (_, script, set) => {
  const scenario = scenarioOf('10s', { splitKeys: ['t1_r10', 't1_r20'], clientAz: 'az-2' }, BANK);
  const { service } = playToEnd(scenario, script, set).report().outcome;
  expect(service).toMatchObject({ withoutServiceMs: 0, gaps: [] });
  expect(service.slow).toBeGreaterThan(0);
});
