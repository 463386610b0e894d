import type { PeerId, RegionId, StoreId } from '../../model/ids.ts';
import type { Region } from '../../model/region.ts';
import type { Message } from '../../sim/actor.ts';

/** Messages of unsafe recovery (`unsafe-recovery.ts`). */

/** Starts an unsafe recovery (pd-ctl `unsafe remove-failed-stores`). */
export interface RemoveFailedStores extends Message {
  readonly kind: 'pd.remove-failed-stores';
  readonly stores: readonly StoreId[];
}

/** PD's request for a surviving store to report its replicas. */
export interface AskPeers extends Message {
  readonly kind: 'pd.ask-peers';
  readonly round: number;
  readonly failed: readonly StoreId[];
}

export interface PeerReports extends Message {
  readonly kind: 'pd.peer-reports';
  readonly store: StoreId;
  readonly round: number;
  readonly peers: readonly PeerReport[];
}

export interface PeerReport {
  readonly region: Region;
  readonly peer: PeerId;
  /** The term in the replica's hard state. */
  readonly term: number;
  /** The commit index in the replica's hard state. */
  readonly commit: number;
  /** The index of the replica's last log entry. */
  readonly last: number;
  /** True if the replica's log has a CommitMerge that is not applied yet. */
  readonly commitsMerge: boolean;
  readonly leads: boolean;
  /** True if the replica is a force leader. */
  readonly forced: boolean;
}

/** Makes a replica the force leader of its Region, ignoring the voters on the stores in `without`. */
export interface ForceLeader extends Message {
  readonly kind: 'pd.force-leader';
  readonly region: RegionId;
  readonly without: readonly StoreId[];
}

export interface DestroyPeer extends Message {
  readonly kind: 'pd.destroy-peer';
  readonly region: RegionId;
  readonly peer: PeerId;
}

/** Creates an empty Region whose only replica is on the receiving store. */
export interface CreateRegion extends Message {
  readonly kind: 'pd.create-region';
  readonly region: Region;
}

export type RecoveryOrder = AskPeers | ForceLeader | DestroyPeer | CreateRegion;
export type RecoveryMessage = RemoveFailedStores | PeerReports | RecoveryOrder;
