import { useEffect, useEffectEvent } from 'react';
import { asLine } from '../base/server-name.ts';
import { playButtonLabel } from '../narration/command-labels.ts';
import { usePage } from '../state/context.ts';
import { goToLessonStop, markFinishedIfLast } from '../state/lesson-moves.ts';
import {
  questionStopIndex,
  updateLessonState,
  exitLessonToFullView,
  timedLessonStopsOf,
  type Lesson,
} from '../state/lesson.ts';
import { say, translateStory, namesOf } from '../strings/index.ts';
import { isFullScreen } from '../base/full-screen.ts';
import { isSpaceAfterClick, isSpaceForControl } from '../base/space-key.ts';

/**
 * Where a lesson's Continue button leads after the end, and its Back button before the start. Without `onward`, the last button usually
 * restarts the lesson.
 */
export interface AdjacentLessons {
  readonly onward?: { readonly label: string; readonly open: () => void };
  readonly openPrevious?: (() => void) | undefined;
}

export type LessonNavigation = ReturnType<typeof useLessonNavigation>;

/**
 * Returns the actions and the label of a lesson's Continue and Back buttons, and binds the arrow keys and a presenter's remote to the same
 * actions.
 */
export function useLessonNavigation(shown: Lesson, { onward, openPrevious }: AdjacentLessons) {
  const { controller, store } = usePage();
  const leaveLesson = (to: number, open: () => void) => {
    updateLessonState(store, { move: { to } });
    open();
  };
  const goForward = () => {
    const lesson = store.getState().lesson ?? shown;
    const { index, move, isOpen, endsPath = false } = lesson;
    if (isOpen && isChanging(lesson, store.getState().frame === null)) return;
    if (isOpen && move === null) markFinishedIfLast(store.getState(), index);
    if (!isOpen) onward?.open();
    // A second press of Continue, while the lesson still plays to its next pause, jumps there.
    else if (move !== null) void goToLessonStop(controller, move.to);
    else if (index === questionStopIndex(lesson) && !lesson.isAsking)
      updateLessonState(store, { isAsking: true });
    else if (index + 1 < timedLessonStopsOf(lesson).length)
      void goToLessonStop(controller, index + 1, 'play');
    else if (endsPath) {
      exitLessonToFullView(store);
      controller.play();
    } else if (lesson.explainsScreen === true) {
      store.setState({ lesson: null });
      controller.play();
    } else if (onward === undefined) void goToLessonStop(controller, 0);
    else leaveLesson(Infinity, onward.open);
  };
  const goBack = () => {
    const lesson = store.getState().lesson ?? shown;
    if (isChanging(lesson, store.getState().frame === null)) return;
    const to = lesson.isOpen && !lesson.isAsking ? (lesson.move?.to ?? lesson.index) - 1 : lesson.index;
    if (to >= 0) void goToLessonStop(controller, to);
    else if (openPrevious !== undefined) leaveLesson(-Infinity, openPrevious);
  };
  useKeys(shown, goForward, goBack);
  const canGoBack = shown.index > 0 || shown.isAsking || shown.move !== null || openPrevious !== undefined;
  return {
    go: goForward,
    back: goBack,
    canGoBack,
    isOver: !shown.isOpen,
    label: labelOf(shown, onward?.label ?? say.lesson.again),
  };
}

/** True while another lesson, or a lesson's run, is being opened. */
function isChanging({ move }: Lesson, isOpening: boolean): boolean {
  return isOpening || !Number.isFinite(move?.to ?? 0);
}

function labelOf(lesson: Lesson, last: string): string {
  if (!lesson.isOpen) return last;
  // Before a lesson asks its question, use the generic label: the specific label names an action that comes only after the question.
  if (lesson.index === questionStopIndex(lesson) && !lesson.isAsking) return say.lesson.go;
  const [stop, next] = timedLessonStopsOf(lesson).slice(lesson.index);
  const button = stop?.button?.trim() ?? '';
  if (button !== '') return translateStory(lesson.run.id, button);
  if (stop === undefined || next === undefined) return lesson.endsPath === true ? say.lesson.openPage : last;
  return lesson.isFromCaptions
    ? asLine(playButtonLabel(lesson.run.commands, stop.at, next.at, namesOf(lesson.run)))
    : say.lesson.go;
}

const DIRECTION_BY_KEY: Readonly<Record<string, 1 | -1>> = {
  ArrowRight: 1,
  PageDown: 1,
  ' ': 1,
  ArrowLeft: -1,
  PageUp: -1,
};
const HAS_OWN_KEYS =
  'input:not([data-lesson-track]), textarea, select, [role=dialog], [role=menu], [role=tab], [data-spot]';

function useKeys({ isOpen }: Lesson, go: () => void, back: () => void): void {
  const handleKeyDown = useEffectEvent((event: KeyboardEvent) => {
    const { key, target, altKey, ctrlKey, metaKey } = event;
    const direction = DIRECTION_BY_KEY[key];
    const isTaken = isSpaceForControl(event) || (event.defaultPrevented && !isSpaceAfterClick(event));
    if (direction === undefined || isTaken || altKey || ctrlKey || metaKey) return;
    // In full screen, a presenter's remote (Page Up and Down) always works: a speaker cannot move the focus, and needs the remote after the
    // last lesson has ended too.
    const isPresenterKey = key.startsWith('Page') && isFullScreen();
    if (!isPresenterKey && (!isOpen || (target instanceof Element && target.closest(HAS_OWN_KEYS) !== null)))
      return;
    event.preventDefault();
    event.stopImmediatePropagation();
    (direction === 1 ? go : back)();
  });
  useEffect(() => {
    const listener = (event: KeyboardEvent) => handleKeyDown(event);
    window.addEventListener('keydown', listener, { capture: true });
    return () => window.removeEventListener('keydown', listener, { capture: true });
  }, []);
}
