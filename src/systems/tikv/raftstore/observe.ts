import type { Region } from '../../../model/region.ts';
import type { RegionChange } from '../../../model/trace.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { Peer } from './peer.ts';
import type { Store } from './state.ts';

/** Reports an admin command to the observers, in log order with the writes around it. */
export function observeAdmin(
  s: Store,
  peer: Peer,
  change: RegionChange,
  index: number,
  regions: readonly Region[],
  ctx: ActorContext,
): void {
  if (peer.observeId === 0) return;
  for (const observer of s.observers) {
    observer.onApplied(peer.region.id, peer.observeId, [{ type: 'admin', index, change, regions }], ctx);
  }
}
