import type { LearningPathId } from '../../scenario/library/paths.ts';
import { isRunReady } from '../state/store.ts';
import { usePage, useUi } from '../state/context.ts';
import { isLessonFinished, firstUnfinishedLesson } from '../state/lesson-progress.ts';
import { lessonPathName } from '../state/title.ts';
import { say } from '../strings/index.ts';
import { Button } from './controls.tsx';
import { LessonPathLink } from './path-link.tsx';

/** The yellow button, "Explain this screen". Once that lesson is finished, it offers the next unfinished one. */
export function ExplainButton() {
  const page = usePage();
  const isReady = useUi(isRunReady);
  const next = isLessonFinished('explain') ? firstUnfinishedLesson() : undefined;
  if (next !== undefined) return <NextLessonLink path={next.design} />;
  return (
    <Button className="explain" data-explain="" disabled={!isReady} onClick={() => page.explainScreen()}>
      {say.header.explain}
      <small className="max-laptop-sm:hidden">{say.header.explainTakes}</small>
    </Button>
  );
}

export function NextLessonLink({ path }: { path: LearningPathId }) {
  return (
    <LessonPathLink design={path} className="btn explain">
      <span className="truncate">{say.course.next(lessonPathName(path))}</span>
    </LessonPathLink>
  );
}
