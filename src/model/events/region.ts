import type { ClusterName, ProcessId, RegionId, StoreId } from '../ids.ts';
import type { PeerGoneReason } from '../words/servers.ts';
import type { REGION_CHANGES } from './raft.ts';

export type RegionChange =
  | 'bootstrap'
  | (typeof REGION_CHANGES)[number]
  | 'split-new'
  /** Unsafe recovery created an empty Region for a range that had no replica left. */
  | 'created'
  | 'snapshot'
  | 'recovered';

/** Trace events of Regions: each store's view of them, splits and merges. */
export type RegionEvent =
  /** A store received a request meant for the store that had its address before. */
  | {
      kind: 'region.store-not-match';
      store: StoreId;
      region: RegionId;
      from: ProcessId;
      meantFor: ProcessId;
      message: string;
    }
  /** One store's view of a Region changed (when the admin command was applied there). */
  | {
      kind: 'region.updated';
      region: RegionId;
      store: StoreId;
      cluster: ClusterName;
      reason: RegionChange;
      startKey: string;
      endKey: string;
      confVer: number;
      version: number;
      stores: readonly StoreId[];
      /**
       * The voters among `stores`. Present only if one of `stores` was declared failed, or if a majority of the voters is less than half of
       * all replicas.
       */
      voters?: readonly StoreId[];
      index: number;
    }
  /** This store no longer has a peer of the Region. */
  | { kind: 'region.destroyed'; region: RegionId; store: StoreId; reason: PeerGoneReason }
  | { kind: 'region.split-proposed'; region: RegionId; store: StoreId; splitKey: string; newRegion: RegionId }
  | { kind: 'region.merge-prepared'; region: RegionId; store: StoreId; target: RegionId; index: number }
  | {
      kind: 'region.merge-committed';
      region: RegionId;
      store: StoreId;
      source: RegionId;
      index: number;
      sourceIndex: number;
    }
  | { kind: 'region.merge-rolled-back'; region: RegionId; store: StoreId; target: RegionId; index: number };
