import type { SimTime } from '../../model/time.ts';
import type { EngineCalls } from '../../worker/protocol.ts';
import {
  groupCommandsIntoEpisodes,
  shouldMeasureEpisodeEffects,
  sliceCommandEpisode,
} from '../narration/episode.ts';
import type { CommandEpisode } from '../narration/episode.ts';
import type { Controller } from './controller.ts';
import { isInDetailMode } from './tools.ts';

const BUDGET_MS = 100;

/**
 * Seeks to the measured effect of one click alone, even if it was narrated together with others. For any other command, and with the tool
 * panel open, seeks to the command's time.
 */
export async function seekToEffectOfCommand(controller: Controller, place: number): Promise<void> {
  const state = controller.store.getState();
  const { original, scenario, commands } = state;
  const episodes =
    original === null || scenario === null || isInDetailMode(state)
      ? []
      : groupCommandsIntoEpisodes(original, scenario, commands);
  const group = episodes.find(({ isMine, spec }) => isMine && spec.commands.includes(place));
  if (group === undefined || !shouldMeasureEpisodeEffects(scenario, group)) {
    await controller.seek(commands[place]?.at ?? state.cursor);
    return;
  }
  const indexInEpisode = group.spec.commands.indexOf(place);
  const episode = sliceCommandEpisode(group, indexInEpisode, indexInEpisode + 1);
  const { run } = controller;
  if (!(await controller.seekFound((engine) => closeOf(episode, engine)))) return;
  run.store.setState({ heldEpisode: episode, experiment: null });
  controller.refresh();
}

async function closeOf({ spec, from }: CommandEpisode, engine: EngineCalls): Promise<SimTime | null> {
  for (;;) {
    const experiment = await engine.experiment(spec, from, Infinity, BUDGET_MS);
    if (experiment?.closedAt !== null) return experiment?.closedAt ?? null;
  }
}
