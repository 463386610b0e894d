import { bugsOf } from '../../../scenario/library/known-bugs.ts';
import type { StoryMatch } from '../../../scenario/library/search.ts';
import { useUi } from '../../state/context.ts';
import { say, translateStory } from '../../strings/index.ts';
import { THUMBNAIL_RECORDINGS, Thumbnail } from './thumbnail.tsx';

/** A vertical list of stories with their descriptions. */
export function StoryList({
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
