import type { ClusterName, ProcessId, RegionId, StoreId } from '../../ids.ts';
import { formatDuration } from '../../time.ts';
import type { Ts } from '../../ts.ts';
import { TS_ZERO } from '../../ts.ts';
import { quoted } from '../formats.ts';
import type { TranslationsFor } from '../statement.ts';

/** Messages for the violations that the transaction checks find. */
export type TxnViolations = {
  'txn-atomicity.half': [
    cluster: ClusterName,
    startTs: Ts,
    committed: string,
    commitTs: Ts,
    rolledBack: string,
  ];
  'txn-atomicity.two-commits': [startTs: Ts, key: string, ts: Ts, other: string, otherTs: Ts];
  'txn-atomicity.carried-in-part': [ts: Ts, key: string, sourceTs: Ts, missing: string];
  'txn-atomicity.told-other-ts': [client: ProcessId, startTs: Ts, ackedTs: Ts, commitTs: Ts];
  'txn-atomicity.told-too-much': [client: ProcessId, startTs: Ts, ackedTs: Ts, rolledBack: string];
  'txn-atomicity.told-too-little': [client: ProcessId, startTs: Ts, commitTs: Ts];
  'txn-atomicity.never-committed': [startTs: Ts, commitTs: Ts, missing: string];

  'snapshot-isolation.lost-update': [key: string, startTs: Ts, ts: Ts, otherStartTs: Ts, otherTs: Ts];
  'snapshot-isolation.past-changed': [key: string, ts: Ts, reader: ProcessId, readTs: Ts];
  /** The violation that a transaction read the wrong version. `ts` is 0 if no version was committed by its start ts. */
  'snapshot-isolation.wrong-version': [
    client: ProcessId,
    key: string,
    startTs: Ts,
    got: string | null,
    expected: string | null,
    ts: Ts,
  ];

  /**
   * The violation that a replica lacks a commit below its safe ts: it had not applied the commit when it took that safe ts, or the commit
   * came only later.
   */
  'safe-ts-sound.lacks': [region: RegionId, store: StoreId, safeTs: Ts, key: string, ts: Ts];

  'gc-safe-point.read': [reader: ProcessId, key: string, readTs: Ts, safePoint: Ts];

  'lock-exclusive.taken': [store: StoreId, key: string, startTs: Ts, holderTs: Ts];
  'deadlock-ends.lasts': [startTs: Ts, key: string, holderTs: Ts, transactions: number, us: number];
  'old-value.wrong': [
    store: StoreId,
    key: string,
    ts: Ts,
    sent: string | null,
    right: string | null,
    rightTs: Ts,
  ];

  'bank-sum.other-sum': [
    client: ProcessId,
    startTs: Ts,
    accounts: number,
    sum: number,
    before: ProcessId,
    beforeTs: Ts,
    beforeSum: number,
  ];
};

export const txnViolations: TranslationsFor<TxnViolations> = {
  'txn-atomicity.half': (cluster, startTs, committed, commitTs, rolledBack) => (n) =>
    `Partially committed transaction ${cluster === 'recovery' ? 'downstream' : 'upstream'}: in transaction ${n.ts(startTs)}, ${committed} is committed at ${n.ts(commitTs)} but ${rolledBack} is rolled back`,
  'txn-atomicity.two-commits': (startTs, key, ts, other, otherTs) => (n) =>
    `Transaction ${n.ts(startTs)} committed ${key} at ${n.ts(ts)}, but ${other} at ${n.ts(otherTs)}`,
  'txn-atomicity.carried-in-part': (ts, key, sourceTs, missing) => (n) =>
    `The downstream commit at ${n.ts(ts)} contains ${key} of the upstream transaction that committed at ${n.ts(sourceTs)}, but not its ${missing}`,
  'txn-atomicity.told-other-ts': (client, startTs, ackedTs, commitTs) => (n) =>
    `${n.process(client)} was told that transaction ${n.ts(startTs)} is committed at ${n.ts(ackedTs)}, but it is at ${n.ts(commitTs)}`,
  'txn-atomicity.told-too-much': (client, startTs, ackedTs, rolledBack) => (n) =>
    `${n.process(client)} was told that transaction ${n.ts(startTs)} is committed at ${n.ts(ackedTs)}, but its ${rolledBack} is rolled back`,
  'txn-atomicity.told-too-little': (client, startTs, commitTs) => (n) =>
    `${n.process(client)} was told that transaction ${n.ts(startTs)} has failed, but it is committed at ${n.ts(commitTs)}`,
  'txn-atomicity.never-committed': (startTs, commitTs, missing) => (n) =>
    `Transaction ${n.ts(startTs)} is committed at ${n.ts(commitTs)}, but its ${missing} never was`,

  'snapshot-isolation.lost-update': (key, startTs, ts, otherStartTs, otherTs) => (n) =>
    `Lost update: ${key} was committed by transaction ${n.ts(startTs)} at ${n.ts(ts)} and by transaction ${n.ts(otherStartTs)} at ${n.ts(otherTs)}, though each started before the other had committed`,
  'snapshot-isolation.past-changed': (key, ts, reader, readTs) => (n) =>
    `${key} got a version at ${n.ts(ts)} after ${n.process(reader)} had read it as of ${n.ts(readTs)}: the read missed a committed version`,
  'snapshot-isolation.wrong-version': (client, key, startTs, got, expected, ts) => (n) =>
    `${n.process(client)} read ${key} as of ${n.ts(startTs)} and got ${quoted(got, 'nothing')}; the latest version committed by then is ` +
    `${quoted(expected, 'nothing')}${ts === TS_ZERO ? '' : ` at ${n.ts(ts)}`}`,

  'safe-ts-sound.lacks': (region, store, safeTs, key, ts) => (n) =>
    `Region ${region}: store ${store} had safe ts ${n.ts(safeTs)} without the commit of ${key} at ${n.ts(ts)}`,

  'gc-safe-point.read': (reader, key, readTs, safePoint) => (n) =>
    `${n.process(reader)} read ${key} as of ${n.ts(readTs)}, but versions up to ${n.ts(safePoint)} have been garbage collected`,

  'lock-exclusive.taken': (store, key, startTs, holderTs) => (n) =>
    `store ${store} grants the lock on ${key} to transaction ${n.ts(startTs)}, though transaction ${n.ts(holderTs)} holds it`,
  'deadlock-ends.lasts': (startTs, key, holderTs, transactions, us) => (n) =>
    `transaction ${n.ts(startTs)} waits for the lock of transaction ${n.ts(holderTs)} on ${key}, in a cycle of ${transactions} that has lasted ${formatDuration(us)}`,
  'old-value.wrong': (store, key, ts, sent, right, rightTs) => (n) =>
    `store ${store} sends the change to ${key} at ${n.ts(ts)} with the old value ${quoted(sent, 'nothing')}; it was ${quoted(right, 'nothing')} since ${n.ts(rightTs)}`,

  'bank-sum.other-sum': (client, startTs, accounts, sum, before, beforeTs, beforeSum) => (n) =>
    `${n.process(client)} as of ${n.ts(startTs)} read a total of ${sum} over ${accounts} accounts, but ${n.process(before)} as of ${n.ts(beforeTs)} read ${beforeSum}`,
};
