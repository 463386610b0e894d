import { ruleOn } from '../../../model/config.ts';
import type { ProcessId, RegionId, StoreId } from '../../../model/ids.ts';
import { physicalMs } from '../../../model/ts.ts';
import type { Message as RaftMessage } from '../../../raft/index.ts';
import type { ActorContext, Message, Timer } from '../../../sim/actor.ts';
import type { ReportSafeTs, TsoResponse } from '../../pd/msg.ts';
import type { CheckLeaderResponse, KvGet, SafePair } from '../msg.ts';
import type { ObservedCommand, ReplicaObserver } from '../raftstore/observers.ts';
import type { Peer } from '../raftstore/peer.ts';
import { leaseHolds } from '../raftstore/reads.ts';
import type { Store } from '../raftstore/state.ts';
import type { RoundWaits } from '../resolved-ts/rounds.ts';
import { checkRequest } from '../txn/check.ts';
import type { TxnReads } from '../txn/reads.ts';
import { FollowerReads } from './follower-reads.ts';
import { ReadProgress } from './read-progress.ts';
import { SafeTsResolver } from './safe-ts.ts';
import type { Region } from '../../../model/region.ts';
import type { Ts } from '../../../model/ts.ts';
import type { ResolvedTsHoldReason } from '../../../model/words/held.ts';

const REPORT: Timer = { kind: 'safe-ts.report' };

/** If a stale read's ts exceeds a leader's safe ts by more than this, the next round that advances the safe ts is scheduled early. */
const EARLY_ROUND_LAG_MS = 200;

/** The part of a store that serves follower reads and stale reads, on any replica. */
export class ReplicaReads implements ReplicaObserver {
  readonly followers: FollowerReads;
  private readonly progress: ReadProgress;
  private readonly resolver: SafeTsResolver;

  /** `former` is the instance to copy, or the one from before a crash, of which only the traffic counts are kept. */
  constructor(
    private readonly s: Store,
    private readonly reads: TxnReads,
    former: ReplicaReads | null,
  ) {
    this.followers = new FollowerReads(s, reads, former?.followers);
    const inMemory = former?.s.incarnation === s.incarnation ? former : null;
    this.progress = new ReadProgress(s, inMemory?.progress);
    this.resolver = new SafeTsResolver(s, this.progress, inMemory?.resolver);
  }

  start(ctx: ActorContext): void {
    this.resolver.start(ctx);
    this.armReport(ctx);
  }

  /** Handles a message for replica reads. Returns false if the rest of the store must handle it. */
  receive(from: ProcessId, message: Message, ctx: ActorContext): boolean {
    const typedMessage = message as KvGet | TsoResponse | CheckLeaderResponse;
    switch (typedMessage.kind) {
      case 'kv.get':
        if (typedMessage.mode === 'stale') return this.onStaleRead(from, typedMessage, ctx);
        return typedMessage.mode === 'replica' && this.onReplicaRead(from, typedMessage, ctx);
      case 'pd.tso-response':
        return this.resolver.onTso(typedMessage, ctx);
      case 'cdc.check-leader-response':
        this.resolver.onCheckLeaderResponse(typedMessage, ctx);
        return false;
      default:
        return false;
    }
  }

  onTick(ctx: ActorContext): void {
    for (const peer of this.s.peers.values()) this.followers.onTick(peer, ctx);
  }

  onTimer(timer: Timer, ctx: ActorContext): void {
    if (timer.kind !== REPORT.kind) {
      this.resolver.onTimer(timer, ctx);
      return;
    }
    const { s } = this;
    const report: ReportSafeTs = {
      kind: 'pd.report-safe-ts',
      bytes: 32,
      store: s.storeId,
      ts: this.progress.lowest(),
    };
    s.sendPd(report, ctx);
    this.armReport(ctx);
  }

  private armReport(ctx: ActorContext): void {
    ctx.setTimer(Math.ceil(this.s.options.config.reads.pollUs / 2), REPORT);
  }

  onDisconnected(process: ProcessId, ctx: ActorContext): void {
    this.resolver.onDisconnected(process, ctx);
  }

