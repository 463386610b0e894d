import {
  txnBeginCommand,
  txnCommitCommand,
  idleBankWorkload,
  clusterWithMysqlSink,
  transferWorkload,
  SCRIPTED_CLIENT,
  seconds,
  txnUpdateCommand,
  TIDB_CONFIG,
} from './pessimistic-parts.ts';
import { defineStory } from './story.ts';

/** A row size at which one row fills a whole batch of a transaction's commit. */
const ROW_BYTES = 16_384;
const THINK_US = 120_000;

export const txnLongOrLargeStory = defineStory({
  id: 'txn-long-or-large',
  title: 'A long transaction and a large one',
  shows:
    'Does a long or a large transaction cause changefeed lag? A long one does not, because pessimistic locks do not block the resolved ' +
    'ts. A large one blocks it from its first prewrite to its last commit, and only then can the sink write its rows. That write is ' +
    'almost instant here, but can take minutes in production. In this scenario, 250 batches are sent one at a time, between zones that ' +
    'are 7 ms apart.',
  untilUs: seconds(30),
  stopWhenDrained: true,
  rate: 1,
  config: { ...TIDB_CONFIG, net: { ...TIDB_CONFIG.net, crossAzUs: 3_500 } },
  limits: { 'txn.commit-concurrency': 1 },
  cluster: clusterWithMysqlSink(['t1_r10', 't1_r260']),
  workload: [
    { ...transferWorkload('west', 0, 8, 14), thinkUs: THINK_US },
    idleBankWorkload('bank', 8, 2),
    { ...transferWorkload('east', 260, 8, 14), thinkUs: THINK_US },
    idleBankWorkload('archive', 10, 250),
  ],
  commands: [
    txnBeginCommand(1, 'long'),
    txnUpdateCommand(1, 'long', 9),
    txnBeginCommand(5, 'large'),
    { at: seconds(5), do: 'txnUpdate', txn: 'large', account: 10, rows: 250, rowBytes: ROW_BYTES },
    txnCommitCommand(7, 'large'),
    txnCommitCommand(13, 'long'),
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: '“long” will lock one row and stay open. “large” will rewrite 250 rows.',
    },
    {
      id: 'long',
      on: { at: seconds(2.5) },
      caption:
        'The resolved ts passes the lock held by “long”: a pessimistic lock only blocks writes to its row.',
    },
    {
      id: 'locked',
      on: { at: seconds(5.2) },
      caption: '“large” has locked all its rows. The resolved ts passes those locks too.',
    },
    {
      id: 'held',
      on: { at: seconds(7.6) },
      caption:
        'The resolved ts passes the long transaction. The large one blocks it in Region 2, so the whole changefeed waits.',
    },
    {
      id: 'asked',
      on: { kind: 'puller.locks-scanned', nth: 1 },
      caption:
        'The capture checks those locks. Their transaction is still alive, so it has to wait. A new capture would wait too.',
      tryNext: 'kill process=capture-a',
    },
    {
      id: 'committed',
      on: { kind: 'txn.committed', nth: 3, process: SCRIPTED_CLIENT },
      caption:
        '“large” is committed. Once its last lock is released, the resolved ts advances and the changefeed catches up.',
    },
    {
      id: 'caught-up',
      on: { at: seconds(11.5) },
      caption: 'The changefeed has caught up without waiting for “long”.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption:
        '“long” was open for 12 s and caused no lag. “large” caused lag until it had committed and the sink had written its rows.',
    },
  ],
});

const CHANGEFEED_DEFAULTS = { atUs: 0, startKey: '', endKey: '', spans: 1 };

export const txnLargeSinkStory = defineStory({
  id: 'txn-large-sink',
  title: 'A large transaction: split or atomic',
  shows:
    'A 3 MB transaction is replicated to two databases. By default, the sink splits it into 256 KiB batches, so readers of the first ' +
    'database see a partial transaction. TiCDC does this to reduce lag and memory use, since batches are written in parallel; here row ' +
    'writes take no time, so that benefit is not visible. With transaction-atomicity=table, the second database receives it as one ' +
    'transaction.',
  untilUs: seconds(20),
  stopWhenDrained: true,
  config: TIDB_CONFIG,
  cluster: {
    ...clusterWithMysqlSink(['t1_r8']),
    changefeeds: [
      { id: 'pieces', ...CHANGEFEED_DEFAULTS, sink: 'mysql://root@mysql-1:3306/' },
      { id: 'whole', ...CHANGEFEED_DEFAULTS, sink: 'mysql://root@mysql-2:3306/?transaction-atomicity=table' },
    ],
  },
  workload: [transferWorkload('load', 0, 8, 4), idleBankWorkload('archive', 8, 200)],
  commands: [
    txnBeginCommand(2, 'large'),
    { at: seconds(2), do: 'txnUpdate', txn: 'large', account: 8, rows: 200, rowBytes: ROW_BYTES },
    txnCommitCommand(2, 'large'),
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'Two changefeeds replicate the same table. “large” will rewrite 200 rows of 16 KiB each.',
    },
    { id: 'begun', on: { at: seconds(2) }, caption: '“large” locks its rows, and sends its prewrites.' },
    {
      id: 'committed',
      on: { kind: 'txn.committed', nth: 2, process: SCRIPTED_CLIENT },
      caption: '“large” is committed. The capture sends it once the resolved ts passes its commit ts.',
    },
    {
      id: 'pieces',
      on: { at: seconds(2.28) },
      caption: 'mysql-1 receives it in 256 KiB batches, and mysql-2 as one transaction.',
    },
    { id: 'arrived', on: { at: seconds(2.298) }, caption: 'The last batch has been written.' },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption:
        'Both databases now have the same rows. Only readers of mysql-1 could see “large” partially applied.',
    },
  ],
});
