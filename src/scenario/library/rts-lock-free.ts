import type { RegionId, StoreId } from '../../model/ids.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { ScenarioCommand } from '../document/document.ts';
import { CONFIG_WITHOUT_SAFE_INTERVAL, CDC_CLUSTER } from './cdc-cluster.ts';
import { defineStory } from './story.ts';

const STALL_AT_US = 2 * US_PER_S;
const HEAL_AT_US = 5 * US_PER_S;

/** Returns commands that stop a store from applying a Region, so that a put of `key` stays in flight there. */
function stuckWrite(store: StoreId, region: RegionId, key: string): ScenarioCommand[] {
  const id = `slow-apply-${region}`;
  const stallParams = { process: `store-${store}`, lane: 'apply', region };
  return [
    { at: STALL_AT_US, do: 'fault', id, fault: 'stall-lane', with: stallParams },
    { at: STALL_AT_US + 200 * US_PER_MS, do: 'put', key, value: 'stuck' },
    { at: HEAL_AT_US, do: 'heal', id },
  ];
}

const ledBy = (leader: StoreId) => ({ voters: [1, 2, 3], leader, mib: 0, keys: 0 }) as const;

export const resolvedTsLockFreeStory = defineStory({
  id: 'rts-lock-free',
  title: 'Resolved ts without a lock per write',
  shows:
    'Store 1 takes a memory lock for each RawKV write, as TiKV does. Store 2 does not: it assigns a write’s timestamp when proposing ' +
    'it, so the first unapplied write in a Region’s log is the oldest. One write gets stuck on each store. The lock blocks every ' +
    'Region on store 1, while on store 2 only the write’s own Region is blocked.',
  seed: 12,
  cluster: {
    ...CDC_CLUSTER,
    stores: [{ az: 'az-1' }, { az: 'az-2', rawResolvedTs: 'lock-free' }, { az: 'az-3' }],
    splitKeys: ['g', 'm', 's'],
    regions: [ledBy(1), ledBy(1), ledBy(2), ledBy(2)],
  },
  config: CONFIG_WITHOUT_SAFE_INTERVAL,
  commands: [
    ...stuckWrite(1, 2, 'h'),
    ...stuckWrite(2, 4, 'x'),
    ...['b', 'n'].map((key): ScenarioCommand => ({ at: 3 * US_PER_S, do: 'put', key, value: 'fine' })),
  ].sort((a, b) => a.at - b.at),
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        'Store 1 is the leader of Regions 1 and 2, and locks each write. Store 2 is the leader of Regions 3 and 4, and does not use locks.',
    },
    {
      id: 'stuck',
      on: { kind: 'raw.proposed', nth: 1 },
      caption: 'Regions 2 and 4 stop applying, each with one write in flight.',
    },
    {
      id: 'apart',
      on: { at: 3_500 * US_PER_MS },
      caption:
        'The lock on store 1 blocks Region 1 as well. On store 2, only Region 4 is blocked, and Region 3 keeps advancing.',
    },
    {
      id: 'healed',
      on: { at: HEAL_AT_US },
      caption:
        'Both writes are applied, and all Regions catch up. Neither approach let the resolved ts pass an in-flight write.',
    },
  ],
  untilUs: 7 * US_PER_S,
  rate: 0.4,
});
