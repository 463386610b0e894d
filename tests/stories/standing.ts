import type { Engine } from '../../src/engine/index.ts';
import { stripMarkup } from '../../src/ui/narration/markup.ts';
import { authoredCaptionsSoFar } from '../../src/ui/narration/narrate.ts';
import { advancePlayhead } from '../../src/ui/narration/pace.ts';
import { timedLessonStopsOf, type Lesson } from '../../src/ui/state/lesson.ts';
import { INITIAL_UI_STATE } from '../../src/ui/state/store.ts';
import { playbackSpeedRangesOf } from '../../src/ui/state/story-pace.ts';
import { loadLanguage } from '../../src/ui/strings/index.ts';

/** A slow machine's frame, in which a playhead could jump over a caption. */
const FRAME_S = 0.2;

/**
 * Plays a finished run at the page's pace, in both languages: from its start, or from the stop at which `lesson` was left.
 * Returns the captions that go before they can be read.
 */
export async function hurriedCaptions(engine: Engine, lesson: Lesson | null = null): Promise<string[]> {
  await loadLanguage('zh');
  const chinese = hurried(engine, lesson);
  await loadLanguage('en');
  return [...hurried(engine, lesson), ...chinese];
}

function hurried(engine: Engine, lesson: Lesson | null): string[] {
  const { doc } = engine;
  const marks = engine.marks();
  const captions = authoredCaptionsSoFar(doc, marks, engine.at, Infinity);
  const captionTimes = { at: captions.map(({ at }) => at), reached: Infinity };
  const state = {
    ...INITIAL_UI_STATE,
    scenario: doc,
    rate: doc.rate,
    marks,
    captionTimes,
    lesson,
    tracedFrom: Infinity,
  };
  const from = (lesson && timedLessonStopsOf(lesson)[lesson.index]?.at) ?? 0;
  const frames: number[] = [];
  for (let now = from; now < (captions.at(-1)?.at ?? 0);) {
    frames.push(captions.findLastIndex(({ at }) => at <= now));
    now = advancePlayhead(playbackSpeedRangesOf({ ...state, cursor: now }, []), now, FRAME_S * 1e6, doc.rate);
  }
  return captions.slice(0, -1).flatMap(({ words }, index) => {
    if (lesson !== null && (captions[index + 1]?.at ?? 0) <= from) return [];
    const stands = frames.filter((shown) => shown === index).length * FRAME_S;
    // Twenty letters or ten Chinese characters a second.
    const needs = Math.max(3, stripMarkup(words).replaceAll(/\p{Script=Han}/gu, '..').length / 20);
    return stands + 1e-6 < needs ? `${stands} s of ${needs}: ${words}` : [];
  });
}
