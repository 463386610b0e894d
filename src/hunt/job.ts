import type { Result } from '../base/result.ts';
import type { RunCondition } from '../model/condition.ts';
import type { RuleSet } from '../model/config.ts';
import type { SimTime } from '../model/time.ts';
import type { ViolationStatement } from '../model/words/violations/index.ts';
import type { ScenarioCommand, ScenarioDoc } from '../scenario/document/document.ts';
import type { RunPrint } from '../scenario/link/run-print.ts';
import type { Branch, Reached, SometimesId } from '../model/sometimes.ts';

/** One run for `doHuntJob` in `engine/hunt/`. Jobs and answers are plain data, so that they can be sent to a worker. */
export interface HuntJob {
  readonly scenario: ScenarioDoc;
  readonly goal: RunCondition;
  /** The nemesis adds its faults to the script. */
  readonly nemesis: boolean;
  /** The nemesis leaves the load and the settings alone. */
  readonly asGiven?: boolean;
  /** With the nemesis: it replays the script up to this moment, and goes on from there. */
  readonly branch?: Branch | undefined;
  /** Marks that few trials have reached, for the nemesis to strike at. */
  readonly rare?: readonly SometimesId[];
  /** With the nemesis: at this share of its commands, the faults that stand are held for `us` longer. */
  readonly hold?: { readonly percent: number; readonly us: SimTime } | undefined;
  /** Ids of the checks that judge; all when absent. */
  readonly checks?: readonly string[] | undefined;
  /** Of those checks, only the ones judge that a client or the reader of a target can see. */
  readonly harmOnly?: boolean | undefined;
  /** Looks for nothing: the run goes on to its end, and the answer has `noticed`. */
  readonly toEnd?: boolean;
  /** A run that fails is repeated with these rules. */
  readonly control: RuleSet | null;
}

/** The `check` of a finding that is a condition, and no violation. */
export const GOAL_MET = 'goal';
/** Whether a run was healed and did not recover. */
export function isHang({ check }: Finding): boolean {
  return check === 'not-drained' || check === 'replicas-differ';
}

/** How a run failed. */
export interface Finding {
  /** Id of a check, `goal` or `assertion`. */
  readonly check: string;
  /** The violation; null where no check reported it. */
  readonly says: ViolationStatement | null;
  /** In English. */
  readonly words: string;
  readonly at: SimTime;
  /** When it was noticed: some checks see a violation only later. */
  readonly seenAt: SimTime;
}

export type Counts = Readonly<Record<string, number>>;

/** What a command counts as: the kind of its fault, or its action. */
export function kindOf(command: ScenarioCommand): string {
  return command.do === 'fault' ? command.fault : command.do;
}

export interface Played {
  /** Replays the run without the nemesis. After a failure it has no further command, and ends 2 s later. */
  readonly scenario: ScenarioDoc;
  readonly finding: Finding | null;
  /** How the control failed; null when it was clean, or not run. */
  readonly control: Finding | null;
  /** For the link to the failure. */
  readonly print: RunPrint;
  /** Of every run that the job took. */
  readonly events: number;
  /** Indexes of the job's commands that were not possible. The scenario of a failure lacks them. */
  readonly refused: readonly number[];
  /** How often each action was carried out and each fault began. */
  readonly actions: Counts;
  /** How often each rare event happened, such as a merge or a snapshot. */
  readonly paths: Counts;
  /** The "sometimes" marks that it reached, and where it first did. */
  readonly marks: readonly Reached[];
  /** False: it ended too early for a verdict, or its recovery gave up. */
  readonly isJudged: boolean;
  /** Of a job `toEnd`: the violated checks that a client, or the reader of a target, can see. Absent if it was cut short with none. */
  readonly noticed?: readonly string[] | undefined;
}

/** A failure means that the cluster cannot be built. */
export type HuntAnswer = Result<Played>;

/**
 * Does jobs, lower indexes first, and reports each answer with the index of its job, in any order. Once `onAnswer` has returned
 * false it starts no other job, and may drop those under way. Resolving with answers missing stops the hunt.
 */
export type RunJobs = (
  jobs: readonly HuntJob[],
  onAnswer: (answer: HuntAnswer, index: number) => boolean,
) => Promise<void>;

/** An `AbortSignal` will do. */
export interface StopFlag {
  readonly aborted: boolean;
}
