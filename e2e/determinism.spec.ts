import type { Page } from '@playwright/test';
import { ORDINARY_BROWSER } from '../playwright.config.ts';
import { readGolden, runDigestOf } from '../tests/goldens.ts';
import { partOf } from '../tests/matrix.ts';
import { showPixels } from './cheap-page.ts';
import { expect, momentOf, open, openAt, pause, seek, test } from './helpers.ts';
import { BROWSER_STORIES } from './stories.ts';

// A run must be the same with all of V8's compilers.
test.use({ launchOptions: ORDINARY_BROWSER });

for (const golden of partOf(['txn-bank', 'first-light', 'rawkv-case-3-2-merge']).map(readGolden)) {
  test(`${golden.scenario} is in Chromium what it is in Node, after any seeks too @full`, async ({
    page,
  }) => {
    await open(page);
    await load(page, golden.scenario);
    await seek(page, golden.untilMs / 1_000);
    expect(await outcome(page)).toEqual({ fingerprint: golden.fingerprint, events: golden.events });

    // On its way through the run the engine compares every replayed record with the recorded one.
    for (const share of partOf(shares(golden.fingerprint), 2)) {
      await seek(page, (share * golden.untilMs) / 1_000);
      const there = await momentOf(page);
      await seek(page, golden.untilMs / 1_000);
      expect((await outcome(page)).fingerprint).toBe(golden.fingerprint);
      await seek(page, (share * golden.untilMs) / 1_000);
      expect(await momentOf(page)).toEqual(there);
    }
    await seek(page, golden.untilMs / 1_000);
    expect(await outcome(page)).toEqual({ fingerprint: golden.fingerprint, events: golden.events });
  });
}

for (const golden of BROWSER_STORIES)
  test(`${golden.scenario} has the fingerprint in Chromium that it has in Node`, async ({ page }) => {
    await openAt(page, golden.scenario, `${golden.untilMs}ms`);
    expect(await outcome(page)).toEqual(runDigestOf(golden));
  });

test('played in whatever frames the machine allows, a story is the same', async ({ page }) => {
  const golden = readGolden('first-light');
  await open(page);
  await load(page, golden.scenario);
  await showPixels(page);
  await page.evaluate(() => window.raftide.play(1_000));
  await expect
    .poll(() => page.evaluate(async () => (await window.raftide.frame())?.at ?? 0))
    .toBeGreaterThan(golden.untilMs * 1_000);
  await pause(page);
  await seek(page, golden.untilMs / 1_000);
  expect((await outcome(page)).fingerprint).toBe(golden.fingerprint);
});

async function load(page: Page, story: string): Promise<void> {
  expect((await page.evaluate((id) => window.raftide.load(id), story)).ok).toBe(true);
}

async function outcome(page: Page): Promise<{ fingerprint: string; events: number }> {
  const { fingerprint, events } = await page.evaluate(() => window.raftide.report());
  return { fingerprint, events };
}

/** Four places in the run, different for each story and always the same. */
function shares(hex: string): readonly number[] {
  return [0, 4, 8, 12].map((at) => parseInt(hex.slice(at, at + 4), 16) / 0x10000);
}
