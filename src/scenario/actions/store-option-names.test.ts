import { expect, test } from 'vitest';
import { parseAction } from './parse-action.ts';

test.each([
  [
    'raftstore.raft-base-tick-interval',
    'TiKV cannot change raftstore.raft-base-tick-interval online; set config.raft.tickUs for the whole run',
  ],
  ['region-split-size', 'TiKV can change coprocessor.region-split-size online, but that is not simulated'],
  ['store-limit', 'store-limit is a PD setting; use pdConfig'],
  ['min-ts-interval', '(did you mean cdc.min-ts-interval?)'],
  ['cdc.min-ts-intervall', '(did you mean cdc.min-ts-interval?)'],
  [
    'rocksdb.max-background-jobs',
    'is not a setting that a simulated store can change online; there are cdc.',
  ],
])('storeConfig says why it does not take %s', (name, why) => {
  expect(parseAction(`storeConfig name=${name} value=1`)).toEqual({
    ok: false,
    error: expect.stringContaining(why) as string,
  });
});
