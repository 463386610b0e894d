import { atSeconds, scriptedStory } from './scripted-story.ts';

/** The story of why a peer holds a pre-vote before it campaigns (Raft thesis, 9.6). */
export const preVoteStory = scriptedStory({
  id: 'lonely-candidate',
  title: 'Pre-vote: an isolated store rejoins quietly',
  shows:
    'Store 3 is isolated and stops hearing from any leader. With pre-vote, it checks whether it could win an election before ' +
    'increasing its term. No peer responds, so it does not disrupt the cluster when it rejoins.',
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
        'Store 3 is isolated. Its replicas become pre-candidates: they request votes without increasing the term.',
    },
    {
      id: 'back',
      on: { at: atSeconds(10) },
      caption:
        'Store 3 is back. Its term has not changed, so it follows the current leader without triggering an election.',
    },
  ],
});
