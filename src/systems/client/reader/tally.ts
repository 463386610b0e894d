import { Sketch } from '../../../base/sketch.ts';
import type { ReadWay } from '../../../model/reads.ts';
import type { Failure } from '../../../model/words/clients.ts';

/** A time in which a reader wanted an answer and had none. */
export interface Silence {
  readonly sinceUs: number;
  readonly lengthUs: number;
  /** What it last met in that time; null if it only waited for a store. */
  readonly cause: Failure | null;
}

/** What the reads of a workload came to. It outlives a crash of the reader, as the application's own figures would. */
export class Tally {
  issued = 0;
  failed = 0;
  /** Why the newest of those was given up. */
  lastFailure: Failure | null = null;
  latency = new Sketch();
  staleness = new Sketch();
  served: Record<ReadWay, number> = { lease: 0, readIndex: 0, follower: 0, stale: 0 };
  fallbacks = 0;
  private longest: Silence = { sinceUs: 0, lengthUs: 0, cause: null };
  /** The silence that is not over. Its length is that at the newest failure. */
  private open: Silence | null = null;

  get answered(): number {
    return this.latency.count;
  }

  get waiting(): number {
    return this.issued - this.answered - this.failed;
  }

  onIssued(nowUs: number): void {
    this.issued++;
    this.open ??= { sinceUs: nowUs, lengthUs: 0, cause: null };
  }

  onTrouble(cause: Failure): void {
    if (this.open !== null) this.open = { ...this.open, cause };
  }

  onAnswered(latencyUs: number, stalenessUs: number, nowUs: number): void {
    this.longest = this.longestSilence(nowUs);
    this.latency.add(latencyUs);
    this.staleness.add(stalenessUs);
    this.open = this.waiting > 0 ? { sinceUs: nowUs, lengthUs: 0, cause: null } : null;
  }

  onFailed(cause: Failure, nowUs: number): void {
    this.failed++;
    this.lastFailure = cause;
    if (this.open !== null) this.open = { ...this.open, lengthUs: nowUs - this.open.sinceUs, cause };
  }

  /** A silence grows only while a read waits: a reader that has stopped asking misses nothing. */
  longestSilence(nowUs: number): Silence {
    const { open, longest } = this;
    if (open === null) return longest;
    const lengthUs = this.waiting > 0 ? nowUs - open.sinceUs : open.lengthUs;
    return lengthUs > longest.lengthUs ? { ...open, lengthUs } : longest;
  }

  clone(): Tally {
    const copy = Object.assign(new Tally(), this);
    copy.latency = this.latency.clone();
    copy.staleness = this.staleness.clone();
    copy.served = { ...this.served };
    return copy;
  }

  /** The reads that were open are lost. */
  afterCrash(): Tally {
    const next = this.clone();
    if (this.waiting > 0) next.lastFailure = ['failure.cancelled'];
    next.failed += this.waiting;
    next.longest = next.longestSilence(0);
    next.open = null;
    return next;
  }
}
