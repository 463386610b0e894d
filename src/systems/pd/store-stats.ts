import type { PdConfig } from '../../model/config.ts';
import type { ZoneId, StoreId } from '../../model/ids.ts';
import type { Labels } from '../../model/placement/labels.ts';
import { US_PER_S } from '../../model/time.ts';
import type { StoreRecord } from './disk.ts';
import type { StoreHeartbeat } from './msg.ts';

/**
 * A store's liveness in PD, by the age of its last heartbeat:
 *
 *     up ──storeDisconnectedUs──▶ disconnected ──maxStoreDownUs──▶ down
 *      ▲                              │                             │
 *      └───────────── a heartbeat ────┴─────────────────────────────┘
 *
 * A disconnected store gets no new replicas or leaders. The replicas of a store that is down are replaced on other stores, once their
 * leaders have reported them down too.
 */
export type StoreState = 'up' | 'disconnected' | 'down';

/** The remaining and the full `max-store-down-time` of a disconnected store. */
export interface DownTimer {
  readonly leftUs: number;
  readonly fullUs: number;
}

/** The first microseconds (monotonic) in which a store counts as disconnected and as down, unless another heartbeat arrives. */
export interface LivenessDeadlines {
  /** The time of the last heartbeat; null if none has arrived. */
  readonly heardAt: number | null;
  readonly disconnectedAt: number;
  readonly downAt: number;
}

export interface StoreFacts {
  readonly store: StoreId;
  readonly zone: ZoneId;
  /** The store's labels, including its zone. */
  readonly labels: Labels;
  readonly state: StoreState;
  /** True if the store was already Down when the run began, so that its peers were reported down before. */
  readonly wasDown?: boolean | undefined;
  /** True if the store is being emptied, so that it gets no new replicas or leaders. */
  readonly leaving: boolean;
  /** True if a scheduler evicts the store's leaders. */
  readonly evicted: boolean;
  /** TiKV's slow score, from 1 (healthy) to 100. From 80 on, the store counts as slow. */
  readonly slowScore: number;
}

/** The two store limits of PD, which throttle adding peers to a store and removing peers from it. */
export type LimitKind = 'add' | 'remove';

const MINUTE_US = 60 * US_PER_S;
/** A Region of at most this size counts as empty, and uses none of a store limit. */
export const EMPTY_MIB = 1;
/** A Region of at most this size uses a fifth as much of a store limit as a larger one. */
const SMALL_MIB = 20;
const SMALL_SHARE = 5;

type Entry = Pick<StoreRecord, 'store' | 'wasDown' | 'limits' | 'isLifted'>;

/** Returns the time in which a store limit's token bucket refills by enough to add or remove one full-sized replica, in µs. */
function regionUsOf(kind: LimitKind, { limits, isLifted }: Entry, config: PdConfig): number {
  if (kind === 'remove' && isLifted === true) return 0;
  const storeLimit = kind === 'add' ? limits?.addPeer : limits?.removePeer;
  return Math.floor(MINUTE_US / (storeLimit ?? config.storeLimitPerMinute));
}

/**
 * Tracks the stores' heartbeats, slow scores and store limits. It is kept in memory, so a new PD leader first assumes that the stores are
 * up.
 */
export class StoreStats {
  /** The time of each store's last heartbeat (monotonic µs). */
  private seenUs = new Map<StoreId, number>();
  /**
   * The time at which each store registered. Until its first heartbeat, a new store may count as disconnected and get no replicas, but its
   * max-store-down-time runs only from this time.
   */
  private joinedUs = new Map<StoreId, number>();
  private slowScores = new Map<StoreId, number>();
  /** By kind of limit and store, the time at which the limit's token bucket is full again. */
  private fullUs = new Map<string, number>();
  private startedUs = 0;

  start(nowUs: number): void {
    this.startedUs = nowUs;
  }

  onJoined(store: StoreId, nowUs: number): void {
    this.joinedUs.set(store, nowUs);
  }

  onHeartbeat(beat: StoreHeartbeat, nowUs: number): void {
    this.seenUs.set(beat.store, nowUs);
    if (beat.slowScore === undefined) this.slowScores.delete(beat.store);
    else this.slowScores.set(beat.store, beat.slowScore);
  }

