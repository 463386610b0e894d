import type { ProcessId } from '../../../model/ids.ts';
import type { RestartCause } from '../../../model/streaming/spec.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import { sized } from '../msg.ts';
import type { ActorId, BarrierComplete, Collected, InjectBarrier } from '../msg.ts';

interface Failure {
  readonly actor: ActorId;
  /** The id of the materialized view that the failed actor maintains. */
  readonly view: number;
  readonly cause: RestartCause;
  readonly culprit: string;
}

/**
 * A compute node's side of unary barrier calls (docs/protocols/streaming.md#stream-or-unary-calls). The node can only respond to calls, so
 * it keeps its actors' reports and failures until meta asks for them.
 */
export class BarrierCalls {
  private open: readonly BarrierComplete[] = [];
  private reports: readonly Collected[] = [];
  private failures: readonly Failure[] = [];

  constructor(private readonly meta: ProcessId) {}

  onInject({ barrier, actors }: InjectBarrier, ctx: ActorContext): void {
    const ids = actors.map(({ actor }) => actor);
    if (!this.failCallIfActorFailed(ids, ctx))
      ctx.send(this.meta, sized({ kind: 'stream.inject-barrier-response', barrier, actors: ids }));
  }

  onComplete(call: BarrierComplete): void {
    this.open = [...this.open, call];
  }

  onCollected(report: Collected): void {
    this.reports = [...this.reports, report];
  }

  onFailed(failure: Failure): void {
    this.failures = [...this.failures.filter(({ view }) => view !== failure.view), failure];
  }

  /** Forgets the failure of an actor that meta has closed, since meta no longer needs it. */
  onClosed(id: ActorId): void {
    this.failures = this.failures.filter(({ actor }) => actor !== id);
  }

  /** Responds to each pending BarrierComplete call once all of its actors have collected the barrier, or one of them has failed. */
  answer(running: ReadonlyMap<ActorId, unknown>, ctx: ActorContext): void {
    this.reports = this.reports.filter(({ actor }) => running.has(actor));
    this.open = this.open.filter(({ epoch, actors }) => {
      if (this.failCallIfActorFailed(actors, ctx)) return false;
      const awaitedActors = actors.filter((actor) => running.has(actor));
      const reports = this.reports.filter(
        (each) => each.epoch === epoch && awaitedActors.includes(each.actor),
      );
      if (reports.length < awaitedActors.length) return true;
      this.reports = this.reports.filter((each) => !reports.includes(each));
      ctx.send(this.meta, sized({ kind: 'stream.barrier-complete-response', reports }));
      return false;
    });
  }

  /** Fails a call if one of its actors has failed, and returns true if so. The error lists all actors that failed for the same reason. */
  private failCallIfActorFailed(ids: readonly ActorId[], ctx: ActorContext): boolean {
    const first = this.failures.find(({ actor }) => ids.includes(actor));
    if (first === undefined) return false;
    const { cause, culprit } = first;
    const actors = this.failures
      .filter((each) => each.cause === cause && each.culprit === culprit)
      .map(({ actor }) => actor);
    ctx.send(this.meta, sized({ kind: 'stream.failed', actors, cause, culprit }));
    return true;
  }
}