  waits(region: RegionId, nowUs: number): RoundWaits {
    return this.resolver.waits(region, nowUs);
  }

  /** Returns each replica's safe ts, and what holds it back as far as this store knows. */
  status(nowUs: number): {
    readonly region: Region;
    readonly isLeader: boolean;
    readonly ts: Ts;
    readonly heldBy: ResolvedTsHoldReason | null;
  }[] {
    return [...this.s.peers.values()]
      .filter(({ initialized }) => initialized)
      .map((peer) => {
        const { region, isLeader, appliedIndex } = peer;
        const index = this.progress.awaitedIndex(peer);
        const resolverReason = isLeader ? this.resolver.holdReason(peer, nowUs) : null;
        const heldBy: ResolvedTsHoldReason | null =
          index === null ? resolverReason : ['held.index-not-applied', index, appliedIndex];
        return { region, isLeader, ts: this.progress.safeTs(peer), heldBy };
      });
  }

  /* ---- callbacks from the raftstore ----------------------------------------------------------------- */

  onReadIndex(peer: Peer, message: RaftMessage, from: StoreId, ctx: ActorContext): RaftMessage | null {
    return message.type === 'MsgReadIndex'
      ? this.followers.onReadIndexRequest(peer, message, ctx)
      : this.followers.onReadIndexResponse(peer, message, from, ctx);
  }

  onCommands(peer: Peer, commands: readonly ObservedCommand[], ctx: ActorContext): void {
    this.resolver.onCommands(peer, commands, ctx);
  }

  onAppliedIndex(peer: Peer, ctx: ActorContext): void {
    this.progress.advance(peer, ctx);
  }

  onMerged(target: Peer, source: Peer | undefined, ctx: ActorContext): void {
    this.progress.onMerged(target, source, ctx);
  }

  onSnapshot(peer: Peer, ctx: ActorContext): void {
    this.progress.onSnapshot(peer, ctx);
  }

  safePairOf(peer: Peer): SafePair | null {
    return this.progress.pairOf(peer);
  }

  onSafePair(region: RegionId, pair: SafePair, ctx: ActorContext): void {
    const peer = this.s.peers.get(region);
    if (peer !== undefined) this.progress.offer(peer, pair, ctx);
  }

  /* ---- reads ---------------------------------------------------------------------------------------- */

  /**
   * Serves or rejects a stale read, without waking a hibernating Region. Returns false if the read's ts is above the safe ts but this peer
   * is a leader with a lease, which then serves an ordinary read (tikv: components/raftstore/src/store/worker/read.rs).
   */
  private onStaleRead(from: ProcessId, message: KvGet, ctx: ActorContext): boolean {
    const peer = checkRequest(this.s, message, [message.key], false);
    if ('type' in peer) {
      this.reads.refuse(from, message, peer, null, ctx);
      return true;
    }
    const safeTs = this.progress.safeTs(peer);
    if (message.ts <= safeTs || !ruleOn(this.s.options.rules, 'R-STALE-SAFE-TS')) {
      this.reads.read(from, message, 'stale', ctx);
      return true;
    }
    if (peer.isLeader && physicalMs(message.ts) > physicalMs(safeTs) + EARLY_ROUND_LAG_MS)
      this.resolver.advanceEarly(ctx);
    if (leaseHolds(peer, ctx)) return false;
    ctx.sometimes('read.data-is-not-ready', true, message.region);
    this.reads.refuse(from, message, { type: 'DataIsNotReady', safeTs }, null, ctx);
    return true;
  }

  /** Starts a follower read. Returns false on a leader, which serves it as an ordinary read. */
  private onReplicaRead(from: ProcessId, message: KvGet, ctx: ActorContext): boolean {
    const peerOrError = checkRequest(this.s, message, [message.key], false);
    if ('type' in peerOrError) this.reads.refuse(from, message, peerOrError, null, ctx);
    else if (peerOrError.isLeader) return false;
    else this.followers.begin(peerOrError, from, message, ctx);
    return true;
  }
}
