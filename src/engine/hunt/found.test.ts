// @module-tag long

import { expect, test } from 'vitest';
import { QueryableTestRun, storyVariantOf } from '../recovery/testing.ts';

const SHORT_LIVES = ['config.pd.gcLifeTimeUs=1s', 'config.store.gcPollUs=250ms'];

const HLC_WITH_WRITES = [
  'config.causalTs.generation=hlc',
  'workload=[{"kind":"ranges","id":"keys","threads":4,"thinkUs":50000,"endAtUs":4000000,"ranges":[{"from":"a","puts":1}]}]',
  'cluster.changefeeds=[]',
  'cluster.stores=[{"az":"az-1"},{"az":"az-2"},{"az":"az-3"}]',
];

/** Failures that random searches have found with all rules on, each shrunk to a story, its script, the seconds to play, and settings. */
const FOUND: Readonly<Record<string, readonly [string, readonly string[], number, readonly string[]]>> = {
  'the stream of schema changes gets its own window back': [
    'ddl-every-kind',
    ['0.5s ddl op=createTable table=ledger', '2s ddl op=truncateTable table=ledger'],
    6,
    ['config.cdc.streamWindowBytes=200', 'workload=[]'],
  ],
  'a scan sends a chunk that is larger than the whole quota': [
    'async-commit',
    [],
    5,
    [
      'config.cdc.sinkMemoryQuotaBytes=2000',
      'cluster.changefeeds[0].atUs=0',
      'workload[0].accounts=100',
      'workload[0].endAtUs=0.3s',
    ],
  ],
  'resolved timestamps do not pile up beyond the quota': [
    'slow-capture',
    ['2s pause process=capture-a', '4.5s resume process=capture-a'],
    10,
    [
      'config.cdc.minTsIntervalUs=10ms',
      'config.cdc.sinkMemoryQuotaBytes=500',
      'config.cdc.streamWindowBytes=200',
      'workload=[]',
    ],
  ],

  'an idle Region sends a snapshot although its log is collected more often than it sends heartbeats': [
    'nemesis-tikv',
    ['1s addPeer region=1 store=4'],
    4,
    [
      'workload=[]',
      'cluster.changefeeds=[]',
      'config.raft.logGcTickUs=50ms',
      'cluster.stores=[{"az":"az-1"},{"az":"az-2"},{"az":"az-3"},{"az":"az-1"}]',
    ],
  ],
  'a merge brings the source’s leader the entries that its own disk lost': [
    'nemesis-tikv',
    [
      '1s fault id=f fault=stall-disk process=store-1',
      '1.1s put key=a value=1',
      '1.2s mergeRegion region=1 target=2',
      '1.6s kill process=store-1',
      '1.7s heal id=f',
      '1.8s restart process=store-1',
    ],
    8,
    [
      'config.raft.maxApplyUnpersisted=0',
      'workload=[]',
      'cluster.changefeeds=[]',
      'cluster.stores=[{"az":"az-1"},{"az":"az-2"},{"az":"az-3"}]',
    ],
  ],
  'removed replicas of a merge’s target apply the merge before they go, so its source does not roll back': [
    'nemesis-tikv',
    [
      ...[1, 3].map((n) => `0.6s fault id=f${n} fault=stall-lane process=store-${n} lane=apply region=2`),
      '1.2s mergeRegion region=1 target=2',
      '1.3s removePeer region=2 store=3',
      '1.4s removePeer region=2 store=1',
      ...[1, 3].map((n) => `2.5s heal id=f${n}`),
    ],
    8,
    ['workload=[]', 'cluster.changefeeds=[]', 'cluster.stores=[{"az":"az-1"},{"az":"az-2"},{"az":"az-3"}]'],
  ],
  'a new Region elects a leader although its other store lost the parent before it applied the split': [
    'nemesis-tikv',
    [
      '0.6s fault id=f fault=stall-lane process=store-3 lane=apply region=1',
      '0.7s removePeer region=1 store=2',
      '0.8s splitRegion region=1 key=b',
      '1.1s removePeer region=1 store=3',
      '1.2s heal id=f',
      '1.2s expectRecovery',
    ],
    8,
    ['workload=[]', 'cluster.changefeeds=[]', 'cluster.stores=[{"az":"az-1"},{"az":"az-2"},{"az":"az-3"}]'],
  ],
  'with hybrid clocks, a new leader commits asynchronously above what the former one has read': [
    'async-commit',
    [
      '0.3s fault id=f fault=slow-link from=client-1 to=store-1 addUs=50ms',
      '0.41s transferLeader region=1 store=2',
      '0.6s heal id=f',
    ],
    3,
    [
      'config.causalTs.generation=hlc',
      'cluster.changefeeds=[]',
      'cluster.splitKeys=[]',
      'workload[0].endAtUs=0.35s',
      'workload[0].thinkUs=10ms',
    ],
  ],
  'a Region that is merged away elsewhere may elect a leader whose clock is below the target’s writes': [
    'nemesis-tikv',
    [
      ...[1, 3].map((n) => `0.5s fault id=f${n} fault=stall-lane process=store-${n} lane=apply region=2`),
      '0.6s transferLeader region=1 store=2',
      '0.8s mergeRegion region=1 target=2',
      ...[1, 3].map((n) => `4s heal id=f${n}`),
    ],
    8,
    HLC_WITH_WRITES,
  ],
  'a deposed leader that wakes up and applies a merge need not have its clock above its successor’s writes': [
    'nemesis-tikv',
    [
      '0.5s fault id=f fault=stall-lane process=store-2 lane=apply region=2',
      '0.8s mergeRegion region=1 target=2',
      '1.2s pause process=store-2',
      '1.2s heal id=f',
      '4.2s resume process=store-2',
    ],
    8,
    HLC_WITH_WRITES,
  ],
  'a hybrid clock that has missed many refreshes stays with the leader of PD that it is told of': [
    'nemesis-tikv',
    ['0.6s fault id=f fault=cut-link from=store-1 to=pd-1', '4s heal id=f', '5s put key=a value=1'],
    9,
    ['config.causalTs.generation=hlc', 'workload=[]'],
  ],
  'a changefeed that exists from the start keeps its history until an owner begins it': [
    'nemesis-tikv',
    ['a', 'b']
      .flatMap((id) => [`0.1s kill process=capture-${id}`, `2s restart process=capture-${id}`])
      .concat('2s put key=a value=1'),
    8,
    ['workload=[]', 'config.pd.gcRunIntervalUs=250ms', ...SHORT_LIVES],
  ],
  'a changefeed that has no table for a while stops at its syncpoints': [
    'async-commit',
    ['2.5s ddl op=createTable table=ledger'],
    8,
    [
      'workload=[]',
      'cluster.tables=[]',
      'cluster.changefeeds[0].startKey=t1_r0',
      'cluster.changefeeds[0].filter=["bank.ledger"]',
      'cluster.changefeeds[0].syncpointIntervalUs=1s',
    ],
  ],
  'replicas that have collected garbage at different moments agree': [
    'nemesis-tikv',
    [
      '0.2s fault id=f fault=stall-lane process=store-3 lane=apply',
      '0.3s put key=a value=1',
      '0.4s put key=a value=2',
      '3.5s heal id=f',
    ],
    5,
    ['workload=[]', 'cluster.changefeeds=[]', 'config.pd.gcRunIntervalUs=3s', ...SHORT_LIVES],
  ],
  'a slow endpoint sends the old values of a Region that has left its store': [
    'async-commit',
    [
      '1.2s fault id=f fault=stall-lane process=store-1 lane=cdc',
      '1.5s movePeer region=1 from=1 to=4',
      '3s heal id=f',
    ],
    5,
    [
      'cluster.stores=[{"az":"az-1"},{"az":"az-2"},{"az":"az-3"},{"az":"az-1"}]',
      'cluster.changefeeds[0].sink=kafka://kafka-1:9092/bank?protocol=canal-json',
      'workload[0].endAtUs=1.4s',
      'workload[0].threads=2',
    ],
  ],
};

