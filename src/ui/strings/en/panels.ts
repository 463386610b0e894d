/** English strings for the panels, such as the inspector. */

export const inspector = {
  cause: 'What holds the checkpoint',
  hint: 'Click a Region, a store, a capture or a message. A right click shows what can be done to it.',
  waiting: 'Asking the engine …',
  actions: 'What can be done now',
  changes: 'Since the last step',
  noChanges: 'Since the last step nothing changed here.',
  progress: 'progress',
  follower: 'follower',
  matched: 'match',
  next: 'next',
  sends: 'sends',
  sending: {
    probe: 'one append, to find where the logs agree',
    replicate: 'appends',
    snapshot: 'a snapshot',
  },
  paused: 'waits for an answer',
  inFlight: 'in flight',
  appends: (count: number) => (count === 1 ? '1 append' : `${count} appends`),
  snapshotTo: (index: number) => `snapshot up to ${index}`,
  heard: 'heard from',
  heardLately: 'lately',
  heardNot: 'not lately',
  close: 'Clear selection',
  splitAt: 'Split at key …',
} as const;

export const written = {
  take: 'Download the output (ZIP)',
  nothing: 'No changefeed has written anything yet.',
} as const;

export const database = {
  title: 'Ask the database',
  query: 'Query in SQL',
  ask: 'Ask',
  waiting: 'Fetching SQLite …',
  more: (rows: number) => `The first ${rows} rows are shown.`,
} as const;

export const log = {
  byYou: (words: string) => `You: ${words}`,
  byTest: (words: string) => `A test write: ${words}`,
  byScript: (words: string) => `The script: ${words}`,
  matters: 'What matters',
  every: (lines: string) => `All ${lines} lines`,
  wholeCluster: 'Whole cluster',
  times: (times: string) => `${times} times`,
  others: {
    requests: (count: number) =>
      `; likewise for ${count === 1 ? 'one other request' : `${count} other requests`}`,
    senders: (count: number) =>
      `; likewise for ${count === 1 ? 'one other sender' : `${count} other senders`}`,
  },
  filter: 'Filter by words',
  families: 'Kind of event',
  anyKind: 'Any kind',
  none: 'No line matches.',
  dropped: 'The oldest lines are no longer kept.',
} as const;

export const checks = {
  times: (count: string) => `${count} times`,
  intro: 'Checks that read every event of the run. They share no code with the servers that they judge.',
  evaluations: 'evaluations',
  never: 'not evaluated yet',
  violated: (count: string) => `violated ${count} ×`,
  alerts: 'Alerts that a real Prometheus would fire',
  rule: (expr: string, seconds: number) => `${expr} for ${seconds} s`,
  alertTimes:
    'The rules are those of TiCDC. They are meant for real clocks: where those of a run go ten times faster, six seconds of it count as a minute.',
  faults: 'Active faults',
  heal: 'Heal',
} as const;

export const console = {
  line: 'Operation to send',
  answers: 'Answers of the cluster',
  send: 'Send',
  nothing: 'Type an operation, or run an example:',
  examples: {
    raw: 'Write a key, then read it from the leader and a follower',
    bank: 'Transfer money in a transaction',
  },
  hint: (ops: string) => `${ops} · store=ID asks that store whoever leads · ↑ earlier lines`,
  tools:
    'Also txnBegin, disaster, switchover, cdc redo apply, cdc cli undo (proposed), FLASHBACK CLUSTER, tikv-br',
  notTyped: (word: string, ops: string) => `${word} is not an operation on keys; there are ${ops}`,
} as const;
