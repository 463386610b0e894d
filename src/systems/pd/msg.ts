import type { PdConfig, PdSchedulerName } from '../../model/config.ts';
import type { PeerId, ProcessId, RegionId, StoreId } from '../../model/ids.ts';
import type { Labels } from '../../model/placement/labels.ts';
import type { DiskSpec } from '../../model/placement/store-spec.ts';
import type { Region, RegionEpoch } from '../../model/region.ts';
import type { Ts } from '../../model/ts.ts';
import type { OperatorStepFailure } from '../../model/words/operators.ts';
import type { NoTimestampReason } from '../../model/words/servers.ts';
import type { Message } from '../../sim/actor.ts';
import type { RecoveryMessage } from './recovery-msg.ts';

export type * from './recovery-msg.ts';

/** The base size of a PD response. */
export const ANSWER_BYTES = 48;
/** The size that each Region or store adds to a response. */
export const ROUTE_BYTES = 120;

/** Messages of the placement driver. Requests carry an `id` that the answer repeats. */

export interface TsoRequest extends Message {
  readonly kind: 'pd.tso-request';
  readonly id: number;
  /** The number of consecutive timestamps to grant. */
  readonly count: number;
}

/** PD's response to a timestamp request. It grants the `count` consecutive timestamps that end at `last`. */
export interface TsoResponse extends Message {
  readonly kind: 'pd.tso-response';
  readonly id: number;
  readonly last: Ts;
  readonly count: number;
  /** The reason that nothing was granted, or null on success. */
  readonly error: NoTimestampReason | null;
}

/** A Region leader's report to PD, sent on each change and every `regionHeartbeatUs`. */
export interface RegionHeartbeat extends Message {
  readonly kind: 'pd.region-heartbeat';
  readonly region: Region;
  readonly leaderStore: StoreId;
  readonly leaderPeer: PeerId;
  readonly term: number;
  readonly approximateBytes: number;
  readonly approximateKeys: number;
  /** The keys written since the previous heartbeat. */
  readonly keysWritten: number;
  /** The read requests served since the previous heartbeat. A read of several keys counts as one. */
  readonly keysRead: number;
  /** The time since the previous heartbeat. */
  readonly intervalUs: number;
  readonly pendingPeers: readonly PeerId[];
  /** The peers that have not responded for `max-peer-down-duration`. Absent if there are none. */
  readonly downPeers?: readonly PeerId[];
}

/** The down peers of a Region, according to its leader in `term`. */
export interface DownPeersReport {
  readonly region: RegionId;
  readonly term: number;
  readonly peers: readonly PeerId[];
}

export interface StoreHeartbeat extends Message {
  readonly kind: 'pd.store-heartbeat';
  readonly store: StoreId;
  readonly regionCount: number;
  readonly leaderCount: number;
  /** The Regions whose down peers have changed. Sent only on shortened timeouts (`tikv/raftstore/down-peers.ts`). */
  readonly downPeers?: readonly DownPeersReport[];
  /** The slowness of the store's disk, from 1 to 100. Absent means 1. */
  readonly slowScore?: number;
  /** True while the store shuts down gracefully. */
  readonly isStopping?: true;
}

/** Registers a store with PD, which learns the store's process from this. */
export interface RegisterStore extends Message {
  readonly kind: 'pd.register-store';
  readonly store: StoreId;
  readonly process: ProcessId;
  readonly zone: string;
  /** The store's labels other than its zone. */
  readonly labels?: Labels;
  /** The store's disk. A real store reports its space in every heartbeat. Here PD computes it from this and the store's replicas. */
  readonly disk?: DiskSpec;
  /**
   * If the store reuses an earlier store's network address, the first process that listened there, which names the address. Otherwise
   * absent.
   */
  readonly address?: ProcessId | undefined;
  /** True if the store takes only learners, as a columnar store does. (TiFlash itself is marked by the label engine=tiflash.) */
  readonly learners?: true;
  /** True if the store repeats its registration without a restart, in case PD missed it. A label set by an administrator is then kept. */
  readonly again?: true;
}

