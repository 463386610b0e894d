import type { PeerId, RegionId, StoreId } from '../../model/ids.ts';
import type { Region } from '../../model/region.ts';
import type { Message } from '../../sim/actor.ts';

/** Messages of unsafe recovery (`unsafe-recovery.ts`). */

/** pd-ctl `unsafe remove-failed-stores`. */
export interface RemoveFailedStores extends Message {
  readonly kind: 'pd.remove-failed-stores';
  readonly stores: readonly StoreId[];
}

/** PD wants to know what a living store has. */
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
  /** Term and commit index of its hard state, and the index of its last entry. */
  readonly term: number;
  readonly commit: number;
  readonly last: number;
  /** A CommitMerge is in its log and not applied yet. */
  readonly commitsMerge: boolean;
  readonly leads: boolean;
  /** It leads by force. */
  readonly forced: boolean;
}

/** This replica is to lead without the voters on some stores. */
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

/** An empty Region whose only replica is on this store. */
export interface CreateRegion extends Message {
  readonly kind: 'pd.create-region';
  readonly region: Region;
}

export type RecoveryOrder = AskPeers | ForceLeader | DestroyPeer | CreateRegion;
export type RecoveryMessage = RemoveFailedStores | PeerReports | RecoveryOrder;
