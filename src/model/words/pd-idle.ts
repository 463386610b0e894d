import type { RegionId, StoreId } from '../ids.ts';
import { formatDuration } from '../time.ts';
import type { StatementOf, TranslationsFor } from './statement.ts';

/** Messages for why a PD scheduler or checker does nothing. Sizes are in MiB, as PD counts them: an empty Region has 1. */
export type PdIdleSentences = {
  'rest.off': [name: string];
  'rest.busy': [region: RegionId];
  'rest.schedule-limit': [setting: string, limit: number];
  'rest.nothing-wrong': [];
  'rest.not-prepared': [heard: number, regions: number];

  // Reasons why PD balances nothing.
  'rest.one-store': [];
  'rest.leaders-even': [most: StoreId, count: number, least: StoreId, others: number, tolerance: number];
  'rest.sizes-even': [most: StoreId, size: number, least: StoreId, others: number, tolerance: number];
  'rest.scores-even': [most: StoreId, score: number, least: StoreId, others: number];
  'rest.nothing-to-move': [from: StoreId];
  'rest.no-hot-region': [];
  'rest.hot-even': [];

  // Reasons why PD changes no replicas.
  'rest.no-leader': [region: RegionId];
  'rest.joint-state': [region: RegionId];
  'rest.learner-behind': [region: RegionId, store: StoreId];
  'rest.store-limit': [region: RegionId, store: StoreId];
  'rest.peer-not-down': [region: RegionId, store: StoreId];
  'rest.store-silent': [region: RegionId, store: StoreId];
  'rest.spare-replica': [region: RegionId, store: StoreId];
  'rest.cannot-lead': [region: RegionId, store: StoreId];
  'rest.no-store': [region: RegionId];
  'rest.low-space': [region: RegionId, store: StoreId];

  // Reasons why PD merges no Regions.
  'rest.pd-started': [leftUs: number];
  'rest.split-lately': [region: RegionId, leftUs: number];
  'rest.too-large': [region: RegionId, size: number, keys: number];
  'rest.unhealthy': [region: RegionId];
  'rest.replicas': [region: RegionId, replicas: number, wanted: number];
  'rest.rules-unmet': [region: RegionId];
  'rest.other-rules': [region: RegionId];
  'rest.learner': [region: RegionId];
  'rest.hot': [region: RegionId];
  'rest.no-neighbour': [];
  'rest.neighbour': [why: PdIdleReason];
  'rest.other-table': [region: RegionId];
  'rest.offline-peer': [region: RegionId, store: StoreId];
  'rest.target-too-large': [region: RegionId, size: number];
  'rest.split-again': [region: RegionId, size: number];

  // Reasons for not evicting leaders from a store.
  'rest.no-leaders-left': [store: StoreId];
  'rest.no-heir': [region: RegionId];
  'rest.no-slow-store': [];
  'rest.several-slow-stores': [];
};

export type PdIdleReason = StatementOf<Omit<PdIdleSentences, 'rest.neighbour'>> | NeighbourRests;
type NeighbourRests = readonly ['rest.neighbour', StatementOf<Omit<PdIdleSentences, 'rest.neighbour'>>];

const regions = (count: number): string => (count === 1 ? 'one Region' : `${count} Regions`);

