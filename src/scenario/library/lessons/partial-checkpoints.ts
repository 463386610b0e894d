import { DEFAULT_VIEW } from '../../../model/streaming/spec.ts';
import { US_PER_MS, US_PER_S } from '../../../model/time.ts';
import { defineFeedback } from './answer.ts';
import { triggerAtSeconds, type LearningPathStep } from './step.ts';
import type { ExerciseButton } from './switches.ts';

/**
 * The processing time per row of a materialized view that the learner slows down. It is higher than in the lesson's scenario, so that the
 * effect shows within an epoch or two.
 */
const SLOW_ROW_US = 500 * US_PER_MS;

function slowSwitch(view: string): ExerciseButton {
  return {
    label: `Slow “${view}”`,
    offLabel: `Release “${view}”`,
    on: [{ do: 'slowView', view, rowUs: SLOW_ROW_US }],
    off: [{ do: 'slowView', view, rowUs: DEFAULT_VIEW.rowUs }],
  };
}

/** The age in seconds above which a view counts as stale. A healthy view stays below it. */
const STALE_S = 3;

const STALENESS_FEEDBACK = defineFeedback(
  {
    slowed: 'Each row now takes {row} s in **“{view}”**. Watch the age of “rich”.',
    input:
      '“Accounts” can: **“rich”** is over {age} s old even with partial checkpoints, because no view can be newer than its input.',
    itself:
      '**“Rich”** is over {age} s old even with partial checkpoints: they cannot help a view that is slow itself.',
    spared:
      'Not “{view}”: **“rich”** does not read it, and stays fresh. Only the global checkpoint waits, and there “rich” is over {age} s old.',
    fresh: 'No view is slow, so no checkpoint waits: **“rich”** is under {age} s old with either kind.',
  },
  ({ streams }) => {
    const viewsOf = (stream: string) => streams.find(({ id }) => id === stream)?.views ?? [];
    const isStale = (stream: string, view = 'rich') =>
      viewsOf(stream).some(({ name, ageUs }) => name === view && (ageUs ?? 0) > STALE_S * US_PER_S);
    const slowViews = viewsOf('partial')
      .filter(({ rowUs }) => rowUs === SLOW_ROW_US)
      .map(({ name }) => name);
    const preferredView = ['accounts', 'rich'].find((name) => slowViews.includes(name));
    const view = preferredView ?? slowViews[0] ?? '';
    const texts = {
      figures: { view, age: STALE_S, row: SLOW_ROW_US / US_PER_S },
      points: 'view:partial/rich',
    };
    if (preferredView === 'accounts' && isStale('partial', preferredView)) return { kind: 'input', ...texts };
    if (isStale('partial')) return slowViews.includes('rich') ? { kind: 'itself', ...texts } : null;
    if (slowViews.length === 0) return isStale('global') ? null : { kind: 'fresh', ...texts };
    if (preferredView === undefined && isStale('global')) return { kind: 'spared', ...texts };
    return { kind: 'slowed', ...texts, points: `card:${view}`, rate: 0.7 };
  },
);

