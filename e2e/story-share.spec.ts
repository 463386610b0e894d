import type { Page } from '@playwright/test';
import { expect, open, pause, seek, freshTest as test, save } from './helpers.ts';
import { badLabels } from './labels.ts';

const SENTENCE = '[data-caption], .story-steps button';

/** A PNG and each picture of a film are drawn from a copy of the pane. The result gives the texts of `selector` in each copy so far. */
async function watchCopies(page: Page): Promise<(selector: string) => Promise<string[][]>> {
  const copies = await page.evaluateHandle(() => {
    const seen: Document[] = [];
    const decode = Reflect.get(HTMLImageElement.prototype, 'decode');
    HTMLImageElement.prototype.decode = function (this: HTMLImageElement) {
      const [type, svg = ''] = this.src.split(/,(.*)/s);
      if (type?.startsWith('data:image/svg') === true) {
        const copy = new DOMParser().parseFromString(decodeURIComponent(svg), 'image/svg+xml');
        for (const style of copy.querySelectorAll('style')) style.remove();
        seen.push(copy);
      }
      return decode.call(this);
    };
    return seen;
  });
  return (selector) =>
    copies.evaluate(
      (seen, wanted) =>
        seen.map((copy) => [...copy.querySelectorAll(wanted)].map(({ textContent }) => textContent ?? '')),
      selector,
    );
}

test('a picture of the story has its sentence and steps, but no verbs @full', async ({ page }) => {
  await open(page, '#/a-store-dies?t=10s&look=story');
  await page.getByRole('button', { name: /^Split/ }).click();
  await page.evaluate(() => window.raftide.idle());
  await pause(page);
  await seek(page, '12s');
  await expect(page.locator('[data-caption]')).toContainText('You split');
  const told = await page.locator(SENTENCE).allTextContents();
  expect(told.length).toBeGreaterThan(3);
  const copied = await watchCopies(page);
  await page.getByRole('button', { name: /^Share/ }).click();

  expect((await save(page, 'Save Story as PNG')).subarray(1, 4).toString()).toBe('PNG');
  expect(await copied(SENTENCE)).toEqual([told]);
  expect(await copied('.story-foot')).toEqual([[]]);

  const written = await page.evaluate(
    (svg) =>
      [...new DOMParser().parseFromString(svg, 'image/svg+xml').querySelectorAll('text')]
        .map(({ textContent }) => textContent)
        .join(''),
    (await save(page, 'Save Story as SVG')).toString(),
  );
  const squeezed = (text: string) => text.replaceAll(/\s/g, '');
  for (const words of [...told, 'Zone 1']) expect(squeezed(written)).toContain(squeezed(words));
  expect(written).not.toContain('Kill capture');
});

for (const [screen, link, key, parts] of [
  ['a curve', '#/fr-vs-leader?vary', null, '.trade-off-mark, .trade-off th button'],
  ['Now break it', '#/ack-before-disk?t=1s', 'b', '.receipt, .breaking-verdict'],
] as const)
  test(`a picture of ${screen} has all of its marks, and no film is offered @full`, async ({ page }) => {
    await open(page, link);
    if (key !== null) await page.keyboard.press(key);
    await expect(page.locator(parts).first()).toBeVisible();
    const copied = await watchCopies(page);
    await page.getByRole('button', { name: /^Share/ }).click();
    await save(page, 'Save Story as PNG');
    expect(await copied(parts)).toEqual([await page.locator(parts).allTextContents()]);
    expect((await save(page, 'Save Story as SVG')).toString()).toContain('>Simulated · ');
    await expect(page.getByRole('button', { name: 'Record' })).toHaveCount(0);
  });

test('an SVG keeps a log’s commit lines, and the hatching of a dead store @full', async ({ page }) => {
  await open(page, '#/a-store-dies?t=4s&log=6');
  await expect(page.locator('.log-entries [data-commit]')).toHaveCount(3);
  await page.getByRole('button', { name: /^Share/ }).click();
  const svg = (await save(page, 'Save Story as SVG')).toString();
  expect(svg.match(/<rect [^>]* width="2\.5"/g)).toHaveLength(3);
  expect(svg).toContain('fill="url(#hatching-');
  expect(svg).not.toContain('"NaN"');
});

