import { ChevronLeft, ChevronRight } from 'lucide-react';
import { memo, useRef } from 'react';
import { firstTrueKey } from '../base/first-true.ts';
import { clamp } from '../base/geometry.ts';
import { labelFont, textWidth } from '../base/text-width.ts';
import { formatStepTime } from '../narration/step-time.ts';
import { usePage } from '../state/context.ts';
import type { UiState } from '../state/store.ts';
import type { ProtocolStep } from '../narration/command-data.ts';
import { stripMarkup } from '../narration/markup.ts';
import { authoredCaptionsSoFar } from '../narration/narrate.ts';
import type { Narrative } from '../narration/narrate.ts';
import { jumpToCaption } from '../state/next-caption.ts';
import { say } from '../strings/index.ts';
import { stepDetailsThatFit } from './step-details.ts';
import { useSize } from '../widgets/canvas-layer.tsx';

const CAPTIONS_MAX = 9;
const DOT_PX = 24;
/** The width of a step's dot and of the line before it, in em. `story.css` draws them. */
const STEP_EM = 3.3;
/** If the steps' dots would leave the current step's name less room than this, they follow the name in a row that scrolls. */
const WORDS_LEAST_PX = 110;

/** Under the sentence: the protocol's steps with their times, or a dot for each of the latest captions. Each is a button that seeks. */
export function ProtocolStepsNav({
  state,
  narrative,
  unit,
}: {
  state: UiState;
  narrative: Narrative;
  unit: number;
}) {
  const row = useRef<HTMLElement>(null);
  const { w } = useSize(row);
  const { controller } = usePage();
  const { scenario, marks, cursor, tracedFrom } = state;
  const { steps, stepsFrom } = narrative;
  if (steps.length === 0) {
    const captions =
      scenario === null || state.episode !== null
        ? []
        : authoredCaptionsSoFar(scenario, marks, cursor, tracedFrom ?? -1);
    return (
      <nav ref={row} aria-label={say.story.captions} className="story-steps" data-dots="">
        {captions
          .slice(-clamp(Math.floor(w / DOT_PX), 1, CAPTIONS_MAX))
          .map(({ at, words }, index, shown) => (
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
  const font = labelFont(14.5, unit, 600, 12);
  const widths = steps.map((step) => {
    const time = isDone(step) ? formatStepTime(step, steps, stepsFrom) : '';
    const widthOf = (text: string) => textWidth(text, font) + STEP_EM * font.px;
    return { dot: widthOf(''), name: widthOf(step.words), time: widthOf(`${step.words} ${time}`) };
  });
  const details = stepDetailsThatFit(widths, Math.max(0, lastDoneIndex), w);
  // If only the current step can be named, its name follows a compact row of dots.
  const fit = firstTrueKey(
    { words: details !== null, dots: steps.length * DOT_PX + WORDS_LEAST_PX <= w },
    'current',
  );
  return (
    <nav ref={row} aria-label={say.story.steps.title} className="story-steps" data-fit={fit}>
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
          data-shows={details?.[index]}
          aria-current={index === lastDoneIndex ? 'step' : undefined}
          disabled={step.at === null}
          onClick={() => controller.pauseAt(step.at ?? 0)}
        >
          <i />
          {labelOf(step)}
        </button>
      ))}
      <p aria-hidden="true" title={currentStep?.words}>
        {currentStep !== undefined && labelOf(currentStep)}
      </p>
    </nav>
  );
}

/** Buttons that jump to the previous and next sentence. Unlike with the arrow keys, a run that was playing continues from there. */
export const PrevNextSentenceButtons = memo(function PrevNextSentenceButtons() {
  const { controller } = usePage();
  const goToAdjacentStep = (direction: 1 | -1) => void jumpToCaption(controller, direction);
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
