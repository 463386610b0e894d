import type { RegionId } from '../../model/ids.ts';
import type { CaptionPicture } from '../../model/picture.ts';
import { displayOptionsOf } from '../../scenario/library/staging.ts';
import { picturesOfCaptions } from '../../scenario/pictures/targets.ts';
import { lessonIfOpen, timedLessonStopsOf, type Lesson } from './lesson.ts';
import type { UiState } from './store.ts';

export type PictureState = Pick<UiState, 'lesson' | 'chosenPicture'>;

/** Caches each lesson's pictures, so that they stay the same objects and components can subscribe to them. */
const PICTURES_BY_LESSON = new WeakMap<Lesson, readonly (CaptionPicture | null)[]>();

/** Returns the picture of each of a lesson's stops. Null stands for the scenario's own view. */
export function picturesOfLesson(lesson: Lesson): readonly (CaptionPicture | null)[] {
  const { run, chosen } = lesson;
  const pictures =
    PICTURES_BY_LESSON.get(lesson) ??
    picturesOfCaptions(
      timedLessonStopsOf(lesson),
      run,
      chosen?.stageView ?? displayOptionsOf(run).view ?? 'own',
    );
  PICTURES_BY_LESSON.set(lesson, pictures);
  return pictures;
}

/**
 * Returns the picture that the page draws: the one that an author or a script has chosen, or else the open lesson's. Null if the page
 * draws the scenario's own view.
 */
export function pictureOnScreen(state: PictureState): CaptionPicture | null {
  const lesson = lessonIfOpen(state);
  if (state.chosenPicture !== null || lesson === null) return state.chosenPicture;
  const pictures = picturesOfLesson(lesson);
  const to = lesson.move?.to ?? -1;
  if (pictures[to] === undefined) return pictures[lesson.index] ?? null;
  // A lesson already draws the picture that it is moving to. The runs with and without a rule do not follow the playhead, so the picture
  // before them stays until the lesson has arrived.
  const drawn = pictures.slice(0, to + 1).findLast((picture) => picture?.show !== 'rule');
  return drawn === undefined ? pictures[to] : drawn;
}

/** Returns the Region whose Raft log the picture or the user has opened in the cluster diagram. */
export function pinnedLogOf(state: PictureState & Pick<UiState, 'pinnedLog'>): RegionId | null {
  const picture = pictureOnScreen(state);
  if (picture === null) return state.pinnedLog;
  return picture.show === 'log' ? null : (picture.region ?? null);
}

/** Returns the attributes by which style sheets and scripts recognize a picture and what it conceals. */
export function pictureAttributes(picture: CaptionPicture | null) {
  return { 'data-caption-picture': picture?.show, 'data-conceals': picture?.conceals?.join(' ') };
}
