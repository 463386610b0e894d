// @module-tag long

import { expect, test } from 'vitest';
import { replayIncident } from './testing.ts';

const BANK = {
  kind: 'bank',
  id: 'bank',
  threads: 1,
  accounts: 200,
  sumPercent: 0,
  thinkUs: '50ms',
  endAtUs: 0,
};
const FSYNC_MS = 250;

/** The median lag of changefeeds into one server with a slow disk. */
function lagMs(process: string, sinks: readonly string[]): number {
  const { engine, report } = replayIncident({
    seconds: 9,
    cluster: {
      captures: [{ az: 'az-2' }],
      changefeeds: sinks.map((sink, i) => ({ id: `cf-${i + 1}`, startKey: 't1_r0', sink })),
    },
    workload: [BANK],
    script: [`2s fault id=slow fault=slow-disk process=${process} addUs=${FSYNC_MS}ms`],
  });
  expect(engine.violations).toEqual([]);
  return report.latency.checkpointLag?.p50Ms ?? NaN;
}

const several = (count: number, sink: (i: number) => string) =>
  Array.from({ length: count }, (_, i) => sink(i));

test.each<[string, (writers: number) => string[]]>([
  ['mysql-1', (writers) => [`mysql://root@mysql-1:3306/?worker-count=${writers}`]],
  ['kafka-1', (writers) => several(writers, (i) => `kafka://kafka-1:9092/topic-${i}?protocol=canal-json`)],
  ['s3', (writers) => several(writers, (i) => `s3://bucket/prefix-${i}?protocol=csv&flush-interval=2s`)],
])('eight writers to %s share an fsync, and do not wait for eight in a row', (process, sinks) => {
  expect(lagMs(process, sinks(8)) - lagMs(process, sinks(1))).toBeLessThan(3 * FSYNC_MS);
});
