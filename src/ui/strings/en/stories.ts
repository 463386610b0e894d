import { STORY_TOPIC_NAMES } from '../../../scenario/library/catalogue.ts';

/** English strings for the gallery of stories, and for writing a run's captions. */

export const stories = {
  title: 'Lessons and stories',
  current: 'open',
  search: 'Find a story',
  variations: 'Variations',
  topics: 'Topic',
  bugs: 'Real bugs',
  aboutBugs:
    'Publicly reported bugs of TiKV, PD, TiCDC, TiKV-CDC and etcd. Each opens on the run that breaks, except the last few, which play their story.',
  found: (count: number) => `${count} ${count === 1 ? 'story' : 'stories'}`,
  none: 'No story has all of these words.',
  placeholder: (count: number, hasExamples: boolean) =>
    `Search ${count} stories${hasExamples ? ': HLC, RPO, MsgBroadcast, tikv#12573 …' : ''}`,
  some: 'No story has all of these words. These have some of them.',
  action: (id: string) =>
    `There is also an action ${id}. To try it in a story, type it into “Find an action”.`,
  bestFirst: 'The best match comes first.',
  fiveDesigns: 'Five designs',
  itsStories: 'Its stories',
  storiesOf: (design: string) => `Its stories: ${design}`,
  inOrder: 'Its stories, in the order of watching.',
  source: (name: string) => name,
  designs: {
    'rawkv-cdc': {
      name: 'RawKV CDC',
      question: 'What do timestamps cost a writer?',
      figure: 'Median write latency',
      own: 'cached',
      baseline: 'asking PD',
    },
    ticdc: {
      name: 'TiCDC event streaming',
      question: 'What if captures die?',
      figure: 'Worst checkpoint lag',
      own: 'captures die',
      baseline: 'none dies',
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
      figure: 'Worst age of the other views',
      own: 'partial',
      baseline: 'global',
    },
    'follower-replication': {
      name: 'Follower replication',
      question: 'What does it save?',
      figure: 'Cross-zone bytes for each write',
      own: 'by agents',
      baseline: 'by the leader',
    },
  },
  levels: { beginner: 'Beginner', intermediate: 'Intermediate', advanced: 'Advanced' },
  duration: (seconds: number) =>
    seconds < 88 ? `${Math.max(5, Math.round(seconds / 5) * 5)} s` : `${Math.round(seconds / 30) / 2} min`,
  groups: STORY_TOPIC_NAMES,
  about: {
    first: 'The whole system at work, slow enough to follow a single write into the downstream cluster.',
    rawkv:
      'The test plan for RawKV change capture: one store, three stores, and Regions that move meanwhile.',
    regions: 'Elections, leases, splits, merges and repair, with and without failures.',
    zones:
      'What replicas in several zones cost, and how follower replication sends each write once per zone.',
    timestamps: 'Where a write gets its timestamp, and what breaks when a later write gets a smaller one.',
    capture:
      'From a store’s change log to the downstream cluster: captures, their owner, and what holds a checkpoint back.',
    sinks: 'What arrives in Kafka, S3 and MySQL, and what their readers must expect.',
    schemas: 'Tables and columns that come and go, and the barriers that keep rows in order around them.',
    streaming:
      'Materialized views behind a changefeed. When one is slow or fails, which others are affected?',
    disaster: 'Upstream is lost for good: what is left downstream, and how to return to a consistent state.',
    txn: 'Percolator transactions: locks, primary keys, and changes that arrive atomically.',
    trouble: 'Random faults, after which every copy must still equal upstream.',
    scale: 'What thirty stores and a thousand Regions look like, and what they cost.',
  },
} as const;

export const author = {
  title: 'Tell this run',
  intro:
    'Go to a moment, select something on the stage, and write a sentence. Share can turn your captions into a lesson.',
  name: 'Title',
  shows: 'What it shows and what to look at',
  captions: 'Captions',
  caption: (number: number) => `Caption ${number}`,
  at: (number: number) => `Moment of caption ${number}`,
  bound: (kind: string, nth: number, where: string) => `${kind} no. ${nth}${where}`,
  ofRegion: (region: number) => ` of Region ${region}`,
  ofProcess: (process: string) => ` on ${process}`,
  events: {
    'check.violated': 'violation',
    'command.applied': 'command',
    'fault.began': 'fault',
    'fault.healed': 'end of a fault',
    'owner.elected': 'election of an owner',
    'pd.elected': 'election in PD',
    'pd.store-state': 'change of a store’s state',
    'process.crashed': 'crash',
    'process.paused': 'freeze',
    'process.resumed': 'end of a freeze',
    'process.started': 'start',
    'raft.role-changed': 'change of role',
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
    eventless: 'The selection has had no turning point yet, such as an election, a split or a crash.',
    forgotten:
      'No caption can be bound to an event here: the run no longer keeps the earlier events, so it cannot count them.',
    late: 'No caption can be bound to an event here: a lesson does not wait this long after its last command or caption.',
  },
  addButton: 'Add caption',
  badMoment: (words: string, until: string) => `${words} is not a moment between 0 and ${until}`,
  longText: (length: number, most: number) => `Shorten this to ${most} characters; it has ${length}.`,
  longCaption: (length: number, most: number) =>
    `A caption has at most ${most} characters, and this one has ${length}.`,
  emptyCaption: 'A caption needs words.',
  emptyTitle: 'A story needs a title.',
} as const;
