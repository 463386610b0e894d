import { useEffect, useState } from 'react';
import type { Result } from '../../base/result.ts';
import { usePage } from '../state/context.ts';
import type { Page } from '../state/page.ts';
import { addressAsLesson } from './lesson-address.ts';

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
  return { text: made.isLesson === isLesson ? made.text : '', isLesson, make: () => linkOf(page, isLesson) };
}

async function linkOf(page: Page, isLesson: boolean): Promise<Result<string>> {
  await page.controller.retelling;
  return isLesson ? page.linkTo(await addressAsLesson(page)) : page.link();
}
