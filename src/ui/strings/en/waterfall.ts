import type { WriteResultKind, WriteOp } from '../../../model/request.ts';
import type { TxnPhase } from '../../../model/txn.ts';
import type { WaitKind } from '../../../model/waterfall.ts';

const OPERATION_LABELS: Readonly<Record<WriteOp, string>> = {
  put: 'put',
  delete: 'delete',
  cas: 'compare-and-swap',
  txn: 'transaction',
};

/** English sentences on where the time of a write or a lag went. They are in the present tense, to match the engine's causes. */
export const waterfall = {
  missing: 'The run has not made this write. It comes later, or an action has changed the run.',
  subject: (op: WriteOp, key: string | null) =>
    `The ${OPERATION_LABELS[op]}${key === null ? '' : ` ${op === 'txn' ? 'on' : 'of'} ${key}`}`,
  took: {
    acked: (time: string) => `takes ${time}`,
    aborted: (time: string) => `is aborted after ${time}`,
    failed: (time: string) => `fails after ${time}`,
    unknown: (time: string) => `ends without an answer after ${time}`,
    waiting: (time: string) => `is still waiting after ${time}`,
  } satisfies Record<WriteResultKind | 'waiting', unknown>,
  sentence: (subject: string, took: string, retries: number, why: string | null) =>
    `${subject} ${took}${retries === 0 ? '' : ` and ${retries === 1 ? 'one retry' : `${retries} retries`}`}${why === null ? '' : `: ${why}`}.`,
  hindered: (time: string | null, obstacle: string) =>
    time === null ? obstacle : `for about ${time}, ${obstacle}`,
  lost: (time: string, error: string) => `it loses ${time} to the error “${error}”`,
  spent: (time: string, on: string) => `it spends ${time} ${on}`,
  waits: {
    lock: { name: 'lock wait', spent: 'waiting for a lock' },
    backoff: { name: 'backoff', spent: 'backing off' },
    pd: { name: 'PD', spent: 'waiting for PD' },
    request: { name: 'request', spent: 'on the network and in the store, outside Raft' },
    raft: { name: 'Raft', spent: 'waiting for a majority to have it on disk' },
    reply: { name: 'apply and reply', spent: 'being applied and answered' },
  } satisfies Record<WaitKind, unknown>,
  steps: {
    lock: 'Wait for a lock',
    backoff: 'Back off',
    pd: 'Ask PD for the route',
    request: 'Send the request',
    raft: 'Replicate',
    reply: 'Apply and reply',
  } satisfies Record<WaitKind, string>,
  phases: {
    'start-ts': 'Get a start ts',
    idle: 'Idle',
    read: 'Read',
    lock: 'Lock',
    'for-update-ts': 'Get a ts for the lock',
    release: 'Release locks',
    'min-commit-ts': 'Get a fresh ts',
    prewrite: 'Prewrite',
    'commit-ts': 'Get a commit ts',
    commit: 'Commit the primary',
    secondaries: 'Commit the secondaries',
    rollback: 'Roll back',
    cleanup: 'Clean up',
  } satisfies Record<TxnPhase, string>,
  attempt: 'Attempt',
  failedWith: (step: string, error: string) => `${step}: ${error}`,
  table: 'Where the time went',
  began: (request: number, moment: string) => `request ${request}, made at ${moment}`,
  seek: (moment: string) => `Go to ${moment}`,
  follow: 'Follow on the stage',
  lag: {
    missing: 'The run has not had this lag. It comes later, or an action has changed the run.',
    subjects: { changefeed: (id: string) => `changefeed ${id}`, view: (id: string) => `view ${id}` },
    sentence: (moment: string, subject: string, lag: string, causes: readonly string[]) =>
      `At ${moment}, ${subject} is ${lag} behind${causes.length === 0 ? ', as usual' : `: ${causes.join('; ')}`}.`,
    kinds: { usual: 'Usual lag', failure: 'Failure', step: 'Recovery or work' },
    usually: {
      changefeed: 'what resolving, writing and reporting take in a healthy cluster',
      view: 'what the changefeed and the next checkpoint take in a healthy cluster',
    },
    holds: (what: string) => `holds up ${what}`,
    began: (moment: string) => `the wait of a change made at ${moment}`,
  },
};

export type WaterfallStrings = typeof waterfall;
