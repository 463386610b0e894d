import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { CONFIG_WITHOUT_SAFE_INTERVAL, mixedTraffic } from './cdc-cluster.ts';
import { FOUR_ZONES, defineStory, OPTIMISTIC_BANK } from './story.ts';
import { RECOVERY_SITE } from './txn-parts.ts';

export const stuckLockStory = defineStory({
  id: 'stuck-lock',
  title: 'A capture resolves an abandoned lock',
  shows:
    'A client dies while it holds locks, and nobody reads those keys again. The locks hold back their Region’s resolved ts, and with it the whole ' +
    'changefeed. The capture (R-RESOLVE-STUCK-LOCKS) scans the locks of a stalled Region, checks each primary, and rolls back only expired transactions. ' +
    'Without the rule, the resolved ts never advances again.',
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
        'The second client dies and leaves locks behind. Nobody else uses the accounts, so nobody will run into them.',
    },
    {
      id: 'looked',
      on: { kind: 'puller.locks-scanned', nth: 1 },
      caption:
        'The resolved ts of Region 2 has stood still for two seconds (4 s in TiCDC), so the capture scans its locks. They have not expired, and it leaves them alone.',
    },
    {
      id: 'resolved',
      on: { kind: 'puller.lock-resolved', nth: 1 },
      caption:
        'The capture scans the locks again. Now the primary has expired, so it rolls the dead transaction back, and the resolved ts advances.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'Every raw write has arrived, and none of the dead client’s transfers is half done.',
    },
  ],
  rate: 0.2,
});
