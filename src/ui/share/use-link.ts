import { useEffect, useState } from 'react';
import type { Result } from '../../base/result.ts';
import { usePage } from '../state/context.ts';
import type { Page } from '../state/page.ts';
import type { Shown } from '../state/shown.ts';
import { addressAsLesson } from './lesson-address.ts';

export interface SharedLink {
  readonly isLesson: boolean;
  /** The link's URL; empty until it has been built. */
  readonly text: string;
  /** Builds the link again, since the run may have advanced after `text` was built. */
  readonly make: () => Promise<Result<string>>;
}

/** Returns the link that the Share dialog offers: to the current screen, or to the run as a lesson. It follows `shown`. */
export function useLink(isLesson: boolean, shown: Shown | null): SharedLink {
  const page = usePage();
  const [made, setMade] = useState({ isLesson, text: '' });
  useEffect(() => {
    let isEffectActive = true;
    void linkOf(page, isLesson).then((link) => {
      if (isEffectActive && link.ok) setMade({ isLesson, text: link.value });
    });
    return () => {
      isEffectActive = false;
    };
  }, [page, isLesson, shown]);
  return { text: made.isLesson === isLesson ? made.text : '', isLesson, make: () => linkOf(page, isLesson) };
}

async function linkOf(page: Page, isLesson: boolean): Promise<Result<string>> {
  await page.controller.recorded;
  // While another run is opening there is no document to make a lesson from. `page.link` then returns the error.
  const hasRun = page.store.getState().history !== null;
  return isLesson && hasRun ? page.linkTo(await addressAsLesson(page)) : page.link();
}
