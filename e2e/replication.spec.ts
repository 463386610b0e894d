import type { Page } from '@playwright/test';
import { expect, frameOf, openAt, pause, seek, test, thing } from './helpers.ts';

/** Widths of the lines between zones as they were painted last, and what is written on them. */
async function linesOf(page: Page): Promise<{ readonly width: number; readonly usd: number }> {
  const names = await page
    .getByRole('region', { name: /^Cluster map/ })
    .getByRole('button', { name: /^link / })
    .evaluateAll((buttons) => buttons.map((button) => button.getAttribute('aria-label') ?? ''));
  const usd = names.reduce(
    (sum, name) => sum + Number(/\$([\d.,]+)/.exec(name)?.[1]?.replace(',', '') ?? 0),
    0,
  );
  const width = await page.evaluate(() => Math.max(...(Reflect.get(window, 'lineWidths') as number[])));
  return { width, usd };
}

test('who passes writes on is marked, and the lines between zones are as wide as what they carry', async ({
  page,
}) => {
  await page.addInitScript(() => {
    const lineWidths: number[] = [];
    Object.assign(window, { lineWidths });
    const { stroke } = CanvasRenderingContext2D.prototype;
    CanvasRenderingContext2D.prototype.stroke = function (
      this: CanvasRenderingContext2D,
      ...args: readonly unknown[]
    ) {
      // Only lines between zones are round and half transparent.
      if (this.lineCap === 'round' && this.globalAlpha === 0.5) lineWidths.push(this.lineWidth);
      Reflect.apply(stroke, this, args);
    };
  });
  await openAt(page, 'fr-vs-leader', '4s');
  await expect(thing(page, /^Region 1, follower on store 2, relay$/)).toBeAttached();
  await expect(thing(page, /^Region 1, learner on store 5$/)).toBeAttached();
  const shared = await linesOf(page);

  // The same writes, and the leader sends them to everybody itself.
  await page.getByRole('button', { name: 'Rules' }).click();
  await page.getByLabel('Writes to other zones').selectOption('leader');
  await page.getByRole('button', { name: 'Run with these rules' }).click();
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await pause(page);
  await page.evaluate(() => void (Reflect.get(window, 'lineWidths') as number[]).splice(0));
  await seek(page, '4s');
  await expect(thing(page, /^Region 1, follower on store 2$/)).toBeAttached();
  const each = await linesOf(page);
  expect(each.usd / shared.usd).toBeGreaterThan(1.6);
  expect(each.width / shared.width).toBeGreaterThan(1.25);
});

test('the rules say what another way between zones would save, before it is taken', async ({ page }) => {
  await openAt(page, 'fr-three-az-learners', '2s');
  await page.getByRole('button', { name: 'Rules' }).click();
  const dial = page.getByLabel('Writes to other zones');
  const effect = page.getByRole('dialog').getByRole('status');
  await expect(dial).toHaveValue('broadcast');
  await expect(effect).toContainText('About 50 % less between zones here.');
  const apply = page.getByRole('button', { name: 'Run with these rules' });
  await expect(apply).toBeDisabled();
  await dial.selectOption('leader');
  await expect(effect).toHaveText('The leader sends them to every replica itself, as TiKV does.');
  await apply.click();
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await pause(page);
  await seek(page, '2s');
  expect((await frameOf(page)).peers.filter(({ note }) => note === 'relaying')).toEqual([]);

  await openAt(page, 'first-light', '1s');
  await page.getByRole('button', { name: 'Rules' }).click();
  await dial.selectOption('broadcast');
  await expect(effect).toContainText('0 % less between zones here: no zone would get a write twice.');
});

test('the inspector says from whom each replica gets its entries, and why', async ({ page }) => {
  await openAt(page, 'fr-2-2-1', '3s');
  await thing(page, /^Region 1, leader on store 1/).click();
  await page.getByRole('tab', { name: 'Inspector' }).click();
  const panel = page.getByRole('tabpanel');
  await expect(panel).toContainText('from store 3');
  await expect(panel).toContainText('from the leader: alone in its zone');
  await expect(panel).toContainText('from the leader: same zone');
});
