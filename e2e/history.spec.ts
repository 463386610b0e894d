import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import {
  chooseInMenu,
  expect,
  freshTest,
  momentOf,
  open,
  openAt,
  pause,
  save,
  seek,
  test,
} from './helpers.ts';
import { containing, say } from './strings.ts';

/** Undo, exports, reloads and typed input, as far as they need a browser. `tests/page/walk.test.ts` mixes them at random. */

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const toast = (page: Page) => page.locator('[data-toast]').last();
const actions = (page: Page) =>
  page.evaluate(async () => (await window.raftide.commands()).map(({ action }) => action.split(' ')[0]));

async function clickAt(page: Page, at: string, verb: string): Promise<void> {
  await seek(page, at);
  await page.locator(`[data-verb=${verb}]`).click();
  await pause(page);
}

async function reload(page: Page): Promise<void> {
  await page.reload();
  await page.waitForFunction(() => 'raftide' in window && window.raftide.ready);
}

async function typed(page: Page, text: string): Promise<void> {
  await page.keyboard.press('Control+k');
  await page.locator('[cmdk-input]').fill(text);
  await page.keyboard.press('Enter');
}

test('a click in the past names the clicks that it drops, and Undo steps back through both', async ({
  page,
}) => {
  await openAt(page, 'a-store-dies', '2s');
  const script = await actions(page);
  await clickAt(page, '2.3s', 'kill');
  await clickAt(page, '1.5s', 'split');
  await expect(toast(page)).toContainText('That also removed “kill capture B” at 2.300 s.');
  await toast(page).getByRole('button', { name: say.timeline.undo }).click();
  expect(await actions(page)).toEqual(['kill']);
  await button(page, say.timeline.undo).click();
  expect(await actions(page)).toEqual(script);
  await expect(button(page, say.timeline.undo)).toBeDisabled();
  await typed(page, 'redo');
  await page.keyboard.press('Control+Shift+z');
  expect(await actions(page)).toEqual(['splitRegion']);
});

freshTest(
  'the builder keeps its edits and their history through Watch it, Back and a reload',
  async ({ page }) => {
    await open(page, '#/new');
    const regions = page.locator('[data-view=builder] [data-caption]');
    await button(page, say.builder.more('Regions')).click();
    await button(page, say.builder.watch).click();
    await expect(regions).toBeHidden();
    await expect(page).not.toHaveURL(/edit/);
    await page.goBack();
    await button(page, say.builder.more('Regions')).click();
    await button(page, say.builder.runShorter).click();
    await reload(page);
    await expect(regions).toContainText('eight Regions');
    await expect(page.locator('.builder-foot output')).toHaveText('5 s');
    await button(page, say.timeline.undo).click();
    await page.keyboard.press('Control+z');
    await expect(regions).toContainText('six Regions');

    await button(page, say.builder.eachPair).click();
    const field = page.getByRole('spinbutton').first();
    const before = await field.inputValue();
    await field.clear();
    await field.pressSequentially('25000');
    await page.keyboard.press('Escape');
    await button(page, say.builder.eachPair).click();
    await expect(field).toHaveValue(before);
  },
);

