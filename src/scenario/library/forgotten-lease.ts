import { atSeconds, scriptedStory } from './scripted-story.ts';

/** The story of tikv#15035: a restarted store's vote breaks its leader's lease. */
export const forgottenLeaseStory = scriptedStory({
  id: 'forgotten-lease',
  title: 'A restarted store forgets a lease',
  shows:
    'While the leader’s lease is valid, its followers do not elect another leader. Store 3 restarts and recovers its term and vote, ' +
    'but not the lease. If it voted immediately, store 2 could become leader and accept writes while store 1 is still serving reads. ' +
    'So a restarted store does not vote for one election timeout.',
  seed: 3,
  cluster: { splitKeys: [] },
  workload: [],
  commands: [
    { at: atSeconds(1.5), do: 'put', key: 'a', value: 'old' },
    {
      at: atSeconds(2),
      do: 'fault',
      id: 'from-2',
      fault: 'cut-link',
      with: { from: 'store-1', to: 'store-2' },
    },
    // Store 3 is killed just after store 1 has renewed its lease.
    { at: atSeconds(5.1), do: 'kill', process: 'store-3' },
    {
      at: atSeconds(5.1),
      do: 'fault',
      id: 'from-3',
      fault: 'cut-link',
      with: { from: 'store-1', to: 'store-3' },
    },
    { at: atSeconds(5.12), do: 'restart', process: 'store-3' },
    { at: atSeconds(5.8), do: 'put', key: 'a', value: 'new', store: 2 },
    { at: atSeconds(5.85), do: 'get', key: 'a', store: 1 },
  ],
  untilUs: atSeconds(8),
  beats: [
    { id: 'start', on: { at: 0 }, caption: 'Store 1 is the leader for key a.' },
    {
      id: 'asks',
      on: { at: atSeconds(3.5) },
      caption:
        'Store 2 cannot reach store 1, and requests store 3’s vote. Store 3 is still hearing from the leader, so it rejects the request.',
    },
    {
      id: 'back',
      on: { kind: 'process.started', nth: 2, process: 'store-3' },
      caption:
        'Store 3 has restarted and cannot reach store 1 either. The leader’s lease may still be valid, so store 3 does not vote yet.',
    },
    {
      id: 'elected',
      on: { at: atSeconds(6.5) },
      caption: 'One election timeout later the lease has expired, and a new leader is elected.',
    },
  ],
});
