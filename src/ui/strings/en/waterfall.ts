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
  missing: 'This write has not happened. It is later in the run, or an action changed the run.',
  subject: (op: WriteOp, key: string | null) =>
    `The ${OPERATION_LABELS[op]}${key === null ? '' : ` ${op === 'txn' ? 'on' : 'of'} ${key}`}`,
  took: {
    acked: (time: string) => `takes ${time}`,
    aborted: (time: string) => `is aborted after ${time}`,
    failed: (time: string) => `fails after ${time}`,
    unknown: (time: string) => `ends without a response after ${time}`,
    waiting: (time: string) => `is still waiting after ${time}`,
  } satisfies Record<WriteResultKind | 'waiting', unknown>,
  ends: {
    acked: 'Acknowledged',
    aborted: 'Aborted',
    failed: 'Failed',
    unknown: 'No response',
    waiting: 'Still waiting',
  } satisfies Record<WriteResultKind | 'waiting', string>,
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
    raft: { name: 'Raft', spent: 'waiting for a majority to persist it' },
    reply: { name: 'apply and reply', spent: 'being applied and acknowledged' },
  } satisfies Record<WaitKind, unknown>,
  steps: {
    lock: 'Wait for a lock',
    backoff: 'Back off',
    pd: 'Look up the Region in PD',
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
  began: (request: number, moment: string) => `request ${request}, sent at ${moment}`,
  seek: (moment: string) => `Go to ${moment}`,
  follow: 'Follow in the cluster diagram',
  lag: {
    missing: 'This lag spike has not happened. It is later in the run, or an action changed the run.',
    subjects: { changefeed: (id: string) => `changefeed ${id}`, view: (id: string) => `view ${id}` },
    sentence: (moment: string, subject: string, lag: string, causes: readonly string[]) =>
      `At ${moment}, ${subject} is ${lag} behind${causes.length === 0 ? ', which is normal' : `: ${causes.join('; ')}`}.`,
    kinds: { usual: 'Normal lag', failure: 'Failure', step: 'Recovery or processing' },
    usually: {
      changefeed: 'the time to resolve, write and report a change in a healthy cluster',
      view: 'the time for the changefeed and the next checkpoint in a healthy cluster',
    },
    holds: (what: string) => `blocks ${what}`,
    heldFor: (what: string, time: string) => `${what} (about ${time})`,
    holdsInTurn: (each: readonly string[], others: number) =>
      `blocks ${each.join(', then ')}${others === 0 ? '' : `, and ${others} more`}`,
    began: (moment: string) => `the delay of a change made at ${moment}`,
  },
};

export type WaterfallStrings = typeof waterfall;
