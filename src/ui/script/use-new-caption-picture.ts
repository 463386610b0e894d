import { useState } from 'react';
import type { EntityRef } from '../../model/inspection.ts';
import type { CaptionPicture } from '../../model/picture.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { pictureShowing, pictureShows } from '../../scenario/pictures/targets.ts';
import { usePage, useUi, useUiFields } from '../state/context.ts';
import { choosePicture, pictureInView } from '../state/picture-in-view.ts';
import { captionTargetOf } from './authoring.ts';

/** Returns the picture and the target of the caption that is being written, with the functions that change them. */
export function useNewCaptionPicture(run: ScenarioDoc) {
  const { controller } = usePage();
  const { selection, chosenPicture } = useUiFields('selection', 'chosenPicture');
  const inView = useUi(pictureInView);
  // The target as chosen from the menu. The choice holds until the selection changes.
  const [chosen, choose] = useState<{ selection: EntityRef | null; points: EntityRef | undefined } | null>(
    null,
  );
  const selected = captionTargetOf(selection);
  // A selection that a previewed picture does not show is left over from before.
  const defaultTarget = chosenPicture === null || pictureShows(inView, selected) ? selected : undefined;
  const points = chosen?.selection === selection ? chosen.points : defaultTarget;
  const picture = chosenPicture === null ? pictureShowing(points, inView, run) : inView;
  return {
    picture,
    points,
    setPicture: (next: CaptionPicture | undefined) => choosePicture(controller, next ?? null),
    setTarget: (next: EntityRef | undefined) => {
      choose({ selection, points: next });
      const showing = pictureShowing(next, inView, run);
      // The full page already shows every pane of the picture in view.
      if (chosenPicture !== null || showing.show !== inView.show) choosePicture(controller, showing);
    },
    resetTarget: () => choose(null),
  };
}
