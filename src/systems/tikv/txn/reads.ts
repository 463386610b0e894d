import { ruleOn } from '../../../model/config.ts';
import type { ProcessId } from '../../../model/ids.ts';
import { encodeRawKey } from '../../../model/key.ts';
import type { ReadMethod } from '../../../model/reads.ts';
import { isRecordKey } from '../../../model/record-key.ts';
import { rangeContains } from '../../../model/region.ts';
import type { KeyRange } from '../../../model/region.ts';
import { TS_ZERO } from '../../../model/ts.ts';
import type { Ts } from '../../../model/ts.ts';
import { simulatedSizeOf } from '../../../model/value.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import { epochNotMatch } from '../errors.ts';
import type { RegionError } from '../msg.ts';
import { lockOf, readAt } from '../mvcc.ts';
import type { Peer } from '../raftstore/peer.ts';
import { leaseHolds, readIndex, traceLeaseRead } from '../raftstore/reads.ts';
import type { Store } from '../raftstore/state.ts';
import { changesKey, decodeLock } from '../txn-records.ts';
import type { Lock } from '../txn-records.ts';
import { keyIsLocked, lockInfo } from './result.ts';
import { checkRequest, traceRefused } from './check.ts';
import type { KeyError, KvGet, KvScanLock, LockInfo, TxnReadMessage, TxnReadResponse } from './msg.ts';

/** The result or the error of a read. */
interface ReadResult {
  readonly bytes: number;
  readonly error?: RegionError | null;
  readonly keyError?: KeyError | null;
  readonly value?: string | null;
  readonly commitTs?: Ts;
  readonly way?: ReadMethod;
  readonly locks?: readonly LockInfo[];
}

/** The size of a read's response, excluding the value or locks in it. */
const ANSWER_BYTES = 48;
const REFUSAL_BYTES = 64;
const LOCK_BYTES = 48;

/**
 * Reads of transactions (TiKV, Storage::get and Storage::scan_lock): by a leader whose lease holds, or after a read
 * index.
 *
 *     request ─▶ checked ─▶ lease ─────────────────▶ max ts raised ─▶ locks in the way? ─▶ answer
 *                             └─▶ read index ─▶ checked again ─┘
 */
export class TxnReads {
  private readonly s: Store;

  constructor(store: Store) {
    this.s = store;
  }

  on(from: ProcessId, message: TxnReadMessage, ctx: ActorContext): void {
    const keys = keysOf(message);
    const invalidKey = keys.find((key) => !isRecordKey(key));
    if (invalidKey !== undefined) {
      this.refuse(from, message, null, { type: 'InvalidKeyMode', key: invalidKey }, ctx);
      return;
    }
    const peerOrError = checkRequest(this.s, message, keys);
    if ('type' in peerOrError) this.refuse(from, message, peerOrError, null, ctx);
    else if (leaseHolds(peerOrError, ctx)) {
      traceLeaseRead(this.s, peerOrError, ctx);
      this.read(from, message, 'lease', ctx);
    } else readIndex(this.s, peerOrError, { type: 'txn-read', from, message }, ctx);
  }

  onReady(peer: Peer, from: ProcessId, message: TxnReadMessage, ctx: ActorContext): void {
    // The Region may have shrunk while the read waited for its index (R-READ-EPOCH-RECHECK).
    if (!this.s.rules.readEpochRecheck || peer.region.epoch.version === message.epoch.version)
      this.read(from, message, peer.isLeader ? 'readIndex' : 'follower', ctx);
    else this.refuse(from, message, epochNotMatch(peer), null, ctx);
  }

  onFailed(from: ProcessId, message: TxnReadMessage, error: RegionError, ctx: ActorContext): void {
    this.refuse(from, message, error, null, ctx);
  }

  read(from: ProcessId, message: TxnReadMessage, way: ReadMethod, ctx: ActorContext): void {
    const { s } = this;
    // Raise the max ts before checking locks, so that no later async commit falls at or below the read. For a stale read, the safe ts
    // already guarantees that (tikv#10443).
    if (way !== 'stale') s.locks.updateMaxTs(message.ts);
    const peer = s.peers.get(message.region);
    if (peer !== undefined) peer.readsServed++;
    if (message.kind === 'kv.get') this.get(from, message, way, ctx);
    else if (peer !== undefined) this.scanLock(from, message, peer.region, ctx);
  }