export const PARTIAL_CHECKPOINT_LESSONS: readonly LearningPathStep[] = [
  {
    story: 'ckpt-slow-view',
    stops: [
      {
        id: 'views',
        on: triggerAtSeconds(2.3),
        caption:
          'A streaming database, such as RisingWave, updates query results as data flows in. Each card is one result, a view: **“rich”** selects wealthy accounts.',
        points: 'card:rich',
        picture: { show: 'views', conceals: ['nodes'] },
      },
      {
        id: 'epochs',
        on: triggerAtSeconds(2.6),
        caption:
          'The stream is cut into **epochs** of one second. Readers see only committed ones, shown in blue, so their data is always slightly old.',
        points: 'epochs:rich',
      },
      {
        id: 'barriers',
        on: triggerAtSeconds(2.99),
        caption:
          'All views commit an epoch together, in one checkpoint. What if **“alike”**, which joins two other views, slows down?',
        points: 'card:alike',
        button: 'Slow the join',
      },
      {
        id: 'queue',
        on: triggerAtSeconds(8),
        caption:
          'A marker, the barrier, ends each epoch. **Three barriers** queue at each input of the slow join, and the checkpoint waits for them.',
        points: 'waits:alike',
      },
      {
        id: 'stale',
        on: triggerAtSeconds(8),
        caption:
          '**“Rich”** reads only “accounts”, and has finished those epochs, shown in amber. Yet its readers get data that is just as old.',
        points: 'card:rich',
      },
    ],
  },
  {
    story: 'ckpt-query-epoch',
    stops: [
      {
        id: 'partial',
        on: triggerAtSeconds(5.3),
        caption:
          'With partial checkpoints, each view commits independently. Here the slow view **“levels”** groups the accounts by balance, and “total” adds up their money.',
        points: 'card:levels',
        picture: { show: 'views', conceals: ['nodes', 'logs'] },
      },
      {
        id: 'log',
        on: triggerAtSeconds(5.49),
        caption:
          '**“Accounts”** stays fresh. The cost is a change log: it must retain each epoch’s changes until “levels” has read them.',
        points: 'card:accounts',
        picture: { show: 'views', conceals: ['nodes'] },
        button: 'Query “accounts”',
      },
      {
        id: 'query',
        on: triggerAtSeconds(5.7),
        caption:
          'A query on “accounts” alone reads **its latest epoch**. The balances add up to 1000, as they always must.',
        points: 'epochs:read',
        button: 'Join both views',
      },
      {
        id: 'join',
        on: triggerAtSeconds(7.7),
        caption:
          'A join must read **an epoch that both views have**. The sum is correct, but the data is older than in the previous result.',
        points: 'epochs:read',
      },
    ],
  },
  {
    story: 'ckpt-query-epoch',
    adds: [
      { at: 7_700_000, do: 'sql', text: "SET query_policy = 'latest'" },
      {
        at: 7_700_000,
        do: 'sql',
        text: 'SELECT sum(a.balance) FROM accounts a JOIN levels l ON a.balance = l.balance',
      },
    ],
    stops: [
      {
        id: 'tempting',
        on: triggerAtSeconds(7.69),
        caption:
          '“Accounts” has **much newer epochs** than the one that query read. Why not use the latest epoch of each view?',
        points: 'logged:accounts',
        picture: { show: 'views', conceals: ['nodes'] },
        button: 'Join the latest epochs',
      },
      {
        id: 'mixed',
        on: triggerAtSeconds(7.9),
        caption: 'This join reads **two different epochs**, so it matches new balances against old ones.',
        points: 'epochs:read',
      },
      {
        id: 'wrong',
        on: triggerAtSeconds(7.9),
        caption: 'The sum is **108**, but should be 1000. The query has read a state that never existed.',
        points: 'sql:answer',
      },
    ],
  },
  {
    story: 'ckpt-global-vs-partial',
    drops: 'slowView',
    adds: [
      { at: 5_500_000, do: 'kill', process: 'global-compute-2' },
      { at: 5_500_000, do: 'kill', process: 'partial-compute-2' },
    ],
    stops: [
      {
        id: 'both',
        on: triggerAtSeconds(5.49),
        caption:
          'The same views run twice: with one global checkpoint, and with partial ones. In both, **“levels” and “alike”** share a machine, node 2.',
        points: 'node:2',
        picture: { show: 'views' },
        button: 'Kill node 2',
      },
      {
        id: 'global',
        on: triggerAtSeconds(8.4),
        caption:
          'Views that commit together also restart together. With a global checkpoint, **even “accounts” stops**, although its own node is healthy.',
        points: 'view:global/accounts',
      },
      {
        id: 'contained',
        on: triggerAtSeconds(8.4),
        caption:
          'With partial checkpoints, **“accounts” keeps running**, and so does “rich”. Only the views that depend on node 2 stop.',
        points: 'view:partial/accounts',
      },
    ],
  },
  {
    story: 'ckpt-global-vs-partial',
    stops: [
      {
        id: 'shipped',
        on: triggerAtSeconds(2.99),
        caption:
          'Partial checkpoints remained a proposal: RisingWave shipped one checkpoint per database. How would they help when **the join “alike”** slows down?',
        points: 'card:alike',
        picture: { show: 'views', conceals: ['nodes'] },
        button: 'Slow the join',
      },
      {
        id: 'result',
        on: triggerAtSeconds(10.5),
        caption:
          'With a global checkpoint, every view is stale. With partial ones only the join is, and inputs like **“accounts”** keep a growing log.',
        points: 'view:partial/accounts',
        button: 'Let the join catch up',
      },
      {
        id: 'your-turn',
        on: triggerAtSeconds(16.5),
        caption:
          'Your turn: slow down any view, then restore it. Which ones can make **“rich”** stale, even with partial checkpoints?',
        points: 'view:partial/rich',
        switches: ['accounts', 'levels', 'rich', 'alike'].map(slowSwitch),
        answers: STALENESS_FEEDBACK,
      },
    ],
  },
];
