import { samePlain } from '../../base/same.ts';
import type { Frame } from '../../model/frame.ts';
import type { EntityRef } from '../../model/inspection.ts';
import type { StoreId } from '../../model/ids.ts';
import { regionOf, storeOf } from '../base/refs.ts';
import { say } from '../strings/index.ts';
import type { Action } from '../../model/command.ts';
import type { ReadyOffer } from './offer.ts';
import { isReady } from './offer.ts';
import { regionOffers } from './region-offers.ts';

/** A store that a replica can be carried to. */
export interface Drop {
  readonly store: StoreId;
  /** What letting go there would do; the person chooses when there is more than one. */
  readonly offers: readonly ReadyOffer[];
  /** '' when something can be done there, else why not. */
  readonly impossible: string;
}

/**
 * Where the replica `ref` can be carried: a leader hands leadership to a store that has a replica; to a store without one
 * the replica moves, or another one is added. `judged` are these offers with the engine's verdicts, once it has answered.
 */
export function dropsFor(
  frame: Frame,
  ref: EntityRef,
  judged: readonly ReadyOffer[] | null = null,
): readonly Drop[] {
  const from = storeOf(ref);
  const region = frame.regions.find((row) => row.id === regionOf(ref) && row.cluster === 'upstream');
  if (region === undefined || from === null) return [];
  const { id } = region;
  const all = judged ?? regionOffers(frame, region).filter(isReady);
  return frame.stores
    .filter((row) => row.cluster === region.cluster && row.id !== from)
    .map(({ id: store }) => {
      const transfer: readonly Action[] =
        region.leader === from ? [{ do: 'transferLeader', region: id, store }] : [];
      const wanted: readonly Action[] = region.stores.includes(store)
        ? transfer
        : [
            { do: 'movePeer', region: id, from, to: store },
            { do: 'addPeer', region: id, store },
          ];
      const offers = wanted.flatMap((action) => all.filter((offer) => samePlain(offer.action, action)));
      const possible = offers.filter((offer) => offer.impossible === '');
      const why = offers[0]?.impossible ?? say.drag.hasReplica;
      return { store, offers: possible, impossible: possible.length > 0 ? '' : why };
    });
}
