import type { Action } from './command.ts';
import type { ProcessId, StoreId, ZoneId } from './ids.ts';
import type { Effect } from './outcome.ts';
import type { SimTime } from './time.ts';
import type { RootCauseStatement, WaitStatement } from './words/causes.ts';
import type { FaultStatement } from './words/faults.ts';
import type { CancelStatement } from './words/operators.ts';
import type { PdIdleReason } from './words/pd-idle.ts';
import type { RefusalStatement } from './words/refusals.ts';

/** The commands of a try: one of several alternative remedies that are simulated from the same moment of a run, called the branch point. */

type TimedActions = readonly (Action & { readonly at: SimTime })[];

/** The most remedies that can be compared, besides doing nothing. A chart with more curves would be unreadable. */
export const TRIES_MAX = 12;

/** The id for the cluster's own writes and reads in lists of changefeed and view ids. It cannot collide, since no real id is empty. */
export const WHOLE_CLUSTER = '';

/** The figures in which a recovered run can stay worse than the run without the incident. */
export const REMAINING_FIGURES = ['latency', 'readLatency', 'crossZoneBytes', 'readBytes'] as const;
/** A figure that stays worse after a recovery: `a` is its value without the incident, and `b` its value after the remedy. */
export type RemainingEffect = Effect & { readonly figure: (typeof REMAINING_FIGURES)[number] };

/**
 * A cost of changing a setting that the simulation does not show: the load of scans or snapshots, memory, or the replicas that PD would move
 * away from any store that later takes long to restart.
 */
export type UnmodelledCost = 'scans' | 'snapshots' | 'memory' | 'needless-repairs';

/** A side effect of a remedy that doing nothing does not have, such as lost data or a server that stays down. */
export type Price =
  | { readonly is: 'violated'; readonly checks: readonly string[] }
  | { readonly is: 'lost'; readonly count: number }
  /** The process is down or paused at the end. */
  | { readonly is: 'down'; readonly process: ProcessId }
  /** The changefeed is paused, has failed or is gone at the end. */
  | { readonly is: 'stopped'; readonly changefeed: string }
  | { readonly is: 'deleted'; readonly store: StoreId }
  /** An unsafe recovery has removed the store. */
  | { readonly is: 'given-up'; readonly store: StoreId }
  /** The changefeed has stopped sending some or all changes to its original downstream. `to` is its new one, if it has another. */
  | { readonly is: 'diverted'; readonly changefeed: string; readonly to: string | null }
  /** A view, a table, a table's rows or a column is gone. */
  | { readonly is: 'dropped'; readonly name: string }
  /** The load was lowered at some time, down to this factor. */
  | { readonly is: 'less-load'; readonly times: number }
  | { readonly is: 'evicted'; readonly store: StoreId }
  | { readonly is: 'drained'; readonly process: ProcessId }
  | { readonly is: 'leader-rule'; readonly zone: ZoneId; readonly where: 'in' | 'out' }
  /** The remedy added this store or capture, which takes another machine. */
  | { readonly is: 'added'; readonly process: ProcessId }
  | {
      readonly is: 'setting';
      readonly name: string;
      readonly value: string;
      readonly unmodelled: UnmodelledCost | null;
    };

/** What an operator would do on a real cluster, as lines for a terminal. A line that begins with `#` is a note. */
export interface Runbook {
  /** What to read first: any data loss, then the systems and versions that the commands are for. */
  readonly notes: readonly string[];
  /** The remedy's shell commands in order, with the conditions to wait for between them. */
  readonly steps: readonly string[];
  /** The commands that show whether the remedy has worked. */
  readonly check: readonly string[];
  /** The commands that revert the remedy. */
  readonly undo: readonly string[];
}

/** How far a search for remedies goes: only the candidates for a suspected cause and their pairs, or all candidates. */
export type SearchScope = 'likely' | 'all';

/** The candidates of a search for mitigations that its table does not list. */
export interface SearchCounts {
  /** How many unlisted candidates help too, but less than the listed ones. */
  readonly weaker: number;
  /** How many combinations help, but no more than one of their steps does alone. */
  readonly redundant: number;
  readonly inVain: number;
  readonly untried: number;
  /** The commands of each candidate that `weaker` counts. */
  readonly weakerTries: readonly TimedActions[];
  /** The commands of each candidate that `redundant` counts. */
  readonly redundantTries: readonly TimedActions[];
  /** The commands of each candidate that `inVain` counts. */
  readonly inVainTries: readonly TimedActions[];
}

