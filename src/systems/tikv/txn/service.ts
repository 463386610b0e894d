import { ruleOn } from '../../../model/config.ts';
import type { ProcessId, RegionId } from '../../../model/ids.ts';
import { decodeRawKey, encodeRawKey } from '../../../model/key.ts';
import { isRecordKey } from '../../../model/record-key.ts';
import { TS_ZERO } from '../../../model/ts.ts';
import type { Ts } from '../../../model/ts.ts';
import { simulatedSizeOf } from '../../../model/value.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { RegionError } from '../msg.ts';
import type { PendingWrite, StorageWork } from '../raftstore/command.ts';
import { txnCommand } from '../raftstore/command.ts';
import { isVersionChanging, keepInMemory } from '../raftstore/memory-locks.ts';
import type { Peer } from '../raftstore/peer.ts';
import { leaseHolds, readIndex } from '../raftstore/reads.ts';
import type { Store } from '../raftstore/state.ts';
import { syncMaxTs } from '../raftstore/sync.ts';
import type { TxnServer } from '../raftstore/observers.ts';
import { STORAGE_LANE } from '../rawkv/service.ts';
import { workerTaskTagOfRegion } from '../../../model/fault-effect.ts';
import { flashback } from './flashback.ts';
import { Actions, picksCommitTs, TXN_RULES, type TxnRules } from './percolator.ts';
import { checkRequest, isFlashback, traceRefused } from './check.ts';
import { Latches } from './latches.ts';
import type { KeyError, TxnCommandMessage } from './msg.ts';
import { TxnReads } from './reads.ts';
import { lockInfo } from './result.ts';
import type { ResponseBody, Result } from './result.ts';
import { Waiters } from './waiters.ts';
import type { Waiter, WaiterHost } from './waiters.ts';
import { withKeysOfRegion } from './whole-region.ts';
import { ruleFlags } from '../../../model/rule-flags.ts';

/** A command in progress in the scheduler. Immutable. */
interface Task {
  readonly from: ProcessId;
  readonly message: TxnCommandMessage;
  /** The command's encoded keys, sorted and without duplicates. */
  readonly keys: readonly string[];
  readonly receivedUs: number;
  /** The deadline of the lock wait, if the request has already waited for a lock. Null otherwise. */
  readonly waitsUntilUs: number | null;
  /** The command's writes and response, or null until it has run. */
  readonly result: Result | null;
  /** The leader's term when the command ran. */
  readonly term: number;
  /** True if the response was already sent. A pipelined lock is acknowledged before it is applied. */
  readonly isAnswered: boolean;
  /** The keys on which the command holds a memory lock. */
  readonly memory: readonly string[];
}

/**
 * The storage layer of transactions: the scheduler (TiKV, storage/txn/scheduler).
 *
 *     request ─▶ latches ─▶ leadership (lease or read index) ─▶ Actions ─▶ storage lane ─▶ propose … apply ─▶ observe
 *                   ▲                                             │ nothing to write                        │
 *                   └── release, next in the queue ◀── answer ◀───┴──────────────────────────────────────────┘
 *
 * A pessimistic lock may stay in the leader's memory, or be acknowledged once it is proposed. A request for a locked key waits.
 */
export class TxnService implements TxnServer, WaiterHost {
  private readonly s: Store;
  private readonly rules: TxnRules;
  readonly reads: TxnReads;
  waiters: Waiters;
  private latches = new Latches();
  private readonly tasks = new Map<number, Task>();
  private nextTask = 1;

  constructor(store: Store) {
    this.s = store;
    this.reads = new TxnReads(store);
    this.waiters = new Waiters(store, this);
    this.rules = ruleFlags(store.options.rules, TXN_RULES);
  }

  clone(store: Store): TxnService {
    const copy = new TxnService(store);
    copy.latches = this.latches.clone();
    for (const [id, task] of this.tasks) copy.tasks.set(id, task);
    copy.nextTask = this.nextTask;
    copy.waiters = this.waiters.clone(store, copy);
    return copy;
  }

