import { expect, test } from 'vitest';
import type { StoreId } from '../../model/ids.ts';
import type { Region } from '../../model/region.ts';
import type { Survivor } from './recovery-plan.ts';
import { planOf } from './recovery-plan.ts';

/** Five voters, of which 3, 4 and 5 are lost, and two learners. */
const REGION: Region = {
  id: 1,
  startKey: '',
  endKey: '',
  epoch: { confVer: 1, version: 1 },
  peers: ([1, 2, 3, 4, 5, 6, 7] as const).map((id) => ({
    id,
    storeId: id,
    role: id <= 5 ? 'voter' : 'learner',
  })),
};

function survivor(store: StoreId, own: Partial<Survivor> = {}): Survivor {
  return {
    store,
    peer: store,
    region: REGION,
    term: 6,
    last: 10,
    commit: 8,
    commitsMerge: false,
    leads: false,
    forced: false,
    onTiFlash: store === 7,
    ...own,
  };
}

test.each([
  ['the higher term', survivor(1, { term: 7 }), survivor(2, { last: 11 })],
  ['the longer log', survivor(6, { last: 11 }), survivor(2, { commit: 9 })],
  ['the higher commit index', survivor(6, { commit: 9 }), survivor(2)],
  ['TiKV before TiFlash', survivor(6), survivor(7)],
  ['a voter before a learner', survivor(1), survivor(6)],
])('%s leads, in whichever order they report', (_, best, other) => {
  const plan = { stage: 'force', leaders: [{ store: best.store }] };
  expect(planOf([best, other], [3, 4, 5])).toMatchObject(plan);
  expect(planOf([other, best], [3, 4, 5])).toMatchObject(plan);
});
