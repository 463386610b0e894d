import { DEFAULT_VIEW, metaProcessOf, computeProcessOf, COMMIT_SCOPES } from '../../model/streaming/spec.ts';
import type { StreamingSpec, ViewSpec } from '../../model/streaming/spec.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { DEFAULT_CLUSTER } from '../document/defaults.ts';
import type { ScenarioCommand } from '../document/document.ts';
import {
  SLOW_TRANSFERS,
  streamingClusterSpec,
  streamingStory,
  MATERIALIZED_VIEWS,
} from './streaming-parts.ts';
import type { Story } from './story.ts';

const { accounts, levels, rich, total, alike, ledger, auditAccounts, auditRich, auditTotal } =
  MATERIALIZED_VIEWS;

const SLOW_ROW_US = 150 * US_PER_MS;
/** Slow storage, so that a restart of views lasts long enough to be seen. */
const SLOW_STORAGE = { storeUs: 200 * US_PER_MS, commitUs: 100 * US_PER_MS };
const SUM_QUERY = 'SELECT sum(balance) FROM accounts';
const JOIN_SUM_QUERY = 'SELECT sum(a.balance) FROM accounts a JOIN levels l ON a.balance = l.balance';

const seconds = (count: number) => Math.round(count * US_PER_S);
const sql = (second: number, text: string): ScenarioCommand => ({ at: seconds(second), do: 'sql', text });

function sideBySide(views: readonly ViewSpec[], changes: Partial<StreamingSpec> = {}): StreamingSpec[] {
  return [
    streamingClusterSpec(views, { ...changes, id: 'global', scope: 'global' }),
    streamingClusterSpec(views, { ...changes, id: 'partial', scope: 'view' }),
  ];
}

/** Returns commands that slow the links from the meta node to its compute nodes, so that each round trip can be seen. */
function farFromMeta(id: string): ScenarioCommand[] {
  return [1, 2].map((node) => ({
    at: seconds(2.5),
    do: 'fault',
    id: `far-${id}-${node}`,
    fault: 'slow-link',
    with: { from: metaProcessOf(id), to: computeProcessOf(id, node), addUs: 200 * US_PER_MS },
  }));
}

