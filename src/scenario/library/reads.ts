import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { ClusterSpec, ScenarioCommand } from '../document/document.ts';
import type { BankWorkload } from '../workloads/bank.ts';
import { DEFAULT_READS } from '../workloads/reads.ts';
import type { ReadsWorkload } from '../workloads/reads.ts';
import { defineStory, STORY_CONFIG, OPTIMISTIC_BANK } from './story.ts';
import type { Story } from './story.ts';
import { TWO_ACCOUNT_SPLIT_KEYS, twoAccountWorkload } from './txn-parts.ts';

/** The stories of readers in a distant zone (docs/protocols/reads.md). A bank workload makes its first transfer exactly at its start time. */

const DISTANT_CLUSTER: Partial<ClusterSpec> = {
  distances: [
    { between: ['az-1', 'az-3'], roundTripUs: 30 * US_PER_MS },
    { between: ['az-2', 'az-3'], roundTripUs: 30 * US_PER_MS },
  ],
};

/** The size of the note column in each bank account. Rows are long so that values make up most of the traffic cost. */
const NOTE_BYTES = 16_000;

function bank(changes: Partial<BankWorkload>): BankWorkload {
  const workloadDefaults = {
    threads: 1,
    startAtUs: 200 * US_PER_MS,
    thinkUs: 100 * US_PER_MS,
    sumPercent: 0,
  };
  return { ...OPTIMISTIC_BANK, kind: 'bank', id: 'bank', ...workloadDefaults, ...changes };
}

function reader(id: string, changes: Partial<ReadsWorkload>): ReadsWorkload {
  return {
    ...DEFAULT_READS,
    kind: 'reads',
    id,
    az: 'az-3',
    replicaRead: 'closest-replicas',
    startAtUs: 500 * US_PER_MS,
    ...changes,
  };
}

function during(
  from: number,
  until: number,
  id: string,
  fault: string,
  given: Record<string, string | number>,
): ScenarioCommand[] {
  return [
    { at: from, do: 'fault', id, fault, with: given },
    { at: until, do: 'heal', id },
  ];
}

const inOrder = (...commands: ScenarioCommand[]) => commands.sort((a, b) => a.at - b.at);

/**
 * A bank workload that only creates accounts 0 to 9. In `ONE_TRANSFER`, the second client then moves money between accounts 0 and 1, in
 * Regions 1 and 2.
 */
const ACCOUNT_SETUP_WORKLOAD = bank({ endAtUs: 500 * US_PER_MS, noteBytes: NOTE_BYTES });
const ONE_TRANSFER = twoAccountWorkload({
  id: 'transfer',
  startAtUs: 2 * US_PER_S,
  endAtUs: 3 * US_PER_S,
  thinkUs: 0,
});

/**
 * Returns commands that kill a client in the middle of a commit, after the primary key is committed. Each step of its transaction takes 0.4
 * s in Region 2. After its restart, the client resolves the remaining lock.
 */
function diesHalfway(backAt: number): ScenarioCommand[] {
  const link = { from: 'client-2', to: 'store-2' };
  return [
    ...during(1_900 * US_PER_MS, 3_700 * US_PER_MS, 'slow', 'slow-link', {
      ...link,
      ways: 'one',
      addUs: 400 * US_PER_MS,
    }),
    ...during(3_400 * US_PER_MS, 3_700 * US_PER_MS, 'cut', 'cut-link', link),
    { at: 3_450 * US_PER_MS, do: 'kill', process: 'client-2' },
    { at: backAt, do: 'restart', process: 'client-2' },
  ];
}

