import type { Result } from '../base/result.ts';
import type { RunCondition } from '../model/condition.ts';
import type { RuleSet } from '../model/config.ts';
import type { SimTime } from '../model/time.ts';
import type { ViolationStatement } from '../model/words/violations/index.ts';
import type { ScenarioCommand, ScenarioDoc } from '../scenario/document/document.ts';
import type { LinkFingerprint } from '../scenario/link/fingerprint.ts';
import type { SearchBranchPoint, CoverageHit, CoveragePointId } from '../model/coverage-points.ts';

/** One run for `runFailureSearchJob` in `engine/hunt/`. Jobs and answers are plain data, so that they can be sent to a worker. */
export interface HuntJob {
  readonly scenario: ScenarioDoc;
  readonly goal: RunCondition;
  /** True if the nemesis (the random fault injector) adds faults to the scenario's commands. */
  readonly nemesis: boolean;
  /** True if the random fault injector must not change the scenario's load and settings. */
  readonly asGiven?: boolean;
  /** The point up to which the scenario's commands are replayed. From there on, the random fault injector adds new faults. */
  readonly branch?: SearchBranchPoint | undefined;
  /** The rare code branches (coverage points) that few trials have reached, at which the fault injector should strike. */
  readonly rare?: readonly CoveragePointId[];
  /** Makes the injected faults last longer. The run is replayed, and all but the first `percent` % of its commands are postponed by `us`. */
  readonly hold?: { readonly percent: number; readonly us: SimTime } | undefined;
  /** The ids of the checks that judge the run, besides those of `expectRecovery`. If absent, all checks that apply to the scenario judge it. */
  readonly checks?: readonly string[] | undefined;
  /**
   * If true, only the checks of user-visible guarantees run: those whose violation a client or a reader of a sink's destination could
   * notice.
   */
  readonly harmOnly?: boolean | undefined;
  /**
   * If true, the scenario is only run to its end, past any violation and without a control run, and the result lists the user-visible
   * violations in `noticed`.
   */
  readonly toEnd?: boolean;
  /** The safety rules with which a failing run is repeated as a control; null for no control run. */
  readonly control: RuleSet | null;
}

/** The pseudo check id that a hunt reports when its goal condition was met, although no guarantee was violated. */
export const GOAL_MET_CHECK_ID = 'goal';
/** True if a finding says that the cluster did not recover after its faults were healed. */
export function isHang({ check }: RunFailure): boolean {
  return check === 'not-drained' || check === 'replicas-differ';
}

/** How a run failed. */
export interface RunFailure {
  /** The id of the violated check, or `goal` or `assertion`. */
  readonly check: string;
  /** The violation's message; null if no check reported the failure. */
  readonly says: ViolationStatement | null;
  /** The description of the failure, in English. */
  readonly words: string;
  readonly at: SimTime;
  /** When the failure was detected: some checks see a violation only after it happened. */
  readonly seenAt: SimTime;
  /** For `assertion`: the innermost frames of the error's stack. */
  readonly frames?: readonly string[];
}

export type CountsByName = Readonly<Record<string, number>>;

/** Returns the kind under which a command is counted: the kind of its fault, or else its action. */
export function commandKindOf(command: ScenarioCommand): string {
  return command.do === 'fault' ? command.fault : command.do;
}

export interface TrialResult {
  /**
   * A scenario that replays the run without the random fault injector. If the run failed, the scenario has no commands after the failure,
   * and ends at most about 2 s after it.
   */
  readonly scenario: ScenarioDoc;
  readonly finding: RunFailure | null;
  /** How the control run, with the safety rules switched back on, failed; null if it was clean, or was not run. */
  readonly control: RunFailure | null;
  /** A short hash of the run's trace, to be put into the link that replays the failure. */
  readonly linkFingerprint: LinkFingerprint;
  /** The number of simulated events, summed over every run of the job. */
  readonly events: number;
  /**
   * Indexes of the scenario's commands that the engine refused as impossible. They are removed from the scenario that is reported for a
   * failure.
   */
  readonly refused: readonly number[];
  /** How often each action was carried out and each fault began. */
  readonly actions: CountsByName;
  /** How often each rare event happened, such as a merge or a snapshot. */
  readonly paths: CountsByName;
  /** The coverage points that the run reached, and where it first reached each. */
  readonly marks: readonly CoverageHit[];
  /** False if the run ended too early for a verdict, or its recovery gave up. */
  readonly isJudged: boolean;
  /**
   * For a job with `toEnd`: the violated checks that a client or a reader of a sink's destination could notice. Absent if the run was cut
   * short before any was violated.
   */
  readonly noticed?: readonly string[] | undefined;
}

/** The result of a hunt's job. An error means that the cluster cannot be built. */
export type HuntJobResult = Result<TrialResult>;

/**
 * Runs jobs, lower indexes first, and reports each answer with the index of its job, in any order. Once `onAnswer` has returned false, no
 * other job is started, and those under way may be dropped. Resolving with answers missing stops the hunt.
 */
export type HuntJobExecutor = (
  jobs: readonly HuntJob[],
  onAnswer: (answer: HuntJobResult, index: number) => boolean,
) => Promise<void>;

/** A flag that stops a hunt. An `AbortSignal` satisfies this type. */
export interface StopFlag {
  readonly aborted: boolean;
}
