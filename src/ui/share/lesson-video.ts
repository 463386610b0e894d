import type { TimeRange } from '../../model/range.ts';
import { US_PER_S } from '../../model/time.ts';
import { DISPLAY_CHOICE_KEYS } from '../../scenario/link/display-choices.ts';
import { readingTimeUs } from '../narration/reading.ts';
import type { Controller } from '../state/controller.ts';
import { goToLessonStop } from '../state/lesson-moves.ts';
import { timedLessonStopsOf, updateLessonState, type Lesson } from '../state/lesson.ts';
import { pictureOnScreen } from '../state/picture-on-screen.ts';
import type { UiState } from '../state/store.ts';
import { translateStory } from '../strings/index.ts';
import { FRAMES_PER_S, type Shot } from './video.ts';

/** How many frames show the run playing from one caption to the next. */
const MOVE_FRAMES = 15;

const CHANGED_BY_LESSON = [
  ...DISPLAY_CHOICE_KEYS,
  'tool',
  'selection',
  'followedTxn',
  'chosenPicture',
] as const satisfies readonly (keyof UiState)[];

/**
 * Plays a lesson on the page for a video, and yields whenever the page shows a frame. Each caption is held for its reading time. Afterward
 * the page is put back as it was, except for the playhead.
 */
export async function* lessonShots(controller: Controller, lesson: Lesson): AsyncGenerator<Shot> {
  const { store } = controller.run;
  const before = store.getState();
  const stops = () => timedLessonStopsOf(store.getState().lesson ?? lesson);
  store.setState({ lesson });
  try {
    for (let index = 0; index < stops().length; index++) {
      const from = store.getState().cursor;
      await goToLessonStop(controller, index);
      const stop = stops()[index];
      // The last captions may have turned out to wait for events that never happen.
      if (stop === undefined) return;
      const share = (index + 1) / stops().length;
      if (index > 0 && stop.at > from + 1 && pictureOnScreen(store.getState())?.show !== 'rule')
        yield* moveShots(controller, index, { from, to: stop.at }, share);
      const readingS = readingTimeUs(translateStory(lesson.run.id, stop.caption)) / US_PER_S;
      yield { frames: Math.ceil(readingS * FRAMES_PER_S), share };
    }
  } finally {
    if (before.lesson?.isOpen === true && !store.signal.aborted)
      await goToLessonStop(controller, before.lesson.index, before.lesson.isAsking ? 'ask' : 'jump');
    else
      store.setState({
        lesson: before.lesson,
        ...Object.fromEntries(CHANGED_BY_LESSON.map((key) => [key, before[key]])),
      });
  }
}

/** Shows the lesson on its way to the stop `index`, with the caption before it, and then at that stop. */
async function* moveShots(
  controller: Controller,
  index: number,
  { from, to }: TimeRange,
  share: number,
): AsyncGenerator<Shot> {
  updateLessonState(controller.store, { index: index - 1, move: { to: index } });
  for (let frame = 0; frame < MOVE_FRAMES; frame++) {
    await controller.seek(Math.round(from + ((to - from) * frame) / MOVE_FRAMES));
    yield { frames: 1, share };
  }
  await goToLessonStop(controller, index);
}
