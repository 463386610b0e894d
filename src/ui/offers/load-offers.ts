import type { Frame } from '../../model/frame.ts';
import type { EntityRef } from '../../model/inspection.ts';
import { isTableKey } from '../../model/key.ts';
import { US_PER_S } from '../../model/time.ts';
import { refTo } from '../base/refs.ts';
import { say } from '../strings/index.ts';
import { offerFormAction, type OfferedMenuAction } from './offer.ts';

/** Returns the actions that put extra load on a Region of raw keys, for the menus of that Region and of the client. */
export function offeredExtraLoadActions({ regions }: Frame): readonly OfferedMenuAction[] {
  const raw = regions.filter(({ cluster, startKey }) => cluster === 'upstream' && !isTableKey(startKey));
  const hot = (region: number, asks: string, words: string, about: EntityRef) => {
    const action = { do: 'hotRegion', region, perSecond: 200, forUs: 10 * US_PER_S } as const;
    return offerFormAction('regions', action, asks, words, [about], action);
  };
  return [
    ...raw.map(({ id }) => hot(id, 'perSecond', say.offers.hotRegion(id), refTo.region(id))),
    ...raw.slice(0, 1).map(({ id }) => hot(id, 'region', say.offers.hotAnyRegion, refTo.process('client-1'))),
  ];
}
