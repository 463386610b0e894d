import { useEffect, useState } from 'react';
import { isDeepEqual } from '../../base/deep-equal.ts';
import type { Action } from '../../model/command.ts';
import type { OfferedMenuAction } from '../offers/offer.ts';
import { actionToCheck, markRefusedActions } from '../offers/refusals.ts';
import { isRunReady } from '../state/store.ts';
import { usePage } from '../state/context.ts';
import type { Page } from '../state/page.ts';

/** Returns all the offered actions, with the reason set on each one that the engine would refuse at its current time. */
export async function checkOfferedActions<O extends OfferedMenuAction>(
  page: Page,
  offers: readonly O[],
): Promise<readonly O[]> {
  const refusals = await fetchActionRefusals(page, offers.map(actionToCheck));
  const { frame } = page.store.getState();
  return frame === null ? offers : markRefusedActions(frame, offers, refusals);
}

export async function fetchActionRefusals({ engine, store }: Page, actions: readonly Action[]) {
  const refusals = await engine.impossible(actions);
  const { arrows } = store.getState();
  // Actions on a message that has arrived but is still drawn stay enabled: a click rewinds to when the message was in flight.
  return refusals.map((why) =>
    why?.[0] === 'no.message' && arrows.some(({ message }) => message.seq === why[1]) ? null : why,
  );
}

/**
 * Returns the offered actions with the engine's latest refusals; null before its first answer. The engine is asked again for each frame
 * shown and each new `offers`, so memoize `offers`. The worker answers in order, so a late answer never replaces a newer one.
 */
export function useCheckedOfferedActions<O extends OfferedMenuAction>(
  offers: readonly O[],
): readonly O[] | null {
  const page = usePage();
  const [judged, setJudged] = useState<readonly O[] | null>(null);
  useEffect(() => {
    const storeCheckedOffers = (next: readonly O[]) =>
      setJudged((last) => (isDeepEqual(last, next) ? last : next));
    const checkOffers = () => {
      if (isRunReady(page.store.getState()))
        checkOfferedActions(page, offers).then(storeCheckedOffers, page.crashed);
    };
    checkOffers();
    const unsubscribe = page.store.subscribe(({ shown }, before) => {
      if (shown !== before.shown) checkOffers();
    });
    return unsubscribe;
  }, [page, offers]);
  return judged;
}
