import { CDC_CLUSTER } from './cdc-cluster.ts';
import { ms, timestampStory } from './timestamps-setup.ts';

/** The second story of tikv#13520: a write is stamped in one term, and proposed in a later one. */
export const stampedThenDeposedStory = timestampStory({
  id: 'h4b-stamped-then-deposed',
  title: 'Timestamped in one term, proposed in another',
  shows:
    'A write gets its timestamp on store 1, then stalls before it is proposed. Leadership moves to store 2, which publishes a resolved ' +
    'ts, and then moves back. The old write must be rejected (R-TERM-CHECK). Clients would not notice if it succeeded, but it would ' +
    'commit below the resolved ts.',
  cluster: CDC_CLUSTER,
  untilUs: ms(7_000),
  commands: [
    {
      at: ms(3_000),
      do: 'fault',
      id: 'busy',
      fault: 'stall-lane',
      with: { process: 'store-1', lane: 'storage', region: 1 },
    },
    { at: ms(3_050), do: 'put', key: 'a', value: 'v1', store: 1 },
    { at: ms(3_100), do: 'transferLeader', region: 1, store: 2 },
    { at: ms(3_400), do: 'put', key: 'a', value: 'v2', store: 2 },
    { at: ms(5_000), do: 'transferLeader', region: 1, store: 1 },
    { at: ms(5_500), do: 'heal', id: 'busy' },
  ],
  beats: [
    { id: 'beat-1', on: { at: 0 }, caption: 'Three stores, and a capture that subscribes to both Regions.' },
    {
      id: 'beat-2',
      on: { kind: 'command.applied', nth: 2 },
      caption:
        'Store 1 assigns a timestamp to a write to key a, which then waits for the busy storage worker.',
    },
    {
      id: 'beat-3',
      on: { kind: 'raft.transfer-started', nth: 1, region: 1 },
      caption: 'Store 2 becomes leader. Once it publishes a resolved ts, no older write may follow.',
    },
    {
      id: 'beat-4',
      on: { kind: 'ts.synced', nth: 5 },
      caption: 'Store 1 is the leader again, two terms later. The old write is still waiting.',
    },
    {
      id: 'rejected',
      on: { kind: 'raw.refused', nth: 1 },
      caption: 'The old write resumes. The term has changed, so store 1 rejects it with StaleCommand.',
    },
  ],
});
