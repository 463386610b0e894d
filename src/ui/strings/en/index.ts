import type { Said } from '../said.ts';
import { acting } from './acting.ts';
import { breaking } from './breaking.ts';
import { captures } from './captures.ts';
import { board } from './board.ts';
import { causes } from './causes.ts';
import { charts } from './charts.ts';
import { diagrams } from './diagrams.ts';
import { dock } from './dock.ts';
import { explain } from './explain.ts';
import { imported } from './imported.ts';
import { paste } from './paste.ts';
import type { long } from './long.ts';
import { map } from './map.ts';
import { outcome } from './outcome.ts';
import { panels } from './panels.ts';
import { pictures } from './pictures.ts';
import { recovery } from './recovery.ts';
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
  ...board,
  ...causes,
  ...charts,
  ...diagrams,
  ...dock,
  ...explain,
  ...imported,
  ...paste,
  ...map,
  ...outcome,
  ...panels,
  ...pictures,
  ...recovery,
  ...result,
  ...share,
  ...shell,
  ...stories,
  ...story,
  ...streams,
  ...time,
} as const;

export type Strings = Said<typeof en & typeof long>;
