import type { QuantileSketch } from '../base/quantile-sketch.ts';
import type { RecoveryReport } from './report.ts';
import { US_PER_MS, US_PER_S } from './time.ts';
import type { SimTime } from './time.ts';

/** The measurements of one time range of a run, in µs. `engine/figures/` collects them, and {@link FIGURES} derives metrics from them. */
export interface RangeMeasurements {
  readonly writes: {
    /** The latencies of the writes that took no longer than network distance explains. */
    readonly quick: QuantileSketch;
    /** The latencies of all writes, quick or slow, whether answered, failed or pending. A write that failed at once has no latency. */
    readonly latency: QuantileSketch;
    readonly answered: number;
    readonly failed: number;
    readonly waiting: number;
    readonly retried: number;
    readonly abortedAttempts: number;
  };
  readonly withoutServiceUs: number;
  readonly waitingUs: number;
  /** All traffic between zones, from the first answered write to the last. */
  readonly crossZoneBytes: number;
  /** The lag of whichever changefeed is furthest behind at each moment. Measuring stops at a disaster. */
  readonly lag: LagStats;
  /** The latencies of the `reads` workloads; a bank's own reads would outnumber and hide them. Null unless the range is the whole run so far. */
  readonly reads: QuantileSketch | null;
  /** The number of etcd sessions that captures lost; null without captures. */
  readonly sessionsLost: number | null;
  /** The time until every Region has all its replicas again; null if none lacked one, or if some still do. */
  readonly wholeAfterUs: number | null;
  /** Metrics of materialized views; null without a streaming cluster. `othersWorstUs` covers the views that no command has slowed or failed. */
  readonly views: { readonly othersWorstUs: number | null; readonly logBytes: number } | null;
  /** Measurements that are made by the invariant checks; null for a copy of a run, which runs no checks. */
  readonly observed: {
    readonly operations: { readonly count: number; readonly from: SimTime; readonly to: SimTime };
    readonly cdc: QuantileSketch;
    readonly replicaLag: QuantileSketch;
    /** The age of the newest state that a disaster recovery could restore. It stops growing at a disaster. */
    readonly atRisk: LagStats;
    /** The data loss of a disaster. Null until a recovery has begun, unless no recovery method is prepared. */
    readonly loss: RecoveryReport | null;
  } | null;
}

/** Statistics of a lag that grows until its watermark next advances. The median comes from ten samples a second; the other values are exact. */
export interface LagStats {
  readonly presentUs: number | null;
  readonly worstUs: number | null;
  readonly medianUs: number | null;
}

/** The minimum number of writes for a mean. With fewer, it reflects jitter and heartbeats more than the run. */
export const MIN_WRITES_FOR_MEAN = 6;

type Measure<T> = (stretch: RangeMeasurements) => T;

const count = <T extends number | null>(of: Measure<T>) => ({ unit: 'count', of }) as const;
const bytes = (of: Measure<number | null>) => ({ unit: 'bytes', of }) as const;
const msFigure = <T extends number | null>(of: Measure<T>) => ({ unit: 'ms', of }) as const;
const msFigureFromUs = (of: Measure<number | null | undefined>) =>
  msFigure((stretch) => {
    const valueUs = of(stretch) ?? null;
    return valueUs === null ? null : valueUs / US_PER_MS;
  });

