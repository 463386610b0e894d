import type { Sketch } from '../base/sketch.ts';
import type { RecoveryReport } from './report.ts';
import { US_PER_MS, US_PER_S } from './time.ts';
import type { SimTime } from './time.ts';

/** What happened in a run from one moment up to another, in µs. `engine/figures/` collects it, and {@link FIGURES} reads it. */
export interface Stretch {
  readonly writes: {
    /** Answered as fast as distance allows. */
    readonly quick: Sketch;
    /** Those, and all that took longer, whether they were answered, failed or still wait. A write that failed at once has no latency. */
    readonly latency: Sketch;
    readonly answered: number;
    readonly failed: number;
    readonly waiting: number;
    readonly retried: number;
  };
  readonly withoutServiceUs: number;
  readonly waitingUs: number;
  /** All traffic between zones, from the first answered write to the last. */
  readonly crossZoneBytes: number;
  /** Of the changefeed that is furthest behind at each moment. It ends at a disaster. */
  readonly lag: Age;
  /** Null without captures. */
  readonly sessionsLost: number | null;
  /** Null without a streaming cluster. The others are the views that no command has slowed or failed. */
  readonly views: { readonly othersWorstUs: number | null; readonly logBytes: number } | null;
  /** What only the checks' observers know; null for a copy of a run, which has none. */
  readonly observed: {
    readonly operations: { readonly count: number; readonly from: SimTime; readonly to: SimTime };
    readonly cdc: Sketch;
    readonly replicaLag: Sketch;
    /** Of the newest state that a recovery could reach. It stops growing at a disaster. */
    readonly atRisk: Age;
    /** Null until a recovery has begun, unless none is prepared. */
    readonly loss: RecoveryReport | null;
  } | null;
}

/** Something that grows older until its next step. The median is of ten samples a second, and the others are exact. */
export interface Age {
  readonly presentUs: number | null;
  readonly worstUs: number | null;
  readonly medianUs: number | null;
}

/** A mean of fewer writes says more about jitter and heartbeats than about the run. */
export const WRITES_MIN = 6;

type Measure<T> = (stretch: Stretch) => T;

const count = <T extends number | null>(of: Measure<T>) => ({ unit: 'count', of }) as const;
const bytes = (of: Measure<number | null>) => ({ unit: 'bytes', of }) as const;
const ms = <T extends number | null>(of: Measure<T>) => ({ unit: 'ms', of }) as const;
const fromUs = (of: Measure<number | null | undefined>) =>
  ms((stretch) => {
    const us = of(stretch) ?? null;
    return us === null ? null : us / US_PER_MS;
  });

/** Every figure that is shown of a stretch of a run. One that was not measured is null. */
export const FIGURES = {
  /** Answered reads and writes, after YCSB's load and up to the last answer. */
  opsPerS: count(({ observed }) => {
    const { count: answered = 0, from = 0, to = 0 } = observed?.operations ?? {};
    return to > from ? (answered * US_PER_S) / (to - from) : null;
  }),
  writes: count(({ writes }) => writes.answered + writes.failed + writes.waiting),
  /** Those that took longer than distance explains, and those of them that are still under way. */
  waitedWrites: count(({ writes }) => writes.latency.count - writes.quick.count),
  waitingWrites: count(({ writes }) => writes.waiting),
  failedWrites: count(({ writes }) => writes.failed),
  /** Each counts once, at its first retry. */
  retriedWrites: count(({ writes }) => writes.retried),

  writeP50Ms: fromUs(({ writes }) => writes.latency.quantile(50)),
  writeP99Ms: fromUs(({ writes }) => writes.latency.quantile(99)),
  slowestWriteMs: fromUs(({ writes: { latency } }) => (latency.count === 0 ? null : latency.max)),
  meanWriteMs: fromUs(({ writes }) => writes.latency.mean),
  /** The mean of the writes that did not wait. */
  quickWriteMs: fromUs(({ writes: { quick } }) => (quick.count < WRITES_MIN ? null : quick.mean)),
  /** The length of the union of all gaps in service. */
  withoutServiceMs: ms(({ withoutServiceUs }) => withoutServiceUs / US_PER_MS),
  /** For how long some write waited, with or without a gap. */
  waitingMs: ms(({ waitingUs }) => waitingUs / US_PER_MS),

  lagMs: fromUs(({ lag }) => lag.presentUs),
  medianLagMs: fromUs(({ lag }) => lag.medianUs),
  worstLagMs: fromUs(({ lag }) => lag.worstUs),
  /** From a write upstream until the downstream cluster has it. */
  cdcP99Ms: fromUs(({ observed }) => observed?.cdc.quantile(99)),
  /** Running captures that found their session in etcd gone. */
  sessionsLost: count(({ sessionsLost }) => sessionsLost),

  /** What a recovery would lose, and once it has begun, what it does lose. */
  atRiskMs: fromUs(({ observed }) =>
    observed?.loss ? observed.loss.rpoMs * US_PER_MS : observed?.atRisk.presentUs,
  ),
  medianAtRiskMs: fromUs(({ observed }) => observed?.atRisk.medianUs),
  rpoMs: ms(({ observed }) => observed?.loss?.rpoMs ?? null),
  rtoMs: ms(({ observed }) => observed?.loss?.rtoMs ?? null),

  /** For each answered write. */
  crossZoneBytes: bytes(({ crossZoneBytes, writes: { answered } }) =>
    answered < WRITES_MIN ? null : crossZoneBytes / answered,
  ),
  /** From a leader's append to the disk of a replica in another zone. */
  replicaLagP50Ms: fromUs(({ observed }) => observed?.replicaLag.quantile(50)),

  othersAgeMs: fromUs(({ views }) => views?.othersWorstUs),
  /** The most at any time. */
  logKeptBytes: bytes(({ views }) => views?.logBytes ?? null),
} as const;

export type FigureId = keyof typeof FIGURES;
export type FigureValues = { readonly [Id in FigureId]: ReturnType<(typeof FIGURES)[Id]['of']> };

export function measure(stretch: Stretch): FigureValues {
  return Object.fromEntries(Object.entries(FIGURES).map(([id, { of }]) => [id, of(stretch)])) as FigureValues;
}
