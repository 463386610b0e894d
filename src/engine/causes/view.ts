import { waitNeedsUserAction } from '../../model/cause.ts';
import type { Cause } from '../../model/cause.ts';
import type { SimTime } from '../../model/time.ts';
import type { DeliveryReason } from '../../model/words/outcome.ts';
import type { ViewHoldReason } from '../../model/words/streaming.ts';
import type { ViewPosition } from '../streaming/index.ts';
import { serverObstacle } from './awaited.ts';
import { findCdcOwnerOrObstacle } from './captures.ts';
import { changefeedObstacle } from './changefeed.ts';
import {
  causeOfObstacle,
  withExpectedRecovery,
  createObstacle,
  worstObstacle,
  blocksAllProgress,
  prependCauseLink,
  routineWorkObstacle,
} from './wait-obstacle.ts';
import type { MaybeObstacle } from './wait-obstacle.ts';
import { roundTripObstacle, diskObstacle, linkObstacle, processObstacle } from './obstacles.ts';
import type { CauseSearchContext } from './search-context.ts';

/**
 * Returns why a materialized view is late; null if it is not. `engine/streaming/` follows the barriers from view to view, and this function
 * continues from the last link of that chain.
 */
export function viewLagCause(view: ViewPosition, ctx: CauseSearchContext): Cause | null {
  const chain = view.heldBy();
  const last = chain.at(-1);
  if (last === undefined) return null;
  const obstacle = untilMoved(ofLastLink(last, view, ctx), view, ctx);
  const links = last[0] === 'late.down' || last[0] === 'late.paused' ? chain.slice(0, -1) : chain;
  const definedAt = ctx.run.watch.positions.viewsDefinedAt.get(view.path) ?? 0;
  const cause = causeOfObstacle(obstacle, view.ageUs === null ? definedAt : ctx.world.now - view.ageUs);
  return { ...cause, chain: [...links, ...cause.chain] };
}

/** Returns what delays a materialized view's next commit, even if the view is not late yet. */
export function viewObstacle(view: ViewPosition, ctx: CauseSearchContext): MaybeObstacle {
  return untilMoved(ofLastLink(view.heldBy().at(-1) ?? ['late.next'], view, ctx), view, ctx);
}

/**
 * If the obstacle is a compute node that the meta node cannot hear, marks it as ending by a timeout. The meta node then drops that node,
 * and moves its views if it can reach another.
 */
function untilMoved(
  found: MaybeObstacle,
  { servers: { meta }, nodes, expiries }: ViewPosition,
  ctx: CauseSearchContext,
): MaybeObstacle {
  const silentProcess = found?.who.find(
    (id) => nodes.includes(id) && blocksAllProgress(processObstacle(id, ctx) ?? linkObstacle(id, meta, ctx)),
  );
  if (
    found === null ||
    silentProcess === undefined ||
    !waitNeedsUserAction(found) ||
    processObstacle(meta, ctx) !== null
  )
    return found;
  const members = expiries();
  const hasCandidate = [...members.keys()].some(
    (node) => !blocksAllProgress(roundTripObstacle(meta, node, ctx)),
  );
  return hasCandidate ? withExpectedRecovery('timeout', found, members.get(silentProcess) ?? null) : found;
}

/** The cause for a view that will get no more data until an operator changes the view or its changefeed. */
export function stoppedViewCause(reason: DeliveryReason, since: SimTime): Cause {
  return causeOfObstacle(createObstacle(['cause.view-stopped', reason], [], { end: 'change' }), since);
}

function ofLastLink(last: ViewHoldReason, view: ViewPosition, ctx: CauseSearchContext): MaybeObstacle {
  const { meta, storage } = view.servers;
  const orPath = (obstacle: MaybeObstacle) => worstObstacle(ofPath(view, ctx), obstacle);
  switch (last[0]) {
    case 'late.down':
    case 'late.paused':
      return processObstacle(last[1], ctx);
    case 'late.storage':
      return worstObstacle(
        serverObstacle(last[1], storage, ctx),
        orPath(routineWorkObstacle(['cause.view-checkpoint'], [storage])),
      );
    case 'late.commit':
      return worstObstacle(diskObstacle(meta, ctx), routineWorkObstacle(['cause.view-checkpoint'], [meta]));
    case 'late.commit-backlog':
      return worstObstacle(
        diskObstacle(meta, ctx),
        createObstacle(['cause.commits-slow', meta], [meta], { end: 'change' }),
      );
    case 'late.network':
      return orPath(roundTripObstacle(meta, last[1], ctx));
    case 'late.busy':
      return createObstacle(['cause.view-slow', last[1], last[2]], [last[2]]);
    case 'late.restart':
      return orPath(
        createObstacle(['cause.view-restarting', last[1], last[2]], [meta], {
          since: ctx.world.now - last[3],
        }),
      );
    case 'late.feed':
      return worstObstacle(routineWorkObstacle(['cause.view-checkpoint'], [meta]), ofSource(view, ctx));
    case 'late.next':
      return orPath(routineWorkObstacle(['cause.view-checkpoint'], [meta]));
    case 'late.never':
      return createObstacle(['cause.view-slow', last[1], view.process], [view.process], { end: 'change' });
    case 'late.snapshot':
    case 'late.topic':
    case 'late.log':
      return orPath(createObstacle(['cause.view-backfill', last[1]], [view.process]));
    default:
      return null;
  }
}

/**
 * Returns what delays a view's barrier, which goes from meta through the nodes of the view's graph to storage; its commit then goes to the
 * frontend.
 */
function ofPath(
  { servers: { meta, frontend, storage }, channels }: ViewPosition,
  ctx: CauseSearchContext,
): MaybeObstacle {
  const links = channels().flatMap(([from, to]) => [
    roundTripObstacle(meta, to, ctx),
    roundTripObstacle(to, from, ctx),
    serverObstacle(to, storage, ctx),
  ]);
  return worstObstacle(...links, diskObstacle(meta, ctx), roundTripObstacle(meta, frontend, ctx));
}

/** Returns what delays a view's watermarks, which go from the changefeed's owner through the broker to the nodes that read the topic. */
function ofSource(view: ViewPosition, ctx: CauseSearchContext): MaybeObstacle {
  const {
    changefeed,
    servers: { broker },
  } = view;
  if (ctx.run.schedule.lost) return createObstacle(['cause.disaster'], [], { end: 'recovery' });
  const { owner } = findCdcOwnerOrObstacle(changefeed, ctx);
  const sendObstacle = worstObstacle(
    changefeedObstacle(changefeed, ctx),
    owner === null ? null : serverObstacle(owner, broker, ctx),
  );
  return worstObstacle(prependCauseLink(['via.changefeed', changefeed], sendObstacle), ofPath(view, ctx));
}
