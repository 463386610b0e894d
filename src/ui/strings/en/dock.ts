import type { ToolId } from '../../../scenario/link/viewpoint.ts';
import { marked } from '../marked.ts';

/** English strings for the dock and its tools, for the timers, and for waiting while a run is computed. */

export const dock = {
  title: 'Tools',
  tools: {
    checks: 'Checks',
    log: 'Log',
    messages: 'Messages',
    inspector: 'Inspector',
    rules: 'Rules',
    tries: 'Another action',
    variant: 'Another setting or rule',
    range: 'A range of a setting',
    timers: 'Timers',
    script: 'Script',
    servers: 'Servers',
    heat: 'Heatmap',
    recovery: 'Recovery',
    console: 'Console',
  } satisfies Record<ToolId, string>,
  whatIf: 'What if?',
  examples: {
    tries: 'Kill, restart, evict or wait?',
    variant: 'Slower disks, no pre-vote, another seed',
    range: 'A lease from 2 s to 20 s, as a trade-off',
  },
  wholeCluster: 'The whole cluster',
  tall: 'Use the whole height',
  open: 'Open the tools',
  close: 'Close the tools',
  height: 'Height of the tools',
  heightHint: 'Drag, or use the arrow keys. A double click or Enter restores the usual height.',
  resetHeight: 'Restore the height of the tools',
  narrowed: 'What is listed',
  run: 'Run',
} as const;

export const timers = {
  title: 'Timers',
  names: { watchable: 'Fast', real: 'Production' },
  buttons: { watchable: 'Fast timers', real: 'Production timers' },
  changes: (changes: number) => `and ${changes} ${changes === 1 ? 'change' : 'changes'}`,
  label: (name: string) => `Timers: ${name}`,
  about: 'What the timers are',
  hints: {
    watchable:
      'On fast timers, elections, leases and heartbeats run about ten times as fast as in production. Do not quote their durations.',
    real: 'Runs it again on the timers that TiKV, PD and TiCDC have by default.',
  },
  race: 'This story stages a race, which may not happen on these timers.',
  keepSpeed: 'Networks and disks keep their speed.',
  stretched: 'On production timers the script is stretched tenfold.',
  imported: 'An imported cluster keeps its own timers.',
  byDefault: (value: string) => `(default: ${value})`,
  thisRun: 'This run',
  rows: {
    election: 'Election timeout',
    lease: 'Leader lease',
    resolvedTs: 'Resolved ts is sent every',
    session: 'A capture’s session',
    storeDown: 'PD gives a store up after',
  },
  between: (least: string, most: string) => `${least} to ${most}`,
  all: (settings: number) => `All ${settings} settings that differ from production`,
} as const;

export const waiting = {
  opening: (title: string, moment: string) => marked`Running [[|${title}]] up to ${moment}.`,
  starting: (title: string) => marked`Starting [[|${title}]].`,
  seeking: (moment: string) => `Running on to ${moment}.`,
  of: (moment: string) => `of ${moment}`,
  progress: (moment: string) => `On the way to ${moment}`,
  left: (seconds: number) => (seconds < 60 ? `${seconds} s left` : `${Math.ceil(seconds / 60)} min left`),
  fromStart: 'Watch from the start',
  stop: 'Stop here',
  tool: 'This tool fills when the run has reached its moment.',
  twin: 'The other run is being computed …',
} as const;

export const script = {
  commands: 'Commands',
  none: 'Nothing is done to this run yet. Each click on the stage adds a command.',
  yours: 'yours',
  testWrite: 'test write',
  edit: (words: string) => `Edit: ${words}`,
  remove: (words: string) => `Remove: ${words}`,
} as const;
