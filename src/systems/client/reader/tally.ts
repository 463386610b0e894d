import { QuantileSketch } from '../../../base/quantile-sketch.ts';
import type { ReadMethod } from '../../../model/reads.ts';
import type { ClientFailure } from '../../../model/words/clients.ts';

/** A period in which a read-only client had outstanding reads and none succeeded. */
export interface Outage {
  readonly sinceUs: number;
  readonly lengthUs: number;
  /** The error that accounts for most of the period, or null if the client got no error and only waited for a store. */
  readonly cause: ClientFailure | null;
}

/**
 * An immutable record of an {@link Outage} that has not ended. To find its main cause, the time between two errors is attributed to the
 * later one.
 */
interface OpenOutage {
  readonly sinceUs: number;
  readonly lastErrorUs: number;
  readonly timeByCause: readonly { readonly cause: ClientFailure; readonly us: number }[];
}

/** The statistics of a workload's reads. They survive a crash of the client, as the application's own metrics would. */
export class ReadStats {
  issued = 0;
  failed = 0;
  /** The error of the most recent failed read. */
  lastFailure: ClientFailure | null = null;
  latency = new QuantileSketch();
  latencySumUs = 0;
  staleness = new QuantileSketch();
  served: Record<ReadMethod, number> = { lease: 0, readIndex: 0, follower: 0, stale: 0 };
  fallbacks = 0;
  private longest: Outage = { sinceUs: 0, lengthUs: 0, cause: null };
  private open: OpenOutage | null = null;

  get answered(): number {
    return this.latency.count;
  }

  get waiting(): number {
    return this.issued - this.answered - this.failed;
  }

  /** The start of the current period without a successful read, or null if there is no such period. */
  get outageSinceUs(): number | null {
    return this.open?.sinceUs ?? null;
  }

  onIssued(nowUs: number): void {
    this.issued++;
    this.open ??= outageFrom(nowUs);
  }

  onFailure(cause: ClientFailure, nowUs: number): void {
    if (this.open === null) return;
    const { sinceUs, lastErrorUs, timeByCause } = this.open;
    const causeEntry = timeByCause.find((each) => nameOf(each.cause) === nameOf(cause));
    const totalWaitUs = (causeEntry?.us ?? 0) + nowUs - lastErrorUs;
    this.open = {
      sinceUs,
      lastErrorUs: nowUs,
      timeByCause: [...timeByCause.filter((each) => each !== causeEntry), { cause, us: totalWaitUs }],
    };
  }

  onAnswered(latencyUs: number, stalenessUs: number, nowUs: number): void {
    this.longest = this.longestOutage(nowUs);
    this.latency.add(latencyUs);
    this.latencySumUs += latencyUs;
    this.staleness.add(stalenessUs);
    this.open = this.waiting > 0 ? outageFrom(nowUs) : null;
  }

  onFailed(cause: ClientFailure, nowUs: number): void {
    this.failed++;
    this.lastFailure = cause;
    this.onFailure(cause, nowUs);
  }

  /**
   * Returns the current period without a successful read, or null. It grows only while a read is outstanding, since a client that sends no
   * reads sees no outage.
   */
  currentOutage(nowUs: number): Outage | null {
    if (this.open === null) return null;
    const { sinceUs, lastErrorUs, timeByCause } = this.open;
    const lengthUs = (this.waiting > 0 ? nowUs : lastErrorUs) - sinceUs;
    return { sinceUs, lengthUs, cause: timeByCause.toSorted((a, b) => b.us - a.us)[0]?.cause ?? null };
  }

  longestOutage(nowUs: number): Outage {
    const currentOutage = this.currentOutage(nowUs);
    return currentOutage !== null && currentOutage.lengthUs > this.longest.lengthUs
      ? currentOutage
      : this.longest;
  }

  clone(): ReadStats {
    const copy = Object.assign(new ReadStats(), this);
    copy.latency = this.latency.clone();
    copy.staleness = this.staleness.clone();
    copy.served = { ...this.served };
    return copy;
  }

  /** Returns the statistics after a crash, in which the outstanding reads count as failed. */
  afterCrash(): ReadStats {
    const next = this.clone();
    if (this.waiting > 0) next.lastFailure = ['failure.cancelled'];
    next.failed += this.waiting;
    next.longest = next.longestOutage(0);
    next.open = null;
    return next;
  }
}

function outageFrom(nowUs: number): OpenOutage {
  return { sinceUs: nowUs, lastErrorUs: nowUs, timeByCause: [] };
}

/** Returns the name of an error, without the timestamps and Regions that differ each time. */
function nameOf(cause: ClientFailure): string {
  return cause[0] === 'failure.error' ? cause[1] : cause[0];
}
