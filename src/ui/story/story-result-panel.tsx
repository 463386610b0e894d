import { useEffect, useState } from 'react';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import { storyAfter } from '../../scenario/library/catalogue.ts';
import { currentBaselineComparison } from '../state/baseline.ts';
import { isLandingScreen } from '../state/landing-screen.ts';
import { designOfShownScenario } from '../state/story-view-contents.ts';
import { usePage, useUi } from '../state/context.ts';
import { storyResultText } from '../narration/result.ts';
import { firstSentence } from '../strings/format.ts';
import { say, translateStory } from '../strings/index.ts';
import { firstUnfinishedLesson } from '../state/lesson-progress.ts';
import { lessonPathName } from '../state/title.ts';
import { Button } from '../widgets/controls.tsx';
import { LessonPathLink } from '../widgets/path-link.tsx';
import { useDisplayMode } from '../widgets/use-display-mode.ts';
import './ending.css';

/** Shows a story's result, and what to do next. The numbers are from the moment when the result appeared, or from the end of the run. */
export function StoryResultPanel({ scenario }: { scenario: ScenarioDoc }) {
  const page = usePage();
  const { isPhone } = useDisplayMode();
  const hasEnded = useUi(({ shown }) => shown?.run !== 'running');
  // A design's result waits for its baseline run. Once the run has ended, the baseline must have reached the end too.
  const isReady = useUi((state) => {
    const { comparison, shown } = state;
    if (designOfShownScenario(state) === null) return true;
    const isComparisonReady = hasEnded
      ? comparison?.own.frame.at === shown?.at
      : currentBaselineComparison(state) !== null;
    return isComparisonReady || !state.isComparing;
  });
  const [announced, setAnnounced] = useState({ words: '', hasEnded: false });
  const isReported = announced.words !== '' && announced.hasEnded === hasEnded;
  useEffect(() => {
    const state = page.store.getState();
    const { frame } = state;
    let isEffectActive = true;
    if (frame !== null && isReady && !isReported)
      void page.engine
        .summary(0, frame.at)
        .then((summary) =>
          storyResultText({ scenario, frame, summary }, currentBaselineComparison(state), (filter) =>
            page.engine.trace(filter),
          ),
        )
        .then((words) => isEffectActive && setAnnounced({ words, hasEnded }), page.crashed);
    return () => {
      isEffectActive = false;
    };
  }, [page, scenario, hasEnded, isReady, isReported]);
  const isCourseStep = useUi(({ screen }) => screen.kind === 'path');
  const next = isCourseStep ? null : libraryDoc(storyAfter(scenario.id) ?? '');
  const nextLabel = next === null ? '' : say.result.next(translateStory(next.id, next.title));
  const lesson = useUi(isLandingScreen) ? firstUnfinishedLesson() : undefined;
  const headline = firstSentence(announced.words);
  return (
    <aside className="story-ending" aria-label={say.result.title}>
      <p className="min-w-0 flex-1" aria-live="polite">
        <strong className="font-semibold">{headline}</strong>
        {announced.words.slice(headline.length)}
      </p>
      {lesson ? (
        <LessonPathLink design={lesson.design} className="btn btn-ink">
          {lesson.design === 'basics' ? say.course.begin : say.course.next(lessonPathName(lesson.design))}
        </LessonPathLink>
      ) : (
        next !== null && (
          <Button aria-label={nextLabel} onClick={() => page.openStory(next.id)}>
            {isPhone ? say.result.nextShort : nextLabel}
          </Button>
        )
      )}
    </aside>
  );
}
