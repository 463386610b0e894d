import { execFileSync } from 'node:child_process';
import { readFileSync, statSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { must } from '../../src/base/assert.ts';
import type { DemoOptions } from '../../src/playwright/index.ts';
import { openDemo } from '../../src/playwright/index.ts';
import { libraryDoc } from '../../src/scenario/library/index.ts';
import { TRADE_OFF_DIAL_IDS } from '../../src/scenario/trade-off/dials.ts';
import { expect, open, painted, freshTest as test } from '../helpers.ts';

test.use({ hasPixels: true });

/** `npm run pictures`: everything in `docs/pictures/`. */

const size = { width: 1280, height: 760 };

function start(page: Page, run: string | object, options: DemoOptions) {
  return openDemo(run, { page, url: './', size, theme: 'light', pace: 0, ...options });
}

/** With a palette, a picture takes a third of the room in the package. */
async function keep(page: Page, name: string, part: Pick<Locator, 'screenshot'> = page): Promise<void> {
  await expect(page.locator('[data-toast]')).toHaveCount(0);
  await painted(page);
  const input = await part.screenshot({ animations: 'disabled', style: '[data-pointer] { display: none }' });
  const filter =
    'split[a][b];[a]palettegen=max_colors=128:reserve_transparent=0[p];[b][p]paletteuse=dither=none';
  execFileSync(
    'ffmpeg',
    ['-y', '-v', 'error', '-i', '-', '-filter_complex', filter, `docs/pictures/${name}.png`],
    { input },
  );
}

test("the README's animation", async ({ page }) => {
  test.setTimeout(1_200_000);
  // About as wide as a README is shown. Above the story's own rate there is no slow motion, which would take a minute.
  const demo = await start(page, 'healthy-cluster', {
    at: '5s',
    size: { width: 1000, height: 640 },
    rate: 1.5,
    pace: 0.7,
  });
  const file = 'docs/pictures/four-verbs.gif';
  await demo.record(file);
  await demo.caption('Click, and see what it costs.');
  await demo.split();
  await demo.merge();
  await demo.moveLeader();
  await demo.killCapture();
  await demo.close();
  expect(statSync(file).size).toBeLessThan(2_000_000);
});

test("the README's lesson", async ({ page }) => {
  test.setTimeout(1_200_000);
  const demo = await start(page, '#/design/undo/3', { size: { width: 1100, height: 600 }, pace: 1 });
  await demo.record('docs/pictures/lesson.gif');
  await demo.hold('6s');
  for (let stop = 2; stop <= 6; stop++) await demo.next();
  await demo.close();
});

/** The parts of the first screen, in the order in which `docs/guides/reading-the-page.md` lists them. */
const PARTS = [
  '[data-caption] > span',
  '[data-ref="process:client-1"]',
  '.stage-band',
  '.stage-water',
  '.stage-span',
  '.stage-target',
  '.chart-title',
  '.story-verbs',
  '.story-play',
];

test('the first screen, with its parts numbered', async ({ page }) => {
  await start(page, 'healthy-cluster', { at: '4.32s' });
  for (const [i, part] of PARTS.entries())
    await page
      .locator(part)
      .first()
      .evaluate((element, number) => {
        const { left, top } = element.getBoundingClientRect();
        const label = document.createElement('b');
        label.textContent = String(number);
        label.style.cssText = `position:fixed;left:${left - 24}px;top:${top - 8}px;width:26px;border-radius:13px;background:#f5a623;color:#000;font:700 16px/26px Inter;text-align:center`;
        document.body.append(label);
      }, i + 1);
  await keep(page, 'stage');
});

test('the Timeline', async ({ page }) => {
  const commands = [
    { at: '3s', do: 'splitRegion', region: 4, key: 'o' },
    { at: '4.5s', do: 'transferLeader', region: 2, store: 1 },
    { at: '6s', do: 'mergeRegion', region: 5, target: 6 },
    { at: '8s', do: 'kill', process: 'capture-b' },
    { at: '14s', do: 'kill', process: 'store-3' },
    { at: '18s', do: 'restart', process: 'store-3' },
  ];
  const scenario = { ...libraryDoc('a-store-dies'), beats: [], commands, untilUs: '20s' };
  await start(page, scenario, { at: '20s', view: 'tracks' });
  await keep(page, 'timeline', page.locator('.tracks-tool[aria-busy=false]'));
});

test('the clicks of the tutorial', async ({ page }) => {
  const demo = await start(page, 'healthy-cluster', { at: '4.32s', rate: 2 });
  await demo.split();
  await keep(page, 'split');
  await page.getByRole('button', { name: 'Messages', exact: true }).click();
  // The whole flow fits at this width.
  await page.setViewportSize({ ...size, width: 1600 });
  await keep(page, 'flow', page.locator('[data-view=flow][aria-busy=false]'));
  await page.setViewportSize(size);
  await page.getByRole('button', { name: 'Tools' }).click();
  await demo.choose('store:1', /^Kill/);
  const { at } = must((await demo.raftide.commands()).at(-1), 'the crash');
  await demo.selectRange(`${at.toFixed(1)}s`, `${(at + 1.8).toFixed(1)}s`);
  await keep(page, 'kill');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Slowest write' }).click();
  await page.getByRole('list', { name: 'Where the time went' }).waitFor();
  await keep(page, 'waterfall', page.locator('.waterfall'));
  await page.getByRole('button', { name: 'Tools' }).click();
  await demo.seek(`${at + 0.8}s`);
  await keep(page, 'back');
});

test('the scenario of the tutorial', async ({ page }) => {
  const [, text = ''] = /```json\n(.*?)```/s.exec(readFileSync('docs/tutorial.md', 'utf8')) ?? [];
  await start(page, JSON.parse(text) as object, { at: '12s' });
  await keep(page, 'mine');
});

test('an election', async ({ page }) => {
  await start(page, 'a-store-dies', { at: '4.5s' });
  await keep(page, 'election');
});

for (const [design, step, stop] of [
  ['rawkv-cdc', 2, 4],
  ['ticdc', 2, 4],
  ['undo', 3, 4],
  ['partial-checkpoints', 2, 4],
  ['follower-replication', 2, 2],
] as const)
  test(`how ${design} works`, async ({ page }) => {
    const demo = await start(page, `#/design/${design}/${step}`, { size: { ...size, height: 680 } });
    for (let passed = 1; passed < stop; passed++) await demo.next();
    await keep(page, design);
  });

for (const story of TRADE_OFF_DIAL_IDS.filter((id) => id !== 'a-store-dies'))
  test(`the dial of ${story}`, async ({ page }) => {
    const demo = await start(page, story, { size: { width: 1366, height: 760 } });
    await demo.vary();
    if (story === 'ycsb-a') await keep(page, 'trade-off');
    // The labels of the scale stand left of the chart's box.
    const { x, y, width, height } = must(
      await page.locator('[data-view=trade-off]').boundingBox(),
      'a chart',
    );
    await keep(page, `dial-${story}`, {
      screenshot: () =>
        page.screenshot({ clip: { x: x - 50, y: y - 6, width: width + 62, height: height + 12 } }),
    });
  });

test('the dock', async ({ page }) => {
  await start(page, 'a-store-dies', { at: '6s', view: 'messages', size: { ...size, height: 900 } });
  await expect(page.locator('[data-view=flow][aria-busy=false]')).toBeVisible();
  await page.waitForLoadState('networkidle');
  await keep(page, 'dock');
});

test.describe('other screens', () => {
  test.use({ viewport: size, colorScheme: 'light', reducedMotion: 'reduce' });
  const SLOWLY = { timeout: 120_000 };

  test('Now break it', async ({ page }) => {
    await open(page, '#/ack-before-disk');
    await page.keyboard.press('b');
    await expect(page.locator('.fork')).toBeVisible(SLOWLY);
    await keep(page, 'break');
  });

  test('Why it broke', async ({ page }) => {
    await open(page, '#/late-heartbeat?break=R-READ-CTX-UNIQUE');
    await expect(page.locator('.lanes svg')).toBeVisible(SLOWLY);
    await keep(page, 'why');
  });

  test('What would help?', async ({ page }) => {
    await page.addInitScript(() => localStorage.setItem('raftide.dock', '383'));
    await open(page, '#/wrong-remedy?t=4.5s');
    await page.getByRole('button', { name: 'What would help?', exact: true }).click();
    await expect(page.locator('.tries output')).toContainText('the cluster recovers', SLOWLY);
    await page.setViewportSize({ width: 1366, height: 900 });
    await keep(page, 'tries', page.locator('.tries'));
  });

  test('the five designs', async ({ page }) => {
    await open(page, '#/first-light?t=3s');
    await page.getByRole('button', { name: 'Lessons and scenarios', exact: true }).click();
    await page.waitForLoadState('networkidle');
    await keep(page, 'designs', page.locator('.design-cards'));
  });

  test('the builder', async ({ page }) => {
    await open(page, '#/new');
    await expect(page.locator('[data-view=builder]')).toHaveAttribute('data-running', 'false', SLOWLY);
    await keep(page, 'builder');
  });

  test('layouts', async ({ page }) => {
    await page.goto('#/layouts');
    await page.locator('.layouts-cell').first().waitFor();
    await keep(page, 'layouts');
  });

  test('a hunt', async ({ page }) => {
    await page.goto('#/hunt/R-VOTE-LOG-CHECK');
    await expect(page.locator('[data-caption]')).toContainText('enough.', SLOWLY);
    await expect(page.getByRole('button', { name: 'Stop' })).toHaveCount(0, SLOWLY);
    await keep(page, 'hunt');
  });
});
