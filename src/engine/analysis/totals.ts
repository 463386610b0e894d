import { Sketch } from '../../base/sketch.ts';
import type { Report } from '../../model/report.ts';
import { US_PER_S } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';

/** What was measured over a whole run, µs. */
export class Totals {
  write = new Sketch();
  /** Gets, and the reads of transactions but those of readers. */
  read = new Sketch();
  gets = 0;
  prePropose = new Sketch();
  /** When clients began, −1: not yet, and when they last had an answer. */
  beganAt = -1;
  endedAt = -1;
  /** When YCSB first finished loading its records, and the answers until then. Throughput leaves those out. */
  load: { readonly endedAt: SimTime; readonly gets: number; readonly writes: number } | null = null;
  cdc = new Sketch();
  resolvedLag = new Sketch();
  checkpointLag = new Sketch();
  /** From a leader's append to the disk of a replica in another zone. */
  targetLag = new Sketch();

  clone(): Totals {
    const copy = new Totals();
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

  /** Null before anything was answered. */
  throughput(): Report['throughput'] {
    const { load } = this;
    const us = this.endedAt - (load?.endedAt ?? this.beganAt);
    if (this.beganAt < 0 || us <= 0) return null;
    const gets = this.gets - (load?.gets ?? 0);
    const writes = this.write.count - (load?.writes ?? 0);
    const perS = (count: number): number => (count * US_PER_S) / us;
    return {
      seconds: us / US_PER_S,
      opsPerS: perS(gets + writes),
      readsPerS: perS(gets),
      writesPerS: perS(writes),
    };
  }
}
