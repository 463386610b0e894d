// @module-tag long

import { afterEach, expect, test, vi } from 'vitest';
import { AssertionError } from '../../base/assert.ts';
import { EngineCore } from '../core.ts';
import { storyWithoutCommands } from '../outcome/testing.ts';
import { runFailureSearchJob } from './job.ts';

afterEach(() => vi.restoreAllMocks());

function noticedIn(scenario = storyWithoutCommands('first-light', 1)) {
  const played = runFailureSearchJob({
    scenario,
    goal: { on: 'violation' },
    nemesis: false,
    control: null,
    toEnd: true,
  });
  if (!played.ok) throw new Error(played.error);
  return played.value.noticed;
}

test('only a run that reaches its end shows that nobody noticed', () => {
  expect(noticedIn()).toEqual([]);
  vi.spyOn(EngineCore.prototype, 'advance').mockImplementation(() => {
    throw new AssertionError('a store panics');
  });
  expect(noticedIn()).toBeUndefined();
});
