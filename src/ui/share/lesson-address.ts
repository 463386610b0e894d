import { must } from '../../base/assert.ts';
import type { SimTime } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { isAddedCaption } from '../../scenario/document/captions.ts';
import { runAddress, type PageAddress } from '../../scenario/link/address.ts';
import { NO_VIEWPOINT } from '../../scenario/link/viewpoint.ts';
import {
  captionsEndOf,
  editableCaptionsOf,
  fittingCaptionsOf,
  moveCaptionsBeforeUserActions,
} from '../script/authoring.ts';
import { createAuthoredLesson, isUserActingInLesson, lessonIfOpen, type Lesson } from '../state/lesson.ts';
import type { UiState } from '../state/store.ts';
import type { Page } from '../state/page.ts';
import { displayChoicesForLink, lessonAddress } from '../state/viewpoint.ts';
import { diagramSubjectFor, hasOwnPicture } from '../subjects/for-story.ts';
import type { ScriptedLesson } from './demo-script.ts';
import { captionTimesOf, loadOrThrow } from '../script/caption-times.ts';

/** Returns the address that opens the current run as a lesson of its captions, with the display options that its author chose. */
export async function addressAsLesson(
  page: Pick<Page, 'store' | 'engine' | 'startSpareEngine'>,
): Promise<PageAddress> {
  const state = page.store.getState();
  const { run, stops, chosen } = await lessonOfOpenRun(page);
  return runAddress(
    { ...run, beats: stops },
    { ...NO_VIEWPOINT, look: 'lesson', ...chosen },
    await page.engine.linkFingerprint(state.newest),
  );
}

/** Returns the current run as a lesson of those captions that fit it. */
export async function lessonOfOpenRun(page: Pick<Page, 'store' | 'startSpareEngine'>): Promise<Lesson> {
  const state = page.store.getState();
  const { present } = must(state.history, 'an open run');
  const { document } = present;
  const until = captionsEndOf(present);
  const times = until === Infinity ? [] : await timesBefore(page, document, until);
  const beats = fittingCaptionsOf(present, (_, index) => times[index] ?? Infinity);
  return {
    ...createAuthoredLesson(document, displayChoicesForLink(state)),
    stops: moveCaptionsBeforeUserActions(beats, present),
  };
}

/**
 * Returns the lesson that a Playwright script steps through: the open one from its start or, with `isAsLesson`, the run's captions. Null if
 * there is none, or it does not fit into a link.
 */
export async function lessonToScript(
  page: Pick<Page, 'store' | 'engine' | 'startSpareEngine' | 'linkTo'>,
  isAsLesson: boolean,
): Promise<ScriptedLesson | null> {
  const state = page.store.getState();
  const lesson = isUserActingInLesson(state) ? null : lessonIfOpen(state);
  if (lesson === null && !isAsLesson) return null;
  const builtIn =
    lesson === null ? null : lessonAddress({ ...state, lesson: { ...lesson, index: 0, isAsking: false } });
  const link = await page.linkTo(builtIn ?? (await addressAsLesson(page)));
  if (!link.ok) return null;
  return {
    link: link.value.slice(link.value.indexOf('#')),
    stops: builtIn && (lesson?.stops.length ?? null),
  };
}

/** True if the run's captions choose pictures that only a lesson shows, so that it is best shared as one. */
export function needsLesson(state: UiState): boolean {
  const { scenario, screen } = state;
  if (scenario === null || screen.kind !== 'run' || lessonIfOpen(state) !== null || state.tradeOff !== null)
    return false;
  const subject = diagramSubjectFor(scenario);
  const ownView = ['stage', 'stores', 'reads', 'views', ...(hasOwnPicture(subject) ? [subject.is] : [])];
  return editableCaptionsOf(state).some(
    (beat) => isAddedCaption(beat) && beat.picture !== undefined && !ownView.includes(beat.picture.show),
  );
}

/** The page may not have played as far as `until`, so a spare engine looks for the captions' events. */
async function timesBefore(page: Pick<Page, 'startSpareEngine'>, document: ScenarioDoc, until: SimTime) {
  const engine = page.startSpareEngine(new AbortController().signal);
  try {
    await loadOrThrow(engine, document);
    return await captionTimesOf(engine, document, until);
  } finally {
    engine.close();
  }
}
