import type { Panes } from '../staging.ts';
import { ELECTION, MERGE } from './basics-runs.ts';
import { DISK_TURN, ELECTION_TURN, IDLE_READER, REGION_TURN } from './basics-turns.ts';
import { at, PICTURE_ALONE, type PathStep } from './step.ts';

const WRITES: Panes = { showsWrites: true };
const CLUSTER: Panes = { hides: ['chart'], conceals: ['timestamps'], isLarge: true };
const LOG: Panes = { hides: PICTURE_ALONE, showsLog: true, conceals: ['terms'] };

export const BASICS: readonly PathStep[] = [
  {
    story: 'one-write',
    sets: { workload: [IDLE_READER] },
    panes: WRITES,
    stops: [
      {
        id: 'leader',
        on: at(0.5003),
        caption:
          'Three servers, called stores, keep the same log: a list of writes. One of them, **the leader**, takes the client’s writes.',
        points: 'write:leader',
      },
      {
        id: 'memory',
        on: at(0.5013),
        caption:
          'The leader has put a=1 in its log, but **only in memory**. A power failure would lose it, so the client must wait.',
        points: 'write:memory',
      },
      {
        id: 'saved',
        on: at(0.506),
        caption:
          'The leader has sent it to the others, its followers, and it is on disk. It is safe, or committed: the client gets **OK**.',
        points: 'write:request',
        button: 'Stall a disk, and write',
      },
      {
        id: 'stalled',
        on: at(1.106),
        caption:
          'A follower’s disk has stalled, so store 3 has **a=2** only in memory. The client did not have to wait for it.',
        points: 'write:memory',
        button: 'Stall it, and write',
      },
      {
        id: 'majority',
        on: at(2.106),
        caption:
          'The leader has a=3 only in memory, and still answers. A write needs **a majority**: any two disks of the three.',
        points: 'write:count',
      },
      {
        id: 'stall-disks',
        on: at(2.5),
        caption:
          'Your turn: all disks work again. Stall any of them, and write. Can you make **the client** wait?',
        points: 'write:client',
        ...DISK_TURN,
      },
    ],
  },
  {
    story: 'one-write',
    panes: WRITES,
    stops: [
      {
        id: 'too-few',
        on: at(3.3),
        caption:
          'Two disks have stalled. The followers have **a=4 in memory**, but confirm nothing to the leader. Why keep the client waiting?',
        points: 'write:memory',
        button: 'Cut the power',
      },
      {
        id: 'dark',
        on: at(3.45),
        caption:
          'The power fails, and **both copies are gone**. The client was promised nothing, and will retry. What if the followers had confirmed early?',
        points: 'write:lost',
        button: 'Confirm early',
      },
      {
        id: 'disk-rule',
        on: at(3.45),
        caption:
          'The rule: a follower confirms only what is on its disk. Without it, the client is told OK, and **its write is lost**.',
        points: 'run:receipt',
        pairOf: 'R-ACK-AFTER-PERSIST',
        panes: { conceals: ['terms'] },
      },
    ],
  },
  {
    run: ELECTION,
    panes: CLUSTER,
    stops: [
      {
        id: 'heartbeats',
        on: at(1.5),
        caption:
          'A range of keys, a Region, has a copy in each data centre, or zone. **Its leader** sends writes, and heartbeats: “I am alive.”',
        points: 'peer:1@1',
        button: 'Kill store 1',
      },
      {
        id: 'timer',
        on: at(2.2),
        caption:
          'Nobody is told of the death. But each follower has **a timer** of random length, and no heartbeat resets it any more.',
        points: 'peer:1@3',
        button: 'Let it run out',
      },
      {
        id: 'request',
        on: at(2.579),
        caption:
          'Store 3’s timer ran out first, so it is **a candidate**. It begins a new numbered term of office, and asks for votes.',
        points: 'peer:1@3',
        button: 'Count the votes',
      },
      {
        id: 'elected',
        on: at(2.75),
        caption:
          'Its own vote and store 2’s are **a majority**, so it leads. Each store votes once per term, so no term has two leaders.',
        points: 'peer:1@3',
        button: 'Restart store 1',
      },
      {
        id: 'returned',
        on: at(5.2),
        caption:
          '**The old leader** is back. It hears of the newer term, follows store 3, and gets the writes it missed. This protocol is Raft.',
        points: 'peer:1@1',
      },
      {
        id: 'kill-stores',
        on: at(5.2),
        caption:
          'Your turn: kill **the leader**, or any other store, and restart them. Can one store alone elect itself?',
        points: 'peer:1@3',
        ...ELECTION_TURN,
      },
    ],
  },
  {
    story: 'incomplete-log',
    panes: LOG,
    stops: [
      {
        id: 'behind',
        on: at(2.9),
        caption:
          'May any store lead? Each row is a store’s log. The second write is committed, but **store 3** has not received it yet.',
        points: 'log:3',
        button: 'Let it ask for votes',
      },
      {
        id: 'refused',
        on: at(3.1),
        caption:
          'Store 3 asks for votes, and both others refuse. Followers copy their leader’s log, and store 3’s lacks **the second write**.',
        points: 'entry:second',
        button: 'Vote for it anyway',
      },
      {
        id: 'vote-rule',
        on: at(3.1),
        caption:
          'The rule: never vote for a log that is behind your own. Without it, store 3 wins, and **a committed write is lost**.',
        points: 'run:receipt',
        pairOf: 'R-VOTE-LOG-CHECK',
      },
    ],
  },
  {
    story: 'hot-region',
    panes: CLUSTER,
    stops: [
      {
        id: 'one',
        on: at(1),
        caption: 'Here **one Region** holds all keys. The dots above it are the client’s requests.',
        points: 'region:1',
      },
      {
        id: 'hot',
        on: at(1.8),
        caption:
          '**The leader’s bar** shows its requests per second. A Region that stays this busy is hot, and its keys are split in two.',
        points: 'peer:1@1',
        button: 'Split the Region',
      },
      {
        id: 'halves',
        on: at(2.49),
        caption:
          'Each half is a Region, with its own log and its own leader. But no data has moved, and **store 1** leads both.',
        points: 'store:1',
        button: 'Move a leader',
      },
      {
        id: 'spread',
        on: at(3.6),
        caption:
          'The cluster’s manager, the Placement Driver (PD), has moved **one leader** to store 2. Now two stores share the load.',
        points: 'peer:1@2',
      },
    ],
  },
  {
    run: MERGE,
    panes: CLUSTER,
    stops: [
      {
        id: 'small',
        on: at(1.9),
        caption:
          'Every Region costs heartbeats, however little it holds. So PD merges a small one, such as **Region 1**, into its neighbour.',
        points: 'region:1',
        button: 'Begin the merge',
      },
      {
        id: 'frozen',
        on: at(2.054),
        caption:
          'First, Region 1 **stops taking writes**. That decision goes through its log, so all three copies stop with the same data.',
        points: 'peer:1@1',
        button: 'Finish the merge',
      },
      {
        id: 'merged',
        on: at(2.4),
        caption:
          'Milliseconds later, **Region 2** took over those keys on every store. A write that comes in between is simply sent again.',
        points: 'peer:2@2',
      },
      {
        id: 'reshape',
        on: at(2.4),
        caption:
          'Your turn: split and merge **the Regions**, and move their leaders. Can you give every store a Region to lead?',
        points: 'stage:regions',
        ...REGION_TURN,
      },
    ],
  },
];
