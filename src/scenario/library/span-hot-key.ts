import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { CONFIG_WITHOUT_SAFE_INTERVAL, CDC_CLUSTER, mixedTraffic } from './cdc-cluster.ts';
import { defineStory, OPTIMISTIC_BANK } from './story.ts';

/** Split keys for thirteen Regions of raw keys, followed by those of the accounts, which get nearly all writes. */
const SPLIT_KEYS = [...'cegikmoqsuwy', 't1_r0', 't1_r40', 't1_r80', 't1_r120'];

export const spanHotKeyStory = defineStory({
  id: 'span-hot-key',
  title: 'Splitting spans to spread a hot range',
  shows:
    'Nearly all writes go to three of 17 Regions. With a single span, one capture handles the whole key space. When spans are split by ' +
    'Region count, two captures still do most of the work. When they are split by written keys, all three share the load. If a single ' +
    'Region is too hot, an operator can specify a split key.',
  seed: 4,
  cluster: {
    ...CDC_CLUSTER,
    splitKeys: SPLIT_KEYS,
    captures: [{ az: 'az-1' }, { az: 'az-2' }, { az: 'az-3' }],
    recovery: null,
    changefeeds: [
      {
        id: 'cf-1',
        atUs: 0,
        startKey: '',
        endKey: '',
        spans: 1,
        sink: 'kafka://kafka-1:9092/changes?protocol=open-protocol&partition-num=6',
      },
    ],
  },
  config: {
    ...CONFIG_WITHOUT_SAFE_INTERVAL,
    store: { ...CONFIG_WITHOUT_SAFE_INTERVAL.store, regionHeartbeatUs: 500 * US_PER_MS },
  },
  workload: [
    mixedTraffic({ threads: 1, thinkUs: 250 * US_PER_MS, endAtUs: 15 * US_PER_S }),
    {
      ...OPTIMISTIC_BANK,
      kind: 'bank',
      id: 'bank',
      threads: 3,
      accounts: 120,
      sumPercent: 0,
      endAtUs: 15 * US_PER_S,
      thinkUs: 80 * US_PER_MS,
      lockTtlMs: 500,
    },
  ],
  commands: [
    { at: 4 * US_PER_S, do: 'splitSpans', changefeed: 'cf-1', by: 'regions' },
    { at: 8 * US_PER_S, do: 'splitSpans', changefeed: 'cf-1', by: 'written-keys' },
    { at: 12 * US_PER_S, do: 'splitSpans', changefeed: 'cf-1', key: 't1_r60' },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption: 'There is one span, so one capture does all the work. The other two are idle.',
    },
    {
      id: 'regions',
      on: { at: 4 * US_PER_S },
      caption:
        'Splitting by Region count gives each capture three spans. But the hot Regions are adjacent, and two of them stay together.',
    },
    {
      id: 'writes',
      on: { at: 8 * US_PER_S },
      caption:
        'Splitting by written keys groups the cold Regions into a few spans, and gives each hot one its own.',
    },
    {
      id: 'by-hand',
      on: { at: 12 * US_PER_S },
      caption: 'Automatic splitting never divides a Region. An operator can split a span at any key.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'After each split the changefeed resumed from its checkpoint, so nothing is missing.',
    },
  ],
  untilUs: 25 * US_PER_S,
  stopWhenDrained: true,
  rate: 0.5,
});
