import { CDC_CLUSTER } from './cdc-cluster.ts';
import { ms, timestampStory } from './timestamps-setup.ts';
import type { ScenarioCommand } from '../document/document.ts';
import { STORY_CONFIG } from './story.ts';

const slowLinkCommand = (from: string, to: string, addMs: number): ScenarioCommand => ({
  at: ms(2_900),
  do: 'fault',
  id: `to-${to}`,
  fault: 'slow-link',
  with: { from, to, ways: 'one', addUs: ms(addMs) },
});

/** The story of migration#196: a store flushes its timestamp cache before it has won the election. */
export const flushTooEarlyStory = timestampStory({
  id: 'h3-flush-too-early',
  title: 'A timestamp flush before winning the election',
  shows:
    'Store 2 campaigns for Region 1, but its vote requests are slow. Store 1 is still the leader and publishes a resolved ts. ' +
    'Timestamps fetched during the campaign would be older than that, so the flush must come after the election. Set ' +
    'config.causalTs.flushOn=candidate to see what TiKV 6.1 did. Then only the capture’s safe interval (R-SAFE-INTERVAL) prevents data ' +
    'loss, because the capture resubscribes from three seconds earlier.',
  config: {
    ...STORY_CONFIG,
    causalTs: { ...STORY_CONFIG.causalTs, allocAheadUs: ms(3_000) },
    ticdc: { ...STORY_CONFIG.ticdc, safeIntervalUs: ms(3_000) },
  },
  cluster: {
    ...CDC_CLUSTER,
    splitKeys: ['m', 't'],
  },
  untilUs: ms(7_000),
  commands: [
    slowLinkCommand('store-2', 'store-1', 600),
    slowLinkCommand('store-2', 'store-3', 600),
    slowLinkCommand('capture-a', 'store-2', 1_000),
    { at: ms(3_000), do: 'transferLeader', region: 1, store: 2 },
    { at: ms(3_700), do: 'transferLeader', region: 3, store: 1 },
    { at: ms(4_300), do: 'heal', id: 'to-store-1' },
    { at: ms(4_300), do: 'heal', id: 'to-store-3' },
    { at: ms(4_350), do: 'put', key: 'a', value: 'v1' },
  ],
  beats: [
    {
      id: 'beat-1',
      on: { at: 0 },
      caption: 'Each store is the leader of one of three Regions, and a capture subscribes to all of them.',
    },
    {
      id: 'beat-2',
      on: { kind: 'raft.transfer-started', nth: 1, region: 1 },
      caption: 'Store 2 is told to campaign. Its messages take 600 ms.',
    },
    {
      id: 'beat-3',
      on: { kind: 'ts.synced', nth: 5 },
      caption:
        'Store 1 becomes leader of Region 3 too, and flushes its TSO cache. Its next resolved ts for Region 1 uses the new timestamps.',
    },
    {
      id: 'beat-4',
      on: { kind: 'client.acked', nth: 1 },
      caption:
        'Store 2 flushed its TSO cache only after winning, so its first write is newer than any resolved ts from store 1.',
    },
  ],
});
