// @module-tag long

import { expect, test } from 'vitest';
import { engineAt, storyOf } from '../../src/engine/testing.ts';
import { say } from '../../src/ui/strings/index.ts';
import { tellerOf } from './teller.ts';

test('after the owner is stopped, its spans are never said to resume before they are scanned', () => {
  const story = storyOf('a-store-dies', { commands: [] });
  const engine = engineAt(story, 2_000_000);
  engine.act({ do: 'terminate', process: 'capture-a' });
  const tell = tellerOf(engine, story);
  const { scans, hasSpans, caughtUp } = say.story.steps;
  for (const at of [4_200_000, 4_500_000, 5_500_000]) {
    engine.advance(at);
    const words = tell().steps.map((step) => step.words);
    expect(words.slice(-3)).toEqual([scans('capture B'), hasSpans(2), caughtUp]);
  }
});
