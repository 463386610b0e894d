// @module-tag long

import { expect, test } from 'vitest';
import { playbackSpeedRangesOf } from '../../src/ui/state/story-pace.ts';
import type { UiState } from '../../src/ui/state/store.ts';
import { openTab } from '../page/tab.ts';

test('a click’s steps play in slow motion, unless the visitor wants more speed or less motion', async () => {
  const { store, controller, click } = await openTab('#/a-store-dies?t=1s');
  await click('split');
  await controller.idle();
  const state = store.getState();
  const isSlowed = (changed: Partial<UiState>) =>
    playbackSpeedRangesOf({ ...state, ...changed }, []).some(({ rate }) => rate > 0 && rate < state.rate / 2);
  expect(isSlowed({})).toBe(true);
  expect(isSlowed({ rate: 2 * state.rate })).toBe(false);
  expect(isSlowed({ reducedMotion: true })).toBe(false);
});
