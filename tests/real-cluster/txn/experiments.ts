import type { Figures } from '../figure.ts';
import * as figures from './figures.ts';
import type { TxnRun } from './run.ts';
import {
  ACCOUNTS,
  act,
  bank,
  COMMIT,
  die,
  GC_LIFE_S,
  OPTIMISTIC,
  PESSIMISTIC,
  read,
  repeated,
  ROLLBACK,
  safeTs,
  transfer,
  txn,
  update,
  watch,
  type Mode,
  type Step,
} from './steps.ts';

/**
 * An experiment with transactions. Three Regions hold the accounts from 0, 120 and 240, led by stores 2, 3 and 1. The deadlock detector is
 * on store 1. Async commit and one-phase commit are on.
 */
export interface TxnExperiment {
  readonly id: string;
  readonly figures: Figures<TxnRun>;
  readonly steps: readonly (Step | readonly Step[])[];
  readonly seconds: number;
  readonly hasFairLocking?: boolean;
}

const NEAR = { zone: 'az-1' };

/** A transaction that must use two-phase commit, since it has too many keys for async commit. Its primary is account 12. */
const TWO_PHASES = txn('a', OPTIMISTIC, [0, transfer(119, 120), update(12, 216), COMMIT]);

/** Returns the steps of a two-phase, an async and a one-phase commit, each by its own client. */
const threeProtocols = (at: number, mode: Mode, [twoPhase, async, onePhase]: [string, string, string]) => [
  bank(at, twoPhase, mode, 119, { asyncCommit: false, onePc: false }),
  bank(at, async, mode, 239),
  bank(at, onePhase, mode, 10),
];

const smallBank = (at: number, who: string, mode: Mode, account: number) => [
  bank(at, who, mode, account, { accounts: 10, threads: 4, think: 0, seconds: 8 }),
  ...repeated(10, 20, 0, (end, i) => [read(end, 'r', account + i)]),
];

/** Returns the steps in which a transaction locks an account, `change` alters its Region, and a rival then asks for that lock. */
const lockThrough = (i: number, account: number, change: string) => [
  ...txn(`a-${i}`, PESSIMISTIC, [4 * i, update(account)], [4 * i + 3.7, COMMIT]),
  act(4 * i + 0.4, change),
  ...txn(`b-${i}`, PESSIMISTIC, [4 * i + 2.5, update(account), COMMIT]),
];

const WITHOUT_MAJORITY = [
  read(0.5, 'r', 12),
  txn('a', PESSIMISTIC, [0.5, update(10)]),
  txn('b', OPTIMISTIC, [-1, update(11)], [0.5, COMMIT]),
  // This commit renews the lease of store 1.
  txn('c', PESSIMISTIC, [-0.5, update(260), COMMIT]),
  repeated(29, -1.75, 0.5, (at) => [read(at, 's', 250)]),
];

/** The first Region is merged into the second while some stores do not apply that. A client without the old route then writes to its range. */
function slowMerge(id: string, stalled: string[], watchedTo: number, writes: number): TxnExperiment {
  const steps = [
    watch(-3, 'feed', watchedTo),
    stalled.flatMap((store) => [
      act(-0.3, `fault id=${store} fault=stall-lane process=${store} lane=apply region=<0>`),
      act(writes + 3.5, `heal id=${store}`),
    ]),
    act(0, 'mergeRegion region=<0> target=<120>'),
    repeated(writes, 2.5, 1, (at, i) => [
      ...txn(`w-${i}`, PESSIMISTIC, [at, transfer(2 * i, 2 * i + 1), COMMIT]),
      read(writes + 8, 'r', 2 * i),
    ]),
    txn('w-later', PESSIMISTIC, [writes + 7, transfer(100, 101), COMMIT]),
  ];
  return { id, figures: figures.slowMerge(writes), seconds: writes + 10, steps };
}

/** Five waiters ask for a row in the reverse order of their age, and each holds it for a moment only. */
const QUEUE = {
  figures: figures.QUEUE,
  seconds: 4,
  steps: [
    txn('a', PESSIMISTIC, [0, update(10)], [1, COMMIT]),
    ...[...'bcdef'].map((name, i) =>
      txn(name, PESSIMISTIC, [0.1 + 0.05 * i], [0.8 - 0.1 * i, update(10), COMMIT]),
    ),
  ],
};

const crowd = (mode: Mode, threads: number) => ({
  figures: figures.CROWD,
  seconds: 12,
  steps: [bank(0, 'a', mode, 235, { accounts: 10, threads, think: 0, seconds: 10 })],
});

