import { expect, test } from 'vitest';
import { Played, variantOf } from '../recovery/testing.ts';

test('a flush-interval that is no duration is refused in a new action, and a saved run warns of it', () => {
  const sink = 's3://b/p?protocol=csv&flush-interval=soon';
  const run = new Played(variantOf('storage-sink', [], [`cluster.changefeeds[0].sink=${sink}`]), 1);
  const words = 'flush-interval: expected a duration such as 5s, got "soon"';
  expect(run.engine.report().warnings).toEqual([expect.stringContaining(words)]);
  expect(run.type(`createChangefeed changefeed=cf-2 sink="${sink}"`)).toContain(words);
});
