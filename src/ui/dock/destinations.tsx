import { ChevronUp } from 'lucide-react';
import { PUBLISHED_DESIGN_IDS } from '../../scenario/library/designs.ts';
import { usePage } from '../state/context.ts';
import { openBuilder, openLayoutComparison } from '../state/navigate.ts';
import { say } from '../strings/index.ts';
import { lazyWithPrefetch } from '../widgets/lazy-with-prefetch.ts';
import { LessonPathLink } from '../widgets/path-link.tsx';
import { PopoverButton } from '../widgets/popover-button.tsx';

const FloatingCard = lazyWithPrefetch(
  async () => (await import('../widgets/floating-card.tsx')).FloatingCard,
);

/** The first screen's links to the five designs, the real bugs, the builder and Layouts. */
export function Destinations() {
  const { store } = usePage();
  const { fiveDesigns, designs, bugs } = say.stories;
  const { builder, layouts, hints } = say.header;
  return (
    <nav className="dock-destinations" aria-label={say.header.destinations}>
      <PopoverButton
        className=""
        card={(place) => (
          <FloatingCard {...place} label={fiveDesigns} side="top" align="start" className="">
            {PUBLISHED_DESIGN_IDS.map((design) => (
              <LessonPathLink key={design} design={design} className="menu-item hover:bg-shade">
                {designs[design].name}
              </LessonPathLink>
            ))}
          </FloatingCard>
        )}
      >
        {fiveDesigns}
        <ChevronUp size={13} aria-hidden="true" />
      </PopoverButton>
      <button type="button" onClick={() => store.setState({ dialog: 'bugs' })}>
        {bugs}
      </button>
      <button type="button" title={hints.edit} onClick={() => openBuilder(store, 'new')}>
        {builder}
      </button>
      <button type="button" title={hints.layouts} onClick={() => openLayoutComparison(store)}>
        {layouts}
      </button>
    </nav>
  );
}
