import { STALE_CACHE_CAPTIONS, cutFromPd, healLinkToPd, ms, timestampStory } from './timestamps-setup.ts';

/** The first story of tikv#13520: a write is stamped by a follower, and proposed after it has become leader. */
export const stampedBeforeElectedStory = timestampStory({
  id: 'h4a-stamped-before-elected',
  title: 'Timestamped as a follower, proposed as the leader',
  shows:
    'A client sends a write to store 2 before that store is the leader. The write must be rejected (R-SYNC-GATE). In TiKV 6.3, the ' +
    'storage layer assigned it a timestamp from a stale cache without checking leadership, and raftstore accepted it after the ' +
    'election.',
  commands: [
    cutFromPd(2),
    { at: ms(3_000), do: 'put', key: 'a', value: 'v1' },
    {
      at: ms(3_010),
      do: 'fault',
      id: 'busy',
      fault: 'stall-lane',
      with: { process: 'store-2', lane: 'storage' },
    },
    { at: ms(3_020), do: 'put', key: 'a', value: 'v2', store: 2 },
    healLinkToPd(2, ms(3_050)),
    { at: ms(3_100), do: 'transferLeader', region: 1, store: 2 },
    { at: ms(3_500), do: 'heal', id: 'busy' },
    { at: ms(3_900), do: 'get', key: 'a' },
  ],
  beats: [
    ...STALE_CACHE_CAPTIONS,
    {
      id: 'beat-3',
      on: { kind: 'raw.refused', nth: 1 },
      caption:
        'A second write to key a reaches store 2, which is not the leader yet. It returns NotLeader without assigning a timestamp.',
    },
    {
      id: 'beat-4',
      on: { kind: 'raft.role-changed', nth: 4, region: 1, process: 'store-2' },
      caption: 'Now store 2 is elected. It rejected the early write, so it never proposes a stale timestamp.',
    },
  ],
});
