import type { RegionId, StoreId } from './ids.ts';
import type { SimTime } from './time.ts';
import type { PdIdleReason } from './words/pd-idle.ts';

/**
 * Counts of an imported cluster at the last sample, scaled to the real cluster: a simulated Region counts for all the Regions that it
 * represents.
 */
export interface ImportedRegionCounts {
  readonly regions: number;
  /** The replica and leader counts of each store that holds a replica, ordered by id. */
  readonly stores: readonly { readonly id: StoreId; readonly replicas: number; readonly leaders: number }[];
  /** The Regions that serve no writes. `hasMajority` is true if enough voters are running to elect a leader. */
  readonly stopped: readonly { readonly id: RegionId; readonly hasMajority: boolean }[];
  /** The latest period in which any Region was unavailable, and the peak number of such Regions. `until` is null while it lasts. */
  readonly outage: { readonly since: SimTime; readonly until: SimTime | null; readonly peak: number } | null;
  /** Offline and Tombstone stores, with the replicas that each had when it began to leave. */
  readonly leaving: readonly { readonly id: StoreId; readonly had: number }[];
  /** The number of finished steps of the planned cluster change: replicas moved or removed, or stores restarted. */
  readonly done: number;
  /** When the latest step of the planned cluster change finished. */
  readonly doneAt: SimTime;
  /** Why PD cannot continue the planned cluster change; null while it can. */
  readonly obstacle: PdIdleReason | null;
}

/**
 * A chart point for an imported cluster: the number of unavailable Regions and of finished steps of the planned change, valid from `at`
 * until the next point.
 */
export interface OutageProgressPoint {
  readonly at: SimTime;
  readonly stopped: number;
  readonly done: number;
}
