import type { Result } from '../base/result.ts';
import type { Engine } from '../engine/api.ts';
import type { ComparedRun } from '../engine/index.ts';
import type { CheckEntry } from '../headless/lists.ts';
import type { Effect } from '../model/outcome.ts';
import type { TraceRecord } from '../model/trace.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import type { TaskThread } from './threads.ts';
import type { TaskResult, Task } from './tasks.ts';
import type { FigureValues } from '../model/figure-table.ts';

/** The part of the engine's API that the command line uses. */
export type HeadlessEngine = Pick<
  Engine,
  | 'at'
  | 'ended'
  | 'refusals'
  | 'observe'
  | 'advance'
  | 'marks'
  | 'inspect'
  | 'report'
  | 'spaceTime'
  | 'linkFingerprint'
  | 'differsFrom'
  | 'written'
  | 'clientHistory'
  | 'scrape'
>;

export interface BenchFigure {
  readonly name: string;
  readonly value: number;
  readonly unit: string;
}

/** The dependencies that are injected into CLI commands, such as the engine and worker threads. `main.ts` supplies the real ones. */
export interface CliDependencies {
  createEngine(
    scenario: ScenarioDoc,
    options: { readonly history: boolean; readonly checks?: readonly string[] | undefined },
  ): Result<HeadlessEngine>;
  effectsBetween(
    a: ComparedRun,
    b: ComparedRun,
    onFigures?: (figures: readonly FigureValues[]) => void,
  ): Result<readonly Effect[]>;
  readonly checks: readonly CheckEntry[];
  runScriptText(
    name: string,
    text: string,
  ): {
    readonly passed: number;
    readonly failed: number;
    readonly differences: readonly string[];
    readonly rewritten: string | null;
  };
  /** Runs one task on a new thread, so that its measurements are not affected by earlier work. */
  inFreshThread<T extends Task>(task: T): Promise<TaskResult<T>>;
  /** Starts a thread that is reused for many tasks. */
  readonly startThread: () => TaskThread;
  /** The most bytes that a thread's heap can keep alive. */
  readonly heapBytes: number;
  /** How many threads the machine can run at once. */
  readonly cpus: number;
  /** Runs tasks on up to `jobs` threads. `onAnswer` gets the results in order. The work ends when it returns false or `stop` is aborted. */
  runTasks<T extends Task>(
    tasks: Iterable<T>,
    jobs: number,
    onAnswer: (answer: TaskResult<T>) => boolean | Promise<boolean>,
    stop?: AbortSignal,
  ): Promise<void>;
  /** Measures the cost of seeking back in a run of this many simulated seconds. `note` gets progress messages. */
  benchSeek(
    now: () => number,
    seconds: number,
    note: (words: string) => void,
  ): Promise<Result<readonly BenchFigure[]>>;
  /** Formats a trace record as one readable line. */
  describe(record: TraceRecord): string;
}
