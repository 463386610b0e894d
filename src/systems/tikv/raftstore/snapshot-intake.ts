import { MIB } from '../../../model/settings/setting.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { RegionRaftMessage } from '../msg.ts';
import type { Store } from './state.ts';

/**
 * The snapshot rate limit also applies to receiving (tikv: components/raftstore/src/store/snap.rs). A store writes a snapshot as it
 * arrives, so a single one is not delayed, but snapshots from several senders queue.
 */

export interface SnapshotWrittenTimer {
  readonly kind: 'snapshot-written';
  readonly item: RegionRaftMessage;
}

/** Snapshots below this size are not rate-limited, as they would wait a few milliseconds at most. */
const PACED_FROM_BYTES = MIB;

/**
 * Queues a received snapshot if the rate limit requires it. Returns true if the message is withheld from Raft: such a snapshot, or an
 * append for a Region whose snapshot is queued, which would only cause a second snapshot.
 */
export function isHeldByReceiveQueue(s: Store, item: RegionRaftMessage, ctx: ActorContext): boolean {
  const { type, snapshot } = item.message;
  if (type === 'MsgApp') return s.receivingSnapshots.length > 0 && s.receivingSnapshots.includes(item.region);
  const bytes = snapshot?.data?.bytes ?? 0;
  if (type !== 'MsgSnap' || bytes < PACED_FROM_BYTES) return false;
  const nowUs = ctx.monotonicUs();
  s.receiveBusyUntilUs = Math.max(nowUs, s.receiveBusyUntilUs + snapshotUs(s, bytes));
  if (s.receiveBusyUntilUs === nowUs) return false;
  s.receivingSnapshots = [...s.receivingSnapshots, item.region];
  const timer: SnapshotWrittenTimer = { kind: 'snapshot-written', item };
  ctx.setTimer(s.receiveBusyUntilUs - nowUs, timer);
  return true;
}

/** Removes a written snapshot from the receive queue, and returns its message. */
export function dequeueReceivedSnapshot(s: Store, { item }: SnapshotWrittenTimer): RegionRaftMessage {
  s.receivingSnapshots = s.receivingSnapshots.toSpliced(s.receivingSnapshots.indexOf(item.region), 1);
  return item;
}

export function snapshotUs(s: Store, bytes: number): number {
  return Math.ceil((bytes * 1_000_000) / s.options.config.store.snapshotBytesPerS);
}
