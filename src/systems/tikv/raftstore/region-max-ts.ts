import type { MaxTsOrigin } from '../../../model/frame.ts';
import type { Ts } from '../../../model/ts.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { Entry } from '../../../raft/index.ts';
import { commandOf } from './command.ts';
import type { Peer } from './peer.ts';
import type { Store } from './state.ts';

/**
 * Region-Max-TS orders raw writes in the design that was proposed first (docs/protocols/timestamps.md#hybrid-clocks): every
 * replica knows the largest timestamp of its Region, and a new leader advances its store's clock above it.
 *
 *     entries appended ──R-RMT-APPENDED──┐
 *     entries applied ───────────────────┤
 *     snapshot ──R-RMT-SNAP──────────────┼──▶ peer.maxTs ──elected: R-RMT-LEADER──────▶ clock := max(clock, maxTs + 1)
 *     split: the parent's ──R-RMT-SPLIT──┤               ──CommitMerge: R-RMT-MERGE───▶
 *     merge: the larger ──R-RMT-MERGE────┘
 *
 * A resolved ts is in no log, so it is propagated separately (R-HLC-RESOLVED). The majority that confirms it and the one that elects the
 * next leader have a store in common:
 *
 *     leader ──CheckLeader──▶ follower ──every Raft message, also its vote──▶ next leader: clock := max(clock, resolved ts + 1)
 *
 * Generation `batch-tso`, which TiKV shipped, needs none of this. It tracks `peer.maxTs` only for the page.
 */

export function raiseMaxTs(peer: Peer, ts: Ts, from: MaxTsOrigin = 'log'): void {
  if (ts <= peer.maxTs) return;
  peer.maxTs = ts;
  peer.maxTsFrom = from;
}

/**
 * Raises the Region's max ts for appended entries. Counting only applied entries would be a race, because a new leader may hold committed
 * entries that it has not applied yet.
 */
export function maxTsFromLog(s: Store, peer: Peer, entries: readonly Entry[]): void {
  if (s.timestamps.clock === null || !s.rules.rmtAppended) return;
  for (const entry of entries) {
    const command = commandOf(entry);
    if (command?.type === 'write') raiseMaxTs(peer, command.ts);
  }
}

/** Raises the Region's max ts to that of a snapshot. With the rule R-RMT-SNAP off, the store's own hybrid clock is used instead. */
export function maxTsFromSnapshot(s: Store, peer: Peer, sent: Ts): void {
  const { clock } = s.timestamps;
  raiseMaxTs(peer, clock === null || s.rules.rmtSnap ? sent : clock.now, 'snapshot');
}

export function maxTsAfterSplit(s: Store, parent: Peer, child: Peer): void {
  if (s.timestamps.clock === null || s.rules.rmtSplit) raiseMaxTs(child, parent.maxTs, 'split');
}

export function maxTsAfterMerge(s: Store, target: Peer, source: Peer): void {
  if (s.timestamps.clock === null || s.rules.rmtMerge) raiseMaxTs(target, source.maxTs, 'merge');
}

/** Advances the hybrid clock above the Region's max ts, when the peer is elected or absorbs a Region as its leader. */
export function advanceClockForLeader(s: Store, peer: Peer, rule: boolean, ctx: ActorContext): void {
  const { clock } = s.timestamps;
  if (clock === null) return;
  if (rule) clock.advance((peer.maxTs + 1) as Ts);
  ctx.trace({
    kind: 'ts.led',
    store: s.storeId,
    region: peer.region.id,
    term: peer.raft.term,
    maxTs: peer.maxTs,
    clock: clock.now,
  });
}

/**
 * Records that `ts` may be published as a resolved ts. With a hybrid clock, this store then assigns only larger timestamps, and passes `ts`
 * on to other stores.
 */
export function recordResolvedTs(s: Store, ts: Ts): void {
  if (s.rules.hlcResolved) s.timestamps.promise(ts);
}
