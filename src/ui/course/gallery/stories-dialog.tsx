import { Search } from 'lucide-react';
import { useMemo, useRef, useState } from 'react';
import { must } from '../../../base/assert.ts';
import { CATALOGUE } from '../../../scenario/library/catalogue.ts';
import type { PathStepRef } from '../../../scenario/library/paths.ts';
import { actionNamedBy } from '../../../scenario/library/search.ts';
import type { StoryMatch } from '../../../scenario/library/search.ts';
import { localizedStorySearch } from '../../base/story-search.ts';
import { usePage } from '../../state/context.ts';
import { openBuilder, openLayoutComparison } from '../../state/navigate.ts';
import { bugHref, realBugOf } from '../../state/real-bugs.ts';
import { say } from '../../strings/index.ts';
import { useSize } from '../../widgets/canvas-layer.tsx';
import { Button } from '../../widgets/controls.tsx';
import { ModalDialog } from '../../widgets/dialog.tsx';
import { GalleryOverview } from './overview.tsx';
import { searchLessons } from './search-lessons.ts';
import { StoryList } from './story-list.tsx';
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
