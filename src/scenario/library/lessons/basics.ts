import type { PaneOptions } from '../staging.ts';
import { ELECTION_SCENARIO, MERGE_SCENARIO } from './basics-runs.ts';
import { DISK_EXERCISE, ELECTION_EXERCISE, IDLE_READ_WORKLOAD, REGION_EXERCISE } from './basics-turns.ts';
import { triggerAtSeconds, type LearningPathStep } from './step.ts';

const WRITES: PaneOptions = { showsWrites: true };
const ELECTION_PANE_OPTIONS: PaneOptions = { showsWrites: true, showsElection: true };
const CLUSTER_PANE_OPTIONS: PaneOptions = { hides: ['chart'], conceals: ['timestamps'], isLarge: true };

export const BASICS_LESSONS: readonly LearningPathStep[] = [
  {
    story: 'one-write',
    sets: { workload: [IDLE_READ_WORKLOAD] },
    panes: WRITES,
    stops: [
      {
        id: 'leader',
        on: triggerAtSeconds(0.5003),
        caption:
          'Three servers, called stores, keep the same log: a list of writes. One of them, **the leader**, takes the client’s writes.',
        points: 'write:leader',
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
          'The leader has sent it to the others, its followers, and it is on disk. It is safe, or committed: the client gets **OK**.',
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
          'The leader has a=3 only in memory, and still answers. A write needs **a majority**: any two disks of the three.',
        points: 'write:count',
      },
      {
        id: 'stall-disks',
        on: triggerAtSeconds(2.5),
        caption:
          'Your turn: all disks work again. Stall any of them, and write. Can you make **the client** wait?',
        points: 'write:client',
        ...DISK_EXERCISE,
      },
    ],
  },
  {
    story: 'one-write',
    panes: WRITES,
    stops: [
      {
        id: 'too-few',
        on: triggerAtSeconds(3.3),
        caption:
          'Two disks have stalled. The followers have **a=4 in memory**, but confirm nothing to the leader. Why keep the client waiting?',
        points: 'write:memory',
        button: 'Cut the power',
      },
      {
        id: 'dark',
        on: triggerAtSeconds(3.45),
        caption:
          'The power fails, and **both copies are gone**. The client was promised nothing, and will retry. What if the followers had confirmed early?',
        points: 'write:lost',
        button: 'Confirm early',
      },
      {
        id: 'disk-rule',
        on: triggerAtSeconds(3.45),
        caption:
          'The rule: a follower confirms only what is on its disk. Without it, the client is told OK, and **its write is lost**.',
        points: 'write:loss',
        without: 'R-ACK-AFTER-PERSIST',
      },
    ],
  },
  {
    run: ELECTION_SCENARIO,
    panes: { ...ELECTION_PANE_OPTIONS, showsTimers: true },
    stops: [
      {
        id: 'heartbeats',
        on: triggerAtSeconds(1.5),
        caption:
          'What if the leader dies? Its followers must notice, so it sends them **heartbeats** for as long as it lives.',
        points: 'write:speech',
        panes: { conceals: ['timers', 'terms'] },
        button: 'Kill store 1',
      },
      {
        id: 'timer',
        on: triggerAtSeconds(2.2),
        caption:
          'Nobody is told of the death. But each follower has **a timer** of random length, and no heartbeat resets it any more.',
        points: 'write:timer',
        panes: { conceals: ['terms'] },
        button: 'Let it run out',
      },
      {
        id: 'request',
        on: triggerAtSeconds(2.5786),
        slowMotion: { from: 2_578_100, to: 2_578_600 },
        caption:
          'Store 3’s timer ran out first, so it is **a candidate**. It begins a new numbered term of office, and asks for votes.',
        points: 'write:candidate',
        button: 'Count the votes',
      },
      {
        id: 'elected',
        on: triggerAtSeconds(2.75),
        slowMotion: { from: 2_578_600, to: 2_580_600 },
        caption:
          'Its own vote and store 2’s are **a majority**, so it leads. Each store votes once per term, so no term has two leaders.',
        points: 'write:count',
        button: 'Restart store 1',
      },
      {
        id: 'returned',
        on: triggerAtSeconds(4.08),
        slowMotion: { from: 4_074_200, to: 4_076_300 },
        caption:
          '**The old leader** is back. It hears of the newer term, follows store 3, and gets the write it missed. This protocol is Raft.',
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
    panes: ELECTION_PANE_OPTIONS,
    stops: [
      {
        id: 'behind',
        on: triggerAtSeconds(2.9),
        caption:
          'May any store lead? The second write is committed, but its way to store 3 is slow, so it is **still missing** there.',
        points: 'write:missing',
        button: 'Let it ask for votes',
      },
      {
        id: 'refused',
        on: triggerAtSeconds(3.1),
        slowMotion: { from: 3_002_400, to: 3_004_600 },
        caption:
          'Store 3 asks for votes, and **both others refuse**. A leader’s log overrules all others, and store 3’s lacks the second write.',
        points: 'write:refusal',
        button: 'Vote for it anyway',
      },
      {
        id: 'vote-rule',
        on: triggerAtSeconds(3.1),
        caption:
          'The rule: never vote for a log that is behind your own. Without it, store 3 wins, and **a committed write is lost**.',
        points: 'write:loss',
        without: 'R-VOTE-LOG-CHECK',
      },
    ],
  },
  {
    story: 'hot-region',
    panes: CLUSTER_PANE_OPTIONS,
    stops: [
      {
        id: 'one',
        on: triggerAtSeconds(1),
        caption:
          'A range of keys is a Region. **This one** holds all keys. Its leader appends writes to copies in other data centres, or zones.',
        points: 'region:1',
        panes: { showsLoad: false, showsPd: false },
      },
      {
        id: 'hot',
        on: triggerAtSeconds(1.8),
        caption:
          'The dots are requests, and **the leader** counts them per second. A Region that stays this busy is hot, and is split in two.',
        points: 'peer:1@1',
        panes: { showsPd: false },
        button: 'Split the Region',
      },
      {
        id: 'halves',
        on: triggerAtSeconds(2.49),
        caption:
          'Each half is a Region, with an election and a leader of its own. But no data has moved, and **store 1** leads both.',
        points: 'store:1',
        // Hide the leaders' load at this caption: it is averaged over the last second, most of which came before the split.
        panes: { showsLoad: false, showsPd: false },
        button: 'Move a leader',
      },
      {
        id: 'spread',
        on: triggerAtSeconds(3.6),
        caption:
          'The cluster’s manager, the Placement Driver (PD), has moved **one leader** to store 2. Now two stores share the load.',
        points: 'peer:1@2',
      },
    ],
  },
  {
    run: MERGE_SCENARIO,
    panes: CLUSTER_PANE_OPTIONS,
    stops: [
      {
        id: 'small',
        on: triggerAtSeconds(1.9),
        caption:
          'Every Region costs messages: the arrows. To save them, PD can merge **Region 1** into its neighbour, if both are small.',
        points: 'region:1',
        button: 'Begin the merge',
      },
      {
        id: 'frozen',
        on: triggerAtSeconds(2.054),
        caption:
          'First, Region 1 **takes no more writes**. Its leader has told the followers, so all three copies stop with the same data.',
        points: 'peer:1@1',
        button: 'Finish the merge',
      },
      {
        id: 'merged',
        on: triggerAtSeconds(2.4),
        caption:
          'Milliseconds later, **Region 2** has taken over those keys on every store. Its leader now takes all writes.',
        points: 'peer:2@2',
      },
      {
        id: 'reshape',
        on: triggerAtSeconds(2.4),
        caption:
          'Your turn: split **the Region**, merge the parts, or move their leaders. Can you give every store a Region to lead?',
        points: 'stage:regions',
        ...REGION_EXERCISE,
      },
    ],
  },
];
