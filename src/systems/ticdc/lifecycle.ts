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

/** The first timestamp of all: replicate what was written before, too. */
export const BEGINNING = 1 as Ts;

/** No two changefeeds of one name share an epoch, so nothing of a removed one is taken for its successor's. */
const EPOCHS_PER_GENERATION = 1_000_000;

/**
 * Decides when a changefeed starts, stops, resumes, is updated, finishes or loses its history to GC. Each decision is a status for the
 * owner to save. What errors do to the state is in `retries.ts`.
 */
export class Lifecycle {
  private firstSeenUs = new Map<ChangefeedId, number>();
  private wanted = new Map<ChangefeedId, SetChangefeed>();
  private updates = new Map<ChangefeedId, UpdateChangefeed['change']>();

  constructor(
    private readonly clock: PdClock,
    private readonly gc: GcManager,
    private readonly retries: Retries,
  ) {}

  /** Carried out at the next tick at which the changefeed is in another state. */
  setChangefeed(order: SetChangefeed): void {
    this.wanted.set(order.changefeed, order);
  }

  updateChangefeed({ changefeed, change }: UpdateChangefeed): void {
    this.updates.set(changefeed, { ...this.updates.get(changefeed), ...change });
  }

  /** The first status of a changefeed; null while it waits for PD. */
  first(spec: ChangefeedSpec, context: CaptureContext): StatusWrite | null {
    // The order may have been meant for its predecessor. One that is meant for this changefeed comes again.
    if (this.wanted.get(spec.id)?.to === 'removed') this.wanted.delete(spec.id);
    const seenUs = this.firstSeenUs.get(spec.id) ?? context.ctx.monotonicUs();
    this.firstSeenUs.set(spec.id, seenUs);
    // 'now' needs a TSO asked for after the changefeed existed; the beginning only the proof that PD answers.
    if (spec.startTs === 'now' && !this.clock.isNewerThan(seenUs)) return null;
    if (this.clock.now === TS_ZERO) return null;
    const { start, answered, lost } = this.gc.ensure(spec.id, 'creating', this.startOf(spec), context);
    if (!answered) return null;
    const state = lost === null ? 'normal' : 'failed';
    const epoch = (spec.generation ?? 0) * EPOCHS_PER_GENERATION + 1;
    return { status: { checkpoint: start, resolved: start, state, epoch }, reason: lost ?? ['feed.created'] };
  }

  /** The most urgent change that is due; null for none. An order is used up by it, so ask only when it can be saved. */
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

  /** What the console asked for. A stop gives the changefeed a new epoch, so that its processors end. */
  ordered({ id, status }: StoredStatus, reached: Position, context: CaptureContext): StatusWrite | null {
    const order = this.wanted.get(id);
    if (order === undefined) return null;
    const { to } = order;
    if (to === 'normal' && !isRunning(status.state)) return this.resumed(order, status, reached, context);
    this.wanted.delete(id);
    if (to === status.state || to === 'normal') return null;
    return {
      status: { ...reached, state: to, epoch: status.epoch + 1 },
      reason: ['feed.set-by-operator', to],
    };
  }

  forget(changefeed: ChangefeedId): void {
    for (const map of [this.firstSeenUs, this.wanted, this.updates]) map.delete(changefeed);
  }

  clone(clock: PdClock, gc: GcManager, retries: Retries): Lifecycle {
    const copy = new Lifecycle(clock, gc, retries);
    copy.firstSeenUs = new Map(this.firstSeenUs);
    copy.wanted = new Map(this.wanted);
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
    this.wanted.delete(changefeed);
    this.retries.forget(changefeed);
    const state = lost === null ? 'normal' : 'failed';
    const moved =
      checkpoint === undefined || lost !== null
        ? {}
        : ({ checkpoint: start, resolved: start, barrier: undefined, overwritten: true } as const);
    return {
      status: { ...status, state, resumable: undefined, ...moved },
      reason: lost ?? ['feed.resumed-by-operator'],
    };
  }

  /** Its processors end with the old epoch, and the next ones begin at the checkpoint with what it is now. */
  private updated(spec: ChangefeedSpec, status: ChangefeedStatus, reached: Position): StatusWrite | null {
    const change = this.updates.get(spec.id);
    if (change === undefined) return null;
    this.updates.delete(spec.id);
    // The operator repeats an order until etcd shows it.
    if (isNoOpChange(spec, change)) return null;
    // A barrier beyond the checkpoint says nothing of the tables that a new filter adds.
    const isStale = change.filter !== undefined && reached.barrier !== reached.checkpoint;
    return {
      status: { ...status, ...reached, ...(isStale ? { barrier: undefined } : {}), epoch: status.epoch + 1 },
      reason: ['feed.updated'],
      info: { ...spec, ...change },
    };
  }

  /** What it would need to go on from its checkpoint may be collected: it cannot recover. */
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

/** One that has lost its history to GC cannot go on anyway, and one that has finished needs nothing (tiflow: NeedBlockGC). */
function needsHistory({ state, resumable }: ChangefeedStatus): boolean {
  return state === 'failed' ? resumable === true : state !== 'finished';
}

export function checkpointsToKeep(mirror: Mirror): readonly Ts[] {
  return mirror.changefeeds().flatMap(({ id }) => {
    const status = mirror.status(id)?.status;
    return status !== undefined && needsHistory(status) ? [status.checkpoint] : [];
  });
}