const threeWays = defineStory({
  id: 'reads-three-ways',
  title: 'Three ways to read from a remote zone',
  shows:
    'PD and all leaders are in AZ 1, and three readers are 30 ms away in AZ 3. A follower read must get a read index from the leader ' +
    'first, so it is as slow as a leader read. But the data stays within the zone, so it costs far less. Only a stale read is served ' +
    'locally, and is fast.',
  untilUs: 10 * US_PER_S,
  cluster: { ...DISTANT_CLUSTER, leaderAz: 'az-1', splitKeys: ['t1_r3', 't1_r6'] },
  config: STORY_CONFIG,
  workload: [
    bank({ accounts: 9, noteBytes: NOTE_BYTES }),
    reader('leader', { replicaRead: 'leader', accounts: 3 }),
    reader('nearest', { firstAccount: 3, accounts: 3, startAtUs: 2_500 * US_PER_MS }),
    reader('stale', { firstAccount: 6, stalenessUs: 5 * US_PER_S }),
  ],
  beats: [
    {
      id: 'leader',
      on: { at: 0 },
      caption:
        'A reader in AZ 3 gets a timestamp from PD, then the value from the leader. That takes two 30 ms round trips and 16 kB of cross-AZ traffic.',
    },
    {
      id: 'nearest',
      on: { kind: 'read.served', nth: 1, process: 'reader-nearest' },
      caption:
        'A second reader queries store 3, which must get a read index from the leader. That is two round trips again, but the value stays in the zone.',
    },
    {
      id: 'stale',
      on: { kind: 'read.served', nth: 1, process: 'reader-stale' },
      caption:
        'A third reads as of 5 s ago. That is below store 3’s safe ts, so it serves the read locally in under a millisecond.',
      tryNext: 'setReads reader=stale stalenessUs=200ms',
    },
  ],
  rate: 0.5,
});

const transferWorkload = (id: string, startAtUs: number, endAtUs: number) =>
  twoAccountWorkload({ id, startAtUs, endAtUs, balance: 1_000, thinkUs: 50 * US_PER_MS, asyncCommit: true });

/** A short think time, so that a transfer begins promptly whatever pause is drawn. */
const AT_ONCE = { thinkUs: 10 * US_PER_MS };

