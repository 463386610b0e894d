import {
  decodeRawKey,
  decodeRawValue,
  decodeTsSuffix,
  expiryOfRawValue,
  isTableKey,
  stripTs,
} from '../../model/key.ts';
import type { KeyRange } from '../../model/region.ts';
import { minTs, TS_MAX } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import { simulatedSizeOf } from '../../model/value.ts';
import type { ActorContext } from '../../sim/actor.ts';
import type { GetGcSafePoint } from '../pd/msg.ts';
import type { KvEngine } from './engine.ts';
import type { Peer } from './raftstore/peer.ts';
import type { Store } from './raftstore/state.ts';
import { expired } from './rawkv/expiry.ts';
import { decodeLock, decodeWrite, splitVersion, versionKey } from './txn-records.ts';
import type { ColumnFamily } from './txn-records.ts';

/** An engine entry that no reader can request any more. */
interface Garbage {
  readonly cf: ColumnFamily;
  readonly key: string;
  readonly bytes: number;
  /** True if the entry is the write record of a committed put. */
  readonly isPut?: boolean;
}

/** Asks PD for the GC safe point, and reports the start ts of this store's oldest prewrite lock (TiKV, GcManager). */
export function pollSafePoint(s: Store, ctx: ActorContext): void {
  const { storeId, engine } = s;
  let oldestLock = TS_MAX;
  engine.scanCf('lock', { startKey: '', endKey: '' }, (_, bytes) => {
    const { type, startTs } = decodeLock(bytes);
    // Skip pessimistic locks: they can be resolved without a write record, and the client of a live transaction holds the safe point back.
    if (type !== 'pessimistic') oldestLock = minTs(oldestLock, startTs);
    return true;
  });
  const message: GetGcSafePoint = { kind: 'pd.get-gc-safe-point', bytes: 48, store: storeId, oldestLock };
  s.sendPd(message, ctx);
}

/** Collects garbage up to a new safe point. Each store does so independently, on followers too (TiKV, the compaction filters). */
export function onGcSafePoint(s: Store, safePoint: Ts, ctx: ActorContext): void {
  if (safePoint <= s.gcSafePoint) return;
  s.gcSafePoint = safePoint;
  const garbage = [...s.peers.values()].flatMap((peer) => collect(s.engine, peer, safePoint, ctx.wallMs()));
  const garbageCount = garbage.length;
  ctx.sometimes('gc.versions-collected', garbageCount > 0);
  if (garbageCount === 0) return;
  const eventFields = { store: s.storeId, cluster: s.options.cluster, safePoint };
  ctx.trace({ kind: 'gc.collected', ...eventFields, versions: garbageCount });
  const rows = newestPuts(garbage);
  if (rows.size > 0)
    ctx.trace({ kind: 'gc.rows-collected', ...eventFields, keys: [...rows.keys()], tss: [...rows.values()] });
}

/** Returns, by key, the commit ts of the newest put in `garbage`. Relies on the versions of a key being ordered newest first. */
function newestPuts(garbage: readonly Garbage[]): ReadonlyMap<string, Ts> {
  const rows = new Map<string, Ts>();
  for (const { encodedKey, ts } of garbage.filter(({ isPut }) => isPut).map(({ key }) => splitVersion(key))) {
    const key = decodeRawKey(encodedKey);
    if (!rows.has(key)) rows.set(key, ts);
  }
  return rows;
}

function collect(engine: KvEngine, peer: Peer, safePoint: Ts, wallMs: number): readonly Garbage[] {
  if (!peer.initialized) return [];
  const garbage = garbageOf(engine, peer.region, safePoint, wallMs);
  for (const { cf, key, bytes } of garbage) {
    engine.deleteCf(cf, key);
    peer.keys--;
    peer.bytes -= bytes;
  }
  return garbage;
}

/** Returns the entries of a range that GC may remove. `wallMs` decides which TTLs have expired. */
export function garbageOf(
  engine: KvEngine,
  range: KeyRange,
  safePoint: Ts,
  wallMs: number,
): readonly Garbage[] {
  return [...rawGarbage(engine, range, safePoint, wallMs), ...txnGarbage(engine, range, safePoint)];
}

/**
 * Returns the garbage of raw keys: every version below the safe point except a key's newest, and the newest too if it is a tombstone or has
 * expired. Versions at or above the safe point are kept, even if a newer one replaced them.
 */
function rawGarbage(engine: KvEngine, range: KeyRange, safePoint: Ts, wallMs: number): Garbage[] {
  const garbage: Garbage[] = [];
  let lastKey = '';
  engine.scan(range, (storageKey, storageValue) => {
    // Long values of transactions are collected with their write records.
    if (isTableKey(storageKey)) return false;
    const key = stripTs(storageKey);
    const isNewestVersion = key !== lastKey;
    lastKey = key;
    const isDeletedOrExpired =
      decodeRawValue(storageValue) === null || expired(expiryOfRawValue(storageValue), wallMs);
    if (decodeTsSuffix(storageKey) < safePoint && (!isNewestVersion || isDeletedOrExpired))
      garbage.push({
        cf: 'default',
        key: storageKey,
        bytes: storageKey.length + simulatedSizeOf(storageValue),
      });
    return true;
  });
  return garbage;
}

/**
 * Returns the garbage of transactions (TiKV, WriteCompactionFilter). At or below the safe point, a reader can still request only a key's
 * newest version, unless that is a delete. Lock and rollback records there are no longer needed.
 *
 *     newest first:  … above the safe point │ lock, rollback ─▶ drop │ put ─▶ keep, delete ─▶ drop │ all older ─▶ drop
 */
function txnGarbage(engine: KvEngine, range: KeyRange, safePoint: Ts): Garbage[] {
  const garbage: Garbage[] = [];
  let lastKey = '';
  let hasSeenNewest = false;
  engine.scanCf('write', range, (storageKey, bytes) => {
    const { encodedKey, ts } = splitVersion(storageKey);
    if (encodedKey !== lastKey) hasSeenNewest = false;
    lastKey = encodedKey;
    if (ts > safePoint) return true;
    const record = decodeWrite(bytes);
    const shouldKeep = !hasSeenNewest && record.type === 'put';
    if (record.type === 'put' || record.type === 'delete') hasSeenNewest = true;
    if (shouldKeep) return true;
    garbage.push({
      cf: 'write',
      key: storageKey,
      bytes: storageKey.length + bytes.length,
      isPut: record.type === 'put',
    });
    if (record.type !== 'put' || record.shortValue !== null) return true;
    const key = versionKey(encodedKey, record.startTs);
    const value = engine.getCf('default', key);
    if (value !== null) garbage.push({ cf: 'default', key, bytes: key.length + simulatedSizeOf(value) });
    return true;
  });
  return garbage;
}
