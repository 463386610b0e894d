import { expect, test } from 'vitest';
import { US_PER_S } from '../../../model/time.ts';
import { variantOf } from '../../recovery/testing.ts';
import { engineOf } from '../../testing.ts';

/** What the nemesis has found, each made as small as possible: a story, its script, the seconds to play, and settings. */
const FOUND: Readonly<Record<string, readonly [string, readonly string[], number, readonly string[]]>> = {
  'a replica that missed a split and the merge into the new Region makes way for it': [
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
    variantOf(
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
