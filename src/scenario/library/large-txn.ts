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
    'Does a long or a large transaction make a changefeed lag? A long one does not, since pessimistic locks do not hold the resolved ts. ' +
    'A large one holds it from its first prewrite to its last commit, and only then can the sink write its rows. That takes almost no time here, and can take minutes in reality. ' +
    'Here 250 batches go one at a time, between zones that are 7 ms apart.',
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
      caption: 'The tide passes the lock of “long”: a pessimistic lock stops only the writers of its row.',
    },
    {
      id: 'locked',
      on: { at: seconds(5.2) },
      caption: '“large” has locked all its rows. The tide passes those too.',
    },
    {
      id: 'held',
      on: { at: seconds(7.6) },
      caption:
        'The tide passes the long transaction. The large one stops it in Region 2, and the whole changefeed waits.',
    },
    {
      id: 'asked',
      on: { kind: 'puller.locks-scanned', nth: 1 },
      caption:
        'The capture checks on those locks. Their transaction is alive, so it can only wait. A new capture would wait too.',
      tryNext: 'kill process=capture-a',
    },
    {
      id: 'committed',
      on: { kind: 'txn.committed', nth: 3, process: SCRIPTED_CLIENT },
      caption:
        '“large” is committed. Once its last lock is gone, the tide rises and the changefeed catches up.',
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
  title: 'A large transaction in pieces, or whole',
  shows:
    'One transaction of 3 MB reaches two databases. By default the sink divides it into pieces of 256 KiB, so readers of the first see a part of it. TiCDC does that to cut lag and memory, since pieces are written side by side; here rows cost the database no time, so that gain does not show. ' +
    'With transaction-atomicity=table, the second gets it in one transaction.',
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
      caption: 'Two changefeeds copy the same table. “large” will rewrite 200 rows of 16 KiB.',
    },
    { id: 'begun', on: { at: seconds(2) }, caption: '“large” locks its rows, and sends its prewrites.' },
    {
      id: 'committed',
      on: { kind: 'txn.committed', nth: 2, process: SCRIPTED_CLIENT },
      caption: '“large” is committed. The capture sends it once the tide has passed it.',
    },
    {
      id: 'pieces',
      on: { at: seconds(2.28) },
      caption: 'mysql-1 gets it in pieces of 256 KiB, and mysql-2 as one transaction.',
    },
    { id: 'arrived', on: { at: seconds(2.298) }, caption: 'The last piece has arrived.' },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'Both have the same rows now. Only the readers of mysql-1 could see a part of “large”.',
    },
  ],
});
