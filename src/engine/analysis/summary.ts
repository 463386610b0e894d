import type { LagSummary, Summary } from '../../model/summary.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import { LAG_MIN_US } from '../outcome/effects.ts';
import { readerReports } from '../reads/report.ts';
import type { Run } from '../run/run.ts';
import type { Analysis } from './analysis.ts';
import { Bucket, bytesPerWrite } from './bucket.ts';

/** Read from the series, which cover the whole run, so a moment in the past needs no replay. */
export function summaryOf(
  { series, streams, alerts }: Analysis,
  run: Run,
  from: SimTime,
  to: SimTime,
): Summary {
  const { buckets, bucketUs } = series.between(from, to);
  const all = new Bucket();
  for (const bucket of buckets) all.merge(bucket);
  const isBusy = ({ writes, reads }: Bucket) => writes + reads > 0;
  const busy = buckets.slice(buckets.findIndex(isBusy), buckets.findLastIndex(isBusy) + 1);
  return {
    from,
    to,
    opsPerS: busy.length === 0 ? null : ((all.writes + all.reads) * US_PER_S) / (busy.length * bucketUs),
    writeP50Us: all.write.quantile(50),
    writeP99Us: all.write.quantile(99),
    cdcP99Us: all.cdc.quantile(99),
    lag: lagOf(
      buckets.map(({ checkpointLagUs }) => checkpointLagUs).filter((us) => us >= 0),
      bucketUs,
    ),
    atRiskUs: all.atRiskUs < 0 ? null : all.atRiskUs,
    crossZoneBytes: bytesPerWrite(
      busy.find(({ sent }) => sent !== null)?.sent ?? null,
      busy.at(-1)?.sent ?? null,
    ),
    replicaLagP99Us: all.replicaLag.quantile(99),
    streams: streams?.summary(run.world, all, from, to) ?? [],
    alerts: alerts.fired.flatMap(({ alert, since: at }) => (at >= from && at <= to ? { alert, at } : [])),
    readers: readerReports(run).flatMap(({ id, latency }) =>
      latency === null ? [] : { id, medianUs: Math.round(latency.p50Ms * US_PER_MS) },
    ),
  };
}

/** `lags` has one value for each bucket. */
export function lagOf(lags: readonly number[], bucketUs: number): LagSummary | null {
  const sorted = lags.toSorted((a, b) => a - b);
  const [usualUs, worstUs] = [sorted[Math.floor(sorted.length / 2)], sorted.at(-1)];
  if (usualUs === undefined || worstUs === undefined) return null;
  // A healthy lag is a sawtooth, whose teeth reach up to twice its median.
  const hasPeak = worstUs > 2 * usualUs + LAG_MIN_US;
  const peak = lags.indexOf(worstUs);
  const isUsual = (us: number) => us <= usualUs + LAG_MIN_US;
  const began = lags.slice(0, peak).findLastIndex((us) => us <= usualUs);
  const ended = lags.findIndex((us, i) => i > peak && isUsual(us));
  return {
    usualUs,
    worstUs,
    hasPeak,
    recoveredInUs: hasPeak && ended >= 0 ? (ended - began) * bucketUs : null,
  };
}
