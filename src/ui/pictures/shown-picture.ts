import type { Frame } from '../../model/frame.ts';
import { actionTargetRegion } from '../narration/verbs.ts';
import type { UiState } from '../state/store.ts';
import { pictureDataAt, type PictureData } from '../subjects/picture.ts';
import type { StoryDiagramSubject } from '../subjects/subject.ts';

/** Returns the data of the story's own picture. It shows the same Region that the action buttons act on and the narration describes. */
export function shownPictureOf(
  { subjectRecords, selection, lastRegion }: Pick<UiState, 'subjectRecords' | 'selection' | 'lastRegion'>,
  subject: StoryDiagramSubject,
  frame: Frame,
  changefeed: string | null,
): PictureData {
  const region = actionTargetRegion(frame, selection, lastRegion)?.id;
  return pictureDataAt(subject, frame, subjectRecords, changefeed, region);
}
