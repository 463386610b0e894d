import type { ChangefeedId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { CreateChangefeed, SetChangefeed, UpdateChangefeed } from '../../systems/ticdc/msg.ts';
import { captureActor, captures, liveCapture } from '../servers/captures.ts';
import type { Stage } from './handler.ts';

/**
 * `cdc cli changefeed remove` returns when the changefeed is gone, so the operator's next command for that name comes only then.
 *
 *     remove ──▶ ask the owner, again after a failover ──no running capture knows it──▶ the orders that have waited
 */
export interface Removal {
  readonly changefeed: ChangefeedId;
  /** When the operator looks next. */
  readonly nextAt: SimTime;
  readonly order: SetChangefeed;
  readonly waiting: readonly ChangefeedOrder[];
}

type ChangefeedOrder = CreateChangefeed | SetChangefeed | UpdateChangefeed;

const LOOK_EVERY_US = 100 * US_PER_MS;

/** Sends an order to the captures, or queues it behind a removal of the same name. */
export function orderChangefeed(order: ChangefeedOrder, { world, standing, progress }: Stage): void {
  const creates = order.kind === 'ticdc.create-changefeed';
  const changefeed = creates ? order.spec.id : order.changefeed;
  if (standing.removals.some((each) => each.changefeed === changefeed)) {
    standing.removals = standing.removals.map((each) =>
      each.changefeed === changefeed ? { ...each, waiting: [...each.waiting, order] } : each,
    );
    progress.expectChangefeed(successorOf(changefeed));
    return;
  }
  if (creates) progress.expectChangefeed(changefeed);
  if (order.kind === 'ticdc.set-changefeed' && order.to === 'removed') {
    const nextAt = world.now + LOOK_EVERY_US;
    standing.removals = [...standing.removals, { changefeed, nextAt, order, waiting: [] }];
    progress.expectRemoval(changefeed);
  }
  const capture = liveCapture(world, creates ? undefined : changefeed);
  if (capture !== null) world.inject(capture.id, order);
}

/** The operator looks whether the changefeed is gone. */
export function followRemoval(removal: Removal, on: Stage): void {
  const { world, standing, progress } = on;
  const { changefeed, order, waiting } = removal;
  const running = captures(world, changefeed).filter(({ health }) => health === 'up');
  const owners = running.filter((process) => captureActor(process).isOwner);
  standing.removals = standing.removals.filter((each) => each !== removal);
  if (owners.length === 0 || running.some((process) => captureActor(process).knows(changefeed))) {
    for (const owner of owners)
      if (captureActor(owner).changefeed(changefeed) !== null) world.inject(owner.id, order);
    standing.removals = [...standing.removals, { ...removal, nextAt: world.now + LOOK_EVERY_US }];
    return;
  }
  // No owner has reported the removal if the changefeed never existed, or if its owner died just then.
  if (progress.expectsRemoval(changefeed)) {
    const reason = ['feed.set-by-operator', 'removed'] as const;
    world.trace('', { kind: 'changefeed.state-changed', changefeed, state: 'removed', reason });
  }
  progress.forgetChangefeed(successorOf(changefeed));
  for (const each of waiting) orderChangefeed(each, on);
}

/** A name without a checkpoint: it keeps the run from draining while orders wait. */
function successorOf(changefeed: ChangefeedId): ChangefeedId {
  return `next/${changefeed}`;
}
