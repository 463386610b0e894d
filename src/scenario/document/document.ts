import type { TableSpec } from '../../model/catalogue.ts';
import type { Action } from '../../model/command.ts';
import type { RuleSet, SystemConfig } from '../../model/config.ts';
import type { Labels } from '../../model/placement/labels.ts';
import type { Isolation, PlacementRule, RuleGroup } from '../../model/placement/rules.ts';
import type { DiskSpec, StoreLimits } from '../../model/placement/store-spec.ts';
import type { Precautions } from '../../model/recovery.ts';
import type { RehearsalSpec } from '../../model/rehearsal.ts';
import type { LoweredLimits } from '../../model/server-limits.ts';
import type { TraceKind } from '../../model/trace.ts';
import type { WorkloadSpec } from '../workloads/index.ts';
import type { RawResolvedTs } from '../../model/settings/cdc.ts';
import type { StreamingSpec } from '../../model/streaming/spec.ts';

/**
 * A scenario document, complete (every default filled in): what a run is. A `RunSpec` is this document, its seed and
 * its timed commands. On disk and in links only what differs from the defaults is written; `parse.ts` fills in the
 * rest.
 */
export interface ScenarioDoc {
  readonly v: 1;
  readonly id: string;
  readonly title: string;
  /** One or two sentences: what it shows and what to look at. */
  readonly shows: string;
  readonly seed: number;
  readonly cluster: ClusterSpec;
  readonly config: SystemConfig;
  /** `on`: rules that the real systems lack and that hold here; absent when there are none. */
  readonly rules: RuleSet;
  /** Lowers limits of the servers, such as the size of a chunk. Absent: all have their usual values. */
  readonly limits?: LoweredLimits;
  readonly workload: readonly WorkloadSpec[];
  /** Ascending by `at`; those at one moment run in this order. */
  readonly commands: readonly ScenarioCommand[];
  /** Repeats an operation on a rhythm while writes are in flight (case 3 of the matrix). */
  readonly churn: readonly ChurnSpec[];
  readonly beats: readonly Beat[];
  /** The run rehearses a plan: it counts PD's moves, and ends when they are done. */
  readonly rehearsal?: RehearsalSpec;
  /** A write that takes longer counts as a time without service. Absent: 50 ms more than the distances explain. */
  readonly waitsUs?: number;
  /** µs; the run ends here at the latest. */
  readonly untilUs: number;
  /** End as soon as the workload finished and the changefeeds caught up. */
  readonly stopWhenDrained: boolean;
  /** Stop at the first violation of a check. */
  readonly stopOnViolation: boolean;
  /** What the page starts with: simulated seconds per second of the viewer, e.g. 0.05. */
  readonly rate: number;
}

export interface ClusterSpec {
  readonly azs: readonly ZoneSpec[];
  /** Pairs of zones that are not `config.net.crossAzUs` apart; absent when there are none. */
  readonly distances?: readonly Distance[];
  /**
   * Upstream stores, in id order; store ids are 1, 2, 3 … One with `learners` holds a learner of every Region and no voter, as
   * columnar replicas (TiFlash) do.
   */
  readonly stores: readonly StoreSpec[];
  /** Boundaries between the initial Regions (user keys, ascending): n keys make n + 1 Regions. */
  readonly splitKeys: readonly string[];
  /** The initial Regions in key order, one more than `splitKeys`. Absent: they are empty, and spread evenly. */
  readonly regions?: readonly RegionSpec[];
  readonly replicas: number;
  /** The zone that leads the Regions whenever it can. It switches PD's rule checker on. */
  readonly leaderAz?: string;
  readonly placement?: PlacementSpec;
  /** PD's first member, and where its others are: with any, they elect a leader through etcd. */
  readonly pd: {
    readonly az: string;
    readonly otherAzs: readonly string[];
    /** One for each member: once a minute, one with a higher number than the leader's takes over. Needs etcd inside PD. */
    readonly priorities?: readonly number[];
  };
  /** Where etcd runs as a process of its own, one member; null: inside PD, a member in each of PD's, as it really is. */
  readonly etcd: { readonly az: string } | null;
  readonly captures: readonly { readonly az: string }[];
  readonly clientAz: string;
  /**
   * Client processes, each with routes of its own; workloads are dealt to them in turn. Workloads of different clients may share keys,
   * but a lock never shares one with plain puts.
   */
  readonly clients: number;
  /** Second cluster; its ids start at 101 (stores) and 1001 (Regions). Null: no capture downstream. */
  readonly recovery: {
    readonly stores: number;
    readonly replicas: number;
    readonly az: string;
    /** User keys at which its first Regions are divided; absent: it begins with one. */
    readonly splitKeys?: readonly string[];
    /** How long it keeps replaced versions; absent: `config.pd.gcLifeTimeUs`, as upstream. */
    readonly gcLifeTimeUs?: number;
  } | null;
  /** Changefeeds; `atUs` 0 means from the start. `spans`: how many spans its range is divided into. */
  readonly changefeeds: readonly ChangefeedSpec[];
  /** Streaming databases that read the topics of changefeeds; absent when there are none. */
  readonly streaming?: readonly StreamingSpec[];
  /**
   * Tables beside `accounts`. Only a document with this field has a job table and takes schema changes, and its changefeeds have a span
   * per table. It cannot follow from the commands, since a click would then change the past.
   */
  readonly tables?: readonly TableSpec[];
}

