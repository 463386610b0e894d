import type { ProcessId, RegionId } from '../../../model/ids.ts';
import { encodeRawKey, encodeRawValue, encodeTsSuffix } from '../../../model/key.ts';
import { rangeContains } from '../../../model/region.ts';
import { TS_ZERO } from '../../../model/ts.ts';
import type { Ts } from '../../../model/ts.ts';
import type { BusyReason } from '../../../model/words/clients.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import { answerGet, answerPermanentFailure, answerWrite, epochNotMatch, notLeader } from '../errors.ts';
import type { Caller, RawFound, RawGet, RawWrite, ReceivedWrite, RegionError } from '../msg.ts';
import type { RegionEpoch } from '../../../model/region.ts';
import { Peer } from '../raftstore/peer.ts';
import { permanentFailureOf } from './limits.ts';
import { AtomicCommands } from './atomic.ts';
import type { AtomicState } from './atomic.ts';
import { expired, expiryOf } from './expiry.ts';
import { NOT_FOUND, MultiKeyReads } from './many.ts';
import type { Version } from '../engine.ts';
import { writeCommand } from '../raftstore/command.ts';
import { onStorageWork } from '../raftstore/propose.ts';
import type { PendingWrite, StorageWork, StoredPair } from '../raftstore/command.ts';
import type { ReadContinuation } from '../raftstore/peer.ts';
import { leaseAdmitsWrite, leaseHolds, readIndex, traceLeaseRead } from '../raftstore/reads.ts';
import { sampleRead } from '../raftstore/load-split.ts';
import type { Store } from '../raftstore/state.ts';

/**
 * The work queue (lane) of the storage layer's worker, which stands for TiKV's scheduler pool. A timestamped write passes through it before
 * the raftstore proposes it, so stalling this queue delays writes that already have their timestamps.
 */
export const STORAGE_LANE = 'storage';

/**
 * The storage layer of RawKV, API V2. The steps of a put (docs/protocols/raw-writes.md#steps-of-a-raw-write):
 *
 *     S1 snapshot: leadership by lease or read index, sync bit, term ─▶ S2 guard ts ─▶ S3 lock the key
 *     ─▶ S4 a second, later ts for the data ─▶ storage lane ─▶ S5 propose (raftstore) … apply ─▶ observe ─▶ answer ─▶ unlock
 */
export class RawService {
  readonly atomic: AtomicCommands;
  readonly many: MultiKeyReads;
  private readonly s: Store;

  constructor(store: Store, atomic: AtomicState | null = null) {
    this.s = store;
    this.atomic = new AtomicCommands(store, this, atomic);
    this.many = new MultiKeyReads(store, this);
  }

  /* ---- writes ---------------------------------------------------------------------------------------------- */

  onWrite(from: ProcessId, incoming: RawWrite, ctx: ActorContext): void {
    const { request, call, region, epoch, pairs, fence } = incoming;
    const message: ReceivedWrite = { request, call, region, epoch, pairs, receivedUs: ctx.monotonicUs() };
    for (const { key, value } of pairs) {
      const permanentFailure = permanentFailureOf(commandOf(value, pairs.length), key, value);
      if (permanentFailure === null) continue;
      answerPermanentFailure('raw.write-response', callerOf(from, message), permanentFailure, ctx);
      return;
    }
    if (fence !== undefined && fence.token < (this.s.fences.get(fence.scope) ?? 0)) {
      this.refuseWrite(from, message, { type: 'Fenced', scope: fence.scope }, ctx);
      return;
    }
    if (fence !== undefined) this.s.fences.set(fence.scope, fence.token);
    const peerOrError = this.checkRequest(region, epoch, pairs[0]?.key ?? '', pairs);
    if (!(peerOrError instanceof Peer)) {
      this.refuseWrite(from, message, peerOrError, ctx);
      return;
    }
    const peer = peerOrError;
    if (!this.s.rules.syncGate || leaseAdmitsWrite(peer, ctx)) this.stamp(peer, from, message, 0, ctx);
    else readIndex(this.s, peer, { type: 'write', from, message }, ctx);
  }

