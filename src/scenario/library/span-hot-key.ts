import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { DEFAULT_BANK } from '../workloads/bank.ts';
import { BARE_CONFIG, CAPTURED, traffic } from './captured.ts';
import { story } from './story.ts';

/** Thirteen Regions of raw keys, then those of the accounts, where nearly everything is written. */
const SPLIT_KEYS = [...'cegikmoqsuwy', 't1_r0', 't1_r40', 't1_r80', 't1_r120'];

export const spanHotKey = story({
  id: 'span-hot-key',
  title: 'A hot range, and who captures it',
  shows:
    'Nearly all writes go to three of seventeen Regions. As one span, the whole key space is on one capture. Divided by the number of Regions, two captures still have most of ' +
    'the work; divided by written keys, the hot Regions are apart and all three share it. Where one Region alone is too much, a person names a key.',
  seed: 4,
  cluster: {
    ...CAPTURED,
    splitKeys: SPLIT_KEYS,
    captures: [{ az: 'az-1' }, { az: 'az-2' }, { az: 'az-3' }],
    recovery: null,
    changefeeds: [
      {
        ...{ id: 'cf-1', atUs: 0, startKey: '', endKey: '', spans: 1 },
        sink: 'kafka://kafka-1:9092/changes?protocol=open-protocol&partition-num=6',
      },
    ],
  },
  config: { ...BARE_CONFIG, store: { ...BARE_CONFIG.store, regionHeartbeatUs: 500 * US_PER_MS } },
  workload: [
    traffic({ threads: 1, thinkUs: 250 * US_PER_MS, endAtUs: 15 * US_PER_S }),
    {
      ...DEFAULT_BANK,
      ...{ kind: 'bank', id: 'bank', threads: 3, accounts: 120, sumPercent: 0 },
      ...{ endAtUs: 15 * US_PER_S, thinkUs: 80 * US_PER_MS, lockTtlMs: 500 },
    },
  ],
  commands: [
    { at: 4 * US_PER_S, do: 'splitSpans', changefeed: 'cf-1', by: 'regions' },
    { at: 8 * US_PER_S, do: 'splitSpans', changefeed: 'cf-1', by: 'written-keys' },
    { at: 12 * US_PER_S, do: 'splitSpans', changefeed: 'cf-1', key: 't1_r60' },
  ],
  beats: [
    { id: 'start', on: { at: 0 }, caption: 'One span, so one capture does everything. The two others wait.' },
    {
      id: 'regions',
      on: { at: 4 * US_PER_S },
      caption:
        'Divided by the number of Regions: three spans for each capture. The hot Regions are neighbours, and two of them stay together.',
    },
    {
      id: 'writes',
      on: { at: 8 * US_PER_S },
      caption: 'Divided by written keys: the cold Regions share a few spans, each hot one has its own.',
    },
    {
      id: 'by-hand',
      on: { at: 12 * US_PER_S },
      caption: 'No span is smaller than a Region by itself. A person may divide one at any key.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'Each time the changefeed went on from its checkpoint: nothing is missing.',
    },
  ],
  untilUs: 25 * US_PER_S,
  stopWhenDrained: true,
  rate: 0.5,
});
