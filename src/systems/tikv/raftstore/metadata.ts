import { isVoter } from '../../../model/region.ts';
import type { RegionChange } from '../../../model/trace.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { Peer } from './peer.ts';
import type { Store } from './state.ts';

/** Traces this store's current view of a Region. */
export function traceRegion(
  s: Store,
  peer: Peer,
  reason: RegionChange,
  index: number,
  ctx: ActorContext,
): void {
  const { region } = peer;
  const hasFailed = region.peers.some(({ storeId }) => s.failedStores.includes(storeId));
  const voters = region.peers.filter(isVoter).map((p) => p.storeId);
  const hasManyLearners = 2 * (Math.floor(voters.length / 2) + 1) < region.peers.length;
  ctx.trace({
    kind: 'region.updated',
    region: region.id,
    store: s.storeId,
    cluster: s.options.cluster,
    reason,
    startKey: region.startKey,
    endKey: region.endKey,
    confVer: region.epoch.confVer,
    version: region.epoch.version,
    stores: region.peers.map((p) => p.storeId),
    ...(hasFailed || hasManyLearners ? { voters } : {}),
    index,
  });
}

/** Reports an applied change of a Region, first to the trace and then to the observers. */
export function announceRegion(
  s: Store,
  peer: Peer,
  reason: RegionChange,
  index: number,
  ctx: ActorContext,
): void {
  traceRegion(s, peer, reason, index, ctx);
  for (const observer of s.observers) observer.onRegionChanged(peer.region, reason, ctx);
}

/** Traces a new peer's initial log position as an applied snapshot, because its log and state machine start after that position. */
export function traceInitialState(s: Store, peer: Peer, ctx: ActorContext): void {
  ctx.trace({
    kind: 'raft.snapshot-applied',
    region: peer.region.id,
    store: s.storeId,
    index: peer.appliedIndex,
    term: peer.appliedTerm,
  });
}

/** Traces the election of a forced leader. Its log, without the empty entry of its new term, becomes the Region's history. */
export function traceForced(s: Store, { region, raft }: Peer, ctx: ActorContext): void {
  const { term, committed } = raft;
  const terms: number[] = [];
  for (let index = committed + 1; index < raft.lastIndex; index++) terms.push(raft.termAt(index));
  ctx.trace({ kind: 'raft.forced', region: region.id, store: s.storeId, term, committed, terms });
}