  /** Retries or fails a write that found the timestamp cache empty, once the cache's renewal has ended. */
  onBatch(
    from: ProcessId,
    message: ReceivedWrite,
    attempts: number,
    error: BusyReason | null,
    ctx: ActorContext,
  ): void {
    if (error !== null) {
      this.refuseWrite(from, message, { type: 'TsoBatchUsedUp', reason: error }, ctx);
      return;
    }
    const peerOrError = this.checkRequest(
      message.region,
      message.epoch,
      message.pairs[0]?.key ?? '',
      message.pairs,
    );
    if (peerOrError instanceof Peer) this.stamp(peerOrError, from, message, attempts, ctx);
    else this.refuseWrite(from, message, peerOrError, ctx);
  }

  /**
   * Continues a write after the leadership check: checks that the leader's timestamps are synced (S1), takes the write's timestamps (S2 to
   * S4), and queues the write.
   */
  private stamp(
    peer: Peer,
    from: ProcessId,
    message: ReceivedWrite,
    attempts: number,
    ctx: ActorContext,
  ): void {
    const { s } = this;
    if (s.rules.syncGate && !peer.sync.synced) {
      ctx.sometimes('ts.write-before-flush', true, peer.region.id);
      this.refuseWrite(from, message, { type: 'MaxTimestampNotSynced' }, ctx);
      return;
    }
    if (s.timestamps.clock?.ready === false) {
      this.refuseWrite(from, message, { type: 'ServerIsBusy', reason: ['busy.clock-not-set'] }, ctx);
      return;
    }
    const stamp = this.takeStamp(peer, message.request, message.pairs[0]?.key ?? '', ctx);
    if (stamp === null) {
      if (!s.timestamps.waitForBatch({ type: 'write', from, message }, attempts, ctx)) {
        this.refuseWrite(from, message, { type: 'TsoBatchUsedUp', reason: ['busy.timestamps-used-up'] }, ctx);
      }
      return;
    }
    const { request, call, receivedUs, pairs } = message;
    this.queue(peer, { from, request, call, receivedUs, pairs }, stamp, 0, ctx);
  }

  /**
   * Takes a write's timestamps and memory lock (S2 to S4), or returns null if the timestamp cache is empty. With the rule R-LOCK-BEFORE-TS
   * off, the lock is taken later, in `onStorageWork`. With hybrid clocks (generation `hlc`) and in a lock-free store, takes nothing: the
   * raftstore assigns the timestamp.
   */
  takeStamp(peer: Peer, request: number, key: string, ctx: ActorContext): Stamp | null {
    const { s } = this;
    if (s.stampsAtPropose) return UNSTAMPED;
    const guardTs = s.timestamps.getTs();
    const dataTs = guardTs === null || !s.rules.secondTs ? guardTs : s.timestamps.getTs();
    if (guardTs === null || dataTs === null) return null;
    const region = peer.region.id;
    const locksBeforeTs = s.rules.lockBeforeTs;
    if (locksBeforeTs) this.lock(region, request, key, guardTs, dataTs, ctx);
    ctx.trace({ kind: 'raw.stamped', store: s.storeId, region, request, ts: dataTs });
    return { dataTs, lateGuardTs: locksBeforeTs ? TS_ZERO : guardTs };
  }

  /** Queues a write for the storage layer's worker. `atomic` is the id of the atomic command that waits for it, or 0 for a plain write. */
  queue(
    peer: Peer,
    message: QueuedWrite,
    { dataTs, lateGuardTs }: Stamp,
    atomic: number,
    ctx: ActorContext,
  ): void {
    const suffix = dataTs === TS_ZERO ? '' : encodeTsSuffix(dataTs);
    const pairs = message.pairs.map((pair): StoredPair => {
      const { key, value, ttlS } = pair;
      const expireS = value === null ? 0 : expiryOf(ttlS, ctx.wallMs());
      const storedPair = {
        key,
        value,
        storageKey: encodeRawKey(key) + suffix,
        storageValue: encodeRawValue(value, expireS),
      };
      return expireS === 0 ? storedPair : { ...storedPair, expireS };
    });
    const write: PendingWrite = {
      from: message.from,
      request: message.request,
      call: message.call,
      atomic,
      term: peer.raft.term,
      version: peer.region.epoch.version,
      command: writeCommand(peer.region.epoch.version, message.request, dataTs, pairs),
      sourceTs: message.pairs.map((pair) => pair.sourceTs),
      receivedUs: message.receivedUs,
    };
    const work: StorageWork = {
      kind: 'storage',
      region: peer.region.id,
      peer: peer.id,
      write,
      lateGuardTs,
    };
    ctx.enqueue(STORAGE_LANE, work, this.costUs(), peer.tag);
  }

