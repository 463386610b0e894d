import type { ActionKind } from '../../model/command.ts';
import type { Frame } from '../../model/frame.ts';
import type { EntityRef } from '../../model/inspection.ts';
import { messageOfRef, processOfRef, refTo, regionOfRef, storeOfRef } from '../base/refs.ts';
import { offeredFaultActions } from './fault-offers.ts';
import { offeredExtraLoadActions, offeredLoadChanges } from './load-offers.ts';
import { offeredMessageActions } from './message-offers.ts';
import { isOneClickAction } from './offer.ts';
import type { OfferedMenuAction, OfferedOneClickAction } from './offer.ts';
import { offeredProcessActions } from './process-offers.ts';
import { offeredReadClientActions } from './reader-offers.ts';
import { offeredRegionActions } from './region-offers.ts';
import { offeredStoreActions } from './store-offers.ts';
import { offeredTableActions } from './table-offers.ts';
import { offeredTxnActions } from './txn-offers.ts';
import { offeredZoneActions } from './zone-offers.ts';

/** Returns every action offered in this frame, except actions on messages. */
export function allOfferedActions(frame: Frame): readonly OfferedMenuAction[] {
  return [
    ...offeredExtraLoadActions(frame),
    ...frame.regions.flatMap((region) => offeredRegionActions(frame, region)),
    ...offeredReadClientActions(frame),
    ...offeredZoneActions(frame),
    ...offeredProcessActions(frame),
    ...offeredLoadChanges(frame),
    ...offeredStoreActions(frame),
    ...offeredFaultActions(frame),
    ...offeredTableActions(frame),
    ...offeredTxnActions(frame),
  ];
}

/** Returns the menu actions for one entity. A peer has the actions of its Region, then those of its store's process. */
export function offeredActionsFor(
  frame: Frame,
  ref: EntityRef,
  all = allOfferedActions(frame),
): readonly OfferedMenuAction[] {
  // There are too many messages for `allOfferedActions`, so a message's menu actions are built on request.
  if (messageOfRef(ref) !== null) return offeredMessageActions(frame, ref);
  const relatedRefs = new Set<EntityRef>([ref]);
  const region = regionOfRef(ref);
  if (region !== null) relatedRefs.add(refTo.region(region));
  const store = storeOfRef(ref);
  const process =
    store !== null ? frame.stores.find((row) => row.id === store)?.process : processOfRef(ref, frame);
  if (process !== undefined && process !== null) relatedRefs.add(refTo.process(process));
  return all.filter((offer) => offer.about.some((about) => relatedRefs.has(about)));
}

/** Returns the one-click menu actions of the given kind for the entity `ref`. */
export function oneClickActionsOfKind(
  frame: Frame,
  ref: EntityRef,
  kind: ActionKind,
): readonly OfferedOneClickAction[] {
  return offeredActionsFor(frame, ref)
    .filter(isOneClickAction)
    .filter(({ action }) => action.do === kind);
}

/** Returns the menu actions that cut a network link. */
export function offeredCutLinkActions(frame: Frame, link: EntityRef): readonly OfferedOneClickAction[] {
  return oneClickActionsOfKind(frame, link, 'fault').filter(
    ({ action }) => action.do === 'fault' && action.fault === 'cut-link',
  );
}
