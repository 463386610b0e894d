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
 * Where others listen to the raftstore without the raftstore knowing them (TiKV's coprocessor observers).
 * Taps point upward: cdc imports this file; raftstore never imports cdc.
 */
export interface RaftstoreObserver {
  /**
   * A batch was applied on a peer that is being observed. Called after the writes are visible and BEFORE the
   * proposals' callbacks run (R-OBSERVE-BEFORE-ACK). `commands` are in log order.
   */
  onApplied(
    region: RegionId,
    observeId: number,
    commands: readonly ObservedCommand[],
    ctx: ActorContext,
  ): void;
  onRoleChanged(region: RegionId, role: RaftRole, leaderStore: StoreId, ctx: ActorContext): void;
  onRegionChanged(region: Region, change: RegionChange, ctx: ActorContext): void;
  /** The peer is gone from this store (merged away or removed). */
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
  /** What a transaction's command changed, column family by column family. */
  | {
      readonly type: 'txn';
      readonly index: number;
      readonly modifies: readonly Modify[];
      readonly isOnePc: boolean;
    }
  /** Split: the Regions that result. Merge commands carry none. */
  | {
      readonly type: 'admin';
      readonly index: number;
      readonly change: RegionChange;
      readonly regions: readonly Region[];
    }
  /** The command was refused at apply (stale epoch): the whole delegate is deregistered. */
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
  /** The same for a column family of transactions (or `default`). */
  scanCf(
    cf: ColumnFamily,
    startKey: string,
    endKey: string,
    visit: (key: string, value: string) => boolean,
  ): void;
  getCf(cf: ColumnFamily, key: string): string | null;
}

/** What reads on followers need to hear of. */
export interface ReplicaObserver {
  /** A MsgReadIndex or its answer has come from a store. Returns what Raft is to get of it. */
  onReadIndex(peer: Peer, message: RaftMessage, from: StoreId, ctx: ActorContext): RaftMessage | null;
  /** As {@link RaftstoreObserver.onApplied}, but for every peer, and also where there is no command. */
  onCommands(peer: Peer, commands: readonly ObservedCommand[], ctx: ActorContext): void;
  /** The apply loop has stopped for now, with every split and merge up to the applied index done. */
  onAppliedIndex(peer: Peer, ctx: ActorContext): void;
  onMerged(target: Peer, source: Peer | undefined, ctx: ActorContext): void;
  onSnapshot(peer: Peer, ctx: ActorContext): void;
  /** What CheckLeader carries to the other replicas; null while there is none. */
  safePairOf(peer: Peer): SafePair | null;
  onSafePair(region: RegionId, pair: SafePair, ctx: ActorContext): void;
}

/** The scheduler of transactions, as the raftstore needs it. */
export interface TxnServer {
  /** Its command is in this leader's log. */
  onTaskProposed(task: number, peer: Peer, ctx: ActorContext): void;
  /** Some command under way is about this encoded key. */
  isLatched(key: string): boolean;
  /** Its command is applied here, or refused. */
  onTaskDone(task: number, error: RegionError | null, ctx: ActorContext): void;
}

/** Finishes an atomic command's write: applied here at `ts`, or refused. */
export interface AtomicServer {
  onWriteDone(task: number, ts: Ts, error: RegionError | null, ctx: ActorContext): void;
}

/** Finishes what waited for a read index. */
export interface ReadServer {
  /** This leader has applied the read index: reading now is linearizable. */
  onReadReady(peer: Peer, then: ReadContinuation, ctx: ActorContext): void;
  /** It lost leadership, or the Region is gone. */
  onReadFailed(then: ReadContinuation, error: RegionError, ctx: ActorContext): void;
}
