// @module-tag long

import { describe, expect, test } from 'vitest';
import { actionButtonVerbsByPlace } from '../../src/ui/actions/action-button-verbs.ts';
import { stripMarkup } from '../../src/ui/narration/markup.ts';
import { narrate } from '../../src/ui/narration/narrate.ts';
import { FRAME_MS, openTab } from '../page/tab.ts';
import { must } from '../../src/base/assert.ts';

const LEAST_MS = 2_000;
const WATCHED_MS = 40_000;

const ACKNOWLEDGEMENT = /^You asked (PD |the owner )?to [^.]+\.$/;
const NUMBER = /\b(\d[\d.,]*(\s(µs|ms|s)\b)?|one|two|three|four|five|six|seven|eight|nine|ten)/gi;
const withoutFigures = (words: string) => words.replaceAll(NUMBER, '#');

/** The sentences after a verb, until its result has stood. One whose figures change still stands. */
async function sentencesAfter(story: string, seconds: number, place: number) {
  const { store, controller, frame, click } = await openTab(`#/${story}?t=${seconds}s`);
  const verb = must(actionButtonVerbsByPlace(store.getState(), undefined).shown[place], 'a verb');
  await click(verb.id);
  await controller.idle();
  expect(store.getState().episode?.isMine, `${verb.id} is possible`).toBe(true);
  const reported: { words: string; ms: number }[] = [];
  let endMs = WATCHED_MS;
  for (let ms = 0; ms < endMs && store.getState().playing; ms += FRAME_MS) {
    const state = store.getState();
    const words = stripMarkup(narrate(state, state.frame, state.cursor).words);
    const last = reported.at(-1);
    if (last !== undefined && withoutFigures(words) === withoutFigures(last.words))
      Object.assign(last, { words, ms: last.ms + FRAME_MS });
    else reported.push({ words, ms: FRAME_MS });
    if (state.cursor >= (state.experiment?.closedAt ?? Infinity)) endMs = Math.min(endMs, ms + 2 * LEAST_MS);
    await frame();
  }
  return reported;
}

// Each verb is pressed at this second of the story; null where the story does not allow it.
describe.each([
  ['a-store-dies', '', [2, 2, 2, 2]],
  ['ycsb-a', ' @full', [1, 1, 1, 1]],
  ['capture-joins', ' @full', [4.9, 4.9, 4.9, 4.9]],
  ['dr-undo', ' @full', [5, 7, null, 7]],
  ['dr-redo', ' @full', [null, null, 7, null]],
  ['ckpt-global-vs-partial', ' @full', [2.5, 2.5, 2.5, 2.5]],
  ['fr-vs-leader', ' @full', [2, 2, 2, 2]],
])('in %s%s', (story, _tag, moments) => {
  test.each(moments.flatMap((seconds, place) => (seconds === null ? [] : [[place, seconds] as const])))(
    'no sentence after verb %i is replaced within 2 s',
    async (place, seconds) => {
      const reported = await sentencesAfter(story, seconds, place);
      // A sentence that grows still stands, but the words that it gains need their own time.
      const replaced = reported.filter(
        ({ words }, i) => !withoutFigures(reported[i + 1]?.words ?? words).startsWith(withoutFigures(words)),
      );
      expect(replaced.filter(({ ms, words }) => ms < LEAST_MS && !ACKNOWLEDGEMENT.test(words))).toEqual([]);
      expect(reported.at(-1)?.words).not.toMatch(/\b([\d.]+\s\w+)(?:, not| instead of) \1/);
    },
    180_000,
  );
});
