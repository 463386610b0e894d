import type { Page } from '@playwright/test';
import { expect, open, openMenu, painted, pause, seek, freshTest as test, save } from './helpers.ts';
import { badLabels, fetched } from './labels.ts';
import { ANY_TEXT, containing, forkEn, say, startingWith, youKilled } from './strings.ts';

test.use({ hasPixels: true });

const SENTENCE = '[data-caption], .story-steps button';

const squeezed = (text: string) => text.replaceAll(/\s/g, '');

/** A PNG and each frame of a film are drawn from an SVG. The result gives the text of each SVG so far, without spaces. */
async function watchCopies(page: Page): Promise<() => Promise<string[]>> {
  const copies = await page.evaluateHandle(() => {
    const seen: string[] = [];
    const decode = Reflect.get(HTMLImageElement.prototype, 'decode');
    HTMLImageElement.prototype.decode = function (this: HTMLImageElement) {
      const [type, svg = ''] = this.src.split(/,(.*)/s);
      if (type === 'data:image/svg+xml') {
        const copy = new DOMParser().parseFromString(decodeURIComponent(svg), 'image/svg+xml');
        seen.push([...copy.querySelectorAll('text')].map(({ textContent }) => textContent).join(''));
      }
      return decode.call(this);
    };
    return seen;
  });
  return async () => (await copies.jsonValue()).map(squeezed);
}

/** How far the saved PNG is from a screenshot within `part`: the largest difference in the mean green (0 to 255) of an 8 px square. */
async function differenceOf(page: Page, pane: string, part: string): Promise<number> {
  await expect(page.locator(part)).toBeVisible();
  await fetched(page);
  await painted(page);
  const view = pane === say.dock.title ? '[data-view=details]' : '[data-view=story], [data-view=breaking]';
  const screen = await page.screenshot();
  const share = page.getByRole('button', { name: startingWith(say.header.share) });
  if (!(await share.isVisible())) await openMenu(page);
  await share.click();
  const png = await save(page, say.sharing.save(pane, 'PNG'));
  return page.locator(part).evaluate(
    async (element, given) => {
      const box = element.getBoundingClientRect();
      const origin = element.closest(given.view)?.getBoundingClientRect() ?? box;
      const [columns, rows] = [box.width >> 3, box.height >> 3];
      const squaresOf = async (file: string, x: number, y: number, scale: number) => {
        const blob = new Blob([Uint8Array.fromBase64(file)]);
        const side = 8 * scale;
        const pen = new OffscreenCanvas(columns * side, rows * side).getContext('2d', {
          willReadFrequently: true,
        });
        if (pen === null) throw new Error('no canvas');
        pen.drawImage(await createImageBitmap(blob), -x * scale, -y * scale);
        return Array.from({ length: columns * rows }, (_, n) => {
          const { data } = pen.getImageData((n % columns) * side, Math.floor(n / columns) * side, side, side);
          return data.reduce((green, value, i) => (i % 4 === 1 ? green + value : green), 0) / side ** 2;
        });
      };
      const [x, y] = [Math.round(box.x), Math.round(box.y)];
      const seen = await squaresOf(given.screen, x, y, 1);
      const saved = await squaresOf(given.png, x - origin.x, y - origin.y, 2);
      return Math.max(...seen.map((green, i) => Math.abs(green - (saved[i] ?? 0))));
    },
    { view, screen: screen.toString('base64'), png: png.toString('base64') },
  );
}

for (const [name, link, pane, part] of [
  ['an election', '#/a-store-dies?t=4.4s&tool=log', say.story.screen, '.story-body'],
  ['transactions @full', '#/txn-bank?t=4.5s', say.story.screen, '.story-body'],
  ['a lesson @full', '#/design/basics/1?stop=4', say.story.screen, '.write-scene'],
  ['a scrolled log @full', '#/a-store-dies?t=8s&tool=log', say.dock.title, '[role=log]'],
] as const)
  test(`a PNG looks like the screen of ${name}`, async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await open(page, link);
    // Antialiasing alone makes a difference of about 20.
    expect(await differenceOf(page, pane, part)).toBeLessThan(40);
  });

test('a picture of the story has its sentence and steps, but no verbs @full', async ({ page }) => {
  await open(page, '#/a-store-dies?t=10s&look=story');
  await page.getByRole('button', { name: startingWith(say.story.verbs.names.split) }).click();
  await page.evaluate(() => window.raftide.idle());
  await pause(page);
  await seek(page, '12s');
  await expect(page.locator('[data-caption]')).toContainText('You split');
  const sentences = await page.locator(SENTENCE).allTextContents();
  expect(sentences.length).toBeGreaterThan(3);
  const copied = await watchCopies(page);
  await page.getByRole('button', { name: startingWith(say.header.share) }).click();

  expect((await save(page, say.sharing.save(say.story.screen, 'PNG'))).subarray(1, 4).toString()).toBe('PNG');
  const [written] = await copied();
  for (const words of [...sentences, 'AZ 1']) expect(written).toContain(squeezed(words));
  expect(written).not.toContain(squeezed(say.story.verbs.names.kill));
});

