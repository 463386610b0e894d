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
    'The safety rules of the protocols. Disable one to rerun the scenario without it. Its checks should then report a violation.',
  on: 'on',
  off: 'off',
  guards: 'checked by',
  filter: 'Find a rule',
  none: 'No rule matches.',
  replication: {
    name: 'Cross-AZ replication',
    modes: {
      leader: 'The leader sends entries directly to every replica, as in TiKV.',
      broadcast: 'One copy per zone; the replica that receives it relays it.',
      ranges: 'One copy per zone, relayed only to replicas whose log matches.',
      forward: 'One copy per zone, and a lagging replica catches up from its own zone.',
      pull: 'One copy per zone; the other replicas in the zone pull from it.',
    },
    saved: (percent: number) =>
      percent === 0
        ? 'No savings here, since no zone receives a write twice.'
        : `About ${percent}% less cross-AZ traffic here.`,
  },
} as const;

export const fidelity = {
  title: 'What is modeled, simplified and left out',
  about: 'About Raftide',
  is: 'Raftide is a deterministic simulator of TiKV and TiCDC: Raft groups across availability zones, timestamps, transactions, change capture and disaster recovery. Watch a protocol, break it, and share the run as a link.',
  isNot:
    'It is a model that runs in your browser, with none of the real systems’ code. All times and sizes are simulated from assumed costs. Use them to compare runs, not to size a cluster.',
  modelled: 'Modeled',
  simplified: 'Simplified',
  ignored: 'Left out',
  open: 'What is and is not modeled',
} as const;

export const glossary = {
  title: 'Glossary',
  intro: 'Terms used on this page, with their sources.',
  search: 'Find a term',
  found: (count: number) => `${count} ${count === 1 ? 'term' : 'terms'}`,
  none: 'No matching terms.',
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
  title: 'Legend and keyboard shortcuts',
  legend: 'How to read the diagram',
  letterKeys: 'Enable single-key shortcuts',
} as const;
