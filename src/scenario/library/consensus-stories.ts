import { jointConsensusStory } from './joint-halves.ts';
import { ackBeforeDisk } from './ack-before-disk.ts';
import { deposedReader } from './deposed-reader.ts';
import { incompleteLog } from './incomplete-log.ts';
import { oldTermEntry } from './old-term-entry.ts';
import { oneWrite } from './one-write.ts';
import { splitVote } from './split-vote.ts';
import { voteBeforeDisk } from './vote-before-disk.ts';
import type { Story } from './story.ts';

/** The scripted stories about Raft consensus, which show what each of its rules is for. */
export const CONSENSUS_STORIES: readonly Story[] = [
  oneWrite,
  splitVote,
  ackBeforeDisk,
  oldTermEntry,
  jointConsensusStory,
  incompleteLog,
  voteBeforeDisk,
  deposedReader,
];
