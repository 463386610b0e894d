import type {
  ViewAgeSeriesId,
  ChartLineId,
  ReadSeriesId,
  SeriesId,
  SeriesWindow,
} from '../../model/series.ts';
import type { SimTime } from '../../model/time.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { SAMPLE_INTERVAL_US } from '../run/rates.ts';
import { MetricsBucket, bytesPerWrite } from './bucket.ts';
import type { TrafficTotals } from './bucket.ts';

/** Above this many buckets, adjacent pairs are merged into buckets twice as long, since a chart has fewer pixels than that. */
const BUCKETS_MAX = 4_096;

/** Measurements in buckets of simulated time. Only the newest bucket ever changes; clones share the others. */
export class MetricSeries {
  /** The simulated time per bucket; initially one sample interval. */
  private bucketUs = SAMPLE_INTERVAL_US;
  private buckets: MetricsBucket[] = [];

  onWriteAcked(at: SimTime, latencyUs: number): void {
    const bucket = this.at(at);
    bucket.writes++;
    bucket.write.add(latencyUs);
  }

  /** Records that a write waited `waitedUs` in the storage layer before it was proposed. */
  onProposed(at: SimTime, waitedUs: number): void {
    this.at(at).prePropose.add(waitedUs);
  }

  onReadAcked(at: SimTime): void {
    this.at(at).reads++;
  }

  /** Records that a change became visible on the downstream cluster `latencyUs` after it did upstream. */
  onCarried(at: SimTime, latencyUs: number): void {
    this.at(at).cdc.add(latencyUs);
  }

  /** Records a changefeed's lags. Each bucket keeps the largest. */
  onLags(at: SimTime, resolvedUs: number, checkpointUs: number): void {
    const bucket = this.at(at);
    if (resolvedUs > bucket.resolvedLagUs) bucket.resolvedLagUs = resolvedUs;
    if (checkpointUs > bucket.checkpointLagUs) bucket.checkpointLagUs = checkpointUs;
  }

  onAtRisk(at: SimTime, us: number): void {
    this.at(at).atRiskUs = us;
  }

  onShortRegions(at: SimTime, count: number): void {
    const bucket = this.at(at);
    bucket.shortRegions = Math.max(bucket.shortRegions, count);
  }

  onSent(at: SimTime, sent: TrafficTotals): void {
    this.at(at).sent = sent;
  }

  /**
   * Records the age of the oldest waiting write. Always creates the bucket, so that a run in which nothing is answered still has a time
   * axis.
   */
  onWaiting(at: SimTime, us: number | null): void {
    const bucket = this.at(at);
    bucket.waitingUs = Math.max(bucket.waitingUs, us ?? -1);
  }

  onPeak(at: SimTime, id: ViewAgeSeriesId | ReadSeriesId, us: number): void {
    this.at(at).onPeak(id, us);
  }

  /** Returns the range `[from, to)` in at most `points` buckets, none finer than the stored ones. */
  window(from: SimTime, to: SimTime, points: number): Omit<SeriesWindow, 'marks'> {
    const first = Math.max(0, Math.floor(from / this.bucketUs));
    const end = Math.min(this.buckets.length, Math.max(first, Math.ceil(to / this.bucketUs)));
    const bucketsPerPoint = Math.max(1, Math.ceil((end - first) / Math.max(1, points)));
    const length = Math.ceil((end - first) / bucketsPerPoint);
    const startTimes = new Float64Array(length);
    const values: Record<ChartLineId | ReadSeriesId, Float64Array> = emptyColumns(length);
    const bucketUs = this.bucketUs * bucketsPerPoint;
    for (let i = 0; i < length; i++) {
      const start = first + i * bucketsPerPoint;
      startTimes[i] = start * this.bucketUs;
      const mergedBucket =
        bucketsPerPoint === 1
          ? (this.buckets[start] as MetricsBucket)
          : this.mergedFrom(start, Math.min(end, start + bucketsPerPoint));
      fill(values, i, mergedBucket, bucketUs);
      values['cross-zone-bytes'][i] = this.crossZoneBytesAt(Math.min(end, start + bucketsPerPoint) - 1);
      for (const [id, us] of mergedBucket.peaks ?? [])
        (values[id] ??= new Float64Array(length).fill(NaN))[i] = ms(us);
    }
    return { bucketUs, t: startTimes, values };
  }