export interface ZoneSpec {
  readonly id: string;
  readonly name: string;
  /** Also the label `city` of its stores. Absent: it shares a city with the zones that are less than 5 ms away. */
  readonly city?: string;
}

export interface Distance {
  /** The ids of two zones, in any order. */
  readonly between: readonly string[];
  /** What ping reports. A message takes half of it. */
  readonly roundTripUs: number;
}

/** Without `rules`, PD makes its default rule of `replicas` and the isolation given here (`locationLabels` absent: zone). */
export interface PlacementSpec extends Isolation {
  /** All rules, the default one included, over user keys. They switch PD's rule checker on. */
  readonly rules?: readonly PlacementRule[];
  /** Those with an index, or that override. */
  readonly groups?: readonly RuleGroup[];
}

export interface StoreSpec {
  /** Also its label `zone`. */
  readonly az: string;
  /** Its other labels, such as `host`, or `engine: 'tiflash'`. */
  readonly labels?: Labels;
  readonly learners?: boolean;
  /** In place of `config.cdc.rawResolvedTs`. */
  readonly rawResolvedTs?: RawResolvedTs;
  /** Absent: it never fills, and only the size of its replicas counts in its region score. */
  readonly disk?: DiskSpec;
  /** Its region score is divided by this (pd-ctl `store weight`). Absent: 1. */
  readonly regionWeight?: number;
  /** In place of `config.pd.storeLimitPerMinute`. */
  readonly limits?: StoreLimits;
  /** PD counts it as down from the start, until its first heartbeat. A command must kill it, or that comes at once. */
  readonly down?: boolean;
  /** PD is emptying it from the start. Its limit on removals is lifted, unless `limits` gives one. */
  readonly offline?: boolean;
  /** Its id in the real cluster that the document was made of. */
  readonly realId?: number;
}

/** A Region as a run finds it. Replicas are named by their stores. */
export interface RegionSpec {
  readonly voters: readonly number[];
  readonly learners?: readonly number[];
  /** Replicas that PD believes to be behind, until the leader reports. */
  readonly pending?: readonly number[];
  /** The voter that campaigns at once; 0: none does before its election timeout. */
  readonly leader: number;
  /** Data that counts in heartbeats and snapshots. Nobody can read it. */
  readonly mib: number;
  readonly keys: number;
  /** Its id in the real cluster that the document was made of. */
  readonly realId?: number;
  /** It stands for so many real Regions, from `realId` on in key order. Absent: one. */
  readonly standsFor?: number;
}

export interface ChangefeedSpec extends Precautions {
  readonly id: string;
  readonly atUs: number;
  readonly startKey: string;
  readonly endKey: string;
  readonly spans: number;
  /**
   * Counts `atUs` from a moment of the workload and not from the start of the run, so that the story means the same at
   * any size: `first-puts` is when every thread of every counter workload has its first round of puts answered (it
   * then waits `pauseBetweenUs`), `workload` is when every workload has finished. Absent: from the start of the run.
   */
  readonly after?: 'first-puts' | 'workload';
  /** Rules that choose among the tables of its range by name, such as `bank.*` and `!bank.audit` (TiCDC: filter.rules). Absent: all. */
  readonly filter?: readonly string[];
  /** Where it writes to, as a URI; absent: the downstream TiKV cluster. */
  readonly sink?: string;
  /** A moment of PD's clock, µs: once everything up to it has arrived, the changefeed is finished. Absent: it goes on. */
  readonly targetTs?: number;
  /** The second cluster runs a changefeed `ID-back` of its tables into the first, and neither carries what the other wrote (TiCDC: bdr-mode). */
  readonly bdrMode?: boolean;
  /** User keys at which its spans are divided as well. Each span writes its part of a transaction by itself, as each table does in TiCDC. */
  readonly splitKeys?: readonly string[];
}

export type { WorkloadSpec };

export type ScenarioCommand = { readonly at: number } & Action;

export interface ChurnSpec {
  readonly do: 'split' | 'merge' | 'transfer';
  readonly startAtUs: number;
  readonly everyUs: number;
  readonly count: number;
}

/** A caption shown when the trace event happens (the n-th one matching), or at a time. */
export interface Beat {
  readonly id: string;
  readonly caption: string;
  readonly on:
    | { readonly at: number }
    | { readonly kind: TraceKind; readonly nth: number; readonly region?: number; readonly process?: string };
  /** A thing to try, offered as a button: action text. */
  readonly tryNext?: string;
}
