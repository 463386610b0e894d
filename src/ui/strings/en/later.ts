import type { Said } from '../said.ts';
import { acting } from './acting.ts';
import { breaking } from './breaking.ts';
import { builder } from './builder.ts';
import { captures } from './captures.ts';
import { census } from './census.ts';
import { charts } from './charts.ts';
import { compare } from './compare.ts';
import { course } from './course.ts';
import { diagrams } from './diagrams.ts';
import { explain } from './explain.ts';
import { hunt } from './hunt.ts';
import type { Strings } from './index.ts';
import { inspect } from './inspect.ts';
import { panels } from './panels.ts';
import { pictures } from './pictures.ts';
import { recovery } from './recovery.ts';
import { result } from './result.ts';
import { stories } from './stories.ts';
import { streams } from './streams.ts';

/** The words of what opens later. */
export const enLater = {
  ...captures,
  ...census,
  ...charts,
  ...diagrams,
  ...panels,
  ...stories,
  ...explain,
  ...acting,
  ...inspect,
  ...compare,
  ...breaking,
  ...hunt,
  ...streams,
  ...recovery,
  ...pictures,
  ...result,
  ...course,
  ...builder,
} as const;

export type AllStrings = Strings & Said<typeof enLater>;
