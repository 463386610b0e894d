import type { RegionId, StoreId } from './ids.ts';
import type { SimTime } from './time.ts';
import type { RestStatement } from './words/rests.ts';

/** An imported cluster as of the last sample, in the operator's numbers: a joined Region counts for all that it stands for. */
export interface ImportedCounts {
  readonly regions: number;
  /** Stores that hold any replica, by id. */
  readonly stores: readonly { readonly id: StoreId; readonly replicas: number; readonly leaders: number }[];
  /** Regions that serve no write. `hasMajority`: enough of its voters run to elect a leader. */
  readonly stopped: readonly { readonly id: RegionId; readonly hasMajority: boolean }[];
  /** The newest stretch in which any Region stood still, and the most that did at once. `until` is null while it lasts. */
  readonly outage: { readonly since: SimTime; readonly until: SimTime | null; readonly peak: number } | null;
  /** Offline and Tombstone stores, with the replicas that each had when it began to leave. */
  readonly leaving: readonly { readonly id: StoreId; readonly had: number }[];
  /** Steps of the change that are finished: replicas moved or removed, or stores restarted. */
  readonly done: number;
  /** When `done` last changed. */
  readonly doneAt: SimTime;
  /** Why PD cannot go on with the change; null while it can. */
  readonly obstacle: RestStatement | null;
}

/** The census's two counts, which hold from `at` until the next point. */
export interface CountPoint {
  readonly at: SimTime;
  readonly stopped: number;
  readonly done: number;
}
