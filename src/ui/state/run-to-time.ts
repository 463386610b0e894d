import { ok } from '../../base/result.ts';
import type { SimTime } from '../../model/time.ts';
import { sortCommands } from '../../scenario/document/commands.ts';
import { isContinueRunCommand } from '../../scenario/document/continuation.ts';
import { loadPauseBetween } from '../../scenario/document/load-pause.ts';
import type { Controller } from './controller.ts';
import type { UiState } from './store.ts';

/** Pause, Stop and a seek elsewhere all end a long run to a time. */
const LONG_SEEK = { isSeek: true, playing: false } as const;

/** Runs to the time `at`. A run that ends before then is continued from its end, as it is when the user acts. */
export async function runToTime(controller: Controller, at: SimTime): Promise<void> {
  await controller.intend(async (turn) => {
    if (!turn.store.getState().commands.some(isContinueRunCommand)) {
      await turn.seek(at);
      if (turn.isInterrupted || turn.store.getState().cursor >= at || !turn.atEnd()) return;
      if (!(await turn.act({ do: 'continueRun' }, { keeps: 'everything', continues: 'never' })).ok) return;
    }
    await turn.finishAt(at);
  }, LONG_SEEK);
}

/** Returns the commands that would pause the load from the playhead until shortly before `at`; null if that is of no use. */
export function loadPauseUntil({ scenario, commands, cursor }: UiState, at: SimTime) {
  return scenario && loadPauseBetween({ config: scenario.config, commands }, Math.floor(cursor), at);
}

/** Runs to `at` with the load paused. Both of the pause's commands are given at once, so they are one step of Undo, and outlast a stop on the way. */
export async function skipToTime(controller: Controller, at: SimTime): Promise<void> {
  await controller.intend(async (turn) => {
    const [, resume] = loadPauseUntil(turn.store.getState(), at) ?? [];
    if (resume !== undefined) {
      const gesture = {};
      const paused = await turn.act(
        { do: 'setLoad', times: 0 },
        { keeps: 'everything', continues: 'always' },
        gesture,
      );
      if (!paused.ok) return;
      await turn.edit(({ document }) =>
        ok({
          document: { ...document, commands: sortCommands([...document.commands, resume]) },
          names: ['commands'],
          gesture,
        }),
      );
    }
    await runToTime(turn, at);
  }, LONG_SEEK);
}