/** One step of an operator, pushed on the heartbeat stream to the Region's leader. */
export interface OperatorStep extends Message {
  readonly kind: 'pd.operator-step';
  readonly operator: number;
  readonly region: RegionId;
  readonly epoch: RegionEpoch;
  readonly step: Step;
}

export type Step =
  | {
      readonly type: 'transfer-leader';
      readonly toStore: StoreId;
      /** If set, the leader chooses its successor among these stores, and `toStore` is only PD's guess. */
      readonly candidates?: readonly StoreId[];
      /**
       * The store that must not lead, usually because it is about to lose its vote. If set, the step is finished once any other store
       * leads.
       */
      readonly awayFrom?: StoreId;
    }
  /** Splits at the encoded `splitKeys`. With no keys, the store splits in the middle of the Region's data. */
  | { readonly type: 'split'; readonly splitKeys: readonly string[] }
  | { readonly type: 'merge'; readonly target: Region }
  | {
      readonly type: 'change-peer';
      readonly change: 'add-learner' | 'promote' | 'remove';
      readonly store: StoreId;
      readonly peer: PeerId;
    }
  /** Enters a joint configuration in which `promote` become voters and `demote` learners. A separate `leave-joint` step leaves it. */
  | {
      readonly type: 'enter-joint';
      readonly promote: readonly PeerLocation[];
      readonly demote: readonly PeerLocation[];
    }
  | { readonly type: 'leave-joint' };

/** A peer and its store. */
export interface PeerLocation {
  readonly peer: PeerId;
  readonly store: StoreId;
}

/** A replica change that takes several steps, which PD plans. */
export type Order =
  | { readonly type: 'add-peer'; readonly store: StoreId; readonly learner?: true }
  | { readonly type: 'remove-peer'; readonly store: StoreId }
  | { readonly type: 'move-peer'; readonly from: StoreId; readonly to: StoreId };

/** Reports that the leader could not carry out an operator step. Success is not reported: the next heartbeat shows it. */
export interface OperatorStepFailed extends Message {
  readonly kind: 'pd.operator-step-failed';
  readonly operator: number;
  readonly region: RegionId;
  readonly reason: OperatorStepFailure;
}

/** A leader asks for ids before it proposes a split. */
export interface AskSplit extends Message {
  readonly kind: 'pd.ask-split';
  readonly id: number;
  readonly region: Region;
  readonly count: number;
}

export interface AskSplitResponse extends Message {
  readonly kind: 'pd.ask-split-response';
  readonly id: number;
  readonly region: RegionId;
  /** Per new Region: its id and one peer id for each peer of the parent, in the parent's peer order. */
  readonly ids: readonly { readonly regionId: RegionId; readonly peerIds: readonly PeerId[] }[];
  /** True if PD knows a newer version of the Region, and therefore allocated no ids. */
  readonly stale: boolean;
  /** True if an unsafe recovery is in progress, and PD therefore allocated no ids. */
  readonly halted?: boolean;
}

/** Reports all Regions that result from a split, once the leader has applied it, so that PD's routes are current at once. */
export interface ReportSplit extends Message {
  readonly kind: 'pd.report-split';
  readonly regions: readonly Region[];
  readonly leaderStore: StoreId;
}

/** Requests up to `limit` Regions that overlap the range from `startKey` to `endKey` (encoded keys). */
export interface ScanRegions extends Message {
  readonly kind: 'pd.scan-regions';
  readonly id: number;
  readonly startKey: string;
  readonly endKey: string;
  readonly limit: number;
}

export interface RegionRoute {
  readonly region: Region;
  /** The store of the Region's leader, or 0 if PD knows none. */
  readonly leaderStore: StoreId;
}

