import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { AxeBuilder } from '@axe-core/playwright';
import type { Page } from '@playwright/test';
import { showPixels } from './cheap-page.ts';

const AXE = createRequire(import.meta.resolve('@axe-core/playwright')).resolve('axe-core/axe.min.js');

/** Only violations are described, and in the page itself: it has no frames, for which axe would open a second one. */
export function axeOn(page: Page): AxeBuilder {
  // The builder would evaluate all of axe twice for each analysis, so it gets an empty script, and `loadAxe` does the work.
  const axe = new AxeBuilder({ page, axeSource: ';' })
    // Disable the rule that a name must contain the visible text: the parts of the cluster diagram and the server cards show figures that
    // change every frame.
    .options({ resultTypes: ['violations'], rules: { 'label-content-name-mismatch': { enabled: false } } })
    .setLegacyMode();
  const analyze = axe.analyze.bind(axe);
  axe.analyze = async () => {
    await loadAxe(page);
    // On a transparent page, axe would pass any contrast.
    await showPixels(page);
    // Text that is fading in does not have its final contrast yet.
    await page.waitForFunction(() => !document.getAnimations().some((each) => each instanceof CSSTransition));
    return analyze();
  };
  return axe;
}

/** Loads axe into each document that lacks it. */
async function loadAxe(page: Page): Promise<void> {
  for (const frame of page.frames())
    if (!(await frame.evaluate(() => 'axe' in window))) await frame.evaluate(readFileSync(AXE, 'utf8'));
}
