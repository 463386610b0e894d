import type { TableSpec } from '../../model/catalogue.ts';
import type { Action } from '../../model/command.ts';
import type { RuleSet, SystemConfig } from '../../model/config.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import type { Labels } from '../../model/placement/labels.ts';
import type { CaptionPicture, SlowMotion } from '../../model/picture.ts';
import type { Isolation, PlacementRule, RuleGroup } from '../../model/placement/rules.ts';
import type { DiskSpec, StoreLimits } from '../../model/placement/store-spec.ts';
import type { DisasterRecoverySpec } from '../../model/recovery.ts';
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
  /** The version of the format. */
  readonly v: 2;
  /** The scenario's name in reports and links. */
  readonly id: string;
  /** The built-in scenario that this one was edited from. The page uses that scenario's diagram. */
  readonly basedOn?: string;
  /** The title that the page shows. */
  readonly title: string;
  /** One or two sentences: what the scenario shows, and what to look at. */
  readonly shows: string;
  /** The seed of all random choices. The same document with the same seed gives the same run. */
  readonly seed: number;
  /** The zones and servers at the start. */
  readonly cluster: ClusterSpec;
  /**
   * Server settings. Omitted settings take their production values, except for a few timeouts that are shortened if a related timeout is.
   */
  readonly config: SystemConfig;
  /** Safety rules to disable or enable. */
  readonly rules: RuleSet;
  /** Lowers server limits, such as chunk sizes. Omitted limits keep their default values. */
  readonly limits?: LoweredLimits;
  /** What the clients do. */
  readonly workload: readonly WorkloadSpec[];
  /**
   * Actions, each with its time `at`, its name `do` and its parameters. They are in ascending order of `at`; commands with the same time run in the order listed.
   */
  readonly commands: readonly ScenarioCommand[];
  /** Splits, merges or leader transfers that are repeated while writes are in flight, as in the `rawkv-case-3-1-split` scenario. */
  readonly churn: readonly RegionChurnSpec[];
  /** Captions that the page shows during the run. */
  readonly beats: readonly CaptionSpec[];
  /** Marks the run as a dry run of a plan for a real cluster. The run counts PD's replica moves and ends when they are done. */
  readonly rehearsal?: RehearsalSpec;
  /** A write that takes longer counts as an outage. Default: 50 ms more than network latency explains. */
  readonly waitsUs?: number;
  /** The run ends at this time at the latest. */
  readonly untilUs: number;
  /** Whether the run ends as soon as the workloads have finished and the changefeeds have caught up. */
  readonly stopWhenDrained: boolean;
  /** Whether the run ends at the first violation of a check. */
  readonly stopOnViolation: boolean;
  /** The speed at which the page begins to play, such as 0.05 for a twentieth of real time. */
  readonly rate: number;
}

export interface ClusterSpec {
  /** The availability zones. */
  readonly azs: readonly ZoneSpec[];
  /** Pairs of zones that are not `config.net.crossAzUs` apart. */
  readonly distances?: readonly ZoneDistance[];
  /** The upstream TiKV stores. Their ids are 1, 2, 3 and so on, in this order, unless they have a `realId`. */
  readonly stores: readonly StoreSpec[];
  /** The user keys between the initial Regions, in ascending order: n keys make n + 1 Regions. */
  readonly splitKeys: readonly string[];
  /** The initial Regions in key order, one more than `splitKeys`. Default: they are empty, and spread evenly. */
  readonly regions?: readonly RegionSpec[];
  /**
   * In an imported cluster, the ids from which stores and Regions without a `realId` are numbered. Default: the document names stores and
   * Regions by position, and is converted to real ids when it is read.
   */
  readonly firstNewIds?: {
    /** The id of the first new store. */
    readonly store: number;
    /** The id of the first new Region. */
    readonly region: number;
  };
  /** Voting replicas of each Region. */
  readonly replicas: number;
  /** The preferred zone for Region leaders. Setting it enables PD's rule checker. */
  readonly leaderAz?: string;
  /** Where PD may put replicas. */
  readonly placement?: PlacementSpec;
  /** Where PD's members run. Several members elect a leader through etcd. */
  readonly pd: {
    /** The first PD member's zone. */
    readonly az: string;
    /** Each further PD member's zone. */
    readonly otherAzs: readonly string[];
    /**
     * A priority for each member. Once a minute, a member with a higher priority than the leader takes over. This requires etcd to be embedded in PD.
     */
    readonly priorities?: readonly number[];
  };
  /**
   * Runs etcd as a process of its own, with one member. With `null`, an etcd member is embedded in each PD member, as in the real system.
   */
  readonly etcd: {
    /** The zone in which etcd runs. */
    readonly az: string;
  } | null;
  /** The captures: the TiCDC processes that run changefeeds. */
  readonly captures: readonly {
    /** The zone in which the capture runs. */
    readonly az: string;
  }[];
  /** The zone in which the clients run. */
  readonly clientAz: string;
  /**
   * Client processes, each with its own route cache. Workloads go to them round-robin. Workloads of different clients may share
   * keys, but a lock never shares a key with plain puts.
   */
  readonly clients: number;
  /** The downstream cluster, or `null` for none. The ids of its stores start at 101, and those of its Regions at 1001, or higher if the upstream cluster needs those. */
  readonly recovery: {
    /** How many stores the downstream cluster has. */
    readonly stores: number;
    /** Replicas of each downstream Region. */
    readonly replicas: number;
    /** The zone in which the downstream cluster runs. */
    readonly az: string;
    /** The user keys between the initial downstream Regions. Default: there is one Region. */
    readonly splitKeys?: readonly string[];
    /** How long the downstream cluster keeps replaced versions; absent: `config.pd.gcLifeTimeUs`, as upstream. */
    readonly gcLifeTimeUs?: number;
  } | null;
  /** The changefeeds. Each replicates a key range to a downstream system. */
  readonly changefeeds: readonly ChangefeedSpec[];
  /** Streaming databases that read the topics of changefeeds (docs/protocols/streaming.md). */
  readonly streaming?: readonly StreamingSpec[];
  /**
   * Tables besides `accounts`. Only a document with this field has a DDL job table, accepts schema changes, and gives changefeeds a
   * span per table. It is not inferred from commands, because adding a command would then change the earlier part of the run.
   */
  readonly tables?: readonly TableSpec[];
}

