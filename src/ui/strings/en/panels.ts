/** English strings for the panels, such as the inspector. */

export const inspector = {
  cause: 'What is blocking the checkpoint',
  hint: 'Click a Region, a store, a capture or a message. Right-click it for actions.',
  waiting: 'Loading …',
  actions: 'Available actions',
  changes: 'Since the last step',
  noChanges: 'Nothing has changed here since the last step.',
  progress: 'progress',
  follower: 'follower',
  matched: 'match',
  next: 'next',
  sends: 'sending',
  sending: {
    probe: 'one append, to find where the logs agree',
    replicate: 'appends',
    snapshot: 'a snapshot',
  },
  paused: 'waiting for a response',
  inFlight: 'in flight',
  appends: (count: number) => (count === 1 ? '1 append' : `${count} appends`),
  snapshotTo: (index: number) => `snapshot up to ${index}`,
  heard: 'heard from',
  heardLately: 'recently',
  heardNot: 'not recently',
  close: 'Clear selection',
  splitAt: 'Split at key …',
} as const;

export const written = {
  take: 'Download the output (ZIP)',
  nothing: 'No changefeed has written anything yet.',
} as const;

export const database = {
  title: 'Query the database',
  query: 'SQL query',
  ask: 'Run query',
  waiting: 'Loading SQLite …',
  more: (rows: number) => `The first ${rows} rows are shown.`,
} as const;

export const log = {
  byYou: (words: string) => `You: ${words}`,
  byTest: (words: string) => `A test write: ${words}`,
  byScript: (words: string) => `The script: ${words}`,
  matters: 'Key events',
  every: (lines: string) => `All ${lines} lines`,
  wholeCluster: 'Whole cluster',
  times: (times: string) => `${times} times`,
  others: {
    requests: (count: number) =>
      `; same for ${count === 1 ? 'one other request' : `${count} other requests`}`,
    senders: (count: number) => `; same for ${count === 1 ? 'one other sender' : `${count} other senders`}`,
  },
  filter: 'Filter by text',
  families: 'Event type',
  anyKind: 'Any type',
  none: 'No matching lines.',
  dropped: 'The oldest lines have been discarded.',
} as const;

export const checks = {
  times: (count: string) => `${count} times`,
  intro:
    'These checks verify invariants against every event in the run. They share no code with the simulated servers.',
  evaluations: 'evaluations',
  never: 'not evaluated yet',
  violated: (count: string) => `violated ${count} ×`,
  alerts: 'Alerts that a real Prometheus would fire',
  rule: (expr: string, seconds: number) => `${expr} for ${seconds} s`,
  alertTimes:
    'These are TiCDC’s alert rules. With shortened timeouts, six seconds of the run count as one minute.',
  faults: 'Active faults',
  heal: 'Heal',
} as const;

export const console = {
  line: 'Operation to send',
  answers: 'Responses',
  send: 'Send',
  nothing: 'Type an operation, or run an example:',
  examples: {
    raw: 'Write a key, then read it from the leader and a follower',
    bank: 'Transfer money in a transaction',
  },
  hint: (ops: string) => `${ops} · store=ID sends to that store even if it is not the leader · ↑ history`,
  tools:
    'Also txnBegin, disaster, switchover, cdc redo apply, cdc cli undo (proposed), FLASHBACK CLUSTER, tikv-br',
  notTyped: (word: string, ops: string) => `${word} is not a key-value operation; expected one of ${ops}`,
} as const;
