// @module-tag long

import { expect, test } from 'vitest';
import { drawsOf, partOf } from '../../../tests/matrix.ts';
import { storyOf } from '../testing.ts';
import { runTrial } from './trial.ts';

const S = 1_000_000;
const STORIES = ['sql-sink', 'mq-consumer', 'storage-sink', 'slow-sink-backpressure', 'many-changefeeds'];

/** Stores, captures, Regions and the changefeeds' targets fail at random; then everything is healed. */
test.each(partOf(STORIES, 5))(
  '%s catches up with every target after trouble',
  (story) => {
    for (let seed = 1; seed <= drawsOf(4); seed++) {
      const trial = runTrial({ ...storyOf(story), seed, untilUs: 12 * S }, { nemesis: true });
      expect(trial, `seed ${seed}`).toMatchObject({ ok: true, value: { failure: null } });
    }
  },
  120_000,
);