export const pdIdleWords: TranslationsFor<PdIdleSentences> = {
  'rest.off': (name) => `${name} is disabled`,
  'rest.busy': (region) => `an operator is in progress for Region ${region}`,
  'rest.schedule-limit': (setting, limit) => `${setting} (${limit}) has been reached`,
  'rest.nothing-wrong': 'nothing needs repair',
  'rest.not-prepared': (heard, all) =>
    `PD has just started and knows the leaders of ${heard} of ${regions(all)}: it is waiting for the rest`,

  'rest.one-store': 'fewer than two stores are eligible',
  'rest.leaders-even': (most, count, least, others, tolerance) =>
    `store ${most} is the leader of ${regions(count)} and store ${least} of ${others}: PD moves leaders only if the difference exceeds ${tolerance}`,
  'rest.sizes-even': (most, size, least, others, tolerance) =>
    `store ${most} has ${size} MiB and store ${least} ${others} MiB: PD moves replicas only if the difference exceeds ${tolerance} MiB`,
  'rest.scores-even': (most, score, least, others) =>
    `store ${most} has a Region score of ${score} and store ${least} of ${others}: too close to move replicas`,
  'rest.nothing-to-move': (from) => `no Region on store ${from} can move to a store with a lower score`,
  'rest.no-hot-region': 'no Region is hot',
  'rest.hot-even': 'no transfer would reduce the load imbalance between stores',

  'rest.no-leader': (region) =>
    `PD has not heard from a leader of Region ${region}, and can change a Region only through its leader`,
  'rest.joint-state': (region) => `Region ${region} is in a joint state`,
  'rest.learner-behind': (region, store) => `the learner of Region ${region} on store ${store} is behind`,
  'rest.store-limit': (region, store) =>
    `Region ${region} is waiting for store ${store}, whose store limit is exhausted`,
  'rest.peer-not-down': (region, store) =>
    `store ${store} is Down, but the leader of Region ${region} has not reported its peer there as down (max-peer-down-duration)`,
  'rest.store-silent': (region, store) =>
    `Region ${region} is waiting for store ${store}, which offers the best isolation but is Disconnected`,
  'rest.spare-replica': (region, store) =>
    `Region ${region} keeps its extra replica on store ${store} while another is unresponsive or behind`,
  'rest.cannot-lead': (region, store) =>
    `store ${store} should be the leader of Region ${region}, but is disconnected or behind, or its leaders are being evicted`,
  'rest.no-store': (region) => `no store can take a replica of Region ${region}`,
  'rest.low-space': (region, store) => `Region ${region} needs store ${store}, which is low on space`,

  'rest.pd-started': (leftUs) =>
    `PD does not merge Regions for split-merge-interval after it starts: ${formatDuration(leftUs)} left`,
  'rest.split-lately': (region, leftUs) =>
    `Region ${region} was split recently: split-merge-interval ends in ${formatDuration(leftUs)}`,
  'rest.too-large': (region, size, keys) =>
    `Region ${region} is too large to merge: ${size} MiB, ${keys === 1 ? 'one key' : `${keys} keys`}`,
  'rest.unhealthy': (region) => `a replica of Region ${region} is down or behind`,
  'rest.replicas': (region, replicas, wanted) =>
    `Region ${region} has ${replicas} of the ${wanted} required replicas`,
  'rest.rules-unmet': (region) => `Region ${region} does not meet its placement rules`,
  'rest.other-rules': (region) => `Region ${region} is under different placement rules`,
  'rest.learner': (region) => `Region ${region} has a learner, and the simulated PD merges only voters`,
  'rest.hot': (region) => `Region ${region} is hot`,
  'rest.no-neighbour': 'it has no neighbor',
  'rest.neighbour': (why) => `no neighbor can absorb it: ${why}`,
  'rest.other-table': (region) =>
    `Region ${region} starts in another table, and enable-cross-table-merge is disabled`,
  'rest.offline-peer': (region, store) =>
    `Region ${region} has a replica on store ${store}, which is being removed`,
  'rest.target-too-large': (region, size) => `Region ${region} is too large to merge into: ${size} MiB`,
  'rest.split-again': (region, size) =>
    `merged with Region ${region} it would reach ${size} MiB, so it would be split and then merged again`,

  'rest.no-leaders-left': (store) => `store ${store} has no leaders left`,
  'rest.no-heir': (region) => `no other replica of Region ${region} can become leader`,
  'rest.no-slow-store': 'no store is slow',
  'rest.several-slow-stores':
    'more than one store is slow: PD evicts leaders only when a single store is slow',
};
