import type { ReactNode } from 'react';
import type { DesignId } from '../../scenario/library/designs.ts';
import { stepHref } from '../../scenario/library/paths.ts';
import { usePage } from '../state/context.ts';
import { say } from '../strings/index.ts';

/** Leads to the first step of How it works. */
export function PathLink({
  design,
  className,
  children = say.paths.title,
}: {
  design: DesignId;
  className: string;
  children?: ReactNode;
}) {
  const page = usePage();
  const place = { design, step: 1 };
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
