import type { ReactNode } from 'react';
import { stepHref, type LearningPathId } from '../../scenario/library/paths.ts';
import { usePage } from '../state/context.ts';
import { firstUnfinishedLesson } from '../state/lesson-progress.ts';
import { say } from '../strings/index.ts';

/** A link to the first unfinished lesson of a series (a path), or else to its first lesson. */
export function LessonPathLink({
  design,
  className,
  children = say.paths.title,
}: {
  design: LearningPathId;
  className: string;
  children?: ReactNode;
}) {
  const page = usePage();
  const nextStep = firstUnfinishedLesson([design]) ?? { design, step: 1 };
  return (
    <a
      className={className}
      href={stepHref(nextStep)}
      data-path-open={design}
      onClick={(event) => {
        if (event.ctrlKey || event.metaKey || event.shiftKey) return;
        // Open the step directly: the address may already name this step, behind a dialog, and then following the link would do nothing.
        event.preventDefault();
        page.openStep(nextStep);
      }}
    >
      {children}
    </a>
  );
}
