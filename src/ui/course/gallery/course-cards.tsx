import { Check } from 'lucide-react';
import { PUBLISHED_DESIGN_IDS, PUBLISHED_DESIGNS } from '../../../scenario/library/designs.ts';
import type { PublishedDesignId } from '../../../scenario/library/designs.ts';
import { stepsOfLearningPath, type LearningPathId } from '../../../scenario/library/paths.ts';
import { usePage } from '../../state/context.ts';
import { isLessonFinished, firstUnfinishedLesson } from '../../state/lesson-progress.ts';
import { say } from '../../strings/index.ts';
import { RECORDED_RESULTS } from '../../subjects/recorded.ts';
import { DesignCitation } from '../../widgets/design-citation.tsx';
import { LessonPathLink } from '../../widgets/path-link.tsx';

import { Thumbnail } from './thumbnail.tsx';
import { formatMetric } from '../../narration/format-metric.ts';
import { HEADLINE_METRIC_BY_DESIGN } from '../../../scenario/library/design-of.ts';

const SIDES = ['own', 'baseline'] as const;

interface Handlers {
  readonly onOpen: (story: string) => void;
  readonly onList: (design: PublishedDesignId) => void;
}

/** The cards of the course: Basics, then the five designs. Each design shows its recorded result beside that of its alternative. */
export function CourseCards(handlers: Handlers) {
  const page = usePage();
  const { title, about, finished, basics, begin } = say.course;
  return (
    <section aria-labelledby="designs-title">
      <div className="gallery-heading">
        <h3 id="designs-title">{title}</h3>
        <p>{firstUnfinishedLesson() === undefined ? finished : about}</p>
      </div>
      <ol className="design-cards">
        <li>
          <button
            type="button"
            className="design-opener"
            onClick={() => page.openStep({ design: 'basics', step: 1 })}
          >
            <Thumbnail id="one-write" />
            <span className="design-words">
              <b>{basics.name}</b>
              <span className="chart-voice">{basics.question}</span>
              <span className="design-figure">{basics.about}</span>
            </span>
          </button>
          <Progress path="basics" label={begin} />
          <div className="design-foot">
            <button type="button" onClick={() => page.openFragment('#/explain')}>
              {say.header.explain}
            </button>
          </div>
        </li>
        {PUBLISHED_DESIGN_IDS.map((design) => (
          <Card key={design} design={design} {...handlers} />
        ))}
      </ol>
    </section>
  );
}

function Card({ design, onOpen, onList }: Handlers & { design: PublishedDesignId }) {
  const words = say.stories.designs[design];
  const [story] = PUBLISHED_DESIGNS[design].stories;
  const figures = RECORDED_RESULTS.cards[design];
  const largestFigure = Math.max(figures.own, figures.baseline);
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
              <span className="contents" key={side} data-side={side}>
                <span>{words[side]}</span>
                <i style={{ width: `${(100 * figures[side]) / largestFigure}%` }} />
                <b>{formatMetric(HEADLINE_METRIC_BY_DESIGN[design], figures[side])}</b>
              </span>
            ))}
          </span>
        </span>
      </button>
      <Progress path={design} label={say.paths.title} />
      <div className="design-foot">
        <DesignCitation design={design} />
        <button type="button" aria-label={say.stories.storiesOf(words.name)} onClick={() => onList(design)}>
          {say.stories.itsStories}
        </button>
      </div>
    </li>
  );
}

/** The button that opens a series of lessons (a path), with the count of finished lessons. It is yellow if the series has the next lesson. */
function Progress({ path, label }: { path: LearningPathId; label: string }) {
  const steps = stepsOfLearningPath(path);
  const [done, all] = [steps.filter(isLessonFinished).length, steps.length];
  const buttonClass = firstUnfinishedLesson()?.design === path ? 'explain' : 'btn-ink';
  const buttonLabel = done === all ? say.lesson.again : say.lesson.go;
  return (
    <LessonPathLink design={path} className={`btn design-path ${done === all ? '' : buttonClass}`}>
      {done === 0 ? label : buttonLabel}
      <small aria-hidden="true">
        {done === all ? <Check size={15} className="text-ok" /> : `${done}/${all}`}
      </small>
      <span className="sr-only">{say.course.progress(done, all)}</span>
    </LessonPathLink>
  );
}