/** Every metric that is shown for a time range of a run. A metric that was not measured is null. */
export const FIGURES = {
  /** Answered reads and writes per second, from the end of YCSB's load phase to the last answer. */
  opsPerS: count(({ observed }) => {
    const { count: answered = 0, from = 0, to = 0 } = observed?.operations ?? {};
    return to > from ? (answered * US_PER_S) / (to - from) : null;
  }),
  writes: count(({ writes }) => writes.answered + writes.failed + writes.waiting),
  /** Writes that took longer than network distance explains, and how many of those are still pending. */
  waitedWrites: count(({ writes }) => writes.latency.count - writes.quick.count),
  waitingWrites: count(({ writes }) => writes.waiting),
  failedWrites: count(({ writes }) => writes.failed),
  /** The number of writes that were retried after a Region error or a timeout. Each counts once, at its first retry. */
  retriedWrites: count(({ writes }) => writes.retried),

  writeP50Ms: msFigureFromUs(({ writes }) => writes.latency.quantile(50)),
  writeP99Ms: msFigureFromUs(({ writes }) => writes.latency.quantile(99)),
  slowestWriteMs: msFigureFromUs(({ writes: { latency } }) => (latency.count === 0 ? null : latency.max)),
  meanWriteMs: msFigureFromUs(({ writes }) => writes.latency.mean),
  /** The mean latency of the writes that took no longer than network distance explains; null if there are too few. */
  quickWriteMs: msFigureFromUs(({ writes: { quick } }) =>
    quick.count < MIN_WRITES_FOR_MEAN ? null : quick.mean,
  ),
  /** The total time in which some keys had no write service. Overlapping outages count once. */
  withoutServiceMs: msFigure(({ withoutServiceUs }) => withoutServiceUs / US_PER_MS),
  /** The total time during which some write was delayed, whether or not that counted as an outage. */
  waitingMs: msFigure(({ waitingUs }) => waitingUs / US_PER_MS),

  /** The time from the loss of a store until every Region has all its voters on running stores again. */
  wholeAfterMs: msFigureFromUs(({ wholeAfterUs }) => wholeAfterUs),

  readP50Ms: msFigureFromUs(({ reads }) => reads?.quantile(50)),
  readP99Ms: msFigureFromUs(({ reads }) => reads?.quantile(99)),

  lagMs: msFigureFromUs(({ lag }) => lag.presentUs),
  medianLagMs: msFigureFromUs(({ lag }) => lag.medianUs),
  worstLagMs: msFigureFromUs(({ lag }) => lag.worstUs),
  /** The p99 of the time from a write upstream until the downstream cluster has it. */
  cdcP99Ms: msFigureFromUs(({ observed }) => observed?.cdc.quantile(99)),
  /** The number of times that a running capture found its etcd session gone. */
  sessionsLost: count(({ sessionsLost }) => sessionsLost),

  /** The time span of data that a recovery would lose; once a recovery has begun, what it does lose. */
  atRiskMs: msFigureFromUs(({ observed }) =>
    observed?.loss ? observed.loss.rpoMs * US_PER_MS : observed?.atRisk.presentUs,
  ),
  medianAtRiskMs: msFigureFromUs(({ observed }) => observed?.atRisk.medianUs),
  rpoMs: msFigure(({ observed }) => observed?.loss?.rpoMs ?? null),
  rtoMs: msFigure(({ observed }) => observed?.loss?.rtoMs ?? null),

  /** The bytes sent between zones for each answered write. */
  crossZoneBytes: bytes(({ crossZoneBytes, writes: { answered } }) =>
    answered < MIN_WRITES_FOR_MEAN ? null : crossZoneBytes / answered,
  ),
  /** The median time from a leader's append until a replica in another zone has the entry on disk. */
  replicaLagP50Ms: msFigureFromUs(({ observed }) => observed?.replicaLag.quantile(50)),

  othersAgeMs: msFigureFromUs(({ views }) => views?.othersWorstUs),
  /** The peak size of the materialized views' change logs. */
  logKeptBytes: bytes(({ views }) => views?.logBytes ?? null),
} as const;

export type FigureId = keyof typeof FIGURES;
export type FigureValues = { readonly [Id in FigureId]: ReturnType<(typeof FIGURES)[Id]['of']> };

export function computeFigures(stretch: RangeMeasurements): FigureValues {
  return Object.fromEntries(Object.entries(FIGURES).map(([id, { of }]) => [id, of(stretch)])) as FigureValues;
}
