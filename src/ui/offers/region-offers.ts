import { rangesTouch } from '../../model/region.ts';
import type { Action } from '../../model/command.ts';
import type { Frame, RegionRow } from '../../model/frame.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import { refTo } from '../base/refs.ts';
import { say } from '../strings/index.ts';
import { offerFormAction, offerOneClickAction } from './offer.ts';
import type { OfferedMenuAction } from './offer.ts';

export function offeredRegionActions(frame: Frame, region: RegionRow): readonly OfferedMenuAction[] {
  if (region.cluster !== 'upstream') return [];
  const { id, stores } = region;
  const words = say.offers;
  const targetRefs = [refTo.region(id)];
  const toRegion = (action: Action, text: string) => offerOneClickAction('regions', action, text, targetRefs);
  const toPeer = (store: StoreId, action: Action, text: string) =>
    offerOneClickAction('regions', action, text, [...targetRefs, refTo.peer(id, store)]);
  const merge = (side: 'left' | 'right', text: typeof words.mergeLeft) => {
    const target = neighbour(frame, region, side);
    return target === null ? [] : [toRegion({ do: 'mergeRegion', region: id, target }, text(id, target))];
  };
  const freeStores = frame.stores
    .filter((row) => row.cluster === 'upstream' && !stores.includes(row.id))
    .map((row) => row.id);
  const split = { do: 'splitRegion', region: id } as const;
  return [
    toRegion(split, words.splitMiddle(id)),
    offerFormAction('regions', split, 'key', words.splitAt(id), targetRefs, split),
    ...merge('right', words.mergeRight),
    ...merge('left', words.mergeLeft),
    ...stores.map((store) =>
      toPeer(store, { do: 'transferLeader', region: id, store }, words.transfer(id, store)),
    ),
    ...freeStores.map((store) => toRegion({ do: 'addPeer', region: id, store }, words.addPeer(id, store))),
    ...stores.flatMap((from) => [
      ...freeStores.map((to) =>
        toPeer(from, { do: 'movePeer', region: id, from, to }, words.movePeer(id, from, to)),
      ),
      toPeer(from, { do: 'removePeer', region: id, store: from }, words.removePeer(id, from)),
    ]),
  ];
}

function neighbour(frame: Frame, region: RegionRow, side: 'left' | 'right'): RegionId | null {
  const otherRegion = frame.regions.find(
    (row) =>
      row.cluster === region.cluster &&
      row.id !== region.id &&
      (side === 'right' ? rangesTouch(region, row) : rangesTouch(row, region)),
  );
  return otherRegion?.id ?? null;
}
