import type { Peer } from './peer.ts';
import type { Store } from './state.ts';

/**
 * A leader applies, and answers, what a quorum has on disk, though its own disk may lag (since TiKV 8.2): one slow disk
 * holds up no write. Only within one term, and never across a PrepareMerge:
 *
 *     elected, PrepareMerge proposed            that index applied
 *     ─────────────────────────────▶ disk first ─────────────────▶ up to `maxApplyUnpersisted` entries ahead of the disk
 */
export function persistFirst(peer: Peer, index: number): void {
  peer.persistFirst = Math.max(peer.persistFirst, index);
  peer.raft.setMaxApplyUnpersisted(0);
}

/** The leader has applied something. */
export function mayRunAhead(s: Store, peer: Peer): void {
  if (peer.persistFirst === 0 || peer.appliedIndex < peer.persistFirst || peer.raft.role !== 'leader') return;
  peer.persistFirst = 0;
  peer.raft.setMaxApplyUnpersisted(s.options.config.raft.maxApplyUnpersisted);
}

/**
 * After a crash the log may end before what is applied. Those entries are committed, and any new leader would send them
 * again; here they are back at once. If a snapshot that never reached the disk has displaced them, the log begins after them.
 */
export function recoverApplied({ storage, raft, appliedIndex, appliedTerm }: Peer): void {
  while (storage.lastIndex() < appliedIndex) {
    const entry = raft.entryAt(storage.lastIndex() + 1);
    if (entry === null) storage.beginAfter(appliedIndex, appliedTerm);
    else storage.append([entry]);
  }
}
