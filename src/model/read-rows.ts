import type { Cause } from './cause.ts';
import type { ProcessId, RegionId, StoreId, ZoneId } from './ids.ts';
import type { LagPoint } from './journal.ts';
import type { ReadPolicy, ReadWay } from './reads.ts';
import type { SimTime } from './time.ts';
import type { Ts } from './ts.ts';
import type { Failure } from './words/clients.ts';
import type { Held } from './words/held.ts';
import type { KeyRange } from './region.ts';

/** What a frame has of readers and safe timestamps. */
export interface ReadsRow {
  readonly readers: readonly ReaderRow[];
  /** Of each upstream replica whose store is not down. */
  readonly replicas: readonly SafeTsRow[];
  /** The time between two rounds of the safe ts. */
  readonly roundUs: number;
}

export interface ReaderRow extends ReadPolicy {
  readonly id: string;
  readonly process: ProcessId;
  readonly az: ZoneId;
  /** The first and the last account that it reads, encoded. */
  readonly firstKey: string;
  readonly lastKey: string;
  /** The newest that it has heard of; TS_ZERO before the first. */
  readonly gcSafePoint: Ts;
  /** When it can make its first read, if that is still to come. */
  readonly startsAt: SimTime | null;
  /** Since when it has wanted an answer and had none; null while it wants none. */
  readonly silentSince: SimTime | null;
  /** Its oldest read that is under way. */
  readonly open: ReadRow | null;
  /** The newest reads that have ended, oldest first. */
  readonly ended: readonly ReadRow[];
}

/** One read. Of a read of several keys, the way is that of the key that was asked for or answered last. */
export interface ReadRow {
  readonly at: SimTime;
  /** When it had its timestamp. */
  readonly stampedAt: SimTime | null;
  /** When it ended, with an answer unless it has `trouble`. */
  readonly until: SimTime | null;
  readonly key: string;
  /** 0 before it has asked any. */
  readonly region: RegionId;
  readonly store: StoreId;
  /** The store that said DataIsNotReady; 0: none did. */
  readonly refusedBy: StoreId;
  readonly isOfPast: boolean;
  /** Null until it is served. */
  readonly way: ReadWay | null;
  /** Of the answer. */
  readonly bytes: number;
  /** The age of its timestamp when it was answered. */
  readonly ageUs: number;
  /** The newest thing that went wrong, unless it was answered. */
  readonly trouble: Failure | null;
}

export interface SafeTsRow {
  readonly region: RegionId;
  readonly store: StoreId;
  /** TS_ZERO while it has none. */
  readonly ts: Ts;
  /** What the stores say of it; null while it keeps up. */
  readonly heldBy: Held | null;
  /** Why it has missed its rounds; null while it keeps up, and before its first. */
  readonly cause: Cause | null;
}

/** What one reader experienced between two moments. */
export interface ReaderHistory {
  readonly id: string;
  /** Those that have ended. A busy reader gives a sample. */
  readonly reads: readonly ReadRow[];
  /** Long times without an answer that have ended, to a tenth of a second. */
  readonly silences: readonly { readonly from: SimTime; readonly to: SimTime }[];
  /** The age of the oldest safe ts in its zone, among the Regions that it reads; NaN where one has none. */
  readonly safeAges: readonly LagPoint[];
  /** Over the last two seconds; null before two samples. */
  readonly rates: {
    readonly answeredPerS: number;
    readonly crossAzBytesPerS: number;
    readonly usdPerMonth: number;
  } | null;
}

/** A reader without an answer for longer than this is shown as silent. `waitsUs` allows for the run's distances. */
export function silentAfterUs(waitsUs: number): number {
  return Math.max(250_000, waitsUs);
}

export function readsIn({ firstKey, lastKey }: ReaderRow, { startKey, endKey }: KeyRange): boolean {
  return startKey <= lastKey && (endKey === '' || firstKey < endKey);
}
