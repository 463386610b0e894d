// @module-tag long

import { expect, test } from 'vitest';
import { US_PER_S } from '../../../model/time.ts';
import { QueryableTestRun, storyVariantOf } from '../../recovery/testing.ts';
import { engineOf } from '../../testing.ts';

const THREE_STORES = 'cluster.stores=[{"az":"az-1"},{"az":"az-2"},{"az":"az-3"}]';
const SHORT_LOGS = 'config.raft.logGcCountLimit=4';

/** Enough writes for a short log to be compacted. */
const puts = (at: string, key: string) => [1, 2, 3, 4, 5, 6].map((n) => `${at} put key=${key} value=${n}`);

/** Failures that the nemesis has found, each shrunk to a story, its script, the seconds to play, and settings. */
const FOUND: Readonly<Record<string, readonly [string, readonly string[], number, readonly string[]]>> = {
  'a merge into the other half waits for a replica that missed the split': [
    'nemesis-tikv',
    [
      '0.5s kill process=store-2',
      '0.6s splitRegion region=4 key=v',
      '0.8s mergeRegion region=4 target=7',
      '1.5s restart process=store-2',
    ],
    11,
    ['workload=[]'],
  ],
  'a merge waits for a replica that missed an earlier merge and split of the source': [
    'nemesis-tikv',
    [
      '0.5s kill process=store-3',
      '0.6s mergeRegion region=1 target=2',
      '0.9s splitRegion region=2 key=c',
      '1.2s mergeRegion region=2 target=7',
      '1.6s restart process=store-3',
    ],
    5,
    ['workload=[]', THREE_STORES],
  ],
  'a source that missed its merge makes way for a snapshot of the target, which has split since': [
    'nemesis-tikv',
    [
      '0.5s kill process=store-3',
      '0.6s mergeRegion region=1 target=2',
      '0.9s splitRegion region=2 key=c',
      ...puts('1s', 'h'),
      '2s restart process=store-3',
    ],
    11,
    ['workload=[]', THREE_STORES, SHORT_LOGS],
  ],
  'a source that missed its merge makes way for a target that its store never had': [
    'nemesis-tikv',
    [
      '0.5s kill process=store-3',
      '0.6s splitRegion region=2 key=j',
      '0.8s mergeRegion region=1 target=7',
      '1.1s splitRegion region=7 key=c',
      ...puts('1.2s', 'k'),
      '2s restart process=store-3',
    ],
    11,
    ['workload=[]', THREE_STORES, SHORT_LOGS],
  ],
  'a former leader that applied ahead of its disk restarts, though a snapshot has displaced those entries': [
    'nemesis-tikv',
    [
      '0.5s fault id=disk fault=stall-disk process=store-1',
      '0.6s put key=a value=0',
      '0.7s transferLeader region=1 store=2',
      '0.8s fault id=cut fault=cut-link from=store-1 to=store-2',
      ...puts('1s', 'a'),
      '2.3s heal id=cut',
      '3s kill process=store-1',
      '3s heal id=disk',
      '3.1s restart process=store-1',
    ],
    8,
    ['workload=[]', SHORT_LOGS],
  ],
  'a leader that has given up a transfer gets no lease from a read index': [
    'nemesis-tikv',
    [
      '0.3s fault id=out fault=slow-link from=store-1 to=store-2 ways=one addUs=1250ms',
      '0.3s fault id=back fault=slow-link from=store-2 to=store-1 ways=one addUs=200ms',
      '0.3s transferLeader region=1 store=2',
      ...['out', 'back'].map((fault) => `3.5s heal id=${fault}`),
    ],
    8,
    [
      'stopWhenDrained=false',
      'workload=[{"kind":"mixed","id":"readers","threads":2,"keys":4,"thinkUs":20000,"readPercent":100,"endAtUs":3500000}]',
    ],
  ],
  'a scan whose turn comes as its leader steps down does not keep the thread': [
    'txn-bank',
    [
      '0.1s transferLeader region=3 store=1',
      '0.5s transferLeader region=2 store=1',
      '0.8s pauseChangefeed changefeed=cf-1',
      ...[2, 3].map((store) => `1.2s fault id=f${store} fault=cut-link from=store-1 to=store-${store}`),
      '1.2s resumeChangefeed changefeed=cf-1',
      '1.9s fault id=f1 fault=stall-lane process=store-1 lane=cdc',
      ...[1, 2, 3].map((fault) => `4s heal id=f${fault}`),
      ...[1, 2, 3].map((region) => `5.5s transferLeader region=${region} store=1`),
    ],
    9,
    ['config.cdc.scanConcurrency=1', 'workload[0].thinkUs=200ms', 'workload[0].threads=1'],
  ],
  'orders in three successive ticks of the owner do not move the checkpoint back': [
    'nemesis-tikv',
    [
      '2.1s splitSpans changefeed=cf-1 key=g',
      '2.3s pauseChangefeed changefeed=cf-1',
      '2.5s splitSpans changefeed=cf-1 key=t',
      '3s resumeChangefeed changefeed=cf-1',
    ],
    6,
    ['workload[0].endAtUs=3s', 'workload[1].endAtUs=1s'],
  ],
};

test.each(Object.entries(FOUND))('%s', (_, [story, script, seconds, set]) => {
  const engine = engineOf(
    storyVariantOf(
      story,
      script.map((line) => `at=${line}`),
      set,
    ),
    false,
  );
  engine.advance(seconds * US_PER_S);
  expect([engine.violations, engine.refusals, engine.unequalRegions]).toEqual([[], [], []]);
  expect(engine.atRest).toBe(true);
});

test.each([
  ['afterMinTs', []],
  ['beforeMinTs', ['resolved-ts-quorum']],
])(
  'late answers to CheckLeader vouch only for a timestamp from before the question: %s',
  (order, violated) => {
    const script = [
      'at=1s fault id=a fault=slow-link from=store-2 to=store-1 ways=one addUs=400ms',
      'at=1s fault id=b fault=slow-link from=store-3 to=store-1 ways=one addUs=400ms',
      'at=1.5s transferLeader region=1 store=2',
    ];
    const set = ['workload=[]', THREE_STORES, `config.cdc.checkLeader=${order}`];
    const run = new QueryableTestRun(storyVariantOf('nemesis-tikv', script, set), 4);
    expect(run.all('raft.transfer-started')).not.toEqual([]);
    expect(run.violated).toEqual(violated);
  },
);