  onCommand(
    from: ProcessId,
    message: TxnCommandMessage,
    ctx: ActorContext,
    waitsUntilUs: number | null = null,
  ): void {
    const userKeys = keysOf(message);
    const invalidKey = userKeys.find((key) => !isRecordKey(key));
    if (invalidKey !== undefined) {
      const keyError: KeyError = { type: 'InvalidKeyMode', key: invalidKey };
      this.refuse(from, message, null, keyError, ctx);
      return;
    }
    const peerOrError = checkRequest(this.s, message, userKeys);
    if ('type' in peerOrError) {
      this.refuse(from, message, peerOrError, null, ctx);
      return;
    }
    const command = withKeysOfRegion(message, peerOrError, this.s.engine);
    const keys = [...new Set(keysOf(command).map(encodeRawKey))].sort((a, b) => (a < b ? -1 : 1));
    const id = this.nextTask++;
    const receivedUs = ctx.monotonicUs();
    this.tasks.set(id, {
      from,
      message: command,
      keys,
      receivedUs,
      waitsUntilUs,
      result: null,
      term: 0,
      isAnswered: false,
      memory: [],
    });
    const isGrantedOnWake = waitsUntilUs !== null && message.kind === 'kv.pessimistic-lock' && message.isFair;
    if (this.latches.acquire(id, keys, isGrantedOnWake)) this.begin(id, ctx);
  }

  runAgain({ from, message, untilUs }: Waiter, ctx: ActorContext): void {
    this.onCommand(from, message, ctx, untilUs);
  }

  rejectWaiter({ from, message }: Waiter, error: KeyError, ctx: ActorContext): void {
    this.refuse(from, message, null, error, ctx);
  }

  isLatched(key: string): boolean {
    return this.latches.has(key);
  }

  /** Runs a task that has acquired all its latches, after confirming leadership. */
  private begin(id: number, ctx: ActorContext): void {
    const task = this.tasks.get(id);
    if (task === undefined) return;
    const { message } = task;
    const peerOrError = checkRequest(this.s, message, keysOf(message));
    if ('type' in peerOrError) this.finish(id, peerOrError, ctx);
    else if (leaseHolds(peerOrError, ctx)) this.process(id, peerOrError, ctx);
    else readIndex(this.s, peerOrError, { type: 'txn', task: id }, ctx);
  }

  onReadReady(peer: Peer, id: number, ctx: ActorContext): void {
    const task = this.tasks.get(id);
    if (task === undefined) return;
    // The Region may have changed while the command waited for its read index.
    const peerOrError = checkRequest(this.s, task.message, keysOf(task.message));
    if ('type' in peerOrError) this.finish(id, peerOrError, ctx);
    else this.process(id, peer, ctx);
  }

  private process(id: number, peer: Peer, ctx: ActorContext): void {
    const { s } = this;
    const task = this.tasks.get(id);
    if (task === undefined) return;
    const { message } = task;
    // A commit ts that the store picks must be above every read that a former leader served, so the new leader must first sync its max ts.
    if (
      message.kind === 'kv.prewrite' &&
      picksCommitTs(message) &&
      s.rules.syncGate &&
      !syncMaxTs(s, peer, ctx)
    ) {
      this.finish(id, { type: 'MaxTimestampNotSynced' }, ctx);
      return;
    }
    // A lock request also reads, so from now on nothing may commit at or below its for-update ts.
    if (message.kind === 'kv.pessimistic-lock') s.locks.updateMaxTs(message.forUpdateTs);
    const result = isFlashback(message)
      ? flashback(s.engine, peer.region, this.rules, message, ctx)
      : new Actions(s.engine, this.rules, s.gcSafePoint, peer.memoryLocks).run(message, s.locks.maxTs);
    const region = peer.region.id;
    countRarePaths(message, result, region, ctx);
    const memory = this.lockInMemory(region, result, ctx);
    this.tasks.set(id, { ...task, result, memory, term: peer.raft.term });
    for (const change of result.changes) {
      if (change.type !== 'unlock') continue;
      const { key, startTs } = change;
      ctx.trace({ kind: 'txn.unlocked', store: s.storeId, region, key: decodeRawKey(key), startTs });
    }
    if (result.modifies.length === 0 && result.inFlashback === undefined) {
      this.finish(id, null, ctx);
      return;
    }
    const { acquired } = result;
    if (
      acquired &&
      s.options.config.txn.pessimisticLocks === 'memory' &&
      keepInMemory(s, peer, acquired, ctx)
    ) {
      this.finish(id, null, ctx, 'memory');
      return;
    }
    const { request } = message;
    const { version } = peer.region.epoch;
    const write: PendingWrite = {
      from: task.from,
      request,
      call: message.call,
      term: peer.raft.term,
      version,
      command: txnCommand(version, request, result.modifies, result.changes, result.inFlashback),
      task: id,
      atomic: 0,
      sourceTs: [],
      receivedUs: task.receivedUs,
    };
    const work: StorageWork = {
      kind: 'storage',
      region: peer.region.id,
      peer: peer.id,
      write,
      lateGuardTs: TS_ZERO,
    };
    ctx.enqueue(STORAGE_LANE, work, s.options.config.store.storageUs, workerTaskTagOfRegion(peer.region.id));
  }