test('a picture shows the scope that each cluster has @full', async ({ page }) => {
  await open(page, '#/design/partial-checkpoints/5');
  await expect(page.locator('.streams-head > label select')).toHaveCount(2);
  const copied = await watchCopies(page);
  await page.getByRole('button', { name: /^Share/ }).click();
  await save(page, 'Save Story as PNG');
  expect(await copied('.streams-head > label option[selected]')).toEqual([['global', 'view']]);
  const svg = (await save(page, 'Save Story as SVG')).toString();
  expect(svg.replaceAll(/<[^>]*>/g, ' ').match(/(?<=scope +)\w+/g)).toEqual(['global', 'view']);
});

test('a PNG shows the lines to which the log has scrolled @full', async ({ page }) => {
  await open(page, '#/a-store-dies?t=8s&tool=log');
  await expect(page.getByRole('log').getByText('The script: restart store 3')).toBeInViewport();
  await page.getByRole('button', { name: /^Share/ }).click();
  // That line is magenta, unlike any at the top of the log.
  const magenta = await page.evaluate(
    async (png) => {
      const image = await createImageBitmap(
        new Blob([Uint8Array.from(atob(png), (byte) => byte.charCodeAt(0))]),
      );
      const pen = new OffscreenCanvas(image.width, image.height).getContext('2d');
      pen?.drawImage(image, 0, 0);
      const left = pen?.getImageData(0, 0, image.width / 2, image.height).data ?? new Uint8ClampedArray();
      return left.filter((red, i) => i % 4 === 0 && red > (left[i + 1] ?? 0) + 100).length;
    },
    (await save(page, 'Save Tools as PNG')).toString('base64'),
  );
  expect(magenta).toBeGreaterThan(500);
});

test('in an article’s column, both runs of Now break it are in view @full', async ({ page }) => {
  await page.setViewportSize({ width: 700, height: 700 });
  await page.goto('./?embed=v1&view=story#/ack-before-disk?break=R-ACK-AFTER-PERSIST');
  for (const side of ['safe', 'broken'])
    await expect(page.locator(`[data-side=${side}]`)).toBeInViewport({ ratio: 0.99 });
});

test('each picture of a film tells its own moment, also when the engine answers late @full', async ({
  page,
}) => {
  await page.addInitScript(() => {
    const post = Reflect.get(Worker.prototype, 'postMessage');
    Worker.prototype.postMessage = function (this: Worker, ...message: unknown[]) {
      setTimeout(() => Reflect.apply(post, this, message), 60);
    };
  });
  await open(page, '#/a-store-dies?t=1s&look=story');
  await page.getByRole('combobox', { name: 'Speed' }).selectOption('5');
  const told: string[][] = [];
  for (const at of ['3.5s', '4.1s', '4.7s', '5.3s', '5.9s', '6.5s']) {
    await seek(page, at);
    await page.evaluate(() => new Promise(requestAnimationFrame));
    told.push(await page.locator(SENTENCE).allTextContents());
  }
  expect(new Set(told.map((words) => words.join())).size).toBeGreaterThan(2);

  const copied = await watchCopies(page);
  await page.getByRole('button', { name: /^Share/ }).click();
  await page.getByLabel('from', { exact: true }).fill('3.5s');
  await page.getByLabel('to', { exact: true }).fill('6.5s');
  expect((await save(page, 'Record')).includes('webm')).toBe(true);
  expect(await copied(SENTENCE)).toEqual(told);
  expect((await copied('[data-messages]:not([data-messages="0"])')).flat()).toHaveLength(told.length);
});

test('an embedded story fits its frame and answers a verb', async ({ page }) => {
  await page.setViewportSize({ width: 900, height: 600 });
  await page.goto('./?embed=v1&view=story#/a-store-dies?t=10s');
  await expect(page.locator('[data-caption]')).toContainText('Your turn');
  await expect(page.getByText('Simulated', { exact: true })).toBeVisible();
  await page.getByRole('button', { name: /^Kill capture/ }).click();
  await expect(page.locator('[data-caption]')).toContainText('You killed');
  await pause(page);
  await seek(page, '18s');
  await expect(page.locator('[data-caption]')).toContainText('behind');
  await page.screenshot({ path: test.info().outputPath('embed.png') });
  for (const verb of [/^Split/, /^Merge/, /^Move leader/, /^Kill capture/, /^HLC/, 'Undo'])
    await expect(page.getByRole('button', { name: verb })).toBeInViewport({ ratio: 1 });
  expect(await badLabels(page)).toEqual([]);
});
