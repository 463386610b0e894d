import { useRef } from 'react';
import { isPressed, type Switch } from '../../scenario/library/lessons/switches.ts';
import { usePage, useUi } from '../state/context.ts';
import { pressSwitch } from '../state/your-turn.ts';
import { say, tellStory } from '../strings/index.ts';

/** The switches of a Your turn stop, in the slider's place. */
export function Switches({ switches, story }: { switches: readonly Switch[]; story: string }) {
  const { controller } = usePage();
  const pressed = useUi(({ commands, shownAt }) =>
    switches.map((each) => isPressed(each, commands, shownAt)),
  );
  // What a press does depends on the one before it.
  const pressing = useRef(Promise.resolve());
  return (
    <fieldset className="lesson-options" aria-label={say.lesson.yourTurn}>
      {switches.map((each, index) => (
        <button
          key={each.label}
          type="button"
          data-lesson-try=""
          aria-pressed={pressed[index]}
          onClick={() => {
            pressing.current = pressing.current.then(() => pressSwitch(controller, each));
          }}
        >
          {tellStory(story, each.label)}
        </button>
      ))}
    </fieldset>
  );
}
