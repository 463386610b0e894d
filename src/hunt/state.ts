import type { RunCondition } from '../model/condition.ts';
import type { SimTime } from '../model/time.ts';
import type { ScenarioCommand, ScenarioDoc } from '../scenario/document/document.ts';
import type { RunPrint } from '../scenario/link/run-print.ts';
import type { Finding } from './job.ts';
import type { Tried } from './tried.ts';

/** What to hunt for. The result depends on nothing else. */
export interface HuntPlan {
  /** Null: drawn scenarios, and stories of the library about the rules in `off`. */
  readonly scenario: ScenarioDoc | null;
  /** Ids of rules that are off in the trials and on in the control. */
  readonly off: readonly string[];
  readonly goal: RunCondition;
  readonly seed: number;
  /** No trial begins after the trials before it have handled so many events. */
  readonly budget: number;
  /** The number of the first trial. */
  readonly from: number;
  /** Whether to go on to the futures after shrinking. */
  readonly futures: boolean;
  /** Whether to hunt on for the harm where a rule is off, and the find breaks only an internal invariant. */
  readonly harm: boolean;
}

/** About 60 s of CPU. */
export const DEFAULT_BUDGET = 2_000_000;

export const DEFAULT_PLAN: HuntPlan = {
  scenario: null,
  off: [],
  goal: { on: 'violation' },
  seed: 0,
  budget: DEFAULT_BUDGET,
  from: 0,
  futures: false,
  harm: false,
};

/** Whether a trial is the plan's scenario as it is. Another seed, or one more fault, could spoil the race by which it fails. */
export function isUnchanged({ scenario }: { readonly scenario: unknown }, trial: number): boolean {
  return scenario !== null && trial === 0;
}

/** One trial. */
export interface Dot {
  readonly trial: number;
  /** Id of the scenario that it was made from. */
  readonly base: string;
  /** `unrelated`: it failed, and so did its control. `not-at-rest`: it has no verdict, or it hangs and so does its control. */
  readonly outcome: 'clean' | 'failed' | 'unrelated' | 'not-at-rest';
  /** Replays it. */
  readonly scenario: ScenarioDoc;
  readonly finding: Finding | null;
}

/** A run that fails. */
export interface Failing {
  readonly scenario: ScenarioDoc;
  readonly finding: Finding;
  readonly print: RunPrint;
  /** The checks that it violates by its end and that a client or a target's reader can see; absent until that is known. */
  readonly noticed?: readonly string[] | undefined;
}

export interface Find extends Failing {
  readonly trial: number;
  readonly base: string;
  /** The same commands with the rules on; `none` when the plan has no rule off. */
  readonly control: 'clean' | 'fails' | 'none';
}

/** The smallest failing run so far. Its control is clean. */
export interface Shrunk extends Failing {
  /** For each command of `scenario`, its index among the commands of the find. The others are struck out. */
  readonly kept: readonly number[];
  /** Candidates that were run. */
  readonly tries: number;
  readonly events: number;
}

/** Whether the futures of a moment have the commands that come after it. */
export type Later = 'dropped' | 'kept';

/** The futures that branch from one moment. `futureScenario` gives the document of each. */
export interface Branching {
  readonly at: SimTime;
  /** Whether each future fails. */
  readonly fails: readonly boolean[];
}

export interface Futures {
  /** Each by time, with the moments that are done. */
  readonly dropped: readonly Branching[];
  readonly kept: readonly Branching[];
  /**
   * From this moment on all futures fail, with later commands dropped. `command` is the one given just then, if any. Null until it is
   * known, and where some future escapes to the last.
   */
  readonly inevitable: { readonly at: SimTime; readonly command: ScenarioCommand | null } | null;
}

/** The hunt for what a broken invariant does to users. */
export interface Harm {
  readonly runs: number;
  /** Null while nothing has been found. */
  readonly find: Find | null;
  readonly shrunk: Shrunk | null;
}

/** Never changed: each step of the hunt makes a new one. */
export interface HuntState {
  readonly phase: 'hunting' | 'shrinking' | 'harm' | 'futures' | 'done';
  /** It was stopped before its end. */
  readonly stopped: boolean;
  /** In the order of the trials, without gaps. */
  readonly dots: readonly Dot[];
  /** The `from` of a plan that hunts on. */
  readonly next: number;
  readonly tried: Tried;
  readonly find: Find | null;
  /** The first failure of each check whose control failed too: a known hole of the real system, or a bug of Raftide. */
  readonly unrelated: readonly Find[];
  /** There as soon as `find` is. */
  readonly shrunk: Shrunk | null;
  /** Null unless the plan asks for it, and nobody would have noticed the find. */
  readonly harm: Harm | null;
  readonly futures: Futures | null;
}
