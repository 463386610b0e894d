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

/** Plays until the next sentence appears, and pauses there. Also returns when something else pauses the run. */
export async function playToCaption(controller: Controller, isWanted: () => boolean): Promise<void> {
  const { signal } = controller.run.store;
  await controller.idle();
  if (signal.aborted || !isWanted()) return;
  const sentenceStartAt = sentenceSince(controller);
  controller.play();
  while (
    !signal.aborted &&
    controller.store.getState().playing &&
    sentenceSince(controller) <= sentenceStartAt
  )
    await new Promise(requestAnimationFrame);
  if (!signal.aborted) controller.pause();
}

/** Jumps to the next sentence, or back to the one before, and pauses there. */
export function goToCaption(controller: Controller, by: 1 | -1): Promise<void> {
  controller.pause();
  return jumpToCaption(controller, by);
}

/** Jumps to the next or previous sentence. Unlike with `goToCaption`, a run that was playing plays on. */
export async function jumpToCaption(controller: Controller, by: 1 | -1): Promise<void> {
  const { store } = controller.run;
  store.setState({ isScrubbing: true });
  await searchCaption(controller, by);
  store.setState({ isScrubbing: false });
}

async function searchCaption(controller: Controller, by: 1 | -1): Promise<void> {
  const { store } = controller.run;
  const since = () => sentenceSince(controller);
  const seekTo = async (at: SimTime): Promise<void> => {
    if (store.signal.aborted) return;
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
  for (let i = 0; i < STRIDES_MAX && !controller.atEnd(); i++) {
    const at = store.getState().cursor + stride;
    await seekTo(at);
    // Give up if the user has moved the playhead meanwhile.
    if (Math.abs(store.getState().cursor - at) > stride && !controller.atEnd()) return;
    if (since() <= sentenceStartAt) continue;
    // One search step may have skipped over several sentences of the narration, so search back for the first of them.
    let next = since();
    for (await seekTo(next - 1); since() > sentenceStartAt && since() < next; await seekTo(next - 1))
      next = since();
    await seekTo(next);
    return;
  }
}
