import { AxeBuilder } from '@axe-core/playwright';
import type { Page } from '@playwright/test';
import { showPixels } from './cheap-page.ts';

/** Only violations are described, and in the page itself: it has no frames, for which axe would open a second one. */
export function axeOn(page: Page): AxeBuilder {
  const axe = new AxeBuilder({ page }).options({ resultTypes: ['violations'] }).setLegacyMode();
  const analyze = axe.analyze.bind(axe);
  // On a transparent page, axe would pass any contrast.
  axe.analyze = () => showPixels(page).then(analyze);
  return axe;
}
