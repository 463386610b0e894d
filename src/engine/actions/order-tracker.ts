import type { ActionStatement } from '../../model/actions/index.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceEvent } from '../../model/trace.ts';
import type { CancelStatement } from '../../model/words/operators.ts';
import type { ActionPreconditionState, ActionContext } from './handler.ts';
import type { AdminOrderStatus } from './plan.ts';
import { planOfAdminOrder } from './plans.ts';
import type { AdminOrder } from './plans.ts';

/**
 * Who asked for an operator's request (an order), and when. `command` is an index into the document's commands, or null if the run made the
 * request by itself.
 */
export interface AdminOrderOrigin {
  readonly command: number | null;
  readonly at: SimTime;
  readonly says: ActionStatement;
}

export interface PendingAdminOrder {
  readonly order: AdminOrder;
  readonly subject: string | null;
  readonly source: AdminOrderOrigin;
  /** When the request was first sent; null while it waits for an earlier request about the same thing, such as the same changefeed. */
  readonly sentAt: SimTime | null;
  readonly nextAt: SimTime;
  readonly heard: AdminOrderStatus | null;
}

export interface UnfinishedAdminOrder extends AdminOrderOrigin {
  readonly order: AdminOrder;
  readonly state: 'waiting' | 'failed';
  readonly why: CancelStatement;
}

const LOOK_EVERY_US = 100 * US_PER_MS;

/**
 * Tracks each admin request (an order) until it takes effect. A server can lose a request at any step: it may have no owner or leader, die,
 * or fail to save. So this class does what a careful operator would:
 *
 *     wait for earlier orders on the subject ──▶ send ──▶ look ──done──▶ forget it
 *                                                 ▲        ├──fails──▶ the outcome names it
 *                                                 └─waits──┘           (also one that still waits)
 *
 * The lists are replaced, never mutated, so that clones can share them.
 */
export class AdminOrderTracker {
  constructor(
    private openNow: readonly PendingAdminOrder[] = [],
    private failed: readonly UnfinishedAdminOrder[] = [],
  ) {}

  /** The operator's requests that have neither finished nor failed, oldest first. */
  get open(): readonly PendingAdminOrder[] {
    return this.openNow;
  }

  get isBusy(): boolean {
    return this.openNow.some(({ subject }) => subject !== null);
  }

  get nextAt(): SimTime {
    return this.openNow.reduce((next, { nextAt }) => Math.min(next, nextAt), Infinity);
  }

  /** Adds an operator's request, and sends it unless an earlier request with the same `subject` is still open. Call inside `world.external`. */
  give(order: AdminOrder, source: AdminOrderOrigin, ctx: ActionContext): void {
    const { subject = null, replaces = false } = planOfAdminOrder(order);
    const hasSameSubject = (each: PendingAdminOrder) => subject !== null && each.subject === subject;
    if (replaces) this.openNow = this.openNow.filter((each) => !hasSameSubject(each));
    const rivalOrder = this.openNow.find(hasSameSubject);
    const addedOrder: PendingAdminOrder = {
      order,
      subject,
      source,
      sentAt: null,
      nextAt: Infinity,
      heard: null,
    };
    this.openNow = [...this.openNow, addedOrder];
    if (rivalOrder === undefined) this.send(addedOrder, ctx);
    // Check the earlier request about the same subject now, since it may have ended after its last check.
    else this.update(rivalOrder, { nextAt: ctx.world.now });
  }

  /**
   * Passes a trace event to the pending admin requests, and returns true if it ended one. An answer ends only the oldest request that it
   * matches.
   */
  hear(event: TraceEvent, now: SimTime): boolean {
    for (const openOrder of this.openNow) {
      const reportedStatus =
        openOrder.sentAt === null || openOrder.heard !== null
          ? null
          : (planOfAdminOrder(openOrder.order).hear?.(event) ?? null);
      if (reportedStatus === null) continue;
      this.update(openOrder, { heard: reportedStatus, nextAt: now });
      return true;
    }
    return false;
  }

  /** Checks one pending admin request that is due, and resends it or marks it as done or failed. Returns false if none is due. */
  lookAfterNext(ctx: ActionContext): boolean {
    const { world } = ctx;
    const dueOrder = this.openNow.find(({ nextAt }) => nextAt <= world.now);
    if (dueOrder === undefined) return false;
    const { subject, source } = dueOrder;
    const { repeats = false, onDone } = planOfAdminOrder(dueOrder.order);
    const status = statusOf(dueOrder, ctx);
    if (status !== 'done' && 'waits' in status) {
      if (repeats) world.external(() => this.send(dueOrder, ctx));
      else this.update(dueOrder, { nextAt: world.now + LOOK_EVERY_US });
      return true;
    }
    this.openNow = this.openNow.filter((each) => each !== dueOrder);
    if (status !== 'done')
      this.failed = [
        ...this.failed,
        { ...source, order: dueOrder.order, state: 'failed', why: status.fails },
      ];
    else if (onDone !== undefined) world.external(() => onDone(ctx));
    const next = this.openNow.find((each) => each.sentAt === null && each.subject === subject);
    if (next !== undefined) world.external(() => this.send(next, ctx));
    return true;
  }

  /** Returns the operator's requests that failed or still wait. A request queued behind another reports that request's reason. */
  unfinished(state: ActionPreconditionState): UnfinishedAdminOrder[] {
    const unfinishedOrders = this.openNow.flatMap((open): UnfinishedAdminOrder[] => {
      const first = this.openNow.find(({ subject }) => subject === open.subject);
      const status = statusOf(open.sentAt === null ? (first ?? open) : open, state);
      if (status === 'done')
        return open.sentAt === null
          ? [{ ...open.source, order: open.order, state: 'waiting', why: ['no.done-by-owner'] }]
          : [];
      return [
        {
          ...open.source,
          order: open.order,
          state: 'waiting',
          why: 'waits' in status ? status.waits : status.fails,
        },
      ];
    });
    return [...this.failed, ...unfinishedOrders].sort((a, b) => a.at - b.at);
  }

  clone(): AdminOrderTracker {
    return new AdminOrderTracker(this.openNow, this.failed);
  }

  /** Sends an admin request. It is marked as sent first, because a server may answer during the call. */
  private send(open: PendingAdminOrder, ctx: ActionContext): void {
    const { now } = ctx.world;
    this.update(open, { sentAt: open.sentAt ?? now, nextAt: now + LOOK_EVERY_US });
    planOfAdminOrder(open.order).send(ctx, open.sentAt === null);
  }

  private update(open: PendingAdminOrder, change: Partial<PendingAdminOrder>): void {
    this.openNow = this.openNow.map((each) => (each === open ? { ...each, ...change } : each));
  }
}

/**
 * Returns an admin request's status. Success seen in the cluster's state overrides a traced failure: PD may cancel an operator whose last
 * step then succeeds.
 */
function statusOf(
  { order, sentAt, heard }: PendingAdminOrder,
  state: ActionPreconditionState,
): AdminOrderStatus {
  if (heard === 'done') return heard;
  const observedStatus = planOfAdminOrder(order).look(state, state.world.now - (sentAt ?? state.world.now));
  return observedStatus === 'done' ? observedStatus : (heard ?? observedStatus);
}
