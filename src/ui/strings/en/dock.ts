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
    tries: 'Mitigations',
    variant: 'Another setting or rule',
    range: 'A range of values',
    timers: 'Timeouts',
    script: 'Script',
    servers: 'Servers',
    tracks: 'Timeline',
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
  tall: 'Use the full height',
  open: 'Open the tools',
  close: 'Close the tools',
  height: 'Height of the tools panel',
  heightHint: 'Drag, or use the arrow keys. Double-click or press Enter to reset the height.',
  resetHeight: 'Reset the height of the tools panel',
  narrowed: 'Filter',
  run: 'Run',
} as const;

export const timers = {
  title: 'Timeouts',
  names: { watchable: 'Shortened', real: 'Production' },
  buttons: { watchable: 'Shortened timeouts', real: 'Production timeouts' },
  changes: (changes: number) => `and ${changes} ${changes === 1 ? 'change' : 'changes'}`,
  label: (name: string) => `Timeouts: ${name}`,
  about: 'About the timeouts',
  hints: {
    watchable:
      'With shortened timeouts, elections, leases and heartbeats run about ten times as fast as in production, so their durations are not realistic.',
    real: 'Reruns the scenario with the default timeouts of TiKV, PD and TiCDC.',
  },
  race: 'This scenario sets up a race that may not occur with these timeouts.',
  keepSpeed: 'Network and disk speeds do not change.',
  stretched: 'With production timeouts, the script takes ten times as long.',
  imported: 'An imported cluster keeps its own timeouts.',
  byDefault: (value: string) => `(default: ${value})`,
  thisRun: 'This run',
  rows: {
    election: 'Election timeout',
    lease: 'Leader lease',
    resolvedTs: 'Resolved ts interval',
    session: 'Capture session TTL',
    storeDown: 'PD marks a store Down after',
  },
  between: (least: string, most: string) => `${least} to ${most}`,
  all: (settings: number) => `All ${settings} settings that differ from production`,
} as const;

export const waiting = {
  opening: (title: string, moment: string) => marked`Running [[|${title}]] up to ${moment}.`,
  starting: (title: string) => marked`Starting [[|${title}]].`,
  seeking: (moment: string) => `Running to ${moment}.`,
  of: (moment: string) => `of ${moment}`,
  progress: (moment: string) => `Running to ${moment}`,
  left: (seconds: number) => (seconds < 60 ? `${seconds} s left` : `${Math.ceil(seconds / 60)} min left`),
  fromStart: 'Watch from the start',
  stop: 'Stop here',
  tool: 'This tool will load when the run reaches the requested time.',
  twin: 'Computing the other run …',
} as const;

export const script = {
  commands: 'Commands',
  none: 'This run has no commands yet. Each action that you take in the cluster diagram adds one.',
  yours: 'yours',
  testWrite: 'test write',
  edit: (words: string) => `Edit: ${words}`,
  remove: (words: string) => `Remove: ${words}`,
} as const;
