import { NO_VIEWPOINT, type Viewpoint } from '../scenario/link/viewpoint.ts';
import type { PageAddress } from '../scenario/link/address.ts';
import { undone, type History } from '../ui/state/history.ts';
import { isUserActingInLesson, lessonIfOpen, type Lesson } from '../ui/state/lesson.ts';
import { RUN_SCREEN, withoutHuntScreen } from '../ui/state/screen.ts';
import { crashOf, type UiState } from '../ui/state/store.ts';
import { viewStateForLink } from '../ui/state/viewpoint.ts';

/**
 * What the page showed in one entry of the browser's history when the user left it. It has what no address can: the undo history, the exact
 * moment of a playing run, and the ways back to a lesson, a search or a rule. Plain data, so that it survives a reload.
 */
export interface Visit extends Pick<
  UiState,
  'screen' | 'playing' | 'rate' | 'openedFromHunt' | 'openedFromRule'
> {
  readonly history: History;
  /**
   * The time, selection and bottom-panel tab to restore. Null if the URL decides them: where a lesson pauses, or if the run had not opened
   * yet.
   */
  readonly viewpoint: Viewpoint | null;
  readonly lesson: LeftLesson | null;
  /** False if the entry still has the address with which it was opened. */
  readonly isTouched: boolean;
  /** The release that saved this state, if it was another one. Only the document, the user's actions and the time are reliable then. */
  readonly release?: string;
}

/** A lesson that the user has left for the full interface, or in whose "Your turn" exercise they are acting. */
export interface LeftLesson extends Pick<Lesson, 'index'> {
  readonly address: PageAddress;
  /** `Lesson.times.at`, and how far they were searched for; null once all are known, since JSON has no Infinity. */
  readonly times: Lesson['times']['at'];
  readonly reached: number | null;
  readonly isActing: boolean;
}

/** Returns the part of the UI state that Back or a reload restores; null while no document is loaded. */
export function visitOf(state: UiState, isTouched = true): Visit | null {
  const { history, screen, playing, rate, openedFromHunt, openedFromRule, tradeOff, keyframeAt } = state;
  if (history === null) return null;
  const runner = tradeOff?.runner;
  // A trade-off plot opens its point's run by itself, so it starts from the document that it varies.
  const isStaged = runner?.isStaged(history.present) === true;
  const visit = {
    screen,
    playing,
    rate,
    openedFromHunt,
    openedFromRule,
    isTouched,
    viewpoint: null,
    lesson: null,
    history: (isStaged ? undone(history, 0) : null) ?? history,
  };
  const crash = crashOf(state);
  // After a crash from a bug, restore neither the screen, the selection nor the latest events, since any of them may have caused it.
  if (crash?.kind === 'bug')
    return { ...visit, screen: RUN_SCREEN, viewpoint: { at: keyframeAt, selection: null } };
  if (!hasOpened(state) || (lessonIfOpen(state) !== null && !isUserActingInLesson(state))) return visit;
  const viewpoint = { ...viewStateForLink(state), ...runner?.viewpoint };
  return { ...visit, viewpoint, lesson: leftLessonOf(state) };
}

export function hasOpened({ navigation }: UiState): boolean {
  return navigation.status === 'failed' ? navigation.hadOpened : navigation.status === 'open';
}

function leftLessonOf(state: UiState): LeftLesson | null {
  const { lesson } = state;
  if (lesson === null) return null;
  const { index, times } = lesson;
  const reachedAt = Number.isFinite(times.reached) ? times.reached : null;
  return {
    address: addressOf(lesson, state),
    index,
    times: times.at,
    reached: reachedAt,
    isActing: isUserActingInLesson(state),
  };
}

function addressOf({ run, chosen, explainsScreen }: Lesson, state: UiState): PageAddress {
  const screen = withoutHuntScreen(state.screen);
  if (screen.kind === 'path')
    return { kind: 'path', design: screen.design, step: screen.step, viewpoint: NO_VIEWPOINT };
  if (explainsScreen === true) return { kind: 'explain', viewpoint: NO_VIEWPOINT };
  return { kind: 'run', scenario: run, viewpoint: { ...NO_VIEWPOINT, ...chosen }, linkFingerprint: null };
}