const followerWaits = defineStory({
  id: 'reads-follower-waits',
  title: 'What a follower read waits for',
  shows:
    'A follower read must be as fresh as a leader read, so the follower first applies its log up to the leader’s read index ' +
    '(R-REPLICA-APPLIED). Async commit requires more: the leader raises its max ts for the read (R-REPLICA-MAX-TS), and checks for ' +
    'locks that are not in the log yet (R-REPLICA-LOCKS). Only the current leader can do that (R-REPLICA-LOCKS-AT-LEADER).',
  untilUs: 10 * US_PER_S,
  stopWhenDrained: true,
  cluster: DISTANT_CLUSTER,
  // The safe ts is advanced rarely here. Each advance also raises the stores' max ts, which would hide a read that fails to raise it.
  config: {
    ...STORY_CONFIG,
    reads: { ...STORY_CONFIG.reads, advanceTsIntervalUs: 3 * US_PER_S },
  },
  workload: [
    transferWorkload('bank', 200 * US_PER_MS, 500 * US_PER_MS),
    transferWorkload('unapplied', 1_100 * US_PER_MS, 1_500 * US_PER_MS),
    { ...transferWorkload('stalled', 2_100 * US_PER_MS, 2_300 * US_PER_MS), ...AT_ONCE },
    transferWorkload('slow', 3_100 * US_PER_MS, 4_300 * US_PER_MS),
    { ...transferWorkload('moved', 5_250 * US_PER_MS, 5_450 * US_PER_MS), ...AT_ONCE },
    reader('far', { keys: 0, threads: 3, thinkUs: 20 * US_PER_MS, endAtUs: 7 * US_PER_S }),
  ],
  commands: inOrder(
    ...during(1 * US_PER_S, 1_700 * US_PER_MS, 'apply', 'stall-lane', { process: 'store-3', lane: 'apply' }),
    ...during(2 * US_PER_S, 2_700 * US_PER_MS, 'storage-1', 'stall-lane', {
      process: 'store-1',
      lane: 'storage',
    }),
    ...during(3 * US_PER_S, 4_500 * US_PER_MS, 'writer', 'slow-link', {
      from: 'client-1',
      to: 'store-1',
      ways: 'one',
      addUs: 150 * US_PER_MS,
    }),
    ...during(5 * US_PER_S, 6_500 * US_PER_MS, 'news', 'slow-link', {
      from: 'store-2',
      to: 'store-3',
      ways: 'one',
      addUs: 700 * US_PER_MS,
    }),
    ...during(5 * US_PER_S, 5_800 * US_PER_MS, 'storage-2', 'stall-lane', {
      process: 'store-2',
      lane: 'storage',
    }),
    { at: 5 * US_PER_S, do: 'transferLeader', region: 1, store: 2 },
    { at: 5_450 * US_PER_MS, do: 'read', reader: 'far', key: 't1_r0' },
  ),
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        'Money moves between two accounts using async commit. A reader in AZ 3 reads both from store 3, a follower.',
    },
    {
      id: 'apply',
      on: { at: 1 * US_PER_S },
      caption:
        'Store 3 briefly stops applying its log. Its reads get a read index beyond its applied index, and have to wait.',
    },
    {
      id: 'lock',
      on: { at: 2 * US_PER_S },
      caption:
        'A transfer stalls briefly before reaching the log. Its locks are only in the leader’s memory, so the leader returns them with the read index.',
    },
    {
      id: 'max-ts',
      on: { at: 3 * US_PER_S },
      caption:
        'Now the writer is slow for a while, and reads overtake its locks. The leader has raised its max ts for each of them, so the transfers commit above those reads.',
    },
    {
      id: 'moved',
      on: { at: 5 * US_PER_S },
      caption:
        'Store 2 becomes leader, but store 3 does not know yet. Its read index request goes to store 1, which forwards it to store 2, where the locks are.',
    },
    {
      id: 'drained',
      on: { kind: 'run.drained', nth: 1 },
      caption: 'Every read saw all earlier commits. Now break it.',
    },
  ],
  rate: 0.3,
});

const zoneCut = defineStory({
  id: 'reads-zone-cut',
  title: 'What can an isolated zone still read?',
  shows:
    'Reading the latest data requires PD and a leader, so those reads fail as soon as the zone is isolated. Stale reads as of 5 s ago ' +
    'continue until the zone’s safe ts is 5 s old. When the partition heals, the zone’s store is slow to catch up. It does not advance ' +
    'its safe ts until it has the data (R-SAFE-TS-INDEX), or serve reads above the old safe ts (R-STALE-SAFE-TS).',
  untilUs: 16 * US_PER_S,
  cluster: { ...DISTANT_CLUSTER, leaderAz: 'az-1', splitKeys: ['t1_r3', 't1_r6'] },
  config: STORY_CONFIG,
  workload: [
    bank({ accounts: 9 }),
    reader('leader', { replicaRead: 'leader' }),
    reader('nearest', {}),
    reader('stale', { stalenessUs: 5 * US_PER_S }),
  ],
  commands: inOrder(
    ...during(6 * US_PER_S, 12 * US_PER_S, 'cut', 'partition-az', { az: 'az-3' }),
    ...during(12 * US_PER_S, 14_500 * US_PER_MS, 'apply', 'stall-lane', {
      process: 'store-3',
      lane: 'apply',
    }),
  ),
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        'Three readers are in AZ 3. One reads from the leaders, one from the nearest replica, and one will read as of 5 s ago.',
    },
    {
      id: 'cut',
      on: { at: 6 * US_PER_S },
      caption:
        'AZ 3 is isolated. Reads of the latest data cannot get a timestamp. Store 3’s safe ts stops advancing, but stale reads are still below it.',
    },
    {
      id: 'over',
      on: { kind: 'txn.refused', nth: 1, process: 'store-3' },
      caption: 'The safe ts is 5 s old. Store 3 returns DataIsNotReady, and no other replica is reachable.',
    },
    {
      id: 'back',
      on: { at: 12 * US_PER_S },
      caption:
        'The zone is back, but store 3 has yet to apply what it missed. The new safe ts waits for that, and stale reads go to the leaders.',
    },
    {
      id: 'caught-up',
      on: { at: 14_500 * US_PER_MS },
      caption: 'Store 3 catches up, and serves its zone’s reads again. Now break it.',
    },
  ],
  rate: 0.7,
});

