import { ok } from '../../base/result.ts';
import type { SimTime } from '../../model/time.ts';
import { sortCommands } from '../../scenario/document/commands.ts';
import { isContinueRunCommand } from '../../scenario/document/continuation.ts';
import { loadPauseBetween } from '../../scenario/document/load-pause.ts';
import type { Controller } from './controller.ts';
import type { UiState } from './store.ts';

/** Runs to the time `at`. A run that ends before then is continued from its end, as it is when the user acts. */
export async function runToTime(controller: Controller, at: SimTime): Promise<void> {
  controller.pause();
  const { run } = controller;
  await controller.seek(at);
  const { cursor, commands } = controller.store.getState();
  if (run !== controller.run || cursor >= at || !controller.atEnd() || commands.some(isContinueRunCommand))
    return;
  if ((await controller.act({ do: 'continueRun' }, { keeps: 'everything', continues: 'never' })).ok)
    await controller.seek(at);
}

/** Returns the commands that would pause the load from the playhead until shortly before `at`; null if that is of no use. */
export function loadPauseUntil({ scenario, commands, cursor }: UiState, at: SimTime) {
  return scenario && loadPauseBetween({ config: scenario.config, commands }, Math.floor(cursor), at);
}

/** Runs to `at` with the load paused. Both of the pause's commands are given at once, so they are one step of Undo, and outlast a stop on the way. */
export async function skipToTime(controller: Controller, at: SimTime): Promise<void> {
  controller.pause();
  const [, resume] = loadPauseUntil(controller.store.getState(), at) ?? [];
  if (resume !== undefined) {
    const gesture = {};
    const paused = await controller.act(
      { do: 'setLoad', times: 0 },
      { keeps: 'everything', continues: 'always' },
      gesture,
    );
    if (!paused.ok) return;
    await controller.edit(({ document }) =>
      ok({
        document: { ...document, commands: sortCommands([...document.commands, resume]) },
        names: ['commands'],
        gesture,
      }),
    );
  }
  await runToTime(controller, at);
}
