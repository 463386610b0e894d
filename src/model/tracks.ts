import type { ProcessHealth, StoreRow, ZoneRow } from './frame.ts';
import type { ChangefeedId, ClusterName, ProcessId, RegionId, StoreId, ZoneId } from './ids.ts';
import type { LagPoint } from './journal.ts';
import type { TimeRange } from './range.ts';
import type { TimeAxisMark } from './series.ts';
import type { ProcessKind } from './servers.ts';
import type { Epoch } from './streaming/spec.ts';
import type { SimTime } from './time.ts';
import type { EventOf } from './trace.ts';
import type { LagSampleRef, WriteId } from './waterfall.ts';
import type { CauseStatement, WaitChainLink } from './words/causes.ts';
import type { FaultStatement } from './words/faults.ts';

/**
 * Identifies a track of the Timeline. The track of a Region, server, changefeed or view has the page's reference to it, such as `region:3`.
 * The other tracks are `writes`, `recovery-point` and `map`.
 */
export type TrackId = string;

export interface TracksQuery extends TimeRange {
  /** The horizontal resolution. Dense series are thinned to about this many points, so half of the picture's width in pixels is enough. */
  readonly columns: number;
  /** The changefeed whose view of the Regions' resolved ts is wanted; by default that of `lag`, or else the first. */
  readonly changefeed?: ChangefeedId | null;
  /** The Regions among these tracks get a track of their own, however many Regions there are. */
  readonly pinned?: readonly TrackId[];
  /** The lag whose `culprits` are wanted. */
  readonly lag?: LagSampleRef | null;
  /** With `map`, the Regions are returned only as a map, however few there are. */
  readonly form?: 'tracks' | 'map';
}

/** The history of a time range, track by track. A period that overlaps the range has its true start and end, even outside the range. */
export interface Tracks extends TimeRange {
  readonly form: 'tracks' | 'map';
  /** The latest time computed. Whatever lasts until then is still in progress. */
  readonly until: SimTime;
  readonly zones: readonly ZoneRow[];
  /** The commands, faults and violations. */
  readonly marks: readonly TimeAxisMark[];
  readonly faults: readonly (TimeRange & { readonly says: FaultStatement })[];
  readonly writes: WritesTrack;
  readonly lags: readonly LagTrack[];
  /** The changefeed whose view the Regions' lags show; null in a run without one. */
  readonly changefeed: ChangefeedId | null;
  /** The Regions in key order: all that existed in the range, or only the notable ones if there is a `map`. */
  readonly regions: readonly RegionTrack[];
  readonly regionCount: number;
  readonly map: RegionMap | null;
  /** The stores by zone, the captures, then the rest. The rest are listed only if disturbed, but PD's members all or none. */
  readonly servers: readonly ServerTrack[];
  /** The tracks that caused the query's `lag`, and the period in which that lag built up; null without a `lag`. */
  readonly culprits: (TimeRange & { readonly tracks: readonly TrackId[] }) | null;
}

export interface WritesTrack {
  /** The least and greatest latency of the ordinary writes that began in each column. `at` is when the slowest of them began. */
  readonly quick: readonly { readonly at: SimTime; readonly leastUs: number; readonly mostUs: number }[];
  /** The slowest of the delayed writes that began in each column. */
  readonly slow: readonly SlowWrite[];
  /** When writes failed, at most one time for each column. */
  readonly failedAt: readonly SimTime[];
}

export interface SlowWrite extends WriteId {
  readonly to: SimTime;
  readonly ending: 'answered' | 'failed' | 'pending';
}

/** A lag over time, as lines that join points. There is more than one line if the lag was unknown in between. */
export type LagLines = readonly (readonly LagPoint[])[];

/** The checkpoint lag of a changefeed, or the age of a materialized view or of the recovery point. */
export interface LagTrack {
  readonly id: TrackId;
  readonly of: 'changefeed' | 'view' | 'recovery-point';
  /** The id of the changefeed or view, as in a `LagSampleRef`. */
  readonly name: string;
  readonly lines: LagLines;
  /** The periods in which the lag was abnormally high. */
  readonly spikes: readonly (TimeRange & { readonly peak: LagPoint })[];
  /** What caused the spikes, in order and without overlaps. A cause can begin before the lag is abnormal. */
  readonly holds: readonly Hold[];
  /** A view's committed epoch over time. */
  readonly epochs: readonly (TimeRange & { readonly epoch: Epoch })[];
}

export interface Hold extends TimeRange {
  readonly says: CauseStatement;
  /** What the cause blocked, such as the election in a Region. */
  readonly blocked: WaitChainLink | null;
  /** The Regions whose resolved ts the cause blocked, by ID; none if it blocked something else. */
  readonly regions: readonly RegionId[];
  readonly isFailure: boolean;
}

