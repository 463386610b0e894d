import { ruleOn } from '../../../model/config.ts';
import type { PeerId, RegionId } from '../../../model/ids.ts';
import { minTs, TS_ZERO } from '../../../model/ts.ts';
import type { Ts } from '../../../model/ts.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { SafePair } from '../msg.ts';
import type { Peer } from '../raftstore/peer.ts';
import type { Store } from '../raftstore/state.ts';

/** The safe-ts state of one replica. Immutable. */
interface Progress {
  readonly peer: PeerId;
  /** The replica's current safe ts, with the log index that it required. */
  readonly safe: SafePair | null;
  /** The safe timestamps whose log index the replica has not applied yet, in ascending order. */
  readonly waiting: readonly SafePair[];
}

/**
 * The safe ts of each replica of a store (tikv: components/raftstore/src/store/util.rs, RegionReadProgress). It is kept in memory, so a
 * replica has none after a restart, and neither has a Region that a split has just created.
 *
 *     pair ──index applied?──yes──▶ safe ts          merge: the lower of the two
 *                 └─ no ─▶ waits ─────▲              snapshot: none, until the next pair
 */
export class ReadProgress {
  private readonly replicas: Map<RegionId, Progress>;

  constructor(
    private readonly s: Store,
    former?: ReadProgress,
  ) {
    this.replicas = new Map(former?.replicas);
  }

  pairOf(peer: Peer): SafePair | null {
    return this.of(peer).safe;
  }

  safeTs(peer: Peer): Ts {
    return this.pairOf(peer)?.ts ?? TS_ZERO;
  }

  /** Returns the index that the replica must apply for its next safe ts, or null if it waits for none. */
  awaitedIndex(peer: Peer): number | null {
    return this.of(peer).waiting[0]?.index ?? null;
  }

  /**
   * Returns the lowest safe ts among the replicas that have one, or TS_ZERO (tikv: components/raftstore/src/store/util.rs,
   * get_min_resolved_ts).
   */
  lowest(): Ts {
    let lowestTs = TS_ZERO;
    for (const peer of this.s.peers.values()) {
      const ts = this.safeTs(peer);
      if (ts !== TS_ZERO && (lowestTs === TS_ZERO || ts < lowestTs)) lowestTs = ts;
    }
    return lowestTs;
  }

  offer(peer: Peer, pair: SafePair, ctx: ActorContext): void {
    const progress = this.of(peer);
    if (!peer.initialized || pair.ts <= ((progress.waiting.at(-1) ?? progress.safe)?.ts ?? TS_ZERO)) return;
    const { id } = peer.region;
    let waitingPairs = progress.waiting.filter(({ index }) => index < pair.index);
    // When the list is full, drop every second safe ts from it, so that a replica that is far behind still advances while it catches up.
    if (ctx.reaches('read.waiting-pairs', waitingPairs.length, id))
      waitingPairs = waitingPairs.filter((_, i) => i % 2 === 1);
    ctx.sometimes('read.safe-ts-waits-for-apply', pair.index > peer.appliedIndex, id);
    this.replicas.set(id, { ...progress, waiting: [...waitingPairs, pair] });
    this.advance(peer, ctx);
  }

  /**
   * Advances the replica's safe ts to the newest waiting one whose log index is applied. Ignores those from before a split or merge, as
   * they cover another range.
   */
  advance(peer: Peer, ctx: ActorContext): void {
    const progress = this.of(peer);
    const isDue = ({ index }: SafePair) =>
      index <= peer.appliedIndex || !ruleOn(this.s.options.rules, 'R-SAFE-TS-INDEX');
    if (!progress.waiting.some(isDue)) return;
    const { id: region, epoch } = peer.region;
    const newSafePair = progress.waiting.findLast((pair) => isDue(pair) && pair.version >= epoch.version);
    const waitingPairs = progress.waiting.filter((pair) => !isDue(pair));
    this.replicas.set(region, { ...progress, safe: newSafePair ?? progress.safe, waiting: waitingPairs });
    if (newSafePair === undefined) return;
    ctx.trace({
      kind: 'safe-ts.advanced',
      store: this.s.storeId,
      region,
      ts: newSafePair.ts,
      index: newSafePair.index,
    });
  }

  onMerged(target: Peer, source: Peer | undefined, ctx: ActorContext): void {
    const progress = this.of(target);
    const { safe } = progress;
    if (safe === null) return;
    const { id: region } = target.region;
    const ofSource = source === undefined ? TS_ZERO : this.safeTs(source);
    const ts = ruleOn(this.s.options.rules, 'R-SAFE-TS-MERGE-MIN') ? minTs(safe.ts, ofSource) : safe.ts;
    ctx.sometimes('read.safe-ts-falls-at-merge', ts < safe.ts, region);
    this.replicas.set(region, { ...progress, safe: ts === TS_ZERO ? null : { ...safe, ts } });
    ctx.trace({ kind: 'safe-ts.reset', store: this.s.storeId, region, ts, after: 'merge' });
  }

  onSnapshot(peer: Peer, ctx: ActorContext): void {
    const { id: region } = peer.region;
    const hadOne = this.pairOf(peer) !== null;
    this.replicas.delete(region);
    ctx.sometimes('read.safe-ts-lost-in-snapshot', hadOne, region);
    if (hadOne)
      ctx.trace({ kind: 'safe-ts.reset', store: this.s.storeId, region, ts: TS_ZERO, after: 'snapshot' });
  }

  forgetGone(): void {
    for (const region of this.replicas.keys())
      if (this.s.peers.get(region) === undefined) this.replicas.delete(region);
  }

  private of({ id, region }: Peer): Progress {
    const knownProgress = this.replicas.get(region.id);
    return knownProgress?.peer === id ? knownProgress : { peer: id, safe: null, waiting: [] };
  }
}
