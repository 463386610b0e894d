import type { Page } from '@playwright/test';
import { act, expect, openAt, openTool, painted, pause, seek, test } from './helpers.ts';
import { ANY_NUMBER, say, startingWith } from './strings.ts';

/** Tests that a control keeps its place and meaning while the pointer is on it. */

const actionsOf = (page: Page) =>
  page.evaluate(async () => (await window.raftide.commands()).map(({ action }) => action));

for (const [width, height] of [
  [1_440, 900],
  [390, 720],
] as const)
  test(`quick clicks on one spot undo one by one, at ${width} px`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await openAt(page, 'a-store-dies', '1s');
    const script = await actionsOf(page);
    for (const [i, verb] of ['split', 'kill', 'move'].entries()) {
      await page.locator(`[data-verb=${verb}]`).click();
      await pause(page);
      await seek(page, 2 + i);
    }
    const undo = page.getByRole('button', { name: say.timeline.undo, exact: true });
    const place = await undo.boundingBox();
    await undo.click({ clickCount: 4 });
    await painted(page);
    expect(await actionsOf(page)).toEqual(script);
    expect(await undo.boundingBox()).toEqual(place);
    await expect(undo).toBeFocused();
  });

test('a double click does one thing: on a verb, a menu, a dialog and a bin', async ({ page }) => {
  await openAt(page, 'dr-undo', '5.6s');
  await page.locator('[data-verb=disaster]').dblclick({ delay: 100 });
  await pause(page);
  expect(await page.evaluate(() => window.raftide.commands())).toContainEqual({
    at: 5.6,
    action: 'disaster',
  });

  await openAt(page, 'txn-deadlock', '1s');
  await page.locator('[data-more]').dblclick({ delay: 100 });
  await expect(page.getByRole('menu')).toBeVisible();
  await page.mouse.click(5, 5);
  await expect(page.getByRole('menu')).toHaveCount(0);
  await page.getByRole('button', { name: say.header.share, exact: true }).dblclick({ delay: 100 });
  await painted(page);
  await expect(page.getByRole('dialog')).toBeVisible();
  await page.keyboard.press('Escape');

  const bins = (await openTool(page, say.dock.tools.script)).getByRole('button', {
    name: startingWith(say.author.remove(ANY_NUMBER)),
  });
  await expect(bins.nth(2)).toBeAttached();
  const count = await bins.count();
  await bins.first().dblclick({ delay: 100 });
  await painted(page);
  await expect(bins).toHaveCount(count - 1);
});

test('Enter in the palette opens no story that was not chosen', async ({ page }) => {
  await openAt(page, 'a-store-dies', '2s');
  await page.keyboard.press('ControlOrMeta+k');
  const field = page.getByRole('dialog').getByRole('combobox');
  for (const text of ['partial recovery', 'zombie writer']) {
    await field.fill(text);
    await field.press('Enter');
    await painted(page);
    await expect(field).toHaveValue(text);
  }
  await expect(page).toHaveURL(/a-store-dies/);
  await page.keyboard.press('Escape');
});

test('the Console keeps a line that the engine refuses', async ({ page }) => {
  await openAt(page, 'txn-bank', '1s');
  const tool = await openTool(page, say.dock.tools.console);
  await tool.getByRole('textbox').fill('txnCommit txn=nobody');
  await tool.getByRole('textbox').press('Enter');
  await expect(tool.getByRole('alert')).toContainText('nobody');
  await expect(tool.getByRole('textbox')).toHaveValue('txnCommit txn=nobody');
});

test('what the real tools refuse is refused', async ({ page }) => {
  await openAt(page, 'a-store-dies', '2s');
  expect(await act(page, 'createChangefeed changefeed=cf-2 sink=blackhole:// targetTs=1s')).toContain(
    'ErrTargetTsBeforeStartTs',
  );
  expect(await act(page, 'pdConfig name=max-replicas value=0')).toContain('max-replicas cannot be "0"');
  expect(await act(page, 'createChangefeed changefeed=cf-2 sink=blackhole:// targetTs=3s')).toBe('');
});

test('turning a narrow phone, or undoing a zoom, does not hang the page', async ({ page }) => {
  await page.setViewportSize({ width: 344, height: 882 });
  await openAt(page, 'a-store-dies', '2s');
  for (const [width, height] of [
    [882, 344],
    [360, 225],
    [1_440, 900],
    [40, 40],
    [1_440, 900],
  ] as const) {
    await page.setViewportSize({ width, height });
    await painted(page);
  }
  await expect(page.locator('[data-verb=split]')).toBeVisible();
});

test('Space pauses after a click, and presses a button that Tab has reached', async ({ page }) => {
  await openAt(page, 'first-light', '2s');
  const verb = (id: string) => page.locator(`[data-verb=${id}]`);
  const kills = async () => (await actionsOf(page)).filter((action) => action.startsWith('kill'));
  const playButton = page.locator('.story-play');
  await verb('kill').click();
  await expect(playButton).toHaveAccessibleName(say.timeline.pause);
  const afterClick = await kills();
  await page.keyboard.press('Space');
  await expect(playButton).toHaveAccessibleName(say.timeline.play);
  // The palette returns the focus to the clicked button.
  await page.keyboard.press('Control+k');
  await expect(page.getByRole('dialog').getByRole('combobox')).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(verb('kill')).toBeFocused();
  await page.keyboard.press('Space');
  await expect(playButton).toHaveAccessibleName(say.timeline.pause);
  expect(await kills()).toEqual(afterClick);

  await page.keyboard.press('Shift+Tab');
  await page.keyboard.press('Tab');
  await expect(verb('kill')).toBeFocused();
  await page.keyboard.press('Space');
  await expect.poll(kills).toHaveLength(afterClick.length + 1);
});

test('the palette takes an action in plain words, and says what exists', async ({ page }) => {
  await openAt(page, 'first-light', '2s');
  await page.keyboard.press('Control+k');
  const palette = page.getByRole('dialog');
  await palette.getByRole('combobox').fill('kill store 4');
  await expect(palette.getByRole('alert')).toContainText(/no process "store-4".*store-3/);
  await palette.getByRole('combobox').fill('put hello world');
  await expect(palette.getByRole('option').first()).toContainText('put key=hello value=world');
  await page.keyboard.press('Enter');
  await expect.poll(() => actionsOf(page)).toContain('put key=hello value=world');
});
