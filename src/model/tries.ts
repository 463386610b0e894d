import type { Action } from './command.ts';
import type { ProcessId, StoreId, ZoneId } from './ids.ts';
import type { Effect } from './outcome.ts';
import type { SimTime } from './time.ts';
import type { RootCauseStatement, WaitStatement } from './words/causes.ts';
import type { FaultStatement } from './words/faults.ts';
import type { CancelStatement } from './words/operators.ts';
import type { PdIdleReason } from './words/pd-idle.ts';
import type { RefusalStatement } from './words/refusals.ts';

/** Several continuations of one run from the same moment, the fork. Each adds some commands, and is called a try. */

type TimedActions = readonly (Action & { readonly at: SimTime })[];

/** The most tries beside doing nothing. More curves cannot be told apart. */
export const TRIES_MAX = 12;

/** Stands for the cluster's writes and reads, where changefeeds and views are named by their ids. No id is empty. */
export const WHOLE_CLUSTER = '';

/** The figures in which a run can stay worse than its reference although nothing is held up. */
export const REMAINING_FIGURES = ['latency', 'readLatency', 'crossZoneBytes', 'readBytes'] as const;
/** A difference from the reference: `a` is the reference's figure, and `b` the try's. */
export type RemainingEffect = Effect & { readonly figure: (typeof REMAINING_FIGURES)[number] };

/** What a real cluster pays for a higher limit, and the model does not: the load of scans or of snapshots, or memory. */
export type UnmodelledCost = 'scans' | 'snapshots' | 'memory';

/** What a try costs beyond its figures, compared with doing nothing. */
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
  | { readonly is: 'less-load'; readonly times: number }
  | { readonly is: 'evicted'; readonly store: StoreId }
  | { readonly is: 'drained'; readonly process: ProcessId }
  | { readonly is: 'leader-rule'; readonly zone: ZoneId; readonly where: 'in' | 'out' }
  /** The store or capture is a further machine. */
  | { readonly is: 'added'; readonly process: ProcessId }
  | {
      readonly is: 'setting';
      readonly name: string;
      readonly value: string;
      readonly unmodelled: UnmodelledCost | null;
    };

/** What an operator would do on a real cluster, as lines for a terminal. A line that begins with `#` is a note. */
export interface Runbook {
  /** The commands in order, with the waits between them. */
  readonly steps: readonly string[];
  /** How to see that they have worked. */
  readonly check: readonly string[];
  /** How to take them back. */
  readonly undo: readonly string[];
}

/** How far a search for remedies goes: to those that concern a suspect and their pairs, or to all that an operator could do. */
export type SearchScope = 'likely' | 'all';

/** What has become of the candidates of a search that are not among its tries. */
export interface SearchCounts {
  /** Those that help too, but less. */
  readonly weaker: number;
  readonly inVain: number;
  readonly untried: number;
}

/** How one try went, from the fork on. */
export interface TryResult {
  /** The try's place in the request, where doing nothing is 0. The remedies that a search has found follow. */
  readonly index: number;
  /** The commands that the try adds; none for doing nothing. */
  readonly commands: TimedActions;
  /** Why it cannot win: it may lose data, the real system has no such command, or it has not beaten waiting in repeats. */
  readonly barred: 'last-resort' | 'no-command' | 'luck' | null;
  /** The time from the fork until all is usual again and stays so; null if that is not reached. */
  readonly recoveredAfterMs: number | null;
  /** The time from the fork until no Region is short of a replica: 0 if none is short from then on, and null if that is not reached. */
  readonly wholeAfterMs: number | null;
  /** The worst lag of the changefeeds and views that are judged; null without one. */
  readonly worstLagMs: number | null;
  readonly withoutServiceMs: number;
  readonly failedWrites: number;
  /** How it stays worse than the reference after its recovery. */
  readonly remaining: readonly RemainingEffect[];
  /** The checks that its run violates, from time 0 on. */
  readonly violated: readonly string[];
  /** When the memory budget stopped its run; null if it did not. Its figures end there. */
  readonly stoppedAtMs: number | null;
  /** True if the try gains nothing over doing nothing, and does worse in some figure. */
  readonly isWorse: boolean;
  readonly prices: readonly Price[];
  /** True if one of its commands was refused. Such a try has no command for a real cluster. */
  readonly isRefused: boolean;
  /** Why one of its commands was refused or has failed; null if none was. */
  readonly notCarriedOut: RefusalStatement | CancelStatement | PdIdleReason | null;
  /** The fingerprint of its run at the end. */
  readonly fingerprint: string;
  /** What the report plots, in ms or in Regions, at each of its `timesMs`; null where there is none. */
  readonly curve: readonly (number | null)[];
}

