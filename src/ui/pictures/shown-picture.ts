import type { Frame } from '../../model/frame.ts';
import { actionTargetRegion } from '../narration/verbs.ts';
import type { UiState } from '../state/store.ts';
import { pictureDataAt, type PictureData } from '../subjects/picture.ts';
import type { StoryDiagramSubject } from '../subjects/subject.ts';

/** Returns the picture of the open run. Its Region is the one on which the buttons act, and of which the sentence speaks. */
export function shownPictureOf(
  { subjectRecords, selection, lastRegion }: Pick<UiState, 'subjectRecords' | 'selection' | 'lastRegion'>,
  subject: StoryDiagramSubject,
  frame: Frame,
  changefeed: string | null,
): PictureData {
  const region = actionTargetRegion(frame, selection, lastRegion)?.id;
  return pictureDataAt(subject, frame, subjectRecords, changefeed, region);
}
