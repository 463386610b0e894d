import type { Peer } from './peer.ts';
import type { Store } from './state.ts';

/**
 * Makes the leader persist entries before applying them, until `index` is applied. Otherwise a leader applies and acknowledges entries that
 * a quorum has persisted even if its own disk lags (since TiKV 8.2), so that one slow disk delays no write. It applies unpersisted entries
 * only within one term, and never across a PrepareMerge:
 *
 *     elected, PrepareMerge proposed            that index applied
 *     ─────────────────────────────▶ disk first ─────────────────▶ up to `maxApplyUnpersisted` entries ahead of the disk
 */
export function persistFirst(peer: Peer, index: number): void {
  peer.persistBeforeApplyIndex = Math.max(peer.persistBeforeApplyIndex, index);
  peer.raft.setMaxApplyUnpersisted(0);
}

/** Lets the leader apply unpersisted entries again, once it has applied the index given to {@link persistFirst}. */
export function allowApplyUnpersisted(s: Store, peer: Peer): void {
  if (
    peer.persistBeforeApplyIndex === 0 ||
    peer.appliedIndex < peer.persistBeforeApplyIndex ||
    peer.raft.role !== 'leader'
  )
    return;
  peer.persistBeforeApplyIndex = 0;
  peer.raft.setMaxApplyUnpersisted(s.options.config.raft.maxApplyUnpersisted);
}

/**
 * Restores the entries that were applied but not persisted before a crash. They are committed, so any new leader would send them again;
 * here they are restored at once. If an unpersisted snapshot has replaced them, the log starts after them.
 */
export function recoverApplied({ storage, raft, appliedIndex, appliedTerm }: Peer): void {
  while (storage.lastIndex() < appliedIndex) {
    const entry = raft.entryAt(storage.lastIndex() + 1);
    if (entry === null) storage.beginAfter(appliedIndex, appliedTerm);
    else storage.append([entry]);
  }
}
