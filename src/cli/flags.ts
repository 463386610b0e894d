import { DEFAULT_BASE_URL } from '../headless/link-base.ts';
import type { Flag } from './args.ts';

/** Flags that mean the same in several commands. Those that change a scenario are in `load-scenario.ts`. */

export const JSON_FLAG: Flag = { about: 'Print the report as JSON.' };

export const STRICT_FLAG: Flag = { about: 'Exit with 1 even if a run is only degraded or not checked.' };
export const PROGRESS_FLAG: Flag = { about: 'Show progress on stderr even when it is not a terminal.' };

export const JOBS_FLAG: Flag = { value: 'N', about: 'Use this many threads (default: one per CPU).' };

export const CHECKS_FLAG: Flag = {
  value: 'ID,…',
  about: 'Run only these checks; `raftide checks` lists them.',
};

export const BASE_URL_FLAG: Flag = {
  value: 'ADDRESS',
  about: `Use this base URL for links (default: ${DEFAULT_BASE_URL}).`,
};
