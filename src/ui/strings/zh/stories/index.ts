import type { StoryId } from '../../../../scenario/library/catalogue.ts';
import { CAPTURE } from './capture.ts';
import { DISASTERS } from './disasters.ts';
import { FIRST_STORIES_ZH } from './first.ts';
import { RAWKV } from './rawkv.ts';
import { READS } from './reads.ts';
import { REGIONS } from './regions.ts';
import { SCALE } from './scale.ts';
import { SCHEMAS } from './schemas.ts';
import { TARGETS } from './targets.ts';
import { TIMESTAMPS } from './timestamps.ts';
import { TROUBLE_STORIES_ZH } from './trouble.ts';
import { TXN } from './txn.ts';
import { ZONES } from './zones.ts';
import type { StoryTranslation } from './words.ts';
import { STREAMING } from './streaming.ts';

/** The Chinese text of each story, by the story's id. Each section of the library has its own file. */
export const STORIES_ZH: Readonly<Record<StoryId, StoryTranslation>> = {
  ...CAPTURE,
  ...DISASTERS,
  ...FIRST_STORIES_ZH,
  ...RAWKV,
  ...READS,
  ...REGIONS,
  ...SCALE,
  ...SCHEMAS,
  ...STREAMING,
  ...TARGETS,
  ...TIMESTAMPS,
  ...TROUBLE_STORIES_ZH,
  ...TXN,
  ...ZONES,
};
