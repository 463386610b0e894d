import type { Action } from '../../model/command.ts';
import { US_PER_S } from '../../model/time.ts';
import type { ExerciseFeedback } from '../../scenario/library/lessons/answer.ts';
import {
  actionsOfButtonPress,
  replayedCommands,
  commandsUpTo,
  type ExerciseButton,
  type ToggleOrPushButton,
} from '../../scenario/library/lessons/switches.ts';
import { isScenePicture } from '../../scenario/pictures/catalog.ts';
import type { EngineCalls } from '../../worker/protocol.ts';
import { setCommands } from './command-edits.ts';
import type { Controller } from './controller.ts';
import {
  updateLessonState,
  lessonIfOpen,
  isRunUnchanged,
  timedLessonStopsOf,
  lessonStopForText,
} from './lesson.ts';
import type { Page } from './page.ts';
import { pictureOnScreen } from './picture-on-screen.ts';
import { isRunReady, type UiState } from './store.ts';

/**
 * A lesson's interactive part ("Your turn") pauses this much simulated time after the last press of a switch, so that a forgotten tab does
 * not compute for an hour.
 */
const PLAYBACK_LIMIT_US = 20 * US_PER_S;

/**
 * Returns the lesson's explanation of what the user's "Your turn" switches have caused in the frame shown; null before the first press of a
 * switch.
 */
export function currentExerciseFeedback(state: UiState): ExerciseFeedback | null {
  const { lesson, shown, commands, subjectRecords, openLog } = state;
  if (lesson === null || lesson.press === null || shown === null) return null;
  const records = (isScenePicture(pictureOnScreen(state)) ? openLog?.records : null) ?? subjectRecords;
  return lessonStopForText(lesson)?.answers?.of(shown, commandsUpTo(shown.at, commands), records) ?? null;
}

export async function canPressLessonSwitch(
  { engine, store }: Pick<Page, 'engine' | 'store'>,
  each: ExerciseButton,
): Promise<boolean> {
  const state = store.getState();
  if ('replays' in each) return isRunReady(state);
  return (await possibleActionsOf(each, engine, state)).length > 0;
}

/** Returns the actions that a press of a lesson's switch would carry out now; none if any of them is impossible. */
async function possibleActionsOf(
  each: ToggleOrPushButton,
  engine: EngineCalls,
  state: UiState,
): Promise<readonly Action[]> {
  if (state.frame === null || !isRunReady(state)) return [];
  const actions = actionsOfButtonPress(each, state.frame, state.commands);
  return actions.length > 0 && (await engine.impossible(actions)).every((why) => why === null) ? actions : [];
}

/**
 * Issues the commands of a lesson's "Your turn" switch in place of the later scripted ones, and plays on. A switch that cannot act does
 * nothing.
 */
export async function pressLessonSwitch(controller: Controller, pressed: ExerciseButton): Promise<void> {
  const { store } = controller;
  const lesson = lessonIfOpen(store.getState());
  const stop = lesson?.move === null ? timedLessonStopsOf(lesson)[lesson.index] : undefined;
  if (lesson === null || !isRunReady(store.getState()) || stop?.switches?.includes(pressed) !== true) return;
  const pressToken = {};
  const isCurrentPress = () => lessonIfOpen(store.getState())?.press === pressToken;
  await controller.intend(async (turn) => {
    if (!('replays' in pressed)) await actOnPress(turn, pressed, pressToken);
    else if (beginPress(turn, pressToken)) {
      const commands = replayedCommands(pressed, lesson.run.commands, stop.at);
      await turn.playAfter(() => setCommands(turn, commands, stop.at));
    }
    if (!isCurrentPress()) return;
    // If the first press of a switch was refused, the run is unchanged, and the lesson stays paused at its stop.
    if (!isRunUnchanged(lesson.run, store.getState())) return paceTurn(controller, isCurrentPress);
    turn.pause();
    updateLessonState(store, { press: null });
  });
}

/** Carries out a switch's actions. They are chosen only in the press's turn, since they depend on the presses before it. */
async function actOnPress(turn: Controller, pressed: ToggleOrPushButton, pressToken: object): Promise<void> {
  const actions = await turn.ask((engine) => possibleActionsOf(pressed, engine, turn.store.getState()));
  if (actions === null || actions.length === 0 || !beginPress(turn, pressToken)) return;
  for (const action of actions) await turn.act(action, { keeps: 'nothing', continues: 'always' }, pressToken);
  turn.play();
}

/** Marks a press as the current one. Returns false if the lesson is moving to a stop, as after Start again, which reverts the press anyway. */
function beginPress({ run: { store } }: Controller, pressToken: object): boolean {
  const lesson = lessonIfOpen(store.getState());
  if (store.signal.aborted || (lesson !== null && lesson.move !== null)) return false;
  if (lesson !== null) updateLessonState(store, { press: pressToken });
  return true;
}

/**
 * Keeps playback at the speed that the current feedback of a lesson's "Your turn" exercise asks for, until a switch is pressed again.
 * Playback pauses after `PLAYBACK_LIMIT_US`, unless something else, such as a demo script, has paused it before.
 */
function paceTurn(controller: Controller, isWanted: () => boolean): void {
  const { store } = controller;
  let pausesAt = store.getState().cursor + PLAYBACK_LIMIT_US;
  const updatePlayback = () => {
    if (!isWanted()) return unsubscribe();
    const state = store.getState();
    const rate = currentExerciseFeedback(state)?.rate ?? 1;
    if (!state.playing) pausesAt = Infinity;
    if (state.cursor >= pausesAt) controller.pause();
    else if (rate !== state.lesson?.pace[0]?.rate)
      updateLessonState(store, { pace: [{ from: 0, to: Number.MAX_SAFE_INTEGER, rate }] });
  };
  const unsubscribe: () => void = store.subscribe(updatePlayback);
  updatePlayback();
}
