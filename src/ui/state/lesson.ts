import { isDeepEqual } from '../../base/deep-equal.ts';
import type { CaptionTimes } from '../../model/experiment.ts';
import type { SimTime } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { QuizQuestion } from '../../scenario/library/lessons/questions.ts';
import type { LessonStop } from '../../scenario/library/lessons/step.ts';
import { nonDefaultDisplayChoices, type PartialDisplayChoices } from '../../scenario/link/display-choices.ts';
import type { SpeedRange } from '../narration/pace.ts';
import { authoredCaptionTimes } from '../narration/reading.ts';
import type { RunStore } from './run-store.ts';
import { brokenRuleOf } from './screen.ts';
import type { UiState } from './store.ts';

/**
 * A lesson: a run that pauses at a series of stops, each with a sentence to read. The lesson outlasts any change to the run, so that the
 * user can come back to it.
 */
export interface Lesson {
  readonly run: ScenarioDoc;
  /** The points at which the lesson pauses (stops). A stop that waits for an event must be one of the run's captions. */
  readonly stops: readonly LessonStop[];
  readonly times: CaptionTimes;
  /** True if the lesson is made from a run's captions alone. A built-in lesson has its own stops, and labels its buttons itself. */
  readonly isFromCaptions: boolean;
  /** True while the lesson is shown; false once the user has left it for the full interface. */
  readonly isOpen: boolean;
  /** The index, from 0, of the lesson's pause point (stop) whose sentence is shown. */
  readonly index: number;
  /**
   * The pause point (stop) that the lesson is moving to; null at rest. Each move is a new object, compared by identity. `isUnsure` is set
   * while the stop for a link's time is being searched for.
   */
  readonly move: { readonly to: number; readonly isUnsure?: true } | null;
  /**
   * A token for the user's newest press of one of the lesson's "Your turn" switches, compared by identity; null while the run is still
   * paused where the lesson stopped.
   */
  readonly press: object | null;
  readonly pace: readonly SpeedRange[];
  readonly question?: QuizQuestion;
  /** True while the lesson shows its question instead of its current sentence. */
  readonly isAsking: boolean;
  /** The answer that the user chose for the lesson's question. It is kept until they move on from where the right answer is revealed. */
  readonly guess: string | null;
  /** The view choices that the lesson's author had made. */
  readonly chosen?: PartialDisplayChoices;
  /** True if the lesson is a design's last step, whose last button opens the full page. */
  readonly endsPath?: boolean;
  /** The lesson that follows. Its run is precomputed while this lesson is paused at a stop. */
  readonly next?: Lesson;
  /** True for the lesson "Explain this screen", which has its own address, and ends by handing its run to the user. */
  readonly explainsScreen?: boolean;
  /** Reopens the run that the user left for this lesson. */
  readonly returnToRun?: () => void;
}

/** A point at which a lesson pauses, with its time. While `isKnown` is false, `at` is only the earliest possible time. */
export interface TimedLessonStop extends LessonStop {
  readonly at: SimTime;
  readonly isKnown: boolean;
}

/** Makes a lesson that is moving to its first stop. By default the stops are the run's captions. */
export function createLesson(run: ScenarioDoc, stops?: readonly LessonStop[]): Lesson {
  return {
    run,
    stops: stops ?? run.beats,
    times: authoredCaptionTimes(run),
    isFromCaptions: stops === undefined,
    isOpen: true,
    index: 0,
    move: { to: 0 },
    press: null,
    isAsking: false,
    guess: null,
    pace: [],
  };
}

/** Makes a lesson from a run's captions, with the view choices of its author. */
export function createAuthoredLesson(run: ScenarioDoc, chosen: PartialDisplayChoices): Lesson {
  return { ...createLesson(run), chosen: nonDefaultDisplayChoices(chosen) };
}

/** Returns a copy of the lesson that is moving to the stop named in a link, so that no other stop's sentence is shown first. */
export function lessonMovingToStop(lesson: Lesson, stop: number): Lesson {
  const index = Math.max(0, Math.min(stop, timedLessonStopsOf(lesson).length - 1));
  return { ...lesson, index, move: { to: index } };
}

/** Returns the points at which a lesson pauses (stops), in time order. A stop whose event never happens is left out, once that is known. */
export function timedLessonStopsOf({ run, stops, times }: Lesson): TimedLessonStop[] {
  let previousStopAt = 0;
  return stops
    .flatMap((stop) => {
      const knownAt =
        'at' in stop.on ? stop.on.at : (times.at[run.beats.findIndex(({ id }) => id === stop.id)] ?? null);
      if (knownAt === null && times.reached === Infinity) return [];
      previousStopAt = knownAt ?? Math.max(previousStopAt, times.reached + 1);
      return { ...stop, at: previousStopAt, isKnown: knownAt !== null };
    })
    .sort((a, b) => a.at - b.at);
}

