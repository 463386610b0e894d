import type { ScenarioCommand } from '../document/document.ts';
import { ms, staleTsCacheStory } from './timestamps-setup.ts';

/** Twelve writes of the key `a`, one every 10 ms from 3.11 s on. */
const WRITE_BURST = Array.from({ length: 12 }, (_, i): ScenarioCommand => ({
  at: ms(3_110 + 10 * i),
  do: 'put',
  key: 'a',
  value: `v${i + 3}`,
}));

export const clearAfterInsertStory = staleTsCacheStory({
  id: 'h12-clear-after-insert',
  title: 'A flush must replace the cache atomically',
  shows:
    'Store 2 flushes its TSO cache. A buggy flush could insert the new batch first and discard the old ones later, so writes in ' +
    'between would get old timestamps. Discarding and inserting must be atomic (R-CLEAR-INSERT-ATOMIC).',
  then: [
    { at: ms(3_100), do: 'transferLeader', region: 1, store: 2 },
    ...WRITE_BURST,
    { at: ms(3_500), do: 'get', key: 'a' },
  ],
  beats: [
    {
      id: 'beat-3',
      on: { kind: 'ts.synced', nth: 3 },
      caption: 'Store 2 has replaced its whole cache in one step, so every write gets a fresh timestamp.',
    },
  ],
});