  state({ store, wasDown }: Entry, nowUs: number, config: PdConfig): StoreState {
    if (wasDown === true) return 'down';
    const { disconnectedAt, downAt } = this.deadlines(store, config);
    if (nowUs >= downAt) return 'down';
    return nowUs >= disconnectedAt ? 'disconnected' : 'up';
  }

  deadlines(store: StoreId, config: PdConfig): LivenessDeadlines {
    const heardAt = this.seenUs.get(store) ?? null;
    const silentSince = heardAt ?? this.startedUs;
    return {
      heardAt,
      disconnectedAt: silentSince + config.storeDisconnectedUs + 1,
      downAt: Math.max(silentSince, this.joinedUs.get(store) ?? 0) + config.maxStoreDownUs + 1,
    };
  }

  /** Returns the time left until a disconnected store counts as down, or null if the store is not disconnected. */
  leftUntilDown(record: Entry, nowUs: number, config: PdConfig): number | null {
    if (this.state(record, nowUs, config) !== 'disconnected') return null;
    return this.deadlines(record.store, config).downAt - 1 - nowUs;
  }

  /** Returns the liveness, labels and slow score of each store that may have replicas, in order of id. */
  facts(
    records: readonly StoreRecord[],
    evicted: readonly StoreId[],
    nowUs: number,
    config: PdConfig,
  ): StoreFacts[] {
    return records
      .filter(({ leaving, failed }) => leaving !== 'tombstone' || failed === true)
      .map(({ store, zone, labels, leaving, wasDown }) => ({
        labels: { ...labels, zone },
        store,
        zone,
        state: this.state({ store, wasDown }, nowUs, config),
        wasDown,
        leaving: leaving !== undefined,
        evicted: evicted.includes(store),
        slowScore: this.slowScores.get(store) ?? 1,
      }))
      .sort((a, b) => a.store - b.store);
  }

  /** True if the store limit allows adding or removing one more peer now. Without a size, a full-sized Region is assumed. */
  mayChange(kind: LimitKind, record: Entry, nowUs: number, config: PdConfig, sizeMib?: number): boolean {
    const regionUs = regionUsOf(kind, record, config);
    const costUs = sizeMib === undefined ? regionUs : this.costUs(kind, record, sizeMib, nowUs, config);
    // The limit allows a burst of one second's worth, and always at least one Region.
    const burstAllowanceUs = Math.max(US_PER_S, regionUs) - costUs;
    return costUs === 0 || (this.fullUs.get(`${kind} ${record.store}`) ?? 0) <= nowUs + burstAllowanceUs;
  }

  changed(kind: LimitKind, record: Entry, sizeMib: number, nowUs: number, config: PdConfig): void {
    const costUs = this.costUs(kind, record, sizeMib, nowUs, config);
    const key = `${kind} ${record.store}`;
    if (costUs > 0) this.fullUs.set(key, Math.max(nowUs, this.fullUs.get(key) ?? 0) + costUs);
  }

  /**
   * Returns the cost of adding or removing a replica, as the time that the store limit's token bucket takes to refill. Removing one from a
   * store that is down costs at most as much as a small Region (pd: pkg/schedule/operator/step.go, RemovePeer.Influence).
   */
  private costUs(kind: LimitKind, record: Entry, sizeMib: number, nowUs: number, config: PdConfig): number {
    if (sizeMib <= EMPTY_MIB) return 0;
    const regionUs = regionUsOf(kind, record, config);
    const isSmall =
      sizeMib <= SMALL_MIB || (kind === 'remove' && this.state(record, nowUs, config) === 'down');
    return isSmall ? Math.floor(regionUs / SMALL_SHARE) : regionUs;
  }

  clone(): StoreStats {
    const copy = new StoreStats();
    copy.seenUs = new Map(this.seenUs);
    copy.joinedUs = new Map(this.joinedUs);
    copy.slowScores = new Map(this.slowScores);
    copy.fullUs = new Map(this.fullUs);
    copy.startedUs = this.startedUs;
    return copy;
  }
}
