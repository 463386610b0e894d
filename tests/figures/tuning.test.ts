// @module-tag long

import { expect, test } from 'vitest';
import { engineOf, storyOf } from '../../src/engine/testing.ts';
import { orThrow } from '../../src/model/arguments.ts';
import { US_PER_S } from '../../src/model/time.ts';
import type { TraceKind, TraceRecord } from '../../src/model/trace.ts';
import { NO_VARIANT_CHANGES, applyVariantChanges } from '../../src/scenario/document/variant.ts';

/** Settings that the manual tells operators to tune, and which way each should move a figure. */

type Measure = (records: readonly TraceRecord[]) => number;

interface Tuning {
  /** The real name, and what a greater value does. */
  readonly expected: string;
  readonly story: string;
  readonly seconds: number;
  /** What makes the setting matter in that story. */
  readonly set?: readonly string[];
  /** Replaces the story's script. */
  readonly script?: readonly string[];
  readonly setting: string;
  readonly values: readonly string[];
  readonly measure: Measure;
  readonly direction: 'rises' | 'falls';
}

const ofKind = (records: readonly TraceRecord[], kind: TraceKind) =>
  records.filter(({ event }) => event.kind === kind);
const count =
  (kind: TraceKind): Measure =>
  (records) =>
    ofKind(records, kind).length;
const timeOf =
  (kind: TraceKind, nth: number): Measure =>
  (records) =>
    ofKind(records, kind)[nth - 1]?.at ?? NaN;
const repairedAt = timeOf('pd.operator-finished', 2);
const MERGING = 'at=2.5s pdScheduler name=merge-checker state=on';
/** Each merge destroys the three replicas of its source. */
const mergedAt = timeOf('region.destroyed', 2 * 3);

const TUNINGS: readonly Tuning[] = [
  {
    // https://github.com/pingcap/docs/blob/master/best-practices/pd-scheduling-best-practices.md
    expected: 'max-store-down-time delays a repair',
    story: 'store-lost',
    seconds: 7,
    setting: 'config.pd.maxStoreDownUs',
    values: ['3s', '4s', '5s'],
    measure: repairedAt,
    direction: 'rises',
  },
  {
    // https://github.com/pingcap/docs/blob/master/best-practices/pd-scheduling-best-practices.md
    expected: 'replica-schedule-limit speeds a repair up',
    story: 'store-lost',
    seconds: 7,
    setting: 'config.pd.replicaScheduleLimit',
    values: ['1', '64'],
    measure: repairedAt,
    direction: 'falls',
  },
  {
    // https://github.com/pingcap/docs/blob/master/tidb-performance-tuning-config.md
    expected: 'snap-io-max-bytes-per-sec speeds a repair up',
    story: 'store-lost',
    seconds: 8,
    setting: 'config.store.snapshotBytesPerS',
    values: ['5000', '10000', '100000'],
    measure: repairedAt,
    direction: 'falls',
  },
  {
    // https://github.com/pingcap/docs/blob/master/best-practices/massive-regions-best-practices.md, “Adjust raft-base-tick-interval”
    expected: 'raft-base-tick-interval delays the election after a leader fails',
    story: 'store-lost',
    seconds: 5,
    script: ['at=1s kill process=store-1'],
    setting: 'config.raft.tickUs',
    values: ['100ms', '200ms'],
    measure: (records) => ofKind(records, 'raft.voted').find(({ at }) => at > US_PER_S)?.at ?? NaN,
    direction: 'rises',
  },
  {
    // https://github.com/pingcap/docs/blob/master/tune-region-performance.md
    expected: 'region-split-size makes fewer Regions',
    story: 'store-lost',
    seconds: 4,
    script: [],
    setting: 'config.store.regionSplitBytes',
    values: ['200', '1000', '100000'],
    measure: count('region.split-proposed'),
    direction: 'falls',
  },
  {
    // https://github.com/pingcap/docs/blob/master/configure-load-base-split.md
    expected: 'split.qps-threshold makes fewer splits by load',
    story: 'store-lost',
    seconds: 3,
    script: [],
    set: ['workload.thinkUs=10ms'],
    setting: 'config.store.loadSplitQps',
    values: ['20', '3000'],
    measure: count('region.split-proposed'),
    direction: 'falls',
  },
  {
    // https://github.com/pingcap/docs/blob/master/best-practices/pd-scheduling-best-practices.md
    expected: 'region-schedule-limit speeds balancing up',
    story: 'balance',
    seconds: 6,
    setting: 'config.pd.regionScheduleLimit',
    values: ['1', '2048'],
    measure: timeOf('region.destroyed', 3),
    direction: 'falls',
  },
  {
    // https://github.com/pingcap/docs/blob/master/best-practices/pd-scheduling-best-practices.md
    expected: 'merge-schedule-limit speeds merging up',
    story: 'a-store-dies',
    seconds: 4,
    script: [MERGING],
    setting: 'config.pd.mergeScheduleLimit',
    values: ['1', '8'],
    measure: mergedAt,
    direction: 'falls',
  },
  {
    // https://github.com/pingcap/docs/blob/master/stale-read.md
    expected: 'advance-ts-interval lets a follower serve fewer stale reads',
    story: 'reads-three-ways',
    seconds: 6,
    set: ['workload.3.stalenessUs=1s'],
    setting: 'config.reads.advanceTsIntervalUs',
    values: ['300ms', '700ms', '2s'],
    measure: (records) =>
      records.filter(
        ({ by, event }) => by === 'reader-stale' && event.kind === 'read.served' && event.store === 3,
      ).length,
    direction: 'falls',
  },
  {
    // https://github.com/pingcap/docs/blob/master/best-practices/pd-scheduling-best-practices.md
    expected: 'patrol-region-interval slows merging down',
    story: 'a-store-dies',
    seconds: 4,
    script: [MERGING],
    setting: 'config.pd.patrolUs',
    values: ['10ms', '700ms'],
    measure: mergedAt,
    direction: 'rises',
  },
];

function measured({ story, seconds, set = [], script, setting, measure }: Tuning, value: string): number {
  const start = storyOf(story, script === undefined ? {} : { commands: [] });
  const changes = { ...NO_VARIANT_CHANGES, set: [...set, `${setting}=${value}`], do: script ?? [] };
  const engine = engineOf(orThrow(applyVariantChanges(start, changes)), false);
  const records: TraceRecord[] = [];
  engine.observe({ onRecord: (record) => records.push(record) });
  engine.advance(seconds * US_PER_S);
  expect(engine.violations).toEqual([]);
  return measure(records);
}

test.each(TUNINGS.map((tuning) => [tuning.expected, tuning] as const))('raising %s', (_, tuning) => {
  const figures = tuning.values.map((value) => measured(tuning, value));
  const signs = figures.slice(1).map((figure, i) => Math.sign(figure - (figures[i] ?? NaN)));
  expect(new Set(signs), figures.join(', ')).toEqual(new Set([tuning.direction === 'rises' ? 1 : -1]));
});
