import type { Cause } from './cause.ts';
import type { ProcessId, RegionId, StoreId, ZoneId } from './ids.ts';
import type { LagPoint } from './journal.ts';
import type { ReadPolicy, ReadMethod } from './reads.ts';
import type { SimTime } from './time.ts';
import type { Ts } from './ts.ts';
import type { ClientFailure } from './words/clients.ts';
import type { ResolvedTsHoldReason } from './words/held.ts';
import type { KeyRange } from './region.ts';

/** The part of a frame that describes the `reads` workloads and the replicas' safe timestamps. */
export interface ReadClientsState {
  readonly readers: readonly ReadClientRow[];
  /** The safe ts of each upstream replica whose store is not down. */
  readonly replicas: readonly SafeTsRow[];
  /** The interval at which the safe ts is advanced. */
  readonly roundUs: number;
}

export interface ReadClientRow extends ReadPolicy {
  readonly id: string;
  readonly process: ProcessId;
  readonly az: ZoneId;
  /** The encoded keys of the first and the last account that the read client reads. */
  readonly firstKey: string;
  readonly lastKey: string;
  /** The newest GC safe point that the read client knows; TS_ZERO before the first. */
  readonly gcSafePoint: Ts;
  /** When the read client will refuse every read, because PD has not told it the GC safe point for too long; absent while PD can answer. */
  readonly givesUpAt?: SimTime;
  /** When the read client can make its first read, if that is still in the future. */
  readonly startsAt: SimTime | null;
  /** Since when the read client has been waiting without any answer; null while it is not waiting. */
  readonly silentSince: SimTime | null;
  /** The read client's oldest pending read. */
  readonly open: ReadRow | null;
  /** The newest reads that have ended, oldest first. */
  readonly ended: readonly ReadRow[];
}

/** One read of a `reads` workload. If it has several keys, `way` says how the key that was requested or answered last was served. */
export interface ReadRow {
  readonly at: SimTime;
  /** When the read got its timestamp. */
  readonly stampedAt: SimTime | null;
  /** When the read ended. It was answered unless `trouble` is set. */
  readonly until: SimTime | null;
  readonly key: string;
  /** The Region and store that the read asked; 0 before it has asked any. */
  readonly region: RegionId;
  readonly store: StoreId;
  /** The store that answered DataIsNotReady; 0 if none did. */
  readonly refusedBy: StoreId;
  readonly isOfPast: boolean;
  /** How the read was served; null until it is. */
  readonly way: ReadMethod | null;
  /** The size of the answer, in bytes. */
  readonly bytes: number;
  /** The age of the read's timestamp when the read was answered. */
  readonly ageUs: number;
  /** The read's latest error; null once it was answered. */
  readonly trouble: ClientFailure | null;
}

export interface SafeTsRow {
  readonly region: RegionId;
  readonly store: StoreId;
  /** The replica's safe ts; TS_ZERO while it has none. */
  readonly ts: Ts;
  /** What holds the safe ts back, according to the stores; null while it keeps up. */
  readonly heldBy: ResolvedTsHoldReason | null;
  /** Why the replica's safe ts has not advanced on schedule; null while it keeps up, and before its first advance. */
  readonly cause: Cause | null;
}

/** What one read client experienced between two moments. */
export interface ReadClientHistory {
  readonly id: string;
  /** The reads that have ended; only a sample for a busy read client. */
  readonly reads: readonly ReadRow[];
  /** Long periods in which the read client got no answer and that have ended, accurate to a tenth of a second. */
  readonly silences: readonly { readonly from: SimTime; readonly to: SimTime }[];
  /** Over time, the age of the oldest safe ts in the read client's zone, among the Regions that it reads; NaN if a replica has no safe ts. */
  readonly safeAges: readonly LagPoint[];
  /** The read client's throughput, cross-zone traffic and cost over the last two seconds; null until there are two samples. */
  readonly rates: {
    readonly answeredPerS: number;
    readonly crossAzBytesPerS: number;
    readonly usdPerMonth: number;
  } | null;
}

/** Returns the time without an answer after which a read client is shown as getting none. `waitsUs` allows for the run's network distances. */
export function readOutageThresholdUs(waitsUs: number): number {
  return Math.max(250_000, waitsUs);
}

export function readerOverlapsRange(
  { firstKey, lastKey }: ReadClientRow,
  { startKey, endKey }: KeyRange,
): boolean {
  return startKey <= lastKey && (endKey === '' || firstKey < endKey);
}
