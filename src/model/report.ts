import type { Outcome } from './outcome.ts';
import type { Quantiles } from './quantiles.ts';
import type { ReaderReport } from './reads.ts';
import type { PointInTimeMethod } from './recovery.ts';
import type { RehearsalProgress, RehearsalSpec } from './rehearsal.ts';
import type { Ts } from './ts.ts';
import type { StreamReport } from './streaming/rows.ts';
import type { TimersReport } from './timers.ts';
import type { TransactionsReport } from './txn.ts';
import type { Caveat, WhyNotJudged } from './verdict.ts';

/** What `run --json` prints. A figure that a run has no data for is null, never 0. */
export interface Report {
  /** The report's format version. It rises when a field is removed or changes its meaning, but not when one is added. */
  readonly v: 1;
  readonly scenario: string;
  readonly seed: number;
  /** Whether the run used production or fast timers. The report's durations hold only for those timers. */
  readonly timers: TimersReport;
  readonly simMs: number;
  readonly events: number;
  /** The real time that the run took. The caller sets it; the engine has no clock, and gives null. */
  readonly wallMs: number | null;
  readonly fingerprint: string;
  /** False whenever `raftide run` exits with 1: a check was violated, no check judged the run, or the memory budget stopped it. */
  readonly ok: boolean;
  /**
   * How the run went: safety, service and delivery. Its `result` also reflects requests that were not served and changes that were not
   * delivered.
   */
  readonly outcome: Outcome;
  /** Data that is wrong or lost because of an action or setting that the user chose. */
  readonly damage: readonly DamageReport[];
  readonly notJudged: readonly NotJudgedReport[];
  /** Why the run stopped before its end: it reached its memory budget, or `stopOnViolation` is set. Null otherwise. */
  readonly stoppedBy: 'memory' | 'violation' | null;
  readonly checks: readonly CheckReport[];
  readonly workload: {
    readonly issued: number;
    readonly acked: number;
    readonly failed: number;
    readonly unknown: number;
  };
  readonly latency: {
    readonly write: Quantiles | null;
    /** Read latency: of gets, of transactions' reads from their start ts on, and of `reads` workloads including the wait for a timestamp. */
    readonly read: Quantiles | null;
    /** The time of upstream writes from arrival at the storage layer to proposal: key guard, timestamps, encoding and waiting. */
    readonly prePropose: Quantiles | null;
    readonly cdc: Quantiles | null;
    readonly resolvedTsLag: Quantiles | null;
    readonly checkpointLag: Quantiles | null;
  };
  /** The waiting times of requests that were given up or are still pending. `latency` does not include them. */
  readonly unanswered: Quantiles | null;
  /** Each changefeed's lag at the end. The lags in `latency` are those of whichever changefeed was furthest behind. */
  readonly changefeeds: readonly { readonly id: string; readonly checkpointLagMs: number | null }[];
  /** Acknowledged client operations per second, from the first operation's start, or the end of YCSB's load phase, to the last one's end. */
  readonly throughput: {
    readonly seconds: number;
    readonly opsPerS: number;
    readonly readsPerS: number;
    readonly writesPerS: number;
  } | null;
  readonly downstream: {
    readonly compared: number;
    readonly missing: number;
    readonly extra: number;
    readonly stale: number;
    /** The tables that differ from upstream's because a schema change was missed, as in `Delivery`. */
    readonly wrongTables?: readonly string[];
    readonly equal: boolean;
  } | null;
  readonly traffic: {
    readonly intraAzBytes: number;
    readonly crossAzBytes: number;
    readonly byKind: Readonly<Record<string, number>>;
    /** The bytes of all traffic, for each ordered pair of zones that had any. */
    readonly byLink: readonly { readonly from: string; readonly to: string; readonly bytes: number }[];
  };
  /** The cross-zone Raft traffic of upstream Regions. Reported in every replication mode, so that modes can be compared. */
  readonly replication: ReplicationReport;
  /** The numbers of splits, merges and leader transfers. `whileWriting` counts those of them that happened while a write was in flight. */
  readonly operations: {
    readonly splits: number;
    readonly merges: number;
    readonly transfers: number;
    readonly whileWriting: number;
  };
  /** What a disaster cost; null without one. */
  readonly recovery: RecoveryReport | null;
  /**
   * The progress of the change to a real cluster that the run rehearses; null in any other run. `realS` is the time until its last step, on
   * the real cluster's clock.
   */
  readonly rehearsal:
    | (Omit<RehearsalProgress, 'lastAt'> & { readonly realS: number; readonly plan: RehearsalSpec })
    | null;
  /** One report for each streaming cluster; null without any. */
  readonly streaming: readonly StreamReport[] | null;
  /** One report for each `reads` workload; null without any. */
  readonly reads: readonly ReaderReport[] | null;
  /** Statistics of the run's transactions; null without any. */
  readonly transactions: TransactionsReport | null;
  readonly drained: boolean;
  readonly incidents: readonly { readonly atMs: number; readonly words: string }[];
  /** Problems that violate no guarantee, such as a Region without a working leader. Each `damage` and `notJudged` entry is listed too. */
  readonly warnings: readonly string[];
}

