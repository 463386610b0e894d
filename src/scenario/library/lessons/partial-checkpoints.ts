import { at, PICTURE_ALONE, type PathStep } from './step.ts';

export const PARTIAL_CHECKPOINTS: readonly PathStep[] = [
  {
    story: 'ckpt-slow-view',
    panes: { hides: PICTURE_ALONE },
    stops: [
      {
        id: 'views',
        on: at(2.3),
        caption:
          'A streaming database, such as RisingWave, keeps query results up to date as data flows in. Each result, like **“rich”**, is a view.',
        points: 'card:rich',
      },
      {
        id: 'epochs',
        on: at(2.6),
        caption:
          'The stream is cut into **epochs** of one second each. Readers see an epoch only once it is committed, shown in blue.',
        points: 'epochs:rich',
      },
      {
        id: 'barriers',
        on: at(2.99),
        caption:
          'A marker, the barrier, ends each epoch. The epoch commits once its barrier has passed every view, including **“alike”**, which joins two others.',
        points: 'card:alike',
        button: 'Slow the join',
      },
      {
        id: 'queue',
        on: at(8),
        caption:
          'The join is slow, so the barriers of **three epochs** queue up. A commit, called a checkpoint, covers all views, so it waits.',
        points: 'waits:alike',
      },
      {
        id: 'stale',
        on: at(8),
        caption:
          '**“Rich”** reads only “accounts”, and has finished those epochs, shown in amber. Yet its readers get data that is just as old.',
        points: 'card:rich',
      },
    ],
  },
  {
    story: 'ckpt-query-epoch',
    panes: { hides: PICTURE_ALONE },
    stops: [
      {
        id: 'partial',
        on: at(5.3),
        caption:
          'With partial checkpoints, each view commits by itself. Here the slow view **“levels”** groups the accounts by balance, and “total” adds up their money.',
        points: 'card:levels',
      },
      {
        id: 'log',
        on: at(5.49),
        caption:
          '**“Accounts”** stays fresh. The price is a log: it must keep each epoch’s changes until “levels” has read them.',
        points: 'card:accounts',
        button: 'Query “accounts”',
      },
      {
        id: 'query',
        on: at(5.7),
        caption:
          'A query of “accounts” alone reads **its newest epoch**. The balances add up to 1000, as they always must.',
        points: 'epochs:read',
        button: 'Join both views',
      },
      {
        id: 'join',
        on: at(7.7),
        caption:
          'A join must read **an epoch that both views have**. The sum is right, but the data is older than in the previous answer.',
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
    panes: { hides: PICTURE_ALONE },
    stops: [
      {
        id: 'tempting',
        on: at(7.69),
        caption:
          '“Accounts” has **much newer epochs** than that query has read. Why not take the newest of each view?',
        points: 'epochs:accounts',
        button: 'Join the newest epochs',
      },
      {
        id: 'mixed',
        on: at(7.9),
        caption: 'This join reads **two different epochs**, so it matches new balances against old ones.',
        points: 'epochs:read',
      },
      {
        id: 'wrong',
        on: at(7.9),
        caption: 'The sum is **108**, and should be 1000. The query has read a state that never existed.',
        points: 'sql:answer',
      },
    ],
  },
  {
    story: 'ckpt-view-fails',
    drops: 'failActor',
    panes: { hides: PICTURE_ALONE },
    stops: [
      {
        id: 'both',
        on: at(5.49),
        caption:
          'The same views run twice: with one global checkpoint, and with partial ones. In both, **“levels”** runs on a machine called node 2.',
        points: 'card:levels',
        button: 'Kill node 2',
      },
      {
        id: 'global',
        on: at(7.4),
        caption:
          'Views that commit together also restart together. With a global checkpoint, **even “accounts” stops**, although its own node is healthy.',
        points: 'view:global/accounts',
      },
      {
        id: 'contained',
        on: at(7.4),
        caption:
          'With partial checkpoints, **“accounts” goes on**, as would any unrelated view. Only “levels” and the views that read it stop.',
        points: 'view:partial/accounts',
      },
    ],
  },
  {
    story: 'ckpt-global-vs-partial',
    stops: [
      {
        id: 'shipped',
        on: at(2.99),
        caption:
          'Checkpoints per view stayed a proposal: RisingWave shipped one per database, a group of views. What if **the join** turns slow?',
        points: 'card:alike',
        button: 'Slow the join',
      },
      {
        id: 'result',
        on: at(10.5),
        caption:
          'With a global checkpoint, every view is stale. With partial ones only the join is, and inputs like **“accounts”** keep a growing log.',
        points: 'view:partial/accounts',
        button: 'Let the join catch up',
      },
    ],
  },
];
