import { atSeconds, scriptedStory, healFault } from './scripted-story.ts';
import { slowOneWay } from './link-faults.ts';

const DELAY_US = 200_000;

/** The story of why election timeouts are random (Raft paper, section 5.2). The seed makes the first two timeouts nearly equal. */
export const splitVoteStory = scriptedStory({
  id: 'split-vote',
  title: 'A split vote',
  shows:
    'The leader crashes, and its two followers time out almost simultaneously. Each votes for itself before it hears from the other, ' +
    'so no leader is elected in that term. Both pick new random timeouts, and the first to time out wins the next term.',
  seed: 7,
  cluster: { splitKeys: [] },
  workload: [],
  commands: [
    { at: atSeconds(0.5), do: 'put', key: 'a', value: '1' },
    slowOneWay(0.8, 'slow-23', 2, 3, DELAY_US),
    slowOneWay(0.8, 'slow-32', 3, 2, DELAY_US),
    { at: atSeconds(1), do: 'kill', process: 'store-1' },
    { at: atSeconds(1.2), do: 'put', key: 'a', value: '2' },
    healFault(5, 'slow-23'),
    healFault(5, 'slow-32'),
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'Store 1 is the leader. Every heartbeat resets the followers’ election timers.',
    },
    {
      id: 'dies',
      on: { at: atSeconds(1) },
      caption:
        'Store 1 crashes, and the link between the others is slow. Their timeouts are random, but this time nearly equal.',
    },
    {
      id: 'ask',
      on: { at: atSeconds(2.65) },
      caption:
        'Both followers have timed out. Their pre-vote requests cross in flight, and both are granted.',
    },
    {
      id: 'split',
      on: { at: atSeconds(3.25) },
      caption:
        'Each candidate has voted for itself, so it cannot vote for the other. Term 7 ends without a leader.',
    },
    {
      id: 'again',
      on: { at: atSeconds(4.15) },
      caption:
        'Both have picked a new random timeout. This time store 2 times out well before store 3, and campaigns alone.',
    },
    {
      id: 'elected',
      on: { at: atSeconds(4.95) },
      caption:
        'Store 3 has voted for store 2, the leader for term 8. The split vote made the client wait for a second election.',
    },
  ],
});
