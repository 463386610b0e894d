import { atSeconds, scriptedStory, healFault } from './scripted-story.ts';
import { delayedTransferCommands, DELAYED_TRANSFER_CAPTION } from './delayed-transfer.ts';

/** The story of Raft's election restriction (Raft paper, 5.4.1). */
export const incompleteLogStory = scriptedStory({
  id: 'incomplete-log',
  title: 'A candidate with an incomplete log',
  shows:
    'Store 1 starts a leader transfer to store 3, but the message is delayed. Store 1 aborts the transfer and commits a write with ' +
    'store 2. Then the message arrives and store 3 campaigns. Store 2 refuses to vote for a candidate whose log is behind its own ' +
    '(R-VOTE-LOG-CHECK). Otherwise store 3 would become leader while missing an acknowledged write.',
  seed: 8,
  workload: [],
  cluster: { splitKeys: [] },
  commands: [
    { at: atSeconds(0.5), do: 'put', key: 'a', value: 'first' },
    ...delayedTransferCommands,
    { at: atSeconds(2.8), do: 'put', key: 'a', value: 'second' },
    healFault(4, 'late'),
    healFault(4, 'later'),
    { at: atSeconds(6), do: 'get', key: 'a' },
  ],
  untilUs: atSeconds(8),
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'One Region has replicas on three stores. Store 1 is the leader.',
    },
    DELAYED_TRANSFER_CAPTION,
    {
      id: 'written',
      on: { kind: 'client.acked', nth: 2 },
      caption:
        'Store 1 has aborted the transfer and is still the leader. A write reaches stores 1 and 2, a majority, so it is committed and acknowledged.',
    },
    {
      id: 'asks',
      on: { kind: 'raft.voted', nth: 2, region: 1, process: 'store-3' },
      caption:
        'The delayed message arrives, and store 3 campaigns in a new term. Its log is missing the second write, so the others reject it.',
    },
    {
      id: 'elected',
      on: { kind: 'ts.synced', nth: 2 },
      caption:
        'Store 2 wins instead. It transfers leadership to store 3 only after store 3’s log has caught up.',
    },
    {
      id: 'read',
      on: { kind: 'client.acked', nth: 3 },
      caption: 'A read returns the second value, so the acknowledged write has survived.',
    },
  ],
});
