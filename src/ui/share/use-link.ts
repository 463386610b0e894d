import { useEffect, useState } from 'react';
import type { Result } from '../../base/result.ts';
import { runAddress } from '../../scenario/link/address.ts';
import { NO_VIEWPOINT } from '../../scenario/link/viewpoint.ts';
import { aheadOfClicks, captionsOf } from '../state/authoring.ts';
import { usePage } from '../state/context.ts';
import type { Page } from '../state/page.ts';
import { viewpointOf } from '../state/viewpoint.ts';

export interface SharedLink {
  readonly isLesson: boolean;
  /** Empty until the link is made. */
  readonly text: string;
  /** Makes it again, for a run that has played on. */
  readonly make: () => Promise<Result<string>>;
}

/** The link that Share hands out: to what is on the screen, or to the run as a lesson. */
export function useLink(isLesson: boolean): SharedLink {
  const page = usePage();
  const [made, setMade] = useState({ isLesson, text: '' });
  useEffect(() => {
    let open = true;
    void linkOf(page, isLesson).then((link) => {
      if (open && link.ok) setMade({ isLesson, text: link.value });
    });
    return () => {
      open = false;
    };
  }, [page, isLesson]);
  return { isLesson, text: made.isLesson === isLesson ? made.text : '', make: () => linkOf(page, isLesson) };
}

async function linkOf(page: Page, isLesson: boolean): Promise<Result<string>> {
  if (!isLesson) return page.link();
  const state = page.store.getState();
  const run = { ...(await page.engine.document()), beats: aheadOfClicks(captionsOf(state), state) };
  const print = await page.engine.print(state.newest);
  const { stageView } = viewpointOf(state);
  return page.linkTo(
    runAddress(run, { ...NO_VIEWPOINT, look: 'lesson', ...(stageView && { stageView }) }, print),
  );
}