export interface ScanRegionsResponse extends Message {
  readonly kind: 'pd.scan-regions-response';
  readonly id: number;
  readonly routes: readonly RegionRoute[];
  /** Process of each store in the routes. */
  readonly stores: readonly StoreAddress[];
  /** The stores that an unsafe recovery removed. Absent if there are none. */
  readonly failed?: readonly StoreId[];
}

/** A store's address. `labels` includes the zone, and is set only in a cluster with read-only clients. */
export type StoreAddress = Pick<RegisterStore, 'store' | 'process' | 'address' | 'labels'>;

/** An administrator's request to create an operator (pd-ctl). It comes from the pseudo process `console`. */
export interface AdminRequest extends Message {
  readonly kind: 'pd.admin';
  readonly region: RegionId;
  readonly step: Step | Order;
}

/** A peer that has had no leader for very long asks whether it was removed. */
export interface ValidatePeer extends Message {
  readonly kind: 'pd.validate-peer';
  readonly region: RegionId;
  readonly peer: PeerId;
}

/** PD's response to `ValidatePeer`. `known` is PD's newest metadata of the Region, or null if the Region was merged away or is too new. */
export interface ValidatePeerResponse extends Message {
  readonly kind: 'pd.validate-peer-response';
  readonly region: RegionId;
  readonly peer: PeerId;
  readonly known: Region | null;
}

/** Cancels a Region's operator (pd-ctl `operator remove`). */
export interface RemoveOperator extends Message {
  readonly kind: 'pd.remove-operator';
  readonly region: RegionId;
}

/** Enables or disables a scheduler (pd-ctl `scheduler add` and `remove`). */
export interface SwitchScheduler extends Message {
  readonly kind: 'pd.switch-scheduler';
  readonly name: PdSchedulerName;
  readonly on: boolean;
}

/** Starts or stops evicting a store's leaders (pd-ctl `scheduler add evict-leader-scheduler 2` and its removal). */
interface EvictLeader extends Message {
  readonly kind: 'pd.evict-leader';
  readonly store: StoreId;
  readonly on: boolean;
}

/** Rewrites the placement rules for a zone's leaders (pd-ctl `config placement-rules rule-bundle save`). */
export interface PlaceLeaders extends Message {
  readonly kind: 'pd.place-leaders';
  readonly zone: string;
  readonly where: 'in' | 'out' | 'any';
}

/** Changes PD's settings (pd-ctl `config set`). */
export interface SetPdConfig extends Message {
  readonly kind: 'pd.set-config';
  readonly settings: Partial<PdConfig>;
}

/** Starts or cancels the removal of a store (pd-ctl `store delete` and `store cancel-delete`). */
interface SetLeaving extends Message {
  readonly kind: 'pd.set-leaving';
  readonly store: StoreId;
  readonly leaving: boolean;
}

/** Sets a service's GC safe point. */
export interface UpdateSafePoint extends Message {
  readonly kind: 'pd.update-safe-point';
  readonly service: string;
  readonly ts: Ts;
  readonly ttlUs: number;
  /** The request id. If it is set, PD answers with an `UpdateSafePointResponse`. */
  readonly id?: number;
}

/** The response to a safe point update. `min` is the lowest live safe point afterwards, which the cluster's GC may not pass. */
export interface UpdateSafePointResponse extends Message {
  readonly kind: 'pd.update-safe-point-response';
  readonly id: number;
  readonly service: string;
  readonly min: Ts;
  /** True if the update was refused, because data at the requested timestamp may already have been collected. */
  readonly refused: boolean;
}

/**
 * A store's request for the GC safe point. It also reports the start ts of the store's oldest lock that is not pessimistic, or TS_MAX if it
 * has no such lock.
 */
export interface GetGcSafePoint extends Message {
  readonly kind: 'pd.get-gc-safe-point';
  readonly store: StoreId;
  readonly oldestLock: Ts;
}

export interface GetGcSafePointResponse extends Message {
  readonly kind: 'pd.get-gc-safe-point-response';
  readonly ts: Ts;
}

