import type { Rng } from '../base/rng.ts';
import type { ProcessId, RegionId } from '../model/ids.ts';
import type { RequestEvent } from '../model/request.ts';
import type { LimitId } from '../model/server-limits.ts';
import type { CoveragePointId } from '../model/coverage-points.ts';
import type { WriteRefusal } from '../model/target-errors.ts';
import type { TraceEvent } from '../model/trace.ts';

/** A message between processes. A frozen plain object; `bytes` is its size on the wire. */
export interface Message {
  /** The message's kind, as `area.verb`: `raft.batch`, `raw.put`, `pd.tso-request`. */
  readonly kind: string;
  readonly bytes: number;
  /** How many of the message's bytes are log entries. */
  readonly payloadBytes?: number;
}

/** Wraps a message that was sent to a removed process, for delivery to the process that now has its address. */
export interface MisdirectedMessage extends Message {
  readonly kind: 'net.misdirected';
  readonly meantFor: ProcessId;
  readonly message: Message;
}

/** A timer's payload, given back as it was set. A frozen plain object. */
export interface Timer {
  readonly kind: string;
}

/** A unit of work for the disk or for a local lane, given back when it is done. A frozen plain object. */
export interface QueuedWork {
  readonly kind: string;
}

export type NewCost = (work: QueuedWork, leftUs: number) => number;

/**
 * A simulated server. It handles one event at a time and affects the world only through the {@link ActorContext} it is handed. Its state is
 * plain data: `clone()` copies containers and shares frozen records. Its durable state is whatever `afterCrash()` keeps.
 */
export interface Actor {
  /** If true, writes that arrive during an fsync share the next fsync. Otherwise each `ctx.write` has its own. */
  readonly groupCommit?: true;
  /** Called when the process starts: for the first time, or after a crash. */
  start(ctx: ActorContext): void;
  receive(from: ProcessId, message: Message, ctx: ActorContext): void;
  timer(timer: Timer, ctx: ActorContext): void;
  /** Called when a `ctx.write` has reached the disk and would survive a crash. */
  written(work: QueuedWork, ctx: ActorContext): void;
  /** Called when a lane, a serial work queue of this process, has finished the work of a `ctx.enqueue`. */
  worked(lane: string, work: QueuedWork, ctx: ActorContext): void;
  /**
   * Called when the connection to `peer` broke or did not open: the peer crashed, refused or was silent too long, or a packet was lost for
   * good. All messages that wait or are in flight on the connection are lost. The next send opens a new one. `isSilent` is true
   * if no reset came, so that a client with a longer timeout than the network's would still be waiting.
   */
  disconnected(peer: ProcessId, ctx: ActorContext, isSilent?: boolean): void;
  /** Called on SIGTERM. The process goes on until it calls `ctx.exit`. Absent if the server has no graceful shutdown. */
  terminate?(ctx: ActorContext): void;
  /** Returns a cheap copy of the actor for a keyframe. Mutating one must not affect the other. */
  clone(): Actor;
  /** Returns the actor that a restart begins with, which has only what was on disk. */
  afterCrash(): Actor;
  /** Returns trace events for what a crash would lose now. The kernel traces them, since a dying process cannot. */
  lostInCrash?(): readonly TraceEvent[];
  /** The random streams that the actor holds itself, besides those of {@link ActorContext.rng}. `World.reroll` changes them too. */
  streams?(): Iterable<Rng>;
}

/** An actor's only interface to the world. Valid only during the call it was passed to. */
export interface ActorContext {
  readonly self: ProcessId;
  /** This process's monotonic clock, in µs since the run began. Clock faults do not affect it. */
  monotonicUs(): number;
  /** This process's wall clock, whole ms; may be skewed and may step. */
  wallMs(): number;
  /** A random stream of this process, forked by name. */
  rng(stream: string): Rng;
  /** Sends on the ordered connection to `to` (opened when needed). */
  send(to: ProcessId, message: Message): void;
  /**
   * Fires `timer` after `delayUs` of this process's monotonic time. Timers cannot be cancelled, so the actor must check whether one still
   * applies.
   */
  setTimer(delayUs: number, timer: Timer): void;
  /** Queues a disk write; `written(work)` is called when it is durable. Writes complete in order. */
  write(work: QueuedWork, bytes: number): void;
  /**
   * Queues work on a lane, a serial local queue with a service time; `worked(lane, work)` is called when it is done. Work completes in
   * order per lane. A `tag` such as `region:3` lets a fault stall only that tag's work; the order then holds per tag.
   */
  enqueue(lane: string, work: QueuedWork, costUs: number, tag?: string): void;
  /**
   * Recomputes the service time of a lane's unfinished work. `costOf` maps each item and its remaining time to a new remaining time. Delays
   * that a fault has added are kept.
   */
  retime(lane: string, costOf: NewCost): void;
  /** Ends the process after the current event. What it has sent still arrives. */
  exit(): void;
  /** How the active faults make this process refuse writes, the oldest fault first. */
  refusals(): readonly WriteRefusal[];
  trace(event: TraceEvent): void;
  /** Reports a client request to the service metrics. Unlike `trace`, it leaves no trace record. */
  report(event: RequestEvent): void;
  /** Returns the value that one of the system's size limits has in this run, which a scenario may have lowered. */
  limit(id: LimitId): number;
  /** True if `count` is at the limit `id` or beyond it. If so, the coverage counter of that limit is incremented. */
  reaches(id: LimitId, count: number, region?: RegionId): boolean;
  /** Counts a coverage point for a rare case, unless `condition` is false. It leaves no trace record and changes nothing in the run. */
  sometimes(id: CoveragePointId, condition?: boolean, region?: RegionId): void;
}
