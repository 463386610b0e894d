import { expect, test } from 'vitest';
import { orThrow } from '../../model/arguments.ts';
import { aStoreDiesStory } from '../library/a-store-dies.ts';
import { parseTry } from './parse-try.ts';
import { realCommandOf } from './real-command.ts';

const { cluster } = aStoreDiesStory;
const PASTED = {
  ...aStoreDiesStory,
  cluster: {
    ...cluster,
    firstNewIds: { store: 14, region: 1 },
    stores: cluster.stores.map((each, i) => ({ ...each, realId: 11 + i })),
  },
};

test.each([
  ['evictLeader store=2', aStoreDiesStory, 'pd-ctl scheduler add evict-leader-scheduler 2'],
  ['evictLeader store=2 state=off', aStoreDiesStory, 'pd-ctl scheduler remove evict-leader-scheduler-2'],
  [
    'deleteStore store=12; kill process=store-11',
    PASTED,
    'pd-ctl store delete 12; kill -9 <pid of store-11>',
  ],
  [
    'deleteStore store=14; kill process=store-14',
    PASTED,
    'pd-ctl store delete <id>; kill -9 <pid of store-<id>>',
  ],
  [
    'pdConfig name=max-store-down-time value="90 s"',
    aStoreDiesStory,
    'pd-ctl config set max-store-down-time 90s',
  ],
  ['pdConfig name=max-store-down-time value="1s; touch x"', aStoreDiesStory, null],
  [`storeConfig name=cdc.min-ts-interval value="1s'; DROP"`, aStoreDiesStory, null],
  ['resignPd; loseDisk store=1', aStoreDiesStory, null],
])('%s', (text, scenario, expected) => {
  expect(realCommandOf(orThrow(parseTry(text, 0)).commands, scenario)).toBe(expected);
});