export interface ZoneSpec {
  /** The ID by which other fields and actions refer to the zone. */
  readonly id: string;
  /** The zone's display name. */
  readonly name: string;
  /**
   * The zone's city, which is also the label `city` of its stores. Default: it shares a city with the zones that are less than 5 ms away.
   */
  readonly city?: string;
}

export interface ZoneDistance {
  /** The ids of two zones, in any order. */
  readonly between: readonly string[];
  /** The round trip between the two zones, as ping reports it. A message takes half of it. */
  readonly roundTripUs: number;
  /** Marks a round trip that was typed in the builder, which then keeps it when a zone is moved. It does not affect the run. */
  readonly typed?: boolean;
}

/**
 * Without `rules`, PD builds its default rule from `cluster.replicas` and the isolation settings given here. In that case, `locationLabels` defaults to `zone`.
 */
export interface PlacementSpec extends Isolation {
  /** All placement rules, the default one included. Setting this field enables PD's rule checker. */
  readonly rules?: readonly PlacementRule[];
  /** The groups of rules that have an index, or that override others. */
  readonly groups?: readonly RuleGroup[];
}

export interface StoreSpec {
  /** The store's zone, which is also its label `zone`. */
  readonly az: string;
  /** The store's other labels, such as `{"host": "h1"}` or `{"engine": "tiflash"}`. */
  readonly labels?: Labels;
  /** Whether the store holds a learner of every Region and no voter, as a TiFlash store does. */
  readonly learners?: boolean;
  /** Replaces `config.cdc.rawResolvedTs` for this store. */
  readonly rawResolvedTs?: RawResolvedTs;
  /** The store's disk. Default: it never fills, and only the size of the replicas counts in the region score. */
  readonly disk?: DiskSpec;
  /** The store's region score is divided by this (pd-ctl `store weight`). Default: 1. */
  readonly regionWeight?: number;
  /** Replaces `config.pd.storeLimitPerMinute` for this store. */
  readonly limits?: StoreLimits;
  /** Whether PD counts the store as down from the start, until its first heartbeat. That heartbeat arrives immediately unless a command kills the store. */
  readonly down?: boolean;
  /** Whether the store starts in the Offline state. Its `remove-peer` limit is then lifted, unless `limits` sets one. */
  readonly offline?: boolean;
  /** The store's id in the real cluster from which the document was imported. It has this id in the run too. */
  readonly realId?: number;
  /** Whether the pasted output had no ID for the store, so that `realId` was made up. A runbook then prints a placeholder. */
  readonly isIdAssumed?: boolean;
}