  clone(): MetricSeries {
    const copy = new MetricSeries();
    copy.bucketUs = this.bucketUs;
    copy.buckets = this.buckets.slice();
    const last = copy.buckets.pop();
    if (last !== undefined) copy.buckets.push(last.clone());
    return copy;
  }

  /** Cross-zone bytes per write, over the second that ends with bucket `index`: a single bucket has too few writes for a steady value. */
  private crossZoneBytesAt(index: number): number {
    // Report no value for a bucket without writes: heartbeats continue after the last write, and their bytes would be divided among ever
    // fewer writes.
    if (this.buckets[index]?.writes === 0) return NaN;
    const indexSecondAgo = index - Math.ceil(US_PER_S / this.bucketUs);
    return (
      bytesPerWrite(this.buckets[indexSecondAgo]?.sent ?? null, this.buckets[index]?.sent ?? null) ?? NaN
    );
  }

  private mergedFrom(start: number, end: number): MetricsBucket {
    const mergedBucket = new MetricsBucket();
    for (let i = start; i < end; i++) mergedBucket.merge(this.buckets[i] as MetricsBucket);
    return mergedBucket;
  }

  private at(at: SimTime): MetricsBucket {
    let index = Math.floor(at / this.bucketUs);
    while (index >= BUCKETS_MAX) {
      this.coarsen();
      index = Math.floor(at / this.bucketUs);
    }
    while (this.buckets.length <= index) this.buckets.push(new MetricsBucket());
    return this.buckets[index] as MetricsBucket;
  }

  private coarsen(): void {
    const mergedBuckets: MetricsBucket[] = [];
    for (let i = 0; i < this.buckets.length; i += 2)
      mergedBuckets.push(this.mergedFrom(i, Math.min(i + 2, this.buckets.length)));
    this.buckets = mergedBuckets;
    this.bucketUs *= 2;
  }
}

const SERIES_IDS: readonly SeriesId[] = [
  'write-p50',
  'write-p99',
  'oldest-waiting',
  'pre-propose-p99',
  'cdc-p50',
  'cdc-p99',
  'resolved-ts-lag',
  'checkpoint-lag',
  'data-at-risk',
  'cross-zone-bytes',
  'short-regions',
  'write-qps',
  'read-qps',
];

function emptyColumns(length: number): Record<SeriesId, Float64Array> {
  const columns: Partial<Record<SeriesId, Float64Array>> = {};
  for (const id of SERIES_IDS) columns[id] = new Float64Array(length).fill(NaN);
  return columns as Record<SeriesId, Float64Array>;
}

function fill(
  columns: Record<SeriesId, Float64Array>,
  i: number,
  bucket: MetricsBucket,
  bucketUs: number,
): void {
  columns['write-p50'][i] = ms(bucket.write.quantile(50));
  columns['write-p99'][i] = ms(bucket.write.quantile(99));
  columns['oldest-waiting'][i] = ms(bucket.waitingUs < 0 ? null : bucket.waitingUs);
  columns['pre-propose-p99'][i] = ms(bucket.prePropose.quantile(99));
  columns['cdc-p50'][i] = ms(bucket.cdc.quantile(50));
  columns['cdc-p99'][i] = ms(bucket.cdc.quantile(99));
  columns['resolved-ts-lag'][i] = ms(bucket.resolvedLagUs < 0 ? null : bucket.resolvedLagUs);
  columns['checkpoint-lag'][i] = ms(bucket.checkpointLagUs < 0 ? null : bucket.checkpointLagUs);
  columns['data-at-risk'][i] = ms(bucket.atRiskUs < 0 ? null : bucket.atRiskUs);
  columns['short-regions'][i] = bucket.shortRegions;
  columns['write-qps'][i] = (bucket.writes * US_PER_S) / bucketUs;
  columns['read-qps'][i] = (bucket.reads * US_PER_S) / bucketUs;
}

function ms(us: number | null): number {
  return us === null ? NaN : us / US_PER_MS;
}
