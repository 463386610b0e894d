import { Check, ChevronRight } from 'lucide-react';
import { PUBLISHED_DESIGNS } from '../../scenario/library/designs.ts';
import type { PathStepRef } from '../../scenario/library/paths.ts';
import { BreakRuleScreen } from '../breaking/break-screen.tsx';
import { LessonView } from '../lesson/lesson-view.tsx';
import { usePage, useUi } from '../state/context.ts';
import type { Page } from '../state/page.ts';
import { isLessonFinished, lessonAfterPath } from '../state/lesson-progress.ts';
import type { Screen } from '../state/screen.ts';
import { lessonPathName } from '../state/title.ts';
import { say } from '../strings/index.ts';
import { HeaderBar } from '../widgets/header-bar.tsx';
import { useWindowSize } from '../widgets/use-display-mode.ts';
import { RaftBasicsSceneView } from './scene/basics-scene-view.tsx';
import './course.css';

/** The width in pixels of one course step's button in the header. */
const STEP_BUTTON_PX = 92;
/** The extra width that the title of a series of lessons needs beyond the minimum that the header reserves for a title. */
const LONGER_TITLE_PX = 130;
/** The width of the header without the step buttons. If the window is too narrow for both, the buttons get a row of their own. */
const HEADER_WIDTH_PX = 690;

/** The screen for one step of the course: its lesson, below a navigation bar of the path's steps. */
export function CourseStepScreen({ screen }: { screen: Extract<Screen, { kind: 'path' }> }) {
  const { design, step, brokenRule } = screen;
  const page = usePage();
  const isEmbedded = useUi(({ embed }) => embed !== null);
  const ofScene = useUi(({ lesson }) => (lesson?.panes.showsWrites ? lesson : null));
  const names = Object.values(say.paths.steps[design]);
  const stepsWidthPx = names.length * STEP_BUTTON_PX;
  const isInHeader = useWindowSize().w >= HEADER_WIDTH_PX + stepsWidthPx && !isEmbedded;
  const next = wayOn(page, screen, isEmbedded);
  const tradeOff = step === names.length &&
    design !== 'basics' && {
      label: say.tradeOff.name,
      open: () => page.openFragment(`#/${PUBLISHED_DESIGNS[design].stories[0]}?vary`),
    };
  const title =
    isInHeader && design !== 'basics' ? say.paths.of(lessonPathName(design)) : lessonPathName(design);
  const stepButtons = (
    <div
      className="course-steps"
      data-path={design}
      data-path-step={step}
      data-row={!isInHeader || undefined}
    >
      <Steps {...{ design, step, names }} />
      <button
        type="button"
        className="btn btn-ghost"
        data-path-next=""
        aria-label={next.label}
        title={next.label}
        onClick={next.open}
      >
        <ChevronRight size={15} aria-hidden="true" />
      </button>
    </div>
  );
  return (
    <>
      {!isEmbedded && (
        <HeaderBar title={title} ownPx={stepsWidthPx + LONGER_TITLE_PX}>
          {isInHeader && stepButtons}
        </HeaderBar>
      )}
      {!isInHeader && stepButtons}
      {brokenRule === null ? (
        <LessonView
          scene={ofScene !== null && <RaftBasicsSceneView lesson={ofScene} />}
          onward={tradeOff === false ? next : tradeOff}
          ending={
            tradeOff !== false && (
              <button type="button" className="btn explain" onClick={next.open}>
                {next.label}
              </button>
            )
          }
          openPrevious={step === 1 ? undefined : () => page.openStep({ design, step: step - 1 }, Infinity)}
        />
      ) : (
        <BreakRuleScreen key={brokenRule} rule={brokenRule} header={false} />
      )}
    </>
  );
}

function Steps({ design, step, names }: PathStepRef & { names: readonly string[] }) {
  const page = usePage();
  return (
    <nav aria-label={say.paths.title} className="course-parts">
      {names.map((name, index) => {
        const stepRef = { design, step: index + 1 };
        const isCurrentStep = stepRef.step === step;
        return (
          <button
            key={name}
            type="button"
            aria-current={isCurrentStep ? 'step' : undefined}
            onClick={() => page.openStep(stepRef)}
          >
            <b aria-hidden="true">{!isCurrentStep && isLessonFinished(stepRef) ? <Check /> : stepRef.step}</b>
            <span>{name}</span>
          </button>
        );
      })}
    </nav>
  );
}

/**
 * Returns the label and action of the Next button: the next step, the next path, or finally the course's list. An embedded page has no
 * list, and restarts at Basics.
 */
function wayOn(page: Page, { design, step }: PathStepRef, isEmbedded: boolean) {
  const name = Object.values(say.paths.steps[design])[step];
  if (name !== undefined)
    return { label: say.paths.nextStep(name), open: () => page.openStep({ design, step: step + 1 }) };
  const stepRef: PathStepRef | null =
    lessonAfterPath(design) ?? (isEmbedded ? { design: 'basics', step: 1 } : null);
  return stepRef === null
    ? { label: say.course.finish, open: () => page.openFragment('#/course') }
    : { label: say.course.next(lessonPathName(stepRef.design)), open: () => page.openStep(stepRef) };
}
