import type { OfferedMenuAction } from '../offers/offer.ts';
import { isOneClickAction } from '../offers/offer.ts';
import { applyClickedActions } from '../state/apply-click.ts';
import type { Page } from '../state/page.ts';

/** Runs an offered action, or opens the form if the action still needs input. */
export function runActionOrOpenForm({ store, controller }: Page, offer: OfferedMenuAction): void {
  if (isOneClickAction(offer)) void applyClickedActions(controller, offer.action, offer.also);
  else store.setState({ asking: { action: offer.action, asks: offer.asks } });
}
