import type { GlossaryArea } from '../terms.ts';

/** English strings for the explanatory panels and dialogs: the rules, what is modelled, and the keyboard shortcuts and symbols. */

export const rules = {
  areas: {
    raft: 'Raft and Regions',
    timestamps: 'Timestamps',
    txn: 'Transactions',
    capture: 'Change capture',
    schemas: 'Schemas',
    recovery: 'Recovery',
    streaming: 'Views',
  },
  area: 'Area',
  search: (count: number) => `Search ${count} rules`,
  breakIt: 'Break it',
  replicationArea: 'Replication',
  compareOne: 'What if?',
  actions: (id: string) => `More for ${id}`,
  intro:
    'Safety rules of the protocols. Switch one off and the run is computed again without it. The checks that guard it should then find the damage.',
  on: 'on',
  off: 'off',
  guards: 'guarded by',
  filter: 'Find a rule',
  none: 'No rule matches.',
  replication: {
    name: 'Writes to other zones',
    modes: {
      leader: 'The leader sends them to every replica itself, as TiKV does.',
      broadcast: 'One copy per zone; the replica that receives it relays it.',
      ranges: 'One copy per zone, relayed only to replicas whose log matches.',
      forward: 'One copy per zone, and neighbours catch up a replica that lags.',
      pull: 'One copy per zone; the others there ask for theirs.',
    },
    saved: (percent: number) =>
      percent === 0
        ? '0 % less between zones here: no zone would get a write twice.'
        : `About ${percent} % less between zones here.`,
  },
} as const;

export const fidelity = {
  title: 'What is modelled, simplified, left out',
  about: 'About Raftide',
  is: 'Raftide is a deterministic simulator of TiKV and TiCDC: Raft groups across zones, timestamps, transactions, change capture and disaster recovery. Watch a protocol, break it, and send the run as a link.',
  isNot:
    'It is a model that runs in your browser, with none of the real systems’ code. Every time and size on the page is simulated from assumed costs, so compare runs with each other, and do not size a cluster by them.',
  modelled: 'Modelled',
  simplified: 'Simplified',
  ignored: 'Left out',
  open: 'What is modelled, and what is not',
} as const;

export const glossary = {
  title: 'Glossary',
  intro: 'The terms that this page uses, with their sources.',
  search: 'Find a term',
  found: (count: number) => `${count} ${count === 1 ? 'term' : 'terms'}`,
  none: 'No term has these words.',
  all: 'All terms',
  areas: {
    raft: 'Raft',
    region: 'Stores and Regions',
    time: 'Timestamps',
    write: 'Writes and transactions',
    cdc: 'Capturing changes in TiKV',
    ticdc: 'Captures and the downstream cluster',
    run: 'Runs and checks',
  } satisfies Record<GlossaryArea, string>,
} as const;

export const help = {
  title: 'The picture and the keys',
  legend: 'How to read the picture',
  letterKeys: 'Use letters, digits and signs as shortcuts',
} as const;