const lockHoldsSafeTs = defineStory({
  id: 'reads-lock-holds-safe-ts',
  title: 'One lock sends all stale reads to the leader',
  shows:
    'A client crashes and leaves one lock in Region 2. The whole Region’s safe ts stays below that lock, so stale reads of other ' +
    'accounts soon fall back to the leader, and their latency and traffic cost jump. A new leader must find the lock before it ' +
    'advances the safe ts (R-SAFE-TS-LOCKS).',
  untilUs: 10 * US_PER_S,
  cluster: { ...DISTANT_CLUSTER, splitKeys: TWO_ACCOUNT_SPLIT_KEYS, clients: 2 },
  config: STORY_CONFIG,
  workload: [
    ACCOUNT_SETUP_WORKLOAD,
    ONE_TRANSFER,
    reader('far', { firstAccount: 2, stalenessUs: 1_500 * US_PER_MS }),
  ],
  commands: inOrder(...diesHalfway(7 * US_PER_S), {
    at: 5 * US_PER_S,
    do: 'transferLeader',
    region: 2,
    store: 1,
  }),
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        'A reader in AZ 3 reads accounts 2 to 9 as of 1.5 s ago, from store 3. They are in Region 2, and so is account 1.',
    },
    {
      id: 'dead',
      on: { kind: 'process.crashed', nth: 1 },
      caption:
        'A client crashes with its transfer half committed. Its lock on account 1 blocks Region 2’s safe ts.',
    },
    {
      id: 'refused',
      on: { kind: 'txn.refused', nth: 1, process: 'store-3' },
      caption:
        'The reads are now above that safe ts. Store 3 returns DataIsNotReady, so each value comes from the leader, 30 ms away.',
    },
    {
      id: 'moved',
      on: { at: 5 * US_PER_S },
      caption:
        'Store 1 becomes leader of Region 2. It scans the locks first, so the safe ts does not advance.',
    },
    {
      id: 'resolved',
      on: { at: 7 * US_PER_S },
      caption:
        'The client is back, and commits the lock. Two rounds later, store 3 serves reads again. Now break it.',
    },
  ],
  rate: 0.5,
});

