import { QuantileSketch } from '../../base/quantile-sketch.ts';
import type { ViewAgeSeriesId, ReadSeriesId } from '../../model/series.ts';
import { MIN_WRITES_FOR_MEAN } from '../../model/figure-table.ts';

/** Bytes sent between zones and writes answered, as totals since the run began. */
export interface TrafficTotals {
  readonly crossZoneBytes: number;
  readonly writes: number;
}

/** Cross-zone bytes per answered write between two totals; null if there were too few writes. */
export function bytesPerWrite(before: TrafficTotals | null, after: TrafficTotals | null): number | null {
  if (before === null || after === null || after.writes - before.writes < MIN_WRITES_FOR_MEAN) return null;
  return (after.crossZoneBytes - before.crossZoneBytes) / (after.writes - before.writes);
}

/** The measurements of one interval of simulated time. */
export class MetricsBucket {
  writes = 0;
  reads = 0;
  write = new QuantileSketch();
  prePropose = new QuantileSketch();
  cdc = new QuantileSketch();
  /** The largest sampled lag in µs; −1 if there was no sample. */
  resolvedLagUs = -1;
  checkpointLagUs = -1;
  /** The age in µs of the oldest write that was waiting at a sample; −1 if none was. */
  waitingUs = -1;
  /** The data at risk (`atRiskUs`) and the traffic totals (`sent`) at the bucket's last sample; −1 and null without a sample. */
  atRiskUs = -1;
  sent: TrafficTotals | null = null;
  /** The highest number of Regions that lacked a replica in any sample of this bucket. */
  shortRegions = 0;
  /** The largest age of each materialized view, and the largest latency of each read client, in µs. */
  peaks: Map<ViewAgeSeriesId | ReadSeriesId, number> | null = null;

  onPeak(id: ViewAgeSeriesId | ReadSeriesId, us: number): void {
    this.peaks ??= new Map();
    this.peaks.set(id, Math.max(us, this.peaks.get(id) ?? 0));
  }

  /** Adds the measurements of `other`, which must be the later bucket. */
  merge(other: MetricsBucket): void {
    this.writes += other.writes;
    this.reads += other.reads;
    this.write.merge(other.write);
    this.prePropose.merge(other.prePropose);
    this.cdc.merge(other.cdc);
    other.peaks?.forEach((us, id) => this.onPeak(id, us));
    this.waitingUs = Math.max(this.waitingUs, other.waitingUs);
    this.resolvedLagUs = Math.max(this.resolvedLagUs, other.resolvedLagUs);
    this.checkpointLagUs = Math.max(this.checkpointLagUs, other.checkpointLagUs);
    if (other.atRiskUs >= 0) this.atRiskUs = other.atRiskUs;
    this.shortRegions = Math.max(this.shortRegions, other.shortRegions);
    this.sent = other.sent ?? this.sent;
  }

  clone(): MetricsBucket {
    const copy = new MetricsBucket();
    copy.merge(this);
    return copy;
  }
}
