import type { RegionId } from '../../../model/ids.ts';
import { formatCount } from '../../../model/words/amounts.ts';

const rows = (count: number) => `${formatCount(count)} ${count === 1 ? 'row' : 'rows'}`;

/** English strings for the series of lessons on each design, and for the pictures of the designs' mechanisms. */

export const paths = {
  title: 'How it works',
  of: (design: string) => `${design}: how it works`,
  nextStep: (name: string) => `Next: ${name}`,
  claims: 'Claims',
  toClaims: 'Which claims hold?',
  steps: {
    basics: { 1: 'Write', 2: 'Power loss', 3: 'Election', 4: 'Votes', 5: 'Split', 6: 'Merge' },
    'rawkv-cdc': { 1: 'Problem', 2: 'Max ts', 3: 'Break it', 4: 'The test', 5: 'Result' },
    ticdc: { 1: 'Problem', 2: 'Sorter', 3: 'Break it', 4: 'Sinks', 5: 'Result', 6: 'Replay' },
    undo: { 1: 'Problem', 2: 'TSO map', 3: 'Undo', 4: 'Break it', 5: 'Result' },
    'partial-checkpoints': { 1: 'Problem', 2: 'Epochs', 3: 'Break it', 4: 'Failure', 5: 'Result' },
    'follower-replication': { 1: 'Problem', 2: 'Agent', 3: 'Failure', 4: 'Break it', 5: 'Result' },
  },
} as const;

export const lesson = {
  screen: 'Lesson',
  go: 'Continue',
  again: 'Start again',
  back: 'Previous stop',
  everything: 'Show everything',
  backTo: 'Back to the lesson',
  restored: 'The lesson’s original run has been restored, without your changes.',
  missed: (captions: readonly string[]) =>
    `This lesson skips ${captions.length === 1 ? 'a caption whose event does' : 'captions whose events do'} not occur: “${captions.join('”, “')}” The Script tool keeps ${captions.length === 1 ? 'it' : 'them'}, and can rebind ${captions.length === 1 ? 'it' : 'them'}.`,
  leave: 'Back to your run',
  openPage: 'Open the full page',
  yourTurn: 'Your turn',
  upstreamLost: 'upstream is lost',
  replica: (region: RegionId, store: string) => `Region ${region} on ${store}`,
  stops: 'Stops',
  stop: (number: number, count: number) => `${number} of ${count}`,
} as const;

export const sorter = {
  name: 'Sorter',
  open: 'Show its sorter',
  title: 'Span sorter',
  inside: (capture: string) => `in ${capture}`,
  nobody: 'no running capture has this span',
  described: (depth: number, watermark: string) =>
    `This span’s sorter contains ${rows(depth)}. Its watermark is at ${watermark}.`,
  wait: (count: number): string => (count === 1 ? 'row waiting' : 'rows waiting'),
  rows,
  newer: (count: number) => `+ ${formatCount(count)} newer`,
  newerUp: 'newer ↑',
  watermark: 'Watermark',
  complete: 'complete below',
  resolved: (ts: string) => `resolved ${ts}`,
  lowest: (ts: string) => `resolved ${ts}, the lowest`,
  scanning: 'scanning',
  states: { waiting: '', coming: 'in flight', early: 'sent early' },
  sentAsSql: 'Sent as SQL',
  sent: 'Sent',
  sum: 'the sum is',
  missing: (key: string) => `${key} is missing`,
  more: (count: number) => `+ ${rows(count)}`,
  held: (count: number, why: string) => `${rows(count)} below the watermark cannot be sent: ${why}`,
} as const;

export const histories = {
  described: (torn: number, missing: number) =>
    `Both clusters’ commits since the syncpoint: ${torn} transactions are incomplete downstream, and ${missing} missing.`,
  lost: 'Upstream is lost',
  upstream: 'Upstream',
  txns: 'commits, one box per row',
  downstream: 'Downstream',
  sums: 'sum after each commit',
  sizes: 'rows per commit',
  map: 'TSO map',
  syncpoint: 'Syncpoint',
  none: 'no syncpoint yet',
  equal: 'same data here',
  due: 'next',
  dueSyncpoint: 'next syncpoint',
  cross: (count: number) => `${rows(count)} ${count === 1 ? 'crosses' : 'cross'} the line`,
  counts: { whole: 'whole', torn: 'incomplete', missing: 'missing', coming: 'in flight' },
  now: 'now',
  undone: 'undone',
  sum: 'Downstream sum',
  shouldBe: (sum: number) => `should be ${sum}`,
  isRight: 'matches upstream',
  rows,
  ways: {
    reverse: ['Undo', 'writes the old values back,', 'latest commit first'],
    collapse: ['Undo', 'writes each row’s oldest', 'value back, all at once'],
    flashback: ['Flashback', 'makes the syncpoint’s', 'versions the latest'],
    redo: ['Redo', 'applies the commits', 'in the redo log'],
  },
  reads: 'Reading the changes since the syncpoint …',
  awaitsLock:
    'Recovery is waiting for a lock that the changefeed left in the middle of a commit. The lock will be resolved when it expires.',
  waits: 'Recovery has not started.',
  card: (number: number) => `Undo ${number}`,
  states: { next: 'next', running: 'running', done: '✓ done' },
} as const;

export const epochs = {
  name: 'Epochs',
  query: 'query',
  states: {
    committed: 'committed',
    logged: 'committed, in the log',
    ready: 'finished, not committed',
    waits: 'barrier pending',
    none: '',
  },
} as const;

export const maxTs = {
  tag: (ts: string) => `max ts ${ts}`,
  none: 'no max ts',
  plusOne: 'max ts + 1',
  jumped: (age: string) => `jumped ${age} ahead`,
  from: {
    log: 'from its log',
    snapshot: 'from a snapshot',
    split: 'inherited in the split',
    merge: 'inherited in the merge',
  },
  holding: (holding: number, keys: number) => `${formatCount(holding)} of ${formatCount(keys)} have v + 1`,
} as const;