export const STREAMING_STORIES: readonly Story[] = [
  streamingStory([streamingClusterSpec([accounts, levels, rich, total])], {
    id: 'ckpt-whole-way',
    title: 'From a write to a materialized view',
    shows:
      'A client moves money in TiKV. A changefeed writes each transfer to a topic, materialized views consume it, a barrier starts a checkpoint, and a query ' +
      'reads the result. The topic offset commits together with the rows, so the total is 1000 at every epoch.',
    untilUs: seconds(25),
    cluster: { stores: DEFAULT_CLUSTER.stores, replicas: 3 },
    commands: [sql(7.5, 'SELECT * FROM total'), sql(9.5, 'FLUSH'), sql(9.5, 'SELECT * FROM rich')],
    beats: [
      {
        id: 'start',
        on: { at: 0 },
        caption:
          'A client moves money between ten accounts in TiKV, and a changefeed writes each transfer to a topic. Follow account 0.',
      },
      {
        id: 'rows',
        on: { at: seconds(1.5) },
        caption:
          'Once per second, a watermark marks how far the topic is complete. The table “accounts” then ingests whole transfers and passes them on.',
      },
      {
        id: 'barrier',
        on: { at: seconds(3.5) },
        caption:
          'Once per second, the meta node sends a barrier through all views. Each uploads its changes, and one commit publishes them together.',
      },
      {
        id: 'age',
        on: { at: seconds(5.5) },
        caption:
          'Each card shows the age of the data that a query would read now. It drops with every commit.',
      },
      {
        id: 'answer',
        on: { at: seconds(7.6) },
        caption: 'A query reads the last committed epoch. The total is 1000: it never sees half a transfer.',
      },
      {
        id: 'flush',
        on: { at: seconds(9.6) },
        caption:
          'FLUSH starts a checkpoint immediately and waits for it. The next query sees everything that the views had consumed.',
      },
    ],
  }),
  streamingStory([streamingClusterSpec([accounts, levels, rich, total, alike])], {
    id: 'ckpt-slow-view',
    title: 'One slow view blocks all the others',
    shows:
      'Five views in one database commit together. The join view “alike” becomes slow, and barriers queue in front of it. The other four ' +
      'process each barrier immediately, but still cannot publish. Each stale view shows what is blocking it.',
    untilUs: seconds(18),
    commands: [
      { at: seconds(3), do: 'slowView', view: 'alike', rowUs: SLOW_ROW_US },
      { at: seconds(12), do: 'slowView', view: 'alike', rowUs: DEFAULT_VIEW.rowUs },
    ],
    beats: [
      {
        id: 'start',
        on: { at: 0 },
        caption:
          'Five views in one database are published together. Each card shows the age of the data that a query would read.',
      },
      {
        id: 'slow',
        on: { at: seconds(3) },
        caption: 'The join “alike” becomes slow. Rows and barriers queue in front of it.',
      },
      {
        id: 'all',
        on: { at: seconds(7) },
        caption:
          'The view “rich” does not read “alike”, but is just as stale: nothing is published until the slowest view is ready.',
        tryNext: 'sql text="ALTER SYSTEM SET scope = view"',
      },
      {
        id: 'quick',
        on: { at: seconds(12) },
        caption: 'The join is fast again. It drains its queue, and all five views catch up together.',
      },
    ],
  }),
  streamingStory(sideBySide([accounts, levels, rich, alike]), {
    id: 'ckpt-global-vs-partial',
    title: 'Global and partial checkpoints',
    shows:
      'Two streaming clusters read the same topic and have the same views. One commits all views together, and the other commits each ' +
      'view separately. The same view becomes slow in both. Partial checkpoints keep the other views fresh, at the cost of retaining a ' +
      'change log.',
    untilUs: seconds(20),
    commands: [
      { at: seconds(3), do: 'slowView', view: 'alike', rowUs: SLOW_ROW_US },
      { at: seconds(14), do: 'slowView', view: 'alike', rowUs: DEFAULT_VIEW.rowUs },
    ],
    beats: [
      {
        id: 'start',
        on: { at: 0 },
        caption:
          'Two clusters read one changefeed. The first publishes all views together, and the second each view separately.',
      },
      {
        id: 'slow',
        on: { at: seconds(3) },
        caption: 'In both clusters, the join view “alike” becomes slow.',
      },
      {
        id: 'apart',
        on: { at: seconds(6.5) },
        caption:
          'With a global checkpoint, every view becomes stale. With partial checkpoints, only the join does.',
      },
      {
        id: 'price',
        on: { at: seconds(10.5) },
        caption:
          'The cost is a change log: the join’s inputs, “accounts” and “levels”, retain their changes until it has read them.',
        tryNext: 'sql text="ALTER SYSTEM SET max_lag_epochs = 3" stream=partial',
      },
      {
        id: 'quick',
        on: { at: seconds(14) },
        caption: 'The join is fast again. It catches up, and the logs are truncated.',
      },
    ],
  }),
  streamingStory(sideBySide([accounts, levels, total], SLOW_STORAGE), {
    id: 'ckpt-view-fails',
    title: 'A view fails',
    shows:
      'Views that commit together also restart together. First the actor of the view “levels” fails, and then its compute node is down for three seconds. ' +
      'With a global checkpoint all views roll back to their last commit; with partial checkpoints only “levels” does. Queries continue in both.',
    untilUs: seconds(25),
    commands: [
      { at: seconds(3.25), do: 'failActor', view: 'levels' },
      { at: seconds(5.5), do: 'kill', process: 'global-compute-2' },
      { at: seconds(5.5), do: 'kill', process: 'partial-compute-2' },
      sql(7.5, 'SELECT * FROM total'),
      { at: seconds(8.5), do: 'restart', process: 'global-compute-2' },
      { at: seconds(8.5), do: 'restart', process: 'partial-compute-2' },
    ],
    beats: [
      {
        id: 'start',
        on: { at: 0 },
        caption: 'Two clusters read one changefeed. Views that are published together also restart together.',
      },
      {
        id: 'actor',
        on: { at: seconds(3.25) },
        caption:
          'The actor of “levels” fails. The first cluster restarts all three views, the second only “levels”.',
      },
      {
        id: 'node',
        on: { at: seconds(5.5) },
        caption:
          'Now its compute node crashes. In the second cluster, “accounts” continues and “total” waits. Queries still read the last commit.',
      },
      {
        id: 'back',
        on: { at: seconds(8.5) },
        caption:
          'The node is back. After a backoff, the meta node restores the views at their committed epoch, and they continue from there.',
      },
    ],
  }),
  streamingStory([streamingClusterSpec([accounts, levels, auditAccounts, auditRich])], {
    id: 'ckpt-two-databases',
    title: 'Failure isolation between two databases',
    shows:
      'Each database has its own checkpoints, as in RisingWave. A compute node that runs a view in the database “bank” crashes, and ' +
      '“audit” continues. Then isolation is disabled, and the same failure stops both.',
    untilUs: seconds(25),
    commands: [
      { at: seconds(3.5), do: 'kill', process: 'mv-compute-2' },
      { at: seconds(5.5), do: 'restart', process: 'mv-compute-2' },
      sql(9, 'ALTER SYSTEM SET isolation = off'),
      { at: seconds(9.5), do: 'kill', process: 'mv-compute-2' },
      { at: seconds(11.5), do: 'restart', process: 'mv-compute-2' },
    ],
    beats: [
      {
        id: 'start',
        on: { at: 0 },
        caption:
          'Two databases, “bank” and “audit”, read one changefeed. Each has its own barriers and checkpoints.',
      },
      {
        id: 'kill',
        on: { at: seconds(3.5) },
        caption:
          'The compute node running the view “levels” crashes. All of “bank” restarts, while “audit” continues.',
      },
      {
        id: 'back',
        on: { at: seconds(5.5) },
        caption:
          'The node is back. After a backoff, “bank” resumes from its committed offset in the changefeed.',
      },
      {
        id: 'off',
        on: { at: seconds(9.5) },
        caption:
          'Isolation is disabled, and the same node crashes. Now “audit” stops too, although none of its views run there.',
      },
      { id: 'again', on: { at: seconds(11.5) }, caption: 'The node is back, and both databases catch up.' },
    ],
  }),
  streamingStory([streamingClusterSpec([accounts, levels, rich])], {
    id: 'ckpt-backfill',
    title: 'Backfilling a new view',
    shows:
      'A view is created while the others are running. It backfills from a snapshot and then from the log, with its own checkpoints, so ' +
      'it does not block other views. At first it is too slow to ever catch up, and reports that. Once it is faster, it joins its ' +
      'database’s checkpoints. RisingWave 3.0 differs: there, a view that reads the log slowly backpressures its upstream.',
    untilUs: seconds(25),
    commands: [
      sql(2.5, `CREATE MATERIALIZED VIEW alike WITH (node = 2, row_cost = '130ms') AS ${alike.sql}`),
      sql(10.5, 'SHOW JOBS'),
      { at: seconds(12.5), do: 'slowView', view: 'alike', rowUs: DEFAULT_VIEW.rowUs },
      sql(15, 'DROP MATERIALIZED VIEW levels'),
    ],
    beats: [
      { id: 'start', on: { at: 0 }, caption: 'Three views consume the changefeed.' },
      {
        id: 'create',
        on: { at: seconds(2.5) },
        caption:
          'A slow join is created. It backfills from a snapshot of “accounts” and “levels”, and commits its progress separately.',
      },
      {
        id: 'log',
        on: { at: seconds(6.2) },
        caption: 'Next it reads the later commits from the log. The other views are as fresh as before.',
      },
      {
        id: 'never',
        on: { at: seconds(10.5) },
        caption:
          'It takes more than a second to process each second of changes. At this rate it will never catch up, as SHOW JOBS reports.',
      },
      {
        id: 'joined',
        on: { kind: 'stream.created', nth: 1 },
        caption: 'The new view has been made faster. It has caught up, and is now published with the others.',
      },
      {
        id: 'drop',
        on: { at: seconds(15) },
        caption: 'The view “levels” can no longer be dropped: the error names the view that depends on it.',
      },
    ],
  }),
  streamingStory([streamingClusterSpec([accounts, levels, total, auditAccounts], SLOW_STORAGE)], {
    id: 'ckpt-upload-fails',
    title: 'An upload fails, then a commit',
    shows:
      'A checkpoint counts only when every upload and the commit have succeeded. A failed upload restarts the databases on its compute node, and a failed ' +
      'commit restarts all. The changefeed offset rolls back with the rows, so nothing is lost or counted twice.',
    untilUs: seconds(25),
    commands: [
      { at: seconds(3.9), do: 'failUpload', process: 'mv-compute-2' },
      { at: seconds(6.9), do: 'failCommit' },
      sql(9.5, 'SELECT * FROM total'),
    ],
    beats: [
      {
        id: 'start',
        on: { at: 0 },
        caption:
          'At each barrier the compute nodes upload their changes. Then the meta node commits them in one write.',
      },
      {
        id: 'upload',
        on: { kind: 'stream.restarting', nth: 1 },
        caption:
          'An upload of the view “levels” fails. The upload of “accounts” is discarded too, and the database “bank” restarts from its last commit.',
      },
      {
        id: 'commit',
        on: { kind: 'stream.restarting', nth: 2 },
        caption: 'Now a commit fails. All databases share the commits, so “audit” restarts too.',
      },
      {
        id: 'answer',
        on: { kind: 'stream.answered', nth: 1 },
        caption:
          'The total is still 1000, because the changefeed offset was rolled back together with the rows.',
      },
    ],
  }),
  streamingStory([streamingClusterSpec([accounts, levels, total], { scope: 'view' })], {
    id: 'ckpt-query-epoch',
    title: 'Which epoch does a query read?',
    shows:
      'With partial checkpoints, each view has its own epoch, so a query must choose one. This scenario joins a fresh view with a stale view under several query policies. Depending on the policy, the result is consistent but old, fresh but wrong, or delayed. Each result shows which epoch it ' +
      'read, and why.',
    untilUs: seconds(25),
    commands: [
      { at: seconds(2), do: 'slowView', view: 'levels', rowUs: 2 * SLOW_ROW_US },
      sql(5.5, SUM_QUERY),
      sql(7.5, JOIN_SUM_QUERY),
      sql(9.5, "SET query_policy = 'latest'"),
      sql(9.5, JOIN_SUM_QUERY),
      sql(11.5, "SET query_policy = 'global-min'"),
      sql(11.5, SUM_QUERY),
      sql(13.5, "SET query_policy = 'monotone'"),
      sql(13.5, JOIN_SUM_QUERY),
      { at: seconds(15.5), do: 'slowView', view: 'levels', rowUs: DEFAULT_VIEW.rowUs },
      sql(17.5, "SET query_policy = 'pinned'"),
      sql(17.5, SUM_QUERY),
      sql(19.5, SUM_QUERY),
    ],
    beats: [
      {
        id: 'start',
        on: { at: 0 },
        caption:
          'Each view is published separately. Soon the view “levels” becomes slow, and the epochs drift apart.',
      },
      {
        id: 'fresh',
        on: { at: seconds(5.6) },
        caption: 'A query on “accounts” alone reads its latest epoch.',
      },
      {
        id: 'back',
        on: { at: seconds(7.6) },
        caption:
          'A join with “levels” reads the latest epoch that both have. The sum is correct, but the session has moved backward in time.',
      },
      {
        id: 'latest',
        on: { at: seconds(9.6) },
        caption:
          'The policy “latest” joins the latest epoch of each view. That state never existed, and the sum is not 1000.',
      },
      {
        id: 'global',
        on: { at: seconds(11.6) },
        caption: 'The policy “global-min” reads the oldest epoch of all views, even for “accounts” alone.',
      },
      {
        id: 'monotone',
        on: { at: seconds(13.6) },
        caption:
          'A monotonic session never moves backward. Its join waits until “levels” reaches the epoch that the session has already seen.',
      },
      {
        id: 'pinned',
        on: { at: seconds(17.6) },
        caption: 'A pinned session keeps reading the same epoch, for as long as storage retains it.',
      },
    ],
  }),
  streamingStory([streamingClusterSpec([accounts, levels, auditTotal], { retentionUs: seconds(3) })], {
    id: 'ckpt-retention',
    title: 'A view is down longer than the log retention',
    shows:
      'A view in the database “audit” reads the log of a view in “bank”. “bank” does not wait for other databases, and retains that log ' +
      'for three seconds. The reading view is down for longer than that. It keeps its old rows, reports the reason, and must be ' +
      'recreated.',
    untilUs: seconds(25),
    commands: [
      { at: seconds(3.5), do: 'kill', process: 'mv-compute-3' },
      { at: seconds(8), do: 'restart', process: 'mv-compute-3' },
      sql(12, 'DROP MATERIALIZED VIEW audit.total'),
      sql(12, `CREATE MATERIALIZED VIEW audit.total WITH (node = 3) AS ${auditTotal.sql}`),
    ],
    beats: [
      {
        id: 'start',
        on: { at: 0 },
        caption:
          '“audit.total” reads the log of “levels”, in another database. That log is kept for three seconds at most.',
      },
      {
        id: 'away',
        on: { at: seconds(3.5) },
        caption:
          'The compute node running “audit.total” crashes. “bank” continues, and the log of “levels” grows.',
      },
      {
        id: 'lost',
        on: { kind: 'stream.log-lost', nth: 1 },
        caption: 'The meta node truncates changes that “audit.total” has not read.',
      },
      {
        id: 'back',
        on: { at: seconds(8) },
        caption:
          'The node is back, but the changes that the view needs were truncated. It keeps its old rows and reports the reason.',
      },
      {
        id: 'again',
        on: { at: seconds(12) },
        caption:
          'The view is dropped and recreated. It starts from a new snapshot, so it does not need the old log.',
      },
    ],
  }),
  streamingStory(
    [
      streamingClusterSpec([accounts, levels, total], { id: 'stream' }),
      streamingClusterSpec([accounts, levels, total], { id: 'unary', barrierRpc: 'unary' }),
    ],
    {
      id: 'ckpt-barrier-rpc',
      title: 'Barriers: two RPCs or one stream',
      shows:
        'Two streaming clusters have the same views. In one, the meta node keeps a stream open to each compute node. In the other, it ' +
        'makes two RPCs per barrier, InjectBarrier and BarrierComplete, as RisingWave did until 2024. The RPCs take two round trips, and a ' +
        'node cannot report a failure until the next call.',
      untilUs: seconds(12),
      commands: [
        ...farFromMeta('stream'),
        ...farFromMeta('unary'),
        { at: seconds(6.7), do: 'failActor', view: 'total' },
      ],
      beats: [
        {
          id: 'start',
          on: { at: 0 },
          caption:
            'The first cluster injects and collects barriers over a stream, and the second uses two RPCs. Both are equally fresh.',
        },
        {
          id: 'far',
          on: { at: seconds(2.5) },
          caption: 'Messages between meta and the compute nodes now take 200 ms each way.',
        },
        {
          id: 'trips',
          on: { at: seconds(4.5) },
          caption:
            'A barrier takes one round trip on the stream, but two with RPCs. The second cluster publishes each epoch later.',
        },
        {
          id: 'fails',
          on: { at: seconds(6.7) },
          caption:
            'The actor of “total” fails in both clusters. With the stream, its node reports that immediately.',
        },
        {
          id: 'asked',
          on: { kind: 'stream.restarting', nth: 2 },
          caption: 'With RPCs, the meta node only finds out when the next InjectBarrier returns an error.',
        },
      ],
    },
  ),
  streamingStory(
    COMMIT_SCOPES.map((scope) =>
      streamingClusterSpec([accounts, levels, alike, ledger, auditTotal], {
        id: scope,
        scope,
        channelRows: 4,
        retentionUs: seconds(3),
        nodeTimeoutUs: seconds(2),
        timeTravelUs: seconds(2),
        commitUs: 60 * US_PER_MS,
      }),
    ),
    {
      id: 'nemesis-streaming',
      title: 'Playground: four checkpoint scopes',
      shows:
        'Four streaming clusters, one for each checkpoint scope, read one changefeed. When you run raftide sweep with --nemesis, each seed creates, drops, slows down and queries views. It also injects failures into actors, uploads, commits, links and processes. Then every view must catch up, unless its log was truncated.',
      untilUs: seconds(16),
      cluster: { captures: [{ az: 'az-3' }] },
      workload: [{ ...SLOW_TRANSFERS, accounts: 5, thinkUs: 300 * US_PER_MS }],
      beats: [
        {
          id: 'start',
          on: { at: 0 },
          caption:
            'The same views under all four scopes. A frame encloses the views that are published together.',
        },
        {
          id: 'slow',
          on: { at: seconds(4) },
          caption: 'Nothing is wrong yet. Slow a view, and see which others become stale.',
          tryNext: 'slowView view=alike rowUs=200ms',
        },
        { id: 'fail', on: { at: seconds(10) }, caption: 'Fail an actor, and see which other views restart.' },
      ],
    },
  ),
];
