import { ruleOn } from '../../../model/config.ts';
import type { ProcessId, StoreId } from '../../../model/ids.ts';
import { encodeRawKey } from '../../../model/key.ts';
import type { Ts } from '../../../model/ts.ts';
import { makeMessage } from '../../../raft/index.ts';
import type { Message as RaftMessage } from '../../../raft/index.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import { notLeader } from '../errors.ts';
import type { KeyError, KvGet } from '../msg.ts';
import { wake } from '../raftstore/hibernate.ts';
import { MESSAGE_OVERHEAD_BYTES } from '../raftstore/meter.ts';
import type { Peer, PendingRead } from '../raftstore/peer.ts';
import { deliver } from '../raftstore/poll.ts';
import { leaseHolds, serveReads, traceLeaseRead } from '../raftstore/reads.ts';
import type { Store } from '../raftstore/state.ts';
import { keyIsLocked } from '../txn/result.ts';
import { conflicts } from '../txn/reads.ts';
import type { TxnReads } from '../txn/reads.ts';

/**
 * The context of a follower's MsgReadIndex and of its response (tikv: components/raftstore/src/store/read_queue.rs, ReadIndexContext). The
 * check for memory locks removes `request`, and sets `locked` if a lock blocks the read.
 */
interface ReadContext {
  readonly id: number;
  readonly reader: ProcessId;
  readonly request?: { readonly key: string; readonly ts: Ts };
  readonly locked?: KeyError;
}

/** The bytes of read index messages between this store and another, caused by the reads of one client (`reader`). */
export interface ReadIndexTraffic {
  readonly reader: ProcessId;
  readonly store: StoreId;
  readonly bytes: number;
}

/**
 * Reads on followers and learners. Each read needs its own read index request, since the leader checks its key and timestamp:
 *
 *     follower ──MsgReadIndex (ts, key)──▶ leader: max ts raised, memory locks checked, lease or quorum
 *        │   ◀──commit index, any lock────────┘
 *        └─ applied up to there ─▶ read, as a leader would
 */
export class FollowerReads {
  /**
   * The read index traffic by reading client and other store. Kept across crashes, like all traffic that counts towards the network cost.
   */
  readonly traffic: Map<string, ReadIndexTraffic>;

  constructor(
    private readonly s: Store,
    private readonly reads: TxnReads,
    former?: FollowerReads,
  ) {
    this.traffic = new Map(former?.traffic);
  }

  begin(peer: Peer, from: ProcessId, message: KvGet, ctx: ActorContext): void {
    if (!followsLeader(peer)) {
      ctx.sometimes('read.follower-without-leader', true, peer.region.id);
      wake(peer);
      this.reads.refuse(from, message, notLeader(peer), null, ctx);
      return;
    }
    const bare: ReadContext = { id: this.s.nextId++, reader: from };
    const then = { type: 'txn-read', from, message } as const;
    peer.reads = [...peer.reads, { context: JSON.stringify(bare), startedUs: ctx.monotonicUs(), then }];
    const request = { key: encodeRawKey(message.key), ts: message.ts };
    peer.raft.readIndex(JSON.stringify({ ...bare, request } satisfies ReadContext));
    this.count(from, peer.storeOf(peer.raft.lead));
    this.s.touch(peer, ctx);
  }

  /** Retries a read index request after an election timeout or a role change, since the request or its response may be lost. */
  onTick(peer: Peer, ctx: ActorContext): void {
    const { electionTicks, tickUs } = this.s.options.config.raft;
    // A snapshot may have advanced the applied index to one that a read waits for.
    serveReads(this.s, peer, ctx);
    for (const read of peer.reads) {
      const get = getOf(read);
      const isDue =
        peer.raft.role !== 'follower' || ctx.monotonicUs() - read.startedUs >= electionTicks * tickUs;
      if (get === null || !isDue) continue;
      ctx.sometimes('read.index-asked-again', followsLeader(peer), peer.region.id);
      peer.reads = peer.reads.filter((each) => each !== read);
      this.begin(peer, get.from, get.message, ctx);
    }
  }

