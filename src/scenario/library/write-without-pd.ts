import { US_PER_S } from '../../model/time.ts';
import { atSeconds, scriptedStory, SCRIPTED_STORY_LOAD } from './scripted-story.ts';
import { STORY_CONFIG } from './story.ts';

/** The story of tikv#12970: writes must survive a short PD outage. */
export const writeWithoutPdStory = scriptedStory({
  id: 'write-without-pd',
  title: 'Writes survive a short PD outage',
  shows:
    'PD is down for less than half a second under heavy writes. Each store caches a second’s worth of timestamps in several batches, so no client notices. ' +
    'Without R-BATCH-LIST, a store keeps only the last batch, which runs out immediately, and writes fail with TsoBatchUsedUp.',
  config: {
    ...STORY_CONFIG,
    causalTs: { ...STORY_CONFIG.causalTs, allocAheadUs: 1 * US_PER_S },
    ticdc: { ...STORY_CONFIG.ticdc, safeIntervalUs: 1 * US_PER_S },
  },
  workload: [
    {
      ...SCRIPTED_STORY_LOAD,
      threads: 16,
      keys: 200,
      readPercent: 0,
      thinkUs: 1_000,
      startAtUs: atSeconds(1),
      endAtUs: atSeconds(2.2),
    },
  ],
  commands: [
    { at: atSeconds(1.7), do: 'kill', process: 'pd-1' },
    { at: atSeconds(2.1), do: 'restart', process: 'pd-1' },
  ],
  untilUs: atSeconds(2.6),
  rate: 0.05,
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'Two Regions run on three stores. PD allocates timestamps in batches.',
    },
    {
      id: 'busy',
      on: { at: atSeconds(1.1) },
      caption:
        'Sixteen threads write. The batches grow with demand, until each store caches what it needs for a second.',
    },
    {
      id: 'gone',
      on: { kind: 'process.crashed', nth: 1 },
      caption: 'PD is down. The stores keep writing with their cached timestamps.',
    },
    { id: 'back', on: { at: atSeconds(2.1) }, caption: 'PD is back before the cache is empty.' },
  ],
});
