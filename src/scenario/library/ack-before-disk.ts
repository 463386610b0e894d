import { atSeconds, scriptedStory } from './scripted-story.ts';

/** The story of the Raft paper's figure 2 rule that a peer must persist its state before it answers. */
export const ackBeforeDiskStory = scriptedStory({
  id: 'ack-before-disk',
  title: 'Two disks stall, then the power fails',
  shows:
    'The disks of stores 2 and 3 stall, so those stores stop acknowledging entries and nothing commits. Then all three stores lose ' +
    'power, and store 1 restarts last. Without R-ACK-AFTER-PERSIST, the followers acknowledge entries that they never persisted, store ' +
    '1 reports success to its clients, and the next leader is missing those writes.',
  commands: [
    { at: atSeconds(3), do: 'fault', id: 'disk-2', fault: 'stall-disk', with: { process: 'store-2' } },
    { at: atSeconds(3), do: 'fault', id: 'disk-3', fault: 'stall-disk', with: { process: 'store-3' } },
    { at: atSeconds(3.4), do: 'kill', process: 'store-2' },
    { at: atSeconds(3.4), do: 'kill', process: 'store-3' },
    { at: atSeconds(3.4), do: 'kill', process: 'store-1' },
    { at: atSeconds(3.5), do: 'heal', id: 'disk-2' },
    { at: atSeconds(3.5), do: 'heal', id: 'disk-3' },
    { at: atSeconds(3.6), do: 'restart', process: 'store-2' },
    { at: atSeconds(3.6), do: 'restart', process: 'store-3' },
    { at: atSeconds(7), do: 'restart', process: 'store-1' },
  ],
  untilUs: atSeconds(10),
  beats: [
    { id: 'start', on: { at: 0 }, caption: 'Two Regions run on three stores under a light load.' },
    {
      id: 'stalled',
      on: { kind: 'fault.began', nth: 2 },
      caption: 'Two disks stall. The followers cannot persist new entries, so all writes are blocked.',
    },
    {
      id: 'dark',
      on: { kind: 'process.crashed', nth: 3 },
      caption:
        'The power fails. Unflushed entries are lost, but none of them had been acknowledged to a client.',
    },
    {
      id: 'elected',
      on: { kind: 'raft.recovered', nth: 2 },
      caption:
        'Stores 2 and 3 restart. They form a majority, and will elect leaders based on their persisted logs.',
    },
    {
      id: 'last',
      on: { kind: 'raft.recovered', nth: 5 },
      caption: 'Store 1 restarts last, and drops the entries that were never committed.',
    },
  ],
});
