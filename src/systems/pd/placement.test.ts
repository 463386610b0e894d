import { describe, expect, it } from 'vitest';
import type { StoreId } from '../../model/ids.ts';
import type { Region } from '../../model/region.ts';
import type { PeerChanges } from './placement.ts';
import { planChanges } from './placement.ts';

/** As PD's own builder does it (pd: pkg/schedule/operator/builder_test.go). */

function region(...stores: StoreId[]): Region {
  const peers = stores.map((store) => ({ id: store * 10, storeId: store, role: 'voter' as const }));
  return { id: 1, startKey: '', endKey: '', epoch: { confVer: 1, version: 1 }, peers };
}

function steps(of: Region, leader: StoreId, changes: PeerChanges, barred: readonly number[] = []): string[] {
  const plan = planChanges(of, leader, changes, [101, 102], (store) => !barred.includes(store));
  if (plan === null) return ['none'];
  return plan.map((step) => {
    if (step.type === 'change-peer') return `${step.change} ${step.store}`;
    if (step.type === 'transfer-leader') return `transfer to ${step.toStore}`;
    if (step.type !== 'enter-joint') return step.type;
    const names = (peers: readonly { store: StoreId }[]): string => peers.map(({ store }) => store).join(' ');
    return `enter +${names(step.promote)} -${names(step.demote)}`;
  });
}

describe('the steps of an operator', () => {
  it('add a voter as a learner first', () => {
    expect(steps(region(1, 2, 3), 1, { added: [4], removed: [] })).toEqual(['add-learner 4', 'promote 4']);
  });

  it('remove one voter of several at once, and lead it no more before', () => {
    expect(steps(region(1, 2, 3), 1, { added: [], removed: [3] })).toEqual(['remove 3']);
    expect(steps(region(1, 2, 3), 1, { added: [], removed: [1] })).toEqual(['transfer to 2', 'remove 1']);
  });

  it('demote one of two voters before it goes', () => {
    expect(steps(region(1, 2), 1, { added: [], removed: [2] })).toEqual(['enter + -2', 'remove 2']);
  });

  it('move a follower through a joint state', () => {
    expect(steps(region(1, 2, 3), 1, { added: [4], removed: [3] })).toEqual([
      ...['add-learner 4', 'enter +4 -3', 'leave-joint', 'remove 3'],
    ]);
  });

  it('hand the leader over to an old voter before its replica moves', () => {
    expect(steps(region(1, 2, 3), 1, { added: [4], removed: [1] })).toEqual([
      ...['add-learner 4', 'transfer to 2', 'enter +4 -1', 'leave-joint', 'remove 1'],
    ]);
    expect(steps(region(1, 2, 3), 1, { added: [4], removed: [1] }, [2])[1]).toBe('transfer to 3');
  });

  it('let the newcomer lead within the joint state where nobody else can', () => {
    expect(steps(region(1), 1, { added: [4], removed: [1] })).toEqual([
      ...['add-learner 4', 'enter +4 -1', 'transfer to 4', 'leave-joint', 'remove 1'],
    ]);
  });

  it('are none where nobody could lead', () => {
    expect(steps(region(1, 2), 1, { added: [], removed: [1] }, [2])).toEqual(['none']);
  });

  it('move several replicas in one joint state', () => {
    expect(steps(region(1, 2, 3), 1, { added: [4, 5], removed: [2, 3] })).toEqual([
      ...['add-learner 4', 'add-learner 5', 'enter +4 5 -2 3', 'leave-joint', 'remove 2', 'remove 3'],
    ]);
  });
});
