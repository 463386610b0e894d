import { SHARED_EMPTY_LIST, appendedTo, sliceOrSharedEmpty } from '../base/lists.ts';
import type { MemberConfig } from './membership-config.ts';
import { jointCommitted, majorityCommitted, type Acked } from './quorum.ts';
import type { Message, PeerId } from './types.ts';

/** A read that waits for a quorum to confirm its leader. */
export interface PendingRead {
  /** The leader's commit index when the read arrived. The read may be served once this index is applied. */
  readonly index: number;
  /** The original `MsgReadIndex`, which the response needs. */
  readonly request: Message;
}

/**
 * Reads a leader has accepted but not confirmed, numbered 1, 2, 3 … in order of arrival. A heartbeat carries the newest number; a response
 * confirms that read and every earlier one (etcd-io/raft#397).
 */
export class ReadOnly {
  /** The sequence number of the newest read. */
  private newest = 0;
  /** The unconfirmed reads, numbered `newest - pending.length + 1 … newest`. */
  private pending: readonly PendingRead[] = SHARED_EMPTY_LIST;
  /** By peer, the number of the newest read that it has confirmed. */
  private readonly acks = new Map<PeerId, Acked>();

  /** Queues a read and returns its number, which heartbeats carry from now on. */
  add(index: number, request: Message): number {
    this.pending = appendedTo(this.pending, { index, request });
    this.newest++;
    return this.newest;
  }

  /**
   * Restarts the numbering of reads if no read waits, so that late heartbeat responses can wrongly confirm new reads. Used only with the
   * rule `read-context-unique` off.
   */
  reuse(): void {
    if (this.pending.length > 0) return;
    this.newest = 0;
    this.acks.clear();
  }

  /** Returns the context for the next heartbeat: the number of the newest read, or an empty string if no read waits. */
  heartbeatContext(): string {
    return this.pending.length === 0 ? '' : String(this.newest);
  }

  /** The number of unconfirmed reads. */
  get waiting(): number {
    return this.pending.length;
  }

  /** Records that `from` has confirmed all reads up to number `position`. */
  ack(from: PeerId, position: number): void {
    const previousAck = this.acks.get(from);
    if (previousAck === undefined || previousAck.match < position)
      this.acks.set(from, { match: position, zone: 0 });
  }

  /** True if a read waits, and `id` has confirmed the oldest. */
  isConfirmedBy(id: PeerId): boolean {
    return this.waiting > 0 && (this.acks.get(id)?.match ?? 0) > this.newest - this.waiting;
  }

  /** Removes and returns the reads that a quorum of `config` has confirmed, oldest first. */
  advance(config: MemberConfig): readonly PendingRead[] {
    const confirmedPosition =
      config.outgoing.length === 0
        ? majorityCommitted(config.incoming, this.acks)
        : jointCommitted(config.incoming, config.outgoing, this.acks);
    const oldestPosition = this.newest - this.pending.length + 1;
    const count = Math.min(this.pending.length, confirmedPosition - oldestPosition + 1);
    if (count <= 0) return SHARED_EMPTY_LIST;
    const { pending } = this;
    this.pending = sliceOrSharedEmpty(pending, count);
    return pending.slice(0, count);
  }

  /** Returns an independent copy. */
  clone(): ReadOnly {
    const copy = new ReadOnly();
    copy.newest = this.newest;
    copy.pending = sliceOrSharedEmpty(this.pending);
    for (const [id, ack] of this.acks) copy.acks.set(id, ack);
    return copy;
  }
}
