import type { Page } from '@playwright/test';
import { expect, open, freshTest as test } from './helpers.ts';
import { say } from './strings.ts';

declare global {
  interface Window {
    /** The calls to a worker that are kept back, by name. */
    held: string[];
    release(): void;
  }
}

/** A worker that never gets to the calls `names`, until the test lets it. */
async function slowWorker(page: Page, names: readonly string[]): Promise<void> {
  await page.addInitScript((held) => {
    const post = Reflect.get(Worker.prototype, 'postMessage');
    const waiting: (() => void)[] = [];
    window.held = [...held];
    window.release = () => {
      window.held = [];
      for (const send of waiting.splice(0)) send();
    };
    Worker.prototype.postMessage = function (this: Worker, ...args: unknown[]) {
      const send = () => void Reflect.apply(post, this, args);
      const name = (args[0] as { path?: string[] }).path?.[0] ?? '';
      // Calls keep their order.
      if (waiting.length > 0 || window.held.includes(name)) waiting.push(send);
      else send();
    };
  }, names);
}

const release = (page: Page) => page.evaluate(() => window.release());

for (const call of ['load', 'seek'])
  test(`while ${call} takes long, the page shows the document and claims nothing @full`, async ({ page }) => {
    await slowWorker(page, [call]);
    await page.goto('./#/mq-consumer?t=7s&tool=checks');
    const sentence = page.locator('[data-caption]');
    await expect(sentence).toHaveText(/^Running .+ up to 7\.0 s\.$/);
    await expect(page.locator('[data-outline]')).toContainText('AZ 1');
    await expect(page.locator('[data-timers]:visible')).toContainText(say.timers.names.watchable);
    await expect(page.locator('[data-result]')).toHaveCount(0);
    await expect(page.locator('#root')).not.toContainText(
      /no changefeed|no Region|sent twice|checks? passed|s behind/,
    );
    const [words, progress] = await Promise.all([
      sentence.boundingBox(),
      page.getByRole('progressbar').boundingBox(),
    ]);
    expect(progress?.y).toBeGreaterThanOrEqual((words?.y ?? Infinity) + (words?.height ?? 0));

    await release(page);
    // The changefeed has not recovered from the crash at 4 s yet.
    await expect(page.locator('[data-result]')).toHaveAttribute('data-result', 'degraded');
    await expect(page.locator('.story-time')).toContainText('7.000 s');
  });

test('Watch from the start ends the wait', async ({ page }) => {
  await slowWorker(page, ['seek']);
  await page.goto('./#/first-light?t=100s');
  await page.getByRole('button', { name: say.waiting.fromStart }).click();
  await release(page);
  await expect(page.getByRole('button', { name: say.timeline.pause })).toBeVisible();
  expect((await page.evaluate(() => window.raftide.moment())).at).toBeLessThan(10_000_000);
});

test('a long seek dims the last picture, and its progress stands in the place of the steps', async ({
  page,
}) => {
  await slowWorker(page, []);
  await open(page, '#/first-light?t=1s');
  await page.evaluate(() => {
    window.held = ['advance'];
    void window.raftide.seek(100);
  });
  await expect(page.locator('[data-caption]')).toHaveText(say.waiting.seeking('100.0 s'));
  await expect(page.locator('.story-body')).toHaveCSS('opacity', '0.4');
  await expect(page.locator('.story-time')).toContainText('1.000 s');
  await page.getByRole('button', { name: say.waiting.stop }).click();
  await release(page);
  await expect(page.locator('.story-body')).toHaveCSS('opacity', '1');
  expect((await page.evaluate(() => window.raftide.moment())).at).toBeLessThan(100_000_000);
});

test('the course and the builder show no story first', async ({ page }) => {
  await slowWorker(page, ['load']);
  await page.goto('./#/course');
  await expect(page.getByRole('dialog').getByRole('link').first()).toBeVisible();
  await expect(page.locator('[data-view="story"]')).toHaveCount(0);
  await page.goto('about:blank');
  await page.goto('./#/new');
  await expect(page.getByRole('main', { name: say.header.builder })).toHaveAttribute('aria-busy', 'true');
  await expect(page.locator('[data-view="story"]')).toHaveCount(0);
  await release(page);
  await expect(page.locator('[data-view="builder"]')).toBeVisible();
});
