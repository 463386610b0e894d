import { useState } from 'react';
import { isDeepEqual } from '../../base/deep-equal.ts';
import { US_PER_MS } from '../../model/time.ts';
import { fillPlaceholders } from '../../scenario/library/lessons/answer.ts';
import { markUpCaption } from '../narration/markup.ts';
import { playbackRateAt } from '../narration/pace.ts';
import { usePage, useUi } from '../state/context.ts';
import { lessonStopForText, type Lesson } from '../state/lesson.ts';
import { playbackSpeedRangesOf } from '../state/story-pace.ts';
import { currentExerciseFeedback } from '../state/lesson-exercise.ts';
import { translateStory } from '../strings/index.ts';

/**
 * How long, in real µs, a new state in a lesson's "Your turn" exercise must last before its sentence is shown. Going back to the question
 * takes longer, since that state mostly occurs briefly between two answers.
 */
const SETTLE_TIMES_US = { answer: 300 * US_PER_MS, question: 1_000 * US_PER_MS };

type Answer = ReturnType<typeof useTrueAnswer>;

/**
 * Returns the sentence that replaces the question of a lesson's "Your turn" exercise; null while the question is shown. An outdated answer
 * gets the kind `passed`: it fades, but keeps its space.
 */
export function useExerciseAnswer(lesson: Lesson): Answer {
  const answer = useTrueAnswer(lesson);
  const { store } = usePage();
  const [shown, setShown] = useState(answer);
  const [state, setState] = useState({ kind: answer?.kind, since: 0 });
  const settleTimeUs = answer === null ? SETTLE_TIMES_US.question : SETTLE_TIMES_US.answer;
  // Use the absolute difference, since a replay moves the playhead back in time.
  const hasLasted = useUi(
    (ui) =>
      !ui.playing ||
      Math.abs(ui.shownAt - state.since) >=
        settleTimeUs * playbackRateAt(playbackSpeedRangesOf(ui, []), ui.shownAt, 1),
  );
  if (state.kind !== answer?.kind) setState({ kind: answer?.kind, since: store.getState().shownAt });
  else if (
    !isDeepEqual(shown, answer) &&
    (hasLasted || lesson.press === null || shown?.kind === answer?.kind)
  )
    setShown(answer);
  return shown === null || shown.kind === answer?.kind ? shown : { ...shown, kind: 'passed', points: '' };
}

function useTrueAnswer(lesson: Lesson) {
  return useUi((state) => {
    const answer = currentExerciseFeedback(state);
    if (answer === null) return null;
    const { kind, points } = answer;
    const sentence = translateStory(lesson.run.id, lessonStopForText(lesson)?.answers?.sentences[kind] ?? '');
    return { kind, points, words: markUpCaption(fillPlaceholders(sentence, answer), points) };
  });
}
