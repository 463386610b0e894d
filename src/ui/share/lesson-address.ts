import { must } from '../../base/assert.ts';
import { runAddress, type PageAddress } from '../../scenario/link/address.ts';
import { NO_VIEWPOINT } from '../../scenario/link/viewpoint.ts';
import { moveCaptionsBeforeUserActions, editableCaptionsOf } from '../script/authoring.ts';
import type { Page } from '../state/page.ts';
import { displayChoicesForLink } from '../state/viewpoint.ts';

/** Returns the address that opens the current run as a lesson of its captions, with the display options that its author chose. */
export async function addressAsLesson({
  store,
  engine,
}: Pick<Page, 'store' | 'engine'>): Promise<PageAddress> {
  const state = store.getState();
  const { present } = must(state.history, 'an open run');
  const run = {
    ...present.document,
    beats: moveCaptionsBeforeUserActions(editableCaptionsOf(state), present),
  };
  return runAddress(
    run,
    { ...NO_VIEWPOINT, look: 'lesson', ...displayChoicesForLink(state) },
    await engine.linkFingerprint(state.newest),
  );
}
