import { Sketch } from '../../base/sketch.ts';
import type { AgeId, ReadId } from '../../model/series.ts';
import { WRITES_MIN } from '../../model/figure-table.ts';

/** Totals since the run began. */
export interface Sent {
  readonly crossZoneBytes: number;
  readonly writes: number;
}

/** Bytes between zones for each write that was answered between two totals; null with too few writes. */
export function bytesPerWrite(before: Sent | null, after: Sent | null): number | null {
  if (before === null || after === null || after.writes - before.writes < WRITES_MIN) return null;
  return (after.crossZoneBytes - before.crossZoneBytes) / (after.writes - before.writes);
}

/** What was measured in one stretch of simulated time. */
export class Bucket {
  writes = 0;
  reads = 0;
  write = new Sketch();
  prePropose = new Sketch();
  cdc = new Sketch();
  /** Largest lag sampled, µs; −1: none. */
  resolvedLagUs = -1;
  checkpointLagUs = -1;
  /** Age of the oldest write that waited at a sample, µs; −1: none did. */
  waitingUs = -1;
  /** Both as of the last sample; −1 and null without one. */
  atRiskUs = -1;
  sent: Sent | null = null;
  /** Largest age of each materialized view, and largest latency of each reader, µs. */
  peaks: Map<AgeId | ReadId, number> | null = null;

  onPeak(id: AgeId | ReadId, us: number): void {
    this.peaks ??= new Map();
    this.peaks.set(id, Math.max(us, this.peaks.get(id) ?? 0));
  }

  /** `other` is the later one. */
  merge(other: Bucket): void {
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
    this.sent = other.sent ?? this.sent;
  }

  clone(): Bucket {
    const copy = new Bucket();
    copy.merge(this);
    return copy;
  }
}
