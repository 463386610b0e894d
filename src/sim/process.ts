import { SHARED_EMPTY_LIST, appendedTo, sliceOrSharedEmpty } from '../base/lists.ts';
import type { Rng } from '../base/rng.ts';
import type { ZoneId, ClusterName, ProcessId } from '../model/ids.ts';
import type { ProcessHealth } from '../model/frame.ts';
import type { ProcessKind } from '../model/servers.ts';
import type { SimTime } from '../model/time.ts';
import type { Actor, QueuedWork } from './actor.ts';
import type { ConnectionDirection } from './network.ts';
import type { EventQueueItem } from './item.ts';

/** One piece of work in a disk's or lane's queue. `tag` names its owner, such as `region:3`, or is ''. */
export interface MailboxEntry {
  readonly work: QueuedWork;
  readonly cost: number;
  readonly tag: string;
}

/**
 * A serial queue with one entry in service: a disk or a lane. Work whose tag is stalled is set aside when its turn comes, so that other
 * work can pass. When the stall ends, it returns to the front of the queue.
 *
 *     push ──▶ waiting ──turn──▶ in service ──done──▶ handled
 *                 ▲   │ tag is stalled   │
 *                 │   └──────▶ aside ◀───┘
 *                 └─ stall ends ─┘
 */
export class Mailbox {
  private queue: readonly MailboxEntry[] = SHARED_EMPTY_LIST;
  private head = 0;
  private aside: MailboxEntry[] = [];
  /** True while the first entry is in service. Its completion is in the world's queue, or held by a pause or a stall. */
  busy = false;
  /**
   * The number of waiting queue entries that are batched with the one in service: they share its fsync, or the extra delay that a fault
   * added to it.
   */
  batched = 0;

  /** The number of unfinished items in the queue, including those set aside by a stall. */
  get depth(): number {
    return this.queue.length - this.head + this.aside.length;
  }

  /** The number of queued work items that are set aside because a fault stalls work with their tag. */
  get asideDepth(): number {
    return this.aside.length;
  }

  /** The total cost of all items in the queue, except those set aside by a stall. */
  get totalCost(): number {
    return this.queue.slice(this.head).reduce((sum, { cost }) => sum + cost, 0);
  }

  /** The cost of the queued items that have this tag. */
  costOf(tag: string): number {
    return this.queue.slice(this.head).reduce((sum, entry) => sum + (entry.tag === tag ? entry.cost : 0), 0);
  }

  push(work: QueuedWork, cost: number, tag = ''): void {
    this.queue = appendedTo(this.queue, { work, cost, tag });
  }

  first(): MailboxEntry | null {
    return this.queue[this.head] ?? null;
  }

  /** Sets the queue's first item aside until work with its tag is no longer stalled. */
  setFirstAside(): void {
    this.aside = [...this.aside, this.take()];
  }

  /** Moves the set-aside entries whose tag is no longer stalled to the front of the queue, behind the entry in service. */
  recall(stalled: (tag: string) => boolean): void {
    if (this.aside.length === 0) return;
    const resumedEntries = this.aside.filter((entry) => !stalled(entry.tag));
    if (resumedEntries.length === 0) return;
    this.aside = this.aside.filter((entry) => stalled(entry.tag));
    const inServiceCount = this.busy ? 1 : 0;
    const queuedEntries = this.queue.slice(this.head);
    this.queue = [
      ...queuedEntries.slice(0, inServiceCount),
      ...resumedEntries,
      ...queuedEntries.slice(inServiceCount),
    ];
    this.head = 0;
  }

  /** Gives every unfinished item a new cost, including those set aside by a stall. */
  changeCosts(costOf: (entry: MailboxEntry) => number): void {
    const changed = (entry: MailboxEntry) => ({ ...entry, cost: costOf(entry) });
    this.queue = this.queue.slice(this.head).map(changed);
    this.head = 0;
    this.aside = this.aside.map(changed);
  }

  shift(): QueuedWork {
    return this.take().work;
  }

  private take(): MailboxEntry {
    const entry = this.queue[this.head++] as MailboxEntry;
    if (this.head === this.queue.length) {
      this.queue = SHARED_EMPTY_LIST;
      this.head = 0;
    } else if (this.head > 64) {
      this.queue = this.queue.slice(this.head);
      this.head = 0;
    }
    return entry;
  }

