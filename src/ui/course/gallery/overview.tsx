import { useRef, useState, useEffect } from 'react';
import type { PublishedDesignId } from '../../../scenario/library/designs.ts';
import type { StoryMatch } from '../../../scenario/library/search.ts';
import { useUi } from '../../state/context.ts';
import { say } from '../../strings/index.ts';
import { CourseCards } from './course-cards.tsx';
import { storyFilterForDesign, topicFilters } from './filters.ts';
import type { StoryFilter } from './filters.ts';
import { StoryList } from './story-list.tsx';
import { nestStoryVariations } from './variations.ts';

interface OverviewProps {
  readonly all: readonly StoryMatch[];
  readonly onOpen: (story: string) => void;
  readonly onOpenBug: (story: string) => void;
}

/** The gallery while nothing is typed: the course, and the library one topic at a time. */
export function GalleryOverview({ all, onOpen, onOpenBug }: OverviewProps) {
  const [topics] = useState(() => topicFilters(all));
  const opensOnBugs = useUi(({ dialog }) => dialog === 'bugs');
  const [chosen, setChosen] = useState(topics.find(({ isBugs }) => opensOnBugs && isBugs) ?? topics[0]);
  const library = useRef<HTMLDivElement>(null);
  const list = useRef<HTMLElement>(null);
  useEffect(() => {
    if (opensOnBugs) library.current?.scrollIntoView();
  }, [opensOnBugs]);
  const chooseTopic = (topic: StoryFilter) => {
    setChosen(topic);
    // The topic buttons stay in view while a long list scrolls, so scroll back to show the new list from its top.
    const { current } = library;
    const top = current?.closest('.sheet-body')?.getBoundingClientRect().top ?? 0;
    if (current !== null && current.getBoundingClientRect().top < top) current.scrollIntoView();
  };
  const listDesign = (design: PublishedDesignId) => {
    setChosen(storyFilterForDesign(all, design));
    library.current?.scrollIntoView();
    list.current?.focus({ preventScroll: true });
  };
  return (
    <>
      <CourseCards onOpen={onOpen} onList={listDesign} />
      <div ref={library} className="gallery-library">
        <fieldset aria-label={say.stories.topics}>
          {topics.map((topic) => (
            <button
              key={topic.name}
              type="button"
              aria-pressed={topic === chosen}
              onClick={() => chooseTopic(topic)}
            >
              {topic.name} <small className="num">{topic.stories.length}</small>
            </button>
          ))}
        </fieldset>
        <section ref={list} tabIndex={-1} aria-labelledby="list-title">
          <div className="gallery-heading">
            <h3 id="list-title">{chosen?.name}</h3>
            <p>{chosen?.about}</p>
          </div>
          <StoryList
            stories={chosen?.isTopic ? nestStoryVariations(chosen.stories) : (chosen?.stories ?? [])}
            onOpen={chosen?.isBugs ? onOpenBug : onOpen}
          />
        </section>
      </div>
    </>
  );
}
