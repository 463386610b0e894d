import { MIB } from '../../../model/settings/setting.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { RegionRaftMessage } from '../msg.ts';
import { waitAtNewSpeedUs } from '../speed-limit.ts';
import type { Store } from './state.ts';

/**
 * The snapshot rate limit also applies to receiving (tikv: components/raftstore/src/store/snap.rs). A store writes a snapshot as it
 * arrives, so a single one is not delayed, but snapshots from several senders queue.
 */

export interface SnapshotWrittenTimer {
  readonly kind: 'snapshot-written';
}

/** A snapshot that has arrived, and is handed to Raft once it is written at `writtenUs` (monotonic). */
export interface ReceivedSnapshot {
  readonly item: RegionRaftMessage;
  readonly writtenUs: number;
}

const WRITTEN: SnapshotWrittenTimer = { kind: 'snapshot-written' };

/** Snapshots below this size are not rate-limited, as they would wait a few milliseconds at most. */
const PACED_FROM_BYTES = MIB;

/**
 * Queues a received snapshot if the rate limit requires it. Returns true if the message is withheld from Raft: such a snapshot, or an
 * append for a Region whose snapshot is queued, which would only cause a second snapshot.
 */
export function isHeldByReceiveQueue(s: Store, item: RegionRaftMessage, ctx: ActorContext): boolean {
  const { type, snapshot } = item.message;
  if (type === 'MsgApp')
    return (
      s.receivingSnapshots.length > 0 && s.receivingSnapshots.some((each) => each.item.region === item.region)
    );
  const bytes = snapshot?.data?.bytes ?? 0;
  if (type !== 'MsgSnap' || bytes < PACED_FROM_BYTES) return false;
  const nowUs = ctx.monotonicUs();
  s.receiveBusyUntilUs = Math.max(nowUs, s.receiveBusyUntilUs + snapshotUs(s, bytes));
  if (s.receiveBusyUntilUs === nowUs) return false;
  s.receivingSnapshots = [...s.receivingSnapshots, { item, writtenUs: s.receiveBusyUntilUs }];
  ctx.setTimer(s.receiveBusyUntilUs - nowUs, WRITTEN);
  return true;
}

/** Removes the oldest snapshot from the receive queue, and returns its message; null if a lowered speed limit has delayed its write. */
export function dequeueReceivedSnapshot(s: Store, nowUs: number): RegionRaftMessage | null {
  const [oldest, ...others] = s.receivingSnapshots;
  if (oldest === undefined || oldest.writtenUs > nowUs) return null;
  s.receivingSnapshots = others;
  return oldest.item;
}

/** Applies a new speed limit to the snapshots being sent or written, as in TiKV, which consults its limiter every few kilobytes. */
export function onSnapshotSpeedChanged(s: Store, oldBytesPerS: number, ctx: ActorContext): void {
  const nowUs = ctx.monotonicUs();
  const waitUs = (leftUs: number) =>
    waitAtNewSpeedUs(leftUs, oldBytesPerS, s.options.config.store.snapshotBytesPerS);
  ctx.retime('snapshot', (_work, leftUs) => waitUs(leftUs));
  if (s.receiveBusyUntilUs > nowUs) s.receiveBusyUntilUs = nowUs + waitUs(s.receiveBusyUntilUs - nowUs);
  s.receivingSnapshots = s.receivingSnapshots.map(({ item, writtenUs }) => ({
    item,
    writtenUs: nowUs + waitUs(writtenUs - nowUs),
  }));
  for (const { writtenUs } of s.receivingSnapshots) ctx.setTimer(writtenUs - nowUs, WRITTEN);
}

export function snapshotUs(s: Store, bytes: number): number {
  return Math.ceil((bytes * 1_000_000) / s.options.config.store.snapshotBytesPerS);
}
