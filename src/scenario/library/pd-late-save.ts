import { ms, timestampStory } from './timestamps-setup.ts';
import { DEFAULT_MIXED } from '../workloads/mixed.ts';
import { STORY_CONFIG } from './story.ts';

const MIXED = { ...DEFAULT_MIXED, kind: 'mixed', id: 'load', threads: 2, keys: 20, thinkUs: ms(60) } as const;

/** The story of pd#9171: a former PD leader's save of its TSO window arrives late. */
export const pdLateSaveStory = timestampStory({
  id: 'pd-late-save',
  title: 'A delayed write from a former PD leader',
  shows:
    'The link from the PD leader to etcd is so slow that its lease expires while it is saving a timestamp upper bound. By the time ' +
    'that write arrives, another member is the leader and has saved a higher bound. etcd must reject the write, because the sender no ' +
    'longer holds the leader key (R-TSO-SAVE-GUARDED).',
  cluster: { pd: { az: 'az-1', otherAzs: ['az-2', 'az-3'] } },
  workload: [MIXED],
  config: {
    ...STORY_CONFIG,
    pd: { ...STORY_CONFIG.pd, tsoWindowMs: 1_000 },
  },
  untilUs: ms(9_500),
  commands: [
    {
      at: ms(2_500),
      do: 'fault',
      id: 'slow',
      fault: 'slow-link',
      with: { from: 'pd-1', to: 'etcd-1', ways: 'one', addUs: 3_500_000 },
    },
    { at: ms(9_000), do: 'heal', id: 'slow' },
  ],
  beats: [
    {
      id: 'beat-1',
      on: { at: 0 },
      caption:
        'PD has three members. Its timestamp window is one second here, so the leader saves a new bound every second.',
    },
    {
      id: 'beat-2',
      on: { kind: 'fault.began', nth: 1 },
      caption: 'Messages from pd-1 to etcd now take three and a half seconds, including its keep-alives.',
    },
    {
      id: 'beat-3',
      on: { kind: 'pd.elected', nth: 2 },
      caption:
        'pd-1’s lease has expired, and another member is the leader. The bound that pd-1 sent is still in flight.',
    },
    {
      id: 'rejected',
      on: { at: ms(6_510) },
      caption: 'The old bound reaches etcd, which rejects it: pd-1 no longer holds the leader key.',
    },
  ],
});
