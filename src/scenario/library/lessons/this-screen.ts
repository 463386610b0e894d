import { US_PER_MS } from '../../../model/time.ts';
import type { CaptionSpec, ScenarioDoc } from '../../document/document.ts';
import { healthyClusterStory } from '../healthy-cluster.ts';
import { triggerAtSeconds } from './step.ts';

const beats: readonly CaptionSpec[] = [
  {
    id: 'zones',
    on: triggerAtSeconds(2.7),
    caption:
      'TiKV is a key-value database. **Each row** is an availability zone (AZ) that contains one TiKV server, called a store.',
    points: 'stage:zones',
    picture: { show: 'stage', with: ['cluster', 'regions'], scale: 1 },
  },
  {
    id: 'region',
    on: triggerAtSeconds(2.8),
    caption:
      'Keys are divided into ranges. Each column is one range, called **a Region**. Every store here has a replica of it.',
    points: 'region:4',
  },
  {
    id: 'raft',
    on: triggerAtSeconds(2.9),
    caption:
      'One replica, **the leader**, accepts writes. The arrows are Raft messages: a write commits once two replicas have it.',
    points: 'peer:4@1',
  },
  {
    id: 'hlc',
    on: triggerAtSeconds(3.32),
    caption:
      '**Its store** timestamps writes with a hybrid logical clock (HLC). The ↑ shows that a message has just moved it ahead.',
    points: 'store:1',
  },
  {
    id: 'cached',
    on: triggerAtSeconds(3.35),
    caption:
      'HLCs were the original design. TiKV shipped the TSO cache instead: each store caches timestamps from **PD**.',
    points: 'process:pd-1',
  },
  {
    id: 'watermark',
    on: triggerAtSeconds(3.4),
    caption:
      'Each Region’s **resolved ts** is a watermark: no new write can appear below it. Each dot is a write, and sinks as it ages.',
    points: 'tide:resolved-ts',
    picture: { show: 'tide', with: ['regions', 'sink'] },
  },
  {
    id: 'captures',
    on: triggerAtSeconds(3.45),
    caption:
      '**A capture** replicates key ranges to a downstream cluster. Every write below the checkpoint has arrived there.',
    points: 'process:capture-b',
    button: 'Split Region 4',
  },
  {
    id: 'split',
    on: triggerAtSeconds(4.5),
    caption: '**The chart** shows the cost: a test write that was sent during the split had to retry.',
    points: 'stage:chart',
    picture: { show: 'stage', with: ['cluster', 'regions', 'sink', 'chart'], scale: 1 },
    button: 'Kill capture B',
  },
  {
    id: 'kill',
    on: triggerAtSeconds(6.3),
    caption:
      'Writes are as fast as before, but capture B’s ranges are not being replicated, so **the downstream cluster** falls behind.',
    points: 'changefeed:cf-1',
    picture: { show: 'tide', with: ['regions', 'sink', 'chart'] },
  },
  {
    id: 'yours',
    on: triggerAtSeconds(8.5),
    caption:
      '**Capture A** has taken over, and no writes were lost. Capture B has been restarted. Now it’s your turn.',
    points: 'process:capture-a',
    picture: { show: 'stage', with: ['cluster', 'regions', 'sink', 'chart'], scale: 1 },
    button: 'Try it yourself',
  },
];

const run: ScenarioDoc = {
  ...healthyClusterStory,
  title: 'This screen, explained',
  shows: 'What each part of the first screen is, and what two of its buttons do.',
  commands: [
    { at: 3_500 * US_PER_MS, do: 'splitRegion', region: 4 },
    { at: 3_502 * US_PER_MS, do: 'put', key: 'ma', value: 'test-of-region-4' },
    { at: 4_600 * US_PER_MS, do: 'kill', process: 'capture-b' },
    { at: 8_400 * US_PER_MS, do: 'restart', process: 'capture-b' },
  ],
  beats,
};

/** The lesson that "Explain this screen" opens. It plays on the cluster of the first built-in scenario. */
export const SCREEN_TOUR_LESSON = { run, stops: beats };