  private get(from: ProcessId, message: KvGet, way: ReadMethod, ctx: ActorContext): void {
    const { s } = this;
    const { ts, bypass } = message;
    // In client-go the client makes this check, against a safe point that it polls (tikv/kv.go, CheckVisibility).
    if (ts < s.gcSafePoint && message.isOfPast !== true) {
      ctx.sometimes('txn.read-below-safe-point', true, message.region);
      this.refuse(from, message, null, { type: 'GCTooEarly', safePoint: s.gcSafePoint }, ctx);
      return;
    }
    const key = encodeRawKey(message.key);
    const blocksRead = (lock: Lock | null): lock is Lock =>
      lock !== null &&
      conflicts(lock, ts) &&
      !bypass.includes(lock.startTs) &&
      ruleOn(s.options.rules, 'R-TXN-READ-LOCKS');
    const lock = [s.locks.txnLock(key), lockOf(s.engine, key)].find(blocksRead);
    if (lock !== undefined) {
      ctx.sometimes('txn.read-meets-memory-lock', lock === s.locks.txnLock(key), message.region);
      this.refuse(from, message, null, keyIsLocked(key, lock), ctx);
      return;
    }
    const version = readAt(s.engine, key, ts);
    const value = version?.value ?? null;
    const bytes = ANSWER_BYTES + simulatedSizeOf(value);
    const commitTs = version?.commitTs ?? TS_ZERO;
    answer(from, message, { bytes, value, commitTs, ...(message.mode && { way }) }, ctx);
  }

  /**
   * Replies with the locks of transactions that started at or before `ts`. Fails on a memory lock, which cannot be resolved until it is
   * applied.
   */
  private scanLock(from: ProcessId, message: KvScanLock, region: KeyRange, ctx: ActorContext): void {
    const { s } = this;
    const { ts, limit } = message;
    const startKey = message.startKey === '' ? region.startKey : encodeRawKey(message.startKey);
    const range = { startKey, endKey: region.endKey };
    for (const [key, lock] of s.locks.txnLocks()) {
      if (!rangeContains(range, key) || !conflicts(lock, ts)) continue;
      this.refuse(from, message, null, keyIsLocked(key, lock), ctx);
      return;
    }
    const locks: LockInfo[] = [];
    s.engine.scanCf('lock', range, (key, bytes) => {
      const lock = decodeLock(bytes);
      if (lock.type !== 'pessimistic' && lock.startTs <= ts) locks.push(lockInfo(key, lock));
      return locks.length < limit;
    });
    answer(from, message, { bytes: ANSWER_BYTES + locks.length * LOCK_BYTES, locks }, ctx);
  }

  refuse(
    from: ProcessId,
    message: TxnReadMessage,
    error: RegionError | null,
    keyError: KeyError | null,
    ctx: ActorContext,
  ): void {
    traceRefused(this.s, message, error?.type ?? keyError?.type ?? '', ctx);
    answer(from, message, { bytes: REFUSAL_BYTES, error, keyError }, ctx);
  }
}

/** True if the lock's transaction may commit a change at or below the read's ts (TiKV, Lock::check_ts_conflict). */
export function conflicts(lock: Lock, ts: Ts): boolean {
  return changesKey(lock) && lock.startTs <= ts && lock.minCommitTs <= ts;
}

function keysOf(message: TxnReadMessage): readonly string[] {
  if (message.kind === 'kv.get') return [message.key];
  return message.startKey === '' ? [] : [message.startKey];
}

function answer(from: ProcessId, message: TxnReadMessage, found: ReadResult, ctx: ActorContext): void {
  const { bytes, error = null, keyError = null, value = null, commitTs = TS_ZERO, locks = [] } = found;
  const { request, call } = message;
  const responseHeader = { bytes, request, call, error, keyError };
  const response: TxnReadResponse =
    message.kind === 'kv.get'
      ? { kind: 'kv.get-response', ...responseHeader, value, commitTs, ...(found.way && { way: found.way }) }
      : { kind: 'kv.scan-lock-response', ...responseHeader, locks };
  ctx.send(from, response);
}
