import type { TxnEvent } from '../../events/txn.ts';
import { formatDuration } from '../../time.ts';
import type { Ts } from '../../ts.ts';
import { formatTs, TS_ZERO } from '../../ts.ts';
import type { LogLinesFor } from './lines.ts';

export const txnLogLines: LogLinesFor<TxnEvent['kind']> = {
  'txn.begun': ({ client, startTs, words }) => `${client} begins transaction ${formatTs(startTs)}: ${words}`,
  'txn.read': ({ client, startTs, keys }) =>
    `${client}: transaction ${formatTs(startTs)} has read ${keys.length === 1 ? (keys[0] ?? '') : `${keys.length} keys`} as of its start ts`,
  'txn.committed': ({ client, startTs, commitTs, latencyUs }) =>
    `${client}: transaction ${formatTs(startTs)} is committed at ${formatTs(commitTs)} after ${formatDuration(latencyUs)}`,
  'txn.aborted': ({ client, startTs, error }) =>
    `${client} aborts transaction ${formatTs(startTs)}: ${error}`,
  'txn.unknown': ({ client, startTs, error }) =>
    `${client}: transaction ${formatTs(startTs)} gets no response, so it may or may not have committed: ${error}`,
  'txn.blocked': ({ client, key, lockTs, error }) =>
    `${client}: ${key} is locked by transaction ${formatTs(lockTs)}: ${error}`,
  'txn.resolved': ({ client, key, lockTs, commitTs }) =>
    `${client} resolves the lock on ${key}: transaction ${formatTs(lockTs)} ${txnOutcomeText(commitTs)}`,
  'txn.prewrite-proposed': ({ region, store, key, startTs, primary }) =>
    `Region ${region}: store ${store} proposes a lock on ${key} for transaction ${formatTs(startTs)}, primary ${primary}`,
  'txn.commit-proposed': ({ region, store, key, ts }) =>
    `Region ${region}: store ${store} proposes the commit of ${key} at ${formatTs(ts)}`,
  'txn.rollback-proposed': ({ region, store, key, startTs }) =>
    `Region ${region}: store ${store} proposes the rollback of ${key} for transaction ${formatTs(startTs)}`,
  'txn.rollback-record-proposed': ({ region, store, key, startTs }) =>
    `Region ${region}: store ${store} proposes a rollback record on ${key} for transaction ${formatTs(startTs)}`,
  'txn.heart-beat-proposed': ({ region, store, startTs, ttlMs }) =>
    `Region ${region}: store ${store} proposes to extend the lock TTL of transaction ${formatTs(startTs)} to ${ttlMs} ms`,
  'txn.statement': ({ client, txn, statement }) =>
    `${client}: transaction ${txn} runs ${statement.toUpperCase()}`,
  'txn.read-for-update': ({ client, startTs, forUpdateTs, keys }) =>
    `${client}: transaction ${formatTs(startTs)} has locked and read ${keys.length === 1 ? (keys[0] ?? '') : `${keys.length} keys`} as of ${formatTs(forUpdateTs)}`,
  'txn.committing': ({ client, startTs, keys }) =>
    `${client}: transaction ${formatTs(startTs)} starts to commit ${keys} ${keys === 1 ? 'key' : 'keys'}`,
  'txn.prewriting': ({ client, startTs }) =>
    `${client}: transaction ${formatTs(startTs)} sends its prewrites`,
  'txn.lock-proposed': ({ region, store, key, startTs }) =>
    `Region ${region}: store ${store} proposes a pessimistic lock on ${key} for transaction ${formatTs(startTs)}`,
  'txn.locked': ({ region, store, key, startTs, kept, hasConflict }) =>
    `Region ${region}: store ${store} locks ${key} for transaction ${formatTs(startTs)}, in its ${kept}${hasConflict ? ', and reports a newer version' : ''}`,
  'txn.unlocked': ({ region, store, key, startTs }) =>
    `Region ${region}: store ${store} removes the pessimistic lock of transaction ${formatTs(startTs)} from ${key}`,
  'txn.waits': ({ store, key, startTs, holderTs }) =>
    `Transaction ${formatTs(startTs)} waits on store ${store} for ${key}, which transaction ${formatTs(holderTs)} has locked`,
  'txn.deadlock': ({ store, cycle }) =>
    `Store ${store} detects a deadlock among transactions ${cycle.map(formatTs).join(' and ')}; the first one’s request fails`,
  'txn.locks-moved': ({ region, store, why, count }) =>
    why === 'split'
      ? `Region ${region}: on store ${store} it inherits ${locks(count)} in memory from the Region that split`
      : `Region ${region}: store ${store} proposes ${locks(count)} from its memory before the ${why}`,
  'txn.locks-lost': ({ region, store, count }) =>
    `Region ${region}: store ${store} loses ${locks(count)} that it had only in memory`,
  'txn.refused': ({ region, store, request, error }) =>
    `Region ${region}: store ${store} rejects request ${request}: ${error}`,
};

/** Describes the outcome of a lock's transaction: rolled back, or committed at a timestamp. */
export function txnOutcomeText(commitTs: Ts): string {
  return commitTs === TS_ZERO ? 'was rolled back' : `committed at ${formatTs(commitTs)}`;
}

function locks(count: number): string {
  return count === 1 ? 'a pessimistic lock' : `${count} pessimistic locks`;
}
