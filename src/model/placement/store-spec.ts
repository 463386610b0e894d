import type { Disk } from './score.ts';

export const DISK_GIB_MAX = 1_048_576;

/** These fields describe a store's disk. Disk usage is computed from the replicas on the store. */
export interface DiskSpec {
  /** The disk's capacity in MiB. */
  readonly capacityMib: number;
  /** The MiB used by other files, which remain when the store's replicas are removed. Absent: none. */
  readonly otherMib?: number;
  /** The compression ratio: bytes on disk per uncompressed byte reported to PD. Absent: 1. */
  readonly ratio?: number;
}

/** These fields limit how fast PD may move one store's replicas (pd-ctl `store limit ID`). */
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
