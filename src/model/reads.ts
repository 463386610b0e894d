import type { ProcessId, ZoneId } from './ids.ts';
import type { Quantiles } from './quantiles.ts';

/** How a store served a read: as leader, under its lease or after a read index, as a follower, or alone below its safe ts. */
export type ReadWay = 'lease' | 'readIndex' | 'follower' | 'stale';

/** The values of `tidb_replica_read`, but for `closest-adaptive`. */
export const REPLICA_READS = [
  'leader',
  'follower',
  'leader-and-follower',
  'prefer-leader',
  'closest-replicas',
  'learner',
] as const;

/** How a reader reads. `setReads` changes it. */
export interface ReadPolicy {
  /** Which replicas it reads from (TiDB: `tidb_replica_read`). */
  readonly replicaRead: (typeof REPLICA_READS)[number];
  /** Above 0, it makes stale reads: as of this long ago. */
  readonly stalenessUs: number;
  /** Whether it reads as of the newest moment that is known to be safe, at most `stalenessUs` ago. */
  readonly bounded: boolean;
}

/** Each `reads` workload has a client process of its own. */
export function readerProcess(id: string): ProcessId {
  return `reader-${id}`;
}

export function isReader(process: ProcessId): boolean {
  return process.startsWith('reader-');
}

/** What one `reads` workload got. A read is all its keys at one timestamp. */
export interface ReaderReport {
  readonly id: string;
  readonly az: ZoneId;
  /** `answered + failed + waiting`. */
  readonly issued: number;
  readonly answered: number;
  /** Given up, or lost in a crash of the reader. */
  readonly failed: number;
  readonly waiting: number;
  /** The longest time from the beginning of a read until any was answered, whether or not it is over. */
  readonly longestGapMs: number;
  /** Of the reads that were answered, with the wait for the timestamp; null without any. */
  readonly latency: Quantiles | null;
  /** How old their timestamps were by then. */
  readonly staleness: Quantiles | null;
  /** Keys, by how they were served. */
  readonly served: Readonly<Record<ReadWay, number>>;
  /** Keys of stale reads that were served another way. */
  readonly fallbacks: number;
  /** Its calls and their answers, and the read index messages that followers sent and got for them. */
  readonly crossAzBytes: number;
  readonly costUsd: number;
}
