import type { ReactNode } from 'react';
import { stepHref, type PathId } from '../../scenario/library/paths.ts';
import { usePage } from '../state/context.ts';
import { nextStep } from '../state/progress.ts';
import { say } from '../strings/index.ts';

/** Leads to a path's first unfinished step, or else to its beginning. */
export function PathLink({
  design,
  className,
  children = say.paths.title,
}: {
  design: PathId;
  className: string;
  children?: ReactNode;
}) {
  const page = usePage();
  const place = nextStep([design]) ?? { design, step: 1 };
  return (
    <a
      className={className}
      href={stepHref(place)}
      data-path-open={design}
      onClick={(event) => {
        if (event.ctrlKey || event.metaKey || event.shiftKey) return;
        // The address may name this step already, behind a dialog.
        event.preventDefault();
        page.openStep(place);
      }}
    >
      {children}
    </a>
  );
}