/** These fields describe a Region at the start of the run. Replicas are identified by their store IDs. */
export interface RegionSpec {
  /** The stores that hold the Region's voters. */
  readonly voters: readonly StoreId[];
  /** The stores that hold the Region's learners. */
  readonly learners?: readonly StoreId[];
  /** Replicas that PD believes to be behind, until the leader reports. */
  readonly pending?: readonly StoreId[];
  /** The stores whose voters of this Region do not respond, although the stores are up. They recover in a run, but not in a topology comparison. */
  readonly down?: readonly StoreId[];
  /**
   * The stores of the outgoing voters during a joint consensus change. A run starts with the change finished; a topology comparison requires both
   * majorities.
   */
  readonly outgoing?: readonly StoreId[];
  /** The store of the voter that campaigns immediately; with 0, all voters wait for their election timeouts. */
  readonly leader: StoreId;
  /** The Region's size in MiB. This data counts in heartbeats and snapshots, but cannot be read. */
  readonly mib: number;
  /** The Region's number of keys, as reported to PD. */
  readonly keys: number;
  /** The Region's id in the real cluster from which the document was imported. It has this id in the run too. */
  readonly realId?: number;
  /** How many real Regions this Region represents, from `realId` on in key order. Default: one. */
  readonly standsFor?: number;
}

export interface ChangefeedSpec extends DisasterRecoverySpec {
  /** The changefeed's name in actions and reports. */
  readonly id: string;
  /** When the changefeed is created; 0: at the start. */
  readonly atUs: number;
  /** The first user key of the changefeed's range; `""`: the beginning of the key space. */
  readonly startKey: string;
  /** The user key before which the changefeed's range ends; `""`: the end of the key space. */
  readonly endKey: string;
  /**
   * The number of spans that the changefeed's range is split into. Each is replicated by one capture at a time. A real TiKV-CDC makes only
   * one.
   */
  readonly spans: number;
  /**
   * Counts `atUs` from a point in the workload, so that a scenario means the same at any size. `first-puts`: when every thread of every
   * `counter` workload has its first round of puts acknowledged, and begins to wait `pauseBetweenUs`. `workload`: when every workload has
   * finished. Default: from the start of the run.
   */
  readonly after?: 'first-puts' | 'workload';
  /**
   * Filter rules that select among the tables of the changefeed's range by name, such as `bank.*` and `!bank.audit` (TiCDC:
   * `filter.rules`). Default: all.
   */
  readonly filter?: readonly string[];
  /** The URI of the changefeed's sink (docs/protocols/sinks.md). Default: the downstream cluster. */
  readonly sink?: string;
  /** A time on PD's clock. Once everything up to it has arrived, the changefeed is finished. Default: it runs indefinitely. */
  readonly targetTs?: number;
  /**
   * Whether the changefeed replicates in both directions. The downstream cluster then runs a changefeed `ID-back` of the same tables, and
   * neither replicates what the other wrote (TiCDC: `bdr-mode`).
   */
  readonly bdrMode?: boolean;
  /**
   * Further user keys at which the changefeed's spans are divided. Each span writes its part of a transaction by itself, as each table does
   * in TiCDC.
   */
  readonly splitKeys?: readonly string[];
}

export type { WorkloadSpec };

export type ScenarioCommand = { readonly at: number } & Action;

export interface RegionChurnSpec {
  /** What is repeated: a split, a merge or a leader transfer. The Region is chosen at random. */
  readonly do: 'split' | 'merge' | 'transfer';
  /** When the repetitions begin. */
  readonly startAtUs: number;
  /** The time between two repetitions. */
  readonly everyUs: number;
  /** The maximum number of repetitions. */
  readonly count: number;
}

/** A caption is shown either at a fixed time or when a given trace event occurs. */
export interface CaptionSpec {
  /** The caption's name. */
  readonly id: string;
  /** The text that is shown. */
  readonly caption: string;
  /** When the caption is shown. Give either `at`, or `kind` with the fields that narrow it. */
  readonly on:
    | {
        /** The time at which the caption is shown. */
        readonly at: number;
      }
    | {
        /** The kind of event at which the caption is shown. */
        readonly kind: TraceKind;
        /** Which of the matching events the caption waits for; 1 is the first. */
        readonly nth: number;
        /** Only events of this Region match. */
        readonly region?: RegionId;
        /** Only events of this process match, such as `store-1`. */
        readonly process?: string;
        /** Only a change to this Raft role matches. With `raft.role-changed`, `nth` then counts elections. */
        readonly role?: 'leader';
      };
  /**
   * What the caption points at in a lesson, such as `store:2` or `region:3`. The phrase between `**` and `**` in the caption is then
   * highlighted too.
   */
  readonly points?: string;
  /** The picture that a lesson shows with this caption, and until a later caption chooses another. Default: the scenario's own view. */
  readonly picture?: CaptionPicture;
  /** A time range that a lesson plays so slowly that messages can be seen to travel. */
  readonly slowMotion?: SlowMotion;
  /** The label of a lesson's button, which advances to the next caption. */
  readonly button?: string;
  /** An action that the page offers as a button, written as text, such as `kill process=store-1`. */
  readonly tryNext?: string;
}
