import { useEffect } from 'react';
import type { ReactNode } from 'react';
import { usePage, useUi } from '../state/context.ts';
import { showPane } from '../state/show-pane.ts';
import { Guard } from '../widgets/guard.tsx';
import { Header } from './header.tsx';
import { NarrowBody } from './narrow-body.tsx';
import { TimelinePane } from '../transport/timeline-pane.tsx';
import { useMedia } from '../widgets/use-media.ts';
import { WideBody } from './wide-body.tsx';

/** Narrower than this, panes are tabs over one timeline. */
const WIDE = '(min-width: 1000px)';

/** Every pane over one timeline. `notes` stand between the header and the panes. */
export function Instruments({ notes }: { notes: ReactNode }) {
  const page = usePage();
  const wide = useMedia(WIDE);
  const hasStreams = useUi(({ scenario }) =>
    scenario === null ? null : scenario.cluster.streaming !== undefined,
  );
  // A document with materialized views is about them, and no other has their tab.
  useEffect(() => {
    if (hasStreams === true) showPane(page.controller, 'streams');
    else if (hasStreams === false && page.store.getState().stage === 'streams')
      showPane(page.controller, 'map');
  }, [page, hasStreams]);
  return (
    <>
      <Header />
      {notes}
      <Guard page={page}>
        {wide ? <WideBody /> : <NarrowBody />}
        <TimelinePane />
      </Guard>
    </>
  );
}