  /**
   * Handles a follower's MsgReadIndex: checks for locks, and replies at once if the lease holds. Returns the message for Raft, or null
   * (tikv: src/server/raftkv/mod.rs, ReplicaReadLockChecker; components/raftstore/src/store/peer.rs, step).
   */
  onReadIndexRequest(peer: Peer, message: RaftMessage, ctx: ActorContext): RaftMessage | null {
    const { s } = this;
    const isLeader = peer.raft.role === 'leader';
    ctx.sometimes('read.index-asked-of-former-leader', !isLeader, peer.region.id);
    // Raft forwards the request to the leader, whose locks are the ones that count.
    if (!isLeader && this.isRuleOn('R-REPLICA-LOCKS-AT-LEADER')) return message;
    const context = JSON.stringify(this.checked(JSON.parse(message.context) as ReadContext));
    if (!isLeader || !leaseHolds(peer, ctx) || message.from === peer.id) return { ...message, context };
    traceLeaseRead(s, peer, ctx);
    const fields = { term: peer.raft.term, index: peer.committed, context };
    deliver(s, peer, [makeMessage('MsgReadIndexResp', peer.id, message.from, fields)], ctx);
    return null;
  }

  onReadIndexResponse(
    peer: Peer,
    message: RaftMessage,
    from: StoreId,
    ctx: ActorContext,
  ): RaftMessage | null {
    const { raft } = peer;
    const { index, term } = message;
    const { id, reader, locked } = JSON.parse(message.context) as ReadContext;
    const context = JSON.stringify({ id, reader } satisfies ReadContext);
    this.count(reader, from);
    // The read index is a committed entry of the leader's term, so advance this follower's commit index now, not at the next heartbeat.
    if (raft.role === 'follower' && term === raft.term && index > raft.committed)
      raft.appendCommitted(index, term, [], index);
    if (locked === undefined) {
      ctx.sometimes('read.follower-waits-for-apply', index > peer.appliedIndex, peer.region.id);
      return { ...message, context, index: this.isRuleOn('R-REPLICA-APPLIED') ? index : 0 };
    }
    const read = peer.reads.find((each) => each.context === context);
    const get = read === undefined ? null : getOf(read);
    if (get === null) return null;
    ctx.sometimes('read.leader-has-memory-lock', true, peer.region.id);
    peer.reads = peer.reads.filter((each) => each !== read);
    this.reads.refuse(get.from, get.message, null, locked, ctx);
    return null;
  }

  /**
   * Raises the store's max ts to the read's ts, so that no later async commit falls at or below it, and then checks for a memory lock. The
   * request does not say which locks the client may bypass, so none is bypassed.
   */
  private checked({ request, ...rest }: ReadContext): ReadContext {
    if (request === undefined) return rest;
    const { locks } = this.s;
    const { key, ts } = request;
    if (this.isRuleOn('R-REPLICA-MAX-TS')) locks.updateMaxTs(ts);
    const lock = this.isRuleOn('R-REPLICA-LOCKS') ? locks.txnLock(key) : null;
    return lock !== null && conflicts(lock, ts) ? { ...rest, locked: keyIsLocked(key, lock) } : rest;
  }

  private isRuleOn(rule: string): boolean {
    return ruleOn(this.s.options.rules, rule);
  }

  private count(reader: ProcessId, store: StoreId): void {
    const name = `${reader} ${store}`;
    const bytes = (this.traffic.get(name)?.bytes ?? 0) + MESSAGE_OVERHEAD_BYTES;
    if (store !== 0) this.traffic.set(name, { reader, store, bytes });
  }
}

function followsLeader({ raft }: Peer): boolean {
  return raft.role === 'follower' && raft.lead !== 0;
}

/** Returns the request behind a follower read. Returns null for a leader's own read index, whose context is a plain number. */
function getOf({ context, then }: PendingRead): { readonly from: ProcessId; readonly message: KvGet } | null {
  if (!context.startsWith('{') || then.type !== 'txn-read' || then.message.kind !== 'kv.get') return null;
  return { from: then.from, message: then.message };
}
