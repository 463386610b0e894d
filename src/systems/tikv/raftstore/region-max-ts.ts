import type { MaxTsOrigin } from '../../../model/frame.ts';
import type { Ts } from '../../../model/ts.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { Entry } from '../../../raft/index.ts';
import { commandOf } from './command.ts';
import type { Peer } from './peer.ts';
import type { Store } from './state.ts';

/**
 * Region-Max-TS orders raw writes in the design that was proposed first (docs/protocols/timestamps.md#hybrid-clocks): every
 * replica knows the largest timestamp of its Region, and a new leader lifts the clock of its store above it.
 *
 *     entries appended ──R-RMT-APPENDED──┐
 *     entries applied ───────────────────┤
 *     snapshot ──R-RMT-SNAP──────────────┼──▶ peer.maxTs ──elected: R-RMT-LEADER──────▶ clock := max(clock, maxTs + 1)
 *     split: the parent's ──R-RMT-SPLIT──┤               ──CommitMerge: R-RMT-MERGE───▶
 *     merge: the larger ──R-RMT-MERGE────┘
 *
 * A resolved ts is in no log, so it needs a way of its own (R-HLC-RESOLVED). The majority that confirms it and the one that elects the
 * next leader have a store in common:
 *
 *     leader ──CheckLeader──▶ follower ──every Raft message, also its vote──▶ next leader: clock := max(clock, resolved ts + 1)
 *
 * The generation that shipped keeps the number too, for the page, and needs none of this.
 */

export function raiseMaxTs(peer: Peer, ts: Ts, from: MaxTsOrigin = 'log'): void {
  if (ts <= peer.maxTs) return;
  peer.maxTs = ts;
  peer.maxTsFrom = from;
}

/**
 * Entries entered this peer's log. A new leader may hold entries that are committed and not yet applied here, so
 * counting only what was applied is a race.
 */
export function maxTsFromLog(s: Store, peer: Peer, entries: readonly Entry[]): void {
  if (s.timestamps.clock === null || !s.rules.rmtAppended) return;
  for (const entry of entries) {
    const command = commandOf(entry);
    if (command?.type === 'write') raiseMaxTs(peer, command.ts);
  }
}

/** Without the rule, the store's own clock stands in for what it has not seen. */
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

/** The peer was elected, or absorbed a Region as leader: from now on it stamps above everything its Region holds. */
export function leadClock(s: Store, peer: Peer, rule: boolean, ctx: ActorContext): void {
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

/** `ts` may be published as a resolved ts: this store stamps nothing at or below it, and passes it on. */
export function notePromised(s: Store, ts: Ts): void {
  if (s.rules.hlcResolved) s.timestamps.promise(ts);
}
