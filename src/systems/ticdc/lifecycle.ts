import { isNoOpChange } from '../../base/no-op-change.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import { TS_ZERO, type Ts } from '../../model/ts.ts';
import type { GcManager } from './gc-manager.ts';
import { isRunning, type ChangefeedStatus, type Position } from './keys.ts';
import type { CaptureContext } from './capture-context.ts';
import type { Mirror, StoredStatus } from './mirror.ts';
import type { ChangefeedSpec, SetChangefeed, UpdateChangefeed } from './msg.ts';
import type { PdClock } from './pd-clock.ts';
import type { Retries } from './retries.ts';
import type { StatusWrite } from './status-writer.ts';

/** The lowest start ts. A changefeed that starts here also replicates all earlier writes. */
export const BEGINNING = 1 as Ts;

/**
 * The number of epochs reserved for a changefeed. A later changefeed of the same name gets the next range, so that messages of the removed
 * one cannot be mistaken for its own.
 */
const EPOCHS_PER_GENERATION = 1_000_000;

/**
 * Decides when a changefeed starts, stops, resumes, is updated, finishes or loses its history to GC. Each decision is a status for the
 * owner to save. State changes caused by errors are in `retries.ts`.
 */
export class Lifecycle {
  private firstSeenUs = new Map<ChangefeedId, number>();
  private pendingOrders = new Map<ChangefeedId, SetChangefeed>();
  private updates = new Map<ChangefeedId, UpdateChangefeed['change']>();

  constructor(
    private readonly clock: PdClock,
    private readonly gc: GcManager,
    private readonly retries: Retries,
  ) {}

  /**
   * Queues a request to stop, resume or remove a changefeed. A later tick carries it out, unless the changefeed is already in that state.
   */
  setChangefeed(order: SetChangefeed): void {
    this.pendingOrders.set(order.changefeed, order);
  }

  updateChangefeed({ changefeed, change }: UpdateChangefeed): void {
    this.updates.set(changefeed, { ...this.updates.get(changefeed), ...change });
  }

  /** Returns the first status of a new changefeed, or null while it waits for PD. */
  first(spec: ChangefeedSpec, context: CaptureContext): StatusWrite | null {
    // A queued removal may have been for an earlier changefeed of this name. If it is for this one, the administrator's console sends it
    // again.
    if (this.pendingOrders.get(spec.id)?.to === 'removed') this.pendingOrders.delete(spec.id);
    const seenUs = this.firstSeenUs.get(spec.id) ?? context.ctx.monotonicUs();
    this.firstSeenUs.set(spec.id, seenUs);
    // 'now' needs a TSO that was requested after the changefeed was created. Any other start only needs some response from PD.
    if (spec.startTs === 'now' && !this.clock.isNewerThan(seenUs)) return null;
    if (this.clock.now === TS_ZERO) return null;
    const { start, answered, lost } = this.gc.ensure(spec.id, 'creating', this.startOf(spec), context);
    if (!answered) return null;
    const state = lost === null ? 'normal' : 'failed';
    const epoch = (spec.generation ?? 0) * EPOCHS_PER_GENERATION + 1;
    return { status: { checkpoint: start, resolved: start, state, epoch }, reason: lost ?? ['feed.created'] };
  }

  /**
   * Returns the most urgent status change that is due, or null. This consumes a queued request, so call it only when the result can be
   * saved.
   */
  next(
    spec: ChangefeedSpec,
    stored: StoredStatus,
    reached: Position,
    context: CaptureContext,
  ): StatusWrite | null {
    return (
      this.lostToGc(stored.status, context) ??
      this.ordered(stored, reached, context) ??
      this.updated(spec, stored.status, reached) ??
      finished(spec, stored.status)
    );
  }

  /**
   * Returns the status change that an administrator requested, or null. A stop starts a new epoch, which ends the changefeed's processors.
   */
  ordered({ id, status }: StoredStatus, reached: Position, context: CaptureContext): StatusWrite | null {
    const order = this.pendingOrders.get(id);
    if (order === undefined) return null;
    const { to } = order;
    if (to === 'normal' && !isRunning(status.state)) return this.resumed(order, status, reached, context);
    this.pendingOrders.delete(id);
    if (to === status.state || to === 'normal') return null;
    return {
      status: { ...reached, state: to, epoch: status.epoch + 1 },
      reason: ['feed.set-by-operator', to],
    };
  }

