import type { Offer } from '../offers/offer.ts';
import { isReady, textToFinish } from '../offers/offer.ts';
import { actTogether } from '../state/act-alone.ts';
import type { Page } from '../state/page.ts';

/** Does what is offered; where something is to be typed first, the palette opens with the rest. */
export function takeOffer({ store, controller }: Page, offer: Offer): void {
  if (isReady(offer)) void actTogether(controller, offer.action, offer.also);
  else store.setState({ paletteOpen: true, paletteText: textToFinish(offer) });
}
