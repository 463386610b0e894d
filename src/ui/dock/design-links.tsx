import { PUBLISHED_DESIGN_IDS } from '../../scenario/library/designs.ts';
import { say } from '../strings/index.ts';
import { LessonPathLink } from '../widgets/path-link.tsx';

export function DesignLessonLinks() {
  const { fiveDesigns, designs } = say.stories;
  return (
    <nav className="dock-designs" aria-label={fiveDesigns}>
      <span aria-hidden="true">{fiveDesigns}</span>
      {PUBLISHED_DESIGN_IDS.map((design) => (
        <LessonPathLink key={design} design={design} className="dock-design">
          {design === 'ticdc' ? 'TiCDC' : designs[design].name}
        </LessonPathLink>
      ))}
    </nav>
  );
}