/** The metrics of a mitigation's run, measured from the start of the incident instead of from the mitigation. */
export type MetricsSinceIncident = Pick<
  TryResult,
  'recoveredAfterMs' | 'wholeAfterMs' | 'worstLagMs' | 'withoutServiceMs' | 'failedWrites'
>;

/** The result of one simulated remedy, measured from the moment at which the remedies start. */
export interface TryResult {
  /** The remedy's index in the request, where 0 is doing nothing. Remedies that a search found come after the requested ones. */
  readonly index: number;
  /** The commands that the remedy adds; none for doing nothing. */
  readonly commands: TimedActions;
  /**
   * Why the mitigation may not win: it gives data up for good, it sheds load, the real system has no such command, or its gain vanished in
   * repeats.
   */
  readonly barred: 'last-resort' | 'sheds-load' | 'no-command' | 'luck' | null;
  /** The time from the remedy's start until lag, latency and throughput are normal and stay so; null if that never happens. */
  readonly recoveredAfterMs: number | null;
  /**
   * The time from the mitigation's start until every Region has all its replicas and no scale-in is stuck: 0 if that is so already, and null
   * if it never happens.
   */
  readonly wholeAfterMs: number | null;
  /** The worst lag of any changefeed or view that is judged; null if there is none. */
  readonly worstLagMs: number | null;
  readonly withoutServiceMs: number;
  readonly failedWrites: number;
  /** The five metrics above for the whole incident. Tables, verdicts and incident reports show these. */
  readonly sinceIncident: MetricsSinceIncident;
  /** The measurements that stay worse after the recovery than in the run without the incident. */
  readonly remaining: readonly RemainingEffect[];
  /** The ids of the checks that the remedy's run violates, including before the remedy starts. */
  readonly violated: readonly string[];
  /** When the memory budget stopped the remedy's run, whose figures end there; null if it did not. */
  readonly stoppedAtMs: number | null;
  /** True if the remedy gains nothing over doing nothing, and does worse in some figure. */
  readonly isWorse: boolean;
  readonly prices: readonly Price[];
  /** True if one of the remedy's commands was refused. Such a remedy gets no runbook. */
  readonly isRefused: boolean;
  /** Why one of the remedy's commands was refused or failed; null if all were carried out. */
  readonly notCarriedOut: RefusalStatement | CancelStatement | PdIdleReason | null;
  /** The fingerprint of the remedy's run at its end. */
  readonly fingerprint: string;
  /** The points of this remedy's curve: the report's `plotted` measure, in ms or in Regions, at each of `timesMs`; null for a gap. */
  readonly curve: readonly (number | null)[];
}

/** Why a mitigation ranks below a slower one. */
export type OutrankReason =
  | 'stops-server'
  | 'longer-outage'
  | 'slower-repair'
  | 'slower-writes'
  | 'side-effects';

export interface TriesReport {
  /** When the incident starts, which is the origin of `sinceIncident`. It equals `atMs` if no command is part of the incident. */
  readonly incidentAtMs: number;
  readonly atMs: number;
  readonly untilMs: number;
  /** True if the run without a mitigation looks healthy at its end, but has not been so for long enough to count as recovered. */
  readonly isWaitingUnconfirmed: boolean;
  /**
   * What the curves show. If no mitigation speeds up the recovery itself, it is `repair`, the under-replicated Regions, or `scale-in`, the
   * stores that are stuck in the Offline state.
   */
  readonly plotted: 'lag' | 'latency' | 'repair' | 'scale-in';
  /** The stores whose scale-in cannot finish without a mitigation. */
  readonly stuckStores: readonly StoreId[];
  /** A mitigation that recovers sooner than the winner but ranks below it, and the reason. */
  readonly outranked: { readonly index: number; readonly why: OutrankReason } | null;
  /** The index of the best mitigation if none has recovered, but this one looks healthy when the simulation ends. */
  readonly unconfirmed: number | null;
  /** When the cause is due to end by itself, if that is known and later than `untilMs`. */
  readonly expectedEndMs: number | null;
  /** The changefeeds that cannot be resumed, because GC has removed changes that they have not replicated. */
  readonly lostToGc: readonly string[];
  readonly timesMs: readonly number[];
  /** The remedies whose simulation has finished, best first. */
  readonly tries: readonly TryResult[];
  /** How many remedies tie for first place in the ranked list `tries`; 0 if none leads to a recovery. */
  readonly best: number;
  /** The changefeeds and views, or `WHOLE_CLUSTER`, that are unhealthy even without the incident, and so have no baseline. */
  readonly illWithoutIncident: readonly string[];
  /** The ids in `illWithoutIncident` that the ranking ignores. The others count as recovered once nothing blocks them. */
  readonly leftOut: readonly string[];
  /** True if no remedy recovers, but the best one beats doing nothing in some figure and is worse in none. */
  readonly helpsInPart: boolean;
  /** Counts of the candidates that a search for remedies does not list; null if there was no search. */
  readonly search: SearchCounts | null;
  /** The waits that explain the incident; empty if the run is healthy or no cause is known. */
  readonly causes: readonly WaitStatement[];
  /** The faults and stopped servers that remain at the end: of the best mitigation's run if `helpsInPart`, or else without one. */
  readonly broken: readonly (FaultStatement | RootCauseStatement)[];
  /** Why PD cannot replace missing replicas or empty a deleted store in the run without a remedy; null if PD is not stuck. */
  readonly repairObstacle: PdIdleReason | null;
  readonly cdcSystem: 'TiCDC' | 'TiKV-CDC';
  /** The waits that are still stuck at the end of the best remedy's run if `helpsInPart`, or else after the remedies that stop nothing. */
  readonly lasting: readonly WaitStatement[];
}

