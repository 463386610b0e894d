import type { Said } from '../said.ts';
import { acting } from './acting.ts';
import { breaking } from './breaking.ts';
import { captures } from './captures.ts';
import { causes } from './causes.ts';
import { charts } from './charts.ts';
import { dock } from './dock.ts';
import { explain } from './explain.ts';
import { imported } from './imported.ts';
import type { long } from './long.ts';
import { map } from './map.ts';
import { outcome } from './outcome.ts';
import { panels } from './panels.ts';
import { pictures } from './pictures.ts';
import { readCommands } from './read-commands.ts';
import { result } from './result.ts';
import { share } from './share.ts';
import { shell } from './shell.ts';
import { stories } from './stories.ts';
import { story } from './story.ts';
import { streams } from './streams.ts';
import { time } from './time.ts';

/** The words of the page that the engine does not say itself, one file for each area. */
export const en = {
  ...acting,
  ...breaking,
  ...captures,
  ...causes,
  ...charts,
  ...dock,
  ...explain,
  ...imported,
  ...map,
  ...outcome,
  ...panels,
  ...pictures,
  ...readCommands,
  ...result,
  ...share,
  ...shell,
  ...stories,
  ...story,
  ...streams,
  ...time,
} as const;

export type Strings = Said<typeof en & typeof long>;
