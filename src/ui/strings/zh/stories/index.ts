import type { StoryId } from '../../../../scenario/library/catalogue.ts';
import { CAPTURE_STORIES_ZH } from './capture.ts';
import { DISASTER_STORIES_ZH } from './disasters.ts';
import { FIRST_STORIES_ZH } from './first.ts';
import { RAWKV_STORIES_ZH } from './rawkv.ts';
import { READ_STORIES_ZH } from './reads.ts';
import { REGION_STORIES_ZH } from './regions.ts';
import { SCALE_STORIES_ZH } from './scale.ts';
import { SCHEMA_STORIES_ZH } from './schemas.ts';
import { TARGET_STORIES_ZH } from './targets.ts';
import { TIMESTAMP_STORIES_ZH } from './timestamps.ts';
import { TROUBLE_STORIES_ZH } from './trouble.ts';
import { TXN_STORIES_ZH } from './txn.ts';
import { ZONE_STORIES_ZH } from './zones.ts';
import type { StoryTranslation } from './words.ts';
import { STREAMING_STORIES_ZH } from './streaming.ts';

/** The Chinese text of each story, by the story's id. Each section of the library has its own file. */
export const STORIES_ZH: Readonly<Record<StoryId, StoryTranslation>> = {
  ...CAPTURE_STORIES_ZH,
  ...DISASTER_STORIES_ZH,
  ...FIRST_STORIES_ZH,
  ...RAWKV_STORIES_ZH,
  ...READ_STORIES_ZH,
  ...REGION_STORIES_ZH,
  ...SCALE_STORIES_ZH,
  ...SCHEMA_STORIES_ZH,
  ...STREAMING_STORIES_ZH,
  ...TARGET_STORIES_ZH,
  ...TIMESTAMP_STORIES_ZH,
  ...TROUBLE_STORIES_ZH,
  ...TXN_STORIES_ZH,
  ...ZONE_STORIES_ZH,
};
