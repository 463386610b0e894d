import { AxeBuilder } from '@axe-core/playwright';
import type { Page } from '@playwright/test';

/** Only violations are described, and in the page itself: it has no frames, for which axe would open a second one. */
export function axeOn(page: Page): AxeBuilder {
  return new AxeBuilder({ page }).options({ resultTypes: ['violations'] }).setLegacyMode();
}
