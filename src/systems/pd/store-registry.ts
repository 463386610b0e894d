import type { ProcessId, StoreId } from '../../model/ids.ts';
import { isTiFlash } from '../../model/placement/labels.ts';
import type { Labels } from '../../model/placement/labels.ts';
import { peerOnStore } from '../../model/region.ts';
import type { RefusalStatement } from '../../model/words/refusals.ts';
import type { ActorContext } from '../../sim/actor.ts';
import type { PdWork, StoreRecord } from './disk.ts';
import type { RegisterStore } from './msg.ts';
import type { RegionRow } from './operators.ts';

const STORE_RECORD_BYTES = 64;

/** An immutable record of the progress in emptying an Offline store. */
export interface OfflineProgress {
  readonly store: StoreId;
  readonly replicas: number;
  /** The time at which the replica count last fell, or this PD leader first counted it (monotonic µs). */
  readonly sinceUs: number;
}

/**
 * The registered stores of the cluster, and the state of each (pd: server/cluster/cluster.go):
 *
 *     Up ──store delete──▶ Offline ──no Region has a replica there──▶ Tombstone
 *      ▲                      │
 *      └──store cancel-delete─┘
 */
export class StoreRegistry {
  private readonly records: Map<StoreId, StoreRecord>;
  private emptying = new Map<StoreId, OfflineProgress>();

  constructor(records: ReadonlyMap<StoreId, StoreRecord>) {
    this.records = new Map(records);
  }

  all(): readonly StoreRecord[] {
    return [...this.records.values()];
  }

  /** Returns a store's process, or null if the store has not registered. */
  processOf(store: StoreId): ProcessId | null {
    return this.records.get(store)?.process ?? null;
  }

  get(store: StoreId): StoreRecord | null {
    return this.records.get(store) ?? null;
  }

  isTiFlash(store: StoreId): boolean {
    return isTiFlash({ labels: this.records.get(store)?.labels ?? {} });
  }

  /** The stores that are not Tombstone. */
  get living(): readonly StoreId[] {
    return this.all().flatMap(({ store, leaving }) => (leaving === 'tombstone' ? [] : [store]));
  }

  /** The stores that an unsafe recovery removed. */
  get failed(): readonly StoreId[] {
    return this.all().flatMap(({ store, failed }) => (failed === true ? [store] : []));
  }

  get offline(): readonly OfflineProgress[] {
    return [...this.emptying.values()];
  }

  /** True if some store is Offline or was removed by an unsafe recovery, so that its replicas must move. */
  get leaving(): boolean {
    return [...this.records.values()].some(({ leaving, failed }) => leaving === 'offline' || failed === true);
  }

  register(
    { store, process, zone, labels, disk, learners, address, again }: RegisterStore,
    ctx: ActorContext,
  ): void {
    const knownRecord = this.records.get(store);
    if (knownRecord?.failed === true) return;
    if (
      knownRecord !== undefined &&
      knownRecord.process === process &&
      (again === true || knownRecord.zone === zone)
    )
      return;
    this.save(
      {
        ...knownRecord,
        store,
        process,
        zone,
        labels,
        disk,
        address,
        ...(learners === true ? { learners } : {}),
      },
      ctx,
    );
  }

  onHeartbeat(store: StoreId, ctx: ActorContext): void {
    const record = this.records.get(store);
    if (record?.wasDown === true) this.save({ ...record, wasDown: false }, ctx);
  }

  /** Handles pd-ctl `store label`: overrides the store's zone until the store restarts. */
  label(store: StoreId, zone: string, ctx: ActorContext): void {
    const record = this.records.get(store);
    if (record !== undefined) this.save({ ...record, zone }, ctx);
  }

