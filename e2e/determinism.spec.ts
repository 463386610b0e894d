import type { Page } from '@playwright/test';
import { goldens } from './goldens.ts';
import { expect, momentOf, open, pause, seek, test } from './helpers.ts';

test('there is a golden file for each story', () => {
  expect(goldens.map((golden) => golden.scenario)).toContain('first-light');
  expect(goldens.length).toBeGreaterThanOrEqual(7);
});

/** The tests seek back and forth in these stories. The golden tests in Node seek in every story. */
const THOROUGH = ['first-light', 'rawkv-case-3-2-merge', 'txn-bank'];
/** Stories share a page, because each new page compiles the engine again. The test seeks back in the first of them. */
const GROUP = 16;

for (const golden of goldens.filter(({ scenario }) => THOROUGH.includes(scenario))) {
  test(`${golden.scenario} is in Chromium what it is in Node, after any seeks too`, async ({ page }) => {
    await open(page);
    await load(page, golden.scenario);
    await seek(page, golden.untilMs / 1_000);
    expect(await outcome(page)).toEqual({ fingerprint: golden.fingerprint, events: golden.events });

    // On its way through the run the engine compares every replayed record with the recorded one.
    for (const share of shares(golden.fingerprint)) {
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

const others = goldens.filter(({ scenario }) => !THOROUGH.includes(scenario));
for (let first = 0; first < others.length; first += GROUP) {
  const group = others.slice(first, first + GROUP);
  test(`in Chromium as in Node: ${group[0]?.scenario} to ${group.at(-1)?.scenario}`, async ({ page }) => {
    test.slow();
    await page.setViewportSize({ width: 390, height: 600 });
    await open(page);
    for (const golden of group) {
      await load(page, golden.scenario);
      await seek(page, golden.untilMs / 1_000);
      const expected = { fingerprint: golden.fingerprint, events: golden.events };
      expect(await outcome(page), golden.scenario).toEqual(expected);
      if (golden !== group[0]) continue;
      await seek(page, ((shares(golden.fingerprint)[0] ?? 0) * golden.untilMs) / 1_000);
      await seek(page, golden.untilMs / 1_000);
      expect(await outcome(page), golden.scenario).toEqual(expected);
    }
  });
}

test('played in whatever frames the machine allows, a story is the same', async ({ page }) => {
  const golden = goldens.find((each) => each.scenario === 'first-light');
  if (golden === undefined) throw new Error('no golden file of first-light');
  await open(page);
  await load(page, golden.scenario);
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
