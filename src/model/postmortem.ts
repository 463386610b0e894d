import type { ActionStatement } from './actions/index.ts';
import type { WaitEndKind } from './cause.ts';
import type { Action } from './command.ts';
import type { ProcessId, StoreId, ZoneId } from './ids.ts';
import type { TimeRange } from './range.ts';
import type { SimTime } from './time.ts';
import type { TraceEvent } from './trace.ts';
import type { Tracks } from './tracks.ts';
import type { Price, RemainingEffect } from './tries.ts';
import type { CauseStatement, RootCauseStatement, WaitChainLink, WaitStatement } from './words/causes.ts';
import type { CaveatStatement } from './words/caveats.ts';
import type { FaultStatement } from './words/faults.ts';
import type { Statement } from './words/index.ts';
import type { RegionIdsOrCount } from './words/outcome.ts';
import type { PdIdleReason } from './words/pd-idle.ts';
import type { RefusalStatement } from './words/refusals.ts';
import type { ViolationStatement } from './words/violations/index.ts';

/** The facts of an incident report. The engine computes them from one run, and `scenario/write-up/` words them. Times are on the run's clock. */
export interface Postmortem {
  /** When the first fault struck. The report counts its times from here. */
  readonly origin: SimTime;
  readonly until: SimTime;
  /** Why the run ended before the requested time, other than by finishing its work; null if it did not. */
  readonly stoppedBy: 'violation' | 'memory' | null;
  /** At least one. A new incident starts with a fault that strikes after the cluster has recovered. */
  readonly incidents: readonly Incident[];
  readonly timeline: readonly TimelineEntry[];
  /** How many entries a long timeline leaves out. */
  readonly omittedEntries: number;
  readonly skips: readonly TimeRange[];
  /** The Timeline's tracks for each stretch in which things happened. None reaches across a skipped wait. */
  readonly pictures: readonly Tracks[];
  readonly data: DataSafety;
  readonly detection: Detection;
  readonly followUps: readonly FollowUp[];
}

export interface Incident extends TimeRange {
  /** The faults, or else the operator's actions that caused the incident. Empty if no command caused it. */
  readonly triggers: readonly Step[];
  /** The operator's attempts, each of one or more commands. */
  readonly responses: readonly Response[];
  readonly recovery: Recovery;
  readonly writes: WriteImpact;
  /** The changefeeds and views whose lag was abnormal, the worst first. */
  readonly lags: readonly LagImpact[];
  readonly readers: readonly ReaderImpact[];
  readonly failedReads: number;
  /** Null if the incident left every Region its replicas. */
  readonly shortage: ReplicaImpact | null;
  /** What blocked writes, reads, changefeeds and views, the main cause of each first. */
  readonly causes: readonly RootCause[];
}

/** A command that was carried out. */
export interface Step {
  readonly command: Action & { readonly at: SimTime };
  /** What the command did. For `fault` and `heal`, it describes the fault. */
  readonly says: ActionStatement | FaultStatement;
  readonly isFault: boolean;
}

export interface Response {
  readonly steps: readonly [Step, ...Step[]];
  /**
   * What a rerun without this response and the later ones shows.
   *
   * - `resolved`: the cluster recovers later or never.
   * - `insufficient`: a later response was needed, or the cluster has not recovered.
   * - `partial`: like `insufficient`, but the response undid one of the triggers.
   * - `unneeded`: the cluster recovers about as soon.
   * - `afterward`: the cluster had already recovered, so there was no rerun.
   * - `repair`: like `afterward`, but the response undid one of the triggers.
   * - `untested`: there were too many responses to rerun.
   */
  readonly effect: 'resolved' | 'insufficient' | 'partial' | 'unneeded' | 'afterward' | 'repair' | 'untested';
  /** If the effect is `resolved`, a time at which the rerun was still unhealthy. */
  readonly unhealthyAt?: SimTime;
}

/** `unconfirmed`: the cluster has been healthy since `at`, but not for long enough. `unaffected`: it was never unhealthy. */
export type Recovery =
  | { readonly is: 'recovered' | 'unconfirmed'; readonly at: SimTime }
  | { readonly is: 'ongoing' | 'unaffected' };

/** Some Regions of the upstream cluster, or all of its keys. */
export type KeyScope = RegionIdsOrCount | 'all';