  /**
   * Returns the worker's time for one write. It includes two timestamps and a memory lock, or only one timestamp if the raftstore assigns
   * it.
   */
  private costUs(): number {
    const { storageUs, stampUs, guardUs } = this.s.options.config.store;
    return storageUs + (this.s.stampsAtPropose ? stampUs : 2 * stampUs + guardUs);
  }

  private lock(region: RegionId, request: number, key: string, ts: Ts, dataTs: Ts, ctx: ActorContext): void {
    this.s.locks.lock(dataTs, { region, key, ts, sinceUs: ctx.monotonicUs() });
    ctx.trace({ kind: 'raw.locked', store: this.s.storeId, region, request, ts });
  }

  /** Passes a write that the storage layer's worker has finished to the raftstore. */
  onStorageWork(work: StorageWork, ctx: ActorContext): void {
    const { request, command } = work.write;
    if (work.lateGuardTs !== TS_ZERO && command.type === 'write') {
      this.lock(work.region, request, command.pairs[0]?.key ?? '', work.lateGuardTs, command.ts, ctx);
    }
    onStorageWork(this.s, work, ctx);
  }

  private refuseWrite(from: ProcessId, message: ReceivedWrite, error: RegionError, ctx: ActorContext): void {
    this.traceRefused(message.region, message.request, error, ctx);
    answerWrite(callerOf(from, message), TS_ZERO, error, ctx);
  }

  traceRefused(region: RegionId, request: number, error: RegionError, ctx: ActorContext): void {
    ctx.trace({ kind: 'raw.refused', store: this.s.storeId, region, request, error: error.type });
  }

  /* ---- reads ------------------------------------------------------------------------------------------------ */

  onGet(from: ProcessId, message: RawGet, ctx: ActorContext): void {
    const permanentFailure = permanentFailureOf('raw_get', message.key, null);
    if (permanentFailure !== null) {
      answerPermanentFailure('raw.get-response', callerOf(from, message), permanentFailure, ctx);
      return;
    }
    const peerOrError = this.checkRequest(message.region, message.epoch, message.key, null);
    if (!(peerOrError instanceof Peer)) {
      answerGet(callerOf(from, message), null, peerOrError, ctx);
      return;
    }
    const peer = peerOrError;
    const { version } = peer.region.epoch;
    const continuation: RawContinuation = {
      type: 'get',
      caller: callerOf(from, message),
      key: message.key,
      version,
    };
    if (leaseHolds(peer, ctx)) {
      traceLeaseRead(this.s, peer, ctx);
      this.onReadReady(peer, continuation, ctx);
    } else readIndex(this.s, peer, continuation, ctx);
  }

  onReadReady(peer: Peer, then: RawContinuation, ctx: ActorContext): void {
    if (then.type === 'atomic') {
      this.atomic.onReadReady(peer, then.task, ctx);
      return;
    }
    if (then.type === 'many') {
      this.many.onReady(peer, then.from, then.message, ctx);
      return;
    }
    if (then.type === 'write') {
      // The Region may have split meanwhile. Under its new version, the write could land outside its range.
      const { region, epoch, pairs } = then.message;
      const peerOrError = this.checkRequest(region, epoch, pairs[0]?.key ?? '', pairs);
      if (peerOrError instanceof Peer) this.stamp(peerOrError, then.from, then.message, 0, ctx);
      else this.refuseWrite(then.from, then.message, peerOrError, ctx);
      return;
    }
    // The Region may have shrunk while the read waited for its index (R-READ-EPOCH-RECHECK).
    if (this.s.rules.readEpochRecheck && then.version !== peer.region.epoch.version) {
      ctx.sometimes('raft.epoch-changed-during-read', true, peer.region.id);
      answerGet(then.caller, null, epochNotMatch(peer), ctx);
      return;
    }
    peer.readsServed++;
    answerGet(then.caller, this.read(peer, then.key, ctx), null, ctx);
  }

