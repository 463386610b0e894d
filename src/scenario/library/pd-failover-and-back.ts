import { ms, timestampStory } from './timestamps-setup.ts';
import { DEFAULT_MIXED } from '../workloads/mixed.ts';

const MIXED = { ...DEFAULT_MIXED, kind: 'mixed', id: 'load', threads: 2, keys: 20, thinkUs: ms(60) } as const;

/** The story of pd#4885: PD's leadership moves to another member and back. */
export const pdFailoverAndBackStory = timestampStory({
  id: 'pd-failover-and-back',
  title: 'PD fails over and back',
  shows:
    'PD has three members. Its leader resigns, another member allocates timestamps for two seconds, and then the first is reelected. ' +
    'It must clear its old state (R-TSO-CLEAR), and must read and raise the saved upper bound before it allocates any timestamps ' +
    '(R-TSO-SYNC-FIRST).',
  cluster: { pd: { az: 'az-1', otherAzs: ['az-2', 'az-3'] } },
  workload: [MIXED],
  untilUs: ms(7_000),
  commands: [
    {
      at: ms(2_500),
      do: 'fault',
      id: 'disk',
      fault: 'slow-disk',
      with: { process: 'etcd-1', addUs: 100_000 },
    },
    { at: ms(3_000), do: 'resignPd' },
    { at: ms(5_200), do: 'resignPd' },
  ],
  beats: [
    {
      id: 'beat-1',
      on: { at: 0 },
      caption:
        'PD has three members. Its leader holds a lease in etcd, and saves an upper bound for the timestamps that it may allocate.',
    },
    { id: 'beat-2', on: { kind: 'pd.stepped-down', nth: 1 }, caption: 'pd-1 resigns.' },
    {
      id: 'beat-3',
      on: { kind: 'pd.elected', nth: 2 },
      caption: 'Another member is elected. It starts above the bound that pd-1 saved.',
    },
    {
      id: 'beat-4',
      on: { kind: 'pd.elected', nth: 3 },
      caption:
        'pd-1 is the leader again. Instead of continuing from its old timestamp, it first reads and raises the saved bound.',
    },
  ],
});
