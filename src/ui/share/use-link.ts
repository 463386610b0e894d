import { useEffect, useState } from 'react';
import type { Result } from '../../base/result.ts';
import { usePage } from '../state/context.ts';
import type { Page } from '../state/page.ts';
import { sharedChapter } from '../state/viewpoint.ts';
import { addressAsLesson } from './lesson-address.ts';

export interface SharedLink {
  readonly isLesson: boolean;
  /** Empty until the link is made. */
  readonly text: string;
  /** An embed has no course, so it gets a chapter's run. */
  readonly embedded: string;
  /** Makes it again, for a run that has played on. */
  readonly make: () => Promise<Result<string>>;
}

const UNMADE = { text: '', embedded: '' };

/** The link that Share hands out: to what is on the screen, or to the run as a lesson. */
export function useLink(isLesson: boolean): SharedLink {
  const page = usePage();
  const [made, setMade] = useState({ isLesson, ...UNMADE });
  useEffect(() => {
    let open = true;
    const making = linkOf(page, isLesson);
    const isChapter = sharedChapter(page.store.getState()) !== null;
    void Promise.all([making, isChapter ? page.link() : making]).then(([link, run]) => {
      if (open && link.ok && run.ok) setMade({ isLesson, text: link.value, embedded: run.value });
    });
    return () => {
      open = false;
    };
  }, [page, isLesson]);
  return { ...(made.isLesson === isLesson ? made : UNMADE), isLesson, make: () => linkOf(page, isLesson) };
}

async function linkOf(page: Page, isLesson: boolean): Promise<Result<string>> {
  await page.controller.retelling;
  const state = page.store.getState();
  const chapter = sharedChapter(state);
  if (chapter !== null) return page.linkTo(chapter);
  return isLesson ? page.linkTo(await addressAsLesson(page)) : page.link();
}
