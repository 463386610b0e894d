import { ms, staleTsCacheStory } from './timestamps-setup.ts';

export const transferWithoutFlushStory = staleTsCacheStory({
  id: 'h1-transfer-without-flush',
  title: 'A new leader must flush its cached timestamps',
  shows:
    'Store 2 becomes leader of Region 1 while its cached timestamps are older than those that store 1 has used. It must flush its TSO ' +
    'cache first (R-FLUSH-LEADER). Otherwise the second write to key a gets the smaller timestamp, and a read returns the first value.',
  then: [
    { at: ms(3_100), do: 'transferLeader', region: 1, store: 2 },
    { at: ms(3_300), do: 'put', key: 'a', value: 'v2' },
    { at: ms(3_500), do: 'get', key: 'a' },
  ],
  beats: [
    {
      id: 'beat-3',
      on: { kind: 'raft.transfer-started', nth: 1, region: 1 },
      caption: 'The leadership of Region 1 is transferred to store 2.',
    },
    {
      id: 'flushed',
      on: { kind: 'ts.synced', nth: 3 },
      caption:
        'Store 2 has flushed its TSO cache and fetched new timestamps. Only now does it accept writes.',
    },
    {
      id: 'beat-4',
      on: { kind: 'client.acked', nth: 3 },
      caption: 'The read completes. It must return the second write.',
    },
  ],
});
