import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { bankClusterWithSink, TRANSFER_WORKLOAD } from './queue-parts.ts';
import { defineStory, STORY_CONFIG } from './story.ts';

export const alertsFireStory = defineStory({
  id: 'alerts-fire',
  title: 'Which alerts fire, and when',
  shows:
    'This scenario evaluates TiCDC’s Prometheus alert rules on simulated metrics. First a message queue goes down: its changefeed ' +
    'enters the warning state, but no alert rule in TiCDC 8.5 detects that. Then a store stops applying a Region’s log: every ' +
    'changefeed reports normal while replication is stalled, and only a metric on another store reveals the problem.',
  seed: 6,
  untilUs: 40 * US_PER_S,
  stopWhenDrained: true,
  cluster: {
    ...bankClusterWithSink(''),
    changefeeds: [
      {
        id: 'cf-queue',
        atUs: 0,
        startKey: '',
        endKey: '',
        spans: 1,
        sink: 'kafka://kafka-1:9092/bank?protocol=canal-json&enable-tidb-extension=true',
      },
      {
        id: 'cf-files',
        atUs: 0,
        startKey: '',
        endKey: '',
        spans: 1,
        sink: 's3://bank/files?protocol=csv&flush-interval=2s',
      },
    ],
  },
  config: STORY_CONFIG,
  workload: [{ ...TRANSFER_WORKLOAD, thinkUs: 200 * US_PER_MS, endAtUs: 14 * US_PER_S }],
  commands: [
    { at: 1_500 * US_PER_MS, do: 'kill', process: 'kafka-1' },
    { at: 10 * US_PER_S, do: 'restart', process: 'kafka-1' },
    {
      at: 11 * US_PER_S,
      do: 'fault',
      id: 'stalled',
      fault: 'stall-lane',
      with: { process: 'store-1', lane: 'apply', region: 1 },
    },
    { at: 26 * US_PER_S, do: 'heal', id: 'stalled' },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'Two changefeeds replicate a bank workload: one to a message queue, and one to files.',
    },
    {
      id: 'down',
      on: { at: 1_500 * US_PER_MS },
      caption:
        'The queue goes down. Its changefeed keeps running, repeatedly rebuilds its sink, and reports a warning.',
    },
    {
      id: 'told',
      on: { at: 9 * US_PER_S },
      caption:
        'No alert fires: ticdc_changefeed_meet_error tests for state 1, but warning is 6. Only the checkpoint lag alert would fire, after ten minutes.',
    },
    {
      id: 'stalled',
      on: { at: 11 * US_PER_S },
      caption:
        'The queue is back, and its changefeed returns to normal once the checkpoint advances. Now store 1 stops applying Region 1’s log.',
    },
    {
      id: 'silent',
      on: { at: 24 * US_PER_S },
      caption:
        'Both changefeeds report normal, but their lag keeps growing. An alert names store 2, but the cause is on store 1: undecided transactions in Region 1 are blocking store 2’s resolved ts.',
    },
    {
      id: 'healed',
      on: { at: 26 * US_PER_S },
      caption: 'Store 1 resumes applying. The alert resolves at the next Prometheus scrape.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'All changes have reached both the queue and the files.',
    },
  ],
  rate: 1,
});
