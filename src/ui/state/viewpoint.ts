import type { SimTime } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { PageAddress } from '../../scenario/link/address.ts';
import { nonDefaultDisplayChoices, type PartialDisplayChoices } from '../../scenario/link/display-choices.ts';
import { NO_VIEWPOINT, type Viewpoint } from '../../scenario/link/viewpoint.ts';
import { initialStageView } from './story-view-contents.ts';
import {
  lessonIfOpen,
  isUserActingInLesson,
  isRunUnchanged,
  timedLessonStopsOf,
  type Lesson,
} from './lesson.ts';
import { brokenRuleOf } from './screen.ts';
import { crashOf, type UiState } from './store.ts';
import { isSinglePaneEmbed } from './tools.ts';

/** Returns the moment that the user has asked to see. A seek or a video recording may have the playhead elsewhere meanwhile. */
export function momentOf({ filmedFrom, pendingSeek, cursor }: UiState): SimTime {
  return Math.round(filmedFrom ?? pendingSeek?.to ?? cursor);
}

/**
 * Returns what a link to the run records of the page: the time, selection, tool and view choices. `usualView` is the view that the
 * recipient would get by default.
 */
export function viewStateForLink(state: UiState, usualView = initialStageView(state.scenario)): Viewpoint {
  const { selection, tool, variantFlags, comparedUntil, screen } = state;
  const at = momentOf(state);
  const brokenRule = brokenRuleOf(screen);
  const isComparing = tool === 'variant' && variantFlags !== '';
  // While the user is acting inside a lesson, the run is no longer at one of its stops, so the link names none.
  const lesson = isUserActingInLesson(state) ? null : lessonIfOpen(state);
  return {
    at: at === 0 ? null : at,
    ...(screen.kind === 'run' && lesson === null && playbackOf(state)),
    // A selected message is short-lived, so only the link of a crash keeps that selection, which may be the crash's cause.
    selection: crashOf(state) === null && selection?.startsWith('message:') === true ? null : selection,
    ...(isComparing && { versus: variantFlags }),
    ...(isComparing && comparedUntil !== null && { comparedUntil }),
    ...(tool === null ? { look: lesson === null ? 'story' : 'lesson' } : { look: 'instruments', tool }),
    ...(lesson !== null && stopOf(lesson)),
    ...wayBackOf(state),
    // In a lesson, put the lesson's own display choices in the link: the lesson may have switched to another changefeed just to point at
    // it.
    ...displayChoicesForLink(
      lesson === null ? state : { ...state, changefeed: null, ...lesson.chosen },
      usualView,
    ),
    ...(brokenRule !== null && { brokenRule }),
  };
}

/**
 * Returns a link's playback fields: the speed if the user has changed it, and the time of a paused run even if that is 0, since a link
 * without a time starts playing.
 */
function playbackOf(state: UiState): Partial<Viewpoint> {
  const { playing, rate, scenario } = state;
  return {
    ...(!playing && { at: momentOf(state) }),
    ...(scenario !== null && rate !== scenario.rate && { speed: rate }),
  };
}

/**
 * Returns the point at which the user left a lesson that was made from captions. It goes into the URL, so that the "Back to the lesson"
 * button survives a reload.
 */
function wayBackOf(state: UiState): Pick<Viewpoint, 'stop'> {
  const { lesson } = state;
  const hasLeftLesson =
    lesson?.isFromCaptions === true && !lesson.isOpen && isRunUnchanged(lesson.run, state);
  return hasLeftLesson ? { stop: lesson.index + 1 } : {};
}

/**
 * Returns the display choices that differ from the defaults, for a link. In an embed of a single pane, the host page chooses the view, so
 * the view is left out.
 */
export function displayChoicesForLink(
  state: UiState,
  usualView = initialStageView(state.scenario),
): PartialDisplayChoices {
  return nonDefaultDisplayChoices(state, isSinglePaneEmbed(state.embed) ? state.stageView : usualView);
}

/** Returns the view choices to carry over to `next`: all of them if it is a variant of the open run, else none. */
export function displayChoicesToCarryOver(next: ScenarioDoc, state: UiState): PartialDisplayChoices {
  return next.id === state.scenario?.id ? nonDefaultDisplayChoices(state) : {};
}

/**
 * Returns the time and number of the lesson's current stop, for a link. Two stops can have the same time, so both are needed, except for
 * the first stop.
 */
function stopOf(lesson: Lesson): Pick<Viewpoint, 'at' | 'stop'> {
  return lesson.index === 0
    ? { at: null }
    : { at: timedLessonStopsOf(lesson)[lesson.index]?.at ?? null, stop: lesson.index + 1 };
}

/**
 * Returns the address of the open lesson, for a step of the course or "Explain this screen"; null once its run has been changed, or is
 * compared with another.
 */
export function lessonAddress(state: UiState): PageAddress | null {
  const { screen, lesson } = state;
  if (lesson === null || state.tool === 'variant' || isUserActingInLesson(state)) return null;
  if (!lesson.isOpen && !isRunUnchanged(lesson.run, state)) return null;
  const viewpoint = lesson.isOpen
    ? { ...NO_VIEWPOINT, ...stopOf(lesson) }
    : viewStateForLink(state, initialStageView(lesson.run, state));
  const questionFlag = lesson.isOpen && lesson.isAsking && ({ isQuestion: true } as const);
  if (screen.kind === 'path')
    return { kind: 'path', design: screen.design, step: screen.step, viewpoint, ...questionFlag };
  const isExplaining = lesson.explainsScreen === true && screen.kind === 'run' && state.tradeOff === null;
  return isExplaining ? { kind: 'explain', viewpoint } : null;
}
