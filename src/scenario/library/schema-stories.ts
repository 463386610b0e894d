import { behindIndex } from './ddl-behind-index.ts';
import { byName } from './ddl-by-name.ts';
import { columnFirst } from './ddl-column-first.ts';
import { everyDdl } from './ddl-every-kind.ts';
import { indexStopsCheckpoint } from './ddl-index-stops-checkpoint.ts';
import { jobLock } from './ddl-job-lock.ts';
import { lostAlter } from './ddl-lost-alter.ts';
import { pausedMidway } from './ddl-paused-midway.ts';
import { truncatedTwice } from './ddl-truncated-twice.ts';

export const SCHEMA_STORIES = [
  everyDdl,
  indexStopsCheckpoint,
  jobLock,
  lostAlter,
  pausedMidway,
  truncatedTwice,
  columnFirst,
  behindIndex,
  byName,
];