test.each(Object.entries(FOUND))('%s', (_, [story, script, seconds, set]) => {
  const commands = script.map((line) => `at=${line}`);
  const { engine } = new QueryableTestRun(
    { ...storyVariantOf(story, commands, set), stopWhenDrained: false },
    seconds,
  );
  expect([engine.violations, engine.refusals, engine.unequalRegions]).toEqual([[], [], []]);
  expect(engine.atRest).toBe(true);
});

test('a transaction sends its next heartbeat only when the last one is answered', () => {
  const script = [
    ...[1, 2, 3].map((n) => `at=0.5s fault id=f${n} fault=slow-disk process=store-${n} addUs=20ms`),
    ...['at=1s txnBegin txn=a', 'at=1s txnUpdate txn=a account=1', 'at=2s txnCommit txn=a'],
  ];
  const set = ['config.txn.managedTtlUs=4ms', 'workload[0].endAtUs=1'];
  const run = new QueryableTestRun(
    storyVariantOf('async-commit', script, [...set, 'cluster.splitKeys=[]', 'cluster.changefeeds=[]']),
    3,
  );
  const beats = run.all('txn.heart-beat-proposed');
  expect(beats.length).toBeGreaterThan(0);
  // A transaction heartbeat that had waited in a queue would ask for a TTL that is long over.
  const begun = new Map(run.all('txn.begun').map(({ startTs, at }) => [startTs, at]));
  for (const { startTs, at, ttlMs } of beats)
    expect((at - (begun.get(startTs) ?? 0)) / 1_000 - ttlMs).toBeLessThan(50);
});

test('a compare-and-swap that comes before a hybrid clock is set goes on once it is', () => {
  const script = [
    ...[1, 2, 3].map(
      (n) => `at=0s fault id=f${n} fault=slow-link from=pd-1 to=store-${n} ways=one addUs=200ms`,
    ),
    'at=0.05s cas key=a value=1',
  ];
  const set = [
    'config.causalTs.generation=hlc',
    'workload=[]',
    'cluster.changefeeds=[]',
    'cluster.leaderAz=az-1',
  ];
  const run = new QueryableTestRun(
    { ...storyVariantOf('nemesis-tikv', script, set), stopWhenDrained: false },
    1.9,
  );
  expect(run.all('client.acked').map(({ key }) => key)).toEqual(['a']);
});

test('a Region still splits after so many failovers of PD that its ids have passed the downstream cluster’s', () => {
  const failovers = Array.from({ length: 12 }, (_, i) => `at=${1 + 3 * i}s resignPd`);
  const script = [...failovers, 'at=40s splitRegion region=1 key=b', 'at=42s splitRegion region=1 key=d'];
  const run = new QueryableTestRun(
    { ...storyVariantOf('first-light', script, ['workload=[]']), stopWhenDrained: false },
    44,
  );
  expect([run.engine.violations, run.engine.refusals]).toEqual([[], []]);
  const upstream = run.engine.frame().regions.filter(({ cluster }) => cluster === 'upstream');
  expect(upstream.filter(({ id }) => id > 1_001)).toHaveLength(2);
});
