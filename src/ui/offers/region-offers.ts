import { rangesTouch } from '../../model/region.ts';
import type { Action } from '../../model/command.ts';
import type { Frame, RegionRow } from '../../model/frame.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import { refTo } from '../base/refs.ts';
import { say } from '../strings/index.ts';
import { askingOffer, offer } from './offer.ts';
import type { Offer } from './offer.ts';

export function regionOffers(frame: Frame, region: RegionRow): readonly Offer[] {
  if (region.cluster !== 'upstream') return [];
  const { id, stores, leader } = region;
  const { why, ...words } = say.offers;
  const about = [refTo.region(id)];
  const noLeader = leader === 0 ? why.noLeader : '';
  const toRegion = (action: Action, text: string, refusal = noLeader) =>
    offer('regions', action, text, refusal, about);
  const toPeer = (store: StoreId, action: Action, text: string, refusal: string) =>
    offer('regions', action, text, refusal, [...about, refTo.peer(id, store)]);
  const whyNotOn = (store: StoreId): string =>
    noLeader || (frame.stores.some((row) => row.id === store && row.health === 'up') ? '' : why.storeDown);
  const merge = (side: 'left' | 'right', text: typeof words.mergeLeft) => {
    const target = neighbour(frame, region, side);
    return target === null ? [] : [toRegion({ do: 'mergeRegion', region: id, target }, text(id, target))];
  };
  const free = frame.stores
    .filter((row) => row.cluster === 'upstream' && !stores.includes(row.id))
    .map((row) => row.id);
  const last = stores.length === 1 ? why.lastPeer : noLeader;
  return [
    toRegion({ do: 'splitRegion', region: id }, words.splitMiddle(id)),
    askingOffer('regions', { do: 'splitRegion', region: id }, 'key', words.splitAt(id), noLeader, about),
    ...merge('right', words.mergeRight),
    ...merge('left', words.mergeLeft),
    ...stores.map((store) => {
      const refusal = store === leader ? why.leads : whyNotOn(store);
      return toPeer(store, { do: 'transferLeader', region: id, store }, words.transfer(id, store), refusal);
    }),
    ...free.map((store) =>
      toRegion({ do: 'addPeer', region: id, store }, words.addPeer(id, store), whyNotOn(store)),
    ),
    ...stores.flatMap((from) => [
      ...free.map((to) =>
        toPeer(from, { do: 'movePeer', region: id, from, to }, words.movePeer(id, from, to), whyNotOn(to)),
      ),
      toPeer(from, { do: 'removePeer', region: id, store: from }, words.removePeer(id, from), last),
    ]),
  ];
}

function neighbour(frame: Frame, region: RegionRow, side: 'left' | 'right'): RegionId | null {
  const other = frame.regions.find(
    (row) =>
      row.cluster === region.cluster &&
      row.id !== region.id &&
      (side === 'right' ? rangesTouch(region, row) : rangesTouch(row, region)),
  );
  return other?.id ?? null;
}
