import { atSeconds, scriptedStory } from './scripted-story.ts';

/** The story of why a peer holds a pre-vote before it campaigns (Raft thesis, 9.6). */
export const preVoteStory = scriptedStory({
  id: 'lonely-candidate',
  title: 'Pre-vote: an isolated store rejoins quietly',
  shows:
    'Store 3 is cut off and hears from no leader. With pre-vote, it asks whether it could win before it raises its term. Nobody answers, so it disrupts ' +
    'nothing when it returns.',
  commands: [
    { at: atSeconds(1), do: 'fault', id: 'away', fault: 'partition-az', with: { az: 'az-3' } },
    { at: atSeconds(10), do: 'heal', id: 'away' },
  ],
  untilUs: atSeconds(12),
  beats: [
    { id: 'start', on: { at: 0 }, caption: 'Two Regions on three stores, one store in each zone.' },
    {
      id: 'asks',
      on: { kind: 'raft.role-changed', nth: 5, process: 'store-3' },
      caption:
        'Store 3 is cut off. Its replicas become pre-candidates: they ask for votes without raising the term.',
    },
    {
      id: 'back',
      on: { at: atSeconds(10) },
      caption:
        'Store 3 is back. Its term has not changed, so it follows the current leader and causes no election.',
    },
  ],
});