test('Share saves the run that is on the screen, and none where there is none', async ({ page }) => {
  await open(page, '#/forgotten-lease?break=R-NO-EARLY-VOTE');
  await page.evaluate(() => window.raftide.idle());
  await typed(page, say.share.open);
  const saved = JSON.parse(String(await save(page, say.sharing.saveDocument))) as { rules: unknown };
  expect(saved.rules).toEqual({ off: ['R-NO-EARLY-VOTE'] });
  expect(String(await save(page, say.sharing.save(say.sharing.trace, 'JSONL')))).toContain('check.violated');
  await expect(page.getByRole('textbox', { name: /Playwright/ })).toHaveValue(/R-NO-EARLY-VOTE/);

  await open(page, '#/layouts');
  await typed(page, say.share.open);
  await expect(page.getByRole('textbox', { name: say.sharing.link })).toHaveValue(/#\/layouts/);
  await expect(page.getByRole('button', { name: /Save as file|JSONL|Copy the snippet/ })).toHaveCount(0);
});

freshTest(
  'a reload gives the moment of a playing run, and the way back to a lesson that was left',
  async ({ page }) => {
    await open(page, '#/h5-merge-without-flush?look=lesson&stop=2');
    await button(page, say.lesson.everything).click();
    await typed(page, 'kill process=store-3');
    const clicked = (await momentOf(page)).at;
    await page.evaluate(() => window.raftide.play(1));
    await expect.poll(async () => (await momentOf(page)).at).toBeGreaterThan(clicked + 500_000);
    await reload(page);
    expect((await momentOf(page)).at).toBeGreaterThan(clicked + 500_000);
    await button(page, say.lesson.backTo).click();
    await expect(page).toHaveURL(/#\/h5-merge-without-flush\?.*look=lesson&stop=2/);
  },
);

freshTest('a hunt that has ended stays so, after Back and after a reload', async ({ page }) => {
  await open(page, '#/hunt/R-VOTE-LOG-CHECK');
  const hunt = page.locator('[data-view=hunt]');
  await expect(button(page, say.hunt.watch)).toBeEnabled();
  await button(page, 'Stop').click();
  await expect(hunt).toHaveAttribute('data-phase', 'done');
  const sentence = await hunt.locator('[data-caption]').textContent();
  await button(page, say.hunt.watch).click();
  await expect(page).toHaveURL(/#\/run\//);
  await page.goBack();
  expect(await hunt.getAttribute('data-phase')).toBe('done');
  await reload(page);
  expect(await hunt.getAttribute('data-phase')).toBe('done');
  await expect(hunt.locator('[data-caption]')).toHaveText(sentence ?? '');
});

test('Enter in the palette does what was typed, or nothing', async ({ page }) => {
  await openAt(page, 'a-store-dies', '2s');
  await clickAt(page, '2s', 'kill');
  for (const text of ['restart store 1', 'restart capture a', 'redo']) {
    await typed(page, text);
    await expect(page.locator('[cmdk-item][data-selected=true]')).toContainText(
      /would have no effect|nothing to redo/,
    );
    await page.keyboard.press('Escape');
    await expect(page.locator('[data-verb=kill]')).toBeFocused();
  }
  expect(await actions(page)).toEqual(['kill']);
});

test('a comparison’s link keeps its end, and Share’s link follows the run', async ({ page }) => {
  await open(page, '#/one-write?t=1s&vs=--set%20seed%3D2&upto=4s');
  await expect(page.getByLabel(say.compare.until)).toHaveValue('4s');
  await page.evaluate(() => window.raftide.play());
  await chooseInMenu(page, say.header.find);
  await page.locator('[cmdk-dialog] [cmdk-input]').fill(say.share.open);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog', { name: containing(say.sharing.title) })).toBeVisible();
  await seek(page, '2.5s');
  await expect(page.getByRole('textbox', { name: say.sharing.link })).toHaveValue(/t=2\.5s.*upto=4s/);
});

test('the console keeps its answers while a busy run goes on', async ({ page }) => {
  await openAt(page, 'txn-bank', '0.5s', 'console');
  await page.locator('[data-view=console] [data-example]').click();
  const answers = page.locator('[data-view=console] [role=log] button');
  await expect(answers.nth(1)).toBeVisible();
  await seek(page, '3s');
  await expect(answers.nth(1)).toBeVisible();
});

freshTest('a saved HTML file is one entry of the history, and saves itself', async ({ page }) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'raftide-file-'));
  await openAt(page, 'one-write', '1s');
  for (const [name, at] of [
    ['first.html', 1_000_000],
    ['second.html', 2_000_000],
  ] as const) {
    await seek(page, at / 1e6);
    await typed(page, say.share.open);
    writeFileSync(path.join(folder, name), await save(page, say.sharing.saveOneFile));
    const entries = await page.evaluate(() => history.length);
    await page.goto(pathToFileURL(path.join(folder, name)).href);
    await page.waitForFunction(() => 'raftide' in window && window.raftide.ready);
    expect([(await momentOf(page)).at, await page.evaluate(() => history.length)]).toEqual([at, entries + 1]);
  }
});

freshTest('a paste into the plan’s field is a plan, and no text of the cluster', async ({ page }) => {
  await open(page, '#/one-write?t=0');
  await chooseInMenu(page, say.header.inspect);
  await button(page, say.paste.example).click();
  const field = page.getByPlaceholder(/^remove 1 4/);
  await page.evaluate(() => navigator.clipboard.writeText('remove 1'));
  await field.focus();
  await page.keyboard.press('Control+v');
  await expect(field).toHaveValue('remove 1');
});

freshTest(
  'what is typed before the palette has loaded goes into it, and presses no key of the page',
  async ({ page }) => {
    const { promise: arrived, resolve: arrive } = Promise.withResolvers<void>();
    await page.route(/palette-[\w-]+\.js/, (route) => arrived.then(() => route.continue()));
    await openAt(page, 'a-store-dies', '2s');
    await clickAt(page, '2s', 'kill');
    await page.keyboard.press('Control+k');
    await page.keyboard.type('restart capture');
    arrive();
    await expect(page.locator('[cmdk-input]')).toHaveValue('restart capture');
    await page.keyboard.type(' b');
    await page.keyboard.press('Enter');
    expect(await actions(page)).toEqual(['kill', 'restart']);
  },
);
