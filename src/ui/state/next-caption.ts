import type { SimTime } from '../../model/time.ts';
import type { Controller } from './controller.ts';
import { narrate } from '../narration/narrate.ts';

/** The step of the search for the next narrated sentence, in real µs. No sentence is meant to be shown for less, so the search misses none. */
const SEARCH_STEP_US = 1_700_000;
/** The search for the next narration sentence gives up after this many steps of `SEARCH_STEP_US`: a little over two minutes of normal playback. */
const STRIDES_MAX = 80;

/** Returns the time at which the sentence at the playhead began. */
function sentenceSince({ store }: Controller): SimTime {
  const state = store.getState();
  return narrate(state, state.frame, state.cursor).at;
}

/**
 * Plays until the next sentence appears, and pauses there. Also returns when something else pauses the run. Only the start waits in the
 * queue, so the user can act while it plays.
 */
export async function playToCaption(controller: Controller): Promise<void> {
  const findStart = async (turn: Controller) => {
    await turn.idle();
    return { signal: turn.run.store.signal, at: sentenceSince(turn) };
  };
  const start = await controller.intend(findStart, { playing: true });
  if (start === null) return;
  const isPlaying = () => !start.signal.aborted && controller.store.getState().playing;
  while (isPlaying() && sentenceSince(controller) <= start.at) await new Promise(requestAnimationFrame);
  if (isPlaying()) controller.pause();
}

/** Jumps to the next sentence, or back to the one before, and pauses there. */
export async function goToCaption(controller: Controller, by: 1 | -1): Promise<void> {
  await controller.intend((turn) => jumpToCaption(turn, by), { isSeek: true, playing: false });
}

/** Jumps to the next or previous sentence. Unlike with `goToCaption`, a run that was playing plays on. */
export async function jumpToCaption(controller: Controller, by: 1 | -1): Promise<void> {
  const jump = async (turn: Controller) => {
    const { store } = turn.run;
    store.setState({ isScrubbing: true });
    await searchCaption(turn, by);
    store.setState({ isScrubbing: false });
  };
  await controller.intend(jump, { isSeek: true });
}

async function searchCaption(controller: Controller, by: 1 | -1): Promise<void> {
  const { store } = controller;
  const since = () => sentenceSince(controller);
  const seekTo = async (at: SimTime): Promise<void> => {
    if (controller.isInterrupted) return;
    await controller.seek(at);
    await controller.idle();
  };
  await controller.idle();
  const sentenceStartAt = since();
  if (by < 0) {
    await seekTo(sentenceStartAt - 1);
    await seekTo(since());
    return;
  }
  const stride = SEARCH_STEP_US * (store.getState().scenario?.rate ?? 1);
  for (let i = 0; i < STRIDES_MAX && !controller.atEnd() && !controller.isInterrupted; i++) {
    await seekTo(store.getState().cursor + stride);
    if (since() <= sentenceStartAt) continue;
    // One search step may have skipped over several sentences of the narration, so search back for the first of them.
    let next = since();
    for (await seekTo(next - 1); since() > sentenceStartAt && since() < next; await seekTo(next - 1))
      next = since();
    await seekTo(next);
    return;
  }
}
