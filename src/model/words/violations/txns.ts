import type { ClusterName, ProcessId, RegionId, StoreId } from '../../ids.ts';
import { formatDuration } from '../../time.ts';
import type { Ts } from '../../ts.ts';
import { formatTs, TS_ZERO } from '../../ts.ts';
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
  'txn-atomicity.half': (cluster, startTs, committed, commitTs, rolledBack) =>
    `Partially committed transaction ${cluster === 'recovery' ? 'downstream' : 'upstream'}: in transaction ${formatTs(startTs)}, ${committed} is committed at ${formatTs(commitTs)} but ${rolledBack} is rolled back`,
  'txn-atomicity.two-commits': (startTs, key, ts, other, otherTs) =>
    `Transaction ${formatTs(startTs)} committed ${key} at ${formatTs(ts)}, but ${other} at ${formatTs(otherTs)}`,
  'txn-atomicity.carried-in-part': (ts, key, sourceTs, missing) =>
    `The downstream commit at ${formatTs(ts)} contains ${key} of the upstream transaction that committed at ${formatTs(sourceTs)}, but not its ${missing}`,
  'txn-atomicity.told-other-ts': (client, startTs, ackedTs, commitTs) =>
    `${client} was told that transaction ${formatTs(startTs)} is committed at ${formatTs(ackedTs)}, but it is at ${formatTs(commitTs)}`,
  'txn-atomicity.told-too-much': (client, startTs, ackedTs, rolledBack) =>
    `${client} was told that transaction ${formatTs(startTs)} is committed at ${formatTs(ackedTs)}, but its ${rolledBack} is rolled back`,
  'txn-atomicity.told-too-little': (client, startTs, commitTs) =>
    `${client} was told that transaction ${formatTs(startTs)} has failed, but it is committed at ${formatTs(commitTs)}`,
  'txn-atomicity.never-committed': (startTs, commitTs, missing) =>
    `Transaction ${formatTs(startTs)} is committed at ${formatTs(commitTs)}, but its ${missing} never was`,

  'snapshot-isolation.lost-update': (key, startTs, ts, otherStartTs, otherTs) =>
    `Lost update: ${key} was committed by transaction ${formatTs(startTs)} at ${formatTs(ts)} and by transaction ${formatTs(otherStartTs)} at ${formatTs(otherTs)}, though each started before the other had committed`,
  'snapshot-isolation.past-changed': (key, ts, reader, readTs) =>
    `${key} got a version at ${formatTs(ts)} after ${reader} had read it as of ${formatTs(readTs)}: the read missed a committed version`,
  'snapshot-isolation.wrong-version': (client, key, startTs, got, expected, ts) =>
    `${client} read ${key} as of ${formatTs(startTs)} and got ${quoted(got, 'nothing')}; the latest version committed by then is ` +
    `${quoted(expected, 'nothing')}${ts === TS_ZERO ? '' : ` at ${formatTs(ts)}`}`,

  'safe-ts-sound.lacks': (region, store, safeTs, key, ts) =>
    `Region ${region}: store ${store} had safe ts ${formatTs(safeTs)} without the commit of ${key} at ${formatTs(ts)}`,

  'gc-safe-point.read': (reader, key, readTs, safePoint) =>
    `${reader} read ${key} as of ${formatTs(readTs)}, but versions up to ${formatTs(safePoint)} have been garbage collected`,

  'lock-exclusive.taken': (store, key, startTs, holderTs) =>
    `store ${store} grants the lock on ${key} to transaction ${formatTs(startTs)}, though transaction ${formatTs(holderTs)} holds it`,
  'deadlock-ends.lasts': (startTs, key, holderTs, transactions, us) =>
    `transaction ${formatTs(startTs)} waits for the lock of transaction ${formatTs(holderTs)} on ${key}, in a cycle of ${transactions} that has lasted ${formatDuration(us)}`,
  'old-value.wrong': (store, key, ts, sent, right, rightTs) =>
    `store ${store} sends the change to ${key} at ${formatTs(ts)} with the old value ${quoted(sent, 'nothing')}; it was ${quoted(right, 'nothing')} since ${formatTs(rightTs)}`,

  'bank-sum.other-sum': (client, startTs, accounts, sum, before, beforeTs, beforeSum) =>
    `${client} as of ${formatTs(startTs)} read a total of ${sum} over ${accounts} accounts, but ${before} as of ${formatTs(beforeTs)} read ${beforeSum}`,
};
