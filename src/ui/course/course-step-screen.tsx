import { Check, ChevronRight } from 'lucide-react';
import { Suspense } from 'react';
import { PUBLISHED_DESIGNS, type PublishedDesignId } from '../../scenario/library/designs.ts';
import {
  claimsHref,
  stepsOfLearningPath,
  type LearningPathId,
  type PathStepRef,
} from '../../scenario/library/paths.ts';
import { BreakRuleScreen } from '../breaking/break-screen.tsx';
import { LessonView } from '../lesson/lesson-view.tsx';
import { usePage, useUi } from '../state/context.ts';
import type { Page } from '../state/page.ts';
import { isLessonFinished, lessonAfterPath, markLessonFinished } from '../state/lesson-progress.ts';
import type { Screen } from '../state/screen.ts';
import { lessonPathName } from '../state/title.ts';
import { say } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';
import { HeaderBar } from '../widgets/header-bar.tsx';
import { lazyWithPrefetch } from '../widgets/lazy-with-prefetch.ts';
import './course.css';

const ClaimsTable = lazyWithPrefetch(async () => (await import('./claims/claims-table.tsx')).ClaimsTable);

type CourseScreen = Extract<Screen, { kind: 'path' | 'claims' }>;

interface Way {
  readonly label: string;
  readonly open: () => void;
}

/** The screen for one step of the course: a lesson or a design's table of claims, below a navigation bar for that series of lessons. */
export function CourseStepScreen({ screen }: { screen: CourseScreen }) {
  const { design } = screen;
  const page = usePage();
  const isEmbedded = useUi(({ embed }) => embed !== null);
  const steps = stepsOf(page, design);
  const step = screen.kind === 'claims' ? steps.length : screen.step;
  const nextStep = steps[step];
  const next = nextStep
    ? { ...nextStep, label: say.paths.nextStep(nextStep.label) }
    : wayAfterPath(page, design, isEmbedded);
  const name = lessonPathName(design);
  const copyClaims = screen.kind === 'claims' && (
    <WayButton label={say.header.copyLink} open={() => void page.copyLink(screen)} className="btn btn-ink" />
  );
  const stepButtons = (
    <div className="course-steps" data-path={design} data-path-step={step} data-row={isEmbedded || undefined}>
      <Steps design={design} step={step} steps={steps} />
      <Button look="ghost" data-path-next="" aria-label={next.label} title={next.label} onClick={next.open}>
        <ChevronRight size={15} aria-hidden="true" />
      </Button>
    </div>
  );
  return (
    <>
      {isEmbedded ? (
        stepButtons
      ) : (
        <HeaderBar
          title={design === 'basics' ? name : say.paths.of(name)}
          briefTitle={name}
          hasLink={copyClaims === false}
          link={copyClaims}
        >
          {stepButtons}
        </HeaderBar>
      )}
      {screen.kind === 'path' ? (
        <StepLesson screen={screen} next={next} />
      ) : (
        <Suspense fallback={<span hidden data-screen-loading="" />}>
          <ClaimsTable design={screen.design}>
            <WayButton {...wayToTradeOff(page, screen.design)} className="btn" />
            <WayButton {...next} className="btn btn-ink" />
          </ClaimsTable>
        </Suspense>
      )}
    </>
  );
}

function StepLesson({ screen, next }: { screen: Extract<Screen, { kind: 'path' }>; next: Way }) {
  const { design, step, brokenRule } = screen;
  const page = usePage();
  if (brokenRule !== null) return <BreakRuleScreen key={brokenRule} rule={brokenRule} header={false} />;
  const endsDesign = design !== 'basics' && step === stepsOfLearningPath(design).length;
  const openClaims = () => {
    markLessonFinished({ design, step });
    next.open();
  };
  return (
    <LessonView
      onward={endsDesign ? wayToTradeOff(page, design) : next}
      ending={
        endsDesign && <WayButton open={openClaims} label={say.paths.toClaims} className="btn explain" />
      }
      openPrevious={step === 1 ? undefined : () => page.openStep({ design, step: step - 1 }, Infinity)}
    />
  );
}

function WayButton({ label, open, className }: Way & { className: string }) {
  return (
    <button type="button" className={className} onClick={open}>
      {label}
    </button>
  );
}

function Steps({ design, step, steps }: PathStepRef & { steps: readonly Way[] }) {
  return (
    <nav aria-label={say.paths.title} className="course-parts">
      {steps.map(({ label, open }, index) => {
        const stepRef = { design, step: index + 1 };
        const isCurrentStep = stepRef.step === step;
        return (
          <button
            className="flex h-7.5 items-center"
            key={label}
            type="button"
            aria-current={isCurrentStep ? 'step' : undefined}
            onClick={open}
          >
            <b aria-hidden="true">{!isCurrentStep && isLessonFinished(stepRef) ? <Check /> : stepRef.step}</b>
            <span>{label}</span>
          </button>
        );
      })}
    </nav>
  );
}

/** Returns the navigation buttons of a series of lessons (a path): one for each lesson and, for a design, one for its table of claims. */
function stepsOf(page: Page, design: LearningPathId): Way[] {
  const lessons = Object.values(say.paths.steps[design]).map((label, index) => ({
    label,
    open: () => page.openStep({ design, step: index + 1 }),
  }));
  return design === 'basics'
    ? lessons
    : [...lessons, { label: say.paths.claims, open: () => page.openFragment(claimsHref(design)) }];
}

function wayToTradeOff(page: Page, design: PublishedDesignId): Way {
  return {
    label: say.tradeOff.name,
    open: () => page.openFragment(`#/${PUBLISHED_DESIGNS[design].stories[0]}?vary`),
  };
}

/**
 * Returns the button that opens the next series of lessons or, after the last, the course's list. An embed has no list, and restarts at
 * Basics.
 */
function wayAfterPath(page: Page, design: LearningPathId, isEmbedded: boolean): Way {
  const stepRef: PathStepRef | null =
    lessonAfterPath(design) ?? (isEmbedded ? { design: 'basics', step: 1 } : null);
  return stepRef === null
    ? { label: say.course.finish, open: () => page.openFragment('#/course') }
    : { label: say.course.next(lessonPathName(stepRef.design)), open: () => page.openStep(stepRef) };
}
