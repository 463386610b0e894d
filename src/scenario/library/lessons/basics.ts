import { ELECTION_SCENARIO, MERGE_SCENARIO } from './basics-runs.ts';
import { DISK_EXERCISE, ELECTION_EXERCISE, IDLE_READ_WORKLOAD, REGION_EXERCISE } from './basics-turns.ts';
import { triggerAtSeconds, type LearningPathStep } from './step.ts';

export const BASICS_LESSONS: readonly LearningPathStep[] = [
  {
    story: 'one-write',
    sets: { workload: [IDLE_READ_WORKLOAD] },
    stops: [
      {
        id: 'leader',
        on: triggerAtSeconds(0.5003),
        caption:
          'Three servers, called stores, keep the same log: a list of writes. One of them, **the leader**, handles the client’s writes.',
        points: 'write:leader',
        picture: { show: 'writes' },
      },
      {
        id: 'memory',
        on: triggerAtSeconds(0.5013),
        caption:
          'The leader has put a=1 in its log, but **only in memory**. A power failure would lose it, so the client must wait.',
        points: 'write:memory',
      },
      {
        id: 'saved',
        on: triggerAtSeconds(0.506),
        caption:
          'The leader has sent it to the other stores, its followers, and it is on disk. It is committed, so the client gets **OK**.',
        points: 'write:request',
        button: 'Stall a disk, and write',
      },
      {
        id: 'stalled',
        on: triggerAtSeconds(1.106),
        caption:
          'A follower’s disk has stalled, so store 3 has **a=2** only in memory. The client did not have to wait for it.',
        points: 'write:memory',
        button: 'Stall it, and write',
      },
      {
        id: 'majority',
        on: triggerAtSeconds(2.106),
        caption:
          'The leader has a=3 only in memory, but still responds. A write needs **a majority**: any two of the three disks.',
        points: 'write:count',
      },
      {
        id: 'stall-disks',
        on: triggerAtSeconds(2.5),
        caption:
          'Your turn: all disks have recovered. Stall any of them, and write. Can you make **the client** wait?',
        points: 'write:client',
        ...DISK_EXERCISE,
      },
    ],
  },
  {
    story: 'one-write',
    stops: [
      {
        id: 'too-few',
        on: triggerAtSeconds(3.3),
        caption:
          'Two disks have stalled. The followers have **a=4 in memory**, but do not acknowledge it to the leader. Why keep the client waiting?',
        points: 'write:memory',
        picture: { show: 'writes' },
        button: 'Cut the power',
      },
      {
        id: 'dark',
        on: triggerAtSeconds(3.45),
        caption:
          'The power fails, and **both copies are lost**. The client never got an OK, so it will retry. What if followers acknowledged early?',
        points: 'write:lost',
        button: 'Acknowledge early',
      },
      {
        id: 'disk-rule',
        on: triggerAtSeconds(3.45),
        caption:
          'The rule: a follower only acknowledges what is on its disk. Without it, the client gets an OK, but **its write is lost**.',
        points: 'write:loss',
        picture: { show: 'writes', rule: 'R-ACK-AFTER-PERSIST' },
      },
    ],
  },
  {
    run: ELECTION_SCENARIO,
    stops: [
      {
        id: 'heartbeats',
        on: triggerAtSeconds(1.5),
        caption:
          'What if the leader crashes? Its followers need to notice, so it regularly sends them “I’m alive” messages, called **heartbeats**.',
        points: 'write:speech',
        picture: { show: 'election', with: ['timers'], conceals: ['timers', 'terms'] },
        button: 'Kill store 1',
      },
      {
        id: 'timer',
        on: triggerAtSeconds(2.2),
        caption:
          'The followers are not notified of the crash. But each has **an election timer** with a random timeout, which heartbeats no longer reset.',
        points: 'write:timer',
        picture: { show: 'election', with: ['timers'], conceals: ['terms'] },
        button: 'Let it expire',
      },
      {
        id: 'request',
        on: triggerAtSeconds(2.5786),
        slowMotion: { from: 2_578_100, to: 2_578_600 },
        caption:
          'Store 3 timed out first, so it becomes **a candidate**. It starts a new numbered election period, called a term, and requests votes.',
        points: 'write:candidate',
        picture: { show: 'election', with: ['timers'] },
        button: 'Count the votes',
      },
      {
        id: 'elected',
        on: triggerAtSeconds(2.75),
        slowMotion: { from: 2_578_600, to: 2_580_600 },
        caption:
          'Its own vote and store 2’s make **a majority**, so it becomes leader. Stores vote once per term, so no term has two leaders.',
        points: 'write:count',
        button: 'Restart store 1',
      },
      {
        id: 'returned',
        on: triggerAtSeconds(4.08),
        slowMotion: { from: 4_074_200, to: 4_076_300 },
        caption:
          '**The old leader** is back. It learns of the newer term, follows store 3, and gets the write it missed. This protocol is Raft.',
        points: 'write:store-1',
      },
      {
        id: 'kill-stores',
        on: triggerAtSeconds(5.2),
        caption:
          'Your turn: kill **the leader**, or any other store, and restart them. Can one store alone elect itself?',
        points: 'write:leader',
        ...ELECTION_EXERCISE,
      },
    ],
  },
  {
    story: 'incomplete-log',
    stops: [
      {
        id: 'behind',
        on: triggerAtSeconds(2.9),
        caption:
          'Can any store become leader? The second write is committed, but the link to store 3 is slow, so it is **still missing** there.',
        points: 'write:missing',
        picture: { show: 'election' },
        button: 'Let it request votes',
      },
      {
        id: 'refused',
        on: triggerAtSeconds(3.1),
        slowMotion: { from: 3_002_400, to: 3_004_600 },
        caption:
          'Store 3 requests votes, and **both others refuse**. A leader’s log overwrites all others, and store 3’s is missing the second write.',
        points: 'write:refusal',
        button: 'Vote for it anyway',
      },
      {
        id: 'vote-rule',
        on: triggerAtSeconds(3.1),
        caption:
          'The rule: never vote for a candidate whose log is behind yours. Without it, store 3 wins, and **a committed write is lost**.',
        points: 'write:loss',
        picture: { show: 'election', rule: 'R-VOTE-LOG-CHECK' },
      },
    ],
  },
  {
    story: 'hot-region',
    stops: [
      {
        id: 'one',
        on: triggerAtSeconds(1),
        caption:
          'A Region is a range of keys. **This one** contains all keys. Its leader replicates writes to other data centers, called availability zones (AZs).',
        points: 'region:1',
        picture: { show: 'stage', conceals: ['timestamps', 'pd', 'load'], scale: 1.8 },
      },
      {
        id: 'hot',
        on: triggerAtSeconds(1.8),
        caption:
          'The dots are requests, and **the leader** measures their rate. A Region that stays this busy is a hotspot, and is split in two.',
        points: 'peer:1@1',
        picture: { show: 'stage', conceals: ['timestamps', 'pd'], scale: 1.8 },
        button: 'Split the Region',
      },
      {
        id: 'halves',
        on: triggerAtSeconds(2.49),
        caption:
          'Each half is a Region that elects its own leader. But no data has moved, and both leaders are on **store 1**.',
        points: 'store:1',
        // The leaders' load is averaged over the last second, most of which came before the split.
        picture: { show: 'stage', conceals: ['timestamps', 'pd', 'load'], scale: 1.8 },
        button: 'Transfer leader',
      },
      {
        id: 'spread',
        on: triggerAtSeconds(3.6),
        caption:
          'The cluster’s manager, the Placement Driver (PD), has transferred **one leader** to store 2. Now two stores share the load.',
        points: 'peer:1@2',
        picture: { show: 'stage', conceals: ['timestamps'], scale: 1.8 },
      },
    ],
  },
  {
    run: MERGE_SCENARIO,
    stops: [
      {
        id: 'small',
        on: triggerAtSeconds(1.9),
        caption:
          'Every Region sends its own messages, shown as arrows. To reduce them, PD can merge **Region 1** into its neighbor if both are small.',
        points: 'region:1',
        picture: { show: 'stage', conceals: ['timestamps'], scale: 1.8 },
        button: 'Start the merge',
      },
      {
        id: 'frozen',
        on: triggerAtSeconds(2.054),
        caption:
          'First, Region 1 **stops accepting writes**. Its leader has notified the followers, so all three replicas stop with the same data.',
        points: 'peer:1@1',
        button: 'Finish the merge',
      },
      {
        id: 'merged',
        on: triggerAtSeconds(2.4),
        caption:
          'Milliseconds later, **Region 2** has absorbed those keys on every store. Its leader now handles all writes.',
        points: 'peer:2@2',
      },
      {
        id: 'reshape',
        on: triggerAtSeconds(2.4),
        caption:
          'Your turn: split **the Region**, merge the parts, or transfer their leaders. Can you put a leader on every store?',
        points: 'stage:regions',
        ...REGION_EXERCISE,
      },
    ],
  },
];
