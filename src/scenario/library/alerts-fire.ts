import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { bankClusterWithSink, TRANSFER_WORKLOAD } from './queue-parts.ts';
import { defineStory, STORY_CONFIG } from './story.ts';

export const alertsFireStory = defineStory({
  id: 'alerts-fire',
  title: 'Which alerts fire, and when',
  shows:
    'TiCDC comes with alert rules for Prometheus; here they are evaluated on what it would read. First a queue is down: its changefeed goes into the state warning, and no rule of TiCDC 8.5 says so. ' +
    'Then a store applies nothing for a Region: every changefeed is called normal and nothing arrives, and only a metric of another store gives it away.',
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
      caption: 'A bank, and two changefeeds: one into a queue, one into files.',
    },
    {
      id: 'down',
      on: { at: 1_500 * US_PER_MS },
      caption:
        'The queue goes down. Its changefeed keeps running, rebuilds its sink again and again, and reports a warning.',
    },
    {
      id: 'told',
      on: { at: 9 * US_PER_S },
      caption:
        'No alert fires: ticdc_changefeed_meet_error tests for state 1, and warning is 6. Only the rule on checkpoint lag would notice, after ten minutes.',
    },
    {
      id: 'stalled',
      on: { at: 11 * US_PER_S },
      caption:
        'The queue is back, and its changefeed is normal once the checkpoint moves. Now store 1 applies nothing more for Region 1.',
    },
    {
      id: 'silent',
      on: { at: 24 * US_PER_S },
      caption:
        'Both changefeeds are normal, and fall further and further behind. An alert names store 2, but the cause is on store 1: transactions that Region 1 cannot decide hold back store 2’s resolved ts.',
    },
    {
      id: 'healed',
      on: { at: 26 * US_PER_S },
      caption: 'Store 1 applies again. The next value that Prometheus reads ends the alert.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'Everything has arrived, in the queue and in the files.',
    },
  ],
  rate: 1,
});
