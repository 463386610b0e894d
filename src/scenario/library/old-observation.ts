import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { CONFIG_WITHOUT_SAFE_INTERVAL, mixedTraffic } from './cdc-cluster.ts';
import { FOUR_ZONES, defineStory, OPTIMISTIC_BANK } from './story.ts';
import { RECOVERY_SITE } from './txn-parts.ts';

export const staleObserveIdStory = defineStory({
  id: 'old-observation',
  title: 'Stale events from an earlier subscription',
  shows:
    'The CDC endpoint of store 1 falls behind. Meanwhile, the capture unsubscribes and resubscribes, and events with the old observe ' +
    'ID queue up behind both requests. The last of those events are locks whose commits are never observed. The endpoint drops them ' +
    '(R-OBSERVE-ID), because the new snapshot is authoritative. Otherwise it would track those locks indefinitely, and the Region’s ' +
    'resolved ts would never advance.',
  seed: 3,
  untilUs: 14 * US_PER_S,
  stopWhenDrained: true,
  cluster: { ...RECOVERY_SITE, azs: FOUR_ZONES },
  // The zones are far enough apart that a quorum takes noticeable time, so the transactions commit after the old CDC subscription has ended
  // and before the new one begins.
  config: {
    ...CONFIG_WITHOUT_SAFE_INTERVAL,
    net: { ...CONFIG_WITHOUT_SAFE_INTERVAL.net, crossAzUs: 20 * US_PER_MS },
  },
  workload: [
    mixedTraffic({ threads: 2, startAtUs: 1 * US_PER_S, endAtUs: 12 * US_PER_S, thinkUs: 200 * US_PER_MS }),
    {
      ...OPTIMISTIC_BANK,
      kind: 'bank',
      id: 'bank',
      threads: 16,
      accounts: 240,
      sumPercent: 0,
      // Run the bank workload only briefly, just after its accounts are opened, so that each thread makes a single transfer. Its keys are
      // then hardly ever locked again, which matters because a new lock on a key would replace the stale one in the lock tracker.
      startAtUs: 4_743 * US_PER_MS,
      endAtUs: 4_870 * US_PER_MS,
      thinkUs: 0,
    },
  ],
  commands: [
    {
      at: 3 * US_PER_S,
      do: 'fault',
      id: 'behind',
      fault: 'stall-lane',
      with: { process: 'store-1', lane: 'cdc' },
    },
    { at: 3_200 * US_PER_MS, do: 'pauseChangefeed', changefeed: 'cf-1' },
    { at: 4 * US_PER_S, do: 'resumeChangefeed', changefeed: 'cf-1' },
    // Heal the fault midway between the bank transfers' prewrites and their commits, which are one quorum round trip apart.
    { at: 4_897 * US_PER_MS, do: 'heal', id: 'behind' },
  ],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        'Two threads put raw keys. Later, sixteen others will move money between 240 accounts in the same Region.',
    },
    {
      id: 'behind',
      on: { kind: 'fault.began', nth: 1 },
      caption:
        'The CDC endpoint of store 1 stalls. Applied changes wait in its queue, tagged with the current observe ID.',
    },
    {
      id: 'paused',
      on: { at: 3_200 * US_PER_MS },
      caption:
        'The changefeed is paused and resumed. The unsubscribe request and the new subscription wait in the same queue.',
    },
    {
      id: 'together',
      on: { kind: 'txn.begun', nth: 2 },
      caption:
        'Sixteen transfers start concurrently. Their locks are applied together, and their commits follow one replication round later.',
    },
    {
      id: 'subscribed',
      on: { kind: 'cdc.subscribed', nth: 2 },
      caption:
        'The endpoint catches up between the locks and the commits. The Region is not observed while the new subscription waits for a read index.',
    },
    {
      id: 'snapshot',
      on: { kind: 'cdc.snapshot-taken', nth: 2 },
      caption:
        'The new subscription takes its snapshot. The endpoint has dropped the old subscription’s locks, and the scan finds those that still exist.',
    },
    { id: 'drained', on: { kind: 'run.drained', nth: 1 }, caption: 'Every transaction has been replicated.' },
  ],
  rate: 0.3,
});