/** Returns the lesson's pause points (stops) that are known to be left out, because their events never happen. */
export function unreachedLessonStops(lesson: Lesson): LessonStop[] {
  const timedStopIds = new Set(timedLessonStopsOf(lesson).map(({ id }) => id));
  return lesson.stops.filter(({ id }) => !timedStopIds.has(id));
}

/** Returns the lesson's pause point (stop) whose sentence is shown; undefined while it is still unknown which stop a link refers to. */
export function lessonStopForText(lesson: Lesson): TimedLessonStop | undefined {
  const stops = timedLessonStopsOf(lesson).slice(0, lesson.index + 1);
  return lesson.move?.isUnsure === true || stops.some(({ isKnown }) => !isKnown) ? undefined : stops.at(-1);
}

/** Returns the index of the pause point (stop) after which a lesson asks its question; negative without a question. */
export function questionStopIndex(lesson: Lesson): number {
  return timedLessonStopsOf(lesson).findIndex(({ id }) => id === lesson.question?.before) - 1;
}

/**
 * Returns the lesson's pause point (stop) that decides what is drawn. While the lesson moves, that is the stop it moves to, so that what it
 * reveals is already visible.
 */
export function lessonStopForDrawing(lesson: Lesson): TimedLessonStop | undefined {
  const stops = timedLessonStopsOf(lesson);
  return stops[lesson.move?.to ?? -1] ?? stops[lesson.index];
}

/** Returns the lesson if it is on screen; null if the full story view is shown instead. */
export function lessonIfOpen({ lesson }: Pick<UiState, 'lesson'>): Lesson | null {
  return lesson?.isOpen === true ? lesson : null;
}

/** True if the user has pressed a lesson's "Your turn" switch, and the run plays on inside the lesson. */
export function isUserActingInLesson({ lesson }: Pick<UiState, 'lesson'>): boolean {
  return lesson !== null && lesson.press !== null;
}

export function updateLessonState(store: Pick<RunStore, 'setState'>, change: Partial<Lesson>): void {
  store.setState(({ lesson }) => ({ lesson: lesson && { ...lesson, ...change } }));
}

/**
 * Returns the lesson closed at time `at`, so that the full interface is shown. Returning to the lesson then leads to the last stop up to
 * that time.
 */
export function lessonClosedAt(lesson: Lesson, at: SimTime): Lesson {
  const index = Math.max(
    0,
    timedLessonStopsOf(lesson).findLastIndex((stop) => stop.isKnown && stop.at <= at),
  );
  return { ...lesson, isOpen: false, move: null, press: null, pace: [], index };
}

/** Closes the lesson and shows the full story view. A lesson that was playing to its next stop pauses where it is. */
export function exitLessonToFullView(store: Pick<RunStore, 'getState' | 'setState'>): void {
  const { lesson, playing } = store.getState();
  if (lesson?.isOpen !== true) return;
  store.setState({
    lesson: { ...lesson, isOpen: false, move: null, press: null, pace: [] },
    playing: playing && lesson.move === null,
  });
}

export function isRunUnchanged(run: ScenarioDoc, { history }: UiState): boolean {
  return isDeepEqual(history?.present.document, run);
}

/** Closes the lesson if the user plays, seeks or acts by other means, since a lesson's sentence is true only at its stop. */
export function leaveLessonIfMoved(store: RunStore, before: UiState): void {
  const state = store.getState();
  const { lesson } = state;
  if (lesson?.isOpen !== true) return;
  const needsView = state.tool !== null || state.tradeOff !== null || brokenRuleOf(state.screen) !== null;
  const hasActed = state.history !== before.history && !isRunUnchanged(lesson.run, state);
  const hasMoved = lesson.move === null && (state.playing || state.cursor !== before.cursor);
  const isReplaced = lesson.move === null && state.frame === null;
  if (needsView || isReplaced || ((hasActed || hasMoved) && !isUserActingInLesson(state)))
    exitLessonToFullView(store);
}

/** True in a lesson other than "Explain this screen". Such a lesson introduces one thing at a time, so the diagram leaves out its extras. */
export function isCourseLessonOpen(state: Parameters<typeof lessonIfOpen>[0]): boolean {
  const lesson = lessonIfOpen(state);
  return lesson !== null && lesson.explainsScreen !== true;
}
