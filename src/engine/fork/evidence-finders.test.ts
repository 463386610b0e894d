import { describe, expect, test } from 'vitest';
import { parseTestTrace } from '../../model/fork-testing.ts';
import type { Ts } from '../../model/ts.ts';
import {
  collectedTombstoneFinder,
  invertedTsWritesFinder,
  newEventsFinder,
  violatingWriteFinder,
  findOutOfOrderDdl,
  prematureResolvedTsFinder,
  type EvidenceFinder,
} from './evidence-finders.ts';
import { recordTimesMs } from './testing.ts';

const found = (finder: EvidenceFinder, trace: string) => recordTimesMs(finder(parseTestTrace(trace).records));

describe('a write that hides later ones', () => {
  /** The writes come at 1 ms, 2 ms and so on. */
  const writes = (...tss: number[]) =>
    tss.map((ts, i) => `${i + 1} store-1 raw.proposed cluster=upstream key=a ts=${ts}`).join('\n');

  test('is the one with the highest timestamp, shown with the last write that it hides', () => {
    expect(found(invertedTsWritesFinder('a'), writes(10, 50, 20, 30, 60))).toEqual([2, 4]);
  });

  test('is shown with as many hidden writes as were asked for, and only those after it', () => {
    expect(found(invertedTsWritesFinder('a', 2), writes(10, 50, 20, 30, 40, 60))).toEqual([2, 4, 5]);
    expect(found(invertedTsWritesFinder('a', 3), writes(10, 50, 20))).toEqual([2, 3]);
  });

  test('gives way to the last two writes if the timestamps only rise', () => {
    expect(found(invertedTsWritesFinder('a'), writes(10, 20, 30))).toEqual([2, 3]);
    expect(found(invertedTsWritesFinder('a'), '')).toEqual([]);
  });
});

test('a violation names a write by both its key and its timestamp', () => {
  const trace = `
    1 store-1 raw.proposed key=a ts=40
    2 store-1 raw.proposed key=a ts=50
    3 store-1 raw.proposed key=b ts=40`;
  expect(found(violatingWriteFinder(['any', 'a', 40]), trace)).toEqual([1]);
});

test('a broken promise is the last resolved ts of the Region that covered a write before it was proposed', () => {
  const trace = `
    1 store-1 cdc.resolved regions=[1] ts=40
    2 store-1 cdc.resolved regions=[1] ts=39
    3 store-1 cdc.resolved regions=[2] ts=60
    4 store-2 raw.proposed region=1 key=a ts=40
    5 store-1 cdc.resolved regions=[1] ts=70
    6 store-2 raw.proposed region=1 key=b ts=40
    7 store-2 raw.proposed region=1 key=a ts=80`;
  expect(found(prematureResolvedTsFinder('a', 40 as Ts), trace)).toEqual([1]);
});

describe('a version is lost to garbage collection', () => {
  const trace = (value: string) => `
    1 store-1 raw.proposed cluster=upstream store=1 key=a ts=50 value=${value}
    2 store-1 raw.proposed cluster=upstream store=1 key=b ts=55 value=x
    3 r-store-1 raw.proposed cluster=recovery store=1 key=a ts=55 value=x
    4 store-1 gc.collected store=1 safePoint=49
    5 store-2 gc.collected store=2 safePoint=50
    6 store-1 gc.collected store=1 safePoint=50
    7 store-1 gc.collected store=1 safePoint=60`;

  test('by the first collection on that store that passes a later delete', () => {
    expect(found(collectedTombstoneFinder('a', 40 as Ts), trace('null'))).toEqual([1, 6]);
  });

  test('not by a later put, nor by its own delete', () => {
    expect(found(collectedTombstoneFinder('a', 40 as Ts), trace('x'))).toEqual([]);
    expect(found(collectedTombstoneFinder('a', 50 as Ts), trace('null'))).toEqual([]);
  });
});

test('schema changes that commit in the order of their versions overtake nothing', () => {
  const jobs = (...versions: number[]) =>
    versions.map((version, i) => `${i + 1} tidb-1 ddl.done ts=${i + 1} version=${version}`).join('\n');
  expect(found(findOutOfOrderDdl, jobs(1, 2, 3))).toEqual([]);
  expect(found(findOutOfOrderDdl, jobs(1, 3, 4, 2))).toEqual([2, 4]);
});

test('of the events that a check reads, the last three without a log line are its evidence', () => {
  const { records } = parseTestTrace(`
    10 pd-1 pd.network-slow store=1
    20 pd-1 pd.network-slow store=2
    30 pd-1 pd.network-slow store=3
    40 store-1 pd.network-score store=1
    50 pd-1 pd.network-slow store=4
    60 pd-1 pd.elected pd=pd-1`);
  expect(recordTimesMs(newEventsFinder(['pd.network-slow', 'pd.elected'])(records))).toEqual([20, 30, 50]);
});
