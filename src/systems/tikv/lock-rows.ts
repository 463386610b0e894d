import { decodeRawKey } from '../../model/key.ts';
import type { LockRow } from '../../model/txn.ts';
import type { Peer } from './raftstore/peer.ts';
import type { Store } from './raftstore/state.ts';
import { decodeLock } from './txn-records.ts';
import type { Lock } from './txn-records.ts';

/** Up to this many locks of one kind, transaction and replica get a row each. More are merged into one row. */
const SINGLES_MAX = 4;

/** Returns the transaction locks on a store, as rows for the page. */
export function lockRows(s: Store): LockRow[] {
  return [...s.peers.values()].flatMap((peer) =>
    peer.initialized && (s.engine.locks > 0 || peer.memoryLocks !== null) ? rowsOf(s, peer) : [],
  );
}

function rowsOf(s: Store, peer: Peer): LockRow[] {
  const groups = new Map<
    string,
    { readonly lock: Lock; readonly kind: LockRow['kind']; readonly keys: string[] }
  >();
  const add = (key: string, lock: Lock, kind: LockRow['kind']) => {
    const name = `${lock.startTs} ${kind}`;
    const group = groups.get(name) ?? { lock, kind, keys: [] };
    groups.set(name, group);
    group.keys.push(key);
    return true;
  };
  s.engine.scanCf('lock', peer.region, (key, bytes) => {
    const lock = decodeLock(bytes);
    return add(key, lock, lock.type === 'pessimistic' ? 'logged' : 'prewritten');
  });
  for (const [key, lock] of peer.memoryLocks ?? []) add(key, lock, 'memory');
  return [...groups.values()].flatMap(({ lock, kind, keys }) => {
    const sharedFields = {
      store: s.storeId,
      region: peer.region.id,
      startTs: lock.startTs,
      kind,
      primary: decodeRawKey(lock.primary),
    };
    keys.sort();
    return (keys.length > SINGLES_MAX ? [keys] : keys.map((key) => [key])).map((run) => ({
      ...sharedFields,
      firstKey: decodeRawKey(run[0] ?? ''),
      lastKey: decodeRawKey(run.at(-1) ?? ''),
      count: run.length,
    }));
  });
}
