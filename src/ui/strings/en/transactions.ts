import type { StoreId } from '../../../model/ids.ts';
import { briefDuration, bytes, formatCount } from '../format.ts';
import { marked } from '../marked.ts';

const countWithNoun = (n: number, what: string) => `${formatCount(n)} ${what}${n === 1 ? '' : 's'}`;
const txnLink = (txn: string) => marked`[[txn:${txn}|“${txn}”]]`;
const formatAccounts = (first: number, rows: number) =>
  rows === 1 ? `account ${first}` : `accounts ${first} to ${first + rows - 1}`;
const formatRowShare = (n: number, all: number) => {
  if (n < all) return `${n} of ${all} rows`;
  return ['the row', 'both rows'][n - 1] ?? `all ${n} rows`;
};
const formatRowList = (rows: readonly string[]) => rows.join(rows.length === 2 ? ' and ' : ', ');
const inMemory = (n: number) => (n === 1 ? 'One in-memory lock' : `${formatCount(n)} in-memory locks`);

export const transactions = {
  spoken: (name: string) => `Transaction ${name}`,
  quoted: (name: string) => `“${name}”`,
  rows: (rows: number) => countWithNoun(rows, 'row'),
  size: (rows: number, size: number) => `${countWithNoun(rows, 'row')}, ${bytes(size)}`,
  transfer: (from: number, to: number) => `transfer ${from}→${to}`,
  commit: (txn: string) => `Commit “${txn}”`,
  rollBack: (txn: string) => `Roll back “${txn}”`,
  lockRow: (txn: string) => `Lock another row in “${txn}” …`,
  killClient: (txn: string, client: string) => `Kill ${client}, the client of “${txn}”`,
  labels: { lockRow: 'Lock a row …', killClient: 'Kill its client' },
  waitForEnd: (txn: string) => `Other transactions are waiting for “${txn}” to end.`,
  why: { noClient: 'no client is up' },
  modes: { optimistic: 'optimistic', pessimistic: 'pessimistic' },
  protocols: { onePc: 'one-phase commit', async: 'async commit', twoPc: 'two-phase commit' },
  /** The states that a transaction's label (pill) shows after the transaction's name. */
  state: {
    of: (name: string, state: string) => `${name}: ${state}`,
    begins: 'starting',
    reads: 'reading',
    locks: 'locking',
    idle: (us: number) => `open for ${briefDuration(us)}, idle`,
    waits: (row: string) => `waiting for ${row}`,
    deadlock: 'aborted by deadlock',
    commits: 'committing',
    prewritten: (done: number, rows: number) =>
      `${formatCount(done)} of ${formatCount(rows)} rows prewritten`,
    committed: 'committed',
    locksLeft: (locks: number) => `committed, ${countWithNoun(locks, 'lock')} left`,
    rollsBack: 'rolling back',
    gone: 'its client is down',
  },
  lock: {
    kinds: {
      memory: 'pessimistic lock in memory',
      logged: 'pessimistic lock',
      prewritten: 'prewritten lock',
      lost: 'lost lock',
    },
    spoken: (kind: string, rows: string, owner: string, store: StoreId, isPrimary: boolean) =>
      `${kind} of ${owner} on ${rows}, store ${store}${isPrimary ? ', primary' : ''}`,
    inMemory: (row: string) => `${row}, in memory`,
    lost: (row: string) => `${row}: lost`,
    waitsFor: (owner: string) => `waiting for ${owner}`,
    deadlock: 'deadlock',
  },
  legend: {
    title: 'Locks · click one to follow it',
    hollow: 'pessimistic: blocks writers',
    solid: 'prewritten: also blocks resolved ts',
    primary: 'primary',
    short: ['pessimistic', 'prewritten'],
  },
  tide: {
    cannotPass: (owner: string) => `${owner} blocks the resolved ts`,
    heldFor: (us: number) => `blocked for ${briefDuration(us)}`,
    by: (locks: number, owner: string) => `by ${countWithNoun(locks, 'prewritten lock')} of ${owner}`,
    byShort: (owner: string) => `by ${owner}`,
    passed: (owner: string) => ['The resolved ts has passed', `the lock of ${owner}.`],
    holds: (owner: string) => `“${owner}” holds locks`,
    locksHold: 'blocked by locks',
  },
  /** Notes on how far a transaction's rows have been replicated. A note for a capture is a list of alternatives, the longest first. */
  way: {
    prewritten: (n: number, all: number) => [
      `has ${formatRowShare(n, all)}, but no commit yet`,
      'no commit yet',
    ],
    committed: (n: number, all: number) => [`has ${formatRowShare(n, all)}, committed`, 'committed'],
    lacks: (owner: string, rows: readonly string[]) =>
      `: ${formatRowList(rows)} ${rows.length === 1 ? 'is' : 'are'} not yet updated by ${owner}`,
    arrived: (owner: string, rows: readonly string[]) =>
      `: it has what ${owner} wrote to ${formatRowList(rows)}`,
  },
  ledger: {
    title: 'Balances',
    spoken: (account: string, balance: number) => `account ${account}: ${balance}`,
  },
  strip: {
    title: 'Transactions',
    following: (name: string) => `Following ${name}`,
    stop: 'Stop following',
    latest: 'Follow the latest transaction',
    notYet: 'This transaction has not started yet.',
    unknown: 'There is no record of this transaction at this time.',
    none: 'No named transaction has started yet.',
    startTs: 'start ts',
    commitTs: 'commit ts',
    waits: 'The application is waiting',
    waited: 'The application waited',
    toCome: 'Still to come',
    after: 'Then',
    ends: { committed: 'committed', aborted: 'rolled back', unknown: 'unknown', abandoned: 'no client' },
    /** For each step of a transaction, its name and a note on where its time is spent. */
    steps: {
      earlier: ['earlier attempts', 'rolled back'],
      'start-ts': ['start ts', 'PD'],
      read: ['read', 'no lock'],
      lock: ['lock', 'leader'],
      wait: ['wait', 'for a lock'],
      idle: ['idle', 'the application'],
      'fresh-ts': ['fresh ts', 'PD'],
      prewrite: ['prewrite', 'through Raft'],
      'commit-primary': ['commit primary', 'through Raft'],
      rollback: ['roll back', 'locks released'],
      abandoned: ['no client', 'locks remain'],
      'one-phase': ['one-phase commit', 'one round of Raft'],
      commit: ['commit sent', 'to the leaders'],
      tide: ['resolved', 'in every Region'],
      sink: ['sink writes', 'all rows'],
    },
    lock: (row: string) => `lock ${row}`,
    waitFor: (row: string) => `wait for ${row}`,
    first: (steps: number) => `${steps} steps`,
    kept: { memory: 'memory', log: 'Raft' },
    seen: (seen: number, rows: number) => `readers see ${formatCount(seen)} of ${formatCount(rows)} rows`,
    pieces: (pieces: number) =>
      pieces === 1 ? 'in a single transaction' : `in ${formatCount(pieces)} pieces`,
  },
  line: {
    now: 'now',
    heartbeats: 'heartbeats',
    locks: (rows: number) =>
      rows === 1
        ? ['pessimistic lock: only writers of this row wait', 'pessimistic lock', 'lock']
        : ['pessimistic locks: only writers of these rows wait', 'pessimistic locks', 'locks'],
    waits: (owner: string, us: number) => [
      `waiting for ${owner}, ${briefDuration(us)}`,
      `waiting ${briefDuration(us)}`,
      'waiting',
    ],
    holds: (us: number) => [
      `prewritten: blocks resolved ts, ${briefDuration(us)}`,
      `blocks resolved ts, ${briefDuration(us)}`,
      briefDuration(us),
    ],
    delivery: (us: number) => [`to the sink, ${briefDuration(us)}`, 'to the sink', 'sink'],
    ahead: ['commit', 'resolved', 'sink'],
    lost: 'lock lost',
  },
  did: {
    txnBegin: (txn: string) => `began ${txnLink(txn)}`,
    txnCommit: (txn: string) => `asked ${txnLink(txn)} to commit`,
    txnRollback: (txn: string) => `asked ${txnLink(txn)} to roll back`,
    update: (txn: string, first: number, rows: number) =>
      `asked ${txnLink(txn)} to update ${formatAccounts(first, rows)}`,
    transfer: (txn: string, amount: number, from: number, to: number) =>
      `asked ${txnLink(txn)} to move ${amount} from account ${from} to ${to}`,
    hold: (txn: string, first: number, rows: number) =>
      `opened ${txnLink(txn)} to lock ${formatAccounts(first, rows)}`,
    large: (txn: string, rows: number, size: number) =>
      `sent ${countWithNoun(rows, 'row')}${size === 0 ? '' : `, ${bytes(size)},`} as ${txnLink(txn)}`,
  },
  steps: {
    txnBegin: 'start ts from PD',
    txnUpdate: 'locked',
    txnCommit: 'committed',
    txnRollback: 'rolled back',
    failed: 'failed',
  },
  answered: {
    locked: (us: number, rows: number) =>
      `It acquired its ${rows === 1 ? 'lock' : 'locks'} after ${briefDuration(us)}.`,
    committed: (us: number, protocol: string | null) =>
      `It committed after ${briefDuration(us)}${protocol === null ? '' : `, using ${protocol}`}.`,
    rolledBack: (us: number) => `That took ${briefDuration(us)}.`,
    failed: (us: number, error: string) => `It failed after ${briefDuration(us)}: ${error}.`,
  },
  outcome: {
    split: (n: number) => `${inMemory(n)} moved to the new Region.`,
    transfer: (n: number) => `${inMemory(n)} went through Raft before the transfer.`,
    merge: (n: number) => `${inMemory(n)} went through Raft before the merge.`,
    lost: (n: number) => `${inMemory(n)} ${n === 1 ? 'is' : 'are'} lost.`,
    kept: 'No locks were lost.',
    left: (n: number) =>
      n === 1
        ? 'One lock is orphaned until its TTL expires and another request resolves it.'
        : `${formatCount(n)} locks are orphaned until their TTL expires and another request resolves them.`,
  },
  result: {
    delivered: (txn: string, tookUs: number, laterUs: number) =>
      `“${txn}” committed in ${briefDuration(tookUs)}, and reached MySQL ${briefDuration(laterUs)} later.`,
    held: (txn: string, rows: number, openUs: number, heldUs: number) =>
      `“${txn}” (${countWithNoun(rows, 'row')}) was open for ${briefDuration(openUs)} and ${heldUs === 0 ? 'never blocked the resolved ts' : `blocked the resolved ts for ${briefDuration(heldUs)}`}.`,
    victim: (txn: string, us: number) =>
      `“${txn}” caused the deadlock and was rolled back within ${briefDuration(us)}.`,
    survivor: (txn: string, us: number) => `“${txn}” waited ${briefDuration(us)}, and committed.`,
    kept: (txn: string, kept: number, locks: number, waiters: number, us: number) =>
      `“${txn}” kept ${kept} of its ${countWithNoun(locks, 'lock')}, and ${countWithNoun(waiters, 'transaction')} waited at least ${briefDuration(us)} for them.`,
    lost: (txn: string, locks: number, error: string | null) =>
      `“${txn}” lost ${countWithNoun(locks, 'lock')} and ${error === null ? 'still committed' : `failed with ${error}`}.`,
    pieces: (database: string, rows: number, pieces: number, us: number) =>
      `${database} received the ${countWithNoun(rows, 'row')} ${pieces === 1 ? 'in one transaction' : `in ${pieces} pieces, over ${briefDuration(us)}`}.`,
  },
} as const;
