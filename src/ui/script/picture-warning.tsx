import { useEffect, useState } from 'react';
import { isDeepEqual } from '../../base/deep-equal.ts';
import type { EntityRef } from '../../model/inspection.ts';
import type { CaptionPicture } from '../../model/picture.ts';
import type { SimTime } from '../../model/time.ts';
import type { CaptionSpec, ScenarioDoc } from '../../scenario/document/document.ts';
import { pictureProblemOf } from '../../scenario/pictures/targets.ts';
import { elementsNamed } from '../base/named-elements.ts';
import { refsDrawnForEntity } from '../base/refs.ts';
import { usePage, useUi } from '../state/context.ts';
import { say, namesOf } from '../strings/index.ts';
import { targetName } from './caption-targets.ts';

/** How often the preview is searched for a caption's target. The first search waits too, since pictures are loaded on demand. */
const SEARCH_EVERY_MS = 500;

interface Props {
  readonly run: ScenarioDoc;
  readonly caption: Pick<CaptionSpec, 'picture' | 'points'>;
  /** The picture that the lesson shows for the caption; null for the scenario's own view. */
  readonly shown: CaptionPicture | null;
  readonly at: SimTime | null;
}

/** Tells the author if a caption's picture cannot be drawn, or does not show what the caption points at. */
export function PictureWarning({ run, caption, shown, at }: Props) {
  const { points } = caption;
  // Whether a picture draws a part at one particular time is known only by drawing it.
  const isPreviewed = useUi(
    ({ chosenPicture, shownAt, playing, isDockTall }) =>
      shown !== null &&
      isDeepEqual(chosenPicture, shown) &&
      Math.floor(shownAt) === at &&
      !playing &&
      !isDockTall,
  );
  const isMissing = useIsMissing(isPreviewed ? points : undefined);
  const problem = pictureProblemOf(caption, shown, run) ?? (isMissing ? 'target-absent' : null);
  return (
    problem !== null && (
      <output data-picture-problem={problem} className="w-full text-2xs text-warn">
        {say.author.pictureProblems[problem](targetName(points ?? '', namesOf(run)))}
      </output>
    )
  );
}

/** True while the page has finished drawing, and has nothing that `points` names. */
function useIsMissing(points: EntityRef | undefined): boolean {
  const { store } = usePage();
  const [missing, setMissing] = useState<EntityRef | null>(null);
  useEffect(() => {
    if (points === undefined) return undefined;
    const timer = setInterval(() => {
      const screen = document.querySelector('main:not(:has([data-screen-loading], progress))');
      const refs = refsDrawnForEntity(points, store.getState().shown);
      setMissing(screen !== null && elementsNamed(screen, refs).length === 0 ? points : null);
    }, SEARCH_EVERY_MS);
    return () => {
      clearInterval(timer);
      setMissing(null);
    };
  }, [store, points]);
  return missing === points;
}
