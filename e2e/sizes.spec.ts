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

/** A story of every subject at a busy moment, and the dock with the two tools that paint. */
const STORIES = [
  'a-store-dies?t=4.6s',
  'a-store-dies?t=4.755s&sel=region:6&tool=messages',
  'first-light?t=6s&tool=heat',
  'hlc-transfer?t=3.6s',
  'mq-consumer?t=7.5s',
  'txn-bank?t=4.5s',
  'txn-follow?t=2.2062s',
  'txn-locks-move?t=6.3s',
  'dr-redo?t=8.5s',
  'dr-undo?t=1.5s',
  'fr-vs-leader?t=3s',
  'ckpt-view-fails?t=8s',
  'many-changefeeds?t=3s',
  'ddl-every-kind?t=6s',
  'store-lost?t=7s',
  'old-term-entry?t=7s',
  'incomplete-log?t=3.2s',
  'stuck-quorum?t=6s',
  'split-vote?t=3.6s',
  'slow-capture?t=3.9s',
  'one-lock-holds-all?t=6s',
  'lost-lease?t=4.8s',
  'forgotten-lease?t=5.6s',
  'ckpt-slow-view?t=6s',
  'fr-agent-crash?t=4s',
  'capture-joins?t=9s',
  'rawkv-case-1?t=2s',
  'h9-cas-order?t=3s',
  'new',
];

/** From a small phone to a desk, with a phone under its browser's bars and one on its side. */
const DEVICES = [
  { width: 1440, height: 900 },
  { width: 820, height: 1180 },
  { width: 390, height: 844 },
  { width: 360, height: 740 },
  { width: 390, height: 664 },
  { width: 844, height: 390 },
];

/** Common screens, and the sizes just past a breakpoint, where a layout has the least room. */
const WIDTHS = [1366, 1536, 1920, 360, 412, 481, 600, 700, 701, 820, 901, 1000, 1100, 1200, 1280];
const HEIGHTS = [768, 801, 861, 1080, 481, 561, 640, 701, 740];
/** Each width takes every third height, and its neighbours take the others. */
const SIZES = WIDTHS.flatMap((width, column) =>
  HEIGHTS.filter((_, row) => row % 3 === column % 3).map((height) => ({ width, height })),
);

const pictures = partOf(Object.values(PICTURES).flat(), 11);
const stories = partOf(STORIES, 6);

// A screen that is in both lists is opened once.
for (const link of new Set([...pictures, ...stories]))
  test(`no label collides or is cut while the window is resized: ${link}`, async ({ page }) => {
    test.slow();
    await page.emulateMedia({
      colorScheme: stories.indexOf(link) % 2 === 1 ? 'dark' : 'light',
      reducedMotion: stories.includes(link) ? 'no-preference' : 'reduce',
    });
    await open(page, `#/${link}`);
    await expect(page.locator('[data-lesson]:not([data-stop]), main progress')).toHaveCount(0);
    await fetched(page);
    const sizes = [
      ...(stories.includes(link) ? DEVICES : []),
      ...(pictures.includes(link) ? partOf(SIZES, 8) : []),
    ];
    for (const size of sizes) {
      await page.setViewportSize(size);
      await expectWholeLabels(page, `${size.width} × ${size.height}`);
    }
  });
