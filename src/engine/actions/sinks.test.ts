// @module-tag long

import { expect, test } from 'vitest';
import { sinkWarnings } from '../../scenario/document/sinks.ts';
import { libraryList } from '../../scenario/library/index.ts';
import { QueryableTestRun, storyVariantOf } from '../recovery/testing.ts';
import { storyOf } from '../testing.ts';

test('a flush-interval that is no duration is refused in a new action, and a saved run warns of it', () => {
  const sink = 's3://b/p?protocol=csv&flush-interval=soon';
  const run = new QueryableTestRun(
    storyVariantOf('storage-sink', [], [`cluster.changefeeds[0].sink=${sink}`]),
    1,
  );
  const words = 'flush-interval: expected a duration such as 5s, got "soon"';
  expect(run.engine.report().warnings).toEqual([expect.stringContaining(words)]);
  expect(run.type(`createChangefeed changefeed=cf-2 sink="${sink}"`)).toContain(words);
});

test('a small max-message-bytes makes smaller batches, and every row arrives', () => {
  const sink = 'kafka://kafka-1/small?protocol=open-protocol&max-message-bytes=1024';
  const create = `at=2s createChangefeed changefeed=small startTs=beginning sink="${sink}"`;
  const run = new QueryableTestRun(storyVariantOf('mq-consumer', [create]), 3.5);
  const rows = run.all('queue.appended').filter(({ changefeed }) => changefeed === 'small');
  expect(rows.flatMap(({ tss }) => tss).length).toBeGreaterThan(50);
  expect(run.engine.frame().changefeeds.map(({ state }) => state)).toEqual(['normal', 'normal']);
});

test.each(['kafka://kafka-1/t?protocol=canal-json', 's3://b/p?protocol=csv', 'mysql://mysql-1/'])(
  'a changefeed of raw keys into %s is refused, and a saved one gets a warning',
  (sink) => {
    const words = 'this format supports only tables';
    const create = `createChangefeed changefeed=cf-2 sink="${sink}"`;
    const saved = new QueryableTestRun(
      storyVariantOf('first-light', [], [`cluster.changefeeds[0].sink=${sink}`]),
      1,
    );
    expect(saved.engine.report().warnings).toEqual([expect.stringContaining(words)]);
    expect(saved.type(create)).toContain(words);
    expect(() => storyVariantOf('first-light', [`at=1s ${create}`])).toThrow(words);
    expect(() => storyVariantOf('mq-consumer', [`at=1s ${create} startKey=a endKey=m`])).toThrow(words);
    expect(storyVariantOf('mq-consumer', [`at=1s ${create}`]).commands).toHaveLength(1);
  },
);

test('a table format is refused for a range that has raw keys beside a table, also by an update', () => {
  const both = [
    'workload=[{"kind":"bank","id":"bank"},{"kind":"counter","id":"raw"}]',
    'cluster.changefeeds=[]',
  ];
  const create = (more: string) => `at=1s createChangefeed changefeed=cf-2 ${more}`;
  expect(() => storyVariantOf('mq-consumer', [create('sink=mysql://db/')], both)).toThrow('has raw keys too');
  expect(
    storyVariantOf('mq-consumer', [create('sink=mysql://db/ startKey=t1_r0')], both).commands,
  ).toHaveLength(1);
  const update = 'at=2s updateChangefeed changefeed=cf-2 sink=mysql://db/';
  expect(() => storyVariantOf('mq-consumer', [create('sink=blackhole:// endKey=m'), update])).toThrow(
    'has none',
  );
});

test('partition-num may not exceed that of the topic, and without it all partitions are used', () => {
  const sink = (more: string) => `kafka://kafka-1/t?protocol=open-protocol&partition=ts${more}`;
  const create = (more: string) =>
    `at=1.5s createChangefeed changefeed=cf_2 startTs=beginning sink="${sink(more)}"`;
  const set = [`cluster.changefeeds[0].sink=${sink('&partition-num=5')}`, 'workload[0].threads=1'];
  expect(() => storyVariantOf('mq-consumer', [create('&partition-num=6')], set)).toThrow(
    'CDC:ErrKafkaInvalidPartitionNum',
  );
  const run = new QueryableTestRun(storyVariantOf('mq-consumer', [create('')], set), 3.5);
  const partitionsOf = (kind: 'queue.appended' | 'queue.watermark') =>
    new Set(run.all(kind).flatMap(({ changefeed, partition }) => (changefeed === 'cf_2' ? [partition] : [])));
  expect([partitionsOf('queue.appended').size, partitionsOf('queue.watermark').size, run.violated]).toEqual([
    5,
    5,
    [],
  ]);
  expect(run.engine.report().warnings).toEqual([expect.stringContaining('TiCDC refuses the name "cf_2"')]);
});

test('no story has a sink to warn of', () => {
  const stories = libraryList().map(({ id }) => storyOf(id));
  expect(stories.flatMap((scenario) => sinkWarnings(scenario, scenario.commands.length))).toEqual([]);
});

test('updates stay updates when an incremental scan sends them', () => {
  const run = new QueryableTestRun(
    storyVariantOf('mq-consumer', ['at=1s transferLeader region=1 store=3']),
    3,
  );
  const topic = run.engine.written().flatMap(({ path, text }) => (path.includes('bank/') ? [text] : []));
  expect(run.all('cdc.sent').filter(({ from }) => from === 'scan').length).toBeGreaterThan(10);
  expect(topic.join('').match(/"type":"INSERT"/g)).toHaveLength(10);
});
