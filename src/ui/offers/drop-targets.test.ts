import { describe, expect, it } from 'vitest';
import { formatAction } from '../../scenario/actions/index.ts';
import { testFrame } from '../base/testing.ts';
import { dropTargetsFor } from './drop-targets.ts';

const frame = testFrame();
/** A frame in which Region 2, led by store 2, has no replica on store 3. */
const without = {
  ...frame,
  regions: frame.regions.map((row) => (row.id === 2 ? { ...row, stores: [1, 2] as const } : row)),
};

describe('dropTargetsFor', () => {
  it('lets a leader hand leadership to each store with a replica', () => {
    expect(
      dropTargetsFor(frame, 'peer:2@2').map((drop) => [
        drop.store,
        drop.offers.map((o) => formatAction(o.action)),
      ]),
    ).toEqual([
      [1, ['transferLeader region=2 store=1']],
      [3, ['transferLeader region=2 store=3']],
    ]);
  });

  it('lets a follower go only where there is no replica', () => {
    expect(dropTargetsFor(without, 'peer:2@1')).toEqual([
      {
        store: 2,
        offers: [],
        impossible: 'this store already has a replica, so you can only transfer the leader to it',
      },
      expect.objectContaining({ store: 3, impossible: '' }),
    ]);
  });

  it('offers to move or to add where a store has none, moving first', () => {
    expect(dropTargetsFor(without, 'peer:2@2')[1]?.offers.map((offer) => formatAction(offer.action))).toEqual(
      ['movePeer region=2 from=2 to=3', 'addPeer region=2 store=3'],
    );
  });

  it('has no drops for what is not a replica', () => {
    expect(dropTargetsFor(frame, 'store:1')).toEqual([]);
  });
});
