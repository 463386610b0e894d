import type { SystemConfig } from '../../model/config.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { ChangefeedSpec, RegionChurnSpec, ClusterSpec, WorkloadSpec } from '../document/document.ts';
import type { Story, StoryDefinition } from './story.ts';
import { FOUR_ZONES, defineStory, STORY_CONFIG } from './story.ts';

/**
 * The parts that the RawKV CDC test cases (the correctness matrix) share. All have the same workload: N threads, each with M keys of its
 * own; every key is put with v, then with v + 1. In the end all N × M keys must read v + 1 in both clusters. The defaults are small enough
 * to watch; `--set workload.threads=400 --set workload.keys=1000` gives the full size.
 */

/** When the RawKV CDC test cases send their first put. */
const LOAD_STARTS_US = 600 * US_PER_MS;

export type CounterWorkloadSpec = Extract<WorkloadSpec, { kind: 'counter' }>;

export const RAWKV_CASE_WORKLOAD: CounterWorkloadSpec = {
  kind: 'counter',
  id: 'counter',
  threads: 8,
  keys: 12,
  // By this time the owner is elected, and a changefeed that exists from the start is running.
  startAtUs: LOAD_STARTS_US,
  thinkUs: 20 * US_PER_MS,
  pauseBetweenUs: 0,
  readBack: true,
  valueBytes: 64,
};

/** Settings with both clusters in one city, as on a test bed: less than 3 ms round trip. */
export const RAWKV_CASE_CONFIG: SystemConfig = {
  ...STORY_CONFIG,
  net: { ...STORY_CONFIG.net, crossClusterUs: 1 * US_PER_MS },
};

export const RAWKV_CASE_CHANGEFEED: ChangefeedSpec = {
  id: 'cf-1',
  atUs: 0,
  startKey: '',
  endKey: '',
  spans: 1,
};

/**
 * The cluster of the RawKV CDC test cases 1 and 2: one PD, one store, one capture, and a downstream cluster of one PD and one store (T1,
 * T2).
 */
export const SINGLE_STORE: Partial<ClusterSpec> = {
  azs: [
    { id: 'az-1', name: 'AZ 1' },
    { id: 'dr', name: 'Recovery site' },
  ],
  stores: [{ az: 'az-1' }],
  replicas: 1,
  captures: [{ az: 'az-1' }],
  recovery: { stores: 1, replicas: 1, az: 'dr' },
  changefeeds: [RAWKV_CASE_CHANGEFEED],
};

/** The cluster of the RawKV CDC test case 3: one PD, three stores, one capture (T3). */
export const THREE_STORES: Partial<ClusterSpec> = {
  azs: FOUR_ZONES,
  captures: [{ az: 'az-1' }],
  recovery: { stores: 1, replicas: 1, az: 'dr' },
  changefeeds: [RAWKV_CASE_CHANGEFEED],
};

/** Split keys for eight initial Regions, so that merges and leader transfers are possible from the start. */
export const EIGHT_REGION_SPLIT_KEYS: readonly string[] = ['d', 'g', 'j', 'm', 'p', 's', 'v'];

/** A number of repeated splits, merges or transfers that outlasts any workload. The engine stops repeating when the workloads have finished. */
const CHURN_UNTIL_DONE = 10_000;

/** Repeats an operation from shortly after the first writes until the workload has finished, whatever its size. */
export function churnUntilWorkloadEnds(
  kind: RegionChurnSpec['do'],
  everyUs: number,
  afterUs: number,
): RegionChurnSpec {
  return { do: kind, startAtUs: LOAD_STARTS_US + afterUs, everyUs, count: CHURN_UNTIL_DONE };
}

export function rawkvTestCaseStory(
  definition: Pick<StoryDefinition, 'id' | 'title' | 'shows' | 'cluster'> & Partial<StoryDefinition>,
): Story {
  return defineStory({
    seed: 1,
    config: RAWKV_CASE_CONFIG,
    workload: [RAWKV_CASE_WORKLOAD],
    // At full size a test case takes under two minutes of simulated time; the rest is room to recover from the repeated splits, merges or
    // transfers.
    untilUs: 1_200 * US_PER_S,
    stopWhenDrained: true,
    rate: 0.1,
    ...definition,
  });
}
