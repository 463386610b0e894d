import { ruleOn } from '../../../model/config.ts';
import type { ProcessId, RegionId } from '../../../model/ids.ts';
import { US_PER_S } from '../../../model/time.ts';
import { minTs } from '../../../model/ts.ts';
import type { Ts } from '../../../model/ts.ts';
import type { ActorContext, Timer } from '../../../sim/actor.ts';
import type { TsoRequest, TsoResponse } from '../../pd/msg.ts';
import { CDC_RULES } from '../cdc/rules.ts';
import type { CheckLeaderResponse } from '../msg.ts';
import type { ObservedCommand } from '../raftstore/observers.ts';
import type { Peer } from '../raftstore/peer.ts';
import type { Store } from '../raftstore/state.ts';
import { LockTracker, trackLocks } from '../resolved-ts/lock-tracker.ts';
import { Rounds } from '../resolved-ts/rounds.ts';
import type { Resolved, RoundDue, RoundWaits } from '../resolved-ts/rounds.ts';
import { PD_TIMEOUT_US } from '../timestamps.ts';
import { changesKey, decodeLock } from '../txn-records.ts';
import type { Lock } from '../txn-records.ts';
import type { ReadProgress } from './read-progress.ts';
import { decodeRawKey } from '../../../model/key.ts';
import type { ResolvedTsHoldReason } from '../../../model/words/held.ts';
import { ruleFlags } from '../../../model/rule-flags.ts';

/** A Region's locks, tracked by its leader since it scanned them at this term and version. */
interface Tracked {
  readonly term: number;
  readonly version: number;
  readonly locks: LockTracker;
}

interface TsoTimeout {
  readonly kind: 'safe-ts.tso-timeout';
  readonly id: number;
}

/** The minimum time between a safe-ts round and the next one that a stale read triggers (DEFAULT_CHECK_LEADER_TIMEOUT_DURATION). */
const ROUNDS_APART_US = 5 * US_PER_S;

/**
 * Advances the safe ts of every Region that this store leads (tikv: components/resolved_ts/src/advance.rs, resolver.rs).
 *
 *     timer ─▶ ts from PD ─▶ round ─▶ below each Region's oldest lock, paired with its applied index ─▶ the leader's safe ts
 *                              └── CheckLeader carries the pair of the round before to the other replicas
 */
export class SafeTsResolver {
  private readonly rounds: Rounds;
  private readonly tracked = new Map<RegionId, Tracked>();
  /** The id of the call to PD in flight, or 0. The ids are negative, to distinguish them from those of the store's timestamp cache. */
  private tsoCallId: number;
  /** True if a stale read has already caused the next safe-ts round to be scheduled early. */
  private isAdvancedEarly: boolean;

  constructor(
    private readonly s: Store,
    private readonly progress: ReadProgress,
    former?: SafeTsResolver,
  ) {
    const rules = ruleFlags(s.options.rules, { ...CDC_RULES, rtsHonourDiscard: 'R-SAFE-TS-MERGE-STOP' });
    this.rounds = former?.rounds.clone(s) ?? new Rounds(s, rules, 'safe-ts');
    this.tsoCallId = former?.tsoCallId ?? 0;
    this.isAdvancedEarly = former?.isAdvancedEarly ?? false;
    for (const [region, each] of former?.tracked ?? [])
      this.tracked.set(region, { ...each, locks: each.locks.clone() });
  }

  start(ctx: ActorContext): void {
    this.rounds.arm(this.s.options.config.reads.advanceTsIntervalUs, ctx);
  }

  /** Tracks the locks in a leader's applied commands. Scans the existing locks first, once per term and after each split or merge. */
  onCommands(peer: Peer, commands: readonly ObservedCommand[], ctx: ActorContext): void {
    if (!peer.isLeader || peer.appliedTerm !== peer.raft.term) return;
    const locks = this.locksOf(peer) ?? this.scan(peer, ctx);
    for (const command of commands)
      if (command.type === 'txn') trackLocks(command.modifies, locks, ctx.monotonicUs());
  }

  /** Schedules the next safe-ts round early, because a stale read's ts was well above a leader's safe ts. */
  advanceEarly(ctx: ActorContext): void {
    if (this.isAdvancedEarly || this.s.options.config.reads.advanceTsIntervalUs <= ROUNDS_APART_US) return;
    ctx.sometimes('read.round-brought-forward');
    this.isAdvancedEarly = true;
    this.rounds.arm(Math.max(0, this.rounds.dueUs + ROUNDS_APART_US - ctx.monotonicUs()), ctx);
  }

