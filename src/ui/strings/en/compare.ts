/** English strings for comparing a run with a variant that gets the same client requests. */
export const compare = {
  intro:
    'Compare this run with a variant. Both receive the same requests unless their seeds differ. A difference is reported only if it reproduces when both runs are repeated.',
  sides: { a: 'this run', b: 'variant' },
  openVariant: 'Open the variant',
  what: 'What changes in the variant',
  kinds: {
    off: 'disable a safety rule',
    on: 'enable a safety rule',
    generation: 'other timestamp design',
    replication: 'cross-AZ replication',
    seed: 'another seed',
    set: 'another setting',
  },
  rule: 'Rule',
  generation: { hlc: 'hybrid clocks, as first proposed', 'batch-tso': 'batches from PD, as shipped' },
  replication: {
    broadcast: (percent: number) =>
      percent === 0
        ? 'one copy per zone: no savings here, since no zone receives a write twice'
        : `one copy per zone: about ${percent}% less cross-AZ traffic`,
    leader: 'the leader sends to every replica, as in TiKV',
  },
  example: {
    off: (rule: string) => `What breaks without ${rule}?`,
    on: (rule: string) => `What changes with ${rule}?`,
    fairLocking: (isOn: boolean) => `What changes ${isOn ? 'with' : 'without'} fair locking?`,
    slowDisks: (ms: number) => `What if every disk were ${ms} ms slower?`,
  },
  value: { seed: 'Seed', set: 'Setting' },
  add: 'Add',
  remove: (words: string) => `Remove ${words}`,
  changes: {
    off: (value: string) => `without ${value}`,
    on: (value: string) => `with ${value}`,
    set: (value: string) => value,
    do: (value: string) => value,
  },
  afterEnd: (until: string, end: string) => `${until} is after the end of the run (${end}).`,
  until: 'Up to',
  nothing: 'Choose how the variant differs, or run an example:',
  working: (percent: number) => `Running both: ${percent}%`,
  violates: (ids: string) => `violates ${ids}`,
  firstAt: (at: string, words: string) => `first at ${at}: ${words}`,
} as const;
