import { atSeconds, scriptedStory } from './scripted-story.ts';
import { STORY_CONFIG } from './story.ts';

/** The story of why a read index is valid only once a quorum has confirmed the leader (Raft thesis, 6.4). */
export const deposedReaderStory = scriptedStory({
  id: 'deposed-reader',
  title: 'A stale read from a deposed leader',
  shows:
    'Store 1 is partitioned from its peers but not from clients. Check-quorum is disabled, so it still considers itself the leader. ' +
    'Its lease has expired, so reads must be confirmed by a quorum, and the client gets an error. Without R-READ-QUORUM, the client ' +
    'reads a value that was overwritten two seconds ago.',
  config: { ...STORY_CONFIG, raft: { ...STORY_CONFIG.raft, checkQuorum: false } },
  workload: [],
  commands: [
    { at: atSeconds(1), do: 'put', key: 'a', value: 'old' },
    {
      at: atSeconds(2),
      do: 'fault',
      id: 'from-2',
      fault: 'cut-link',
      with: { from: 'store-1', to: 'store-2' },
    },
    {
      at: atSeconds(2),
      do: 'fault',
      id: 'from-3',
      fault: 'cut-link',
      with: { from: 'store-1', to: 'store-3' },
    },
    { at: atSeconds(5), do: 'put', key: 'a', value: 'new' },
    { at: atSeconds(8), do: 'get', key: 'a', store: 1 },
    { at: atSeconds(9), do: 'get', key: 'a' },
  ],
  untilUs: atSeconds(11),
  beats: [
    { id: 'start', on: { at: 0 }, caption: 'Store 1 is the leader for key a.' },
    {
      id: 'cut',
      on: { kind: 'fault.began', nth: 2 },
      caption: 'Store 1 is partitioned from its peers. They will elect a new leader.',
    },
    {
      id: 'written',
      on: { kind: 'client.acked', nth: 2 },
      caption: 'The new leader has overwritten key a, and store 1 does not know it.',
    },
    {
      id: 'asked',
      on: { at: atSeconds(8) },
      caption:
        'A client reads from store 1. Store 1 tries to confirm its leadership with its peers, but they do not respond.',
    },
  ],
});
