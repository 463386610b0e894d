import { ok } from '../../base/result.ts';
import { US_PER_S } from '../../model/time.ts';
import { actionsOf, replayedCommands, type Switch } from '../../scenario/library/lessons/switches.ts';
import type { Controller } from './controller.ts';
import { playStretch } from './lesson-moves.ts';
import { changeLesson, framedLesson, isUntouched, stopsOf } from './lesson.ts';

/** The run pauses this long after the last press, so that a forgotten tab does not compute for an hour. */
const PLAYS_US = 20 * US_PER_S;

/** Gives a switch's commands in place of the script's later ones, and plays on in real time. The controller reports a refusal. */
export async function pressSwitch(controller: Controller, pressed: Switch): Promise<void> {
  const { store } = controller;
  const { frame, commands } = store.getState();
  const lesson = framedLesson(store.getState());
  const stop = lesson?.move === null ? stopsOf(lesson)[lesson.index] : undefined;
  if (lesson === null || frame === null || stop?.switches?.includes(pressed) !== true) return;
  const press = {};
  const isWanted = () => framedLesson(store.getState())?.press === press;
  changeLesson(store, { press });
  // All requests are queued at once, so that they come at one moment.
  await Promise.all(
    'replays' in pressed
      ? [
          controller.seek(stop.at),
          controller.rewrite('edit', () => ok(replayedCommands(pressed, lesson.run.commands, stop.at))),
        ]
      : actionsOf(pressed, frame, commands).map((action) =>
          controller.act(action, { keeps: 'nothing', continues: 'always' }),
        ),
  );
  if (!isWanted()) return;
  // A first press that was refused leaves the lesson at its stop.
  if (isUntouched(lesson.run, store.getState())) return changeLesson(store, { press: null });
  const from = store.getState().cursor;
  void playStretch(controller, { from, to: from + PLAYS_US, rate: 1 }, isWanted);
}
