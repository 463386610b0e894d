import type { Frame } from '../../model/frame.ts';
import type { RegionId } from '../../model/ids.ts';
import type { EntityRef } from '../../model/inspection.ts';
import { isTableKey } from '../../model/key.ts';
import { US_PER_S } from '../../model/time.ts';
import { refTo } from '../base/refs.ts';
import { say } from '../strings/index.ts';
import {
  offerFormAction,
  type OfferedMenuAction,
  type OfferedOneClickAction,
  offerProcessAction,
} from './offer.ts';

const LOAD_FACTORS = [0, 1, 10, 30];
/** The page computes a run beside the one without the last click, and keeps up with real time to about this load. */
const PLAYABLE_WRITES_PER_S = 1_000;

export interface OfferedLoad extends OfferedOneClickAction {
  readonly times: number;
}

/** Returns the factors on the clients' load. Those that the page cannot play say so; if all higher ones do, the highest playable is added. */
export function offeredLoadFactors({ load }: Frame): readonly OfferedLoad[] {
  const maxFactor = Math.max(1, Math.floor(PLAYABLE_WRITES_PER_S / Math.max(1, load.plannedPerS)));
  const factors = [...new Set([...LOAD_FACTORS, Math.min(maxFactor, 10)])].sort((a, b) => a - b);
  return factors.map((times) => ({
    ...offerProcessAction(
      { do: 'setLoad', times },
      say.load.set(times),
      [refTo.process('client-1')],
      times > maxFactor ? say.load.tooMuch(PLAYABLE_WRITES_PER_S) : '',
    ),
    times,
  }));
}

/** Returns the factors for menus and the palette, where the present one would change nothing. */
export function offeredLoadChanges(frame: Frame): readonly OfferedLoad[] {
  return offeredLoadFactors(frame).map((offer) =>
    offer.times === frame.load.times ? { ...offer, impossible: say.load.isSet } : offer,
  );
}

/** Returns the actions that put extra load on a Region of raw keys, for the menus of that Region and of the client. */
export function offeredExtraLoadActions({ regions }: Frame): readonly OfferedMenuAction[] {
  const rawKvRegions = regions.filter(
    ({ cluster, startKey }) => cluster === 'upstream' && !isTableKey(startKey),
  );
  const hotRegionOffer = (region: RegionId, asks: string, words: string, about: EntityRef) => {
    const action = { do: 'hotRegion', region, perSecond: 200, forUs: 10 * US_PER_S } as const;
    return offerFormAction('regions', action, asks, words, [about], action);
  };
  return [
    ...rawKvRegions.map(({ id }) =>
      hotRegionOffer(id, 'perSecond', say.offers.hotRegion(id), refTo.region(id)),
    ),
    ...rawKvRegions
      .slice(0, 1)
      .map(({ id }) => hotRegionOffer(id, 'region', say.offers.hotAnyRegion, refTo.process('client-1'))),
  ];
}
