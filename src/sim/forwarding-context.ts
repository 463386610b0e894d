import type { Rng } from '../base/rng.ts';
import type { ProcessId, RegionId } from '../model/ids.ts';
import type { RequestEvent } from '../model/request.ts';
import type { LimitId } from '../model/server-limits.ts';
import type { CoveragePointId } from '../model/coverage-points.ts';
import type { WriteRefusal } from '../model/target-errors.ts';
import type { TraceEvent } from '../model/trace.ts';
import type { ActorContext, Message, NewCost, Timer, QueuedWork } from './actor.ts';

/** An `ActorContext` that forwards every call to another. Subclasses override the calls that they intercept between an actor and its context. */
export class ForwardingContext implements ActorContext {
  protected readonly ctx: ActorContext;

  constructor(ctx: ActorContext) {
    this.ctx = ctx;
  }

  get self(): ProcessId {
    return this.ctx.self;
  }

  monotonicUs(): number {
    return this.ctx.monotonicUs();
  }

  wallMs(): number {
    return this.ctx.wallMs();
  }

  rng(stream: string): Rng {
    return this.ctx.rng(stream);
  }

  send(to: ProcessId, message: Message): void {
    this.ctx.send(to, message);
  }

  setTimer(delayUs: number, timer: Timer): void {
    this.ctx.setTimer(delayUs, timer);
  }

  write(work: QueuedWork, bytes: number): void {
    this.ctx.write(work, bytes);
  }

  enqueue(lane: string, work: QueuedWork, costUs: number, tag = ''): void {
    this.ctx.enqueue(lane, work, costUs, tag);
  }

  retime(lane: string, costOf: NewCost): void {
    this.ctx.retime(lane, costOf);
  }

  exit(): void {
    this.ctx.exit();
  }

  trace(event: TraceEvent): void {
    this.ctx.trace(event);
  }

  refusals(): readonly WriteRefusal[] {
    return this.ctx.refusals();
  }

  report(event: RequestEvent): void {
    this.ctx.report(event);
  }

  limit(id: LimitId): number {
    return this.ctx.limit(id);
  }

  reaches(id: LimitId, count: number, region?: RegionId): boolean {
    return this.ctx.reaches(id, count, region);
  }

  sometimes(id: CoveragePointId, condition?: boolean, region?: RegionId): void {
    this.ctx.sometimes(id, condition, region);
  }
}
