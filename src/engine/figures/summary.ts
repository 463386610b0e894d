import { computeFigures } from '../../model/figure-table.ts';
import type { LagStats, RangeMeasurements } from '../../model/figure-table.ts';
import { hasSyncpointsOrRedo } from '../../model/recovery.ts';
import type { LagPeak, StreamSummary, RunRangeSummary } from '../../model/summary.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import type { RunAnalysis } from '../analysis/analysis.ts';
import { LAG_DIFFERENCE_MIN_US } from '../outcome/effects.ts';
import { readerReports } from '../reads/report.ts';
import type { Run } from '../run/run.ts';
import { streamingClusterSummaries } from '../streaming/index.ts';
import { maxIgnoringNulls, worstLagSamples } from './age-log.ts';
import type { LagLogs, RunMeter } from './meter.ts';
import { viewsAffectedByFaults } from '../../model/streaming/hit-views.ts';
import { hasRecoveryUnderWayOrDone } from '../../model/report.ts';

/** Restarts of views within this time count as one failure, since views that checkpoint separately also restart separately. */
const ONE_FAILURE_US = US_PER_S;

/** A run at its current position, with the measurements of the whole run, so that measuring a past time range needs no replay. */
export interface RunWithMeasurements {
  readonly run: Run;
  readonly meter: RunMeter;
  readonly analysis: RunAnalysis;
}

export function summarizeTimeRange(
  recorded: RunWithMeasurements,
  from: SimTime,
  until: SimTime,
): RunRangeSummary {
  const { run, meter, analysis } = recorded;
  const to = Math.min(until, run.world.now);
  const measurements = measurementsInRange(recorded, from, to);
  const streams = streamSummariesOf(recorded, measurements, from, to);
  return {
    from,
    to,
    figures: streams[0]?.figures ?? computeFigures(measurements),
    lagPeak: peakOf(meter, measurements.lag, from, to),
    streams,
    alerts: analysis.alerts.fired.flatMap(({ alert, since: at }) =>
      at >= from && at <= to ? { alert, at } : [],
    ),
    readers: readerReports(run).flatMap(({ id, latency }) =>
      latency === null ? [] : { id, medianUs: Math.round(latency.p50Ms * US_PER_MS) },
    ),
  };
}

export function measurementsInRange(
  recorded: RunWithMeasurements,
  from: SimTime,
  to: SimTime,
  lags?: LagLogs,
) {
  const baseMeasurements = recorded.meter.stretch(recorded.run, from, to, lags);
  return { ...baseMeasurements, observed: observedIn(recorded, baseMeasurements.lag, from, to) };
}

function observedIn(
  { run, analysis }: RunWithMeasurements,
  lag: LagStats,
  from: SimTime,
  to: SimTime,
): NonNullable<RangeMeasurements['observed']> {
  const { answers, carried, replicated } = analysis.observations;
  const { beganAt, load } = analysis.totals;
  // Start counting 1 µs after YCSB's load phase, whose last answer may come at the very time at which the measured operations begin.
  const countedFrom = Math.max(from, load !== null && load.endedAt < to ? load.endedAt + 1 : beganAt);
  const answerSamples = answers.between(countedFrom, to);
  const recovery = run.checker?.checkResults(run).recovery ?? null;
  const hasRecoveryPoints = run.scenario.cluster.changefeeds.some(hasSyncpointsOrRedo);
  return {
    operations: {
      count: answerSamples.sketch.count,
      from: countedFrom,
      to: answerSamples.to,
    },
    cdc: carried.between(from, to).sketch,
    replicaLag: replicated.between(from, to).sketch,
    atRisk: hasRecoveryPoints ? analysis.losses.atRisk(from, to) : lag,
    // With a redo log or syncpoints, report no data loss until a recovery begins. Before that, the count is what the downstream cluster
    // lacks, not what the recovery will lose.
    loss: hasRecoveryPoints && recovery !== null && !hasRecoveryUnderWayOrDone(recovery) ? null : recovery,
  };
}

export function streamSummariesOf(
  { run, meter }: RunWithMeasurements,
  stretch: RangeMeasurements,
  from: SimTime,
  to: SimTime,
): StreamSummary[] {
  return streamingClusterSummaries(run.scenario, run.world).map(({ id, scope, usualAgeUs, views: all }) => {
    const affectedViews = viewsAffectedByFaults(all, run.scenario.commands, to).map(({ name }) => name);
    const views = all.flatMap(({ name, id: view }) => {
      const log = meter.views.get(view);
      // A view's age counts only from when a query can first read it.
      const worstAgeUs = log?.worst(Math.max(from, log.startedAt), to) ?? null;
      return worstAgeUs === null
        ? []
        : {
            name,
            worstUs: worstAgeUs,
            fellBehind: worstAgeUs > usualAgeUs,
            isTroubled: affectedViews.includes(name),
          };
    });
    const isOfStream = ({ stream }: { stream: string }) => stream === id;
    const versions = meter.eventsOf('stream.published', 0, to).filter(isOfStream);
    const versionsInRange = versions.filter((_, i) => (versions[i + 1]?.at ?? Infinity) > from);
    const failedAt = meter.eventsOf('stream.restarting', from, to).find(isOfStream)?.at ?? from;
    const othersWorstUs = maxIgnoringNulls(
      views.map(({ worstUs, isTroubled }) => (isTroubled ? null : worstUs)),
    );
    const logBytes = maxIgnoringNulls(versionsInRange.map((version) => version.logBytes)) ?? 0;
    return {
      id,
      scope,
      views,
      restarted: meter.restarted(id, from, to),
      restartedFirst: meter.restarted(id, from, Math.min(to, failedAt + ONE_FAILURE_US - 1)).length,
      figures: computeFigures({ ...stretch, views: { othersWorstUs, logBytes } }),
    };
  });
}

function peakOf(
  meter: RunMeter,
  { presentUs, medianUs, worstUs }: LagStats,
  from: SimTime,
  to: SimTime,
): LagPeak | null {
  if (medianUs === null || worstUs === null) return null;
  // Take the smaller of the median lag and the median peak as the normal lag: a long stall raises the median, but is only one peak. A
  // healthy lag is a sawtooth whose peaks reach up to twice its median.
  const logs = [...meter.measuredLags(from, to).values()];
  const usualLagUs = Math.min(
    medianUs,
    maxIgnoringNulls(logs.map((log) => log.medianPeak(from, to))) ?? Infinity,
  );
  if (worstUs <= 2 * usualLagUs + LAG_DIFFERENCE_MIN_US) return null;
  const samples = worstLagSamples(logs, from, to);
  const peak = samples.reduce((a, b) => (b.us > a.us ? b : a));
  // Ignore a peak that is only the wait for the first checkpoint, with which every run begins.
  if (peak.us === peak.at) return null;
  // Date the stall from the checkpoint's last advance before the lag's peak. Comparing with the median lag alone would miss that, because a
  // long stall raises the median.
  const beganAt =
    samples.findLast(({ at, us }, i) => at < peak.at && us <= Math.min(medianUs, samples[i - 1]?.us ?? us))
      ?.at ?? from;
  // Add the current lag as a final sample: a run may end with the very step that ends the stall, after its last regular sample.
  const last = { at: to, us: presentUs ?? Infinity };
  const end = [...samples, last].find(({ at, us }) => at > peak.at && us <= medianUs + LAG_DIFFERENCE_MIN_US);
  return { recoveredInUs: end === undefined ? null : end.at - beganAt };
}