/** How the run goes from its incident on, if nothing is done. Times are those of the run, and null for what does not happen. */
export interface IncidentHistory {
  /** When the first fault strikes. */
  readonly fromMs: number;
  /** One is affected if it is down at the fork, or if a fault of its own or of its link makes something wait. */
  readonly servers: readonly {
    readonly id: ProcessId;
    readonly zone: ZoneId;
    readonly isAffected: boolean;
  }[];
  /** The first wait of each kind, with the time at which it was noticed. */
  readonly causes: readonly { readonly atMs: number; readonly says: WaitStatement }[];
  readonly servedAgainMs: number | null;
  /** Equals `fromMs` if nothing is ever unusual. */
  readonly usualAgainMs: number | null;
  readonly wholeAgainMs: number | null;
  readonly withoutServiceMs: number;
  readonly failedWrites: number;
  /** The moments of the curves. */
  readonly timesMs: readonly number[];
  readonly writes: WorstAndCurve;
  readonly lags: readonly (WorstAndCurve & { readonly id: string })[];
}

interface WorstAndCurve {
  readonly worstMs: number | null;
  readonly curve: readonly (number | null)[];
}

export interface TriesReport {
  readonly history: IncidentHistory;
  readonly atMs: number;
  readonly untilMs: number;
  /** What the curves show, and what ranks the tries. It is the `repair` of lost replicas if no try ends the other trouble sooner than waiting. */
  readonly plotted: 'lag' | 'latency' | 'repair';
  readonly timesMs: readonly number[];
  /** The tries that have finished, best first. */
  readonly tries: readonly TryResult[];
  /** How many of the first tries share the first place; 0 if none recovers. */
  readonly best: number;
  /** The changefeeds and views, or `WHOLE_CLUSTER`, that are in trouble in the reference too. What is usual for them is not known. */
  readonly illWithoutIncident: readonly string[];
  /** Those of them that are not judged. The others count as usual once nothing holds them up. */
  readonly leftOut: readonly string[];
  /** True if none recovers, but the first has a gain over doing nothing, and no loss. */
  readonly helpsInPart: boolean;
  /** Null if no remedies were searched for. */
  readonly search: SearchCounts | null;
  /** The waits that explain the trouble; none if nothing is amiss, or no cause is known. */
  readonly causes: readonly WaitStatement[];
  /** What is broken at the end if nothing is done. */
  readonly broken: readonly (FaultStatement | RootCauseStatement)[];
  /** Why PD neither repairs short Regions nor empties a deleted store if nothing is done; null if it is not stuck. */
  readonly repairObstacle: PdIdleReason | null;
  readonly cdcSystem: 'TiCDC' | 'TiKV-CDC';
  /** What is still stuck at the end: after the try that helps in part, or else after any that stops nothing. */
  readonly lasting: readonly WaitStatement[];
}

/** The part of the work that is done, from 0 to 1, with the ranking so far; null until doing nothing has finished. */
export interface TriesProgress {
  readonly done: number;
  readonly report: TriesReport | null;
}

/** What `raftide tries --json` prints. */
export interface TriesComparison extends Pick<
  TriesReport,
  'atMs' | 'untilMs' | 'best' | 'illWithoutIncident' | 'search'
> {
  /** False if a check is violated in any try, also in doing nothing, or if the memory budget has stopped one. */
  readonly ok: boolean;
  /** What the reference leaves out. */
  readonly incident: { readonly commands: TimedActions; readonly rulesOff: readonly string[] };
  /** Why the run is in trouble, or that no cause is known; '' if nothing is amiss. */
  readonly cause: string;
  /** Which try is best and what it costs. */
  readonly verdict: string;
  /** Best first. Doing nothing is always among them. */
  readonly tries: readonly ComparedTry[];
}

export interface ComparedTry extends Omit<TryResult, 'index' | 'curve' | 'isRefused' | 'notCarriedOut'> {
  readonly name: string;
  /** The lines of its runbook's steps; null if Raftide knows no real command for the try, or a command was refused. */
  readonly realCommand: string | null;
  /** The lines that show whether it has worked, and those that take it back. */
  readonly realCheck: string | null;
  readonly realUndo: string | null;
  /** Why one of its commands was refused or has failed; null if none was. */
  readonly notCarriedOut: string | null;
  /** The link that opens its run, beside the other tries; null if that is too large for a link. */
  readonly link: string | null;
}
