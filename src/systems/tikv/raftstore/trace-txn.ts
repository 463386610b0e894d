import { decodeRawKey } from '../../../model/key.ts';
import { readableValue } from '../../../model/table-row.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import { splitVersion } from '../txn-records.ts';
import { txnKindOf, type TxnCommand } from './command.ts';
import type { Peer } from './peer.ts';
import type { Store } from './state.ts';

/** Traces the effect on each key of a transaction's command that the leader has appended to its log. */
export function traceTxn(
  s: Store,
  peer: Peer,
  command: TxnCommand,
  index: number,
  term: number,
  ctx: ActorContext,
): void {
  const traceFields = {
    store: s.storeId,
    cluster: s.options.cluster,
    region: peer.region.id,
    index,
    term,
    version: command.version,
    request: command.request,
  };
  for (const change of command.changes) {
    const key = decodeRawKey(change.key);
    if ('startTs' in change) {
      // The transaction scheduler has already traced the release of a pessimistic lock.
      if (change.type !== 'unlock')
        ctx.trace({ kind: `txn.${change.type}-proposed`, ...traceFields, key, startTs: change.startTs });
      continue;
    }
    const { lock } = change;
    if (change.type === 'heart-beat') {
      const { startTs, ttlMs } = change.lock;
      ctx.trace({ kind: 'txn.heart-beat-proposed', ...traceFields, key, startTs, ttlMs });
      continue;
    }
    const value = readableValue(key, change.value);
    const { startTs } = lock;
    if (change.type === 'prewrite') {
      const primary = decodeRawKey(change.lock.primary);
      const { ttlMs, minCommitTs, type, asyncCommit } = change.lock;
      const op = type === 'pessimistic' ? 'lock' : type;
      ctx.trace({
        kind: 'txn.prewrite-proposed',
        ...traceFields,
        key,
        op,
        value,
        primary,
        startTs,
        ttlMs,
        minCommitTs,
        asyncCommit,
      });
      continue;
    }
    // Committing a lock that only guards a read changes no visible data.
    if (lock.type === 'lock') continue;
    const { commitTs: ts, sourceTs } = change;
    const optionalFields = {
      ...(lock.source !== undefined && { source: lock.source }),
      ...(change.onePc && { onePc: change.onePc }),
    };
    ctx.trace({
      kind: 'txn.commit-proposed',
      ...traceFields,
      key,
      value,
      startTs,
      ts,
      sourceTs,
      ...optionalFields,
    });
  }
  if (txnKindOf(command) !== 'rollback') return;
  for (const { key } of command.modifies.filter(({ cf }) => cf === 'write')) {
    const { encodedKey, ts } = splitVersion(key);
    ctx.trace({
      kind: 'txn.rollback-record-proposed',
      ...traceFields,
      key: decodeRawKey(encodedKey),
      startTs: ts,
    });
  }
}
