import { atSeconds, scriptedStory } from './scripted-story.ts';
import { STORY_CONFIG } from './story.ts';

/** The story of why a read index is valid only once a quorum has confirmed the leader (Raft thesis, 6.4). */
export const deposedReaderStory = scriptedStory({
  id: 'deposed-reader',
  title: 'A stale read from a deposed leader',
  shows:
    'Store 1 is cut off from its peers but not from clients. Check-quorum is off, so it still believes that it leads. Its lease has expired, so a read must be ' +
    'confirmed by a quorum, and the client gets an error. Without R-READ-QUORUM it gets a value that was overwritten two seconds ago.',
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
    { id: 'start', on: { at: 0 }, caption: 'Store 1 leads the Region of key a.' },
    {
      id: 'cut',
      on: { kind: 'fault.began', nth: 2 },
      caption: 'Store 1 is cut off from its peers. They will elect another leader.',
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
        'A client reads from store 1. Store 1 asks its peers whether it still leads, and gets no answer.',
    },
  ],
});
