import { Rng } from '../../base/rng.ts';
import type { ProcessId } from '../../model/ids.ts';
import type { RequestEvent } from '../../model/request.ts';
import { type LimitId, serverLimitValue, type LoweredLimits } from '../../model/server-limits.ts';
import type { EventOf, TraceEvent, TraceKind } from '../../model/trace.ts';
import type { ActorContext, Message, NewCost, Timer, QueuedWork } from '../../sim/actor.ts';

/**
 * An {@link ActorContext} for testing one actor without a world. It records every effect, and time advances only when the test moves it.
 * Tests only.
 */
export class FakeContext implements ActorContext {
  readonly self: ProcessId;
  nowUs = 0;
  /** Wall clock minus monotonic time, ms. */
  wallOffsetMs = 0;
  limits: LoweredLimits = {};
  readonly sent: { readonly to: ProcessId; readonly message: Message }[] = [];
  readonly timers: { readonly atUs: number; readonly timer: Timer }[] = [];
  readonly writes: { readonly work: QueuedWork; readonly bytes: number }[] = [];
  readonly queued: {
    readonly lane: string;
    readonly work: QueuedWork;
    readonly costUs: number;
    readonly tag: string;
  }[] = [];
  readonly traced: TraceEvent[] = [];
  readonly reported: RequestEvent[] = [];
  hasExited = false;
  private readonly root: Rng;
  private readonly streams = new Map<string, Rng>();

  constructor(self: ProcessId, seed = 1) {
    this.self = self;
    this.root = Rng.fromSeed(seed);
  }

  monotonicUs(): number {
    return this.nowUs;
  }

  wallMs(): number {
    return Math.floor(this.nowUs / 1000) + this.wallOffsetMs;
  }

  rng(stream: string): Rng {
    let streamRng = this.streams.get(stream);
    if (streamRng === undefined) {
      streamRng = this.root.fork(stream);
      this.streams.set(stream, streamRng);
    }
    return streamRng;
  }

  exit(): void {
    this.hasExited = true;
  }

  send(to: ProcessId, message: Message): void {
    this.sent.push({ to, message });
  }

  setTimer(delayUs: number, timer: Timer): void {
    this.timers.push({ atUs: this.nowUs + delayUs, timer });
  }

  write(work: QueuedWork, bytes: number): void {
    this.writes.push({ work, bytes });
  }

  enqueue(lane: string, work: QueuedWork, costUs: number, tag = ''): void {
    this.queued.push({ lane, work, costUs, tag });
  }

  retime(lane: string, costOf: NewCost): void {
    for (const [i, entry] of this.queued.entries())
      if (entry.lane === lane) this.queued[i] = { ...entry, costUs: costOf(entry.work, entry.costUs) };
  }

  refusals(): readonly [] {
    return [];
  }

  report(event: RequestEvent): void {
    this.reported.push(event);
  }

  limit(id: LimitId): number {
    return serverLimitValue(this.limits, id);
  }

  reaches(id: LimitId, count: number): boolean {
    return count >= this.limit(id);
  }

  sometimes(): void {}

  trace(event: TraceEvent): void {
    this.traced.push(event);
  }

  /** Takes the messages recorded so far, optionally only those to `to`. */
  takeSent(to?: ProcessId): Message[] {
    const takenMessages = this.sent.filter((entry) => to === undefined || entry.to === to);
    for (const entry of takenMessages) this.sent.splice(this.sent.indexOf(entry), 1);
    return takenMessages.map((entry) => entry.message);
  }

  takeWrites(): QueuedWork[] {
    return this.writes.splice(0).map((entry) => entry.work);
  }

  /**
   * Advances time to the next timer at or before `untilUs`, and removes and returns it. If there is none, advances to `untilUs` and returns
   * null.
   */
  nextTimer(untilUs: number): Timer | null {
    let first: { readonly atUs: number; readonly timer: Timer } | null = null;
    for (const entry of this.timers) {
      if (entry.atUs <= untilUs && (first === null || entry.atUs < first.atUs)) first = entry;
    }
    if (first === null) {
      this.nowUs = Math.max(this.nowUs, untilUs);
      return null;
    }
    this.timers.splice(this.timers.indexOf(first), 1);
    this.nowUs = Math.max(this.nowUs, first.atUs);
    return first.timer;
  }

  tracedOf<K extends TraceKind>(kind: K): EventOf<K>[] {
    return this.traced.filter((event): event is EventOf<K> => event.kind === kind);
  }
}
