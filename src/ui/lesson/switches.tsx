import { RotateCcw } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { samePlain } from '../../base/same.ts';
import { isPressed, labelsOf, type Switch } from '../../scenario/library/lessons/switches.ts';
import { usePage, useUi } from '../state/context.ts';
import { goToStop } from '../state/lesson-moves.ts';
import { isReadersTurn } from '../state/lesson.ts';
import { canAct, pressSwitch } from '../state/your-turn.ts';
import { say, tellStory } from '../strings/index.ts';
import './switches.css';

/** The switches of a Your turn stop, in the slider's place. They use `aria-disabled`, since a disabled button drops the focus. */
export function Switches({ switches, story }: { switches: readonly Switch[]; story: string }) {
  const page = usePage();
  const pressed = useUi(({ commands, shownAt }) =>
    switches.map((each) => isPressed(each, commands, shownAt)),
  );
  const able = useAble(switches);
  const hasBegun = useUi(isReadersTurn);
  const stop = useUi(({ lesson }) => lesson?.index ?? 0);
  // What a press does depends on the one before it.
  const pressing = useRef(Promise.resolve());
  const press = (each: Switch) => {
    pressing.current = pressing.current.then(async () =>
      (await canAct(page, each)) ? pressSwitch(page.controller, each) : undefined,
    );
  };
  return (
    <fieldset className="lesson-options lesson-switches" aria-label={say.lesson.yourTurn}>
      {switches.map((each, index) => {
        const isOn = 'on' in each && pressed[index] === true;
        const labels = labelsOf(each).map((label) => tellStory(story, label));
        const [label, other] = isOn ? labels.toReversed() : labels;
        return (
          <button
            key={each.label}
            type="button"
            data-lesson-try=""
            data-on={isOn || undefined}
            data-other-label={other}
            aria-pressed={'replays' in each ? pressed[index] : undefined}
            aria-disabled={able[index] === false}
            onClick={() => press(each)}
          >
            {label}
          </button>
        );
      })}
      <button
        type="button"
        data-lesson-again=""
        aria-disabled={!hasBegun}
        onClick={() => hasBegun && void goToStop(page.controller, stop)}
      >
        <RotateCcw aria-hidden="true" />
        {say.lesson.again}
      </button>
    </fieldset>
  );
}

/** Which switches can act. The engine is asked again for each frame shown, and answers in order. */
function useAble(switches: readonly Switch[]): readonly boolean[] {
  const page = usePage();
  const [able, setAble] = useState<readonly boolean[]>([]);
  useEffect(() => {
    const take = (next: boolean[]) => setAble((last) => (samePlain(last, next) ? last : next));
    const ask = () => void Promise.all(switches.map((each) => canAct(page, each))).then(take, page.crashed);
    ask();
    return page.store.subscribe(({ shown, commands, phase }, before) => {
      if (shown !== before.shown || commands !== before.commands || phase !== before.phase) ask();
    });
  }, [page, switches]);
  return able;
}