for (const [screen, link, key, parts] of [
  ['a curve', '#/fr-vs-leader?vary', null, '.trade-off-mark, .trade-off th button'],
  [say.breaking.offer, '#/ack-before-disk?t=1s', 'b', '.receipt, .breaking-verdict'],
  [forkEn.title, '#/stale-leader?t=1s', 'b', '.fork-card, .fork-harm, .fork-saved'],
] as const)
  test(`a picture of ${screen} has its labels, and no film is offered @full`, async ({ page }) => {
    await open(page, link);
    if (key !== null) await page.keyboard.press(key);
    await expect(page.locator(parts).first()).toBeVisible();
    const copied = await watchCopies(page);
    await page.getByRole('button', { name: startingWith(say.header.share) }).click();
    await save(page, say.sharing.save(say.story.screen, 'PNG'));
    const [written] = await copied();
    for (const words of await page.locator(parts).allInnerTexts()) expect(written).toContain(squeezed(words));
    expect((await save(page, say.sharing.save(say.story.screen, 'SVG'))).toString()).toContain(
      '>Simulated · ',
    );
    await expect(page.getByRole('button', { name: say.sharing.record })).toHaveCount(0);
  });

test('an SVG keeps a log’s commit lines, and the hatching of a dead store @full', async ({ page }) => {
  await open(page, '#/a-store-dies?t=4s&log=6');
  await expect(page.locator('.log-entries [data-commit]')).toHaveCount(3);
  await page.getByRole('button', { name: startingWith(say.header.share) }).click();
  const svg = (await save(page, say.sharing.save(say.story.screen, 'SVG'))).toString();
  expect(svg.match(/<rect [^>]* width="2\.5"/g)).toHaveLength(3);
  expect(svg).toContain('fill="url(#hatching-');
  expect(svg).not.toContain('"NaN"');
});

test('a picture shows the scope that each cluster has @full', async ({ page }) => {
  await open(page, '#/ckpt-global-vs-partial?t=2.99s');
  await expect(page.locator('.streams-head > label select')).toHaveCount(2);
  await page.getByRole('button', { name: startingWith(say.header.share) }).click();
  const svg = (await save(page, say.sharing.save(say.story.screen, 'SVG'))).toString();
  expect(svg.replaceAll(/<[^>]*>/g, ' ').match(/(?<=scope +)\w+/g)).toEqual(['global', 'view']);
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
  await page.getByRole('combobox', { name: say.story.transport.speed }).selectOption('5');
  const sentences: string[][] = [];
  for (const at of ['3.5s', '4s', '4.5s', '5s', '5.5s', '6s', '6.5s']) {
    await seek(page, at);
    await page.evaluate(() => new Promise(requestAnimationFrame));
    // A step without room for its time, or for its name, keeps that text for screen readers only.
    const shown = await page.locator(SENTENCE).evaluateAll((parts) =>
      parts.map(({ dataset, textContent }, i) => {
        if (dataset['shows'] === 'dot') return '';
        const time = dataset['shows'] === 'name' ? parts[i]?.querySelector('b')?.textContent : undefined;
        return textContent.replace(time ?? '', '');
      }),
    );
    sentences.push(shown);
  }
  expect(new Set(sentences.map((words) => words.join())).size).toBeGreaterThan(2);

  const copied = await watchCopies(page);
  // Messages are painted on a canvas, so their count is read from the page as each frame is copied.
  const messages = await page.locator('[data-messages]').evaluateHandle((stage) => {
    const counts: number[] = [];
    const serialize = Reflect.get(XMLSerializer.prototype, 'serializeToString');
    XMLSerializer.prototype.serializeToString = function (this: XMLSerializer, root: Node) {
      counts.push(Number(stage.dataset['messages']));
      return serialize.call(this, root);
    };
    return counts;
  });
  await page.getByRole('button', { name: startingWith(say.header.share) }).click();
  await page.getByLabel(say.sharing.from, { exact: true }).fill('3.5s');
  await page.getByLabel(say.sharing.to, { exact: true }).fill('6.5s');
  expect((await save(page, say.sharing.record)).includes('webm')).toBe(true);
  const frames = await copied();
  expect(frames).toHaveLength(sentences.length);
  for (const [i, texts] of sentences.entries())
    for (const words of texts) expect(frames[i]).toContain(squeezed(words));
  expect((await messages.jsonValue()).filter((count) => count > 0)).toHaveLength(sentences.length);
});

test('an embedded story fits its frame and answers a verb', async ({ page }) => {
  await page.setViewportSize({ width: 900, height: 600 });
  await page.goto('./?embed=v1&view=story#/a-store-dies?t=10s');
  await expect(page.locator('[data-caption]')).toContainText(say.lesson.yourTurn);
  await expect(page.getByText(say.sharing.simulated, { exact: true })).toBeVisible();
  await page.getByRole('button', { name: startingWith(say.story.verbs.names.kill) }).click();
  await expect(page.locator('[data-caption]')).toContainText(containing(youKilled(ANY_TEXT)));
  await pause(page);
  await seek(page, '18s');
  await expect(page.locator('[data-caption]')).toContainText('behind');
  await page.screenshot({ path: test.info().outputPath('embed.png') });
  for (const verb of [
    startingWith(say.story.verbs.names.split),
    /^Merge/,
    startingWith(say.story.verbs.names.move),
    startingWith(say.story.verbs.names.kill),
    /^HLC/,
    say.timeline.undo,
  ])
    await expect(page.getByRole('button', { name: verb })).toBeInViewport({ ratio: 1 });
  expect(await badLabels(page)).toEqual([]);
});
