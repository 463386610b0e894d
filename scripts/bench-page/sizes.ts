import type { Page } from '@playwright/test';
import type { Section } from '../bench-page.mjs';
import { frameLines, line } from './table.mjs';
import { traced } from './trace.mjs';

const REGION_COUNTS = [6, 200, 1_000];
/** Only the first seconds of a wait are traced, since a long trace would overflow its buffer. */
const TRACE_MS = 4_000;
const WAIT_MAX_MS = 600_000;

/** Times an operator's job at several cluster sizes: build it, cut a zone's power, ask what would help, and save the write-up. */
export const measureSizes: Section = async (newPage) => {
  for (const regions of REGION_COUNTS) {
    const page = await newPage();
    page.setDefaultTimeout(WAIT_MAX_MS);
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    const step = (name: string, work: () => Promise<unknown>) =>
      timeAndTrace(page, `${regions} Regions, ${name}`, work);
    await page.goto('/#/new');
    await button('Three tables').click();
    for (const zone of [1, 2, 3, 1, 2, 3]) await button(`+ store in Zone ${zone}`).click();
    await button('+ changefeed').click();
    const count = page.getByRole('status', { name: 'Regions' });
    while (Number((await count.innerText()).replaceAll(/\D/g, '')) < regions) {
      await button('More Regions').click();
      await page.evaluate(() => window.raftide.idle());
    }
    await step('builder', async () => {
      await button('+ changefeed').click();
      await page.evaluate(() => window.raftide.idle());
    });
    await button('Watch it').click();
    await page.evaluate(async () => {
      await window.raftide.pause();
      await window.raftide.seek('4s');
      await window.raftide.do('killAz az=az-2');
    });
    await step('stage', async () => {
      await page.evaluate(() => void window.raftide.play());
      await page.waitForTimeout(TRACE_MS);
    });
    await page.evaluate(() => window.raftide.pause().then(() => window.raftide.seek('4.5s')));
    await step('What would help?', async () => {
      await button('What would help?').click();
      await page.locator('[data-view=tries][aria-busy=false]').waitFor();
    });
    await step('write-up', () =>
      Promise.all([page.waitForEvent('download'), button('Save as HTML').click()]),
    );
    await page.close();
  }
};

async function timeAndTrace(page: Page, name: string, work: () => Promise<unknown>): Promise<void> {
  let seconds = Promise.resolve(NaN);
  const found = await traced(page, async () => {
    const from = performance.now();
    seconds = work().then(() => (performance.now() - from) / 1_000);
    // A paused page asks for no animation frames, and the trace needs them to count frames.
    await page.evaluate(async (ms) => {
      const until = performance.now() + ms;
      while (performance.now() < until) await new Promise(requestAnimationFrame);
    }, TRACE_MS);
  });
  line(`${name}: time`, await seconds, 's');
  line(`${name}: frames per second`, (1_000 * found.frames) / TRACE_MS, '');
  frameLines(name, found);
}