export interface WriteImpact {
  /** All writes that ended during the incident, or were still waiting at its end. */
  readonly count: number;
  /** The same count in the run without the incident; null if that run does not cover the period. */
  readonly normalCount: number | null;
  readonly failed: number;
  /** The delayed writes that were still waiting at the end of the incident. */
  readonly waiting: number;
  readonly slowestMs: number | null;
  /** The slowest write over the same period of the run without the incident. */
  readonly normalSlowestMs: number | null;
  /** True if write latency, throughput or availability was abnormal at some time. */
  readonly isDegraded: boolean;
  readonly outage: {
    /** The time in which some keys were unavailable. Overlapping outages count once. */
    readonly totalMs: number;
    readonly periods: number;
    readonly keys: KeyScope;
    /** The zones of the affected clients; empty if those of every zone were affected. */
    readonly zones: readonly ZoneId[];
    /** The affected clients, if the cause was on their side and others were not affected; otherwise empty. */
    readonly clients: readonly ProcessId[];
    readonly isOpen: boolean;
  } | null;
}

export interface LagImpact {
  readonly kind: 'changefeed' | 'view';
  readonly id: string;
  readonly peakMs: number;
  /** The highest lag of the run without the incident, around the time of the peak; null if that run is unhealthy too. */
  readonly normalMs: number | null;
  /** False if it was blocked too briefly for its lag to exceed the normal range. */
  readonly isElevated: boolean;
  /** The periods without an advance that explain most of the peak, in order. `until` is null if one has not ended. */
  readonly stalls: readonly { readonly from: SimTime; readonly until: SimTime | null }[];
  /** The advance that brought the lag back to normal; null if there has been none. */
  readonly caughtUpAt: SimTime | null;
  /** The lag at the end of the incident; null if the changefeed or view no longer exists. */
  readonly finalMs: number | null;
}

export interface ReplicaImpact {
  /** The most Regions that lacked a replica at one time, and the number of all Regions. */
  readonly regions: number;
  readonly allRegions: number;
  /** When every Region had its replicas again; null if that never happened. */
  readonly until: SimTime | null;
  /** True if PD rebuilt the replicas elsewhere, rather than their stores coming back. */
  readonly isRebuilt: boolean;
  /** The stores that PD declared Down meanwhile, and when it did so for the first; null if there were none. */
  readonly down: { readonly at: SimTime; readonly stores: readonly StoreId[] } | null;
}

export interface ReaderImpact {
  readonly reader: string;
  readonly longestGapMs: number;
  readonly isOpen: boolean;
}

export interface RootCause {
  readonly blocked: 'writes' | 'reader' | 'changefeed' | 'view';
  /** The IDs of the blocked readers, changefeeds or views. */
  readonly ids: readonly string[];
  readonly says: CauseStatement;
  readonly chain: readonly WaitChainLink[];
  readonly end: WaitEndKind;
  /** When the cause began. */
  readonly since: SimTime;
  /** The command that brought the cause about; null if none did directly. */
  readonly step: Step | null;
  /** The processes at the root that had stopped before the incident. */
  readonly stoppedEarlier: readonly ProcessId[];
  /** True if writes failed instead of waiting. */
  readonly isRefusal: boolean;
  /** The Regions whose writes were blocked, or whose resolved ts held the checkpoint back; null if the cause is not about Regions. */
  readonly regions: KeyScope | null;
  /** Those of `regions` that still held the checkpoint back from `at` on; null if all did until the end. */
  readonly remaining: { readonly at: SimTime; readonly regions: RegionIdsOrCount } | null;
  /** The other Regions of `leaders`, if they were spared only because no write was sent to them; otherwise null. */
  readonly idleRegions: RegionIdsOrCount | null;
  /** The stores that were the leaders of `regions`, if the cause is at those stores. */
  readonly leaders: readonly StoreId[];
  /** The captures that replicated `regions`. */
  readonly captures: readonly ProcessId[];
  readonly failover: Failover | null;
}

/** Why the cluster did not get around a cause, or what it had to wait for first. */
export type Failover =
  | { readonly is: 'election' | 'capture-session' | 'pd-election'; readonly timeoutUs: number }
  | {
      readonly is:
        | 'timeout'
        | 'lock-ttl'
        | 'slow-store'
        | 'no-majority'
        | 'no-pd-majority'
        | 'leader-kept'
        | 'downstream'
        | 'changefeed-stopped'
        | 'open-transaction'
        | 'overload'
        | 'single-meta'
        | 'no-compute'
        | 'disaster'
        | 'manual';
    };

