import { atSeconds, scriptedStory, healFault } from './scripted-story.ts';
import { slowOneWay } from './link-faults.ts';

const DELAY_US = 200_000;

/** The story of why election timeouts are random (Raft paper, section 5.2). The seed makes the first two timeouts nearly equal. */
export const splitVoteStory = scriptedStory({
  id: 'split-vote',
  title: 'A split vote',
  shows:
    'The leader dies, and the timers of its two followers run out almost together. Each votes for itself before it hears from the other, so the term has no ' +
    'leader. Both draw new random timeouts, and the first to run out wins the next term.',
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
      caption: 'Store 1 leads. Every heartbeat restarts the election timers of the other two.',
    },
    {
      id: 'dies',
      on: { at: atSeconds(1) },
      caption:
        'Store 1 dies, and the link between the others is slow. Their timers are random, but this time nearly equal.',
    },
    {
      id: 'ask',
      on: { at: atSeconds(2.65) },
      caption: 'Both timers have run out. The two pre-votes cross on the link, and both are granted.',
    },
    {
      id: 'split',
      on: { at: atSeconds(3.25) },
      caption:
        'Each candidate has voted for itself, and has no vote left for the other. Term 7 gets no leader.',
    },
    {
      id: 'again',
      on: { at: atSeconds(4.15) },
      caption: 'Both have drawn a new random timeout. This time store 2 is well ahead, and asks alone.',
    },
    {
      id: 'elected',
      on: { at: atSeconds(4.95) },
      caption:
        'Store 3 has voted for store 2, which leads term 8. The split vote cost the client a second election.',
    },
  ],
});
