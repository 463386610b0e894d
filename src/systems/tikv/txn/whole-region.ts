import { decodeRawKey } from '../../../model/key.ts';
import { RESOLVE_LITE_KEYS } from '../../../model/txn.ts';
import type { KvEngine } from '../engine.ts';
import type { Peer } from '../raftstore/peer.ts';
import { decodeLock } from '../txn-records.ts';
import type { TxnCommandMessage } from './msg.ts';

/**
 * Adds the keys of all the transaction's locks in the Region to a whole-Region cleanup, which then latches them like any others. This is
 * TiKV's read phase (tikv: src/storage/txn/commands/resolve_lock_readphase.rs, pessimistic_rollback_read_phase.rs).
 */
export function withKeysOfRegion(
  message: TxnCommandMessage,
  peer: Peer,
  engine: KvEngine,
): TxnCommandMessage {
  if (!('wholeRegion' in message)) return message;
  const { startTs } = message;
  const lockedKeys = [...(peer.memoryLocks ?? [])].flatMap(([key, lock]) =>
    lock.startTs === startTs ? key : [],
  );
  engine.scanCf('lock', peer.region, (key, bytes) => {
    if (decodeLock(bytes).startTs === startTs) lockedKeys.push(key);
    return true;
  });
  // If the transaction has few locks in the Region, resolve only the keys that the request names. In TiKV the lock carries the number of
  // keys, and the client makes this decision.
  if (message.kind === 'kv.resolve-lock' && lockedKeys.length < RESOLVE_LITE_KEYS) return message;
  return { ...message, keys: [...new Set([...message.keys, ...lockedKeys.sort().map(decodeRawKey)])] };
}
