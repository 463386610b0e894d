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
  'rest.off': (name) => `${name} is off`,
  'rest.busy': (region) => `an operator is under way for Region ${region}`,
  'rest.schedule-limit': (setting, limit) => `as many operators as ${setting} allows are under way: ${limit}`,
  'rest.nothing-wrong': 'nothing is wrong',
  'rest.not-prepared': (heard, all) =>
    `PD began a moment ago and knows who leads ${heard} of ${regions(all)}: it waits for the others`,

  'rest.one-store': 'there are not two stores to choose from',
  'rest.leaders-even': (most, count, least, others, tolerance) =>
    `store ${most} leads ${regions(count)} and store ${least} ${others}: PD moves leaders above a difference of ${tolerance}`,
  'rest.sizes-even': (most, size, least, others, tolerance) =>
    `store ${most} holds ${size} MiB and store ${least} ${others} MiB: PD moves replicas above a difference of ${tolerance} MiB`,
  'rest.scores-even': (most, score, least, others) =>
    `store ${most} has a region score of ${score} and store ${least} of ${others}: too close to move replicas`,
  'rest.nothing-to-move': (from) => `no Region of store ${from} can move to a store with less`,
  'rest.no-hot-region': 'no Region is hot',
  'rest.hot-even': 'no transfer would bring the loads of two stores closer to each other',

  'rest.no-leader': (region) =>
    `PD has not heard from a leader of Region ${region}, and can change a Region only through its leader`,
  'rest.joint-state': (region) => `Region ${region} is in a joint state`,
  'rest.learner-behind': (region, store) => `the learner of Region ${region} on store ${store} is behind`,
  'rest.store-limit': (region, store) =>
    `Region ${region} waits for store ${store}, whose store limit is used up`,
  'rest.peer-not-down': (region, store) =>
    `store ${store} is Down, but the leader of Region ${region} has not reported its peer there as down (max-peer-down-duration)`,
  'rest.store-silent': (region, store) =>
    `Region ${region} waits for store ${store}, which is the best isolated, but disconnected`,
  'rest.spare-replica': (region, store) =>
    `Region ${region} keeps its extra replica on store ${store} while another is silent or behind`,
  'rest.cannot-lead': (region, store) =>
    `store ${store} should lead Region ${region}, but is disconnected or behind, or its leaders are being evicted`,
  'rest.no-store': (region) => `no store can take a replica of Region ${region}`,
  'rest.low-space': (region, store) => `Region ${region} needs store ${store}, which is low on space`,

  'rest.pd-started': (leftUs) =>
    `PD merges nothing for split-merge-interval after its start: ${formatDuration(leftUs)} left`,
  'rest.split-lately': (region, leftUs) =>
    `Region ${region} was split lately: split-merge-interval ends in ${formatDuration(leftUs)}`,
  'rest.too-large': (region, size, keys) =>
    `Region ${region} is no small one: ${size} MiB, ${keys === 1 ? 'one key' : `${keys} keys`}`,
  'rest.unhealthy': (region) => `a replica of Region ${region} is down or behind`,
  'rest.replicas': (region, replicas, wanted) =>
    `Region ${region} has ${replicas} of ${wanted} replicas that it should have`,
  'rest.rules-unmet': (region) => `Region ${region} does not meet its placement rules`,
  'rest.other-rules': (region) => `Region ${region} lies in another range of the placement rules`,
  'rest.learner': (region) => `Region ${region} has a learner, and the simulated PD merges only voters`,
  'rest.hot': (region) => `Region ${region} is hot`,
  'rest.no-neighbour': 'it has no neighbour',
  'rest.neighbour': (why) => `no neighbour can take it: ${why}`,
  'rest.other-table': (region) =>
    `Region ${region} begins in another table, and enable-cross-table-merge is off`,
  'rest.offline-peer': (region, store) =>
    `Region ${region} has a replica on store ${store}, which is leaving`,
  'rest.target-too-large': (region, size) => `Region ${region} is too large to merge into: ${size} MiB`,
  'rest.split-again': (region, size) =>
    `with Region ${region} it would have ${size} MiB, be split, and leave a part that is merged again`,

  'rest.no-leaders-left': (store) => `store ${store} leads nothing any more`,
  'rest.no-heir': (region) => `no other replica of Region ${region} can lead`,
  'rest.no-slow-store': 'no store is slow',
  'rest.several-slow-stores': 'more than one store is slow: PD evicts leaders only from a single one',
};
