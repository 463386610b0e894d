import type { Action } from '../../model/command.ts';
import type { Frame } from '../../model/frame.ts';
import type { RefusalStatement } from '../../model/words/refusals.ts';
import { describeCause } from '../base/cause-text.ts';
import { acceptsActions } from '../base/playable.ts';
import { isOneClickAction, type OfferedMenuAction } from './offer.ts';

export function actionToCheck(offer: OfferedMenuAction): Action {
  return isOneClickAction(offer) ? offer.action : offer.example;
}

/** Marks each menu action as impossible if the engine has refused it. `refusals` has the same order as `offers`. */
export function markRefusedActions<O extends OfferedMenuAction>(
  frame: Frame,
  offers: readonly O[],
  refusals: readonly (RefusalStatement | null)[],
): readonly O[] {
  return offers.map((offer, i) => {
    const refusal = acceptsActions(frame) ? refusals[i] : (['no.run-left'] as const);
    return refusal ? { ...offer, impossible: describeCause(refusal, frame) } : offer;
  });
}
