import { useEffect } from 'react';
import type { ReactNode } from 'react';
import { usePage, useUi } from '../state/context.ts';
import { showView } from '../state/show-view.ts';
import { Guard } from '../widgets/guard.tsx';
import { Header } from './header.tsx';
import { NarrowBody } from './narrow-body.tsx';
import { TimelineView } from '../transport/timeline-view.tsx';
import { useMedia } from '../widgets/use-media.ts';
import { WideBody } from './wide-body.tsx';

/** Narrower than this, views are tabs over one timeline. */
const WIDE = '(min-width: 1000px)';

/** Every view over one timeline. `notes` stand between the header and the views. */
export function Instruments({ notes }: { notes: ReactNode }) {
  const page = usePage();
  const wide = useMedia(WIDE);
  const hasStreams = useUi(({ doc }) => (doc === null ? null : doc.cluster.streaming !== undefined));
  // A document with materialized views is about them, and no other has their tab.
  useEffect(() => {
    if (hasStreams === true) showView(page.controller, 'streams');
    else if (hasStreams === false && page.store.getState().stage === 'streams')
      showView(page.controller, 'map');
  }, [page, hasStreams]);
  return (
    <>
      <Header />
      {notes}
      <Guard page={page}>
        {wide ? <WideBody /> : <NarrowBody />}
        <TimelineView />
      </Guard>
    </>
  );
}
