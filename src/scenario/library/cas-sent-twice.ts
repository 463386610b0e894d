import type { StoreId } from '../../model/ids.ts';
import type { ScenarioCommand } from '../document/document.ts';
import { atSeconds, scriptedStory, SCRIPTED_STORY_LOAD, healFault } from './scripted-story.ts';
import { STORY_CONFIG } from './story.ts';

/** Cuts the link from a follower to store 1 only: the follower still hears store 1, but is not heard. */
const cutLinkToLeader = (store: StoreId): ScenarioCommand => ({
  at: atSeconds(0.99),
  do: 'fault',
  id: `from-${store}`,
  fault: 'cut-link',
  with: { from: `store-${store}`, to: 'store-1', ways: 'one' },
});

/**
 * The story of a retried compare-and-swap: client-go retries `StaleCommand`, which its own comment calls undetermined
 * (internal/locate/region_request.go).
 */
export const casSentTwiceStory = scriptedStory({
  id: 'cas-sent-twice',
  title: 'A retried compare-and-swap finds its own value',
  shows:
    'A client acquires a lock with compare-and-swap (CAS). The CAS commits, but the leader is deposed before it finds out, and returns ' +
    'StaleCommand. Here the client reports the result as unknown. Without R-CAS-ONCE, it retries, as client-go does, finds its own ' +
    'value, and reports that the lock is taken. That lock is never released.',
  config: {
    ...STORY_CONFIG,
    // The client's timeout is longer than the network cut, and the Raft log is kept short so that the new leader must send a snapshot.
    client: { ...STORY_CONFIG.client, rpcTimeoutUs: atSeconds(10) },
    raft: { ...STORY_CONFIG.raft, logGcCountLimit: 8, logGcTickUs: atSeconds(0.3) },
  },
  workload: [
    {
      ...SCRIPTED_STORY_LOAD,
      threads: 2,
      readPercent: 0,
      startAtUs: atSeconds(4),
      endAtUs: atSeconds(9.5),
      thinkUs: atSeconds(0.06),
    },
  ],
  commands: [
    cutLinkToLeader(2),
    cutLinkToLeader(3),
    { at: atSeconds(1), do: 'cas', key: 'lock', value: 'mine' },
    healFault(6, 'from-2'),
    healFault(6, 'from-3'),
    { at: atSeconds(9), do: 'get', key: 'lock' },
  ],
  untilUs: atSeconds(10),
  beats: [
    { id: 'start', on: { at: 0 }, caption: 'Store 1 is the leader for the key “lock”. The lock is free.' },
    {
      id: 'sent',
      on: { at: atSeconds(1) },
      caption:
        'A client swaps its name into the key. The entry reaches both followers, but their replies do not reach store 1.',
    },
    {
      id: 'compacted',
      on: { at: atSeconds(5) },
      caption:
        'A new leader has committed the swap. It accepts more writes and compacts its log. The client is still waiting for store 1.',
    },
    {
      id: 'snapshot',
      on: { kind: 'raft.snapshot-sent', nth: 1 },
      caption:
        'Store 1 catches up from a snapshot, so it cannot tell whether its entry committed. It returns StaleCommand.',
    },
    {
      id: 'read',
      on: { at: atSeconds(9) },
      caption: 'The client has reported the result as unknown. A read confirms that it holds the lock.',
    },
  ],
});
