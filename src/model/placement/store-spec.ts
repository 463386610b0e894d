import type { Disk } from './score.ts';

export const DISK_GIB_MAX = 1_048_576;

/** A store's disk. How full it is follows from the replicas on it. */
export interface DiskSpec {
  /** The disk's capacity in MiB. */
  readonly capacityMib: number;
  /** MiB of files that are not the store's, and that stay when its replicas go. Absent: none. */
  readonly otherMib?: number;
  /** Bytes on disk for each byte that PD counts, whose sizes are before compression. Absent: 1. */
  readonly ratio?: number;
}

/** How fast PD may move the replicas of one store (pd-ctl `store limit ID`). */
export interface StoreLimits {
  /** Replicas that may be added to the store per minute. Absent: the limit of all stores. */
  readonly addPeer?: number;
  /** Replicas that may be removed from the store per minute. Absent: the limit of all stores. */
  readonly removePeer?: number;
}

export function diskUsageOf({ capacityMib, otherMib = 0, ratio = 1 }: DiskSpec, regionMib: number): Disk {
  const usedMib = regionMib * ratio;
  return { capacityMib, usedMib, availableMib: Math.max(0, capacityMib - otherMib - usedMib) };
}