  clear(): void {
    this.queue = SHARED_EMPTY_LIST;
    this.head = 0;
    this.aside = [];
    this.busy = false;
    this.batched = 0;
  }

  clone(): Mailbox {
    const copy = new Mailbox();
    copy.queue = sliceOrSharedEmpty(this.queue, this.head);
    copy.aside = this.aside;
    copy.busy = this.busy;
    copy.batched = this.batched;
    return copy;
  }
}

export interface ProcessSpec {
  readonly id: ProcessId;
  readonly kind: ProcessKind;
  readonly cluster: ClusterName;
  readonly zone: ZoneId;
  readonly actor: Actor;
  /** Wall clock minus true time at the start, µs. */
  readonly clockOffsetUs: number;
}

/** A simulated process, the unit that can crash: an actor, its disk, its lanes and its connections. */
export class Process {
  readonly id: ProcessId;
  readonly kind: ProcessKind;
  readonly cluster: ClusterName;
  readonly zone: ZoneId;
  readonly clockOffsetUs: number;
  actor: Actor;
  /**
   * While a `lying-disk` fault is active: a copy of the actor from when the fault began, which is all that survives a crash. Otherwise
   * null.
   */
  durable: Actor | null = null;
  health: ProcessHealth = 'up';
  /** When the process was last paused or crashed. */
  stoppedAt: SimTime = 0;
  /** The message of the panic that ended the process; null while it runs, and after any other kind of stop. */
  panic: string | null = null;
  /** True if the process's machine is down too, so that nothing resets its connections. */
  isPoweredOff = false;
  /** What happens when the graceful shutdown in progress ends; null if the process is not shutting down. */
  shutdown: 'stays-down' | 'restarts' | null = null;
  /** Incremented at every restart, so that timers and other local items of an earlier incarnation are ignored. */
  incarnation = 1;
  /** The process that took over this one's address after it was removed. */
  successor: ProcessId | null = null;
  disk = new Mailbox();
  lanes = new Map<string, Mailbox>();
  streams = new Map<string, Rng>();
  out = new Map<ProcessId, ConnectionDirection>();
  /**
   * The items that arrived while the process was paused, or finished while its disk or lane was stalled. They are handled in order on
   * release.
   */
  held: EventQueueItem[] = [];
  /** Duration of the newest fsync, µs; null before the first. */
  fsyncUs: number | null = null;
  /** The bytes that the process has sent to or received from other zones, across all restarts. */
  crossZoneBytes = 0;

  constructor(spec: ProcessSpec) {
    this.id = spec.id;
    this.kind = spec.kind;
    this.cluster = spec.cluster;
    this.zone = spec.zone;
    this.actor = spec.actor;
    this.clockOffsetUs = spec.clockOffsetUs;
  }

  lane(name: string): Mailbox {
    let lane = this.lanes.get(name);
    if (lane === undefined) {
      lane = new Mailbox();
      this.lanes.set(name, lane);
    }
    return lane;
  }

  clone(): Process {
    const copy = new Process({ ...this.spec(), actor: this.actor.clone() });
    copy.durable = this.durable?.clone() ?? null;
    copy.health = this.health;
    copy.stoppedAt = this.stoppedAt;
    copy.panic = this.panic;
    copy.isPoweredOff = this.isPoweredOff;
    copy.shutdown = this.shutdown;
    copy.incarnation = this.incarnation;
    copy.successor = this.successor;
    copy.disk = this.disk.clone();
    for (const [name, lane] of this.lanes) copy.lanes.set(name, lane.clone());
    for (const [name, stream] of this.streams) copy.streams.set(name, stream.clone());
    for (const [peer, direction] of this.out) copy.out.set(peer, direction.clone());
    copy.held = this.held.slice();
    copy.fsyncUs = this.fsyncUs;
    copy.crossZoneBytes = this.crossZoneBytes;
    return copy;
  }

  private spec(): ProcessSpec {
    return {
      id: this.id,
      kind: this.kind,
      cluster: this.cluster,
      zone: this.zone,
      actor: this.actor,
      clockOffsetUs: this.clockOffsetUs,
    };
  }
}
