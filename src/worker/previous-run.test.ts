import { expect, test } from 'vitest';
import { must } from '../base/assert.ts';
import { createEngineCore } from '../engine/core.ts';
import { storyOf } from '../engine/testing.ts';
import { US_PER_S } from '../model/time.ts';
import { withTimers } from '../scenario/document/with-timers.ts';
import { PreviousRunCache } from './previous-run.ts';

const STORY = storyOf('a-store-dies');

function keptAfterSwitch(bytesMax?: number): PreviousRunCache {
  const [fast, real] = [STORY, withTimers(STORY, 'real')].map((scenario) => {
    const built = createEngineCore(scenario, { history: true });
    return built.ok ? built.value : null;
  });
  fast?.advance(4 * US_PER_S);
  const former = new PreviousRunCache(bytesMax);
  former.keep(must(fast, 'a run'), must(real, 'a run'));
  former.makeRoomFor(must(real, 'a run'));
  return former;
}

test('switching back finds the run, and an action there keeps the later commands', () => {
  const engine = keptAfterSwitch().take(withTimers(withTimers(STORY, 'real'), 'watchable'), 2 * US_PER_S);
  expect(engine?.at).toBe(2 * US_PER_S);
  engine?.act({ do: 'splitRegion', region: 4 });
  expect(engine?.doc.commands.slice(1)).toEqual(STORY.commands);
});

test('another document does not get it, and it is dropped beyond the memory bound', () => {
  expect(keptAfterSwitch().take({ ...STORY, seed: STORY.seed + 1 }, US_PER_S)).toBeNull();
  expect(keptAfterSwitch(1_000).take(STORY, US_PER_S)).toBeNull();
});
