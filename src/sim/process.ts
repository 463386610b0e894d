import { EMPTY, pushed, sliced } from '../base/lists.ts';
import type { Rng } from '../base/rng.ts';
import type { ZoneId, ClusterName, ProcessId } from '../model/ids.ts';
import type { ProcessHealth } from '../model/frame.ts';
import type { ProcessKind } from '../model/servers.ts';
import type { SimTime } from '../model/time.ts';
import type { Actor, Work } from './actor.ts';
import type { Direction } from './network.ts';
import type { Item } from './item.ts';

/** One piece of work in a mailbox; `tag` is '' for work of nobody in particular. */
export interface MailboxEntry {
  readonly work: Work;
  readonly cost: number;
  readonly tag: string;
}

/**
 * A serial queue with one thing in service: a disk or a lane. Work whose tag stands still is set aside when its turn
 * comes, so that others pass; it comes back, before all that waits, when its tag goes on.
 *
 *     push ──▶ waiting ──turn──▶ in service ──done──▶ handled
 *                 ▲   │ tag stands still │
 *                 │   └──────▶ aside ◀───┘
 *                 └─ tag goes on ┘
 */
export class Mailbox {
  private queue: readonly MailboxEntry[] = EMPTY;
  private head = 0;
  private aside: MailboxEntry[] = [];
  /** True while a queue item of the world stands for the work at the head. */
  busy = false;
  /** How many of the waiting entries share the fsync under way, or a delay that a slow lane has already taken. */
  batched = 0;

  /** All that is not handled, set aside or not. */
  get depth(): number {
    return this.queue.length - this.head + this.aside.length;
  }

  /** Set aside: its tag stands still. */
  get asideDepth(): number {
    return this.aside.length;
  }

  /** Of all entries in the queue. */
  get totalCost(): number {
    return this.queue.slice(this.head).reduce((sum, { cost }) => sum + cost, 0);
  }

  push(work: Work, cost: number, tag = ''): void {
    this.queue = pushed(this.queue, { work, cost, tag });
  }

  first(): MailboxEntry | null {
    return this.queue[this.head] ?? null;
  }

  /** The head has to wait for its tag. */
  setFirstAside(): void {
    this.aside = [...this.aside, this.take()];
  }

  /** What is aside and may go on now stands first again, behind what is in service. */
  recall(stalled: (tag: string) => boolean): void {
    if (this.aside.length === 0) return;
    const back = this.aside.filter((entry) => !stalled(entry.tag));
    if (back.length === 0) return;
    this.aside = this.aside.filter((entry) => stalled(entry.tag));
    const served = this.busy ? 1 : 0;
    const rest = this.queue.slice(this.head);
    this.queue = [...rest.slice(0, served), ...back, ...rest.slice(served)];
    this.head = 0;
  }

  shift(): Work {
    return this.take().work;
  }

  private take(): MailboxEntry {
    const entry = this.queue[this.head++] as MailboxEntry;
    if (this.head === this.queue.length) {
      this.queue = EMPTY;
      this.head = 0;
    } else if (this.head > 64) {
      this.queue = this.queue.slice(this.head);
      this.head = 0;
    }
    return entry;
  }

  clear(): void {
    this.queue = EMPTY;
    this.head = 0;
    this.aside = [];
    this.busy = false;
    this.batched = 0;
  }

  clone(): Mailbox {
    const copy = new Mailbox();
    copy.queue = sliced(this.queue, this.head);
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

/** One thing that can crash: an actor, its disk, its lanes and its connections. */
export class Process {
  readonly id: ProcessId;
  readonly kind: ProcessKind;
  readonly cluster: ClusterName;
  readonly zone: ZoneId;
  readonly clockOffsetUs: number;
  actor: Actor;
  /** While its disk lies: the actor as it was when that began, which is all that a crash leaves. */
  durable: Actor | null = null;
  health: ProcessHealth = 'up';
  /** When it was last paused, or crashed. */
  stoppedAt: SimTime = 0;
  /** Its machine is down too, so nothing resets its connections. */
  isPoweredOff = false;
  /** Raised at every restart: what was meant for the former process is ignored. */
  incarnation = 1;
  /** It is gone for good, and this process listens at its address. */
  successor: ProcessId | null = null;
  disk = new Mailbox();
  lanes = new Map<string, Mailbox>();
  streams = new Map<string, Rng>();
  out = new Map<ProcessId, Direction>();
  /** Arrived while paused, or finished while the disk or lane was stalled; handled on release, in order. */
  held: Item[] = [];
  /** Duration of the newest fsync, µs; null before the first. */
  fsyncUs: number | null = null;
  /** What it has sent to other zones, and they to it, in all its lives. */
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
    copy.isPoweredOff = this.isPoweredOff;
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
