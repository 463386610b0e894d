import { atSeconds, scriptedStory, SCRIPTED_STORY_LOAD, healFault } from './scripted-story.ts';
import { withProductionKeepalive, STORY_CONFIG } from './story.ts';

/** The story of etcd#20418: a leader is paused, and an old reply to its heartbeat arrives late. */
export const lateHeartbeatStory = scriptedStory({
  id: 'late-heartbeat',
  title: 'A late heartbeat reply must not renew a lease',
  shows:
    'Store 1 sends a heartbeat to renew its lease. Store 2 replies immediately, but store 3’s reply is delayed. Store 1 hangs, and the ' +
    'others elect a leader and accept writes. When store 1 resumes, it sends another heartbeat, and the old reply arrives. If that ' +
    'reply counted for the new request, store 1 would regain its lease and serve stale reads.',
  cluster: { clients: 2 },
  config: withProductionKeepalive(STORY_CONFIG),
  commands: [
    {
      at: atSeconds(1.5),
      do: 'fault',
      id: 'late-3',
      fault: 'slow-link',
      with: { from: 'store-3', to: 'store-1', ways: 'one', addUs: atSeconds(4) },
    },
    { at: atSeconds(2.2), do: 'pause', process: 'store-1' },
    {
      at: atSeconds(2.2),
      do: 'fault',
      id: 'cut-2',
      fault: 'cut-link',
      with: { from: 'store-1', to: 'store-2' },
    },
    { at: atSeconds(5.6), do: 'resume', process: 'store-1' },
    { at: atSeconds(6.2), do: 'get', key: 'aa-t000k0000', store: 1 },
    healFault(7.5, 'cut-2'),
    healFault(7.5, 'late-3'),
  ],
  workload: [
    // The first client reads only on a command. The second starts writing once there is a new leader.
    {
      ...SCRIPTED_STORY_LOAD,
      id: 'idle',
      threads: 1,
      keys: 1,
      startAtUs: atSeconds(10),
      endAtUs: atSeconds(10.1),
    },
    {
      ...SCRIPTED_STORY_LOAD,
      id: 'writer',
      threads: 1,
      keys: 1,
      readPercent: 0,
      startAtUs: atSeconds(4),
      endAtUs: atSeconds(5.2),
      thinkUs: atSeconds(0.2),
    },
  ],
  untilUs: atSeconds(12),
  beats: [
    { id: 'start', on: { at: 0 }, caption: 'Store 1 is the leader of Region 1.' },
    {
      id: 'paused',
      on: { kind: 'process.paused', nth: 1 },
      caption:
        'Store 2 has confirmed store 1 as leader. Store 3’s reply is still in flight when store 1 hangs.',
    },
    {
      id: 'written',
      on: { kind: 'client.acked', nth: 2, process: 'client-2' },
      caption: 'Another store is now the leader and is accepting writes. Store 1 does not know that.',
    },
    {
      id: 'resumed',
      on: { kind: 'process.resumed', nth: 1 },
      caption:
        'Store 1 resumes and tries to renew its lease. The reply that arrives now is for the earlier request, so it does not count.',
    },
  ],
});
