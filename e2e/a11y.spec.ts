import type { Page } from '@playwright/test';
import { partOf, TEST_ALL } from '../tests/matrix.ts';
import { axeOn } from './axe.ts';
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
import { ANY_TEXT, exactly, say } from './strings.ts';

const RULES = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'];

/** The light theme comes last, and stays. */
const THEMES = ['contrast', 'dark', 'light'];

/**
 * Faults that axe finds on the page, or in what lies over it, one line each. Only colours differ between themes, so
 * without `TEST_ALL` a part of the page is checked in one.
 */
async function faults(page: Page, over = ''): Promise<readonly string[]> {
  const found: string[] = [];
  const themes = TEST_ALL || over === '' ? THEMES : ['light'];
  for (const theme of themes) {
    await page.emulateMedia({
      colorScheme: theme === 'dark' ? 'dark' : 'light',
      contrast: theme === 'contrast' ? 'more' : 'no-preference',
    });
    await expect(page.locator('html')).toHaveAttribute('data-theme', theme);
    await painted(page);
    const axe = axeOn(page);
    if (over !== '') axe.include(over);
    if (theme === 'light') axe.withTags(over === '' ? [...RULES, 'best-practice'] : RULES);
    else axe.withRules(['color-contrast']);
    for (const { id, help, nodes } of (await axe.analyze()).violations)
      found.push(...nodes.map((node) => `${theme}: ${id}: ${help}: ${node.target.join(' ')}`));
  }
  return found;
}

/** Dialogs by their keys, and by how the page names what has none. */
const DIALOGS: readonly (readonly [title: string, open: (page: Page) => Promise<void>])[] = [
  ['Scenarios', (page) => page.keyboard.press('g')],
  [say.help.title, (page) => page.keyboard.press('?')],
  [say.glossary.title, (page) => page.keyboard.press('h')],
  [say.palette.title, (page) => page.keyboard.press('ControlOrMeta+k')],
  [say.sharing.title, (page) => page.getByRole('button', { name: say.header.share, exact: true }).click()],
  [
    say.header.menu,
    async (page) => {
      await openMenu(page);
    },
  ],
  [say.until.title, (page) => page.keyboard.press('u')],
  [say.latency.choose, (page) => page.getByRole('button', { name: say.story.chart.latency }).click()],
  [
    say.map.families,
    async (page) => {
      await page.evaluate(() => window.raftide.show({ view: 'spacetime' }));
      await page.getByRole('button', { name: say.spacetime.kinds }).click();
    },
  ],
];

test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: 'reduce' }));

test('neither the stage nor a tool has an accessibility fault @full', async ({ page }) => {
  await openAt(page, 'first-light', '20s');
  expect.soft(await faults(page)).toEqual([]);

  await openTool(page, say.dock.tools.inspector);
  await expect(page.locator('[data-view=servers]')).toBeVisible();
  expect.soft(await faults(page), 'with the dock open').toEqual([]);

  await thing(page, leaderName(4)).click();
  await expect(inspector(page).getByRole('button', { name: say.story.verbs.title })).toBeVisible();
  expect.soft(await faults(page, '[data-view=details]'), 'with a selection').toEqual([]);

  for (const name of TOOL_NAMES) {
    await openTool(page, name);
    expect.soft(await faults(page, '[role=tabpanel]'), name).toEqual([]);
  }
});

test('no dialog, menu or popover has an accessibility fault @full', async ({ page }) => {
  await openAt(page, 'first-light', '20s', 'messages');
  for (const [title, show] of DIALOGS) {
    await show(page);
    await expect(page.getByRole('dialog', { name: title })).toBeVisible();
    expect.soft(await faults(page, '[role=dialog]'), title).toEqual([]);
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toHaveCount(0);
  }
  await page.locator('[data-caption] .term').first().click();
  await expect(page.getByRole('dialog').getByRole('button', { name: say.glossary.all })).toBeVisible();
  expect.soft(await faults(page, '[role=dialog]'), 'a term').toEqual([]);
  await page.keyboard.press('Escape');
  await thing(page, /^store 1$/).click({ button: 'right' });
  await expect(page.getByRole('menu')).toBeVisible();
  expect.soft(await faults(page, '[role=menu]'), 'a menu').toEqual([]);
});

test('the narrow page has no accessibility fault', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openAt(page, 'first-light', '20s');
  expect.soft(await faults(page), 'with the dock closed').toEqual([]);
  await openTool(page, say.dock.tools.inspector);
  expect.soft(await faults(page), say.dock.tools.inspector).toEqual([]);
  for (const name of partOf(TOOL_NAMES)) {
    await openTool(page, name);
    expect.soft(await faults(page, '[data-view=details]'), name).toEqual([]);
  }
});

test('everything on the stage and in Servers has a role and a name', async ({ page }) => {
  await openAt(page, 'first-light', '20s');
  const servers = await openTool(page, say.dock.tools.servers);
  const names = await page
    .getByRole('region', { name: exactly(say.story.map(ANY_TEXT)) })
    .or(servers)
    .getByRole('button')
    .evaluateAll((buttons) =>
      buttons.map((button) => button.getAttribute('aria-label') ?? button.textContent ?? ''),
    );
  expect(names.length).toBeGreaterThan(20);
  expect(names.filter((name) => name.trim() === '')).toEqual([]);
  for (const wanted of [
    /^Region \d+, store \d+, leader$/,
    /^Region \d+, store \d+, follower$/,
    /^store 3$/,
    /^Capture A/,
    /^store 3, up/,
    /^capture A, up/,
    /^pd-1, up/,
  ]) {
    expect(
      names.some((name) => wanted.test(name)),
      String(wanted),
    ).toBe(true);
  }
});
