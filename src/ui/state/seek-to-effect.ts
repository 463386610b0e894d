import { finished, unfinished, untilDone } from '../../jobs/until-done.ts';
import type { SimTime } from '../../model/time.ts';
import type { EngineCalls } from '../../worker/protocol.ts';
import { groupCommandsIntoEpisodes, shouldMeasureEpisodeEffects } from '../narration/episode.ts';
import type { CommandEpisode } from '../narration/episode.ts';
import type { Controller } from './controller.ts';
import { isInDetailMode } from './tools.ts';

const BUDGET_MS = 100;

/**
 * Seeks to the time at which the effect of a user's action was measured, and narrates that action even if later ones came in between. For
 * one of the scenario's own commands, or with the bottom panel open, seeks to the command itself.
 */
export async function seekToEffectOfCommand(controller: Controller, place: number): Promise<void> {
  const state = controller.store.getState();
  const { original, scenario, commands } = state;
  const episodes =
    original === null || scenario === null || isInDetailMode(state)
      ? []
      : groupCommandsIntoEpisodes(original, scenario, commands);
  const episode = episodes.find(({ isMine, spec }) => isMine && spec.commands.includes(place));
  if (episode === undefined || !shouldMeasureEpisodeEffects(scenario, episode)) {
    await controller.seek(commands[place]?.at ?? state.cursor);
    return;
  }
  const seekAndNarrate = async (turn: Controller) => {
    const { store } = turn.run;
    const isFound = await turn.seekFound((engine) => closeOf(episode, engine, store.signal));
    if (!isFound || turn.isInterrupted) return;
    store.setState({ heldEpisode: episode, experiment: null });
    turn.refresh();
  };
  await controller.intend(seekAndNarrate, { isSeek: true, playing: false });
}

/** Returns the time at which the measurement of an episode's effects ends; null if its commands are gone, or `signal` is aborted. */
async function closeOf(
  { spec, from }: CommandEpisode,
  engine: EngineCalls,
  signal: AbortSignal,
): Promise<SimTime | null> {
  const slice = async () => {
    const experiment = await engine.experiment(spec, from, Infinity, BUDGET_MS);
    return experiment?.closedAt === null ? unfinished(null) : finished(experiment?.closedAt ?? null);
  };
  try {
    return await untilDone(slice, signal);
  } catch (error) {
    if (signal.aborted) return null;
    throw error;
  }
}
