import { must } from '../base/assert.ts';
import type { Rng } from '../base/rng.ts';
import type { ProcessId, RegionId } from '../model/ids.ts';
import type { RequestEvent } from '../model/request.ts';
import { type LimitId, serverLimitValue } from '../model/server-limits.ts';
import type { CoveragePointId } from '../model/coverage-points.ts';
import type { WriteRefusal } from '../model/target-errors.ts';
import type { TraceEvent } from '../model/trace.ts';
import type { ActorContext, Message, NewCost, Timer, QueuedWork } from './actor.ts';
import type { Process } from './process.ts';
import type { World } from './world.ts';

/** The `ActorContext` that actors get. There is one per world, pointed at the process that is currently running. */
export class WorldContext implements ActorContext {
  private readonly world: World;
  private process: Process | null = null;

  constructor(world: World) {
    this.world = world;
  }

  as(process: Process): this {
    this.process = process;
    return this;
  }

  private get mine(): Process {
    return must(this.process, 'current process');
  }

  get self(): ProcessId {
    return this.mine.id;
  }

  monotonicUs(): number {
    return this.world.now;
  }

  wallMs(): number {
    return Math.max(0, Math.floor((this.world.now + this.world.wallOffsetUs(this.mine)) / 1000));
  }

  refusals(): readonly WriteRefusal[] {
    return this.world.conditions.refusals(this.self);
  }

  rng(stream: string): Rng {
    return this.world.stream(this.mine, stream);
  }

  send(to: ProcessId, message: Message): void {
    this.world.send(this.mine, to, message);
  }

  setTimer(delayUs: number, timer: Timer): void {
    this.world.setTimer(this.mine, delayUs, timer);
  }

  write(work: QueuedWork, bytes: number): void {
    this.world.write(this.mine, work, bytes);
  }

  enqueue(lane: string, work: QueuedWork, costUs: number, tag = ''): void {
    this.world.enqueue(this.mine, lane, work, costUs, tag);
  }

  retime(lane: string, costOf: NewCost): void {
    this.world.retime(this.mine, lane, costOf);
  }

  exit(): void {
    this.world.pushLocal('exit', this.mine, this.world.now, '', null);
  }

  trace(event: TraceEvent): void {
    this.world.trace(this.mine.id, event);
  }

  report(event: RequestEvent): void {
    this.world.reportRequest(event);
  }

  limit(id: LimitId): number {
    return serverLimitValue(this.world.config.limits, id);
  }

  reaches(id: LimitId, count: number, region?: RegionId): boolean {
    if (count < this.limit(id)) return false;
    this.sometimes(`limit.${id}`, true, region);
    return true;
  }

  sometimes(id: CoveragePointId, condition = true, region?: RegionId): void {
    if (condition) this.world.countSometimes(id, this.self, region ?? null);
  }
}
