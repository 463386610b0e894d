import type { ActorContext } from '../../../sim/actor.ts';
import type { ActorId } from '../msg.ts';
import type { StoredView } from '../version.ts';
import { namesOf } from './state.ts';
import type { Job, MetaState, InFlightBarrier } from './state.ts';

/**
 * Meta's side of unary barrier calls (docs/protocols/streaming.md#stream-or-unary-calls). For each view, a barrier has these stages:
 *
 *     injecting ──its node answers InjectBarrier──▶ injected ──all nodes have answered: BarrierComplete──▶ collecting
 *
 * Only the newest barrier of a view can be in the first two stages.
 */

/** Groups views by compute node. */
export function byNode(views: readonly StoredView[]): [StoredView, ...StoredView[]][] {
  const nodes = new Map<number, [StoredView, ...StoredView[]]>();
  for (const view of views) {
    const viewsOnNode = nodes.get(view.node);
    if (viewsOnNode === undefined) nodes.set(view.node, [view]);
    else viewsOnNode.push(view);
  }
  return [...nodes.values()];
}

/**
 * True if the view's newest barrier is not yet injected on all nodes. The next barrier must wait for that, since separate calls may
 * overtake each other.
 */
export function isInjecting({ pending }: Job): boolean {
  return (pending.at(-1)?.stage ?? 'collecting') !== 'collecting';
}

export function onInjected(meta: MetaState, barrier: number, actors: readonly ActorId[]): void {
  for (const job of meta.jobs.values()) {
    const newestBarrier = job.pending.at(-1);
    if (
      actors.includes(job.actor) &&
      newestBarrier?.barrier === barrier &&
      newestBarrier.stage === 'injecting'
    )
      setStage(job, newestBarrier, 'injected');
  }
}

/** Calls BarrierComplete for each barrier whose injection all of its nodes have acknowledged. */
export function sendBarrierComplete(meta: MetaState, ctx: ActorContext): void {
  for (const { pending } of meta.jobs.values()) {
    const newestBarrier = pending.at(-1);
    if (newestBarrier?.stage !== 'injected') continue;
    const shares = meta.sharesOf(newestBarrier);
    if (shares.some(({ share }) => share.stage === 'injecting')) continue;
    for (const { view, share } of shares) setStage(meta.job(view), share, 'collecting');
    const { epoch } = newestBarrier;
    const views = shares.map(({ view }) => view);
    ctx.trace({ kind: 'stream.inject-answered', stream: meta.stream, views: namesOf(views), epoch });
    for (const nodeViews of byNode(views)) {
      const actors = nodeViews.map((view) => meta.job(view).actor);
      meta.sendToNodeOf(nodeViews[0], { kind: 'stream.barrier-complete', epoch, actors }, ctx);
    }
  }
}

function setStage({ pending }: Job, newest: InFlightBarrier, stage: InFlightBarrier['stage']): void {
  pending[pending.length - 1] = { ...newest, stage };
}
