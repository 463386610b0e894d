import type { OfferedMenuAction } from '../offers/offer.ts';
import { isOneClickAction } from '../offers/offer.ts';
import { applyClickedAction } from '../state/apply-click.ts';
import type { Page } from '../state/page.ts';

/** Runs an offered action, or opens the form if the action still needs input. */
export function runActionOrOpenForm({ store, controller }: Page, offer: OfferedMenuAction): void {
  if (isOneClickAction(offer)) void applyClickedAction(controller, offer.action, { also: offer.also });
  else store.setState({ asking: { action: offer.action, asks: offer.asks } });
}
