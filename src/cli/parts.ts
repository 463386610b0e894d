import type { Result } from '../base/result.ts';
import type { Engine } from '../engine/api.ts';
import type { ComparedRun } from '../engine/index.ts';
import type { CheckEntry } from '../headless/lists.ts';
import type { Effect } from '../model/outcome.ts';
import type { TraceRecord } from '../model/trace.ts';
import type { ScenarioDoc } from '../scenario/document/document.ts';
import type { Thread } from './pool.ts';
import type { AnswerOf, Task } from './tasks.ts';
import type { FigureValues } from '../model/figure-table.ts';

/** The engine as the headless runner uses it. */
export type HeadlessEngine = Pick<
  Engine,
  | 'at'
  | 'ended'
  | 'refusals'
  | 'onRecord'
  | 'advance'
  | 'marks'
  | 'inspect'
  | 'report'
  | 'spaceTime'
  | 'print'
  | 'differsFrom'
  | 'written'
  | 'clientHistory'
  | 'scrape'
>;

export interface BenchFigure {
  readonly name: string;
  readonly value: number;
  readonly unit: string;
  /** Null in the raft rows. `--json` once had figures of other libraries here, and scripts may still read the fields. */
  readonly etcd?: null;
  readonly raftRs?: null;
}

/** The parts that the runner puts together; `main.ts` names the real ones. */
export interface Parts {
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
  /** Does one task on a thread that has done nothing else: what is measured there owes nothing to what came before. */
  inFreshThread<T extends Task>(task: T): Promise<AnswerOf<T>>;
  /** A thread that stays for many jobs of a hunt. */
  readonly startThread: () => Thread;
  /** The most that a thread's heap can keep alive. */
  readonly heapBytes: number;
  /** Threads that the machine runs at once. */
  readonly cpus: number;
  /** Does tasks on up to `jobs` threads; `onAnswer` hears of them in order, and ends the work with false, as `stop` does. */
  runTasks<T extends Task>(
    tasks: Iterable<T>,
    jobs: number,
    onAnswer: (answer: AnswerOf<T>) => boolean | Promise<boolean>,
    stop?: AbortSignal,
  ): Promise<void>;
  /** What going back costs, on a run of so many simulated seconds; `note` is told how far it is. */
  benchSeek(
    now: () => number,
    seconds: number,
    note: (words: string) => void,
  ): Promise<Result<readonly BenchFigure[]>>;
  /** A record as one line for people. */
  describe(record: TraceRecord): string;
}
