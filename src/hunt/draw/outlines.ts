import type { StoryTopicId } from '../../scenario/library/catalogue.ts';

/**
 * The outline of a random scenario: what is written, where it is replicated to, and how the run ends. These depend on each other, so they
 * are chosen together.
 */
export interface RandomScenarioOutline {
  readonly name: string;
  /**
   * The kinds of data that are written. `raw`: keys of RawKV. `bank`: transactions on accounts. `lists`: transactions that append to lists.
   * `tables`: also other tables, and schema changes.
   */
  readonly data: readonly ('raw' | 'bank' | 'lists' | 'tables')[];
  readonly target:
    | 'none'
    | 'cluster'
    | 'both-ways'
    | 'mysql'
    | 'canal'
    | 'open'
    | 'files'
    | 'views'
    | 'blackhole';
  readonly ending?: 'switchover' | 'restore' | 'undo' | 'flashback' | 'redo';
  /** The topics of the safety rules that can matter in this kind of scenario, besides those of Raft and Regions. */
  readonly topics: readonly StoryTopicId[];
}

/** All outlines of random scenarios. Trials use them in turn, so that a hunt covers them in few trials. */
export const RANDOM_SCENARIO_OUTLINES: readonly [RandomScenarioOutline, ...RandomScenarioOutline[]] = [
  { name: 'raw-to-cluster', data: ['raw'], target: 'cluster', topics: ['timestamps', 'capture', 'zones'] },
  { name: 'bank-to-cluster', data: ['bank'], target: 'cluster', topics: ['txn', 'capture', 'zones'] },
  { name: 'raw', data: ['raw'], target: 'none', topics: ['timestamps', 'zones'] },
  { name: 'bank-to-mysql', data: ['bank'], target: 'mysql', topics: ['txn', 'capture', 'sinks'] },
  { name: 'tables-to-kafka', data: ['bank', 'tables'], target: 'canal', topics: ['schemas', 'sinks'] },
  { name: 'undo', data: ['bank'], target: 'cluster', ending: 'undo', topics: ['disaster'] },
  { name: 'transactions', data: ['bank', 'lists'], target: 'none', topics: ['txn', 'zones'] },
  { name: 'views', data: ['bank'], target: 'views', topics: ['streaming'] },
  {
    name: 'all-to-kafka',
    data: ['raw', 'bank'],
    target: 'open',
    topics: ['timestamps', 'txn', 'capture', 'sinks'],
  },
  { name: 'redo', data: ['bank'], target: 'cluster', ending: 'redo', topics: ['disaster'] },
  { name: 'tables-to-mysql', data: ['bank', 'tables'], target: 'mysql', topics: ['schemas', 'sinks'] },
  { name: 'bank-to-files', data: ['bank'], target: 'files', topics: ['capture', 'sinks'] },
  { name: 'restore', data: ['raw'], target: 'cluster', ending: 'restore', topics: ['disaster'] },
  {
    name: 'all-to-cluster',
    data: ['raw', 'bank'],
    target: 'cluster',
    topics: ['timestamps', 'txn', 'capture'],
  },
  { name: 'flashback', data: ['bank'], target: 'cluster', ending: 'flashback', topics: ['disaster'] },
  { name: 'tables-to-cluster', data: ['bank', 'tables'], target: 'cluster', topics: ['schemas', 'disaster'] },
  { name: 'both-ways', data: ['bank'], target: 'both-ways', topics: ['capture'] },
  { name: 'bank-to-kafka', data: ['raw', 'bank'], target: 'canal', topics: ['txn', 'capture', 'sinks'] },
  { name: 'switchover', data: ['bank'], target: 'cluster', ending: 'switchover', topics: ['disaster'] },
  { name: 'tables-to-files', data: ['bank', 'tables'], target: 'files', topics: ['schemas', 'sinks'] },
  {
    name: 'redo-to-mysql',
    data: ['bank', 'tables'],
    target: 'mysql',
    ending: 'redo',
    topics: ['disaster', 'schemas'],
  },
  { name: 'lists-to-nowhere', data: ['raw', 'lists'], target: 'blackhole', topics: ['timestamps', 'txn'] },
];

/** Returns the outlines of random scenarios in which safety rules of these topics can matter; all outlines if none matches. */
export function outlinesForTopics(topics: readonly StoryTopicId[]): readonly RandomScenarioOutline[] {
  const matchingOutlines = RANDOM_SCENARIO_OUTLINES.filter((plot) =>
    plot.topics.some((topic) => topics.includes(topic)),
  );
  return matchingOutlines.length === 0 ? RANDOM_SCENARIO_OUTLINES : matchingOutlines;
}
