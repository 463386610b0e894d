import { ChevronLeft, ChevronRight } from 'lucide-react';
import { memo, useRef } from 'react';
import { firstTrueKey } from '../base/first-true.ts';
import { formatStepTime } from '../narration/step-time.ts';
import { usePage } from '../state/context.ts';
import type { UiState } from '../state/store.ts';
import type { ProtocolStep } from '../narration/command-data.ts';
import { stripMarkup } from '../narration/markup.ts';
import { authoredCaptionsSoFar } from '../narration/narrate.ts';
import type { Narrative } from '../narration/narrate.ts';
import { jumpToCaption } from '../state/next-caption.ts';
import { say } from '../strings/index.ts';

const CAPTIONS_MAX = 9;

/** Under the sentence: the protocol's steps with their times, or a dot for each of the latest captions. Each is a button that seeks. */
export function ProtocolStepsNav({ state, narrative }: { state: UiState; narrative: Narrative }) {
  const { controller } = usePage();
  const { scenario, marks, cursor, tracedFrom } = state;
  const { steps, stepsFrom } = narrative;
  const goToStep = (index: number) => {
    controller.pause();
    void controller.seek(index);
  };
  if (steps.length === 0) {
    const captions =
      scenario === null || state.episode !== null
        ? []
        : authoredCaptionsSoFar(scenario, marks, cursor, tracedFrom ?? -1);
    return (
      <nav aria-label={say.story.captions} className="story-steps" data-dots="">
        {captions.slice(-CAPTIONS_MAX).map(({ at, words }, index, shown) => (
          <button
            key={`${at} ${words}`}
            type="button"
            data-state={index === shown.length - 1 ? 'current' : 'done'}
            aria-label={say.story.caption(index + 1, stripMarkup(words))}
            onClick={() => void controller.seek(at)}
          >
            <i />
          </button>
        ))}
      </nav>
    );
  }
  const isDone = ({ at }: ProtocolStep) => at !== null && at <= cursor;
  const lastDoneIndex = steps.findLastIndex((step) => isDone(step) || step.isObstacle === true);
  const isEpisodeOver = steps.every(isDone) && cursor > (state.experiment?.closedAt ?? Infinity);
  const currentStep = steps[Math.max(0, lastDoneIndex)];
  const labelOf = (step: ProtocolStep) => (
    <span>
      {step.words} {isDone(step) && <b>{formatStepTime(step, steps, stepsFrom)}</b>}
    </span>
  );
  return (
    <nav aria-label={say.story.steps.title} className="story-steps">
      {steps.map((step, index) => (
        <button
          key={`${index} ${step.words}`}
          type="button"
          data-state={firstTrueKey(
            {
              ahead: !isDone(step) && index !== lastDoneIndex,
              current: index === lastDoneIndex && !isEpisodeOver,
            },
            'done',
          )}
          aria-current={index === lastDoneIndex ? 'step' : undefined}
          disabled={step.at === null}
          onClick={() => goToStep(step.at ?? 0)}
        >
          <i />
          {labelOf(step)}
        </button>
      ))}
      <p aria-hidden="true">{currentStep !== undefined && labelOf(currentStep)}</p>
    </nav>
  );
}

/** Buttons that jump to the previous and next sentence. Unlike with the arrow keys, a run that was playing continues from there. */
export const PrevNextSentenceButtons = memo(function PrevNextSentenceButtons() {
  const { controller } = usePage();
  // Finding the next sentence of the narration takes several seeks, so a second click waits for the first to finish.
  const navigationQueue = useRef(Promise.resolve());
  const goToAdjacentStep = (direction: 1 | -1) => {
    navigationQueue.current = navigationQueue.current.then(() => jumpToCaption(controller, direction));
  };
  return (
    <span className="story-turn" data-repeats="">
      <button
        type="button"
        aria-label={say.story.back}
        title={`${say.story.back} (←)`}
        onClick={() => goToAdjacentStep(-1)}
      >
        <ChevronLeft aria-hidden="true" />
      </button>
      <button
        type="button"
        aria-label={say.story.forward}
        title={`${say.story.forward} (→)`}
        onClick={() => goToAdjacentStep(1)}
      >
        <ChevronRight aria-hidden="true" />
      </button>
    </span>
  );
});
