import { atSeconds, scriptedStory } from './scripted-story.ts';

/** The story of the Raft paper's figure 2 rule that a peer must persist its state before it answers. */
export const ackBeforeDiskStory = scriptedStory({
  id: 'ack-before-disk',
  title: 'Two disks stall, then the power fails',
  shows:
    'The disks of stores 2 and 3 stall, so they acknowledge nothing and nothing commits. Then all three stores lose power, and store 1 restarts last. ' +
    'Without R-ACK-AFTER-PERSIST the followers acknowledge entries that they never wrote, store 1 reports success to its clients, and the next leader lacks ' +
    'those writes.',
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
    { id: 'start', on: { at: 0 }, caption: 'Two Regions on three stores, and a light load.' },
    {
      id: 'stalled',
      on: { kind: 'fault.began', nth: 2 },
      caption: 'Two disks stall. The followers cannot persist new entries, so every write waits.',
    },
    {
      id: 'dark',
      on: { kind: 'process.crashed', nth: 3 },
      caption:
        'The power fails. Entries that were not flushed are lost, but no client was told that they were safe.',
    },
    {
      id: 'elected',
      on: { kind: 'raft.recovered', nth: 2 },
      caption:
        'Stores 2 and 3 restart. They form a majority, and will elect leaders from what their disks hold.',
    },
    {
      id: 'last',
      on: { kind: 'raft.recovered', nth: 5 },
      caption: 'Store 1 restarts last, and drops the entries that were never committed.',
    },
  ],
});
