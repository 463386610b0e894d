import { expect, test } from 'vitest';
import { engineOf, storyOf } from '../../src/engine/testing.ts';
import { orThrow } from '../../src/model/arguments.ts';
import type { Outcome } from '../../src/model/outcome.ts';
import { US_PER_S } from '../../src/model/time.ts';
import type { TraceKind, TraceRecord } from '../../src/model/trace.ts';
import { NO_CHANGES, withChanges } from '../../src/scenario/document/variant.ts';

/** Settings that the manuals of TiKV, PD and RisingWave tell operators to tune, and which way each should move a figure. */

type Measure = (records: readonly TraceRecord[], outcome: Outcome) => number;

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

const TUNINGS: readonly Tuning[] = [
  {
    expected: 'max-store-down-time delays a repair',
    story: 'store-lost',
    seconds: 7,
    setting: 'config.pd.maxStoreDownUs',
    values: ['3s', '4s', '5s'],
    measure: repairedAt,
    direction: 'rises',
  },
  {
    expected: 'replica-schedule-limit speeds a repair up',
    story: 'store-lost',
    seconds: 7,
    setting: 'config.pd.replicaScheduleLimit',
    values: ['1', '64'],
    measure: repairedAt,
    direction: 'falls',
  },
  {
    expected: 'snap-io-max-bytes-per-sec speeds a repair up',
    story: 'store-lost',
    seconds: 8,
    setting: 'config.store.snapshotBytesPerS',
    values: ['5000', '10000', '100000'],
    measure: repairedAt,
    direction: 'falls',
  },
  {
    expected: 'raft-log-gc-count-limit spares a restarted store its snapshots',
    story: 'store-lost',
    seconds: 4,
    script: ['at=0.6s kill process=store-3', 'at=3s restart process=store-3'],
    set: ['cluster.leaderAz=az-1'],
    setting: 'config.raft.logGcCountLimit',
    values: ['10', '1000'],
    measure: count('raft.snapshot-sent'),
    direction: 'falls',
  },
  {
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
    expected: 'tolerant-size-ratio moves fewer replicas',
    story: 'balance',
    seconds: 5,
    setting: 'config.pd.tolerantSizeRatio',
    values: ['1', '2', '5'],
    measure: count('region.destroyed'),
    direction: 'falls',
  },
  {
    expected: 'PD’s lease delays its failover',
    story: 'pd-leader-paused',
    seconds: 8,
    script: ['at=1s kill process=pd-1'],
    setting: 'config.pd.leaderLeaseUs',
    values: ['1s', '2s', '4s'],
    measure: timeOf('pd.elected', 2),
    direction: 'rises',
  },
  {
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
    expected: 'checkpoint_frequency makes views older',
    story: 'ckpt-whole-way',
    seconds: 7.9,
    script: [],
    setting: 'cluster.streaming.checkpointFrequency',
    values: ['1', '2', '4'],
    measure: (_, { delivery }) => delivery.find(({ kind }) => kind === 'view')?.lagMs ?? NaN,
    direction: 'rises',
  },
];

function measured({ story, seconds, set = [], script, setting, measure }: Tuning, value: string): number {
  const start = storyOf(story, script === undefined ? {} : { commands: [] });
  const changes = { ...NO_CHANGES, set: [...set, `${setting}=${value}`], do: script ?? [] };
  const engine = engineOf(orThrow(withChanges(start, changes)), false);
  const records: TraceRecord[] = [];
  engine.onRecord = (record) => records.push(record);
  engine.advance(seconds * US_PER_S);
  expect(engine.violations).toEqual([]);
  return measure(records, engine.frame().outcome);
}

test.each(TUNINGS.map((tuning) => [tuning.expected, tuning] as const))('raising %s', (_, tuning) => {
  const figures = tuning.values.map((value) => measured(tuning, value));
  const signs = figures.slice(1).map((figure, i) => Math.sign(figure - (figures[i] ?? NaN)));
  expect(new Set(signs), figures.join(', ')).toEqual(new Set([tuning.direction === 'rises' ? 1 : -1]));
});