export type RegionTrackEvent = EventOf<
  | 'raft.role-changed'
  | 'raft.transfer-started'
  | 'region.merge-prepared'
  | 'region.merge-rolled-back'
  | 'cdc.subscribed'
  | 'cdc.initialized'
  | 'cdc.unsubscribed'
  | 'cdc.error'
>;

/** A Region's history. `from` and `to` are when it was created and when it ceased to exist, or `until` if it has not. */
export interface RegionTrack extends TimeRange {
  readonly id: TrackId;
  readonly region: RegionId;
  /** The Region's boundaries at the end of the query's range. */
  readonly startWords: string;
  readonly endWords: string;
  /** Its boundaries at the start of the range, if a split or a merge has moved one since. */
  readonly before?: { readonly startWords: string; readonly endWords: string };
  readonly splitFrom: RegionId | null;
  readonly mergedInto: RegionId | null;
  /** The leader's store and term over time. Both are 0 without a leader. */
  readonly leaders: readonly (TimeRange & { readonly store: StoreId; readonly term: number })[];
  /** The lag of the lowest resolved ts that the changefeed has for any key of the Region. */
  readonly lines: LagLines;
  /** The periods in which that lag was higher than it can be in a healthy cluster. */
  readonly late: readonly TimeRange[];
  /** Elections, merges and the changefeed's subscriptions. An incremental scan lasts from `at` until `scanEndsAt`. */
  readonly events: readonly {
    readonly at: SimTime;
    readonly event: RegionTrackEvent;
    readonly scanEndsAt?: SimTime;
  }[];
}

/** What the cells of the Regions' map can be colored by. */
export const MAP_MEASURES = ['lag', 'writes', 'leader'] as const;
export type MapMeasure = (typeof MAP_MEASURES)[number];

/**
 * A map of keys against time. The cell of column `c` and band `b` is at `c * bands.length + b`. A band may contain several Regions, and a
 * Region may span several bands.
 */
export interface RegionMap {
  readonly from: SimTime;
  readonly columnUs: SimTime;
  readonly columns: number;
  /** The start key of each band, in readable form. */
  readonly bands: readonly string[];
  /** The Region that each cell stands for: one without a leader, or else the one with the highest lag; 0 if none is known. */
  readonly regions: Float64Array;
  /** That Region's leader; 0 if it had none at some time in the column. */
  readonly leaders: Float64Array;
  /** The highest resolved-ts lag in µs; −1 if the changefeed does not capture these keys. */
  readonly lags: Float32Array;
  /** The applied writes per second. A Region's writes are divided evenly among its bands. */
  readonly writes: Float32Array;
  /** For each column, the lag above which a resolved ts is late. */
  readonly lateUs: Float32Array;
}

export interface ServerState {
  readonly health: ProcessHealth;
  /** The active faults that name the server or its zone, apart from clock faults. */
  readonly faults: readonly FaultStatement[];
  readonly store?: Pick<StoreRow, 'service' | 'evicted'>;
  /** `spans` counts those that the capture is replicating, for all changefeeds. */
  readonly capture?: {
    readonly isOwner: boolean;
    readonly hasLease: boolean;
    readonly isDrained: boolean;
    readonly spans: number;
  };
}

export interface ServerTrack {
  readonly id: TrackId;
  readonly process: ProcessId;
  readonly kind: ProcessKind;
  readonly cluster: ClusterName;
  readonly az: ZoneId;
  /** The id of a store; 0 for any other server. */
  readonly store: StoreId;
  readonly states: readonly (TimeRange & ServerState)[];
  /** The wall clock minus true time. Within each period it changes evenly from `fromUs` to `toUs`. */
  readonly clock: readonly (TimeRange & { readonly fromUs: number; readonly toUs: number })[];
  /** The jumps of the wall clock, and those of a store's hybrid logical clock past a timestamp of another store. */
  readonly jumps: readonly {
    readonly at: SimTime;
    readonly clock: 'wall' | 'hybrid';
    readonly byUs: number;
  }[];
}

export function regionTrackId(region: RegionId): TrackId {
  return `region:${region}`;
}

export function isTroubled({ health, faults }: ServerState): boolean {
  return health !== 'up' || faults.length > 0;
}

/** True if a server's clock jumps or drifts. */
export function hasClockChanges({ jumps, clock }: ServerTrack): boolean {
  return jumps.length > 0 || clock.some(({ fromUs, toUs }) => fromUs !== toUs);
}
