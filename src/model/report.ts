import type { Outcome } from './outcome.ts';
import type { Quantiles } from './quantiles.ts';
import type { ReaderReport } from './reads.ts';
import type { ClaimingWay } from './recovery.ts';
import type { RehearsalProgress, RehearsalSpec } from './rehearsal.ts';
import type { Ts } from './ts.ts';
import type { StreamReport } from './streaming/rows.ts';
import type { TimersReport } from './timers.ts';
import type { TransactionsReport } from './txn.ts';
import type { Caveat, WhyNotJudged } from './verdict.ts';

/** What `run --json` prints. A figure that a run has no data for is null, never 0. */
export interface Report {
  /** Rises when a field goes or changes its meaning; new fields come without that. */
  readonly v: 1;
  readonly scenario: string;
  readonly seed: number;
  /** No duration below can be converted to other timers. */
  readonly timers: TimersReport;
  readonly simMs: number;
  readonly events: number;
  /** Set by the caller, who has a clock; null from the engine. */
  readonly wallMs: number | null;
  readonly fingerprint: string;
  /** No promise was broken. `damage` and `notJudged` do not change it. */
  readonly ok: boolean;
  /** How the run went: safety, service and delivery. Its `result` also counts what did not happen. */
  readonly outcome: Outcome;
  /** Damage that the user chose. */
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
    /** Gets, the reads of transactions from their start ts on, and those of readers with the wait for it. */
    readonly read: Quantiles | null;
    /** Of upstream writes, from their arrival at the storage layer to their proposal: guard, timestamps, encoding, waiting. */
    readonly prePropose: Quantiles | null;
    readonly cdc: Quantiles | null;
    readonly resolvedTsLag: Quantiles | null;
    readonly checkpointLag: Quantiles | null;
  };
  /** How long requests waited that were given up, or still wait: no latency above has them. */
  readonly unanswered: Quantiles | null;
  /** Each one's lag at the end; the lags above are of whichever was furthest behind. */
  readonly changefeeds: readonly { readonly id: string; readonly checkpointLagMs: number | null }[];
  /** Acknowledged operations of clients per second, from the first that began, or the end of YCSB's load, to the last that ended. */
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
    /** As in `Delivery`. */
    readonly wrongTables?: readonly string[];
    readonly equal: boolean;
  } | null;
  readonly traffic: {
    readonly intraAzBytes: number;
    readonly crossAzBytes: number;
    readonly byKind: Readonly<Record<string, number>>;
    /** Bytes of every kind, for each ordered pair of zones that had any. */
    readonly byLink: readonly { readonly from: string; readonly to: string; readonly bytes: number }[];
  };
  /** How the logs of upstream Regions travelled between zones; in every mode, so that two can be compared. */
  readonly replication: ReplicationReport;
  /** What happened to Regions and leadership while writes were in flight. */
  readonly operations: {
    readonly splits: number;
    readonly merges: number;
    readonly transfers: number;
    readonly whileWriting: number;
  };
  /** What a disaster cost; null without one. */
  readonly recovery: RecoveryReport | null;
  /** How far the rehearsal of a plan has come; null in any other run. `realS`: until its last step, on the real cluster's clock. */
  readonly rehearsal:
    | (Omit<RehearsalProgress, 'lastAt'> & { readonly realS: number; readonly plan: RehearsalSpec })
    | null;
  /** One for each streaming cluster; null without any. */
  readonly streaming: readonly StreamReport[] | null;
  /** One for each `reads` workload; null without any. */
  readonly reads: readonly ReaderReport[] | null;
  /** Null without any. */
  readonly transactions: TransactionsReport | null;
  readonly drained: boolean;
  readonly incidents: readonly { readonly atMs: number; readonly words: string }[];
  /** What broke no promise and is yet not well, such as a Region without a working leader. Also each `damage` and `notJudged`. */
  readonly warnings: readonly string[];
}

export interface CaveatReport extends Pick<Caveat, 'check' | 'size' | 'unit' | 'keys'> {
  readonly words: string;
}

export interface NotJudgedReport extends CaveatReport {
  readonly why: WhyNotJudged;
}

export interface DamageReport extends CaveatReport {
  /** The command that did it, as for `--do`; null where the scenario's settings did. */
  readonly cause: string | null;
}

export interface RecoveryReport {
  /** Null: nothing was done about it. */
  readonly way: ClaimingWay | 'restore' | null;
  /** Of a switchover: when writes were told to stop. */
  readonly disasterAtMs: number;
  /** The downstream cluster is what upstream was then. A restored backup claims no such moment. */
  readonly claimedTs: Ts | null;
  /** How much of the newest data is missing; without a recovery since the oldest transaction that is not wholly there. */
  readonly rpoMs: number;
  /** From the disaster until a client's transaction commits downstream, or a restore ends; null until then. */
  readonly rtoMs: number | null;
  /** Together they last `rtoMs`. `wait`: no tool is at work. `prepare`: one finds out what it can do. */
  readonly phases: readonly { readonly name: string; readonly ms: number }[];
  /** Transactions that clients were told are committed, and of which nothing is there, or only a part. */
  readonly lostTxns: number;
  readonly tornTxns: number;
  /** After a recovery: the two are equal as of `claimedTs`. */
  readonly equal: boolean | null;
}

export interface ReplicationReport {
  readonly mode: string;
  /** Entries that leaders took in. */
  readonly entries: number;
  /** How often an entry crossed zones, and the bytes of entries that did. */
  readonly copiesAcrossAz: number;
  readonly payloadAcrossAzBytes: number;
  /** Bytes that did not cross zones because an agent there passed them on. */
  readonly savedBytes: number;
  /** Entries that agents passed on. */
  readonly relayed: number;
  /** Appends that a leader sent to another zone itself although the mode has agents, by reason. */
  readonly fallbacks: Readonly<Record<string, number>>;
  /**
   * What agents did besides passing on at once what they got: `disk-read`, `late-read` (done when its leader was deposed),
   * `snapshot` and `snapshot-refused`.
   */
  readonly agents: Readonly<Record<string, number>>;
  /** Messages within stores that told peers of zones, where each peer keeps that itself. */
  readonly zoneNews: number;
  /** Zones of stores that are known in all places together, each in each place. */
  readonly zonesKept: number;
  /** From a leader's append until an entry is on the disk of a replica in another zone. */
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
  readonly first: { readonly atMs: number; readonly words: string } | null;
}

/** The caveats of a report, one line each. */
export function caveatLines({ damage, notJudged }: Pick<Report, 'damage' | 'notJudged'>): string[] {
  return [
    ...damage.map(({ cause, words }) => `damage${cause === null ? '' : ` from "${cause}"`}: ${words}`),
    ...notJudged.map(({ words }) => `not judged: ${words}`),
  ];
}
