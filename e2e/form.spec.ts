import type { Locator, Page } from '@playwright/test';
import { axeOn } from './axe.ts';
import { expect, frameOf, freshTest, open, openAt, pause, seek, test, upstream } from './helpers.ts';
import { formEn, say } from './strings.ts';

const form = (page: Page) => page.locator('.action-form');
const spot = (page: Page, ref: string) => page.locator(`.stage [data-ref="${ref}"]`).first();
const item = (page: Page, name: RegExp) => page.getByRole('menuitem', { name });
const story = (page: Page) => page.locator('[data-view=story]');
const commands = (page: Page) =>
  page.evaluate(async () => (await window.raftide.commands()).map(({ action }) => action).join('; '));

/** Types into the field that the form has focused. */
async function enter(page: Page, text: string): Promise<void> {
  await expect(form(page).locator('input:focus')).toBeVisible();
  await page.keyboard.type(text);
  await form(page).locator('[type=submit]').click();
}

async function apply(page: Page, text: string): Promise<void> {
  await enter(page, text);
  await expect(form(page)).toBeHidden();
  await pause(page);
}

async function moreBeside(page: Page, thing: Locator, name: RegExp): Promise<void> {
  await thing.click();
  await page
    .getByRole('toolbar')
    .getByRole('button', { name: /More…|更多…/ })
    .click();
  await item(page, name).click();
}

async function search(page: Page, words: string): Promise<void> {
  await page.locator('[data-more]').click();
  await item(page, /All actions|全部操作/).click();
  await page.locator('[cmdk-input]').fill(words);
}

// Another locale needs a browser context of its own.
for (const [inLocale, locale, width, height] of [
  [test, 'en-US', 1366, 768],
  [freshTest, 'zh-CN', 390, 844],
] as const)
  inLocale.describe(`in ${locale} at ${width} px${width < 400 ? ' @full' : ''}`, () => {
    inLocale.use({ locale, viewport: { width, height } });
    const isEnglish = locale === 'en-US';
    const visit = async (page: Page, id = 'a-store-dies') => {
      await page.goto(`./#/${id}?t=2s&look=story`);
      await expect(spot(page, 'store:1')).toBeVisible();
      await pause(page);
    };

    inLocale('a Region is split at a chosen key', async ({ page }) => {
      await visit(page);
      await page.locator('[data-more]').click();
      await item(page, /at a key|指定 key/).click();
      await enter(page, 'apple');
      const key = form(page).locator('[name=key]');
      await expect(key).toHaveAccessibleDescription(/apple.*Region 4/);
      await expect(key).toHaveValue('apple');
      await apply(page, 'orange');
      await expect(story(page)).toContainText('“orange”');
      expect(await commands(page)).toBe('splitRegion region=4 key=orange');
    });

    inLocale('a link is slowed by 200 ms, and its chip changes and heals that', async ({ page }) => {
      await visit(page);
      await search(page, isEnglish ? 'slow link' : '链路 延迟');
      await page.getByRole('option', { name: /…/ }).first().click();
      const delay = form(page).locator('[name=addUs]');
      await expect(delay).toHaveValue('20');
      await enter(page, 'soon');
      await expect(delay).toHaveAccessibleDescription(/3600 s/);
      await apply(page, '200');
      const chip = page.locator('button[data-mark=fault]').first();
      await chip.click();
      await expect(delay).toHaveValue('200');
      await apply(page, '0.3 s');
      await expect(chip).toContainText('300 ms');
      await chip.click();
      await form(page)
        .getByRole('button', { name: /Heal now|立即解除/ })
        .click();
      await expect(chip).toBeHidden();
    });

    inLocale('a clock is skewed under HLC', async ({ page }) => {
      await visit(page, 'hlc-split');
      await search(page, isEnglish ? 'skew' : '时钟');
      await page.getByRole('option', { name: /^(Skew a clock|时钟偏移)/ }).click();
      await apply(page, '-2 s');
      expect(await commands(page)).toContain('clock-skew process=pd-1 offsetUs=-2000000');
    });

    inLocale('the page says why PD ignores a slow disk, until it reacts', async ({ page }) => {
      await visit(page);
      await moreBeside(page, spot(page, 'store:1'), /disk of store 1 by|指定延迟/);
      await apply(page, '50');
      const note = page.locator('.story-caveat');
      await expect(note).toContainText('100 ms');
      await note.getByRole('button').click();
      await apply(page, '150');
      await expect(note).toContainText('evict-slow-store');
      await note.getByRole('button').click();
      await expect(note).toContainText('slow score');
      await pause(page);
      await seek(page, '10s');
      await expect(note).toContainText(/detected that store 1 is slow|过慢/);
      expect(upstream(await frameOf(page)).map(({ leader }) => leader)).not.toContain(1);
    });

    inLocale('the client makes a Region hot', async ({ page }) => {
      await visit(page);
      await moreBeside(page, spot(page, 'process:client-1'), /hot|热点/);
      await form(page).getByLabel('Region').selectOption('3');
      await form(page).locator('[name=perSecond]').focus();
      await apply(page, '300');
      await seek(page, '4s');
      await expect(story(page)).toContainText(/Region 3 (hot|成为热点)/);
      const busy = (await frameOf(page)).peers.filter(({ region, commit }) => region < 10 && commit > 200);
      expect(busy.map(({ region }) => region)).toEqual([3, 3, 3]);
    });
  });

