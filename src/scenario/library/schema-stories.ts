import { ddlBehindIndexStory } from './ddl-behind-index.ts';
import { ddlFilterByNameStory } from './ddl-by-name.ts';
import { ddlColumnFirstStory } from './ddl-column-first.ts';
import { everyDdlStory } from './ddl-every-kind.ts';
import { indexStopsCheckpointStory } from './ddl-index-stops-checkpoint.ts';
import { ddlJobLockStory } from './ddl-job-lock.ts';
import { lostAlterStory } from './ddl-lost-alter.ts';
import { pausedDuringDdlStory } from './ddl-paused-midway.ts';
import { truncatedTwiceStory } from './ddl-truncated-twice.ts';

export const SCHEMA_STORIES = [
  everyDdlStory,
  indexStopsCheckpointStory,
  ddlJobLockStory,
  lostAlterStory,
  pausedDuringDdlStory,
  truncatedTwiceStory,
  ddlColumnFirstStory,
  ddlBehindIndexStory,
  ddlFilterByNameStory,
];
