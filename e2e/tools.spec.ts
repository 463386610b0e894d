import { expect, inspector, open, openAt, openTool, painted, seek, test, thing } from './helpers.ts';
import { ANY_TEXT, say, startingWith } from './strings.ts';

const LAPTOP = { width: 1366, height: 650 };

test('a click on a Region offers its actions, and the key of a split is drawn', async ({ page }) => {
  await page.setViewportSize(LAPTOP);
  await openAt(page, 'a-store-dies', '2s', 'script');
  const bar = page.getByRole('toolbar');
  await thing(page, startingWith(say.story.stage.regionName(2, ANY_TEXT, ANY_TEXT))).click();
  await expect(bar.getByRole('button')).toContainText(['Split', 'Merge', 'Transfer leader', 'Split at key']);
  await expect(inspector(page)).toContainText('idle PD schedulers');
  await expect(inspector(page)).toContainText(/resolved ts\d,\d{3}#\d/);
  await bar.getByRole('button', { name: say.inspector.splitAt }).click();
  await page.getByRole('dialog').getByRole('textbox').first().fill('hat');
  await page.keyboard.press('Enter');
  const commands = page.getByRole('list', { name: say.script.commands }).getByRole('listitem');
  await expect(commands.first()).toContainText('hat');
  await seek(page, '2.3s');
  await expect(page.locator('.stage-boundary')).toContainText(['hat']);

  await thing(page, startingWith(say.story.stage.regionName(5, ANY_TEXT, ANY_TEXT))).click();
  await bar.getByRole('button', { name: say.story.verbs.names.move }).click();
  await expect(commands.filter({ hasText: 'test-of-region-5' })).toContainText(say.script.testWrite);
  await expect(commands.filter({ hasText: say.script.yours })).toHaveCount(2);
});

test('on a laptop Servers shows three zones', async ({ page }) => {
  await page.setViewportSize(LAPTOP);
  await openAt(page, 'a-store-dies', '2s');
  const servers = await openTool(page, say.dock.tools.servers);
  await expect(servers.getByRole('region', { name: 'AZ 3', exact: true })).toBeInViewport({ ratio: 0.99 });
});

test('on a laptop a tool opens with half the height, and can have all but the sentence and the playhead', async ({
  page,
}) => {
  await page.setViewportSize(LAPTOP);
  await openAt(page, 'a-store-dies', '2s');
  const rules = await openTool(page, say.dock.tools.rules);
  const height = async () => (await rules.boundingBox())?.height;
  expect(await height()).toBeGreaterThanOrEqual(LAPTOP.height / 2);
  await expect(page.locator('.stage [data-ref="peer:1@3"]')).toBeInViewport({ ratio: 0.8 });
  await page.getByRole('button', { name: say.dock.tall }).click();
  await expect.poll(height).toBeGreaterThan(500);
  for (const part of ['[data-caption]', '.story-play', '.run-strip'])
    await expect(page.locator(part)).toBeInViewport({ ratio: 1 });
  await page.keyboard.press('p');
  await expect(page.locator('.stage')).toBeInViewport({ ratio: 1 });
});

test('on a laptop the zones stay in view above a tool, even beside a note', async ({ page }) => {
  await page.setViewportSize(LAPTOP);
  await openAt(page, 'wrong-remedy', '4.5s');
  await page.getByRole('button', { name: say.timeline.help, exact: true }).click();
  for (const part of ['.story-caveat .btn', '.stage [data-ref="peer:1@3"]'])
    await expect(page.locator(part)).toBeInViewport({ ratio: 0.9 });
});

test('a sentence beside three buttons stays in its box', async ({ page }) => {
  await open(page, '#/design/undo/5');
  await page.getByRole('button', { name: say.lesson.everything }).click();
  await expect(page.getByRole('button', { name: say.lesson.backTo })).toBeVisible();
  for (const width of [1440, 1150, 800]) {
    await page.setViewportSize({ width, height: 900 });
    await painted(page);
    const share = await page
      .locator('[data-caption] > span')
      .evaluate((text) => text.clientHeight / (text.parentElement?.clientHeight ?? 0));
    expect(share, `at ${width} px`).toBeLessThan(1.07);
  }
});

test('Basics draws the leader that has moved, and the Region that takes no writes', async ({ page }) => {
  await open(page, '#/design/basics/5?stop=4');
  await expect(thing(page, /^Region 1, store 2/)).toHaveText(/^leader · \d+\/s$/);
  await open(page, '#/design/basics/6?stop=2');
  await expect(page.locator('.stage-pill')).toHaveText(say.story.stage.takesNoWrites);
});

test('the views of the whole cluster stay reachable while something is selected', async ({ page }) => {
  await open(page, '#/a-store-dies?t=3s&tool=inspector&sel=store:2');
  const panel = page.getByRole('tabpanel', { name: say.dock.tools.inspector });
  for (const size of [LAPTOP, { width: 390, height: 800 }]) {
    await page.setViewportSize(size);
    await panel.getByRole('button', { name: say.dock.tools.servers }).click();
    await expect(panel.locator('[data-view=servers]')).toBeVisible();
    await page.getByRole('tab', { name: say.dock.tools.inspector }).click();
    await expect(panel.getByRole('heading', { name: 'Store 2' })).toBeVisible();
  }
});

test('the selected tab stays in view when the window narrows', async ({ page }) => {
  await page.setViewportSize(LAPTOP);
  await openAt(page, 'a-store-dies', '2s', 'script');
  const tab = page.getByRole('tab', { selected: true });
  await expect(tab).toBeInViewport({ ratio: 1 });
  await page.setViewportSize({ width: 390, height: 800 });
  await painted(page);
  await expect(tab).toBeInViewport({ ratio: 0.98 });
});