export const TXN_EXPERIMENTS: readonly TxnExperiment[] = [
  {
    id: 'commits',
    figures: figures.COMMITS,
    seconds: 7,
    steps: [
      threeProtocols(0, OPTIMISTIC, ['a', 'b', 'c']),
      threeProtocols(3.5, PESSIMISTIC, ['d', 'e', 'f']),
    ],
  },
  {
    id: 'sizes',
    figures: figures.SIZES,
    seconds: 6,
    steps: [
      txn('a', PESSIMISTIC, [0, update(12, 215), COMMIT]),
      txn('b', PESSIMISTIC, [1.5, update(12, 216), COMMIT]),
      txn('c', PESSIMISTIC, [3, update(240, 100), COMMIT]),
      txn('d', PESSIMISTIC, [4.5, update(120, 40, 1_000), COMMIT]),
    ],
  },
  {
    id: 'conflict',
    figures: figures.CONFLICT,
    seconds: 8,
    steps: [
      txn('a', OPTIMISTIC, [0, transfer(119, 120)], [0.5, COMMIT]),
      txn('b', OPTIMISTIC, [0, transfer(119, 120)], [1, COMMIT]),
      txn('c', PESSIMISTIC, [0], [1.5, update(119)], [2, COMMIT]),
      txn('d', OPTIMISTIC, [0, update(10)], [1, COMMIT]),
      txn('e', PESSIMISTIC, [0.5, update(10)], [3, ROLLBACK]),
      txn('f', PESSIMISTIC, [0, update(20)], [2.5, ROLLBACK]),
      txn('g', OPTIMISTIC, [0.5, update(20)], [1, COMMIT]),
    ],
  },
  {
    id: 'lock-wait',
    figures: figures.LOCK_WAIT,
    seconds: 6,
    steps: [
      txn('a', PESSIMISTIC, [0, update(10)], [4, COMMIT]),
      txn('b', PESSIMISTIC, [0.2], [1.3, update(10)], [5, COMMIT]),
      txn('c', PESSIMISTIC, [0.4], [0.6, update(10)], [5, COMMIT]),
      read(2, 'r', 10),
    ],
  },
  {
    id: 'deadlock',
    figures: figures.DEADLOCK,
    seconds: 11,
    steps: [
      txn('a', PESSIMISTIC, [0, update(10)], [1.1, update(130), COMMIT]),
      txn('b', PESSIMISTIC, [0.3, update(130)], [0.7, update(10), COMMIT]),
      txn('c', PESSIMISTIC, [0, update(20)], [1.5, update(140), COMMIT]),
      txn('d', PESSIMISTIC, [0.2, update(140)], [2.1, update(250), COMMIT]),
      txn('e', PESSIMISTIC, [0.4, update(250)], [1.8, update(20), COMMIT]),
      txn('f', PESSIMISTIC, [0, update(30)], [1, update(150), COMMIT]),
      txn('g', OPTIMISTIC, [0.3, transfer(150, 30)], [0.5, COMMIT]),
    ],
  },
  {
    id: 'lock-timeout',
    figures: figures.LOCK_TIMEOUT,
    seconds: 54,
    steps: [
      watch(-2, 'feed', 120),
      txn('a', PESSIMISTIC, [0, update(10)], [53, COMMIT]),
      txn('b', PESSIMISTIC, [0.5, update(10), COMMIT]),
    ],
  },
  {
    id: 'safe-ts',
    figures: figures.SAFE_TS,
    seconds: 43,
    steps: [
      watch(-2, 'feed', 120),
      repeated(43, 0, 1, (at) => [
        safeTs(at, 10, 'store-1'),
        safeTs(at, 130, 'store-1'),
        safeTs(at, 130, 'store-3'),
      ]),
    ],
  },
  {
    id: 'replica-reads',
    figures: figures.REPLICA_READS,
    seconds: 9,
    steps: [
      txn('a', PESSIMISTIC, [0, transfer(130, 131), COMMIT]),
      read(0.5, 'follower', 130, NEAR),
      read(1, 'old', 130, { ...NEAR, staleness: 90 }),
      read(1.5, 'young', 130, { ...NEAR, staleness: 1 }),
      read(2, 'beside', 130, { zone: 'az-3', staleness: 1 }),
      safeTs(8.5, 130, 'store-3'),
    ],
  },
  {
    id: 'gc',
    figures: figures.GC,
    seconds: 13,
    steps: [
      { at: 0, do: 'safePoint' },
      repeated(27, -0.75, 0.5, (at) => [read(at, 'below', 130, { ...NEAR, staleness: GC_LIFE_S + 30 })]),
      read(12.5, 'above', 130, { ...NEAR, staleness: GC_LIFE_S - 30 }),
    ],
  },
  {
    id: 'dead-async',
    figures: figures.DEAD_ASYNC,
    seconds: 27,
    steps: [
      watch(-2.5, 'feed'),
      die('a', 'Prewrite', 2),
      die('b', 'Prewrite', 2),
      txn('a', OPTIMISTIC, [0, transfer(119, 120), COMMIT]),
      txn('b', PESSIMISTIC, [-2], [0, transfer(239, 240), COMMIT]),
      read(0.5, 'r', 120),
      read(0.5, 's', 240),
    ],
  },
  {
    id: 'dead-two-phase',
    figures: figures.DEAD_TWO_PHASE,
    seconds: 10,
    steps: [
      watch(-2, 'feed'),
      die('a', 'Prewrite', 2),
      TWO_PHASES,
      read(1.5, 'r', 120),
      txn('w', PESSIMISTIC, [1.5, update(119), COMMIT]),
      read(8.5, 's', 120),
    ],
  },
  {
    id: 'dead-after-primary',
    figures: figures.DEAD_AFTER_PRIMARY,
    seconds: 7,
    steps: [die('a', 'Commit', 1), TWO_PHASES, read(2, 'r', 120)],
  },
  {
    id: 'dead-holder',
    figures: figures.DEAD_HOLDER,
    seconds: 25,
    steps: [
      watch(-2, 'feed'),
      txn('a', PESSIMISTIC, [0, transfer(10, 130)]),
      act(1, 'kill process=<a>'),
      txn('w', PESSIMISTIC, [1.5, update(130), COMMIT]),
    ],
  },
  {
    id: 'stream',
    figures: figures.STREAM,
    seconds: 6,
    steps: [
      watch(-2, 'feed'),
      txn('a', PESSIMISTIC, [0, transfer(119, 120), COMMIT]),
      txn('b', PESSIMISTIC, [0.3, transfer(10, 11), COMMIT]),
      txn('c', PESSIMISTIC, [0.6, update(30), ROLLBACK]),
      txn('d', OPTIMISTIC, [0, transfer(239, 240)], [1.5, COMMIT]),
      txn('e', PESSIMISTIC, [0.9, update(240), COMMIT]),
      die('f', 'Prewrite', 2),
      txn('f', OPTIMISTIC, [2.5, transfer(20, 140), COMMIT]),
      watch(3.5, 'late', ACCOUNTS, 4),
    ],
  },
  {
    id: 'bank',
    figures: figures.BANK,
    seconds: 21,
    steps: [smallBank(0, 'a', OPTIMISTIC, 115), smallBank(8.5, 'b', PESSIMISTIC, 235)],
  },
  {
    id: 'locks-move',
    figures: figures.LOCKS_MOVE,
    seconds: 13,
    steps: [
      lockThrough(0, 10, 'splitRegion region=<60> key=t1_r60'),
      lockThrough(1, 130, 'transferLeader region=<130> store=1'),
      lockThrough(2, 20, 'mergeRegion region=<0> target=<60>'),
    ],
  },
  {
    id: 'leader-killed',
    figures: figures.LEADER_KILLED,
    seconds: 27,
    steps: [
      act(0, 'kill process=store-3'),
      repeated(24, -1.5, 1, (at, i) => [
        ...txn(`w-${i}`, PESSIMISTIC, [at, update(150 + i), COMMIT]),
        ...txn(`other-${i}`, PESSIMISTIC, [at, update(250 + i), COMMIT]),
        read(at, 'r', 140),
        read(at, 'follower', 140, NEAR),
        read(at, 'old', 140, { ...NEAR, staleness: 90 }),
      ]),
      txn('a', PESSIMISTIC, [-1, update(130)], [25, COMMIT]),
      txn('b', PESSIMISTIC, [-1, update(131)], [25, COMMIT]),
      txn('c', PESSIMISTIC, [1, update(131), COMMIT]),
    ],
  },
  {
    id: 'no-majority',
    figures: figures.NO_MAJORITY,
    seconds: 90,
    steps: [
      act(-30, 'kill process=store-3'),
      act(0, 'kill process=store-2'),
      read(-1, 'r', 12),
      ...WITHOUT_MAJORITY,
    ],
  },
  slowMerge('merge-loses', ['store-1', 'store-2'], 120, 12),
  slowMerge('merge-short', ['store-1', 'store-2'], 120, 2),
  slowMerge('merge-wide-feed', ['store-1', 'store-2'], 240, 12),
  slowMerge('merge-one-slow', ['store-2'], 120, 12),

  // The experiments from here on are variations that were added after the first runs on the real cluster.
  { id: 'queue', ...QUEUE },
  { id: 'queue-fair', ...QUEUE, hasFairLocking: true },
  { id: 'few', ...crowd(PESSIMISTIC, 4) },
  { id: 'crowd', ...crowd(PESSIMISTIC, 16) },
  { id: 'crowd-fair', ...crowd(PESSIMISTIC, 16), hasFairLocking: true },
  { id: 'crowd-optimistic', ...crowd(OPTIMISTIC, 16) },
  {
    id: 'warm-no-majority',
    figures: figures.NO_MAJORITY,
    seconds: 95,
    steps: [
      // Unlike in `no-majority`, the clients first use all four of client-go's connections to each store.
      repeated(8, -6, 0.5, (at, i) => [
        ...[12, 130, 250].map((account) => read(at, 'r', account)),
        ...['a', 'b'].flatMap((who, k) =>
          txn(`${who}-${i}`, PESSIMISTIC, [at, update(20 + k), update(140 + k), update(270 + k), COMMIT]),
        ),
      ]),
      act(0, 'kill process=store-2'),
      act(0, 'kill process=store-3'),
      ...WITHOUT_MAJORITY,
    ],
  },
];