/**
 * Reports the lowest safe ts of a store's replicas, or TS_ZERO if no replica has one. Like `GetReadState` and its response, it is used only
 * in a cluster with read-only clients.
 */
export interface ReportSafeTs extends Message {
  readonly kind: 'pd.report-safe-ts';
  readonly store: StoreId;
  readonly ts: Ts;
}

export interface GetReadState extends Message {
  readonly kind: 'pd.get-read-state';
  /** The time at which the read-only client sent this request, on its own clock. The response repeats it. */
  readonly askedUs: number;
}

export interface GetReadStateResponse extends Message {
  readonly kind: 'pd.get-read-state-response';
  readonly askedUs: number;
  /** The lowest safe ts among the stores that have leaders. */
  readonly lowestSafeTs: Ts;
  /** The newest GC safe point. The stores may not have received it yet. */
  readonly gcSafePoint: Ts;
}

/** pd-ctl `store label`: sets the zone that PD assumes for a store. */
interface LabelStore extends Message {
  readonly kind: 'pd.label-store';
  readonly store: StoreId;
  readonly zone: string;
}

/** A store's request for the zones of all stores. */
export interface GetStores extends Message {
  readonly kind: 'pd.get-stores';
}

export interface GetStoresResponse extends Message {
  readonly kind: 'pd.get-stores-response';
  readonly stores: readonly { readonly store: StoreId; readonly zone: string }[];
}

/**
 * The reply of a member that is not PD's leader and did not handle the request. `leader` is the member to ask instead, or '' if unknown.
 */
export interface PdNotLeader extends Message {
  readonly kind: 'pd.not-leader';
  readonly leader: ProcessId;
}

/** Asks for PD's leader. Any member answers this request. */
export interface GetMembers extends Message {
  readonly kind: 'pd.get-members';
}

export interface GetMembersResponse extends Message {
  readonly kind: 'pd.get-members-response';
  /** PD's leader, or '' if the member knows none. */
  readonly leader: ProcessId;
}

/** An administrator's request that PD's leader resign (pd-ctl member leader resign). */
export interface PdResign extends Message {
  readonly kind: 'pd.resign';
}

/**
 * Tracks the member that a store or capture believes to be PD's leader. It follows redirects, and tries the next member when one
 * disconnects, does not respond or knows no leader.
 */
export class PdMembers {
  private readonly members: readonly ProcessId[];
  private member: ProcessId;

  constructor(members: readonly ProcessId[]) {
    this.members = members;
    this.member = members[0] ?? '';
  }

  /** The member to send requests to. */
  get current(): ProcessId {
    return this.member;
  }

  /** Switches to the leader that a member has named, or to the next member if `leader` is ''. */
  follow(leader: ProcessId): void {
    if (this.members.includes(leader)) this.member = leader;
    else this.tryNext();
  }

  /** Switches to the next member. */
  tryNext(): void {
    this.member = this.members[(this.members.indexOf(this.member) + 1) % this.members.length] ?? this.member;
  }

  clone(): PdMembers {
    const copy = new PdMembers(this.members);
    copy.member = this.member;
    return copy;
  }
}

export type PdMessage =
  | PdNotLeader
  | ReportSafeTs
  | GetReadState
  | PdResign
  | TsoRequest
  | TsoResponse
  | RegionHeartbeat
  | StoreHeartbeat
  | RegisterStore
  | OperatorStep
  | OperatorStepFailed
  | AskSplit
  | AskSplitResponse
  | ReportSplit
  | ScanRegions
  | ScanRegionsResponse
  | AdminRequest
  | RemoveOperator
  | ValidatePeer
  | ValidatePeerResponse
  | SwitchScheduler
  | EvictLeader
  | PlaceLeaders
  | SetPdConfig
  | SetLeaving
  | RecoveryMessage
  | UpdateSafePoint
  | UpdateSafePointResponse
  | GetGcSafePoint
  | GetGcSafePointResponse
  | LabelStore
  | GetStores
  | GetStoresResponse;
