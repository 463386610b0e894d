import type { ProcessId, StoreId } from '../../../model/ids.ts';
import type { Message as RaftMessage } from '../../../raft/index.ts';
import type { Context, Message } from '../../../sim/actor.ts';
import type { KvGet, KvHealth, KvHealthResponse } from '../msg.ts';
import type { ReplicaObserver } from '../raftstore/observers.ts';
import type { Peer } from '../raftstore/peer.ts';
import type { Store } from '../raftstore/state.ts';
import { checkRequest } from '../txn/check.ts';
import type { TxnReads } from '../txn/reads.ts';
import { FollowerReads } from './follower-reads.ts';

const HEALTHY: KvHealthResponse = { kind: 'kv.health-response', bytes: 16 };

/** The part of a store that serves readers on any replica. */
export class ReplicaReads implements ReplicaObserver {
  readonly followers: FollowerReads;

  /** `former` is the one that this is a copy of, or the one before a crash. */
  constructor(
    private readonly s: Store,
    private readonly reads: TxnReads,
    former: ReplicaReads | null,
  ) {
    this.followers = new FollowerReads(s, reads, former?.followers);
  }

  /** False when the message is for the rest of the store. */
  receive(from: ProcessId, message: Message, ctx: Context): boolean {
    const m = message as KvGet | KvHealth;
    switch (m.kind) {
      case 'kv.health':
        ctx.send(from, HEALTHY);
        return true;
      case 'kv.get':
        return m.mode === 'replica' && this.onReplicaRead(from, m, ctx);
      default:
        return false;
    }
  }

  onTick(ctx: Context): void {
    for (const peer of this.s.peers.values()) this.followers.onTick(peer, ctx);
  }

  onReadIndex(peer: Peer, message: RaftMessage, from: StoreId, ctx: Context): RaftMessage | null {
    return message.type === 'MsgReadIndex'
      ? this.followers.onAsked(peer, message, ctx)
      : this.followers.onAnswered(peer, message, from, ctx);
  }

  /** A leader reads as it always does. */
  private onReplicaRead(from: ProcessId, message: KvGet, ctx: Context): boolean {
    const checked = checkRequest(this.s, message, [message.key], false);
    if ('type' in checked) this.reads.refuse(from, message, checked, null, ctx);
    else if (checked.isLeader) return false;
    else this.followers.begin(checked, from, message, ctx);
    return true;
  }
}
