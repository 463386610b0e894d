import { firstScripts } from '../scripts/size.mjs';
import { expect, freshTest as test } from './helpers.ts';
import { say, zh } from './strings.ts';

test(
  'the first story plays with only the scripts that the budget counts',
  { tag: '@quick' },
  async ({ page }) => {
    const counted = firstScripts();
    // Requests for any other script are never answered.
    await page.route('**/assets/*.js', async (route) => {
      if (counted.some((file) => route.request().url().endsWith(file))) await route.continue();
    });
    await page.goto('./', { waitUntil: 'commit' });
    await expect(page.getByRole('button', { name: say.timeline.pause, exact: true })).toBeVisible();
    await expect(page.locator('#skeleton')).toHaveCount(0);
    const clock = async () => /\d\.\d{3} s/.exec(await page.getByRole('main').innerText())?.[0];
    await expect.poll(clock).not.toBe(await clock());
  },
);

for (const [locale, sentence] of [
  ['en-GB', say.story.welcome],
  ['zh-CN', zh.story.welcome],
] as const) {
  test.describe(locale, () => {
    test.use({ locale });

    test('the first sentence shows before any script has arrived, but not for a link', async ({ page }) => {
      await page.route('**/assets/*.js', () => undefined);
      await page.goto('./', { waitUntil: 'commit' });
      await expect(page.getByRole('paragraph')).toHaveText([sentence]);
      await page.goto('./index.html#/first-light', { waitUntil: 'commit' });
      await expect(page.locator('#skeleton')).toBeAttached();
      await expect(page.locator('#skeleton')).toBeHidden();
    });
  });
}