test('a message is delayed by 200 ms from its card', async ({ page }) => {
  await openAt(page, 'first-light', '3s');
  await expect(page.locator('.stage-arrow').first()).toBeVisible();
  await page.keyboard.press(']');
  await page.getByRole('button', { name: 'Delay …' }).click();
  await apply(page, '200');
  await expect(story(page)).toContainText(/delayed the append .* by 200\sms/);
});

test('Edit refuses what the run would refuse, and an unknown parameter', async ({ page }) => {
  await openAt(page, 'a-store-dies', '8s', 'script');
  const before = await commands(page);
  await page.getByRole('button', { name: say.script.edit(say.offers.restart('store 3')) }).click();
  await form(page).getByLabel('Process').selectOption('store 1');
  await form(page).getByRole('button', { name: say.timeline.edit.save }).click();
  await expect(form(page).getByLabel('Process')).toHaveAccessibleDescription('store 1 is running');
  await form(page).getByText(formEn.asText).click();
  await form(page)
    .getByLabel(say.timeline.edit.action)
    .fill('fault id=f fault=slow-link from=store-1 to=store-2 delay=200ms');
  await page.keyboard.press('Enter');
  await expect(form(page).getByRole('alert')).toContainText('no parameter "delay"');
  expect((await axeOn(page).include('[role=dialog]').analyze()).violations).toEqual([]);
  await page.keyboard.press('Escape');
  expect(await commands(page)).toBe(before);
  expect((await frameOf(page)).at).toBe(8_000_000);
});

test('the builder searches all actions, and a flag opens the form', async ({ page }) => {
  await open(page, '#/new');
  await page.getByRole('button', { name: 'more…' }).click();
  await page.locator('[cmdk-input]').fill('slow link');
  await page.keyboard.press('Enter');
  await apply(page, '200');
  await page.getByRole('button', { name: /^At .*AZ 1.*AZ 2.*200/ }).click();
  await item(page, /^Edit/).click();
  await apply(page, '50');
  await expect(page.getByRole('button', { name: /^At .*AZ 1.*AZ 2.*50/ })).toBeVisible();
  await expect.poll(() => commands(page)).toMatch(/^fault [^;]*addUs=50000$/);
});

test('the palette has the buttons of each design @full', async ({ page }) => {
  for (const id of ['a-store-dies', 'fr-vs-leader', 'ckpt-view-fails', 'dr-undo', 'ddl-by-name']) {
    await open(page, `#/${id}?t=1s&look=story`);
    await pause(page);
    const labels = await page.locator('[data-verb] b').allTextContents();
    expect(labels).toHaveLength(4);
    await page.keyboard.press('ControlOrMeta+k');
    for (const label of labels) {
      await page.locator('[cmdk-input]').fill(label);
      await expect(page.getByRole('option').getByText(label, { exact: true }).first()).toBeAttached();
    }
    await page.keyboard.press('Escape');
  }
});
