import type { Offer } from '../offers/offer.ts';
import { isOneClickAction } from '../offers/offer.ts';
import { applyClickActions } from '../state/apply-click.ts';
import type { Page } from '../state/page.ts';

/** Runs an offered action, or opens the form if the action still needs input. */
export function takeOffer({ store, controller }: Page, offer: Offer): void {
  if (isOneClickAction(offer)) void applyClickActions(controller, offer.action, offer.also);
  else store.setState({ asking: { action: offer.action, asks: offer.asks } });
}
