import type { CaptionPicture } from '../../model/picture.ts';
import type { Controller } from './controller.ts';

const BUDGET_MS = 30;

/**
 * Computes the run up to the end of a picture's time range, and leaves the playhead where it is. Otherwise the Timeline would show more or
 * less depending on where the reader has been.
 */
export async function computeRangeOfPicture(
  controller: Controller,
  picture: CaptionPicture | null,
  isWanted: () => boolean,
): Promise<void> {
  const { newest, untilUs } = controller.store.getState();
  const to = Math.min(picture?.to ?? 0, untilUs);
  if (to <= newest) return;
  await controller.seekFound(async (engine) => {
    while (isWanted()) {
      const { frame } = await engine.advance(to, BUDGET_MS);
      if (frame.at >= to || frame.run !== 'running') break;
    }
    return null;
  });
}
