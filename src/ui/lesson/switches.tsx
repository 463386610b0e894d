import { RotateCcw } from 'lucide-react';
import { useEffect, useState } from 'react';
import { isDeepEqual } from '../../base/deep-equal.ts';
import { isPressed, buttonLabelsOf, type ExerciseButton } from '../../scenario/library/lessons/switches.ts';
import { usePage, useUi } from '../state/context.ts';
import { goToLessonStop } from '../state/lesson-moves.ts';
import { isUserActingInLesson } from '../state/lesson.ts';
import { canPressLessonSwitch, pressLessonSwitch } from '../state/lesson-exercise.ts';
import { say, translateStory } from '../strings/index.ts';
import './switches.css';

/**
 * The switches with which the user acts on the run in a lesson's "Your turn" exercise, shown instead of the slider. They use
 * `aria-disabled`, since a disabled button loses the focus.
 */
export function ExerciseSwitches({
  switches,
  story,
}: {
  switches: readonly ExerciseButton[];
  story: string;
}) {
  const page = usePage();
  const pressedStates = useUi(({ commands, shownAt }) =>
    switches.map((each) => isPressed(each, commands, shownAt)),
  );
  const { able, isBusy } = useAble(switches);
  const hasBegun = useUi(isUserActingInLesson);
  const stopIndex = useUi(({ lesson }) => lesson?.index ?? 0);
  return (
    <fieldset className="lesson-options lesson-switches" aria-label={say.lesson.yourTurn} aria-busy={isBusy}>
      {switches.map((each, index) => {
        const isOn = 'on' in each && pressedStates[index] === true;
        const labels = buttonLabelsOf(each).map((label) => translateStory(story, label));
        const [label, other] = isOn ? labels.toReversed() : labels;
        return (
          <button
            key={each.label}
            type="button"
            data-lesson-try=""
            data-on={isOn || undefined}
            data-other-label={other}
            aria-pressed={'replays' in each ? pressedStates[index] : undefined}
            aria-disabled={able[index] === false}
            onClick={() => void pressLessonSwitch(page.controller, each)}
          >
            {label}
          </button>
        );
      })}
      <button
        type="button"
        data-lesson-again=""
        aria-disabled={!hasBegun}
        onClick={() => hasBegun && void goToLessonStop(page.controller, stopIndex)}
      >
        <RotateCcw aria-hidden="true" />
        {say.lesson.again}
      </button>
    </fieldset>
  );
}

/**
 * Returns which of a lesson's switches can act now. The engine is asked again for each shown frame, and answers in order. `isBusy` lets a
 * script wait for the answers while the run is paused.
 */
function useAble(switches: readonly ExerciseButton[]) {
  const page = usePage();
  const [able, setAble] = useState<readonly boolean[]>([]);
  const [isBusy, setBusy] = useState(true);
  useEffect(() => {
    let pendingChecks = 0;
    const applyAvailability = (next: boolean[]) => {
      setAble((last) => (isDeepEqual(last, next) ? last : next));
      if (--pendingChecks === 0) setBusy(false);
    };
    const checkAvailability = () => {
      pendingChecks++;
      setBusy(!page.store.getState().playing);
      Promise.all(switches.map((each) => canPressLessonSwitch(page, each))).then(
        applyAvailability,
        page.crashed,
      );
    };
    checkAvailability();
    const unsubscribe = page.store.subscribe((state, before) => {
      if ((['shown', 'commands', 'navigation', 'playing'] as const).some((key) => state[key] !== before[key]))
        checkAvailability();
    });
    return unsubscribe;
  }, [page, switches]);
  return { able, isBusy };
}
