import type { Page } from '@playwright/test';
import { expect, open, openAt, test } from './helpers.ts';
import { say } from './strings.ts';

/** Each test makes a second request before the first is answered. `ui/state/overlap.test.ts` tries random ones. */

function actions(page: Page): Promise<string[]> {
  return page.evaluate(async () => (await window.raftide.commands()).map(({ action }) => action));
}

test('a story that is opened during a long seek plays undimmed', async ({ page }) => {
  await openAt(page, 'first-light', '0.1s');
  await page.evaluate(() => void window.raftide.seek('100s'));
  await expect(page.locator('[data-waiting=seeking]')).toBeVisible();
  await page.evaluate(() => (location.hash = '#/one-write'));
  await expect(page).not.toHaveTitle(/First light/);
  await expect(page.getByRole('button', { name: say.timeline.pause, exact: true })).toBeEnabled();
  await expect(page.locator('[data-waiting]')).toHaveCount(0);
});

test('two quick removals remove two commands, and two quick undos bring both back', async ({ page }) => {
  await openAt(page, 'one-write', '0.5s', 'script');
  const before = await actions(page);
  const removes = page.getByRole('button', { name: /^Remove/ });
  await expect(removes.nth(1)).toBeAttached();
  await removes.evaluateAll((all: HTMLElement[]) => all.slice(0, 2).forEach((each) => each.click()));
  expect(await actions(page)).toEqual(before.slice(2));
  await page.keyboard.down('ControlOrMeta');
  await Promise.all([page.keyboard.press('z'), page.keyboard.press('z')]);
  await page.keyboard.up('ControlOrMeta');
  expect(await actions(page)).toEqual(before);
});

test('a run plays on when its clocks are switched and switched back', async ({ page }) => {
  await openAt(page, 'first-light', '1s');
  const moment = await page.evaluate(async () => {
    await window.raftide.play();
    for (let i = 0; i < 2; i++) {
      document.querySelector<HTMLElement>('.stage-clocks button[aria-pressed=false]')?.click();
      await new Promise(requestAnimationFrame);
    }
    return window.raftide.moment();
  });
  expect(moment.playing).toBe(true);
  expect(moment.at).toBeGreaterThanOrEqual(1e6);
  await expect(page.locator('.stage-clocks button').first()).toHaveAttribute('aria-pressed', 'true');
});

test('calls that nobody awaits take effect in their order, from any screen', async ({ page }) => {
  await open(page, '#/design/basics/1');
  await expect(page.locator('[data-lesson]')).toBeVisible();
  const [commands, moment] = await page.evaluate(() => {
    const { raftide } = window;
    void raftide.load({ v: 1, id: 'mine', title: 'My own run' });
    void raftide.seek('0.4s');
    void raftide.do('put key=a value=1');
    void raftide.seek('0.6s');
    void raftide.do('put key=b value=1');
    void raftide.undo();
    return Promise.all([raftide.commands(), raftide.moment()]);
  });
  expect(commands).toEqual([{ at: 0.4, action: expect.stringContaining('key=a') }]);
  expect(moment).toMatchObject({ at: 600_000, playing: false });
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('My own run');
  await expect(page).not.toHaveURL(/design/);
});
