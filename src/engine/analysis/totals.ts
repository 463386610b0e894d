import { QuantileSketch } from '../../base/quantile-sketch.ts';
import type { Report } from '../../model/report.ts';
import { US_PER_S } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';

/** Counts and latencies over a whole run. Times are in µs. */
export class RunTotals {
  write = new QuantileSketch();
  /** The latency of gets and of transactions' reads, except transactions of dedicated read clients. */
  read = new QuantileSketch();
  gets = 0;
  prePropose = new QuantileSketch();
  /** When the clients sent their first request (`beganAt`) and got their last answer (`endedAt`); −1 until then. */
  beganAt = -1;
  endedAt = -1;
  /** When YCSB first finished loading its records, and the operations answered until then, which throughput excludes. */
  load: { readonly endedAt: SimTime; readonly gets: number; readonly writes: number } | null = null;
  cdc = new QuantileSketch();
  resolvedLag = new QuantileSketch();
  checkpointLag = new QuantileSketch();
  /** The time from a leader's append until the entry is on the disk of a replica in another zone. */
  targetLag = new QuantileSketch();

  clone(): RunTotals {
    const copy = new RunTotals();
    copy.write = this.write.clone();
    copy.read = this.read.clone();
    copy.gets = this.gets;
    copy.prePropose = this.prePropose.clone();
    copy.beganAt = this.beganAt;
    copy.endedAt = this.endedAt;
    copy.load = this.load;
    copy.cdc = this.cdc.clone();
    copy.resolvedLag = this.resolvedLag.clone();
    copy.checkpointLag = this.checkpointLag.clone();
    copy.targetLag = this.targetLag.clone();
    return copy;
  }

  onLoaded(at: SimTime): void {
    this.load ??= { endedAt: at, gets: this.gets, writes: this.write.count };
  }

  /** Returns operations per second, not counting YCSB's load phase; null while the measured period is empty. */
  throughput(): Report['throughput'] {
    const { load } = this;
    const durationUs = this.endedAt - (load?.endedAt ?? this.beganAt);
    if (this.beganAt < 0 || durationUs <= 0) return null;
    const getCount = this.gets - (load?.gets ?? 0);
    const writes = this.write.count - (load?.writes ?? 0);
    const perS = (count: number): number => (count * US_PER_S) / durationUs;
    return {
      seconds: durationUs / US_PER_S,
      opsPerS: perS(getCount + writes),
      readsPerS: perS(getCount),
      writesPerS: perS(writes),
    };
  }
}
