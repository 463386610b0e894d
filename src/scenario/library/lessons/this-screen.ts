import { US_PER_MS } from '../../../model/time.ts';
import type { ScenarioDoc } from '../../document/document.ts';
import { aStoreDiesStory } from '../a-store-dies.ts';
import type { PaneOptions } from '../staging.ts';
import { triggerAtSeconds, captionOfStop, type LessonStop } from './step.ts';

const UPSTREAM_PANE_OPTIONS: PaneOptions = { hides: ['sink', 'chart'] };
const DOWNSTREAM_PANE_OPTIONS: PaneOptions = { hides: ['cluster', 'chart'] };

const stops: readonly LessonStop[] = [
  {
    id: 'zones',
    on: triggerAtSeconds(2),
    caption:
      'TiKV is a key-value database. **Each row** is one of its servers, called a store, in an availability zone of its own.',
    points: 'stage:zones',
    panes: UPSTREAM_PANE_OPTIONS,
  },
  {
    id: 'region',
    on: triggerAtSeconds(2.2),
    caption:
      'The keys are cut into ranges. Each column is one range, called **a Region**. Every store here holds a replica of it.',
    points: 'region:4',
    panes: UPSTREAM_PANE_OPTIONS,
  },
  {
    id: 'raft',
    on: triggerAtSeconds(2.4),
    caption:
      'One replica, **the leader**, takes the writes. The arrows are Raft messages: a write is safe once two replicas have it.',
    points: 'peer:4@1',
    panes: UPSTREAM_PANE_OPTIONS,
  },
  {
    id: 'hlc',
    on: triggerAtSeconds(2.6),
    caption:
      '**Its store** timestamps each write with milliseconds from PD, the time service, and its own counter: a hybrid logical clock, or HLC.',
    points: 'store:1',
    panes: UPSTREAM_PANE_OPTIONS,
  },
  {
    id: 'cached',
    on: triggerAtSeconds(2.7),
    caption:
      'The HLC was the prototype’s clock. TiKV shipped another design: each store caches timestamps from **PD**.',
    points: 'process:pd-1',
    panes: UPSTREAM_PANE_OPTIONS,
  },
  {
    id: 'watermark',
    on: triggerAtSeconds(2.9),
    caption:
      '**The resolved ts** is a watermark: no new write can appear below it. Each dot is a write, and sinks as it ages.',
    points: 'tide:resolved-ts',
    panes: DOWNSTREAM_PANE_OPTIONS,
  },
  {
    id: 'captures',
    on: triggerAtSeconds(3.4),
    caption:
      '**A capture** copies the writes of its keys to a second cluster, downstream. Below the checkpoint, all have arrived.',
    points: 'process:capture-b',
    button: 'Split Region 4',
    panes: DOWNSTREAM_PANE_OPTIONS,
  },
  {
    id: 'split',
    on: triggerAtSeconds(4.5),
    caption: '**The chart** shows what that cost: a test write, sent during the split, had to try again.',
    points: 'stage:chart',
    button: 'Kill capture B',
  },
  {
    id: 'kill',
    on: triggerAtSeconds(6.3),
    caption:
      'Writes are as fast as before. But nobody copies capture B’s keys, so **the second cluster** falls behind.',
    points: 'changefeed:cf-1',
    panes: { hides: ['cluster'] },
  },
  {
    id: 'yours',
    on: triggerAtSeconds(8.5),
    caption:
      '**Capture A** has taken over, and no write was lost. Capture B has been restarted. Now the cluster is yours.',
    points: 'process:capture-a',
    button: 'Try it yourself',
  },
];

const { config } = aStoreDiesStory;

const run: ScenarioDoc = {
  ...aStoreDiesStory,
  title: 'This screen, explained',
  shows: 'What each part of the first screen is, and what two of its buttons do.',
  config: { ...config, causalTs: { ...config.causalTs, generation: 'hlc' } },
  commands: [
    { at: 3_500 * US_PER_MS, do: 'splitRegion', region: 4 },
    { at: 3_502 * US_PER_MS, do: 'put', key: 'ma', value: 'test-of-region-4' },
    { at: 4_600 * US_PER_MS, do: 'kill', process: 'capture-b' },
    { at: 8_400 * US_PER_MS, do: 'restart', process: 'capture-b' },
  ],
  beats: stops.map(captionOfStop),
};

/** The lesson that "Explain this screen" opens. It plays on the cluster of the first built-in scenario. */
export const SCREEN_TOUR_LESSON = { run, stops };
