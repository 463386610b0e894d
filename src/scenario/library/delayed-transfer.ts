import type { CaptionSpec, ScenarioCommand } from '../document/document.ts';
import { atSeconds } from './scripted-story.ts';
import { slowOneWay } from './link-faults.ts';

/**
 * Commands that cause an election at a known time instead of a random one. Store 1 tells store 3 to campaign for Region 1 at once, and that
 * message takes 1.3 s. Store 1 aborts the transfer after 1 s (an election timeout), and keeps leading and writing until the message
 * arrives. The link is slowed in two steps, each too short for store 3 to miss its leader.
 */
export const delayedTransferCommands: readonly ScenarioCommand[] = [
  slowOneWay(1, 'late', 1, 3, 650_000),
  { at: atSeconds(1.05), do: 'transferLeader', region: 1, store: 3 },
  slowOneWay(1.5, 'later', 1, 3, 650_000),
];

export const DELAYED_TRANSFER_CAPTION: CaptionSpec = {
  id: 'order',
  on: { kind: 'raft.transfer-started', nth: 1 },
  caption:
    'Store 1 starts a leader transfer to store 3. The link between them is slow, so the message is delayed.',
};
