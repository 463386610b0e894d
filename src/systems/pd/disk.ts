import type { PdConfig, PdSchedulerName } from '../../model/config.ts';
import type { ProcessId, StoreId } from '../../model/ids.ts';
import type { Labels } from '../../model/placement/labels.ts';
import type { DiskSpec, StoreLimits } from '../../model/placement/store-spec.ts';
import type { LeaderZone } from '../../model/placement/leader-zones.ts';
import type { Region } from '../../model/region.ts';
import { RegionTable } from '../../model/region-table.ts';
import { TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import type { QueuedWork } from '../../sim/actor.ts';

export interface StoreRecord {
  readonly store: StoreId;
  readonly process: ProcessId;
  readonly zone: string;
  /** The store's labels other than its zone. */
  readonly labels?: Labels | undefined;
  /**
   * If the store reuses an earlier store's network address, the first process that listened there, which names the address. Otherwise
   * absent.
   */
  readonly address?: ProcessId | undefined;
  readonly disk?: DiskSpec | undefined;
  readonly regionWeight?: number | undefined;
  readonly limits?: StoreLimits | undefined;
  /** True if pd-ctl `store delete` has made the store limit for removing peers from this store unlimited. */
  readonly isLifted?: boolean;
  /** True if the store had been down for max-store-down-time when the run began, and has sent no heartbeat since. */
  readonly wasDown?: boolean | undefined;
  /** `offline` while the store is being emptied, and `tombstone` once it is removed. Absent while it is in service. */
  readonly leaving?: 'offline' | 'tombstone';
  /** True if an unsafe recovery made the store Tombstone. Regions may still list peers on it. */
  readonly failed?: true;
  /** True if the store holds a learner of every Region and no voters. A separate placement rule places those learners. */
  readonly learners?: true;
}

/** The scheduling configuration that administrators have set at run time. */
export interface Schedule {
  readonly schedulers: readonly PdSchedulerName[];
  /** Stores to be kept free of leaders (evict-leader-scheduler). */
  readonly evicted: readonly StoreId[];
  readonly settings: Partial<PdConfig>;
  /** The zones that the placement rules keep leaders in or out of. */
  readonly leaderZones?: readonly LeaderZone[];
}

export interface SafePoint {
  readonly service: string;
  readonly ts: Ts;
  /** The time after which the safe point no longer counts, in ms on PD's wall clock. */
  readonly expiresAtMs: number;
}

/** An immutable record that PD persists. */
export type PdWork =
  | { readonly kind: 'pd.save-window'; readonly boundMs: number }
  | { readonly kind: 'pd.save-ids'; readonly regionBound: number; readonly peerBound: number }
  | { readonly kind: 'pd.save-region'; readonly region: Region }
  | { readonly kind: 'pd.save-region-removal'; readonly region: Region }
  | { readonly kind: 'pd.save-store'; readonly record: StoreRecord }
  | { readonly kind: 'pd.save-safe-point'; readonly safePoint: SafePoint }
  | { readonly kind: 'pd.save-gc-safe-point'; readonly ts: Ts }
  | { readonly kind: 'pd.save-schedule'; readonly schedule: Schedule };

/** PD's durable state, which is all that a restarted PD knows. It holds only completed writes. */
export class PdDisk {
  /** Upper bound of the timestamp window, ms. */
  savedMs = 0;
  /** The durable bound of Region ids: any id below it may have been allocated. */
  regionBound: number;
  /** The durable upper bound of peer ids: any id below it may have been allocated. */
  peerBound: number;
  regions = new RegionTable<{ readonly region: Region }>();
  stores = new Map<StoreId, StoreRecord>();
  safePoints = new Map<string, SafePoint>();
  /** The scheduling configuration set at run time, or null if none was set. */
  schedule: Schedule | null = null;
  /** The cluster's GC safe point. Versions that were overwritten at or before it may have been collected. */
  gcSafePoint = TS_ZERO;

  constructor(firstRegionId: number, firstPeerId: number) {
    this.regionBound = firstRegionId;
    this.peerBound = firstPeerId;
  }

  apply(work: PdWork): void {
    switch (work.kind) {
      case 'pd.save-window':
        this.savedMs = Math.max(this.savedMs, work.boundMs);
        return;
      case 'pd.save-ids':
        this.regionBound = work.regionBound;
        this.peerBound = work.peerBound;
        return;
      case 'pd.save-region':
        this.regions.upsert({ region: work.region });
        return;
      case 'pd.save-region-removal':
        this.regions.remove(work.region.id);
        return;
      case 'pd.save-store':
        this.stores.set(work.record.store, work.record);
        return;
      case 'pd.save-safe-point':
        this.safePoints.set(work.safePoint.service, work.safePoint);
        return;
      case 'pd.save-gc-safe-point':
        this.gcSafePoint = work.ts;
        return;
      case 'pd.save-schedule':
        this.schedule = work.schedule;
        return;
    }
  }

  clone(): PdDisk {
    const copy = new PdDisk(this.regionBound, this.peerBound);
    copy.savedMs = this.savedMs;
    copy.regions = this.regions.clone();
    copy.stores = new Map(this.stores);
    copy.safePoints = new Map(this.safePoints);
    copy.gcSafePoint = this.gcSafePoint;
    copy.schedule = this.schedule;
    return copy;
  }
}

export function isPdWork(work: QueuedWork): work is PdWork {
  return work.kind.startsWith('pd.save-');
}

/** PD's initial knowledge of a cluster that was already running before the simulation starts. */
export interface InitialClusterState {
  readonly stores: readonly StoreRecord[];
  readonly replicas: number;
  /** The contents of each Region's last heartbeat, in the order of the Regions. */
  readonly reports: readonly {
    readonly bytes: number;
    readonly keys: number;
    readonly pending: readonly number[];
  }[];
}
