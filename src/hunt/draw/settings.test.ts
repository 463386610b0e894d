import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { US_PER_S } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { withGcSafeForLateFeeds } from './settings.ts';
import { Rng } from '../../base/rng.ts';
import { withStressedSettings } from '../stress.ts';
import { STORY_CONFIG } from '../../scenario/library/story.ts';

type Changefeed = ScenarioDoc['cluster']['changefeeds'][number];

/** Returns the GC life time that `withGcSafeForLateFeeds` leaves of one second, if a second changefeed is created as `creation` says. */
function lifeTimeWith(creation: Partial<Changefeed>): number {
  const story = must(libraryDoc('first-light'), 'the story');
  const first = { ...must(story.cluster.changefeeds[0], 'its changefeed'), atUs: 0 };
  return withGcSafeForLateFeeds({
    ...story,
    cluster: { ...story.cluster, changefeeds: [first, { ...first, id: 'second', ...creation }] },
    config: { ...story.config, pd: { ...story.config.pd, gcLifeTimeUs: US_PER_S } },
  }).config.pd.gcLifeTimeUs;
}

test('versions may be short-lived where every changefeed exists from the start', () => {
  expect(lifeTimeWith({})).toBe(US_PER_S);
});

test.each([{ atUs: 3 * US_PER_S }, { after: 'workload' }] as const)(
  'versions outlive the run where a changefeed is created late: %o',
  (creation) => {
    expect(lifeTimeWith(creation)).toBe(STORY_CONFIG.pd.gcLifeTimeUs);
  },
);

test('no strain lets garbage collection pass a changefeed that is created late', () => {
  const story = must(libraryDoc('first-light'), 'the story');
  const lifeTimes = (atUs: number) => {
    const changefeeds = story.cluster.changefeeds.map((each) => ({ ...each, atUs }));
    const scenario = { ...story, cluster: { ...story.cluster, changefeeds } };
    return Array.from(
      { length: 20 },
      (_, seed) => withStressedSettings(scenario, Rng.fromSeed(seed)).config.pd.gcLifeTimeUs,
    );
  };
  expect(Math.min(...lifeTimes(0))).toBeLessThan(3 * US_PER_S);
  expect(Math.min(...lifeTimes(3 * US_PER_S))).toBe(STORY_CONFIG.pd.gcLifeTimeUs);
});
