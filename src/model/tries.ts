import type { Action } from './command.ts';
import type { ProcessId, StoreId } from './ids.ts';
import type { SimTime } from './time.ts';
import type { WaitStatement } from './words/causes.ts';
import type { CancelStatement } from './words/operators.ts';
import type { RefusalStatement } from './words/refusals.ts';

/** Several continuations of one run from the same moment, the fork. Each adds some commands, and is called a try. */

type TimedActions = readonly (Action & { readonly at: SimTime })[];

/** The most tries beside doing nothing. More curves cannot be told apart. */
export const TRIES_MAX = 12;

/** What a try costs beyond its figures, compared with doing nothing. */
export type Price =
  | { readonly is: 'violated'; readonly checks: readonly string[] }
  | { readonly is: 'lost'; readonly count: number }
  /** The process is down or paused at the end. */
  | { readonly is: 'down'; readonly process: ProcessId }
  /** The changefeed is paused, has failed or is gone at the end. */
  | { readonly is: 'stopped'; readonly changefeed: string }
  | { readonly is: 'deleted'; readonly store: StoreId }
  | { readonly is: 'less-load'; readonly times: number };

/** How one try went, from the fork on. */
export interface TryResult {
  /** The try's place in the request, where doing nothing is 0. */
  readonly index: number;
  /** The time from the fork until all is usual again and stays so; null if that is not reached. */
  readonly recoveredAfterMs: number | null;
  /** The time from the fork until no Region is short of a replica: 0 if none is short from then on, and null if that is not reached. */
  readonly wholeAfterMs: number | null;
  /** The worst lag of the changefeeds and views that are judged; null without one. */
  readonly worstLagMs: number | null;
  readonly withoutServiceMs: number;
  readonly failedWrites: number;
  /** True if the try gains nothing over doing nothing, and does worse in some figure. */
  readonly isWorse: boolean;
  readonly prices: readonly Price[];
  /** Why one of its commands was refused or has failed; null if none was. */
  readonly notCarriedOut: RefusalStatement | CancelStatement | null;
  /** The fingerprint of its run at the end. */
  readonly fingerprint: string;
  /** The lag, or the slowest write, at each of the report's `timesMs`; null where there is none. */
  readonly curveMs: readonly (number | null)[];
}

export interface TriesReport {
  readonly atMs: number;
  readonly untilMs: number;
  /** What the curves show: whichever suffers. */
  readonly plotted: 'lag' | 'latency';
  readonly timesMs: readonly number[];
  /** The tries that have finished, best first. */
  readonly tries: readonly TryResult[];
  /** How many of the first tries share the first place; 0 if none recovers. */
  readonly best: number;
  /** The index of the best try that gains nothing over waiting but an earlier repair; null if there is none, or waiting is not enough. */
  readonly repairsSooner: number | null;
  /** True if none recovers, but the first has a gain over doing nothing, and no loss. */
  readonly helpsInPart: boolean;
  /** What an operator could do about the waits at the fork, whether or not it was tried. */
  readonly remedies: readonly TimedActions[];
  /** What still waits for somebody at the end: after the try that helps in part, or else after any without a price. */
  readonly lasting: readonly WaitStatement[];
}

/** The part of the work that is done, from 0 to 1, with the ranking so far; null until doing nothing has finished. */
export interface TriesProgress {
  readonly done: number;
  readonly report: TriesReport | null;
}

/** What `raftide tries --json` prints. */
export interface TriesComparison extends Pick<TriesReport, 'atMs' | 'untilMs' | 'best'> {
  /** Which try is best and what it costs. */
  readonly verdict: string;
  /** Best first. Doing nothing is always among them. */
  readonly tries: readonly ComparedTry[];
}

export interface ComparedTry extends Omit<TryResult, 'index' | 'curveMs' | 'notCarriedOut'> {
  readonly name: string;
  /** The commands that the try adds; none for doing nothing. */
  readonly commands: TimedActions;
  /** What an operator would type on a real cluster; null if that is not known. */
  readonly realCommand: string | null;
  /** Why one of its commands was refused or has failed; null if none was. */
  readonly notCarriedOut: string | null;
  /** The link that opens its run, beside the other tries; null if that is too large for a link. */
  readonly link: string | null;
}
