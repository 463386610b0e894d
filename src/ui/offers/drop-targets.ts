import { isDeepEqual } from '../../base/deep-equal.ts';
import type { Frame } from '../../model/frame.ts';
import type { EntityRef } from '../../model/inspection.ts';
import type { StoreId } from '../../model/ids.ts';
import { regionOfRef, storeOfRef } from '../base/refs.ts';
import { say } from '../strings/index.ts';
import type { Action } from '../../model/command.ts';
import type { OfferedOneClickAction } from './offer.ts';
import { isOneClickAction } from './offer.ts';
import { offeredRegionActions } from './region-offers.ts';

/** A store onto which a replica can be dragged. */
export interface DropTarget {
  readonly store: StoreId;
  /** The actions that dropping on this store can run; the user chooses if there is more than one. */
  readonly offers: readonly OfferedOneClickAction[];
  /** Why nothing can be dropped on this store; '' if a drop is possible. */
  readonly impossible: string;
}

/**
 * Returns the stores onto which the replica `ref` can be dragged. On a store with a replica, a leader transfers leadership; on a store
 * without one, the replica moves or another is added. `judged` are the same actions with the engine's reasons for refusing any, once it has
 * answered.
 */
export function dropTargetsFor(
  frame: Frame,
  ref: EntityRef,
  judged: readonly OfferedOneClickAction[] | null = null,
): readonly DropTarget[] {
  const from = storeOfRef(ref);
  const region = frame.regions.find((row) => row.id === regionOfRef(ref) && row.cluster === 'upstream');
  if (region === undefined || from === null) return [];
  const { id } = region;
  const regionOffers = judged ?? offeredRegionActions(frame, region).filter(isOneClickAction);
  return frame.stores
    .filter((row) => row.cluster === region.cluster && row.id !== from)
    .map(({ id: store }) => {
      const transferActions: readonly Action[] =
        region.leader === from ? [{ do: 'transferLeader', region: id, store }] : [];
      const dropActions: readonly Action[] = region.stores.includes(store)
        ? transferActions
        : [
            { do: 'movePeer', region: id, from, to: store },
            { do: 'addPeer', region: id, store },
          ];
      const offers = dropActions.flatMap((action) =>
        regionOffers.filter((offer) => isDeepEqual(offer.action, action)),
      );
      const possible = offers.filter((offer) => offer.impossible === '');
      const refusalReason = offers[0]?.impossible ?? say.drag.hasReplica;
      return { store, offers: possible, impossible: possible.length > 0 ? '' : refusalReason };
    });
}
