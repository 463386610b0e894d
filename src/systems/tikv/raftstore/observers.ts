import type { RegionId, StoreId } from '../../../model/ids.ts';
import type { Region } from '../../../model/region.ts';
import type { Ts } from '../../../model/ts.ts';
import type { RaftRole, RegionChange } from '../../../model/trace.ts';
import type { ActorContext } from '../../../sim/actor.ts';
import type { Message as RaftMessage } from '../../../raft/index.ts';
import type { RegionError, SafePair } from '../msg.ts';
import type { ColumnFamily } from '../txn-records.ts';
import type { Modify } from '../txn-changes.ts';
import type { Peer, ReadContinuation } from './peer.ts';

/**
 * Lets other components observe the raftstore without the raftstore knowing them (TiKV's coprocessor observers). CDC imports this file; the
 * raftstore never imports CDC.
 */
export interface RaftstoreObserver {
  /**
   * Called when an observed peer has applied a batch: after the writes are visible, and BEFORE the proposals' callbacks run
   * (R-OBSERVE-BEFORE-ACK). `commands` are in log order.
   */
  onApplied(
    region: RegionId,
    observeId: number,
    commands: readonly ObservedCommand[],
    ctx: ActorContext,
  ): void;
  onRoleChanged(region: RegionId, role: RaftRole, leaderStore: StoreId, ctx: ActorContext): void;
  onRegionChanged(region: Region, change: RegionChange, ctx: ActorContext): void;
  /** Called when the peer is destroyed on this store, after a merge, its removal, or another Region's snapshot of its range. */
  onRegionDestroyed(region: RegionId, ctx: ActorContext): void;
}

export type ObservedCommand =
  | {
      readonly type: 'write';
      readonly index: number;
      readonly ts: Ts;
      readonly pairs: readonly {
        readonly key: string;
        readonly value: string | null;
        readonly expireS?: number;
      }[];
    }
  /** The writes of a transaction's command, to any of the column families. */
  | {
      readonly type: 'txn';
      readonly index: number;
      readonly modifies: readonly Modify[];
      readonly isOnePc: boolean;
    }
  /** An admin command. `regions` has the resulting Regions of a split, and is empty for merge commands. */
  | {
      readonly type: 'admin';
      readonly index: number;
      readonly change: RegionChange;
      readonly regions: readonly Region[];
    }
  /** A command that apply rejected for a stale epoch. It ends all CDC subscriptions of the Region. */
  | { readonly type: 'refused'; readonly index: number; readonly error: RegionError };

/** A consistent read view of one Region's data at one apply index. Keys are versioned encoded keys. */
export interface KvSnapshot {
  readonly appliedIndex: number;
  /** Visits entries with `startKey <= key < endKey` ('' = +infinity) in key order; stop by returning false. */
  scan(
    startKey: string,
    endKey: string,
    visit: (versionedKey: string, encodedValue: string) => boolean,
  ): void;
  /** Like `scan`, but for any column family. */
  scanCf(
    cf: ColumnFamily,
    startKey: string,
    endKey: string,
    visit: (key: string, value: string) => boolean,
  ): void;
  getCf(cf: ColumnFamily, key: string): string | null;
}

/** The raftstore events that follower and stale reads depend on. */
export interface ReplicaObserver {
  /** Called for a MsgReadIndex or its response from another store. Returns the message to pass to Raft, or null to withhold it. */
  onReadIndex(peer: Peer, message: RaftMessage, from: StoreId, ctx: ActorContext): RaftMessage | null;
  /** Like {@link RaftstoreObserver.onApplied}, but called for every peer, and even if `commands` is empty. */
  onCommands(peer: Peer, commands: readonly ObservedCommand[], ctx: ActorContext): void;
  /** Called when the apply loop pauses. Every split and merge up to the applied index has then taken effect. */
  onAppliedIndex(peer: Peer, ctx: ActorContext): void;
  onMerged(target: Peer, source: Peer | undefined, ctx: ActorContext): void;
  onSnapshot(peer: Peer, ctx: ActorContext): void;
  /** Returns the safe ts and index that CheckLeader carries to the other replicas, or null if there is none yet. */
  safePairOf(peer: Peer): SafePair | null;
  onSafePair(region: RegionId, pair: SafePair, ctx: ActorContext): void;
}

/** The raftstore's interface to the transaction scheduler. */
export interface TxnServer {
  /** Called when the task's command has been appended to this leader's log. */
  onTaskProposed(task: number, peer: Peer, ctx: ActorContext): void;
  /** True if a command in progress holds the latch of this encoded key. */
  isLatched(key: string): boolean;
  /** Called when the task's command has been applied here, or rejected. */
  onTaskDone(task: number, error: RegionError | null, ctx: ActorContext): void;
}

/** Completes an atomic command once its write has been applied here at `ts`, or rejected. */
export interface AtomicServer {
  onWriteDone(task: number, ts: Ts, error: RegionError | null, ctx: ActorContext): void;
}

/** Completes the requests that waited for a read index. */
export interface ReadServer {
  /** Called when the peer has applied the read index, so that a read now is linearizable. */
  onReadReady(peer: Peer, then: ReadContinuation, ctx: ActorContext): void;
  /** Called when the read index fails, because the peer has lost its leadership or was destroyed. */
  onReadFailed(then: ReadContinuation, error: RegionError, ctx: ActorContext): void;
}