export type TimelineEntry = { readonly at: SimTime } & (
  | { readonly is: 'step'; readonly step: Step }
  | { readonly is: 'refused'; readonly says: ActionStatement; readonly why: RefusalStatement }
  | { readonly is: 'skip'; readonly until: SimTime }
  | { readonly is: 'event'; readonly event: TraceEvent; readonly repeats: number; readonly lastAt: SimTime }
  | {
      readonly is: 'elected';
      readonly regions: RegionIdsOrCount;
      readonly stores: readonly StoreId[];
      readonly lastAt: SimTime;
    }
  | {
      readonly is: 'scheduled';
      readonly task: PdTask;
      readonly regions: RegionIdsOrCount;
      readonly lastAt: SimTime;
    }
  | {
      readonly is: 'store-state';
      readonly state: 'Disconnected' | 'Down';
      readonly stores: readonly StoreId[];
      readonly lastAt: SimTime;
    }
  | { readonly is: 'outage-began'; readonly keys: KeyScope }
  | { readonly is: 'shortage-began'; readonly regions: number }
  | {
      readonly is: 'stall-began' | 'stall-ended' | 'caught-up';
      readonly kind: LagImpact['kind'];
      readonly ids: readonly string[];
    }
  | { readonly is: 'alert'; readonly alert: string }
  | { readonly is: 'outage-ended'; readonly endsWithWrite: boolean }
  | { readonly is: 'shortage-ended' }
  /** The etcd lease of a process that had crashed expired. The process may have been restarted since. */
  | { readonly is: 'old-lease-expired'; readonly process: ProcessId }
  | { readonly is: 'recovered' | 'looks-recovered' | 'end' }
);

/** What PD's operators achieve in response to a failure or a command. */
export type PdTask = 'rebuild' | 'drop' | 'drain' | 'transfer';

export interface DataSafety {
  /** How many checks evaluated something. */
  readonly checks: number;
  /** The first violation of each violated check. */
  readonly violations: readonly {
    readonly at: SimTime;
    readonly check: string;
    readonly says: ViolationStatement;
  }[];
  /** The earlier commands that gave up a guarantee. */
  readonly possibleCauses: readonly ActionStatement[];
  /** The acknowledged writes and changes that are permanently missing. */
  readonly lost: number;
  readonly damage: readonly CaveatStatement[];
  readonly notChecked: readonly CaveatStatement[];
}

export interface Detection {
  /** The first firing of each alert rule; null if no rules were evaluated, because the cluster has no captures. */
  readonly alerts: readonly FiredAlert[] | null;
  /** The rule that a lagging changefeed fires first, with its threshold and duration on a real cluster. */
  readonly lagRule: { readonly alert: string; readonly thresholdS: number; readonly forS: number };
  /** How many seconds of the alert rules pass in one second of the run. */
  readonly speedUp: number;
  /** The real metrics that show the problem. */
  readonly metrics: readonly { readonly name: string; readonly shows: MetricSignal }[];
}

interface FiredAlert {
  readonly at: SimTime;
  readonly alert: string;
  readonly expr: string;
  readonly isFiring: boolean;
}

export type MetricSignal =
  | 'checkpoint-lag'
  | 'view-lag'
  | 'query-latency'
  | 'store-latency'
  | 'apply-wait'
  | 'tso-latency'
  | 'etcd-leader'
  | 'disconnected-stores'
  | 'down-stores'
  | 'down-peers';

/** Processes that are still stopped when the run ends, and need the same repair. */
export interface StoppedProcesses {
  readonly is: 'stopped';
  readonly processes: readonly ProcessId[];
  /**
   * - `pd-quorum`, `region-quorum`: PD or some Regions lack a quorum without them, so they cannot simply be replaced.
   * - `zone`: they went down with their whole zone.
   * - `earlier`: they were down before the incident.
   */
  readonly state: 'paused' | 'pd-quorum' | 'region-quorum' | 'zone' | 'earlier' | 'down';
  readonly zone: ZoneId;
}

/** Something that is still in force when the run ends. */
export type FollowUp =
  | { readonly is: 'fault'; readonly says: FaultStatement }
  | StoppedProcesses
  | { readonly is: 'panicked'; readonly says: RootCauseStatement }
  | { readonly is: 'upstream-lost' | 'verify-data' }
  | { readonly is: 'paused-changefeed'; readonly changefeed: string }
  | { readonly is: 'blocked'; readonly says: WaitStatement }
  | {
      readonly is: 'short';
      readonly regions: RegionIdsOrCount;
      readonly predatesIncident: boolean;
      readonly obstacle: PdIdleReason | null;
    }
  /** Regions whose replicas have moved, so that they can no longer survive the loss of one zone. */
  | { readonly is: 'zone-risk'; readonly regions: RegionIdsOrCount }
  | { readonly is: 'evicted'; readonly store: StoreId; readonly canRollBack: boolean }
  | { readonly is: 'scale-in'; readonly stores: readonly StoreId[]; readonly obstacle: PdIdleReason | null }
  | { readonly is: 'lost-to-gc'; readonly changefeed: string }
  | { readonly is: 'side-effect'; readonly price: Price }
  | { readonly is: 'command'; readonly says: ActionStatement }
  | { readonly is: 'slower'; readonly effect: RemainingEffect }
  | { readonly is: 'not-carried-out'; readonly says: Statement }
  | { readonly is: 'rule-off'; readonly rule: string };