  private lockInMemory(region: RegionId, result: Result, ctx: ActorContext): string[] {
    if (!ruleOn(this.s.options.rules, 'R-TXN-MEMORY-LOCK')) return [];
    const sinceUs = ctx.monotonicUs();
    return result.memoryLocks.map(({ key, lock }) => {
      this.s.locks.lockTxn(key, { region, key: decodeRawKey(key), ts: lock.startTs, sinceUs }, lock);
      return key;
    });
  }

  /**
   * Acknowledges a pipelined pessimistic lock once it is proposed, unless apply would reject it (tikv:
   * components/raftstore/src/store/peer.rs, CmdEpochChecker).
   */
  onTaskProposed(id: number, peer: Peer, ctx: ActorContext): void {
    const task = this.tasks.get(id);
    if (task?.result?.acquired === undefined) return;
    if (this.s.options.config.txn.pessimisticLocks === 'sync' || isVersionChanging(peer)) return;
    this.tasks.set(id, { ...task, isAnswered: true });
    this.answer(task, task.result, 'log', ctx);
  }

  /** Completes a task whose command was applied here, or rejected. */
  onTaskDone(id: number, error: RegionError | null, ctx: ActorContext): void {
    this.finish(id, error, ctx);
  }

  private finish(id: number, error: RegionError | null, ctx: ActorContext, kept: LockStorage = 'log'): void {
    const task = this.tasks.get(id);
    if (task === undefined) return;
    this.tasks.delete(id);
    for (const key of task.memory) this.s.locks.unlockTxn(key);
    const result = error === null ? task.result : null;
    if (!task.isAnswered) {
      if (result === null) this.refuse(task.from, task.message, error, null, ctx);
      else this.answer(task, result, kept, ctx);
    }
    const releasedKeys = result === null || this.waiters.size === 0 ? [] : releasedBy(result);
    // A waiter that uses fair locking takes over the key's latch too, so that no request queued for that latch gets the lock before it.
    const freedKeys = releasedKeys.filter((key) => !this.waiters.handOver(key, ctx));
    // Find all new latch holders before running any. A task that ends at once starts its own successors, which must not start twice.
    const owners = this.latches
      .release(id, task.keys)
      .filter((next) => this.latches.owns(next, this.tasks.get(next)?.keys ?? []));
    if (freedKeys.length > 0) this.waiters.onReleased(new Set(freedKeys), ctx);
    if (this.s.options.config.txn.fairLocking && this.waiters.size > 0)
      for (const { key, lock } of result?.acquired ?? []) this.waiters.onLocked(lockInfo(key, lock), ctx);
    for (const next of owners) this.begin(next, ctx);
  }

  private answer(
    { from, message, waitsUntilUs, term }: Task,
    result: Result,
    kept: LockStorage,
    ctx: ActorContext,
  ): void {
    const { s } = this;
    const { body } = result;
    const { request, call, region } = message;
    if (message.kind === 'kv.pessimistic-lock') {
      if (body.keyError?.type === 'KeyIsLocked') {
        const untilUs =
          waitsUntilUs ?? ctx.monotonicUs() + Math.min(message.waitUs, s.options.config.txn.lockWaitUs);
        this.waiters.add({ from, message, lock: body.keyError.lock, untilUs }, ctx);
        return;
      }
      const { startTs } = message;
      // Trace the locks as granted only in the term that proposed them. A later leader may have removed them before they are applied here.
      const grantedLocks = s.peers.get(region)?.raft.term === term ? result.acquired : [];
      for (const { key, lock } of grantedLocks ?? []) {
        const { forUpdateTs = message.forUpdateTs } = lock;
        ctx.trace({
          kind: 'txn.locked',
          store: s.storeId,
          region,
          key: decodeRawKey(key),
          startTs,
          forUpdateTs,
          kept,
          ...(forUpdateTs > message.forUpdateTs && { hasConflict: true }),
        });
      }
    }
    if (body.keyError !== null) traceRefused(s, message, body.keyError.type, ctx);
    const values = body.kind === 'kv.pessimistic-lock-response' ? body.values : [];
    const bytes = values.reduce((sum, value) => sum + simulatedSizeOf(value), 48);
    const response = { bytes, request, call, error: null, ...body };
    ctx.send(from, response);
  }

