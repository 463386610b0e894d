import type { ChangefeedId } from '../../model/ids.ts';
import type { Ts } from '../../model/ts.ts';
import type { ChangefeedStateReason } from '../../model/words/servers.ts';
import type { CaptureContext } from './capture-context.ts';
import type { Coordinator } from './coordinator.ts';
import type { ChangefeedStatus } from './keys.ts';
import type { StoredStatus } from './mirror.ts';
import { failsChangefeed } from './sinks/errors.ts';

/** The longest backoff before a changefeed restarts, as a multiple of the first backoff. */
const BACKOFF_CAP = 60;

/** The errors of a changefeed since it was last normal. */
interface Errors {
  readonly sinceUs: number;
  /** The changefeed's checkpoint at the newest error. */
  readonly checkpoint: Ts;
  readonly restarts: number;
  /** The changefeed's epoch in which the newest error occurred. The restart ended that epoch. */
  readonly epoch: number;
  /** The end of the backoff, after which the changefeed may run again. */
  readonly untilUs: number;
}

/** The time at which a changefeed's checkpoint last advanced, or its epoch began if that was later. */
interface Move {
  readonly epoch: number;
  readonly checkpoint: Ts;
  readonly atUs: number;
}

export interface Transition {
  readonly status: ChangefeedStatus;
  readonly reason: ChangefeedStateReason;
}

/**
 * Changes a changefeed's state in response to errors (tiflow: cdc/owner/feed_state_manager.go). A new owner forgets earlier errors. A
 * changefeed fails if it is still restarting `changefeedErrorStuckUs` (30 minutes in TiCDC) after the first error, or still has a warning
 * that long after its checkpoint last advanced.
 *
 *     normal ──a sink is rebuilt──▶ warning ──the checkpoint moves──▶ normal
 *        │                           │   ▲
 *        └──a processor ends──▶ pending ─┘ after a backoff          pending, warning ──for too long──▶ failed
 */
export class Retries {
  private errors = new Map<ChangefeedId, Errors>();
  private moves = new Map<ChangefeedId, Move>();

  whilePending({ id, status }: StoredStatus, context: CaptureContext): Transition | null {
    const errors = this.errors.get(id) ?? this.restart(id, status, context);
    const failTransition = giveUp(errors.sinceUs, status, context);
    if (failTransition !== null || context.ctx.monotonicUs() < errors.untilUs) return failTransition;
    return { status: { ...status, state: 'warning' }, reason: ['feed.starts-over'] };
  }

  whileRunning(
    { id, status }: StoredStatus,
    coordinator: Coordinator,
    context: CaptureContext,
  ): Transition | null {
    const { checkpoint, position, epoch, failure, warning } = coordinator;
    const movedAtUs = this.movedAtUs(id, epoch, status.checkpoint, context);
    if (
      failure?.[0] === 'feed.renamed-in' ||
      (failure?.[0] === 'feed.sink-failed' && failsChangefeed(failure[2]))
    )
      return { status: { ...position, state: 'failed', epoch: epoch + 1, resumable: true }, reason: failure };
    if (failure !== null) {
      // Until etcd has the state `pending`, each tick finds the same failure again, so record only one restart per epoch.
      if (this.errors.get(id)?.epoch !== epoch) this.restart(id, coordinator, context);
      return { status: { ...position, state: 'pending', epoch: epoch + 1 }, reason: failure };
    }
    if (warning !== null) {
      const errors = { ...this.errorsOf(id, checkpoint, context), checkpoint };
      this.errors.set(id, errors);
      if (status.state !== 'normal') return giveUp(movedAtUs, status, context);
      return { status: { ...status, state: 'warning' }, reason: warning };
    }
    if (status.state === 'normal') {
      this.errors.delete(id);
      return null;
    }
    const errors = this.errorsOf(id, status.checkpoint, context);
    this.errors.set(id, errors);
    if (status.checkpoint <= errors.checkpoint) return null;
    return { status: { ...status, state: 'normal' }, reason: ['feed.recovered'] };
  }

  forget(id: ChangefeedId): void {
    this.errors.delete(id);
    this.moves.delete(id);
  }

  clone(): Retries {
    const copy = new Retries();
    copy.errors = new Map(this.errors);
    copy.moves = new Map(this.moves);
    return copy;
  }

  private movedAtUs(id: ChangefeedId, epoch: number, checkpoint: Ts, { ctx }: CaptureContext): number {
    const last = this.moves.get(id);
    if (last?.epoch === epoch && last.checkpoint >= checkpoint) return last.atUs;
    const atUs = ctx.monotonicUs();
    this.moves.set(id, { epoch, checkpoint, atUs });
    return atUs;
  }

  private errorsOf(id: ChangefeedId, checkpoint: Ts, { ctx }: CaptureContext): Errors {
    return (
      this.errors.get(id) ?? { sinceUs: ctx.monotonicUs(), checkpoint, restarts: 0, epoch: 0, untilUs: 0 }
    );
  }

  /** Records a restart, and sets a backoff that doubles each time. */
  private restart(
    id: ChangefeedId,
    { checkpoint, epoch }: Pick<ChangefeedStatus, 'checkpoint' | 'epoch'>,
    context: CaptureContext,
  ): Errors {
    const { sinceUs, restarts } = this.errorsOf(id, checkpoint, context);
    let backoffFactor = 1;
    for (let i = 0; i < restarts && backoffFactor < BACKOFF_CAP; i++) backoffFactor *= 2;
    const waitUs = context.env.config.ticdc.changefeedBackoffUs * Math.min(backoffFactor, BACKOFF_CAP);
    const errors = {
      sinceUs,
      checkpoint,
      restarts: restarts + 1,
      epoch,
      untilUs: context.ctx.monotonicUs() + waitUs,
    };
    this.errors.set(id, errors);
    return errors;
  }
}

function giveUp(sinceUs: number, status: ChangefeedStatus, { ctx, env }: CaptureContext): Transition | null {
  const { changefeedErrorStuckUs } = env.config.ticdc;
  if (ctx.monotonicUs() - sinceUs < changefeedErrorStuckUs) return null;
  return {
    status: { ...status, state: 'failed', epoch: status.epoch + 1, resumable: true },
    reason: ['feed.stuck', changefeedErrorStuckUs],
  };
}