  /** Returns why a store cannot be taken out of service, or null if it can. */
  whyNotLeave(store: StoreId, maxReplicas: number, evicted: readonly StoreId[]): RefusalStatement | null {
    const record = this.records.get(store);
    if (record === undefined) return ['no.store', store];
    if (record.leaving !== undefined) return ['no.store-stays', store, STATES[record.leaving]];
    const otherStayingStores = [...this.records.values()].filter(
      (each) => each !== record && each.leaving === undefined,
    );
    if (otherStayingStores.length < maxReplicas)
      return ['no.stores-left', store, otherStayingStores.length, maxReplicas];
    return otherStayingStores.every((each) => evicted.includes(each.store))
      ? ['no.store-leads', store]
      : null;
  }

  whyNotStay(store: StoreId): RefusalStatement | null {
    const record = this.records.get(store);
    if (record === undefined) return ['no.store', store];
    if (record.leaving === 'tombstone') return ['no.store-stays', store, STATES.tombstone];
    return record.leaving === undefined ? ['no.store-leaves', store] : null;
  }

  setLeaving(store: StoreId, leaving: boolean, ctx: ActorContext): void {
    const record = this.records.get(store);
    if (record === undefined || record.leaving === 'tombstone') return;
    if ((record.leaving === 'offline') === leaving) return;
    const { leaving: _, ...otherFields } = record;
    this.save({ ...otherFields, isLifted: leaving, ...(leaving ? { leaving: 'offline' } : {}) }, ctx);
    ctx.trace({ kind: 'pd.store-state', pd: ctx.self, store, state: leaving ? 'Offline' : 'Up' });
  }

  /**
   * Clears each store's own limits, as `store limit all` does, including one that `store delete` lifted (pd:
   * server/config/persist_options.go).
   */
  dropOwnLimits(ctx: ActorContext): void {
    for (const record of this.all())
      if (record.limits !== undefined || record.isLifted === true)
        this.save({ ...record, limits: undefined, isLifted: false }, ctx);
  }

  /** Makes a store Tombstone for an unsafe recovery, without waiting until it is empty. */
  markFailed(store: StoreId, ctx: ActorContext): void {
    const record = this.records.get(store);
    if (record === undefined || record.leaving === 'tombstone') return;
    this.save({ ...record, leaving: 'tombstone', failed: true }, ctx);
    ctx.trace({ kind: 'pd.store-state', pd: ctx.self, store, state: 'Tombstone' });
  }

  /** Counts the replicas on each Offline store, and makes the empty ones Tombstone. */
  bury(regions: readonly RegionRow[], ctx: ActorContext): void {
    for (const record of [...this.records.values()]) {
      if (record.leaving !== 'offline') continue;
      const { store } = record;
      const replicas = regions.filter(({ region }) => peerOnStore(region, store) !== null).length;
      const previousProgress = this.emptying.get(store);
      const sinceUs =
        previousProgress === undefined || replicas < previousProgress.replicas
          ? ctx.monotonicUs()
          : previousProgress.sinceUs;
      this.emptying.set(store, { store, replicas, sinceUs });
      if (replicas > 0) continue;
      this.save({ ...record, leaving: 'tombstone' }, ctx);
      ctx.trace({ kind: 'pd.store-state', pd: ctx.self, store, state: 'Tombstone' });
    }
  }

  private save(record: StoreRecord, ctx: ActorContext): void {
    this.records.set(record.store, record);
    if (record.leaving !== 'offline') this.emptying.delete(record.store);
    const work: PdWork = { kind: 'pd.save-store', record };
    ctx.write(work, STORE_RECORD_BYTES);
  }

  clone(): StoreRegistry {
    const copy = new StoreRegistry(this.records);
    copy.emptying = new Map(this.emptying);
    return copy;
  }
}

export interface StoreStatus {
  readonly state: 'Up' | 'Offline' | 'Tombstone';
  /** True if a scheduler evicts the store's leaders. */
  readonly evicted: boolean;
  /** The store's labels other than its zone. */
  readonly labels: Labels;
}

/** PD's names for the states of a store that is being removed. */
export const STATES = { offline: 'Offline', tombstone: 'Tombstone' } as const;
