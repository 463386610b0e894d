import { embedSnippet } from '../src/ui/share/embed-snippet.ts';
import { expect, painted, freshTest as test } from './helpers.ts';
import { badLabels, watchCanvases } from './labels.ts';

const SIZES = [
  { width: 680, height: 700 },
  { width: 680, height: 400 },
  { width: 340, height: 600 },
  { width: 340, height: 400 },
];

for (const [view, story] of [
  ['story', 'first-light?t=3s'],
  ['map', 'first-light?t=3s'],
  ['story', 'hlc-transfer?t=3.2s'],
] as const)
  test(`an embed of ${story} as ${view} keeps Play, its verbs and its zones in view`, async ({ page }) => {
    await watchCanvases(page);
    await page.goto(`./?embed=v1&view=${view}#/${story}`);
    await page.locator('.stage-cell').first().waitFor();
    for (const size of SIZES) {
      await page.setViewportSize(size);
      await painted(page);
      const controls = await page.locator('.story-play, [data-verb]').all();
      expect(controls).toHaveLength(view === 'story' ? 5 : 1);
      for (const each of [...controls, ...(await page.locator('.stage-band').all())])
        await expect(each, JSON.stringify(size)).toBeInViewport({ ratio: 0.99 });
      expect(await badLabels(page), JSON.stringify(size)).toEqual([]);
    }
  });

test('the snippet fills the column of a blog, and has the chart there', async ({ page, baseURL }) => {
  // A page that names no icon would ask for favicon.ico, and print a 404.
  await page.route('**/blog', (route) =>
    route.fulfill({ contentType: 'text/html', body: '<link rel="icon" href="data:,">' }),
  );
  await page.goto('./blog');
  const snippet = embedSnippet(`${baseURL}#/first-light?t=3s`, 'story', 'A run');
  await page.setContent(
    `<link rel="icon" href="data:,"><body style="margin:0"><article style="max-width:680px">${snippet}</article>`,
  );
  await expect(page.frameLocator('iframe').locator('.chart-title').first()).toBeInViewport();
  expect((await page.locator('iframe').boundingBox())?.width).toBe(680);
  await page.setViewportSize({ width: 340, height: 700 });
  expect((await page.locator('iframe').boundingBox())?.width).toBe(340);
});
