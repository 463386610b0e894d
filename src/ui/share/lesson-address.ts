import { must } from '../../base/assert.ts';
import type { SimTime } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { runAddress, type PageAddress } from '../../scenario/link/address.ts';
import { NO_VIEWPOINT } from '../../scenario/link/viewpoint.ts';
import { captionsEndOf, fittingCaptionsOf, moveCaptionsBeforeUserActions } from '../script/authoring.ts';
import type { Page } from '../state/page.ts';
import { displayChoicesForLink } from '../state/viewpoint.ts';
import { captionTimesOf, loadOrThrow } from '../script/caption-times.ts';

/** Returns the address that opens the current run as a lesson of its captions, with the display options that its author chose. */
export async function addressAsLesson(
  page: Pick<Page, 'store' | 'engine' | 'startSpareEngine'>,
): Promise<PageAddress> {
  const state = page.store.getState();
  const { present } = must(state.history, 'an open run');
  const { document } = present;
  const until = captionsEndOf(present);
  const times = until === Infinity ? [] : await timesBefore(page, document, until);
  const beats = fittingCaptionsOf(present, (_, index) => times[index] ?? Infinity);
  return runAddress(
    { ...document, beats: moveCaptionsBeforeUserActions(beats, present) },
    { ...NO_VIEWPOINT, look: 'lesson', ...displayChoicesForLink(state) },
    await page.engine.linkFingerprint(state.newest),
  );
}

/** The page may not have played as far as `until`, so a spare engine looks for the captions' events. */
async function timesBefore(page: Pick<Page, 'startSpareEngine'>, document: ScenarioDoc, until: SimTime) {
  const engine = page.startSpareEngine(new AbortController().signal);
  try {
    await loadOrThrow(engine, document);
    return await captionTimesOf(engine, document, until);
  } finally {
    engine.close();
  }
}
