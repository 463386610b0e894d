import type { Said } from '../said.ts';
import { imported } from './imported.ts';
import { map } from './map.ts';
import { share } from './share.ts';
import { shell } from './shell.ts';
import { story } from './story.ts';
import { time } from './time.ts';

/** The words of the first picture that the engine does not say itself, one file for each area of the page. */
export const en = {
  ...shell,
  ...map,
  ...time,
  ...share,
  ...story,
  ...imported,
} as const;

export type Strings = Said<typeof en>;
