import { jointConsensusStory } from './joint-halves.ts';
import { ackBeforeDiskStory } from './ack-before-disk.ts';
import { deposedReaderStory } from './deposed-reader.ts';
import { incompleteLogStory } from './incomplete-log.ts';
import { oldTermEntryStory } from './old-term-entry.ts';
import { oneWriteStory } from './one-write.ts';
import { splitVoteStory } from './split-vote.ts';
import { voteBeforeDiskStory } from './vote-before-disk.ts';
import type { Story } from './story.ts';

/** The scripted stories about Raft consensus, which show what each of its rules is for. */
export const CONSENSUS_STORIES: readonly Story[] = [
  oneWriteStory,
  splitVoteStory,
  ackBeforeDiskStory,
  oldTermEntryStory,
  jointConsensusStory,
  incompleteLogStory,
  voteBeforeDiskStory,
  deposedReaderStory,
];