  private refuse(
    from: ProcessId,
    message: TxnCommandMessage,
    error: RegionError | null,
    keyError: KeyError | null,
    ctx: ActorContext,
  ): void {
    traceRefused(this.s, message, error?.type ?? keyError?.type ?? '', ctx);
    const { request, call } = message;
    const response = { ...EMPTY_RESPONSES[message.kind], bytes: 48, request, call, error, keyError };
    ctx.send(from, response);
  }
}

/** The place where a pessimistic lock is stored. */
type LockStorage = 'memory' | 'log';

/** Returns the user keys whose locks a command removes. */
function releasedBy({ modifies }: Result): readonly string[] {
  return modifies.flatMap(({ cf, key, value }) => (cf === 'lock' && value === null ? decodeRawKey(key) : []));
}

function countRarePaths(
  { kind }: TxnCommandMessage,
  result: Result,
  region: RegionId,
  ctx: ActorContext,
): void {
  const { keyError } = result.body;
  const isAfterRollback = keyError?.type === 'WriteConflict' && keyError.reason === 'SelfRolledBack';
  ctx.sometimes('txn.prewrite-after-rollback', isAfterRollback, region);
  ctx.sometimes('txn.write-below-safe-point', keyError?.type === 'GCTooEarly', region);
  const isRepeated = keyError === null && result.modifies.length === 0;
  ctx.sometimes(
    'txn.command-repeated',
    isRepeated && (kind === 'kv.prewrite' || kind === 'kv.commit'),
    region,
  );
  ctx.sometimes('txn.lock-lost-and-amended', result.isAmended === true, region);
  ctx.sometimes('txn.lock-lost-and-overtaken', keyError?.type === 'PessimisticLockNotFound', region);
}

const NO_TS: Ts = TS_ZERO;

/** By request kind, the default fields of an error response. */
const EMPTY_RESPONSES: Readonly<Record<TxnCommandMessage['kind'], ResponseBody>> = {
  'kv.pessimistic-lock': { kind: 'kv.pessimistic-lock-response', keyError: null, values: [] },
  'kv.pessimistic-rollback': { kind: 'kv.pessimistic-rollback-response', keyError: null },
  'kv.prewrite': { kind: 'kv.prewrite-response', keyError: null, minCommitTs: NO_TS },
  'kv.prepare-flashback': { kind: 'kv.flashback-response', keyError: null, outcome: 'more' },
  'kv.flashback': { kind: 'kv.flashback-response', keyError: null, outcome: 'more' },
  'kv.commit': { kind: 'kv.commit-response', keyError: null },
  'kv.rollback': { kind: 'kv.rollback-response', keyError: null },
  'kv.check-txn-status': {
    kind: 'kv.check-txn-status-response',
    keyError: null,
    action: 'NoAction',
    commitTs: NO_TS,
    rolledBack: false,
    lock: null,
  },
  'kv.check-secondary-locks': {
    kind: 'kv.check-secondary-locks-response',
    keyError: null,
    locked: 0,
    minCommitTs: NO_TS,
    commitTs: NO_TS,
  },
  'kv.resolve-lock': { kind: 'kv.resolve-lock-response', keyError: null },
  'kv.txn-heart-beat': { kind: 'kv.txn-heart-beat-response', keyError: null, ttlMs: 0 },
};

function keysOf(message: TxnCommandMessage): readonly string[] {
  switch (message.kind) {
    case 'kv.prewrite':
      return message.mutations.map((mutation) => mutation.key);
    case 'kv.check-txn-status':
    case 'kv.txn-heart-beat':
      return [message.primary];
    case 'kv.prepare-flashback':
    case 'kv.flashback':
      return [];
    default:
      return message.keys;
  }
}
