import type { Page } from '@playwright/test';
import { axeOn } from './axe.ts';
import {
  expect,
  inspector,
  leaderName,
  openAt,
  openMenu,
  openTool,
  test,
  thing,
  TOOL_NAMES,
} from './helpers.ts';

const RULES = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'];

/** Which faults: names, roles and structure are the same in every theme, colours are not. */
type Kind = 'all' | 'colours';

/** Faults that axe finds on the page, or in what lies over it, one line each. */
async function faults(page: Page, kind: Kind, over = ''): Promise<readonly string[]> {
  const axe = axeOn(page);
  if (over !== '') axe.include(over);
  if (kind === 'colours') axe.withRules(['color-contrast']);
  else axe.withTags(over === '' ? [...RULES, 'best-practice'] : RULES);
  const { violations } = await axe.analyze();
  return violations.flatMap(({ id, help, nodes }) =>
    nodes.map((node) => `${id}: ${help}: ${node.target.join(' ')}`),
  );
}

const THEMES = ['light', 'dark', 'contrast'] as const;

/** Dialogs by their keys, and by how the page names what has none. */
const DIALOGS: readonly (readonly [title: string, open: (page: Page) => Promise<void>])[] = [
  ['Stories', (page) => page.keyboard.press('g')],
  ['Keys', (page) => page.keyboard.press('?')],
  ['Glossary', (page) => page.keyboard.press('h')],
  ['Commands', (page) => page.keyboard.press('ControlOrMeta+k')],
  ['Share', (page) => page.getByRole('button', { name: 'Share', exact: true }).click()],
  ['Menu', async (page) => void (await openMenu(page))],
  ['Run until', (page) => page.keyboard.press('u')],
  ['Curves of the chart', (page) => page.getByRole('button', { name: 'Write latency' }).click()],
  ['Messages to show', (page) => page.getByRole('button', { name: 'Kinds' }).click()],
];

for (const theme of THEMES) {
  test.describe(`in ${theme} colours`, () => {
    const kind: Kind = theme === 'light' ? 'all' : 'colours';
    test.setTimeout(300_000);
    test.use({
      colorScheme: theme === 'dark' ? 'dark' : 'light',
      contextOptions: { reducedMotion: 'reduce', contrast: theme === 'contrast' ? 'more' : 'no-preference' },
    });

    test('neither the stage nor a tool has an accessibility fault', async ({ page }) => {
      await openAt(page, 'first-light', '20s');
      await expect(page.locator('html')).toHaveAttribute('data-theme', theme);
      expect.soft(await faults(page, kind)).toEqual([]);

      await openTool(page, 'Log');
      await expect(inspector(page)).toContainText('About this run');
      expect.soft(await faults(page, kind), 'with the dock open').toEqual([]);

      await thing(page, leaderName(4)).click();
      await expect(inspector(page).getByRole('button', { name: 'Actions' })).toBeVisible();
      expect.soft(await faults(page, kind, '[data-view=details]'), 'with a selection').toEqual([]);

      for (const name of TOOL_NAMES) {
        await openTool(page, name);
        expect.soft(await faults(page, kind, '[role=tabpanel]'), name).toEqual([]);
      }
    });

    test('no dialog, menu or popover has an accessibility fault', async ({ page }) => {
      await openAt(page, 'first-light', '20s', 'messages');
      for (const [title, show] of DIALOGS) {
        await show(page);
        await expect(page.getByRole('dialog', { name: title })).toBeVisible();
        expect.soft(await faults(page, kind, '[role=dialog]'), title).toEqual([]);
        await page.keyboard.press('Escape');
        await expect(page.getByRole('dialog')).toHaveCount(0);
      }
      await page.locator('[data-caption] .term').first().click();
      await expect(page.getByRole('dialog').getByRole('button', { name: 'All terms' })).toBeVisible();
      expect.soft(await faults(page, kind, '[role=dialog]'), 'a term').toEqual([]);
      await page.keyboard.press('Escape');
      await thing(page, /^store 1$/).click({ button: 'right' });
      await expect(page.getByRole('menu')).toBeVisible();
      expect.soft(await faults(page, kind, '[role=menu]'), 'a menu').toEqual([]);
    });

    test('the narrow page has no accessibility fault', async ({ page }) => {
      await page.setViewportSize({ width: 390, height: 844 });
      await openAt(page, 'first-light', '20s');
      expect.soft(await faults(page, kind), 'with the dock closed').toEqual([]);
      await openTool(page, 'Inspector');
      expect.soft(await faults(page, kind), 'Inspector').toEqual([]);
      for (const name of TOOL_NAMES) {
        await openTool(page, name);
        expect.soft(await faults(page, kind, '[data-view=details]'), name).toEqual([]);
      }
    });
  });
}

test('everything on the stage and in Servers has a role and a name', async ({ page }) => {
  await openAt(page, 'first-light', '20s');
  const servers = await openTool(page, 'Servers');
  const names = await page
    .getByRole('region', { name: /^Stores and Regions of/ })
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
    /^capture-a, up/,
    /^pd-1, up/,
  ]) {
    expect(
      names.some((name) => wanted.test(name)),
      String(wanted),
    ).toBe(true);
  }
});