  forget(changefeed: ChangefeedId): void {
    for (const map of [this.firstSeenUs, this.pendingOrders, this.updates]) map.delete(changefeed);
  }

  clone(clock: PdClock, gc: GcManager, retries: Retries): Lifecycle {
    const copy = new Lifecycle(clock, gc, retries);
    copy.firstSeenUs = new Map(this.firstSeenUs);
    copy.pendingOrders = new Map(this.pendingOrders);
    copy.updates = new Map(this.updates);
    return copy;
  }

  private startOf({ startTs }: ChangefeedSpec): Ts {
    if (startTs === 'now') return this.clock.now;
    return startTs === 'beginning' ? BEGINNING : startTs;
  }

  private resumed(
    { changefeed, checkpoint }: SetChangefeed,
    status: ChangefeedStatus,
    reached: Position,
    context: CaptureContext,
  ): StatusWrite | null {
    const from = checkpoint === 'now' ? this.clock.now : (checkpoint ?? reached.checkpoint);
    if (from === TS_ZERO) return null;
    const { start, answered, lost } = this.gc.ensure(changefeed, 'resuming', from, context);
    if (!answered) return null;
    this.pendingOrders.delete(changefeed);
    this.retries.forget(changefeed);
    const state = lost === null ? 'normal' : 'failed';
    const checkpointOverride =
      checkpoint === undefined || lost !== null
        ? {}
        : ({ checkpoint: start, resolved: start, barrier: undefined, overwritten: true } as const);
    return {
      status: { ...status, state, resumable: undefined, ...checkpointOverride },
      reason: lost ?? ['feed.resumed-by-operator'],
    };
  }

  /**
   * Returns the status for a queued update, or null. The new epoch restarts the processors at the checkpoint, with the new configuration.
   */
  private updated(spec: ChangefeedSpec, status: ChangefeedStatus, reached: Position): StatusWrite | null {
    const change = this.updates.get(spec.id);
    if (change === undefined) return null;
    this.updates.delete(spec.id);
    // The administrator's console repeats an update until etcd shows it, so this one may already be applied.
    if (isNoOpChange(spec, change)) return null;
    // A DDL barrier beyond the checkpoint was computed without the tables that a new filter adds, so it is discarded.
    const isStale = change.filter !== undefined && reached.barrier !== reached.checkpoint;
    return {
      status: { ...status, ...reached, ...(isStale ? { barrier: undefined } : {}), epoch: status.epoch + 1 },
      reason: ['feed.updated'],
      info: { ...spec, ...change },
    };
  }

  /**
   * Returns a `failed` status if GC may have collected data after the changefeed's checkpoint, or else null. The changefeed cannot resume
   * from that checkpoint.
   */
  private lostToGc(status: ChangefeedStatus, context: CaptureContext): StatusWrite | null {
    if (!needsHistory(status) || this.clock.now === TS_ZERO) return null;
    const reason = this.gc.lost(status.checkpoint, this.clock.now, context);
    if (reason === null) return null;
    return { status: { ...status, state: 'failed', epoch: status.epoch + 1, resumable: undefined }, reason };
  }
}

function finished({ targetTs }: ChangefeedSpec, status: ChangefeedStatus): StatusWrite | null {
  if (targetTs === undefined || !isRunning(status.state) || status.checkpoint < targetTs) return null;
  return {
    status: { ...status, state: 'finished', epoch: status.epoch + 1 },
    reason: ['feed.target-reached', targetTs],
  };
}

/** True if the changefeed must hold back GC. One that has finished, or has already lost its history, does not (tiflow: NeedBlockGC). */
function needsHistory({ state, resumable }: ChangefeedStatus): boolean {
  return state === 'failed' ? resumable === true : state !== 'finished';
}

export function checkpointsToKeep(mirror: Mirror): readonly Ts[] {
  return mirror.changefeeds().flatMap(({ id }) => {
    const status = mirror.status(id)?.status;
    return status !== undefined && needsHistory(status) ? [status.checkpoint] : [];
  });
}
