import type { ChangefeedId } from '../../model/ids.ts';
import type { Ts } from '../../model/ts.ts';
import type { ChangefeedStateReason } from '../../model/words/servers.ts';
import type { CaptureContext } from './capture-context.ts';
import type { Coordinator } from './coordinator.ts';
import type { ChangefeedStatus } from './keys.ts';
import type { StoredStatus } from './mirror.ts';
import { failsChangefeed } from './sinks/errors.ts';

/** The longest wait between two restarts of a changefeed, as a multiple of `changefeedBackoffUs`. */
const BACKOFF_CAP = 60;
/** Each backoff before a changefeed's restart is randomly up to this many percent shorter or longer. */
const JITTER_PERCENT = 10;

/** The errors of a changefeed since it was last normal. */
interface Errors {
  /** When the changefeed first restarted after these errors began. */
  readonly sinceUs: number;
  /** The changefeed's checkpoint at the newest error. */
  readonly checkpoint: Ts;
  readonly restarts: number;
  /** The changefeed's epoch in which it last restarted. */
  readonly epoch: number;
  /** The earliest time of the changefeed's next restart. */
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
 * Changes a changefeed's state in response to errors (tiflow: cdc/owner/feed_state_manager.go). A new owner forgets earlier errors. The
 * first restart comes at once, and the next ones 20, 40, 80 … 600 s after the one before. A changefeed fails when the next wait would end
 * more than `changefeedErrorStuckUs` (30 minutes in TiCDC) after the first restart, or if it still has a warning that long after its
 * checkpoint last advanced.
 *
 *     normal ──a sink is rebuilt──▶ warning ──the checkpoint moves──▶ normal
 *        │                           │   ▲
 *        └──a processor ends──▶ pending ─┘ after a backoff          pending, warning ──for too long──▶ failed
 */
export class Retries {
  private errors = new Map<ChangefeedId, Errors>();
  private moves = new Map<ChangefeedId, Move>();

  whilePending({ id, status }: StoredStatus, context: CaptureContext): Transition | null {
    const before = this.errorsOf(id, status.checkpoint);
    const nowUs = context.ctx.monotonicUs();
    // Do not count a restart twice: until etcd has stored the state `warning`, later ticks find the same restart due.
    const isCounted = before.restarts > 0 && before.epoch === status.epoch;
    if (!isCounted && nowUs < before.untilUs) return null;
    const errors = isCounted ? before : afterRestart(before, status, context);
    this.errors.set(id, errors);
    const failTransition = giveUp(errors.untilUs - errors.sinceUs, status, context);
    if (failTransition !== null) return failTransition;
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
    if (failure !== null)
      return { status: { ...position, state: 'pending', epoch: epoch + 1 }, reason: failure };
    if (warning !== null) {
      const errors = { ...this.errorsOf(id, checkpoint), checkpoint };
      this.errors.set(id, errors);
      if (status.state !== 'normal') return giveUp(context.ctx.monotonicUs() - movedAtUs, status, context);
      return { status: { ...status, state: 'warning' }, reason: warning };
    }
    if (status.state === 'normal') {
      this.errors.delete(id);
      return null;
    }
    const errors = this.errorsOf(id, status.checkpoint);
    this.errors.set(id, errors);
    if (status.checkpoint <= errors.checkpoint) return null;
    return { status: { ...status, state: 'normal' }, reason: ['feed.recovered'] };
  }

  /** Returns the earliest time at which a pending changefeed restarts, or null if that is at once. */
  restartAtUs(id: ChangefeedId): number | null {
    const errors = this.errors.get(id);
    return errors === undefined || errors.restarts === 0 ? null : errors.untilUs;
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

  private errorsOf(id: ChangefeedId, checkpoint: Ts): Errors {
    return this.errors.get(id) ?? { sinceUs: 0, checkpoint, restarts: 0, epoch: 0, untilUs: 0 };
  }
}

/** Returns a changefeed's error record updated for a restart now, including the backoff until the next restart. */
function afterRestart(
  before: Errors,
  { checkpoint, epoch }: ChangefeedStatus,
  { ctx, env }: CaptureContext,
): Errors {
  const nowUs = ctx.monotonicUs();
  const restarts = before.restarts + 1;
  let factor = 1;
  for (let i = 0; i < restarts && factor < BACKOFF_CAP; i++) factor *= 2;
  const meanUs = env.config.ticdc.changefeedBackoffUs * Math.min(factor, BACKOFF_CAP);
  const permille = 10 * (100 - JITTER_PERCENT) + ctx.rng('changefeed-backoff').below(20 * JITTER_PERCENT + 1);
  const untilUs = nowUs + Math.floor((meanUs * permille) / 1_000);
  return { sinceUs: restarts === 1 ? nowUs : before.sinceUs, checkpoint, restarts, epoch, untilUs };
}

function giveUp(stuckUs: number, status: ChangefeedStatus, { env }: CaptureContext): Transition | null {
  const { changefeedErrorStuckUs } = env.config.ticdc;
  if (stuckUs < changefeedErrorStuckUs) return null;
  return {
    status: { ...status, state: 'failed', epoch: status.epoch + 1, resumable: true },
    reason: ['feed.stuck', changefeedErrorStuckUs],
  };
}
