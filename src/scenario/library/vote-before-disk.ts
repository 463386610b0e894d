import { atSeconds, scriptedStory } from './scripted-story.ts';

/** The story of why term and vote are persistent state (Raft paper, figure 2). */
export const voteBeforeDiskStory = scriptedStory({
  id: 'vote-before-disk',
  title: 'A vote must be persisted before it is sent',
  shows:
    'Store 1 fails, and store 2 requests store 3’s vote. Store 3’s disk stalls, so it does not respond, even to the pre-vote. Then ' +
    'store 3 loses power. Without R-VOTE-AFTER-PERSIST, it votes for store 2 and later for store 1 in the same term, which results in ' +
    'two leaders.',
  commands: [
    { at: atSeconds(3), do: 'fault', id: 'disk', fault: 'stall-disk', with: { process: 'store-3' } },
    { at: atSeconds(3.2), do: 'kill', process: 'store-1' },
    { at: atSeconds(6), do: 'fault', id: 'away', fault: 'partition-az', with: { az: 'az-2' } },
    { at: atSeconds(6.05), do: 'kill', process: 'store-3' },
    { at: atSeconds(6.1), do: 'heal', id: 'disk' },
    { at: atSeconds(6.2), do: 'restart', process: 'store-3' },
    { at: atSeconds(6.2), do: 'restart', process: 'store-1' },
    { at: atSeconds(10), do: 'heal', id: 'away' },
  ],
  untilUs: atSeconds(12),
  beats: [
    { id: 'start', on: { at: 0 }, caption: 'Two Regions run on three stores under a light load.' },
    {
      id: 'killed',
      on: { kind: 'process.crashed', nth: 1 },
      caption: 'Store 1 fails while the disk of store 3 is stalled.',
    },
    {
      id: 'asks',
      on: { kind: 'raft.role-changed', nth: 15 },
      caption: 'Store 2 campaigns, but gets only its own vote.',
    },
    {
      id: 'forgot',
      on: { kind: 'process.crashed', nth: 2 },
      caption:
        'Store 3 loses power while its pre-vote response is still waiting for the disk, so it never voted. Store 2 is isolated.',
    },
    {
      id: 'back',
      on: { kind: 'raft.recovered', nth: 1 },
      caption: 'Stores 1 and 3 restart. They will elect exactly one leader for the new term.',
    },
    { id: 'healed', on: { kind: 'fault.healed', nth: 2 }, caption: 'Store 2 rejoins as a follower.' },
  ],
});
