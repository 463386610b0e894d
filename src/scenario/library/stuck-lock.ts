import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { CONFIG_WITHOUT_SAFE_INTERVAL, mixedTraffic } from './cdc-cluster.ts';
import { FOUR_ZONES, defineStory, OPTIMISTIC_BANK } from './story.ts';
import { RECOVERY_SITE } from './txn-parts.ts';

export const stuckLockStory = defineStory({
  id: 'stuck-lock',
  title: 'A capture resolves an abandoned lock',
  shows:
    'A client crashes while holding locks, and those keys are never read again. The locks block their Region’s resolved ts, and ' +
    'therefore the whole changefeed. The capture scans the stalled Region’s locks, checks each primary, and rolls back only expired ' +
    'transactions (R-RESOLVE-STUCK-LOCKS). Without the rule, the resolved ts never advances again.',
  seed: 4,
  untilUs: 14 * US_PER_S,
  stopWhenDrained: true,
  cluster: { ...RECOVERY_SITE, azs: FOUR_ZONES, splitKeys: ['m'], clients: 2 },
  config: CONFIG_WITHOUT_SAFE_INTERVAL,
  workload: [
    mixedTraffic({ threads: 3, startAtUs: 1 * US_PER_S, endAtUs: 10 * US_PER_S, thinkUs: 60 * US_PER_MS }),
    {
      ...OPTIMISTIC_BANK,
      kind: 'bank',
      id: 'bank',
      threads: 4,
      accounts: 8,
      startAtUs: 300 * US_PER_MS,
      // The workload ends before the dead client is back, so that client never runs into its own locks.
      endAtUs: 2_200 * US_PER_MS,
      sumPercent: 0,
    },
  ],
  commands: [
    {
      at: 0,
      do: 'fault',
      id: 'slow',
      fault: 'slow-link',
      with: { from: 'client-2', to: 'pd-1', ways: 'one', addUs: 400 * US_PER_MS },
    },
    { at: 2_200 * US_PER_MS, do: 'kill', process: 'client-2' },
    { at: 2_200 * US_PER_MS, do: 'heal', id: 'slow' },
    { at: 10 * US_PER_S, do: 'restart', process: 'client-2' },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        'One client puts raw keys, and another moves money between eight accounts in Region 2. The second client’s link to PD is slow, so its locks wait 0.4 s ' +
        'longer for a commit ts.',
    },
    {
      id: 'dead',
      on: { kind: 'process.crashed', nth: 1 },
      caption:
        'The second client crashes and leaves locks behind. No other client uses these accounts, so none will resolve the locks.',
    },
    {
      id: 'looked',
      on: { kind: 'puller.locks-scanned', nth: 1 },
      caption:
        'Region 2’s resolved ts has been stuck for two seconds (4 s in TiCDC), so the capture scans its locks. They have not expired, so it leaves them alone.',
    },
    {
      id: 'resolved',
      on: { kind: 'puller.lock-resolved', nth: 1 },
      caption:
        'The capture scans the locks again. The primary has now expired, so it rolls back the abandoned transaction, and the resolved ts advances.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption:
        'Every raw write has been replicated, and none of the crashed client’s transfers is partially applied.',
    },
  ],
  rate: 0.2,
});
