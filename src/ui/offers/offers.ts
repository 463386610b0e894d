import type { ActionKind } from '../../model/command.ts';
import type { Frame } from '../../model/frame.ts';
import type { EntityRef } from '../../model/inspection.ts';
import { messageOfRef, processOfRef, refTo, regionOfRef, storeOfRef } from '../base/refs.ts';
import { faultOffers } from './fault-offers.ts';
import { loadOffers } from './load-offers.ts';
import { messageOffers } from './message-offers.ts';
import { isOneClickAction } from './offer.ts';
import type { Offer, ReadyOffer } from './offer.ts';
import { processOffers } from './process-offers.ts';
import { regionOffers } from './region-offers.ts';
import { storeOffers } from './store-offers.ts';
import { tableOffers } from './table-offers.ts';
import { zoneOffers } from './zone-offers.ts';
import { readerOffers } from './reader-offers.ts';
import { txnOffers } from './txn-offers.ts';

/** Returns every action offered in this frame, except actions on messages. */
export function allOffers(frame: Frame): readonly Offer[] {
  return [
    ...loadOffers(frame),
    ...frame.regions.flatMap((region) => regionOffers(frame, region)),
    ...readerOffers(frame),
    ...zoneOffers(frame),
    ...processOffers(frame),
    ...storeOffers(frame),
    ...faultOffers(frame),
    ...tableOffers(frame),
    ...txnOffers(frame),
  ];
}

/** Returns the menu actions for one entity. A peer has the actions of its Region, then those of its store's process. */
export function offersFor(frame: Frame, ref: EntityRef, all = allOffers(frame)): readonly Offer[] {
  // There are too many messages for `allOffers`, so a message's menu actions are built on request.
  if (messageOfRef(ref) !== null) return messageOffers(frame, ref);
  const wanted = new Set<EntityRef>([ref]);
  const region = regionOfRef(ref);
  if (region !== null) wanted.add(refTo.region(region));
  const store = storeOfRef(ref);
  const process =
    store !== null ? frame.stores.find((row) => row.id === store)?.process : processOfRef(ref, frame);
  if (process !== undefined && process !== null) wanted.add(refTo.process(process));
  return all.filter((offer) => offer.about.some((about) => wanted.has(about)));
}

/** Returns the one-click menu actions of the given kind for the entity `ref`. */
export function readyOffersOfKind(frame: Frame, ref: EntityRef, kind: ActionKind): readonly ReadyOffer[] {
  return offersFor(frame, ref)
    .filter(isOneClickAction)
    .filter(({ action }) => action.do === kind);
}

/** Returns the menu actions that cut a network link. */
export function cutLinkOffers(frame: Frame, link: EntityRef): readonly ReadyOffer[] {
  return readyOffersOfKind(frame, link, 'fault').filter(
    ({ action }) => action.do === 'fault' && action.fault === 'cut-link',
  );
}
