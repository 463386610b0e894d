import { computeFigures } from '../../model/figure-table.ts';
import type { RangeFigures, TimeRange } from '../../model/range.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { SAMPLE_INTERVAL_US } from '../run/rates.ts';
import { streamSummariesOf, measurementsInRange } from './summary.ts';
import type { RunWithMeasurements } from './summary.ts';

/** Measures the part of a time range that lies before the run's current time. */
export function measureTimeRange(recorded: RunWithMeasurements, range: TimeRange): RangeFigures {
  const { run, meter, analysis } = recorded;
  const to = Math.min(range.to, run.world.now);
  const from = Math.min(range.from, to);
  // A range includes all that the chart draws in it, so also a changefeed's start.
  const measurements = measurementsInRange(recorded, from, to, meter.changefeeds);
  const { writeP50Ms, writeP99Ms, cdcP99Ms, medianLagMs, worstLagMs, medianAtRiskMs } =
    computeFigures(measurements);
  const onceStartedMs = from > 0 ? null : computeFigures(meter.stretch(run, from, to)).worstLagMs;
  const { answered, abortedAttempts, failed, waiting, latency } = measurements.writes;
  const { reads, carried } = analysis.observations;
  const perSecond = (count: number) => (to > from ? (count * US_PER_S) / (to - from) : null);
  return {
    from,
    to,
    answered,
    abortedAttempts,
    failed,
    waiting,
    writesPerS: perSecond(answered),
    readsPerS: perSecond(reads.between(from, to).sketch.count),
    latencyCount: latency.count,
    writeP50Ms,
    writeP99Ms,
    cdcCount: measurements.observed.cdc.count,
    cdcP99Ms,
    medianLagMs,
    worstLagMs,
    ...(onceStartedMs !== null && onceStartedMs !== worstLagMs && { worstLagOnceStartedMs: onceStartedMs }),
    medianAtRiskMs,
    worstAtRiskMs: msOf(measurements.observed.atRisk.worstUs),
    crossZoneBytes: trafficOf(recorded, from, to),
    streams: streamSummariesOf(recorded, measurements, from, to).map(({ id, scope, views }) => {
      const ages = views.map(({ worstUs }) => worstUs).sort((a, b) => a - b);
      return { id, scope, medianAgeMs: msOf(ages[(ages.length - 1) >> 1]), worstAgeMs: msOf(ages.at(-1)) };
    }),
    isExact: [meter.writes, reads, carried].every((each) => each.isExact(from, to)),
  };
}

/** Traffic is only known at the run's samples, so bytes and writes are both counted from the range's first sample to its last. */
function trafficOf({ run, meter }: RunWithMeasurements, from: number, to: number): number | null {
  const [first, last] = [
    Math.ceil(from / SAMPLE_INTERVAL_US) * SAMPLE_INTERVAL_US,
    Math.floor(to / SAMPLE_INTERVAL_US) * SAMPLE_INTERVAL_US,
  ];
  return first < last ? computeFigures(meter.stretch(run, first, last)).crossZoneBytes : null;
}

function msOf(us: number | null | undefined): number | null {
  return us === null || us === undefined ? null : us / US_PER_MS;
}
