import type { Page } from '@playwright/test';
import { partOf } from '../tests/matrix.ts';
import { expect, frameOf, inspector, open, openTool, painted, test, TOOL_NAMES } from './helpers.ts';
import { containing, say } from './strings.ts';

for (const [width, height] of partOf([
  [1440, 900],
  [1920, 1080],
] as const))
  test(`at ${width} × ${height} no tool covers or cuts the sentence, the stage, the chart or Play @full`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await open(page, '#/a-store-dies?t=4.6s');
    for (const tool of TOOL_NAMES) {
      await openTool(page, tool);
      const dock = await page.locator('.dock').boundingBox();
      for (const part of ['[data-caption]', '.stage', '[data-seeker]', '.story-play']) {
        const shown = page.locator('main').locator(part).first();
        await expect(shown, `${part} beside ${tool}`).toBeInViewport({ ratio: 0.999 });
        const box = await shown.boundingBox();
        expect((box?.y ?? Infinity) + (box?.height ?? 0)).toBeLessThanOrEqual(dock?.y ?? 0);
      }
    }
  });

test('every control of the header has a word, at any width', async ({ page }) => {
  await open(page, '#/ddl-every-kind?t=1s');
  for (const width of [1440, 1024, 820, 600, 360]) {
    await page.setViewportSize({ width, height: 800 });
    await painted(page);
    const words = await page.getByRole('banner').getByRole('button').allInnerTexts();
    expect(words.filter((each) => !/\w{3}/.test(each))).toEqual([]);
    expect(words.slice(-2)).toEqual([say.header.menu, say.header.copyLink]);
    expect((await page.locator('h1 span').boundingBox())?.width).toBeGreaterThanOrEqual(140);
  }
});

test('the mouse alone leads from a stuck checkpoint to the crash behind it', async ({ page }) => {
  await open(page, '#/a-store-dies?t=4.6s');
  await page.getByRole('button', { name: /^Downstream: / }).click();
  await page.getByRole('toolbar').getByRole('button', { name: say.menu.inspect }).click();
  const cause = inspector(page).locator('[data-blame]');
  await expect(cause).toContainText('waiting for an election: store 3 is down.');
  await cause.getByRole('button', { name: 'the scripted action at 3.750 s: kill store 3' }).click();
  await expect(page.locator('.story-time')).toContainText('3.750 s');
});

test('the mouse alone follows an election message by message', async ({ page }) => {
  await open(page, '#/a-store-dies?t=4.6s');
  await page.locator('.stage [data-ref="region:6"]').click();
  const messages = await openTool(page, say.dock.tools.messages);
  await messages.getByRole('button', { name: say.spacetime.all }).click();
  await expect(messages.getByRole('button', { name: 'Region 6' })).toHaveAttribute('aria-pressed', 'true');
  const seen: string[] = [];
  while (seen.at(-1) !== 'leader' && seen.length < 30) {
    const { at } = await frameOf(page);
    await messages.getByRole('button', { name: say.spacetime.later }).click();
    await expect.poll(async () => (await frameOf(page)).at).toBeGreaterThan(at);
    seen.push(
      (await frameOf(page)).peers.find(({ region, store }) => region === 6 && store === 1)?.role ?? '',
    );
  }
  expect([...new Set(seen)].slice(-3)).toEqual(['pre-candidate', 'candidate', 'leader']);
  await expect(page.locator('.stage [data-ref="peer:6@1"]')).toHaveAccessibleDescription(/term 7: 2 of 3$/);
});

test('the inspector has the whole dock, and stands beside another tool only with a selection', async ({
  page,
}) => {
  await open(page, '#/a-store-dies?t=3s&tool=inspector&sel=store:2');
  const width = async () => (await page.getByRole('tabpanel').boundingBox())?.width;
  const whole = page.viewportSize()?.width ?? 0;
  await expect(page.getByRole('tabpanel', { name: say.dock.tools.inspector })).toContainText('Store 2');
  expect(await width()).toBe(whole);
  await openTool(page, say.dock.tools.log);
  await expect(inspector(page)).toContainText('Store 2');
  expect(await width()).toBeLessThan(0.7 * whole);
  await page.getByRole('button', { name: say.inspector.close }).click();
  await expect(inspector(page)).toHaveCount(0);
  expect(await width()).toBe(whole);
  const timers = await openTool(page, say.dock.tools.timers);
  await expect(timers.getByRole('row', { name: containing(say.timers.rows.election) })).toBeInViewport();
});

/** Selects a thing, and gives the share of its facts that are seen whole without scrolling. */
async function shareOfFactsSeen(page: Page, ref: string): Promise<number> {
  await page.evaluate(async (each) => {
    await window.raftide.select(each);
    await window.raftide.idle();
  }, ref);
  await painted(page);
  const facts = inspector(page).locator('dd');
  await expect(facts.first()).toBeVisible();
  return facts.evaluateAll(
    (all) => all.filter((fact) => fact.getBoundingClientRect().bottom <= innerHeight).length / all.length,
  );
}

for (const story of ['a-store-dies', 'txn-bank', 'balance', 'reads-three-ways'])
  test(`at 1366 × 768 the inspector shows three quarters of the facts of each process of ${story}`, async ({
    page,
  }) => {
    await page.setViewportSize({ width: 1366, height: 768 });
    await open(page, `#/${story}?t=3s&tool=inspector`);
    for (const { id } of (await frameOf(page)).processes)
      expect.soft(await shareOfFactsSeen(page, `process:${id}`), id).toBeGreaterThanOrEqual(0.75);
    expect(await shareOfFactsSeen(page, 'region:1')).toBeGreaterThan(0.5);
  });

test('the log and the inspector name a peer by its store', async ({ page }) => {
  await open(page, '#/a-store-dies?t=5s&tool=log&sel=region:6');
  await expect(page.getByRole('log')).toContainText('store 2 follows store 1 in term 7');
  await expect(inspector(page)).toContainText('for store 1 in term 7');
  await page.getByRole('searchbox', { name: say.log.filter }).fill('votes for');
  await expect(page.getByRole('log')).toContainText('store 2 votes for store 1 in term 7');
});

test('Script does not list the command that keeps a run going', async ({ page }) => {
  await open(page, '#/a-store-dies?t=1s');
  expect(await page.evaluate(() => window.raftide.do('continueRun'))).toMatchObject({ ok: true });
  await page.locator('[data-verb=split]').click();
  const script = await openTool(page, say.dock.tools.script);
  await expect(script.getByRole('list', { name: say.script.commands }).getByRole('listitem')).toHaveText([
    /Split/,
    /test-of-region-4/,
  ]);
});

test('the areas and the search of Rules share one line beside the inspector', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await open(page, '#/a-store-dies?t=1s&tool=rules&sel=store:1');
  await expect(page.locator('[data-view=rules] .tool-head')).toHaveCSS('height', '38px');
});

test('no solid timer’s bar touches the words of a cell that the dock has made low', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await open(page, '#/a-store-dies?t=4.752s&tool=log');
  const cell = page.locator('.stage [data-ref="peer:6@1"]');
  await expect(cell).toContainText(say.story.stage.candidate);
  const opacity = await cell.locator('.cause-bar').evaluate((bar) => Number(getComputedStyle(bar).opacity));
  expect(opacity).toBeLessThan(0.25);
});
