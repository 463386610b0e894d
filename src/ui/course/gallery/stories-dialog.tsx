import { Search } from 'lucide-react';
import { useMemo, useRef, useState, useEffect } from 'react';
import { must } from '../../../base/assert.ts';
import { CATALOGUE } from '../../../scenario/library/catalogue.ts';
import type { PublishedDesignId } from '../../../scenario/library/designs.ts';
import { bugsOf } from '../../../scenario/library/known-bugs.ts';
import type { PathStepRef } from '../../../scenario/library/paths.ts';
import { actionNamedBy } from '../../../scenario/library/search.ts';
import type { StoryMatch } from '../../../scenario/library/search.ts';
import { localizedStorySearch } from '../../base/story-search.ts';
import { usePage, useUi } from '../../state/context.ts';
import { openBuilder, openLayoutComparison } from '../../state/navigate.ts';
import { bugHref, realBugOf } from '../../state/real-bugs.ts';
import { say, translateStory } from '../../strings/index.ts';
import { useSize } from '../../widgets/canvas-layer.tsx';
import { Button } from '../../widgets/controls.tsx';
import { ModalDialog } from '../../widgets/dialog.tsx';
import { CourseCards } from './course-cards.tsx';
import { storyFilterForDesign, topicFilters } from './filters.ts';
import type { StoryFilter } from './filters.ts';
import { searchLessons } from './search-lessons.ts';
import { THUMBNAIL_RECORDINGS, Thumbnail } from './thumbnail.tsx';
import { nestStoryVariations } from './variations.ts';
import './gallery.css';

/** The search field's placeholder has examples only from this width on, since a narrower field would cut them off. */
const EXAMPLES_MIN_WIDTH_PX = 460;

/** The gallery of stories: a search field above its results, or above the overview while the field is empty. */
export function StoriesDialog() {
  const page = usePage();
  const field = useRef<HTMLInputElement>(null);
  const hasExamples = useSize(field).w >= EXAMPLES_MIN_WIDTH_PX;
  const body = useRef<HTMLDivElement>(null);
  const [search] = useState(localizedStorySearch);
  const [query, setQuery] = useState('');
  const matches = useMemo(() => search(query), [search, query]);
  const lessons = searchLessons(query);
  const action = actionNamedBy(query);
  const isSearching = query.trim() !== '';
  const close = () => page.store.setState({ dialog: null });
  const openStory = (story: string) => {
    close();
    page.openStory(story);
  };
  const openLesson = ({ design, step }: PathStepRef) => {
    close();
    page.openStep({ design, step });
  };
  const openBug = (story: string) => {
    close();
    page.openFragment(bugHref(must(realBugOf(story), `the bug of ${story}`)));
  };
  const tools = (
    <>
      <label className="gallery-search">
        <span className="sr-only">{say.stories.search}</span>
        <Search size={15} aria-hidden="true" />
        <input
          ref={field}
          type="search"
          value={query}
          placeholder={say.stories.placeholder(CATALOGUE.length, hasExamples)}
          onChange={({ target }) => {
            setQuery(target.value);
            body.current?.scrollIntoView();
          }}
          onKeyDown={(event) => {
            // While an input method is composing text, such as Chinese, Enter belongs to the input method.
            if (event.key !== 'Enter' || event.nativeEvent.isComposing || !isSearching) return;
            event.preventDefault();
            const [[story], [lesson]] = [matches, lessons];
            if (lesson !== undefined && story?.isPartial !== false) openLesson(lesson);
            else if (story !== undefined) openStory(story.id);
          }}
          className="field"
          spellCheck={false}
          autoComplete="off"
        />
      </label>
      <fieldset className="gallery-own" aria-label={say.builder.makeYourOwn}>
        <Button onClick={() => openBuilder(page.store, 'new')}>{say.header.builder}</Button>
        <Button onClick={() => openBuilder(page.store, 'open-run')}>{say.header.editScenario}</Button>
        <Button onClick={() => openLayoutComparison(page.store)}>{say.header.layouts}</Button>
      </fieldset>
    </>
  );
  return (
    <ModalDialog title={say.stories.title} width="gallery" tools={tools} focus={field} onClose={close}>
      <div ref={body} className="gallery">
        {/* This live region is always rendered, since a screen reader announces changes only in a region that already exists. */}
        <output className="sr-only">{isSearching && say.stories.found(matches.length)}</output>
        {lessons.length > 0 && (
          <section aria-labelledby="lessons-title" className="mb-4">
            <div className="gallery-heading">
              <h3 id="lessons-title">{say.course.found(lessons.length)}</h3>
            </div>
            <div className="flex flex-wrap gap-1.5">
              {lessons.map((lesson) => (
                <Button key={lesson.name} onClick={() => openLesson(lesson)}>
                  {lesson.name}
                </Button>
              ))}
            </div>
          </section>
        )}
        {isSearching ? (
          <section aria-labelledby="found-title">
            <div className="gallery-heading">
              <h3 id="found-title">{say.stories.found(matches.length)}</h3>
              <p>{noteOn(matches)}</p>
              {action !== undefined && <p>{say.stories.action(action.id)}</p>}
            </div>
            <StoryList stories={matches} onOpen={openStory} />
          </section>
        ) : (
          <GalleryOverview all={matches} onOpen={openStory} onOpenBug={openBug} />
        )}
      </div>
    </ModalDialog>
  );
}

