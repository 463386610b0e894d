import { ms, staleTsCacheStory } from './timestamps-setup.ts';

/** The story of tikv#12573: a new leader takes a write before it has flushed its timestamp cache. */
export const flushTooLateStory = staleTsCacheStory({
  id: 'h2-flush-too-late',
  title: 'A write slips in before the flush',
  shows:
    'Store 2 has become leader of Region 1, and has requested new timestamps from PD over a slow link. It must reject writes until ' +
    'they arrive (R-SYNC-GATE). Without that rule, or with config.causalTs.flushOn=leader, a write in between gets a timestamp from ' +
    'the old cache.',
  then: [
    {
      at: ms(3_050),
      do: 'fault',
      id: 'slow',
      fault: 'slow-link',
      with: { from: 'store-2', to: 'pd-1', addUs: 300_000 },
    },
    { at: ms(3_100), do: 'transferLeader', region: 1, store: 2 },
    { at: ms(3_200), do: 'put', key: 'a', value: 'v2' },
    { at: ms(3_900), do: 'heal', id: 'slow' },
    { at: ms(4_500), do: 'get', key: 'a' },
  ],
  beats: [
    {
      id: 'beat-3',
      on: { kind: 'raw.refused', nth: 1, process: 'store-2' },
      caption:
        'Store 2 is the leader, but its TSO cache is stale, so it returns MaxTimestampNotSynced. The client retries.',
    },
    {
      id: 'beat-4',
      on: { kind: 'ts.synced', nth: 3 },
      caption: 'The fresh timestamps have arrived, and store 2 accepts writes.',
    },
  ],
});
