import type { ProcessId, ZoneId } from './ids.ts';
import type { Quantiles } from './quantiles.ts';

/** How a store served a read: as leader, under its lease or after a read index, as a follower, or alone below its safe ts. */
export type ReadMethod = 'lease' | 'readIndex' | 'follower' | 'stale';

/** The values of `tidb_replica_read`, except `closest-adaptive`. */
export const REPLICA_READS = [
  'leader',
  'follower',
  'leader-and-follower',
  'prefer-leader',
  'closest-replicas',
  'learner',
] as const;

/** How a read client chooses its replica and timestamp. The action `setReads` changes this. */
export interface ReadPolicy {
  /** Which replicas the reader reads from (TiDB: `tidb_replica_read`). */
  readonly replicaRead: (typeof REPLICA_READS)[number];
  /** Above 0, the reader makes stale reads as of this long ago. */
  readonly stalenessUs: number;
  /** Whether the reader reads as of the latest timestamp that is known to be safe, at most `stalenessUs` ago. */
  readonly bounded: boolean;
}

/** Returns the name of a `reads` workload's client process. Each such workload has its own. */
export function readClientProcess(id: string): ProcessId {
  return `reader-${id}`;
}

export function isReadClient(process: ProcessId): boolean {
  return process.startsWith('reader-');
}

/** The results of one `reads` workload. One read covers all its keys at one timestamp. */
export interface ReaderReport {
  readonly id: string;
  readonly az: ZoneId;
  /** All reads that were begun: `answered + failed + waiting`. */
  readonly issued: number;
  readonly answered: number;
  /** The number of reads that were given up, or lost in a crash of the read client. */
  readonly failed: number;
  readonly waiting: number;
  /**
   * The read client's longest outage, ended or not: from the start of a read until any read was answered, or a period in which the client
   * was down or paused.
   */
  readonly longestGapMs: number;
  /** The latency of the answered reads, including the wait for the timestamp; null if there were none. */
  readonly latency: Quantiles | null;
  /** The age of the reads' timestamps when they were answered. */
  readonly staleness: Quantiles | null;
  /** The number of keys read, by how they were served. */
  readonly served: Readonly<Record<ReadMethod, number>>;
  /** The number of keys of stale reads that fell back to another kind of read. */
  readonly fallbacks: number;
  /** The read client's cross-zone bytes: its requests, their answers, and the read index messages that followers exchanged for them. */
  readonly crossAzBytes: number;
  readonly costUsd: number;
}