export interface CaveatReport extends Pick<Caveat, 'check' | 'size' | 'unit' | 'keys'> {
  readonly words: string;
}

export interface NotJudgedReport extends CaveatReport {
  readonly why: WhyNotJudged;
}

export interface DamageReport extends CaveatReport {
  /** The command that caused the damage, written as for `--do`; null if the scenario's settings caused it. */
  readonly cause: string | null;
}

export interface RecoveryReport {
  /** The recovery method; null if no recovery was attempted. */
  readonly way: PointInTimeMethod | 'restore' | null;
  /** When the disaster happened; for a switchover, when writes were told to stop. */
  readonly disasterAtMs: number;
  /** The upstream timestamp whose state the downstream cluster claims to have. A restored backup makes no such claim. */
  readonly claimedTs: Ts | null;
  /**
   * The RPO: how much of the newest data is missing. Without a recovery, it counts from the oldest transaction that is not complete
   * downstream.
   */
  readonly rpoMs: number;
  /** The RTO: the time from the disaster until a client's transaction commits downstream, or a restore ends; null until then. */
  readonly rtoMs: number | null;
  /** The phases of the recovery, which add up to `rtoMs`. In `wait` no tool is running, and in `prepare` a tool finds out what it can do. */
  readonly phases: readonly { readonly name: string; readonly ms: number }[];
  /** Acknowledged transactions that the downstream cluster lacks entirely (lost) or in part (torn); while a tool works, that it will lack. */
  readonly lostTxns: number;
  readonly tornTxns: number;
  /** True if no check found the downstream cluster to differ from upstream as of `claimedTs`; null until a recovery has ended. */
  readonly equal: boolean | null;
}

/** True if a recovery from a disaster has begun and no tool has given up on it or died. */
export function hasRecoveryUnderWayOrDone({ way, equal, rtoMs, phases }: RecoveryReport): boolean {
  return (
    way !== null &&
    (way === 'switchover' || equal !== null || rtoMs !== null || phases.at(-1)?.name !== 'wait')
  );
}

export interface ReplicationReport {
  readonly mode: string;
  /** The number of entries that leaders appended. */
  readonly entries: number;
  /** How often an entry crossed zones, and the bytes of entries that did. */
  readonly copiesAcrossAz: number;
  readonly payloadAcrossAzBytes: number;
  /** The bytes that did not cross zones because a relay agent in the destination zone forwarded them. */
  readonly savedBytes: number;
  /** The number of entries that relay agents forwarded. */
  readonly relayed: number;
  /** The appends that a leader sent directly to another zone although the mode has relay agents, by reason. */
  readonly fallbacks: Readonly<Record<string, number>>;
  /**
   * Counts of what relay agents did besides forwarding entries at once: `disk-read`, `late-read` (finished after the leader was deposed),
   * `snapshot` and `snapshot-refused`.
   */
  readonly agents: Readonly<Record<string, number>>;
  /**
   * The number of messages inside stores that told Raft peers which zone each store is in. Such messages are needed only if each peer keeps
   * its own table of zones.
   */
  readonly zoneNews: number;
  /** The number of store-to-zone entries that are kept, summed over all stores' or peers' tables of zones. */
  readonly zonesKept: number;
  /** The time from a leader's append until a replica in another zone has the entry on disk. */
  readonly targetLag: Quantiles | null;
  /** Raft traffic of each ordered pair of zones. `restBytes`: headers of appends, votes and so on. */
  readonly links: readonly {
    readonly from: string;
    readonly to: string;
    readonly payloadBytes: number;
    readonly ackBytes: number;
    readonly heartbeatBytes: number;
    readonly snapshotBytes: number;
    readonly restBytes: number;
  }[];
  /** What a provider bills for all traffic between zones of this run, not only Raft's. */
  readonly costUsd: number;
}

export interface CheckReport {
  readonly id: string;
  readonly evaluations: number;
  readonly violations: number;
  readonly first: {
    readonly atMs: number;
    readonly words: string;
    /** The earlier commands that gave up a guarantee, written as for `--do`. Absent when there are none. */
    readonly possibleCauses?: readonly string[];
  } | null;
}

/** Formats a report's damage, and what the checks could not judge, as one line each. */
export function caveatLines({ damage, notJudged }: Pick<Report, 'damage' | 'notJudged'>): string[] {
  return [
    ...damage.map(({ cause, words }) => `damage${cause === null ? '' : ` from "${cause}"`}: ${words}`),
    ...notJudged.map(({ words }) => `not checked: ${words}`),
  ];
}

/** Formats the line that names a command which came before a violation, and may have caused it. */
export function possibleCauseLine(command: string): string {
  return `possible cause: "${command}", which can violate an invariant`;
}
