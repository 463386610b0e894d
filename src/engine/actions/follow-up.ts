import type { ActionStatement } from '../../model/actions/index.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import type { TraceEvent } from '../../model/trace.ts';
import type { CancelStatement } from '../../model/words/operators.ts';
import type { Situation, Stage } from './handler.ts';
import type { Status } from './plan.ts';
import { planOf } from './plans.ts';
import type { Order } from './plans.ts';

/** Who wanted an order. `command` is its place among the document's commands; null for one that the run gave by itself. */
export interface Giver {
  readonly command: number | null;
  readonly at: SimTime;
  readonly says: ActionStatement;
}

export interface OpenOrder {
  readonly order: Order;
  readonly subject: string | null;
  readonly giver: Giver;
  /** Null while an earlier order on its subject is open. */
  readonly sentAt: SimTime | null;
  readonly nextAt: SimTime;
  readonly heard: Status | null;
}

export interface Unfinished extends Giver {
  readonly order: Order;
  readonly state: 'waiting' | 'failed';
  readonly why: CancelStatement;
}

const LOOK_EVERY_US = 100 * US_PER_MS;

/**
 * A server can lose an order at any step: it has no owner or leader, dies, or cannot save. So the operator does what a careful one would:
 *
 *     wait for earlier orders on the subject ──▶ send ──▶ look ──done──▶ forget it
 *                                                 ▲        ├──fails──▶ the outcome names it
 *                                                 └─waits──┘           (also one that still waits)
 *
 * Its lists are replaced, never changed, so that copies share them.
 */
export class FollowUp {
  constructor(
    private openNow: readonly OpenOrder[] = [],
    private failed: readonly Unfinished[] = [],
  ) {}

  /** In the order in which they were given. */
  get open(): readonly OpenOrder[] {
    return this.openNow;
  }

  get isBusy(): boolean {
    return this.openNow.some(({ subject }) => subject !== null);
  }

  get nextAt(): SimTime {
    return this.openNow.reduce((next, { nextAt }) => Math.min(next, nextAt), Infinity);
  }

  /** Call inside `world.external`. */
  give(order: Order, giver: Giver, on: Stage): void {
    const { subject = null, replaces = false } = planOf(order);
    const isRival = (each: OpenOrder) => subject !== null && each.subject === subject;
    if (replaces) this.openNow = this.openNow.filter((each) => !isRival(each));
    const earlier = this.openNow.find(isRival);
    const added: OpenOrder = { order, subject, giver, sentAt: null, nextAt: Infinity, heard: null };
    this.openNow = [...this.openNow, added];
    if (earlier === undefined) this.send(added, on);
    // It may have ended since the last look.
    else this.update(earlier, { nextAt: on.world.now });
  }

  /** True when the record has ended an order. An answer ends only the oldest order that it fits. */
  hear(event: TraceEvent, now: SimTime): boolean {
    for (const open of this.openNow) {
      const heard =
        open.sentAt === null || open.heard !== null ? null : (planOf(open.order).hear?.(event) ?? null);
      if (heard === null) continue;
      this.update(open, { heard, nextAt: now });
      return true;
    }
    return false;
  }

  /** Looks after one order that is due. False when none is. */
  lookAfterNext(on: Stage): boolean {
    const { world } = on;
    const due = this.openNow.find(({ nextAt }) => nextAt <= world.now);
    if (due === undefined) return false;
    const { subject, giver } = due;
    const { repeats = false, onDone } = planOf(due.order);
    const status = statusOf(due, on);
    if (status !== 'done' && 'waits' in status) {
      if (repeats) world.external(() => this.send(due, on));
      else this.update(due, { nextAt: world.now + LOOK_EVERY_US });
      return true;
    }
    this.openNow = this.openNow.filter((each) => each !== due);
    if (status !== 'done')
      this.failed = [...this.failed, { ...giver, order: due.order, state: 'failed', why: status.fails }];
    else if (onDone !== undefined) world.external(() => onDone(on));
    const next = this.openNow.find((each) => each.sentAt === null && each.subject === subject);
    if (next !== undefined) world.external(() => this.send(next, on));
    return true;
  }

  /** An order that waits for its turn has the reason of the one before it. */
  unfinished(at: Situation): Unfinished[] {
    const waiting = this.openNow.flatMap((open): Unfinished[] => {
      const first = this.openNow.find(({ subject }) => subject === open.subject);
      const status = statusOf(open.sentAt === null ? (first ?? open) : open, at);
      if (status === 'done')
        return open.sentAt === null
          ? [{ ...open.giver, order: open.order, state: 'waiting', why: ['no.done-by-owner'] }]
          : [];
      return [
        {
          ...open.giver,
          order: open.order,
          state: 'waiting',
          why: 'waits' in status ? status.waits : status.fails,
        },
      ];
    });
    return [...this.failed, ...waiting].sort((a, b) => a.at - b.at);
  }

  clone(): FollowUp {
    return new FollowUp(this.openNow, this.failed);
  }

  /** A server may answer while it is being told, so the order must be listening by then. */
  private send(open: OpenOrder, on: Stage): void {
    const { now } = on.world;
    this.update(open, { sentAt: open.sentAt ?? now, nextAt: now + LOOK_EVERY_US });
    planOf(open.order).send(on, open.sentAt === null);
  }

  private update(open: OpenOrder, change: Partial<OpenOrder>): void {
    this.openNow = this.openNow.map((each) => (each === open ? { ...each, ...change } : each));
  }
}

/** What the world shows counts before a failure that was heard: PD may cancel an operator whose last step then succeeds. */
function statusOf({ order, sentAt, heard }: OpenOrder, at: Situation): Status {
  if (heard === 'done') return heard;
  const seen = planOf(order).look(at, at.world.now - (sentAt ?? at.world.now));
  return seen === 'done' ? seen : (heard ?? seen);
}
