import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { Address } from '../../scenario/link/address.ts';
import { chosenIn, type Chosen } from '../../scenario/link/choices.ts';
import { NO_VIEWPOINT, type Viewpoint } from '../../scenario/link/viewpoint.ts';
import { firstViewOf } from './composition.ts';
import { framedLesson, isReadersTurn, isUntouched, stopsOf, type Lesson } from './lesson.ts';
import { brokenRuleOf } from './screen.ts';
import type { UiState } from './store.ts';
import { hasOwnView } from './tools.ts';

/** What the link of a run says of the page. `usualView` is the one that its recipient would get anyway. */
export function viewpointOf(state: UiState, usualView = firstViewOf(state.scenario)): Viewpoint {
  const { cursor, selection, tool, compared, crash, screen } = state;
  const brokenRule = brokenRuleOf(screen);
  // A run that the reader has played is no longer at a stop.
  const lesson = isReadersTurn(state) ? null : framedLesson(state);
  return {
    at: cursor === 0 ? null : Math.round(cursor),
    // A selected message does not last, so only the link of a crash has it: it may be the cause.
    selection: crash === null && selection?.startsWith('message:') === true ? null : selection,
    ...(tool === 'variant' && compared !== '' && { versus: compared }),
    ...(tool === null ? { look: lesson === null ? 'story' : 'lesson' } : { look: 'instruments', tool }),
    ...(lesson !== null && stopOf(lesson)),
    ...wayBackOf(state),
    // A stop may have switched to the changefeed that it points at.
    ...choicesOf(lesson === null ? state : { ...state, changefeed: null, ...lesson.chosen }, usualView),
    ...(brokenRule !== null && { brokenRule }),
  };
}

/** Under Show everything, an author's lesson keeps its stop, so that a reload keeps the way back. */
function wayBackOf(state: UiState): Pick<Viewpoint, 'stop'> {
  const { lesson } = state;
  const isLeft = lesson?.isFromCaptions === true && !lesson.isOpen && isUntouched(lesson.run, state);
  return isLeft ? { stop: lesson.index + 1 } : {};
}

/** The choices that a recipient would not get anyway. The view of an embedded part is its host's choice. */
export function choicesOf(state: UiState, usualView = firstViewOf(state.scenario)): Chosen {
  return chosenIn(state, hasOwnView(state.embed) ? state.stageView : usualView);
}

/** The choices that go on in `next`: all of them if it is a variant of the open run. */
export function keptFor(next: ScenarioDoc, state: UiState): Chosen {
  return next.id === state.scenario?.id ? chosenIn(state) : {};
}

/** The stop whose sentence is shown. Two stops can have one moment, and the first needs neither. */
function stopOf(lesson: Lesson): Pick<Viewpoint, 'at' | 'stop'> {
  return lesson.index === 0
    ? { at: null }
    : { at: stopsOf(lesson)[lesson.index]?.at ?? null, stop: lesson.index + 1 };
}

/** The address of the open step, or of Explain this screen; null once its run has been changed outside the frame, or is compared with another. */
export function lessonAddress(state: UiState): Address | null {
  const { screen, lesson } = state;
  if (lesson === null || state.tool === 'variant') return null;
  if (!lesson.isOpen && !isUntouched(lesson.run, state)) return null;
  const viewpoint = lesson.isOpen
    ? { ...NO_VIEWPOINT, ...stopOf(lesson) }
    : viewpointOf(state, firstViewOf(lesson.run, state));
  const asked = lesson.isOpen && lesson.isAsking && ({ isQuestion: true } as const);
  if (screen.kind === 'path')
    return { kind: 'path', design: screen.design, step: screen.step, viewpoint, ...asked };
  const isExplaining = lesson.explainsScreen === true && screen.kind === 'run' && state.tradeOff === null;
  return isExplaining ? { kind: 'explain', viewpoint } : null;
}
