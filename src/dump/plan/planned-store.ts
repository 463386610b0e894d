import { isSpecialUseStore, type Labelled, type Labels } from '../../model/placement/labels.ts';
import { type Disk, regionScore, type ScoredStore } from '../../model/placement/score.ts';
import { type ImportedCluster, isStoreDead, isStoreDown, zoneOfStore } from '../cluster.ts';
import { labelledStore } from '../fit.ts';
import { isLowOnSpace, mayReceiveReplicas } from '../store-space.ts';
import type { ImportedSettings } from '../settings.ts';
import { storeLimitCostOfMove, LIFTED_STORE_LIMIT, storeLimitCostOfRemoval } from '../store-limit.ts';
import { diskWithDataSize, type StoreUsage } from './disks.ts';

export interface MoveTotals {
  replicas: number;
  mib: number;
  /** How much of the store limit these replicas use. */
  cost: number;
}

/** A store, with what the plan has done to it so far. Sizes are MiB as PD counts them. */
export class PlannedStore implements Labelled {
  readonly labels: Labels;
  readonly zone: string;
  /** True if PD empties the store, because it is not Up: it is Offline, Down or already removed. */
  readonly isLost: boolean;
  readonly isDead: boolean;
  readonly isDown: boolean;
  readonly isReserved: boolean;
  /** How many replicas per minute PD may add to the store. `removeLimit` is the same for removals. */
  readonly addLimit: number;
  readonly removeLimit: number;
  readonly gets: MoveTotals = { replicas: 0, mib: 0, cost: 0 };
  readonly gives: MoveTotals = { replicas: 0, mib: 0, cost: 0 };
  mib: number;
  replicas: number;
  score = 0;
  isFull = false;
  /** True if the store was full at some point, so PD may have sent replicas elsewhere. */
  wasFull = false;

  private readonly isTarget: boolean;
  private readonly weight: number;
  private readonly settings: ImportedSettings;
  private scored: ScoredStore;

  /**
   * `scoresDisks` is true if the disks of all stores that are Up are known. A score that includes a disk cannot be compared with one that
   * does not.
   */
  constructor(
    readonly id: number,
    readonly first: StoreUsage,
    imported: ImportedCluster,
    private readonly scoresDisks: boolean,
  ) {
    const store = imported.stores.get(id);
    const limits = imported.settings.usesStoreLimits ? imported.storeLimits.get(id) : undefined;
    this.labels = labelledStore(id, imported).labels;
    this.zone = zoneOfStore(id, imported);
    this.isLost = store?.state !== 'Up';
    this.isDead = isStoreDead(id, imported);
    this.isReserved = isSpecialUseStore(this);
    this.addLimit = limits?.addPeer ?? LIFTED_STORE_LIMIT;
    this.removeLimit = limits?.removePeer ?? LIFTED_STORE_LIMIT;
    this.isTarget = store !== undefined && mayReceiveReplicas(store, imported);
    this.isDown = store !== undefined && isStoreDown(store, imported);
    this.weight = store?.regionWeight ?? 1;
    this.settings = imported.settings;
    this.mib = first.mib;
    this.replicas = first.replicas;
    this.scored = this.measure();
  }

  get disk(): Disk | null {
    return diskWithDataSize(this.first, this.mib);
  }

  get takesReplicas(): boolean {
    return this.isTarget && !this.isFull;
  }

  /** The time, in minutes, until which the moves so far have used up the store's `add-peer` limit. */
  get addsUntil(): number {
    return this.addLimit >= LIFTED_STORE_LIMIT ? 0 : this.gets.cost / this.addLimit;
  }

  get removesUntil(): number {
    return this.removeLimit >= LIFTED_STORE_LIMIT ? 0 : this.gives.cost / this.removeLimit;
  }

  /** Returns the score that PD expects the store to have with `deltaMib` more data. */
  expectedScore(deltaMib: number): number {
    return regionScore(this.scored, this.settings, deltaMib);
  }

  /** Returns the score that the store really has with `deltaMib` more data. */
  scoreAfter(deltaMib: number): number {
    return regionScore(this.scoredAt(this.mib + deltaMib), this.settings);
  }

  get(mib: number): void {
    this.count(this.gets, mib, 1, storeLimitCostOfMove(mib));
  }

  give(mib: number): void {
    this.count(this.gives, mib, -1, storeLimitCostOfRemoval(mib, this.isDown));
  }

  private count(flow: MoveTotals, mib: number, sign: 1 | -1, cost: number): void {
    flow.replicas++;
    flow.mib += mib;
    flow.cost += cost;
    this.mib += sign * mib;
    this.replicas += sign;
    this.scored = this.measure();
  }

  private measure(): ScoredStore {
    const scoredStore = this.scoredAt(this.mib);
    this.score = regionScore(scoredStore, this.settings);
    this.isFull = isLowOnSpace(this.disk, this.replicas, this.settings);
    this.wasFull ||= this.isFull;
    return scoredStore;
  }

  private scoredAt(regionMib: number): ScoredStore {
    return {
      regionMib,
      weight: this.weight,
      disk: this.scoresDisks ? diskWithDataSize(this.first, regionMib) : null,
    };
  }
}
