import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { FOUR_ZONES, defineStory, STORY_CONFIG, OPTIMISTIC_BANK } from './story.ts';
import { RECOVERY_SITE } from './txn-parts.ts';

/** The story of a client that dies after locking its keys, but before it commits. */
export const txnLockHoldsResolvedTsStory = defineStory({
  id: 'txn-lock-holds-resolved-ts',
  title: 'A crashed client’s lock blocks the resolved ts',
  shows:
    'The client loses its link to store 1 and crashes while its transactions hold locks. The resolved ts of their Regions stays below the oldest lock, until ' +
    'another transaction finds that lock expired and rolls it back.',
  seed: 4,
  untilUs: 25 * US_PER_S,
  stopWhenDrained: true,
  cluster: { ...RECOVERY_SITE, azs: FOUR_ZONES, splitKeys: ['t1_r4'] },
  // The rule by which captures resolve old locks is off here. It has its own story, `stuck-lock`.
  rules: { off: ['R-RESOLVE-STUCK-LOCKS'] },
  config: STORY_CONFIG,
  workload: [
    {
      ...OPTIMISTIC_BANK,
      kind: 'bank',
      id: 'bank',
      threads: 8,
      accounts: 8,
      endAtUs: 10 * US_PER_S,
      thinkUs: 60 * US_PER_MS,
      lockTtlMs: 3_000,
    },
  ],
  commands: [
    {
      at: 4_399_000,
      do: 'fault',
      id: 'no-1',
      fault: 'cut-link',
      with: { from: 'client-1', to: 'store-1' },
    },
    { at: 4_425_500, do: 'kill', process: 'client-1' },
    { at: 6 * US_PER_S, do: 'heal', id: 'no-1' },
    { at: 6 * US_PER_S, do: 'restart', process: 'client-1' },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        'Eight threads move money between eight accounts in two Regions. Watch the resolved ts of both Regions.',
    },
    {
      id: 'dead',
      on: { kind: 'process.crashed', nth: 1 },
      caption:
        'The client crashes. Its locks remain, because the stores cannot know whether it will still commit. The resolved ts of their Regions stops advancing.',
    },
    {
      id: 'back',
      on: { kind: 'fault.healed', nth: 1 },
      caption:
        'The client restarts and runs into its own old locks. They cannot be removed until they expire, after three seconds.',
    },
    {
      id: 'resolved',
      on: { at: 7_500 * US_PER_MS },
      caption:
        'A lock has expired. Its primary is rolled back, and the whole transaction with it. The resolved ts advances again.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'No money is lost, and none of the crashed client’s unfinished transfers is visible.',
    },
  ],
});
