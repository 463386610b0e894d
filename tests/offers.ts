import type { Engine } from '../src/engine/index.ts';
import type { EntityRef } from '../src/model/inspection.ts';
import { commonOfferedActions } from '../src/ui/offers/common-offers.ts';
import type { OfferedMenuAction } from '../src/ui/offers/offer.ts';
import { offeredActionsFor } from '../src/ui/offers/offers.ts';
import { actionToCheck, markRefusedActions } from '../src/ui/offers/refusals.ts';

type Judge = Pick<Engine, 'frame' | 'impossible'>;

/** The offers as the page shows them once the worker has answered. */
export function judgedBy<O extends OfferedMenuAction>(
  engine: Judge,
  offers: readonly O[],
  frame = engine.frame(),
) {
  const refusals = offers.map((offer) => engine.impossible(actionToCheck(offer)));
  return markRefusedActions(frame, offers, refusals);
}

export function quickButtons(engine: Judge, ref: EntityRef, frame = engine.frame()) {
  return commonOfferedActions(frame, judgedBy(engine, offeredActionsFor(frame, ref), frame));
}
