import type { PdConfig, PdSchedulerName } from '../../model/config.ts';
import type { ProcessId, RegionId, StoreId } from '../../model/ids.ts';
import type { Labels } from '../../model/placement/labels.ts';
import type { DiskSpec, StoreLimits } from '../../model/placement/store-spec.ts';
import type { Region } from '../../model/region.ts';
import { RegionTable } from '../../model/region-table.ts';
import { TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import type { QueuedWork } from '../../sim/actor.ts';

export interface StoreRecord {
  readonly store: StoreId;
  readonly process: ProcessId;
  readonly zone: string;
  /** Beside its zone. */
  readonly labels?: Labels | undefined;
  /** The first process that listened at its address; absent: the address is new. */
  readonly address?: ProcessId | undefined;
  readonly disk?: DiskSpec | undefined;
  readonly regionWeight?: number | undefined;
  readonly limits?: StoreLimits | undefined;
  /** `store delete` has lifted its limit on removals. */
  readonly isLifted?: boolean;
  /** It had been silent for max-store-down-time when the run began, and has not been heard of since. */
  readonly wasDown?: boolean | undefined;
  /** It is being emptied, or is gone for good; absent: it serves. */
  readonly leaving?: 'offline' | 'tombstone';
  /** An unsafe recovery made it Tombstone: Regions may still name it. */
  readonly failed?: true;
  /** It holds learners of all Regions and nothing else: a rule of its own places them. */
  readonly learners?: true;
}

/** What people have set while the cluster runs. */
export interface Schedule {
  readonly schedulers: readonly PdSchedulerName[];
  /** Stores to be kept free of leaders (evict-leader-scheduler). */
  readonly evicted: readonly StoreId[];
  readonly settings: Partial<PdConfig>;
}

export interface SafePoint {
  readonly service: string;
  readonly ts: Ts;
  /** PD's wall clock, ms; the entry no longer counts after this. */
  readonly expiresAtMs: number;
}

/** What PD appends to its disk. Frozen. */
export type PdWork =
  | { readonly kind: 'pd.save-window'; readonly boundMs: number }
  | { readonly kind: 'pd.save-ids'; readonly regionBound: RegionId; readonly peerBound: number }
  | { readonly kind: 'pd.save-region'; readonly region: Region }
  | { readonly kind: 'pd.save-region-removal'; readonly region: Region }
  | { readonly kind: 'pd.save-store'; readonly record: StoreRecord }
  | { readonly kind: 'pd.save-safe-point'; readonly safePoint: SafePoint }
  | { readonly kind: 'pd.save-gc-safe-point'; readonly ts: Ts }
  | { readonly kind: 'pd.save-schedule'; readonly schedule: Schedule };

/** Everything a restarted PD knows: only what `written` has confirmed. */
export class PdDisk {
  /** Upper bound of the timestamp window, ms. */
  savedMs = 0;
  /** Ids below these may have been given out. */
  regionBound: RegionId;
  peerBound: number;
  regions = new RegionTable<{ readonly region: Region }>();
  stores = new Map<StoreId, StoreRecord>();
  safePoints = new Map<string, SafePoint>();
  /** Null: nobody has set anything. */
  schedule: Schedule | null = null;
  /** Of versions at or below it, older ones may be gone. */
  gcSafePoint = TS_ZERO;

  constructor(firstRegionId: RegionId, firstPeerId: number) {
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

/** What PD knows at the start of a cluster that has been running before. */
export interface Known {
  readonly stores: readonly StoreRecord[];
  readonly replicas: number;
  /** What the last heartbeat of each Region said, in the order of the Regions. */
  readonly reports: readonly {
    readonly bytes: number;
    readonly keys: number;
    readonly pending: readonly number[];
  }[];
}
