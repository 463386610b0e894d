import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { RAWKV_CASE_CONFIG, THREE_STORES } from './matrix.ts';
import { defineStory } from './story.ts';

/** The story in which a resolved ts is chosen after a write has got its timestamp, but before it is proposed. */
export const lockAfterTsStory = defineStory({
  id: 'h8-lock-after-ts',
  title: 'A memory lock blocks the resolved ts',
  shows:
    'The storage layer of store 1 stalls for a second, with writes that have timestamps but are not yet proposed. Their memory locks ' +
    'keep the resolved ts below them. Without R-LOCK-BEFORE-TS, the lock is taken too late, and without R-SECOND-TS, the write shares ' +
    'its lock’s timestamp. Either way, the write commits below a published resolved ts.',
  cluster: THREE_STORES,
  config: RAWKV_CASE_CONFIG,
  workload: [
    {
      kind: 'mixed',
      id: 'writers',
      threads: 4,
      keys: 24,
      startAtUs: 600 * US_PER_MS,
      endAtUs: 5 * US_PER_S,
      thinkUs: 40 * US_PER_MS,
      readPercent: 20,
      deletePercent: 0,
      valueBytes: 64,
    },
  ],
  commands: [
    {
      at: 3 * US_PER_S,
      do: 'fault',
      id: 'stall',
      fault: 'stall-lane',
      with: { process: 'store-1', lane: 'storage' },
    },
    { at: 4 * US_PER_S, do: 'heal', id: 'stall' },
  ],
  beats: [
    {
      id: 'calm',
      on: { at: 0 },
      caption:
        'A put takes a memory lock with one timestamp, then gets a second timestamp for its data. Only then is it proposed.',
    },
    {
      id: 'stalled',
      on: { kind: 'fault.began', nth: 1 },
      caption: 'The storage worker stalls. New writes have a timestamp, but are not in the log yet.',
    },
    {
      id: 'healed',
      on: { kind: 'fault.healed', nth: 1 },
      caption:
        'The writes proceed, a second after getting their timestamps. The resolved ts stayed at the oldest lock meanwhile.',
      tryNext: 'fault id=again fault=stall-lane process=store-1 lane=storage',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'Every write has been replicated. Now break it and watch again.',
    },
  ],
  untilUs: 12 * US_PER_S,
  stopWhenDrained: true,
  rate: 0.1,
});
