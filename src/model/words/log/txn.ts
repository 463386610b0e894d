import type { TxnEvent } from '../../events/txn.ts';
import type { Names } from '../../names.ts';
import { formatDuration } from '../../time.ts';
import type { Ts } from '../../ts.ts';
import { TS_ZERO } from '../../ts.ts';
import type { LogLinesFor } from './lines.ts';

export const txnLogLines: LogLinesFor<TxnEvent['kind']> = {
  'txn.begun': ({ client, startTs, words }, n) =>
    `${n.process(client)} begins transaction ${n.ts(startTs)}: ${words}`,
  'txn.read': ({ client, startTs, keys }, n) =>
    `${n.process(client)}: transaction ${n.ts(startTs)} has read ${keys.length === 1 ? (keys[0] ?? '') : `${keys.length} keys`} as of its start ts`,
  'txn.committed': ({ client, startTs, commitTs, latencyUs }, n) =>
    `${n.process(client)}: transaction ${n.ts(startTs)} is committed at ${n.ts(commitTs)} after ${formatDuration(latencyUs)}`,
  'txn.aborted': ({ client, startTs, error }, n) =>
    `${n.process(client)} aborts transaction ${n.ts(startTs)}: ${error}`,
  'txn.unknown': ({ client, startTs, error }, n) =>
    `${n.process(client)}: transaction ${n.ts(startTs)} gets no response, so it may or may not have committed: ${error}`,
  'txn.blocked': ({ client, key, lockTs, error }, n) =>
    `${n.process(client)}: ${key} is locked by transaction ${n.ts(lockTs)}: ${error}`,
  'txn.resolved': ({ client, key, lockTs, commitTs }, n) =>
    `${n.process(client)} resolves the lock on ${key}: transaction ${n.ts(lockTs)} ${txnOutcomeText(n, commitTs)}`,
  'txn.prewrite-proposed': ({ region, store, key, startTs, primary }, n) =>
    `Region ${region}: store ${store} proposes a lock on ${key} for transaction ${n.ts(startTs)}, primary ${primary}`,
  'txn.commit-proposed': ({ region, store, key, ts }, n) =>
    `Region ${region}: store ${store} proposes the commit of ${key} at ${n.ts(ts)}`,
  'txn.rollback-proposed': ({ region, store, key, startTs }, n) =>
    `Region ${region}: store ${store} proposes the rollback of ${key} for transaction ${n.ts(startTs)}`,
  'txn.rollback-record-proposed': ({ region, store, key, startTs }, n) =>
    `Region ${region}: store ${store} proposes a rollback record on ${key} for transaction ${n.ts(startTs)}`,
  'txn.heart-beat-proposed': ({ region, store, startTs, ttlMs }, n) =>
    `Region ${region}: store ${store} proposes to extend the lock TTL of transaction ${n.ts(startTs)} to ${ttlMs} ms`,
  'txn.statement': ({ client, txn, statement }, n) =>
    `${n.process(client)}: transaction ${txn} runs ${statement.toUpperCase()}`,
  'txn.read-for-update': ({ client, startTs, forUpdateTs, keys }, n) =>
    `${n.process(client)}: transaction ${n.ts(startTs)} has locked and read ${keys.length === 1 ? (keys[0] ?? '') : `${keys.length} keys`} as of ${n.ts(forUpdateTs)}`,
  'txn.committing': ({ client, startTs, keys }, n) =>
    `${n.process(client)}: transaction ${n.ts(startTs)} starts to commit ${keys} ${keys === 1 ? 'key' : 'keys'}`,
  'txn.prewriting': ({ client, startTs }, n) =>
    `${n.process(client)}: transaction ${n.ts(startTs)} sends its prewrites`,
  'txn.lock-proposed': ({ region, store, key, startTs }, n) =>
    `Region ${region}: store ${store} proposes a pessimistic lock on ${key} for transaction ${n.ts(startTs)}`,
  'txn.locked': ({ region, store, key, startTs, kept, hasConflict }, n) =>
    `Region ${region}: store ${store} locks ${key} for transaction ${n.ts(startTs)}, in its ${kept}${hasConflict ? ', and reports a newer version' : ''}`,
  'txn.unlocked': ({ region, store, key, startTs }, n) =>
    `Region ${region}: store ${store} removes the pessimistic lock of transaction ${n.ts(startTs)} from ${key}`,
  'txn.waits': ({ store, key, startTs, holderTs }, n) =>
    `Transaction ${n.ts(startTs)} waits on store ${store} for ${key}, which transaction ${n.ts(holderTs)} has locked`,
  'txn.deadlock': ({ store, cycle }, n) =>
    `Store ${store} detects a deadlock among transactions ${cycle.map(n.ts).join(' and ')}; the first one’s request fails`,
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
export function txnOutcomeText(n: Names, commitTs: Ts): string {
  return commitTs === TS_ZERO ? 'was rolled back' : `committed at ${n.ts(commitTs)}`;
}

function locks(count: number): string {
  return count === 1 ? 'a pessimistic lock' : `${count} pessimistic locks`;
}
