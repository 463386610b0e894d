import { Suspense, type ReactNode } from 'react';
import type { CaptionPicture } from '../../model/picture.ts';
import { isStandalonePicture } from '../../scenario/pictures/catalog.ts';
import { useUi } from '../state/context.ts';
import { StoryView } from '../story/story-view.tsx';
import { lazyComponent } from '../widgets/lazy-with-prefetch.ts';

const StandalonePicture = lazyComponent(
  async () => (await import('./standalone-picture.tsx')).StandalonePicture,
);

/** The story view outside a lesson. A picture that an author or a demo script has chosen replaces its cluster diagram. */
export function RunView({ aside }: { aside?: ReactNode }) {
  const picture = useUi(({ chosenPicture }) => chosenPicture);
  return (
    <StoryView aside={aside}>
      {picture !== null && isStandalonePicture(picture) && <Chosen picture={picture} />}
    </StoryView>
  );
}

function Chosen({ picture }: { picture: CaptionPicture }) {
  const run = useUi(({ history }) => history?.present.document);
  const selection = useUi((state) => state.selection);
  const at = useUi(({ shownAt }) => (picture.show === 'rule' ? 0 : Math.floor(shownAt)));
  return (
    <div className="chosen-picture">
      <Suspense fallback={<span hidden data-screen-loading="" />}>
        {run && (
          <StandalonePicture
            run={run}
            picture={picture}
            points={selection ?? undefined}
            ahead={picture.rule === undefined ? null : { picture, at }}
          />
        )}
      </Suspense>
    </div>
  );
}
