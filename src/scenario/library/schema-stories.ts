import { ddlBehindIndexStory } from './ddl-behind-index.ts';
import { ddlFilterByNameStory } from './ddl-by-name.ts';
import { ddlColumnFirstStory } from './ddl-column-first.ts';
import { everyDdl } from './ddl-every-kind.ts';
import { indexStopsCheckpoint } from './ddl-index-stops-checkpoint.ts';
import { ddlJobLockStory } from './ddl-job-lock.ts';
import { lostAlter } from './ddl-lost-alter.ts';
import { pausedDuringDdlStory } from './ddl-paused-midway.ts';
import { truncatedTwice } from './ddl-truncated-twice.ts';

export const SCHEMA_STORIES = [
  everyDdl,
  indexStopsCheckpoint,
  ddlJobLockStory,
  lostAlter,
  pausedDuringDdlStory,
  truncatedTwice,
  ddlColumnFirstStory,
  ddlBehindIndexStory,
  ddlFilterByNameStory,
];
