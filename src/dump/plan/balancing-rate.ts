import { addCount } from '../lists.ts';
import { storeLimitCostOfMove } from '../store-limit.ts';
import { SNAPSHOT_MIB_PER_S } from './duration.ts';
import type { PlannedStore } from './planned-store.ts';

/**
 * PD multiplies the data in flight to or from a store by this factor, so that it does not start too many moves (pd:
 * pkg/schedule/schedulers/utils.go).
 */
const MOVING_WEIGHT = 5;

/**
 * The smallest time step in the prediction of PD's balancing: a quarter of a second, in minutes. Events that are closer together count as
 * simultaneous.
 */
const ROUND_MINUTES = 0.25 / 60;

/** Tracks each store's limits and snapshots in flight while PD balances. Times are in minutes. */
export class BalancingRateTracker {
  private now = 0;
  private readonly addsAt: Map<PlannedStore, number>;
  private readonly removesAt: Map<PlannedStore, number>;
  private readonly sendsAt = new Map<PlannedStore, number>();
  private moving: {
    readonly from: PlannedStore;
    readonly to: PlannedStore;
    readonly mib: number;
    readonly until: number;
  }[] = [];
  /** For each store, the MiB in flight to the store minus the MiB in flight from it. */
  private readonly under = new Map<PlannedStore, number>();

  /** PD's rule checker runs before balancing, so each store can start balancing only once its store limit has allowed the checker's moves. */
  constructor(sites: readonly PlannedStore[]) {
    this.addsAt = new Map(sites.map((site) => [site, site.addsUntil]));
    this.removesAt = new Map(sites.map((site) => [site, site.removesUntil]));
  }

  mayAdd(site: PlannedStore): boolean {
    return (this.addsAt.get(site) ?? 0) <= this.now;
  }

  mayRemove(site: PlannedStore): boolean {
    return (this.removesAt.get(site) ?? 0) <= this.now;
  }

  /**
   * Returns the size that PD assumes for a store while moves are in flight, minus its size once they have all arrived. `side` is −1 if the
   * store is scored as a source, and 1 as a target.
   */
  influenceOn(site: PlannedStore, side: 1 | -1): number {
    const under = this.under.get(site) ?? 0;
    return side * MOVING_WEIGHT * Math.abs(under) - under;
  }

  /** Records the start of a move. The leader's store sends its snapshots one after another. */
  begin(from: PlannedStore, to: PlannedStore, leader: PlannedStore, mib: number): void {
    const sendEndsAt = Math.max(this.now, this.sendsAt.get(leader) ?? 0) + mib / SNAPSHOT_MIB_PER_S / 60;
    this.sendsAt.set(leader, sendEndsAt);
    this.addsAt.set(to, this.now + storeLimitCostOfMove(mib) / to.addLimit);
    this.removesAt.set(from, this.now + storeLimitCostOfMove(mib) / from.removeLimit);
    this.moving.push({ from, to, mib, until: sendEndsAt });
    addCount(this.under, to, mib);
    addCount(this.under, from, -mib);
  }

  /** Advances to the next time at which a store limit allows a move or a snapshot arrives. Returns false if there is no such time. */
  advance(): boolean {
    const eventTimes = [
      ...this.addsAt.values(),
      ...this.removesAt.values(),
      ...this.moving.map(({ until }) => until),
    ];
    const next = eventTimes.reduce((first, at) => (at > this.now && at < first ? at : first), Infinity);
    if (next === Infinity) return false;
    this.now = Math.max(next, this.now + ROUND_MINUTES);
    for (const { from, to, mib } of this.moving.filter(({ until }) => until <= this.now)) {
      addCount(this.under, to, -mib);
      addCount(this.under, from, mib);
    }
    this.moving = this.moving.filter(({ until }) => until > this.now);
    return true;
  }
}
