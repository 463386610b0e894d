import { useMemo } from 'react';
import { DISPLAY_CHOICE_KEYS } from '../../scenario/link/display-choices.ts';
import { usePage, useUi } from '../state/context.ts';
import type { UiState } from '../state/store.ts';
import { narrate } from '../narration/narrate.ts';
import type { NarrationInput, Narrative } from '../narration/narrate.ts';
import { useFontLoads } from '../widgets/canvas-layer.tsx';

/**
 * Returns the page's state for rendering text and DOM. Fields such as `journal` and `experiment` change twenty times a second, so during
 * playback they are read only when the moment that React shows has changed. A field that a query fills in later must be listed below, or a
 * paused page would never show it.
 */
export function useThrottledUiState(): UiState {
  const { store } = usePage();
  const fontLoads = useFontLoads();
  const dependencies = useUi((state) => [
    state.shown,
    state.shownAt,
    state.playing,
    state.navigation,
    state.commands,
    state.tracedFrom,
    state.episode,
    state.followed,
    state.playing ? null : state.ownWrite,
    state.clicked,
    state.ownCaption,
    state.chosenPicture,
    state.experiment === null,
    state.playing ? null : state.experiment,
    state.playing ? null : state.journal,
    state.playing ? null : state.comparison,
    state.playing ? null : state.subjectRecords,
    state.playing ? null : state.sorter,
    state.followedTxn,
    state.playing ? null : state.txnLives,
    // During playback, a change of the open log's records alone does not trigger a render.
    state.playing ? state.openLog?.region : state.openLog,
    state.selection,
    state.playing ? null : state.waterfall,
    state.tool,
    ...DISPLAY_CHOICE_KEYS.map((key) => state[key]),
    state.scenario,
    state.tradeOff,
    state.rate,
    state.skipped,
    state.screen,
    state.lesson,
    state.reducedMotion,
  ]);
  return useMemo(
    () => ({ ...store.getState(), changes: dependencies, fontLoads }),
    [store, dependencies, fontLoads],
  );
}

/** Adds a placeholder for a click that the engine has not answered yet, so that the narration can describe the click at once. */
function withClick(state: UiState): NarrationInput {
  const { clicked, cursor } = state;
  if (clicked === null) return state;
  const at = Math.floor(cursor);
  const spec = { commands: [state.commands.length], horizonUs: 0 };
  const commands = [{ ...clicked, at }];
  return { ...state, episode: { spec, commands, from: at, isMine: true }, experiment: null };
}

export function useNarrative(state: UiState): Narrative {
  // The narration of a command begins in the animation frame in which the playhead reaches it, which may be later than the frame that React
  // shows.
  return useMemo(() => {
    const description = narrate(withClick(state), state.frame, state.cursor);
    return { ...description, words: state.ownCaption ?? description.words };
  }, [state]);
}
