import { STORY_TOPIC_NAMES } from '../../../scenario/library/catalogue.ts';

/** English strings for the gallery of stories, and for writing a run's captions. */

export const stories = {
  title: 'Lessons and scenarios',
  current: 'open',
  search: 'Find a scenario',
  variations: 'Variations',
  topics: 'Topic',
  bugs: 'Real bugs',
  aboutBugs:
    'Publicly reported bugs in TiKV, PD, TiCDC, TiKV-CDC and etcd. Most open at the failing run; the last few play a regular scenario.',
  found: (count: number) => `${count} ${count === 1 ? 'scenario' : 'scenarios'}`,
  none: 'No scenario matches all of these words.',
  placeholder: (count: number, hasExamples: boolean) =>
    `Search ${count} scenarios${hasExamples ? ': HLC, RPO, MsgBroadcast, tikv#12573 …' : ''}`,
  some: 'No scenario matches all of these words. These match some of them.',
  action: (id: string) =>
    `There is also an action ${id}. To try it in a scenario, type it into “Find an action”.`,
  bestFirst: 'Sorted by relevance.',
  fiveDesigns: 'Five designs',
  itsStories: 'Related',
  storiesOf: (design: string) => `Related scenarios: ${design}`,
  inOrder: 'Related scenarios, in the suggested order.',
  source: (name: string) => name,
  designs: {
    'rawkv-cdc': {
      name: 'RawKV CDC',
      question: 'What do timestamps cost a writer?',
      figure: 'Median write latency',
      own: 'cached',
      baseline: 'not cached',
    },
    ticdc: {
      name: 'TiCDC event streaming',
      question: 'What if captures crash?',
      figure: 'Peak checkpoint lag',
      own: 'with crashes',
      baseline: 'no crash',
    },
    undo: {
      name: 'Undo recovery',
      question: 'What does a disaster cost?',
      figure: 'Median data at risk (RPO)',
      own: 'undo',
      baseline: 'redo log',
    },
    'partial-checkpoints': {
      name: 'Partial checkpoints',
      question: 'Who waits for a slow view?',
      figure: 'Peak age of the other views',
      own: 'partial',
      baseline: 'global',
    },
    'follower-replication': {
      name: 'Follower replication',
      question: 'What does it save?',
      figure: 'Cross-AZ bytes per write',
      own: 'by agents',
      baseline: 'by the leader',
    },
  },
  levels: { beginner: 'Beginner', intermediate: 'Intermediate', advanced: 'Advanced' },
  duration: (seconds: number) =>
    seconds < 88 ? `${Math.max(5, Math.round(seconds / 5) * 5)} s` : `${Math.round(seconds / 30) / 2} min`,
  groups: STORY_TOPIC_NAMES,
  about: {
    first: 'The whole system, slowed down so that you can follow a single write to the downstream cluster.',
    rawkv:
      'The test plan for RawKV change capture: one store, three stores, and Regions that move during the test.',
    regions: 'Elections, leases, splits, merges and repair, with and without failures.',
    zones:
      'The cost of replicating across availability zones, and how follower replication sends each write once per zone.',
    timestamps: 'Where a write gets its timestamp, and what breaks when a later write gets a smaller one.',
    capture:
      'From a store’s change log to the downstream cluster: captures, their owner, and what blocks a checkpoint.',
    sinks: 'What arrives in Kafka, S3 and MySQL, and what consumers must handle.',
    schemas:
      'Adding and dropping tables and columns, and the barriers that keep rows in order around each DDL.',
    streaming:
      'Materialized views behind a changefeed. When one is slow or fails, which others are affected?',
    disaster:
      'The upstream is permanently lost: what is left downstream, and how to return to a consistent state.',
    txn: 'Percolator transactions: locks, primary keys, and changes that arrive atomically.',
    trouble: 'Random faults, after which every downstream must still match the upstream.',
    scale: 'What thirty stores and a thousand Regions look like, and what they cost.',
  },
} as const;

export const author = {
  title: 'Narrate this run',
  intro:
    'Go to a point in the run, select something in the cluster diagram, and write a caption. Share can turn your captions into a lesson.',
  name: 'Title',
  shows: 'What it shows and what to look at',
  captions: 'Captions',
  caption: (number: number) => `Caption ${number}`,
  at: (number: number) => `Time of caption ${number}`,
  bound: (kind: string, nth: number, where: string) => `${kind} no. ${nth}${where}`,
  ofRegion: (region: number) => ` of Region ${region}`,
  ofProcess: (process: string) => ` on ${process}`,
  events: {
    'check.violated': 'violation',
    'command.applied': 'command',
    'fault.began': 'fault',
    'fault.healed': 'end of a fault',
    'owner.elected': 'owner election',
    'pd.elected': 'PD election',
    'pd.store-state': 'store state change',
    'process.crashed': 'crash',
    'process.paused': 'pause',
    'process.resumed': 'resume',
    'process.started': 'start',
    'raft.role-changed': 'role change',
    'region.merge-committed': 'merge',
    'region.split-proposed': 'split',
    'run.drained': 'end of the load',
  },
  election: 'election',
  notYet: 'not reached yet',
  never: 'does not happen in this run',
  hidden: (count: number) =>
    `${count === 1 ? 'One caption is hidden, since it was' : `${count} captions are hidden, since they were`} written for the run before it was changed.`,
  showHidden: 'Show anyway',
  rebind: 'Rebind',
  rebindCaption: (number: number) => `Rebind caption ${number}`,
  remove: (number: number) => `Remove caption ${number}`,
  removeAll: 'Remove all',
  points: 'Points at',
  nothing: 'Nothing',
  parts: {
    'stage:chart': 'The chart',
    'stage:lag': 'The lag',
    'tide:resolved-ts': 'The resolved ts',
    'tide:checkpoint': 'The checkpoint',
  },
  button: 'Button',
  hint: 'Put **two asterisks** around the words for what it points at.',
  add: 'Add a caption here',
  newCaption: 'New caption',
  atMoment: (words: string) => `at ${words}`,
  atEvent: (words: string, moment: string) => `when this happens: ${words} (${moment})`,
  bind: 'Bound to',
  noAnchor: {
    unselected: 'Select a Region or a process to bind a caption to what happens to it.',
    eventless: 'The selection has no key events yet, such as an election, a split or a crash.',
    forgotten:
      'No caption can be bound to an event here: the earlier events have been discarded, so they cannot be counted.',
    late: 'No caption can be bound to an event here: a lesson does not wait this long after its last command or caption.',
  },
  addButton: 'Add caption',
  badMoment: (words: string, until: string) => `${words} is not a time between 0 and ${until}`,
  longText: (length: number, most: number) => `Shorten this to ${most} characters; it has ${length}.`,
  longCaption: (length: number, most: number) =>
    `A caption can have at most ${most} characters, but this one has ${length}.`,
  emptyCaption: 'A caption cannot be empty.',
  emptyTitle: 'A scenario needs a title.',
} as const;
