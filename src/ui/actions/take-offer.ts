import type { Offer } from '../offers/offer.ts';
import { isReady } from '../offers/offer.ts';
import { actTogether } from '../state/act-alone.ts';
import type { Page } from '../state/page.ts';

/** Does what is offered; where something is to be typed first, the form opens. */
export function takeOffer({ store, controller }: Page, offer: Offer): void {
  if (isReady(offer)) void actTogether(controller, offer.action, offer.also);
  else store.setState({ asking: { action: offer.action, asks: offer.asks } });
}