  /** Reads a key's newest version. A tombstone or an expired version has the value null. */
  read(peer: Peer, key: string, ctx: ActorContext): RawFound {
    const encodedKey = encodeRawKey(key);
    sampleRead(this.s, peer, encodedKey, ctx);
    const newestVersion = this.s.engine.newest(encodedKey);
    if (newestVersion === null) return NOT_FOUND;
    const { ts } = newestVersion;
    return { ts, value: this.unexpired(key, newestVersion, ctx) };
  }

  private unexpired(key: string, { ts, value, expireS }: Version, ctx: ActorContext): string | null {
    if (value === null || !expired(expireS, ctx.wallMs())) return value;
    const { storeId: store, options } = this.s;
    ctx.trace({ kind: 'raw.expired', store, cluster: options.cluster, key, ts, wallMs: ctx.wallMs() });
    return null;
  }

  onReadFailed(then: RawContinuation, error: RegionError, ctx: ActorContext): void {
    if (then.type === 'get') answerGet(then.caller, null, error, ctx);
    else if (then.type === 'many') this.many.refuse(then.from, then.message, error, ctx);
    else if (then.type === 'atomic') this.atomic.onReadFailed(then.task, error, ctx);
    else this.refuseWrite(then.from, then.message, error, ctx);
  }

  /** Returns the key's current value, or null if it is absent or has expired. */
  liveValue(key: string, ctx: ActorContext): string | null {
    const newestVersion = this.s.engine.newest(encodeRawKey(key));
    return newestVersion === null ? null : this.unexpired(key, newestVersion, ctx);
  }

  /* ---- checks common to all requests -------------------------------------------------------------------------- */

  /** Returns the peer that may serve a request for these keys, or the Region error. */
  check(
    message: { readonly region: RegionId; readonly epoch: RegionEpoch },
    keys: readonly string[],
  ): Peer | RegionError {
    const pairs = keys.map((key) => ({ key }));
    return this.checkRequest(message.region, message.epoch, keys[0] ?? '', pairs);
  }

  /** Returns the serving peer or the Region error. Checks in TiKV's order: the Region exists here, leadership, epoch, key range. */
  private checkRequest(
    region: RegionId,
    epoch: RegionEpoch,
    key: string,
    pairs: readonly { readonly key: string }[] | null,
  ): Peer | RegionError {
    const peer = this.s.peers.get(region);
    if (peer === undefined || !peer.initialized) return { type: 'RegionNotFound', region };
    // With the rule R-SYNC-GATE off, a write gets its timestamp before the store has confirmed its leadership (tikv#13326).
    if (!peer.isLeader && (pairs === null || this.s.rules.syncGate)) return notLeader(peer);
    if (peer.region.epoch.version !== epoch.version) return epochNotMatch(peer);
    // The source of a merge serves no reads. It rejects writes too, because a write begins with a read that determines the term.
    if (peer.mergeState !== null) return { type: 'ReadIndexNotReady', reason: 'merge' };
    const keys = pairs ?? [{ key }];
    const areKeysInside = keys.every((pair) => rangeContains(peer.region, encodeRawKey(pair.key)));
    if (!areKeysInside) return { type: 'KeyNotInRegion', region };
    return peer;
  }
}

/** The timestamps that a write takes before it is proposed. */
export interface Stamp {
  readonly dataTs: Ts;
  readonly lateGuardTs: Ts;
}

/** The fields that the storage layer's worker needs of a plain or atomic write. */
interface QueuedWrite {
  readonly from: ProcessId;
  readonly request: number;
  readonly call: number;
  readonly receivedUs: number;
  readonly pairs: RawWrite['pairs'];
}

function commandOf(value: string | null, pairs: number): string {
  return `raw_${pairs === 1 ? '' : 'batch_'}${value === null ? 'delete' : 'put'}`;
}

const UNSTAMPED: Stamp = { dataTs: TS_ZERO, lateGuardTs: TS_ZERO };

type RawContinuation = Extract<ReadContinuation, { type: 'get' | 'many' | 'write' | 'atomic' }>;

function callerOf(from: ProcessId, { request, call }: Pick<Caller, 'request' | 'call'>): Caller {
  return { from, request, call };
}