  onTimer(timer: Timer, ctx: ActorContext): void {
    const firedTimer = timer as RoundDue | TsoTimeout;
    if (firedTimer.kind === 'safe-ts.tso-timeout') {
      if (firedTimer.id === this.tsoCallId) this.begin(null, ctx);
    } else if (firedTimer.kind === 'safe-ts.min-ts') {
      if (firedTimer.lastDueUs === this.rounds.dueUs && this.tsoCallId === 0 && !this.rounds.isOpen)
        this.askPd(ctx);
    } else this.publish(this.rounds.onTimeout(timer, ctx), ctx);
  }

  /** Starts a safe-ts round with PD's timestamp. Returns false if the response is for the store's timestamp cache instead. */
  onTso({ id, last, error }: TsoResponse, ctx: ActorContext): boolean {
    if (id >= 0) return false;
    if (id === this.tsoCallId) this.begin(error === null ? last : null, ctx);
    return true;
  }

  onCheckLeaderResponse(message: CheckLeaderResponse, ctx: ActorContext): void {
    this.publish(this.rounds.onAnswer(message, ctx), ctx);
  }

  onDisconnected(process: ProcessId, ctx: ActorContext): void {
    this.publish(this.rounds.onDisconnected(process, ctx), ctx);
  }

  /** Returns the reason why the latest round did not advance the safe ts of a Region that this store leads, or null. */
  holdReason(peer: Peer, nowUs: number): ResolvedTsHoldReason | null {
    const { withoutTs, unconfirmed, heldBy: guard, candidate } = this.rounds.last;
    const locks = this.locksOf(peer);
    if (peer.mergeState !== null) return ['held.merge-source'];
    if (locks === null) return ['held.index-not-applied', peer.committed, peer.appliedIndex];
    if (withoutTs) return ['held.no-timestamp', 0];
    if (unconfirmed.includes(peer.region.id)) return ['held.no-quorum', 0];
    const lock = locks.oldest();
    if (lock !== null && lock.startTs <= candidate)
      return ['held.transaction-lock', lock.startTs, decodeRawKey(lock.key), nowUs - lock.sinceUs];
    return guard && ['held.memory-lock', guard.key, guard.region, this.s.storeId, nowUs - guard.sinceUs];
  }

  waits(region: RegionId, nowUs: number): RoundWaits {
    const lock = this.locksOf(this.s.peers.get(region))?.oldest() ?? null;
    return { write: this.s.locks.oldest(), lock, silent: this.rounds.silentStores(nowUs) };
  }

  private askPd(ctx: ActorContext): void {
    const id = -this.s.nextId++;
    this.rounds.dueUs = ctx.monotonicUs();
    this.tsoCallId = id;
    this.isAdvancedEarly = false;
    const request: TsoRequest = { kind: 'pd.tso-request', bytes: 24, id, count: 1 };
    this.s.sendPd(request, ctx);
    const timeout: TsoTimeout = { kind: 'safe-ts.tso-timeout', id };
    ctx.setTimer(PD_TIMEOUT_US, timeout);
  }

  private begin(ts: Ts | null, ctx: ActorContext): void {
    this.tsoCallId = 0;
    this.progress.forgetGone();
    for (const region of this.tracked.keys())
      if (this.locksOf(this.s.peers.get(region)) === null) this.tracked.delete(region);
    this.publish(this.rounds.begin([...this.tracked.keys()], ts, ctx), ctx);
  }

  private publish(resolved: Resolved | null, ctx: ActorContext): void {
    if (resolved === null) return;
    for (const region of resolved.regions) {
      const peer = this.s.peers.get(region);
      const locks = this.locksOf(peer);
      if (peer === undefined || locks === null) continue;
      const ts = minTs(resolved.candidate, locks.minTs());
      ctx.sometimes('read.safe-ts-held-by-lock', ts < resolved.candidate, region);
      this.progress.offer(peer, { ts, index: peer.appliedIndex, version: peer.region.epoch.version }, ctx);
    }
  }

  /** Returns the peer's lock tracker, or null unless the peer is the leader and has scanned its current range in its current term. */
  private locksOf(peer: Peer | undefined): LockTracker | null {
    if (peer?.isLeader !== true) return null;
    const trackedRegion = this.tracked.get(peer.region.id);
    return trackedRegion?.term === peer.raft.term && trackedRegion.version === peer.region.epoch.version
      ? trackedRegion.locks
      : null;
  }

  private scan({ region, raft }: Peer, ctx: ActorContext): LockTracker {
    const heldLocks: { key: string; lock: Lock }[] = [];
    this.s.engine.scanCf('lock', region, (key, bytes) => {
      const lock = decodeLock(bytes);
      if (changesKey(lock)) heldLocks.push({ key, lock });
      return true;
    });
    const locks = new LockTracker();
    locks.prepare(ruleOn(this.s.options.rules, 'R-SAFE-TS-LOCKS') ? heldLocks : [], ctx.monotonicUs());
    this.tracked.set(region.id, { term: raft.term, version: region.epoch.version, locks });
    return locks;
  }
}
