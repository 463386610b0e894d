import { ChevronRight } from 'lucide-react';
import { DESIGN_IDS, DESIGNS } from '../../../scenario/library/designs.ts';
import type { DesignId } from '../../../scenario/library/designs.ts';
import { say } from '../../strings/index.ts';
import { RECORDING } from '../../subjects/recorded.ts';
import { DesignSource } from '../../widgets/design-source.tsx';
import { PathLink } from '../../widgets/path-link.tsx';

import { Thumbnail } from './thumbnail.tsx';
import { figureWords } from '../../narration/figure-words.ts';
import { HEADLINES } from '../../../scenario/library/design-of.ts';

const SIDES = ['own', 'baseline'] as const;

interface Handlers {
  readonly onOpen: (story: string) => void;
  readonly onList: (design: DesignId) => void;
}

/** The five designs, each with its recorded result beside its alternative's. */
export function DesignCards(handlers: Handlers) {
  return (
    <section aria-labelledby="designs-title">
      <div className="gallery-heading">
        <h3 id="designs-title">{say.stories.fiveDesigns}</h3>
        <p>{say.stories.aboutDesigns}</p>
      </div>
      <ul className="design-cards">
        {DESIGN_IDS.map((design) => (
          <Card key={design} design={design} {...handlers} />
        ))}
      </ul>
    </section>
  );
}

function Card({ design, onOpen, onList }: Handlers & { design: DesignId }) {
  const words = say.stories.designs[design];
  const [story] = DESIGNS[design].stories;
  const figures = RECORDING.cards[design];
  const largest = Math.max(figures.own, figures.baseline);
  return (
    <li data-design={design}>
      <button type="button" className="design-opener" onClick={() => onOpen(story)}>
        <Thumbnail id={story} />
        <span className="design-words">
          <b>{words.name}</b>
          <span className="chart-voice">{words.question}</span>
          <span className="design-figure">{words.figure}</span>
          <span className="design-bars">
            {SIDES.map((side) => (
              <span key={side} data-side={side}>
                <span>{words[side]}</span>
                <i style={{ width: `${(100 * figures[side]) / largest}%` }} />
                <b>{figureWords(HEADLINES[design], figures[side])}</b>
              </span>
            ))}
          </span>
        </span>
      </button>
      <PathLink design={design} className="btn btn-ink design-path">
        {say.paths.title}
      </PathLink>
      <div className="design-foot">
        <DesignSource design={design} />
        <button type="button" aria-label={say.stories.storiesOf(words.name)} onClick={() => onList(design)}>
          {say.stories.itsStories}
          <ChevronRight size={12} aria-hidden="true" />
        </button>
      </div>
    </li>
  );
}
