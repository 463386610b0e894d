import type { RegionId, StoreId } from '../ids.ts';
import type { TranslationsFor } from '../words/statement.ts';
import { declareAction, optional, param } from './declaration.ts';

/** Actions that ask PD to change a Region. */

const REFERENCE_SOURCE = 'pd: tools/pd-ctl/pdctl/command';

const REGION = param('region', 'the Region');

export const REGION_ACTIONS = {
  splitRegion: declareAction({
    words: 'Split a Region in two, at a key or in the middle of its data.',
    params: {
      region: REGION,
      key: optional(param('key', 'first key of the right half; the middle when omitted')),
    },
    says: ({ region, key }) =>
      key === undefined ? ['do.split-region-in-the-middle', region] : ['do.split-region', region, key],
    example: 'splitRegion region=3 key=g',
    source: REFERENCE_SOURCE,
  }),
  mergeRegion: declareAction({
    words: 'Merge a Region into its neighbor.',
    params: {
      region: REGION,
      target: optional(param('region', 'the adjacent Region that absorbs it; the next Region when omitted')),
    },
    says: ({ region, target }) =>
      target === undefined ? ['do.merge-region-into-neighbour', region] : ['do.merge-region', region, target],
    example: 'mergeRegion region=3 target=4',
    source: REFERENCE_SOURCE,
  }),
  transferLeader: declareAction({
    words: 'Transfer the leadership of a Region to its peer on another store.',
    params: { region: REGION, store: param('store', 'the store of the new leader') },
    says: ({ region, store }) => ['do.transfer-leader', region, store],
    example: 'transferLeader region=3 store=2',
    source: REFERENCE_SOURCE,
  }),
  addPeer: declareAction({
    words:
      'Add a replica to a Region. It starts as a learner and is promoted to voter once it has caught up.',
    params: { region: REGION, store: param('store', 'the destination store') },
    says: ({ region, store }) => ['do.add-replica', region, store],
    example: 'addPeer region=3 store=4',
    source: REFERENCE_SOURCE,
  }),
  removePeer: declareAction({
    words: 'Remove a replica of a Region from a store.',
    params: { region: REGION, store: param('store', 'the store that has the replica') },
    says: ({ region, store }) => ['do.remove-replica', region, store],
    example: 'removePeer region=3 store=2',
    source: REFERENCE_SOURCE,
  }),
  movePeer: declareAction({
    words: 'Move a replica of a Region to another store, through joint consensus.',
    params: {
      region: REGION,
      from: param('store', 'the store that has the replica'),
      to: param('store', 'the destination store'),
    },
    says: ({ region, from, to }) => ['do.move-replica', region, from, to],
    example: 'movePeer region=3 from=2 to=4',
    source: REFERENCE_SOURCE,
  }),
};

export type RegionActionSentences = {
  'do.split-region-in-the-middle': [region: RegionId];
  'do.split-region': [region: RegionId, key: string];
  'do.merge-region-into-neighbour': [region: RegionId];
  'do.merge-region': [region: RegionId, target: RegionId];
  'do.transfer-leader': [region: RegionId, store: StoreId];
  'do.add-replica': [region: RegionId, store: StoreId];
  'do.remove-replica': [region: RegionId, store: StoreId];
  'do.move-replica': [region: RegionId, from: StoreId, to: StoreId];
};

export const regionActionWords: TranslationsFor<RegionActionSentences> = {
  'do.split-region-in-the-middle': (region) => (n) => `split ${n.region(region)} in the middle of its data`,
  'do.split-region': (region, key) => (n) => `split ${n.region(region)} at ${JSON.stringify(key)}`,
  'do.merge-region-into-neighbour': (region) => (n) => `merge ${n.region(region)} into its neighbor`,
  'do.merge-region': (region, target) => (n) => `merge ${n.region(region)} into ${n.region(target)}`,
  'do.transfer-leader': (region, store) => (n) =>
    `transfer the leader of ${n.region(region)} to ${n.store(store)}`,
  'do.add-replica': (region, store) => (n) => `add a replica of ${n.region(region)} on ${n.store(store)}`,
  'do.remove-replica': (region, store) => (n) =>
    `remove the replica of ${n.region(region)} from ${n.store(store)}`,
  'do.move-replica': (region, from, to) => (n) =>
    `move the replica of ${n.region(region)} from ${n.store(from)} to ${n.store(to)}`,
};
