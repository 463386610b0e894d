// @module-tag long

import { simulateTradeOffPoint } from '../../src/engine/figures/trade-off-point.ts';
import type { RecordedResults } from '../../src/ui/subjects/recorded.ts';
import { expectRecorded, readRecording } from './recording.ts';
import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { changedScenario } from '../../src/engine/outcome/testing.ts';
import { storyOf } from '../../src/engine/testing.ts';
import { US_PER_S } from '../../src/model/time.ts';
import { withOtherRecoveryMethod, withoutCdc } from '../../src/scenario/document/baselines.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { PUBLISHED_DESIGN_IDS, PUBLISHED_DESIGNS } from '../../src/scenario/library/designs.ts';
import type { PublishedDesignId } from '../../src/scenario/library/designs.ts';
import { headlineMetricBaselineOf, HEADLINE_METRIC_BY_DESIGN } from '../../src/scenario/library/design-of.ts';
import { measured } from '../measured.ts';

type Headline = RecordedResults['cards'][PublishedDesignId];
const recorded = () => readRecording().cards;
const openerOf = (design: PublishedDesignId) => storyOf(PUBLISHED_DESIGNS[design].stories[0]);

function headlineOf(design: PublishedDesignId, story = openerOf(design)): Headline {
  const other = headlineMetricBaselineOf(design, story);
  // Without another run, the story has both clusters, the global one first.
  const sides =
    other === null
      ? simulateTradeOffPoint(story).toReversed()
      : [story, { ...other, stopWhenDrained: story.stopWhenDrained }].flatMap(simulateTradeOffPoint);
  const figure = (side: number) => must(sides[side]?.figures[HEADLINE_METRIC_BY_DESIGN[design]], 'a figure');
  return { own: figure(0), baseline: figure(1) };
}

test.each(PUBLISHED_DESIGN_IDS)('the card of %s in the gallery shows what its runs measure', (design) => {
  expectRecorded('cards', design, headlineOf(design));
});

type Range = readonly [least: number, most: number];
type Change = (story: ScenarioDoc) => ScenarioDoc;

/** What each design depends on, and by how much that must move the figure of each side. */
test.each<[PublishedDesignId, string, Change, Range, Range]>([
  [
    'rawkv-cdc',
    'PD answers 5 ms later, which only a write that asks it waits for',
    (story) =>
      changedScenario(
        story,
        [1, 2, 3].map((n) => `0s fault id=f${n} fault=slow-link from=pd-1 to=store-${n} addUs=5ms`),
      ),
    [-0.3, 0.3],
    [5, 20],
  ],
  [
    'ticdc',
    'a lease lasts 2 s longer',
    ({ config, ...story }) => ({
      ...story,
      // Delay the owner's death by 2 s too, or the two outages would merge into one.
      commands: story.commands.map((each) =>
        each === story.commands.at(-1) ? { ...each, at: each.at + 2 * US_PER_S } : each,
      ),
      config: {
        ...config,
        ticdc: { ...config.ticdc, sessionTtlUs: config.ticdc.sessionTtlUs + 2 * US_PER_S },
      },
    }),
    // A lease of 3 s has at least 2 s left when its capture dies, and one of 5 s at most 5 s.
    [1_300, 3_000],
    [-300, 300],
  ],
  [
    'undo',
    'syncpoints come every 4 s, not every 2 s',
    ({ cluster, ...story }) => ({
      ...story,
      cluster: {
        ...cluster,
        changefeeds: cluster.changefeeds.map((each) => ({ ...each, syncpointIntervalUs: 4 * US_PER_S })),
      },
    }),
    [300, 1_300],
    [0, 0],
  ],
  [
    'partial-checkpoints',
    'the slow view keeps up',
    (story) => ({
      ...story,
      commands: story.commands.map((each) => (each.do === 'slowView' ? { ...each, rowUs: 1_000 } : each)),
    }),
    [-300, 300],
    [-7_800, -6_800],
  ],
  [
    'follower-replication',
    'each zone has one replica, so the leader sends two copies of 1.2 kB fewer',
    ({ cluster, ...story }) => ({
      ...story,
      // The figure is per write, so a part of the run shows it.
      untilUs: 4 * US_PER_S,
      cluster: { ...cluster, stores: cluster.stores.filter(({ learners }) => learners !== true) },
    }),
    [-300, 0],
    [-2_700, -2_200],
  ],
])('the headline of %s moves when %s', (design, _, change, ...ranges) => {
  const [before, after] = [recorded()[design], headlineOf(design, change(openerOf(design)))];
  for (const [side, [least, most]] of [
    ['own', ranges[0]],
    ['baseline', ranges[1]],
  ] as const) {
    expect(after[side] - before[side], side).toBeGreaterThanOrEqual(least);
    expect(after[side] - before[side], side).toBeLessThanOrEqual(most);
  }
});

test.each(PUBLISHED_DESIGN_IDS)(
  'on five seeds, the two sides of %s differ by more than either scatters @full',
  { timeout: 240_000 },
  (design) => {
    const runs = [1, 2, 3, 4, 5].map((seed) => headlineOf(design, { ...openerOf(design), seed }));
    const scatter = (side: keyof Headline) =>
      Math.max(...runs.map((run) => run[side])) - Math.min(...runs.map((run) => run[side]));
    const least = Math.min(...runs.map(({ own, baseline }) => Math.abs(own - baseline)));
    expect(least).toBeGreaterThan(Math.max(scatter('own'), scatter('baseline')));
  },
);

test('without CDC no write waits for PD, and a redo log is measured without syncpoints', () => {
  const story = changedScenario(openerOf('rawkv-cdc'), ['1s kill process=pd-1']);
  expect(measured(withoutCdc(story), 6 * US_PER_S).summary.figures).toMatchObject({
    failedWrites: 0,
    waitedWrites: 0,
  });
  expect(withOtherRecoveryMethod(openerOf('undo'))?.cluster.changefeeds[0]).not.toHaveProperty(
    'syncpointIntervalUs',
  );
});
