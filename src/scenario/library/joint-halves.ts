import { atSeconds, scriptedStory, healFault } from './scripted-story.ts';
import { cutBetween, cutOneWay, slowOneWay } from './link-faults.ts';
import { withProductionKeepalive, STORY_CONFIG } from './story.ts';

/** The story of joint consensus (Raft paper, 6). */
export const jointConsensusStory = scriptedStory({
  id: 'joint-halves',
  title: 'Joint consensus needs both majorities',
  shows:
    'A replica moves from store 3 to store 4. During joint consensus, a commit needs a majority of both the old members (1, 2, 3) and ' +
    'the new ones (1, 2, 4) (R-JOINT-BOTH-HALVES). Stores 2 and 3 are partitioned before they learn that the change is committed. If ' +
    'the new majority were enough, stores 1 and 4 would acknowledge a write while stores 2 and 3 elect a leader that does not have it.',
  // The late reply of store 2 must still arrive after the link to it is cut.
  config: withProductionKeepalive(STORY_CONFIG),
  workload: [],
  cluster: {
    stores: [{ az: 'az-1' }, { az: 'az-2' }, { az: 'az-3' }, { az: 'az-1' }],
    splitKeys: [],
  },
  commands: [
    { at: atSeconds(0.5), do: 'put', key: 'a', value: 'old' },
    slowOneWay(0.9, 'late-21', 2, 1, 750_000),
    { at: atSeconds(1), do: 'movePeer', region: 1, from: 3, to: 4 },
    cutBetween(1.03, 'no-3', 1, 3),
    // By now store 2 has the configuration change, and its reply is in flight.
    cutOneWay(1.7, 'no-2', 1, 2),
    { at: atSeconds(2.5), do: 'put', key: 'a', value: 'new' },
    { at: atSeconds(2.55), do: 'fault', id: 'parted', fault: 'partition-az', with: { az: 'az-1' } },
    healFault(5, 'parted'),
    healFault(5, 'no-2'),
    healFault(5, 'no-3'),
    healFault(5, 'late-21'),
    { at: atSeconds(7), do: 'get', key: 'a' },
  ],
  untilUs: atSeconds(8),
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'One Region on stores 1, 2 and 3. Store 4 is in the same zone as store 1.',
    },
    {
      id: 'moving',
      on: { kind: 'pd.operator-created', nth: 1 },
      caption: 'PD moves store 3’s replica to store 4. Store 2’s replies to store 1 are delayed.',
    },
    {
      id: 'parted',
      on: { kind: 'fault.began', nth: 3 },
      caption:
        'Store 2 has appended the joint configuration and replied. It will not learn that the entry is committed, because store 1 is now partitioned from stores 2 and 3.',
    },
    {
      id: 'asked',
      on: { at: atSeconds(2.5) },
      caption:
        'Stores 1 and 4 are in the joint configuration when a write arrives. They are a majority of the new members, but store 1 alone is not a majority of the old ones.',
    },
    {
      id: 'healed',
      on: { at: atSeconds(5) },
      caption: 'The partition heals. Every acknowledged write must still be there.',
    },
  ],
});
