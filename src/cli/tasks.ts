import type { Result } from '../base/result.ts';
import { simulateTradeOffPoint } from '../engine/figures/trade-off-point.ts';
import type { RuleOffRunResult, SeedTrialResult } from '../engine/index.ts';
import { runFailureSearchJob, playUntilViolation, simulateLayoutJob } from '../engine/index.ts';
import { TriesAssistant, type AssistantTask } from '../engine/tries/assistant.ts';
import type { PlayedTry } from '../engine/tries/played-try.ts';
import type { SweepTask } from '../headless/sweep.ts';
import { runSweepTask } from '../headless/sweep.ts';
import type { HuntJobResult, HuntJob } from '../hunt/index.ts';
import type { PointResults } from '../model/trade-off.ts';
import type { FuzzReport, RuleId } from '../raft/fuzz.ts';
import { fuzz } from '../raft/fuzz.ts';
import { benchRaft } from './bench/raft.ts';
import { cpuMs } from './cpu-time.ts';
import { runInspectTask, type InspectAnswer, type InspectTask } from './inspect.ts';
import type { BenchFigure } from './dependencies.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import type { LayoutJobResult, LayoutJob } from '../scenario/layouts/runs.ts';

/** A task that runs random histories of the Raft core, for the seeds `from` to `to` inclusive. */
export interface FuzzTask {
  readonly kind: 'raft-fuzz';
  readonly from: number;
  readonly to: number;
  readonly off: readonly RuleId[];
}

/** A task that runs the story of a protocol rule once, and stops soon after one of the `wanted` checks is violated. */
export interface RuleDemonstrationTask {
  readonly kind: 'exhibit';
  readonly scenario: ScenarioDoc;
  readonly wanted: readonly string[];
}

/** A task that does one run of a hunt. */
interface HuntTask {
  readonly kind: 'hunt';
  readonly job: HuntJob;
}

/** A task that does one run of a cluster layout, for `layouts`. */
interface LayoutTask {
  readonly kind: 'layout';
  readonly job: LayoutJob;
}

/** A task that runs one point of a trade-off curve, for `vary`. */
interface TradeOffPointTask {
  readonly kind: 'point';
  readonly scenario: ScenarioDoc;
}

/** A task that simulates one candidate of a search for mitigations, for `tries`. */
interface MitigationTask extends AssistantTask {
  readonly kind: 'mitigation';
}

/** A task that runs one benchmark of the Raft core. */
interface RaftBenchTask {
  readonly kind: 'raft-bench';
  readonly row: string;
  readonly runs: number;
}

/** The result of one seed of a sweep. An error means that the cluster cannot be built. */
type SweepSeedResult = Result<SeedTrialResult>;

/** The result of one run for the `exhibit` command, with the ids of the violated checks. */
export type RuleDemonstrationResult = Result<RuleOffRunResult>;

/** A long-running task for a worker thread. Tasks and their results are plain data. */
export type Task =
  | FuzzTask
  | SweepTask
  | RuleDemonstrationTask
  | HuntTask
  | LayoutTask
  | TradeOffPointTask
  | MitigationTask
  | RaftBenchTask
  | InspectTask;
export type TaskResult<T extends Task> = T extends FuzzTask
  ? FuzzReport
  : T extends RaftBenchTask
    ? BenchFigure | null
    : T extends RuleDemonstrationTask
      ? RuleDemonstrationResult
      : T extends HuntTask
        ? HuntJobResult
        : T extends LayoutTask
          ? LayoutJobResult
          : T extends TradeOffPointTask
            ? PointResults
            : T extends InspectTask
              ? InspectAnswer
              : T extends MitigationTask
                ? PlayedTry | null
                : SweepSeedResult;

/** This thread's assistant, which keeps the start of a search's runs from task to task. */
const triesAssistant = new TriesAssistant();

/** Runs one task on the current thread. */
export function doTask<T extends Task>(task: T): TaskResult<T>;
export function doTask(task: Task): TaskResult<Task> {
  switch (task.kind) {
    case 'raft-fuzz':
      return fuzz({ from: task.from, to: task.to + 1, off: task.off });
    case 'raft-bench':
      return benchRaft(task.row, task.runs, cpuMs);
    case 'exhibit':
      return playUntilViolation(task.scenario, task.wanted);
    case 'hunt':
      return runFailureSearchJob(task.job);
    case 'layout':
      return simulateLayoutJob(task.job);
    case 'point':
      return simulateTradeOffPoint(task.scenario);
    case 'mitigation':
      return triesAssistant.play(task);
    case 'inspect':
      return runInspectTask(task);
    case 'sweep':
      return runSweepTask(task);
  }
}
