import type { RunCondition } from '../model/condition.ts';
import type { SimTime } from '../model/time.ts';
import type { ScenarioCommand, ScenarioDoc } from '../scenario/document/document.ts';
import type { LinkFingerprint } from '../scenario/link/fingerprint.ts';
import type { RunFailure } from './job.ts';
import type { HuntCoverage } from './coverage.ts';

/** The parameters of a hunt. Unless the hunt is stopped early, its result depends on nothing else. */
export interface HuntPlan {
  /** The scenario to hunt in. If null, the hunt uses random scenarios, and stories of the library about the rules in `off`. */
  readonly scenario: ScenarioDoc | null;
  /** The ids of the rules that are off in the trials, and on in the control runs. */
  readonly off: readonly string[];
  readonly goal: RunCondition;
  readonly seed: number;
  /** The hunt's budget in simulated events: the search for a failure ends once its trials have handled this many. */
  readonly budget: number;
  /** The number of the first trial. */
  readonly from: number;
  /** True to rerun the shrunk failing run with other random draws, to find from when the failure is inevitable. */
  readonly futures: boolean;
  /**
   * True to keep searching for a user-visible violation, if a protocol rule is off and the failure found so far breaks only an internal
   * invariant.
   */
  readonly harm: boolean;
}

/** A hunt's default budget in simulated events: about 60 s of CPU. */
export const DEFAULT_EVENT_BUDGET = 2_000_000;

export const DEFAULT_HUNT_PLAN: HuntPlan = {
  scenario: null,
  off: [],
  goal: { on: 'violation' },
  seed: 0,
  budget: DEFAULT_EVENT_BUDGET,
  from: 0,
  futures: false,
  harm: false,
};

/**
 * True for trial 0 of a hunt in a given scenario, which runs that scenario unchanged. Another seed, or one more fault, could spoil the
 * timing that makes it fail.
 */
export function runsGivenScenarioUnchanged(
  { scenario }: { readonly scenario: unknown },
  trial: number,
): boolean {
  return scenario !== null && trial === 0;
}

/** The summary of one trial of a hunt. */
export interface TrialSummary {
  readonly trial: number;
  /** The id of the scenario that the trial was made from. */
  readonly base: string;
  /**
   * How the trial ended. `unrelated`: it failed, but so did its control run with the rules switched back on. `not-at-rest`: it has no
   * verdict, or both it and its control run hang.
   */
  readonly outcome: 'clean' | 'failed' | 'unrelated' | 'not-at-rest';
  /** A scenario that replays the trial. */
  readonly scenario: ScenarioDoc;
  readonly finding: RunFailure | null;
}

/** A run that fails. */
export interface FailingRun {
  readonly scenario: ScenarioDoc;
  readonly finding: RunFailure;
  readonly linkFingerprint: LinkFingerprint;
  /** The checks that the run violates by its end and that a client or a target's reader can see; absent until that is known. */
  readonly noticed?: readonly string[] | undefined;
}

export interface FailingTrial extends FailingRun {
  readonly trial: number;
  readonly base: string;
  /** The result of the same commands with the safety rules switched back on; `none` if the hunt has no rule off. */
  readonly control: 'clean' | 'fails' | 'none';
}

/** The smallest failing run that shrinking has found so far. Its control run is clean. */
export interface ShrunkRun extends FailingRun {
  /** For each command of `scenario`, its index among the commands of the original failing run. The other commands were dropped. */
  readonly kept: readonly number[];
  /** The number of candidates that shrinking has run. */
  readonly tries: number;
  readonly events: number;
}

/** Whether reruns that branch off a run at some time keep or drop the commands after that time. */
export type CommandsAfterBranchPoint = 'dropped' | 'kept';

/**
 * The results of rerunning a failing run from one time on, each time with new random draws. `scenarioReseededAt` gives the scenario of
 * each rerun.
 */
export interface BranchPointResults {
  readonly at: SimTime;
  /** For each rerun with new random draws, true if it fails too. */
  readonly fails: readonly boolean[];
}

export interface BranchedRerunResults {
  /**
   * The results of rerunning the failing run with new random draws and without its later commands, for each branch time done so far, in
   * order. `kept` has the results with those commands.
   */
  readonly dropped: readonly BranchPointResults[];
  readonly kept: readonly BranchPointResults[];
  /**
   * The time from which the failure is inevitable: all reruns that branch off from then on fail, even without the later commands. `command`
   * is the one given at that time, if any. Null until the time is known, and if a rerun from the last branch time still passes.
   */
  readonly inevitable: { readonly at: SimTime; readonly command: ScenarioCommand | null } | null;
}

/** The state of the search for a run in which a broken internal invariant harms users. */
export interface UserVisibleHarmSearch {
  readonly runs: number;
  /** The run in which users notice a violation; null while none has been found. */
  readonly find: FailingTrial | null;
  readonly shrunk: ShrunkRun | null;
}

/** The state of a hunt. It is immutable: each step of the hunt makes a new one. */
export interface HuntState {
  readonly phase: 'hunting' | 'shrinking' | 'harm' | 'futures' | 'done';
  /** True if the hunt was stopped before its end. */
  readonly stopped: boolean;
  /** One summary for each trial so far, in order and without gaps. */
  readonly dots: readonly TrialSummary[];
  /** The number of the next trial, which is the `from` of a plan that continues this hunt. */
  readonly next: number;
  readonly tried: HuntCoverage;
  readonly find: FailingTrial | null;
  /** For each check, the first failure other than a hang whose control run failed too: a known flaw of the real system, or a bug of Raftide. */
  readonly unrelated: readonly FailingTrial[];
  /** The smallest failing run so far. It is set as soon as a failure has been found (`find`). */
  readonly shrunk: ShrunkRun | null;
  /**
   * The follow-up search for a user-visible violation. Null unless the plan asks for it and the failure found is one that no user would
   * notice.
   */
  readonly harm: UserVisibleHarmSearch | null;
  readonly futures: BranchedRerunResults | null;
}
