import { partOf } from '../tests/matrix.ts';
import { expect, open } from './helpers.ts';
import { canvasTest as test, expectWholeLabels, fetched } from './labels.ts';

/** Each kind of picture at a busy moment: in the story view, and in the lessons that draw it. */
const PICTURES = {
  views: ['ckpt-view-fails?t=5s', 'design/partial-checkpoints/1?stop=4'],
  cluster: ['a-store-dies?t=4.6s', 'design/basics/5?question'],
  write: [
    'design/basics/1?stop=4',
    'design/basics/3?stop=3',
    'design/basics/4?stop=2',
    'design/basics/4?stop=3',
  ],
  log: ['incomplete-log?t=3.2s', 'design/follower-replication/4?stop=2'],
  tide: ['resolved-ts?t=7s', 'design/ticdc/1?stop=3'],
  sorter: ['three-streams?t=5.35s', 'design/ticdc/3?stop=2'],
  spans: ['capture-joins?t=9s', 'design/ticdc/5?stop=3'],
  sink: ['mq-consumer?t=7.5s', 'design/ticdc/4?stop=3', 'design/ticdc/6?stop=3'],
  gate: ['ddl-every-kind?t=6s'],
  alerts: ['alerts-fire?t=8s'],
  clocks: ['hlc-transfer?t=3.6s', 'design/rawkv-cdc/2?stop=4'],
  copies: ['rawkv-case-1?t=2s', 'design/rawkv-cdc/4?stop=2'],
  accounts: ['dr-nothing?t=7.2s', 'design/undo/1?stop=3'],
  histories: ['dr-undo?t=8.5s', 'design/undo/2?stop=3', 'design/undo/3?stop=3'],
  relay: [
    'fr-vs-leader?t=3s',
    'design/follower-replication/2?stop=2',
    'design/follower-replication/5?question',
  ],
  transactions: ['txn-bank?t=4.5s'],
  reads: ['reads-three-ways?t=4s'],
};

/** Common screens, and the sizes just past a breakpoint, where a layout has the least room. */
const WIDTHS = [1366, 1536, 1920, 360, 412, 481, 600, 700, 701, 820, 901, 1000, 1100, 1200, 1280];
const HEIGHTS = [768, 801, 861, 1080, 481, 561, 640, 701, 740];
/** Each width takes every third height, and its neighbours take the others. */
const SIZES = WIDTHS.flatMap((width, column) =>
  HEIGHTS.filter((_, row) => row % 3 === column % 3).map((height) => ({ width, height })),
);

const CASES = Object.entries(PICTURES).flatMap(([kind, links]) => links.map((link) => ({ kind, link })));

for (const { kind, link } of partOf(CASES, 11))
  test(`the ${kind} picture holds while the window is resized: ${link}`, async ({ page }) => {
    test.slow();
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await open(page, `#/${link}`);
    await expect(page.locator('[data-lesson]:not([data-stop]), main progress')).toHaveCount(0);
    await fetched(page);
    for (const size of partOf(SIZES, 8)) {
      await page.setViewportSize(size);
      await expectWholeLabels(page, `${size.width} × ${size.height}`);
    }
  });
