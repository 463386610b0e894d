import type { Page, ViewportSize } from '@playwright/test';
import { TOOL_PANEL_IDS } from '../src/scenario/link/viewpoint.ts';
import { partOf } from '../tests/matrix.ts';
import {
  expect,
  inspector,
  leaderName,
  openAt,
  openMenu,
  openTool,
  painted,
  test,
  thing,
  TOOL_NAMES,
} from './helpers.ts';
import { badLabels } from './labels.ts';

/** The tools' tables shorten their cells. */
const DOCK = '.dock';
const SIZES = [
  { width: 1440, height: 900 },
  { width: 1280, height: 720 },
  { width: 1366, height: 650 },
  { width: 390, height: 844 },
] as const;

/** Colours do not change with the size. */
const LOOKS = partOf(
  [...SIZES.map((size) => ({ size, theme: 'light' as const })), { size: SIZES[0], theme: 'dark' as const }],
  2,
);

test('all text can be read, at every size @full', async ({ page }) => {
  test.slow();
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openAt(page, 'first-light', '21s');
  for (const { size, theme } of LOOKS) {
    const expectReadable = async (what: string) => {
      const name = `${size.width}-${theme}-${what.toLowerCase()}`;
      expect.soft(await badLabels(page, DOCK), name).toEqual([]);
    };
    await page.emulateMedia({ colorScheme: theme });
    await showStory(page, size, null);
    await expectReadable('page');
    await openTool(page, 'Inspector');
    await expect(page.locator('[data-view=servers]')).toBeVisible();
    await expectReadable('about');
    await thing(page, leaderName(4)).click();
    await expect(inspector(page).getByRole('button', { name: 'Actions' })).toBeVisible();
    await expectReadable('selected');
    for (const name of TOOL_NAMES) {
      await openTool(page, name);
      await expectReadable(name);
    }
  }
});

test('all Chinese can be read, at every size @full', async ({ page }) => {
  test.slow();
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openAt(page, 'first-light', '21s');
  await (await openMenu(page)).getByRole('button', { name: '中文' }).click();
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-Hans');
  for (const size of partOf(SIZES, 2)) {
    await showStory(page, size, 'region:4');
    await expect(page.locator('[data-caption]')).toContainText('分裂');
    expect.soft(await badLabels(page, DOCK), `${size.width}`).toEqual([]);
    for (const view of TOOL_PANEL_IDS) {
      await page.evaluate((id) => window.raftide.show({ view: id }), view);
      await expect(page.locator('.dock-tool [data-view]').first()).toBeVisible();
      await painted(page);
      expect.soft(await badLabels(page, DOCK), `${size.width}-${view}`).toEqual([]);
    }
  }
});

/** Closes the dock and resizes the page, which keeps its run. */
async function showStory(page: Page, size: ViewportSize, selection: string | null): Promise<void> {
  await page.setViewportSize(size);
  await page.evaluate(async (ref) => {
    await window.raftide.show({ look: 'story' });
    await window.raftide.select(ref);
  }, selection);
  await painted(page);
  await painted(page);
}

/** Dialogs by what the palette calls them. */
const DIALOGS = [
  ['Lessons and stories', 'Lessons and stories'],
  ['The picture and the keys', 'The picture and the keys'],
  ['Glossary', 'Glossary'],
  ['Share and save', 'Share'],
  ['What is modelled', 'About Raftide'],
] as const;

test('on a narrow page the palette opens every dialog, and none is wider than it @full', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openAt(page, 'first-light', '5s');
  for (const [words, title] of DIALOGS) {
    await page.keyboard.press('ControlOrMeta+k');
    await expect(page.getByRole('dialog').getByRole('combobox')).toBeFocused();
    await page.keyboard.type(words);
    await page.keyboard.press('Enter');
    const dialog = page.getByRole('dialog', { name: title, exact: true });
    await expect(dialog).toBeVisible();
    const beside = await dialog.evaluate((sheet) =>
      [sheet, ...sheet.children].some((part) => part.scrollWidth > part.clientWidth + 1),
    );
    expect(beside, title).toBe(false);
    await page.keyboard.press('Escape');
    await expect(dialog).toHaveCount(0);
  }
});

test('on a narrow page no tool is wider than it', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openAt(page, 'first-light', '5s');
  for (const name of TOOL_NAMES) {
    const tool = await openTool(page, name);
    const beside = await tool.evaluate((panel) =>
      [panel, ...panel.children].some((part) => part.scrollWidth > part.clientWidth + 1),
    );
    expect.soft(beside, name).toBe(false);
  }
});

test('whatever happens, the stage keeps its things inside it @full', async ({ page }) => {
  await openAt(page, 'first-light', '0s');
  const stage = await page.getByRole('region', { name: /^Stores and Regions of/ }).boundingBox();
  if (stage === null) throw new Error('there is no stage');
  for (const at of [5, 17, 28, 40, 50, 58, 70]) {
    await page.evaluate(async (seconds) => {
      await window.raftide.seek(seconds);
      await window.raftide.idle();
    }, at);
    const outside = await page
      .getByRole('region', { name: /^Stores and Regions of/ })
      .getByRole('button')
      .evaluateAll((buttons, inside) => {
        const out = [];
        for (const button of buttons) {
          const box = button.getBoundingClientRect();
          if (box.left < inside.x - 1 || box.right > inside.x + inside.width + 1) out.push(button.ariaLabel);
        }
        return out;
      }, stage);
    expect(outside, `at ${at} s`).toEqual([]);
  }
});
