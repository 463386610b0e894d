/** English strings for comparing a run with a variant that gets the same client requests. */
export const compare = {
  intro:
    'This run and a variant that you choose get the same requests, unless their seeds differ. A difference counts only if it shows again when both are repeated.',
  sides: { a: 'this run', b: 'variant' },
  what: 'What the variant does differently',
  kinds: {
    off: 'without a rule',
    on: 'with a rule that is off',
    generation: 'other generation of timestamps',
    replication: 'replication between zones',
    seed: 'another seed',
    set: 'another setting',
  },
  rule: 'Rule',
  generation: { hlc: 'hybrid clocks, as first proposed', 'batch-tso': 'batches from PD, as shipped' },
  replication: {
    broadcast: (percent: number) =>
      percent === 0
        ? 'one copy per zone: saves nothing here, no zone gets a write twice'
        : `one copy per zone: about ${percent} % less between zones`,
    leader: 'the leader serves every replica, as TiKV does',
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
  afterEnd: (until: string, end: string) => `${until} is after the run’s end, at ${end}.`,
  until: 'Up to',
  nothing: 'Choose how the variant differs, or run an example:',
  working: (percent: number) => `Running both: ${percent} %`,
  violates: (ids: string) => `violates ${ids}`,
  firstAt: (at: string, words: string) => `first at ${at}: ${words}`,
} as const;
