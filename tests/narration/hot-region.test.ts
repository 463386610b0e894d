// @module-tag long

import { expect, test } from 'vitest';
import { performClickedAction } from '../../src/engine/free-play.ts';
import { engineAt, storyOf } from '../../src/engine/testing.ts';
import { US_PER_S } from '../../src/model/time.ts';
import { narrateRun } from '../../src/ui/narration/testing.ts';

test('load on a near leader is not said to make writes faster', () => {
  const story = storyOf('a-store-dies');
  const engine = engineAt(story, 2 * US_PER_S);
  performClickedAction(
    engine,
    { do: 'hotRegion', region: 1, perSecond: 200, forUs: 10 * US_PER_S },
    { keeps: 'nothing', continues: 'always' },
  );
  engine.advance(7 * US_PER_S);
  expect(narrateRun(engine, story).experiment?.effects?.filter(({ a, b }) => b < a)).toEqual([]);
});
