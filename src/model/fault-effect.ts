import type { ZoneId, ProcessId, RegionId } from './ids.ts';
import type { WriteRefusal } from './target-errors.ts';

/**
 * What a fault does while it is active, as data. The kernel folds the effects of all active faults into the condition
 * of each link, disk, clock and lane; healing removes one fault's effects, so overlapping faults compose.
 */
export type FaultEffect =
  /** Nothing passes from `from` to `to`; each is a process or a whole AZ (`az:az-1`). One-way: give both for a cut. */
  | { readonly type: 'link-cut'; readonly from: LinkEndpoint; readonly to: LinkEndpoint }
  /** Adds latency to each message from `from` to `to`. */
  | {
      readonly type: 'link-slow';
      readonly from: LinkEndpoint;
      readonly to: LinkEndpoint;
      readonly addUs: number;
    }
  /** Each message breaks its connection with this chance (loss on a TCP stream shows as a reset). */
  | {
      readonly type: 'link-lossy';
      readonly from: LinkEndpoint;
      readonly to: LinkEndpoint;
      readonly lossPpm: number;
    }
  /** Every fsync takes this much longer. */
  | { readonly type: 'disk-slow'; readonly process: ProcessId; readonly addUs: number }
  /** No fsync of the process completes while this effect is active. */
  | { readonly type: 'disk-stalled'; readonly process: ProcessId }
  /** Every fsync reports success, but a crash resets the disk to its state when this effect began. */
  | { readonly type: 'disk-lies'; readonly process: ProcessId }
  /** A sink's target answers some writes with an error. */
  | ({ readonly type: 'writes-refused'; readonly process: ProcessId } & WriteRefusal)
  /** The wall clock is off by `offsetUs`, and also drifts by `driftPpm` parts per million. */
  | {
      readonly type: 'clock-skew';
      readonly process: ProcessId;
      readonly offsetUs: number;
      readonly driftPpm: number;
    }
  /** A worker thread of a process takes this much longer for each batch, which is all the work that is queued when the batch begins. */
  | { readonly type: 'lane-slow'; readonly process: ProcessId; readonly lane: string; readonly addUs: number }
  /** A local worker (apply, cdc …) stops taking work: all of it, or only work tagged with `tag`. */
  | {
      readonly type: 'lane-stalled';
      readonly process: ProcessId;
      readonly lane: string;
      readonly tag?: string;
    };

/** Returns the tag that marks a worker's tasks for one Region, so that a fault can stall only those. */
export function workerTaskTagOfRegion(region: RegionId): string {
  return `region:${region}`;
}

/** One end of a link: a process such as `store-1`, or `az:az-1` for every process of a zone. */
export type LinkEndpoint = ProcessId | `az:${ZoneId}`;
