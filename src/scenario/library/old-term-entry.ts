import type { ScenarioCommand } from '../document/document.ts';
import { atSeconds, scriptedStory, healFault } from './scripted-story.ts';
import { delayedTransferCommands, DELAYED_TRANSFER_CAPTION } from './delayed-transfer.ts';
import { cutBetween, slowOneWay } from './link-faults.ts';
import { STORY_CONFIG } from './story.ts';

/** Six puts sent directly to store 1, 10 ms apart, so that each is its own log entry. */
const WRITES: readonly ScenarioCommand[] = ['a', 'b', 'c', 'd', 'e', 'f'].map((key, i) => ({
  at: atSeconds(2.8 + i / 100),
  do: 'put',
  key,
  value: 'second',
  store: 1,
}));

/** The story of committing entries from earlier terms (Raft paper, 5.4.2 and figure 8). */
export const oldTermEntryStory = scriptedStory({
  id: 'old-term-entry',
  title: 'Raft’s Figure 8: an entry from an earlier term',
  shows:
    'This scenario reproduces Figure 8 of the Raft paper on three stores. Store 1 is reelected and replicates entries from its earlier term to store 2, which ' +
    'makes a majority. But store 3 has a newer entry at the same index, and can still win an election and overwrite them. So a leader ' +
    'only commits entries from its own term by counting replicas (R-COMMIT-OWN-TERM). Here each message carries one entry, and only ' +
    'one is in flight at a time.',
  config: {
    ...STORY_CONFIG,
    raft: { ...STORY_CONFIG.raft, maxSizePerMsgBytes: 64, maxInflightMsgs: 1 },
    // Use a short keepalive, so that a cut link is detected before it is healed. Otherwise the connection would lose its next message,
    // which may be a vote request.
    net: { ...STORY_CONFIG.net, keepaliveTimeoutUs: 500_000 },
  },
  seed: 2,
  workload: [],
  cluster: { splitKeys: [] },
  commands: [
    { at: atSeconds(0.5), do: 'put', key: 'a', value: 'first' },
    ...delayedTransferCommands,
    // This read makes store 1 confirm its quorum. Until it has, store 1 accepts no write after an aborted leader transfer.
    { at: atSeconds(2.73), do: 'get', key: 'a' },
    cutBetween(2.77, 'cut-12', 1, 2),
    ...WRITES,
    slowOneWay(2.9, 'late-32', 3, 2, 300_000),
    cutBetween(3.1, 'cut-13', 1, 3),
    cutBetween(3.45, 'cut-23', 2, 3),
    healFault(3.5, 'cut-12'),
    slowOneWay(3.5, 'late-12', 1, 2, 300_000),
    { at: atSeconds(6.4), do: 'kill', process: 'store-1' },
    healFault(6.5, 'cut-23'),
    healFault(6.5, 'late-32'),
    healFault(11, 'cut-13'),
    healFault(11, 'late-12'),
    { at: atSeconds(11), do: 'restart', process: 'store-1' },
  ],
  untilUs: atSeconds(12.5),
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'One Region has replicas on three stores. Store 1 is the leader.',
    },
    DELAYED_TRANSFER_CAPTION,
    {
      id: 'alone',
      on: { kind: 'fault.began', nth: 3 },
      caption:
        'Store 1 has aborted the transfer and is still the leader. It accepts six writes while partitioned from store 2, so only its own log has them.',
    },
    {
      id: 'another',
      on: { kind: 'raft.persisted', nth: 3, region: 1, process: 'store-3' },
      caption:
        'The delayed message makes store 3 campaign, and store 2 elects it. Store 3 appends an entry at the index of the first of the six ' +
        'writes, but is isolated before replicating it.',
    },
    {
      id: 'back',
      on: { kind: 'raft.role-changed', nth: 7, region: 1, process: 'store-1' },
      caption: 'Store 1 is reelected in a third term, and sends its old entries to store 2.',
    },
    {
      id: 'majority',
      on: { kind: 'raft.persisted', nth: 15 },
      caption:
        'Two of three stores now have the first of those entries. It is from an earlier term, so it does not count as committed.',
    },
    {
      id: 'gone',
      on: { kind: 'process.crashed', nth: 1 },
      caption: 'Store 1 fails before the first entry of its new term has reached any follower.',
    },
    {
      id: 'overwritten',
      on: { kind: 'raft.committed', nth: 3, region: 1, process: 'store-3' },
      caption:
        'Store 3 wins, because its last entry has the higher term. It overwrites the old entries on store 2. No client was told that they were committed.',
    },
  ],
});
