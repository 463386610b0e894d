import { DEFAULT_MIXED } from '../workloads/mixed.ts';
import { ms, timestampStory } from './timestamps-setup.ts';

/** The story of how the failover in `pd-failover-and-back` affects a store. */
export const pdFallsBackStory = timestampStory({
  id: 'h11-pd-falls-back',
  title: 'PD’s timestamps move backward',
  shows:
    'PD fails over and back just as store 2 becomes leader of Region 1. A timestamp flush is only safe if PD’s timestamps keep ' +
    'increasing. If pd-1 allocates timestamps before it reads the saved upper bound (R-TSO-SYNC-FIRST disabled), the new batch is ' +
    'older than timestamps that store 1 has used. A store only detects this if its own last batch was newer. Store 2 cannot detect it; ' +
    'store 1 does, and rejects further timestamps.',
  cluster: { pd: { az: 'az-1', otherAzs: ['az-2', 'az-3'] } },
  workload: [
    {
      ...DEFAULT_MIXED,
      kind: 'mixed',
      id: 'load',
      threads: 2,
      keys: 20,
      thinkUs: ms(60),
      endAtUs: ms(4_500),
    },
  ],
  untilUs: ms(7_500),
  commands: [
    {
      at: ms(2_500),
      do: 'fault',
      id: 'disk',
      fault: 'slow-disk',
      with: { process: 'etcd-1', addUs: 100_000 },
    },
    {
      at: ms(2_900),
      do: 'fault',
      id: 'apart',
      fault: 'cut-link',
      with: { from: 'store-2', to: 'pd-2' },
    },
    { at: ms(3_000), do: 'resignPd' },
    { at: ms(5_000), do: 'put', key: 'a', value: 'v1' },
    { at: ms(5_590), do: 'transferLeader', region: 1, store: 2 },
    { at: ms(5_600), do: 'resignPd' },
    { at: ms(6_100), do: 'put', key: 'a', value: 'v2' },
    { at: ms(7_000), do: 'get', key: 'a' },
  ],
  beats: [
    { id: 'start', on: { at: 0 }, caption: 'PD has three members. Store 1 is the leader of Region 1.' },
    {
      id: 'apart',
      on: { kind: 'pd.elected', nth: 2 },
      caption: 'pd-2 is now the PD leader. Store 2 cannot reach it, so its cached timestamps become stale.',
    },
    {
      id: 'written',
      on: { kind: 'client.answered', nth: 1 },
      caption: 'The first write to key a gets a timestamp from pd-2.',
    },
    {
      id: 'back',
      on: { kind: 'pd.elected', nth: 3 },
      caption:
        'pd-1 is the leader again. Its last timestamp is seconds old, so it reads and raises the saved bound before allocating more.',
    },
    {
      id: 'flushed',
      on: { kind: 'ts.flushed', nth: 2, process: 'store-2' },
      caption:
        'Store 2 is the leader of Region 1 and has flushed its TSO cache. Its timestamps must now be newer than the first write to key a.',
    },
  ],
});
