import { workerTaskTagOfRegion } from '../../../model/fault-effect.ts';
import type { RegionId } from '../../../model/ids.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { Store } from '../raftstore/state.ts';
import { Channels } from './channel.ts';
import type { Delegate } from './delegate.ts';
import { cdcRules } from './rules.ts';
import type { CdcRules } from './rules.ts';
import { regionOf, TASK_LANE } from './tasks.ts';
import type { QueuedTask, Task } from './tasks.ts';

/** A subscription whose Region is still to be observed and scanned. */
export interface QueuedScan {
  readonly region: RegionId;
  readonly downstream: number;
  /** The Region's epoch version, as the subscriber knows it. */
  readonly version: number;
}

/**
 * A semaphore for `incremental-scan-concurrency`. Changing that setting creates a new one; a subscription keeps the one that it started
 * with.
 */
export interface ScanSemaphore {
  readonly permits: number;
  /** The scan threads that hold a permit. */
  readonly threads: Set<number>;
  /** The subscriptions that wait for a permit, oldest first. */
  readonly queue: QueuedScan[];
}

/** All of a store's CDC state except the resolved-ts rounds. The behaviour is in functions that take it, one topic per file. */
export class CdcState {
  readonly s: Store;
  readonly rules: CdcRules;
  delegates = new Map<RegionId, Delegate>();
  channels: Channels;
  nextObserveId = 1;
  nextKey = 1;
  /** The number of tasks in the CDC endpoint's queue. */
  queued = 0;
  /** The Region of each queued task that has one, by task number, oldest first. A fault may delay one Region's tasks while others pass. */
  waiting = new Map<number, RegionId>();
  private nextTask = 1;
  /** The semaphores that limit concurrent scans. The last is the current one; the others predate a change of the setting. */
  scanSemaphores: ScanSemaphore[] = [];
  /** By scan thread, the id (`Downstream.key`) of the subscription whose incremental scan occupies the thread. */
  scanThreads = new Map<number, number>();
  /** The time (monotonic µs) until which the store's scans have used up their shared speed limit. */
  scanThrottledUntilUs = 0;
  /** A longer `min-ts-interval` from before a change, and the time (monotonic µs) until which it may show in the lag. */
  formerInterval = { us: 0, untilUs: 0 };

  constructor(store: Store) {
    this.s = store;
    this.rules = cdcRules(store.options.rules);
    this.channels = new Channels(store.storeId, store.options.config.cdc, this.rules);
    this.renewScanSemaphore();
  }

  /** Gives later subscriptions a semaphore with the store's present scan concurrency (tikv: components/cdc/src/endpoint.rs, `on_change_cfg`). */
  renewScanSemaphore(): void {
    this.scanSemaphores = [
      ...this.scanSemaphores.filter(({ threads }) => threads.size > 0),
      { permits: this.s.options.config.cdc.scanConcurrency, threads: new Set(), queue: [] },
    ];
  }

  /** The number of subscriptions that wait for a scan thread. */
  get scansQueued(): number {
    return this.scanSemaphores.reduce((sum, { queue }) => sum + queue.length, 0);
  }

  enqueue(task: Task, ctx: ActorContext): void {
    this.queued++;
    const work: QueuedTask = { kind: 'task', n: this.nextTask++, task };
    const region = regionOf(task);
    if (region !== null) this.waiting.set(work.n, region);
    const tag = region === null ? '' : workerTaskTagOfRegion(region);
    ctx.enqueue(TASK_LANE, work, this.s.options.config.cdc.endpointTaskUs, tag);
  }

  clone(store: Store): CdcState {
    const copy = new CdcState(store);
    for (const [region, delegate] of this.delegates) copy.delegates.set(region, delegate.clone());
    copy.channels = this.channels.clone();
    copy.nextObserveId = this.nextObserveId;
    copy.nextKey = this.nextKey;
    copy.queued = this.queued;
    copy.waiting = new Map(this.waiting);
    copy.nextTask = this.nextTask;
    copy.scanSemaphores = this.scanSemaphores.map(({ permits, threads, queue }) => ({
      permits,
      threads: new Set(threads),
      queue: queue.slice(),
    }));
    copy.formerInterval = this.formerInterval;
    copy.scanThreads = new Map(this.scanThreads);
    copy.scanThrottledUntilUs = this.scanThrottledUntilUs;
    return copy;
  }
}
