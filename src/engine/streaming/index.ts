import { HANDLERS } from './actions.ts';
import { addStreams } from './cluster.ts';
import { streamRows } from './rows.ts';
import { StreamStats } from './stats.ts';

/** One table, so that the build has one stand-in for all of it (`scripts/late-parts.mjs`). */
export const streaming = { addStreams, streamRows, StreamStats, HANDLERS };
