import { withProductionKeepalive } from './story.ts';
import { TIMESTAMP_STORY_CONFIG, ms, timestampStory } from './timestamps-setup.ts';
import { DEFAULT_MIXED } from '../workloads/mixed.ts';

const MIXED = { ...DEFAULT_MIXED, kind: 'mixed', id: 'load', threads: 2, keys: 20, thinkUs: ms(60) } as const;

/** The story in which a paused PD leader could grant timestamps at the same time as its successor. */
export const pdLeaderPausedStory = timestampStory({
  id: 'pd-leader-paused',
  title: 'A PD leader is paused past its lease',
  shows:
    'The PD leader is paused for longer than its lease, and another member is elected. When the old leader resumes, it has a backlog ' +
    'of requests. It must check its lease before responding to them (R-TSO-POSTCHECK).',
  cluster: { pd: { az: 'az-1', otherAzs: ['az-2', 'az-3'] } },
  config: withProductionKeepalive(TIMESTAMP_STORY_CONFIG),
  workload: [MIXED],
  untilUs: ms(8_000),
  commands: [
    { at: ms(3_000), do: 'pause', process: 'pd-1' },
    { at: ms(7_000), do: 'resume', process: 'pd-1' },
  ],
  beats: [
    { id: 'beat-1', on: { at: 0 }, caption: 'PD has three members, and pd-1 is the leader.' },
    {
      id: 'beat-2',
      on: { kind: 'process.paused', nth: 1 },
      caption: 'pd-1 is paused. Requests pile up, and its lease expires.',
    },
    {
      id: 'beat-3',
      on: { kind: 'pd.elected', nth: 2 },
      caption: 'Another member is elected. The stores find it once their calls have timed out.',
    },
    {
      id: 'beat-4',
      on: { kind: 'process.resumed', nth: 1 },
      caption:
        'pd-1 resumes and finds that its lease has expired. It steps down without allocating any timestamps.',
    },
  ],
});
