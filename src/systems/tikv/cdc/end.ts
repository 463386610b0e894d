import type { RegionId } from '../../../model/ids.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { CdcError } from '../msg.ts';
import type { Delegate, Downstream } from './delegate.ts';
import { sendError } from './event-feed.ts';
import type { CdcState } from './state.ts';

/** Functions that end CDC subscriptions. */

export function endDownstream(
  c: CdcState,
  delegate: Delegate,
  downstream: Downstream,
  error: CdcError,
  ctx: ActorContext,
): void {
  ctx.sometimes('cdc.region-changed-before-snapshot', true, delegate.region);
  drop(c, delegate.region, (d) => d.key === downstream.key);
  sendError(c, downstream.stream, delegate.region, downstream.requestId, error, ctx);
}

/** Ends all subscriptions of a Region. Every subscriber gets the error, and nothing after it (R-NO-EVENT-AFTER-ERROR). */
export function endRegion(
  c: CdcState,
  region: RegionId,
  observeId: number,
  error: CdcError,
  ctx: ActorContext,
): void {
  const delegate = c.delegates.get(region);
  if (delegate === undefined || delegate.observeId !== observeId) return;
  ctx.sometimes('cdc.congested', error.type === 'Congested', region);
  ctx.sometimes(
    'cdc.region-changed-with-locks',
    error.type !== 'Congested' && delegate.locks.oldest() !== null,
    region,
  );
  for (const downstream of delegate.downstreams) {
    sendError(c, downstream.stream, region, downstream.requestId, error, ctx);
  }
  drop(c, region, () => true);
}

/** Removes the matching subscriptions without sending an error, because the subscriber itself has deregistered or disconnected. */
export function unsubscribe(
  c: CdcState,
  region: RegionId,
  matching: (downstream: Downstream) => boolean,
  ctx: ActorContext,
): void {
  for (const { requestId } of c.delegates.get(region)?.downstreams.filter(matching) ?? []) {
    ctx.trace({ kind: 'cdc.unsubscribed', store: c.s.storeId, region, requestId });
  }
  drop(c, region, matching);
}

/**
 * Removes the matching subscriptions, and stops observing the Region if none remain. With the rule R-KEEP-OBSERVING off, removing
 * a subscription before its scan has ended also stops the observation for the others (tikv#12262).
 */
function drop(c: CdcState, region: RegionId, matching: (downstream: Downstream) => boolean): void {
  const delegate = c.delegates.get(region);
  if (delegate === undefined) return;
  const endingDownstreams = delegate.downstreams.filter(matching);
  if (endingDownstreams.length === 0) return;
  delegate.downstreams = delegate.downstreams.filter((d) => !endingDownstreams.includes(d));
  const last = delegate.downstreams.length === 0;
  if (last) c.delegates.delete(region);
  const hasUnreadyLeaver = endingDownstreams.some((d) => d.state !== 'normal');
  if (!last && (c.rules.keepObserving || !hasUnreadyLeaver)) return;
  delegate.observing = false;
  const peer = c.s.peers.get(region);
  if (peer !== undefined && peer.observeId === delegate.observeId) peer.observeId = 0;
}