/**
 * The progress of a comparison of remedies: the fraction done, and the interim report, which is null until doing nothing has been played.
 */
export interface TriesProgress {
  readonly done: number;
  readonly report: TriesReport | null;
}

/** Selects the random numbers of a remedy's run. Salt 0 keeps the original run's; any other reseeds them at the remedy or the incident. */
export interface Draw {
  readonly salt: number;
  readonly from: 'branch-point' | 'incident';
}

/** When the search abandons a candidate's run, besides when it can no longer beat doing nothing. */
export interface AbandonRule {
  /** Unless this is set, the run is abandoned if the commands have made no difference to writes or lag. */
  readonly mayActLate: boolean;
  /** If this is set, the run is abandoned once it is too late for a recovery. */
  readonly mustRecover: boolean;
}

/** One simulation that a comparison of mitigations needs. Its result does not depend on the thread that computes it. */
export interface TryRun {
  readonly key: string;
  readonly commands: TryResult['commands'];
  readonly draw: Draw;
  /** Null if the run is played to its end. */
  readonly abandon: AbandonRule | null;
}

/** The progress of a comparison, with the runs that it expects to need next, in order. Other threads may simulate them in the meantime. */
export interface TriesStep extends TriesProgress {
  readonly upcoming: readonly TryRun[];
}

/** What `raftide tries --json` prints. */
export interface TriesComparison extends Pick<
  TriesReport,
  'incidentAtMs' | 'atMs' | 'untilMs' | 'best' | 'illWithoutIncident' | 'search'
> {
  /** False if any remedy's run, or the run without one, violates a check or was stopped by the memory budget. */
  readonly ok: boolean;
  /** The commands and disabled rules that make up the incident. The baseline run omits them. */
  readonly incident: { readonly commands: TimedActions; readonly rulesOff: readonly string[] };
  /** The script's own later fixes, which are left out of every run so that doing nothing means doing nothing. */
  readonly omitted: TimedActions;
  /** A sentence on why the run is unhealthy, or that no cause is known; '' if it is healthy. */
  readonly cause: string;
  /** Sentences on which remedy is best and what it costs. */
  readonly verdict: string;
  /** The remedies, best first. Doing nothing is always among them. */
  readonly tries: readonly ComparedTry[];
}

export interface ComparedTry extends Omit<TryResult, 'index' | 'curve' | 'isRefused' | 'notCarriedOut'> {
  readonly name: string;
  /** The remedy's shell commands for a real cluster; null if Raftide knows none, or if the simulator refused one of its commands. */
  readonly realCommand: string | null;
  /** The shell commands that show whether the remedy has worked on a real cluster. `realUndo` has those that revert it. */
  readonly realCheck: string | null;
  readonly realUndo: string | null;
  /** Why one of the remedy's commands was refused or failed; null if all were carried out. */
  readonly notCarriedOut: string | null;
  /** A link that opens the remedy's run with the other remedies beside it; null if they are too large for a link. */
  readonly link: string | null;
}
