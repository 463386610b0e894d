import type { TraceEvent } from '../../model/trace.ts';
import { paddedValue, simulatedSizeOf } from '../../model/value.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { firstBankWorkload } from '../../scenario/workloads/traits.ts';
import type { Message } from '../../sim/actor.ts';
import type { World } from '../../sim/world.ts';

/** Estimated heap bytes per object in Node, rounded up; `raftide bench memory` compares them with real runs. A browser needs less. */
const BYTES_PER_ITEM = {
  peer: 14_000,
  thread: 3_000,
  /** The bytes for one request of a transaction that reads every account. */
  read: 1_500,
  /**
   * The bytes for one written version, including the checks' data about it (`write`), and for its copy on each replica (`replica`) and in
   * each changefeed (`change`).
   */
  write: 900,
  replica: 100,
  change: 400,
  subscription: 4_000,
  /** The bytes for one entry of etcd's log. */
  saved: 1_500,
  /** The bytes for one waiting message, timer or piece of work. */
  waiting: 600,
};
/** How many copies of a value a run holds: as it was given, and as it is stored. */
const VALUE_COPIES = 2;
/** How many copies of a value a queue, file or database sink holds: it is written out before and after the change, and encoded. */
const SINK_COPIES = 5;
const ITEMS_BETWEEN_LOOKS = 512;

/**
 * Estimates a run's memory from its events. A worker cannot ask how much memory it uses, and a run must stop at the same moment wherever it
 * is opened.
 */
export class MemoryEstimate {
  /** The number of handled queue items at which the memory of the waiting items is next estimated. */
  nextLook = 0;
  private kept = 0;
  private waiting = 0;
  /** The number of upstream writes. Each changefeed may come to hold them all. */
  private writes = 0;
  private writtenBytes = 0;
  private subscriptions = 0;

  constructor(
    private readonly scenario: ScenarioDoc,
    readonly budget: number,
  ) {
    for (const spec of scenario.workload) {
      let reads = spec.kind === 'bank' && spec.sumPercent > 0 ? spec.accounts : 0;
      if (spec.kind === 'reads')
        reads = spec.keys || (spec.accounts ?? firstBankWorkload(scenario)?.accounts ?? 0);
      // Count two rows per bank thread: a transfer keeps its rows in memory even while it waits or loses a conflict, and no trace record
      // shows that.
      const rows = spec.kind === 'bank' ? 2 * heldOf(paddedValue('', spec.noteBytes)) : 0;
      this.kept += spec.threads * (BYTES_PER_ITEM.thread + reads * BYTES_PER_ITEM.read + rows);
    }
  }

  observe(event: TraceEvent): void {
    switch (event.kind) {
      case 'client.invoked':
        this.kept += VALUE_COPIES * heldOf(event.value);
        return;
      case 'raw.proposed':
      case 'txn.prewrite-proposed':
      case 'txn.commit-proposed':
        this.kept +=
          (event.cluster === 'upstream' ? BYTES_PER_ITEM.write : 0) +
          this.scenario.cluster.replicas * BYTES_PER_ITEM.replica;
        if (event.kind !== 'raw.proposed' || event.cluster !== 'upstream')
          this.kept += VALUE_COPIES * heldOf(event.value);
        if (event.cluster !== 'upstream' || event.kind === 'txn.commit-proposed') return;
        this.writes++;
        this.writtenBytes += simulatedSizeOf(event.value);
        return;
      case 'txn.rollback-proposed':
        this.kept += BYTES_PER_ITEM.write;
        return;
      case 'region.updated':
        if (event.reason === 'bootstrap' || event.reason === 'split-new') this.kept += BYTES_PER_ITEM.peer;
        return;
      case 'cdc.subscribed':
        this.subscriptions++;
        return;
      case 'cdc.error':
      case 'cdc.unsubscribed':
        this.subscriptions = Math.max(0, this.subscriptions - 1);
        return;
      case 'changefeed.persisted':
      case 'tso.window-saved':
        this.kept += BYTES_PER_ITEM.saved;
        return;
      default:
    }
  }

  /**
   * Estimates the memory of all queued messages, timers, work and changes. `sinks` has the sink URI of each changefeed, or '' for the
   * downstream cluster.
   */
  look(world: World, sinks: readonly string[]): void {
    const waitingCount = world.countWaiting(partsOf);
    this.nextLook = world.handled + Math.max(ITEMS_BETWEEN_LOOKS, Math.ceil(waitingCount / 16));
    this.waiting = waitingCount * BYTES_PER_ITEM.waiting + this.subscriptions * BYTES_PER_ITEM.subscription;
    for (const sink of sinks)
      this.waiting +=
        this.writes * BYTES_PER_ITEM.change +
        (sink === '' ? 0 : SINK_COPIES * (this.writtenBytes + this.writes * BYTES_PER_ITEM.change));
  }

  get bytes(): number {
    return this.kept + this.waiting;
  }

  clone(): MemoryEstimate {
    return Object.assign(new MemoryEstimate(this.scenario, this.budget), this);
  }
}

/** The bytes of memory that a value takes. A placeholder for a longer value takes two bytes per character. */
function heldOf(value: string | null): number {
  if (value === null) return 0;
  return simulatedSizeOf(value) === value.length ? value.length : 2 * value.length;
}

function partsOf(message: Message): number {
  return 'items' in message && Array.isArray(message.items) ? message.items.length : 1;
}