const throughMerge = defineStory({
  id: 'reads-through-merge',
  title: 'The safe ts through merges and a split',
  shows:
    'A safe ts covers a key range, so it must change when the range does. A merged Region takes the lower of the two ' +
    '(R-SAFE-TS-MERGE-MIN), and a newly split Region starts without one. The source of a merge stops advancing its safe ts as soon as ' +
    'PrepareMerge commits, because the target may write its keys from then on (R-SAFE-TS-MERGE-STOP).',
  untilUs: 14 * US_PER_S,
  cluster: { ...DISTANT_CLUSTER, splitKeys: TWO_ACCOUNT_SPLIT_KEYS, clients: 3 },
  config: STORY_CONFIG,
  workload: [
    ACCOUNT_SETUP_WORKLOAD,
    ONE_TRANSFER,
    twoAccountWorkload({
      id: 'later',
      startAtUs: 10 * US_PER_S,
      endAtUs: 10_500 * US_PER_MS,
      thinkUs: 100 * US_PER_MS,
    }),
    reader('far', { firstAccount: 2, stalenessUs: 1_500 * US_PER_MS }),
  ],
  commands: inOrder(
    ...diesHalfway(6 * US_PER_S),
    { at: 4_700 * US_PER_MS, do: 'mergeRegion', region: 2, target: 1 },
    { at: 7 * US_PER_S, do: 'splitRegion', region: 1, key: 't1_r1' },
    { at: 8 * US_PER_S, do: 'transferLeader', region: 1, store: 2 },
    ...[1, 3].flatMap((store) =>
      during(8_800 * US_PER_MS, 12 * US_PER_S, `apply-${store}`, 'stall-lane', {
        process: `store-${store}`,
        lane: 'apply',
        region: 3,
      }),
    ),
    { at: 9 * US_PER_S, do: 'mergeRegion', region: 3, target: 1 },
  ),
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        'Account 0 is in Region 1, and the others are in Region 2. A reader in AZ 3 reads as of 1.5 s ago.',
    },
    {
      id: 'dead',
      on: { kind: 'process.crashed', nth: 1 },
      caption: 'A client crashes, leaving a lock that blocks Region 2’s safe ts. Region 1’s keeps advancing.',
    },
    {
      id: 'merged',
      on: { kind: 'region.merge-committed', nth: 1 },
      caption: 'Region 1 absorbs Region 2 with its lock. Its safe ts falls to the lower of the two.',
    },
    {
      id: 'split',
      on: { at: 7 * US_PER_S },
      caption:
        'The lock is resolved, and the Region splits again. The new Region 3 has no safe ts until its leader’s next round.',
    },
    {
      id: 'lagging',
      on: { at: 9 * US_PER_S },
      caption:
        'Region 3 is merged back, but only store 2 applies the merge and accepts writes. Store 1 is still Region 3’s leader, and must stop advancing its safe ts.',
    },
    {
      id: 'caught-up',
      on: { at: 12 * US_PER_S },
      caption:
        'Stores 1 and 3 catch up. Neither let its safe ts pass a write that it was missing. Now break it.',
    },
  ],
  rate: 0.6,
});

const tooOld = defineStory({
  id: 'reads-too-old',
  title: 'A stale read below the GC safe point',
  shows:
    'Old versions are kept for 2 s here, and for ten minutes in a real cluster. A reader requests data as of 5 s ago. The store cannot ' +
    'distinguish a garbage-collected version from one that never existed, so the client compares its timestamp with the GC safe point, ' +
    'and fails with error 9006 (R-STALE-GC). Without the rule, accounts are missing from the result.',
  untilUs: 9 * US_PER_S,
  cluster: DISTANT_CLUSTER,
  config: {
    ...STORY_CONFIG,
    pd: { ...STORY_CONFIG.pd, gcLifeTimeUs: 2 * US_PER_S, gcRunIntervalUs: 500 * US_PER_MS },
    store: { ...STORY_CONFIG.store, gcPollUs: 250 * US_PER_MS },
    reads: { ...STORY_CONFIG.reads, gcNoticeUs: 1 * US_PER_S },
  },
  workload: [bank({ accounts: 4 }), reader('far', { stalenessUs: 1_500 * US_PER_MS })],
  commands: [{ at: 6 * US_PER_S, do: 'setReads', reader: 'far', stalenessUs: 5 * US_PER_S }],
  beats: [
    {
      id: 'start',
      on: { at: 0 },
      caption:
        'A reader in AZ 3 reads as of 1.5 s ago. Versions are kept for 2 s after they are overwritten.',
    },
    {
      id: 'collected',
      on: { kind: 'gc.collected', nth: 1 },
      caption:
        'The stores garbage collect old versions. They learn each safe point a second later than the reader does.',
    },
    {
      id: 'too-old',
      on: { at: 6 * US_PER_S },
      caption:
        'The reader now reads as of 5 s ago, below the safe point. It discards each response, and fails with error 9006. Now break it.',
    },
  ],
  rate: 0.5,
});

export const READ_STORIES: readonly Story[] = [
  threeWays,
  zoneCut,
  lockHoldsSafeTs,
  tooOld,
  followerWaits,
  throughMerge,
];