function noteOn([best, second]: readonly StoryMatch[]): string {
  if (best === undefined) return say.stories.none;
  if (best.isPartial) return say.stories.some;
  return second === undefined ? '' : say.stories.bestFirst;
}

interface OverviewProps {
  readonly all: readonly StoryMatch[];
  readonly onOpen: (story: string) => void;
  readonly onOpenBug: (story: string) => void;
}

/** The gallery while nothing is typed: the course, and the library one topic at a time. */
function GalleryOverview({ all, onOpen, onOpenBug }: OverviewProps) {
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

/** A vertical list of stories with their descriptions. */
function StoryList({
  stories,
  onOpen,
}: {
  stories: readonly (StoryMatch & { readonly variations?: readonly StoryMatch[] })[];
  onOpen: (story: string) => void;
}) {
  const openStoryId = useUi((state) => state.scenario?.id);
  return (
    <ul className="story-list">
      {stories.map(({ id, level, story, by, variations = [] }) => {
        const reports = bugsOf(id).flatMap((bug) => bug.reports);
        const isByReport = reports.some((report) => by?.includes(report));
        return (
          <li key={id}>
            <button
              type="button"
              data-story={id}
              aria-current={id === openStoryId}
              title={id}
              onClick={() => onOpen(id)}
            >
              <Thumbnail id={id} />
              <span className="story-list-title">
                <b>{translateStory(id, story.title)}</b>
                {by !== null && !isByReport && <mark>{by}</mark>}
                {reports.map((report) => (
                  <small key={report}>{report}</small>
                ))}
              </span>
              <span className="story-list-shows">{translateStory(id, story.shows)}</span>
              <span className="story-list-facts">
                {factsOf(id, level)}
                {id === openStoryId && <b className="text-accent">{say.stories.current}</b>}
              </span>
            </button>
            {variations.length > 0 && (
              <ul className="story-variations" aria-label={say.stories.variations}>
                {variations.map((each) => (
                  <li key={each.id}>
                    <button
                      type="button"
                      data-story={each.id}
                      aria-current={each.id === openStoryId}
                      title={translateStory(each.id, each.story.shows)}
                      onClick={() => onOpen(each.id)}
                    >
                      {translateStory(each.id, each.story.title)}{' '}
                      <small>{factsOf(each.id, each.level)}</small>
                    </button>
                  </li>
                ))}
              </ul>
            )}
          </li>
        );
      })}
    </ul>
  );
}

function factsOf(id: string, level: StoryMatch['level']): string {
  return `${say.stories.levels[level]} · ${say.stories.duration(THUMBNAIL_RECORDINGS[id]?.seconds ?? 0)}`;
}
