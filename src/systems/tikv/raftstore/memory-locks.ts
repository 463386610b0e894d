import { rangeContains } from '../../../model/region.ts';
import type { TraceEvent } from '../../../model/trace.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import { encodeLock } from '../txn-records.ts';
import type { Lock } from '../txn-records.ts';
import { commandOf, txnCommand } from './command.ts';
import type { TxnCommand } from './command.ts';
import type { Peer } from './peer.ts';
import { proposeAdmin } from './propose.ts';
import type { Store } from './state.ts';
import { traceTxn } from './trace-txn.ts';

/**
 * Pessimistic locks that a leader keeps only in its memory (tikv: components/raftstore/src/store/txn_ext.rs):
 *
 *     granted ─┬─ a write to the key's lock is applied ─▶ replaced
 *              ├─ split ───────────────────────────────▶ follows its key to the new peer on this store
 *              ├─ leader transfer, merge ──────────────▶ proposed first
 *              └─ crash, leadership lost ──────────────▶ lost
 */

/** The modelled size of an in-memory lock: two record keys and the lock's fields. */
const MEMORY_LOCK_BYTES = 128;

/** Stores new locks in memory. Returns false if the Region has no room for them, or if a leader transfer or merge is under way. */
export function keepInMemory(
  s: Store,
  peer: Peer,
  locks: readonly { readonly key: string; readonly lock: Lock }[],
  ctx: ActorContext,
): boolean {
  const region = peer.region.id;
  const isHandingOver =
    peer.transfer !== null || peer.raft.leadTransferee !== 0 || s.pendingMerges.has(region);
  if (isHandingOver || peer.appliedIndex < peer.locksLoggedUntil) return false;
  const bytes = ((peer.memoryLocks?.size ?? 0) + locks.length) * MEMORY_LOCK_BYTES;
  if (ctx.reaches('txn.memory-lock-bytes', bytes - 1, region)) return false;
  for (const { key, lock } of locks) (peer.memoryLocks ??= new Map()).set(key, lock);
  return true;
}

export function onLocksWritten(s: Store, peer: Peer, command: TxnCommand, ctx: ActorContext): void {
  if (command.inFlashback === true) loseLocks(s, peer, ctx);
  for (const { cf, key } of command.modifies) if (cf === 'lock') forget(peer, key);
}

function forget(peer: Peer, key: string): void {
  peer.memoryLocks?.delete(key);
  if (peer.memoryLocks?.size === 0) peer.memoryLocks = null;
}

/** Moves in-memory locks to the new Regions of a split. `parent` already has its new range. Locks that no child takes are lost. */
export function splitLocks(s: Store, parent: Peer, children: readonly Peer[], ctx: ActorContext): void {
  const movedLocks = [...(parent.memoryLocks ?? [])].filter(([key]) => !rangeContains(parent.region, key));
  let lostCount = movedLocks.length;
  for (const [key] of movedLocks) forget(parent, key);
  for (const child of s.rules.locksSplit ? children : []) {
    const childLocks = movedLocks.filter(([key]) => rangeContains(child.region, key));
    if (childLocks.length === 0) continue;
    child.memoryLocks = new Map(childLocks);
    lostCount -= childLocks.length;
    traceMoved(s, child, 'split', childLocks.length, ctx);
  }
  if (lostCount > 0) ctx.trace(lossOf(s, parent, lostCount));
}

/**
 * Proposes the in-memory locks, and returns true if all were proposed. Skips locks on keys that a command in progress has latched, since
 * proposing them could overwrite that command's result.
 */
export function proposeLocks(s: Store, peer: Peer, why: 'transfer' | 'merge', ctx: ActorContext): boolean {
  const memoryLocks = [...(peer.memoryLocks ?? [])];
  const locks = memoryLocks.filter(([key]) => s.txnServer?.isLatched(key) !== true);
  if (locks.length === 0) return memoryLocks.length === 0;
  const command = txnCommand(
    peer.region.epoch.version,
    0,
    locks.map(([key, lock]) => ({ cf: 'lock', key, value: encodeLock(lock) })),
    locks.map(([key, { startTs }]) => ({ type: 'lock', key, startTs })),
  );
  if (!proposeAdmin(s, peer, command, ctx)) return false;
  peer.locksLoggedUntil = peer.raft.lastIndex;
  traceMoved(s, peer, why, locks.length, ctx);
  traceTxn(s, peer, command, peer.raft.lastIndex, peer.raft.term, ctx);
  return locks.length === memoryLocks.length;
}

/** True if an unapplied entry changes the Region's version, so that apply would reject a command proposed now. */
export function isVersionChanging({ raft, appliedIndex }: Peer): boolean {
  for (let index = appliedIndex + 1; index <= raft.lastIndex; index++) {
    const entry = raft.entryAt(index);
    const type = entry === null ? undefined : commandOf(entry)?.type;
    if (type === 'split' || type?.endsWith('-merge') === true) return true;
  }
  return false;
}

export function loseLocks(s: Store, peer: Peer, ctx: ActorContext): void {
  if (peer.memoryLocks === null) return;
  ctx.trace(lossOf(s, peer, peer.memoryLocks.size));
  peer.memoryLocks = null;
}

export function lostInCrash(s: Store): TraceEvent[] {
  return [...s.peers.values()].flatMap((peer) =>
    peer.memoryLocks === null ? [] : lossOf(s, peer, peer.memoryLocks.size),
  );
}

function lossOf(s: Store, { region }: Peer, count: number): TraceEvent {
  return { kind: 'txn.locks-lost', store: s.storeId, region: region.id, count };
}

function traceMoved(
  s: Store,
  { region }: Peer,
  why: 'split' | 'transfer' | 'merge',
  count: number,
  ctx: ActorContext,
): void {
  ctx.sometimes('txn.locks-moved', true, region.id);
  ctx.trace({ kind: 'txn.locks-moved', store: s.storeId, region: region.id, why, count });
}
