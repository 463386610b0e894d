import type { StageView } from '../../scenario/library/staging.ts';
import { firstTrueKey } from '../base/first-true.ts';
import type { StoryViewContents } from '../state/story-view-contents.ts';
import { say } from '../strings/index.ts';

/** Returns the views that the view switch offers, each with its label. */
export function viewChoicesOf({ own, hasChangefeed }: StoryViewContents): { id: StageView; words: string }[] {
  const words = say.story.stage;
  const plain = firstTrueKey({ writes: own === 'reads', tide: hasChangefeed && own !== 'board' }, 'plain');
  return [
    ...(own === null ? [] : [{ id: 'own', words: words[own] } as const]),
    ...(hasChangefeed ? [{ id: 'sorter', words: say.sorter.name } as const] : []),
    { id: 'plain', words: words[plain] },
  ];
}
