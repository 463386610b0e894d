import type { Result } from '../base/result.ts';
import type { TraceFilter, TraceWindow, WrittenFile } from '../engine/index.ts';
import type { ComparedRun } from '../engine/outcome/comparison.ts';
import type { HuntAnswer, HuntJob } from '../hunt/index.ts';
import type { ClickMode } from '../model/click.ts';
import type { Action } from '../model/command.ts';
import type { Committed, Followed } from '../model/committed.ts';
import type { RunCondition } from '../model/condition.ts';
import type { DrillWay, Prospect, Rehearsal } from '../model/drill.ts';
import type { Frame } from '../model/frame.ts';
import type { EntityRef, Inspection } from '../model/inspection.ts';
import type { LogWindow } from '../model/log.ts';
import type { Effect } from '../model/outcome.ts';
import type { MarkRow, SeriesWindow } from '../model/series.ts';
import type { HeatWindow } from '../model/heat.ts';
import type {
  CaptionTimes,
  ExperimentSpec,
  ExperimentState,
  FollowedWrite,
  OwnWrite,
} from '../model/experiment.ts';
import type { ChangefeedId, ProcessId, RegionId } from '../model/ids.ts';
import type { JournalWindow, MessageName, RaftMessageContent, RaftMessageRow } from '../model/journal.ts';
import type { RangeFigures, TimeRange } from '../model/range.ts';
import type { Report } from '../model/report.ts';
import type { Flow, FlowSpec } from '../model/flow.ts';
import type { SorterView } from '../model/sorter-view.ts';
import type { SpaceTime } from '../model/spacetime.ts';
import type { Summary } from '../model/summary.ts';
import type { SimTime } from '../model/time.ts';
import type { TraceKind } from '../model/trace.ts';
import type { PointAnswer } from '../model/trade-off.ts';
import type { RefusalStatement } from '../model/words/refusals.ts';
import type { ScenarioCommand, ScenarioDoc } from '../scenario/document/document.ts';
import type { RunPrint } from '../scenario/link/run-print.ts';
import type { LayoutAnswer, LayoutJob } from '../scenario/layouts/runs.ts';
import type { TxnLife } from '../model/txn-life.ts';
import type { Failure } from '../engine/fork/index.ts';
import type { Fork, RuleVerdict } from '../model/fork.ts';
import type { LagId, LagWaterfall, Waterfall, WriteId } from '../model/waterfall.ts';

export type { TraceFilter, TraceWindow, WrittenFile };

/**
 * The calls between the page and the engine. The UI pulls: one `advance` in flight per animation frame, no
 * callbacks across the worker. Everything is plain data. `F` and `M` are how frames and marks are carried: whole on the page,
 * as differences through the port (`frame-packet.ts`).
 */
export interface EngineCalls<F = Frame, M = readonly MarkRow[]> {
  /**
   * Builds the cluster and stands at time 0. `print`: of the run that the sender of a link saw; this one is compared with it.
   * `keptKinds`: see `EngineOptions`. If this run was prepared, or the last load replaced it, it may stand at `wantedAt` or before it.
   */
  load(
    scenario: ScenarioDoc,
    print?: RunPrint | null,
    keptKinds?: readonly TraceKind[],
    wantedAt?: SimTime,
  ): Promise<Result<Loaded<F>>>;
  /** Computes a portion of a run that may be loaded next with the same arguments; true once it is at `at`. Any other load drops it. */
  prepare(
    scenario: ScenarioDoc,
    keptKinds: readonly TraceKind[],
    at: SimTime,
    budgetMs: number,
  ): Promise<boolean>;
  /** Frees every run, and all that was computed from one. */
  unload(): Promise<void>;
  /**
   * Runs until simulated time `until` or until about `budgetMs` of the worker's time is spent. `seekable` past
   * stays: when the cursor is behind the newest computed moment, this replays and compares.
   */
  advance(until: SimTime, budgetMs: number): Promise<Moved<F, M>>;
  /**
   * Moves the cursor anywhere in [0, newest]. Beyond the newest moment it computes for about `budgetMs`; it got there
   * when the frame stands at `at` or the run has ended, else go on with `advance`.
   */
  seek(at: SimTime, budgetMs: number): Promise<Moved<F, M>>;
  /** Steps exactly one queue item, one message delivery, or one raft tick. */
  step(what: 'event' | 'message' | 'tick'): Promise<Moved<F, M>>;
  /**
   * Runs until `condition` becomes true (`met` says by what), to `until` or the end of the run, or until about `budgetMs` of the
   * worker's time is spent: then ask again.
   */
  runUntil(condition: RunCondition, budgetMs: number, until?: SimTime): Promise<Met<F, M>>;
  /**
   * Carries out an action at the cursor. In the past this discards what came after (it is a new future); whoever wants
   * to go back to the former one keeps its commands and hands them to `rewrite`.
   * Impossible: a failure with the reason, and nothing happens. With `click`, it is a visitor's.
   */
  act(action: Action, click?: ClickMode): Promise<Result<Changed<F, M>, Refused>>;
  /**
   * Another list of commands for the same run: what was computed stays up to the first difference. The cursor stays, or
   * stands before that difference when it was behind it. Fails when a command is outside of the run.
   */
  rewrite(commands: readonly ScenarioCommand[]): Promise<Result<Changed<F, M>, Refused>>;
  /** Changes the run's words. If a caption now waits for a new event, the run starts again from time 0. */
  retell(scenario: ScenarioDoc, keptKinds: readonly TraceKind[]): Promise<void>;
  /** Why each action would be refused at the cursor; null where it would not. */
  impossible(actions: readonly Action[]): Promise<readonly (RefusalStatement | null)[]>;
  inspect(ref: EntityRef): Promise<Inspection | null>;
  trace(filter: TraceFilter): Promise<TraceWindow>;
  /** The transactions that the stage tells of, up to a moment. `followed` is a name or a start ts. */
  transactions(now: SimTime, followed: string | null): Promise<readonly TxnLife[]>;
  /** The lines of the page's log: all of them, or folded to what matters. */
  log(filter: TraceFilter, isFolded: boolean): Promise<LogWindow>;
  /** Series between two moments with at most `points` buckets. */
  series(from: SimTime, to: SimTime, points: number): Promise<SeriesWindow>;
  /** What was measured between two moments, in a few figures. */
  summary(from: SimTime, to: SimTime): Promise<Summary>;
  /** The figures of a range, up to the cursor. */
  measureRange(range: TimeRange): Promise<RangeFigures>;
  /** Writes and checkpoints between two moments, with figures that count from `shownFrom`. */
  journal(from: SimTime, to: SimTime, shownFrom?: SimTime): Promise<JournalWindow>;
  /** Raft messages that ended their way after `after`. A large run gives a sample that has all of `favourite`. */
  delivered(after: SimTime, favourite: RegionId): Promise<readonly RaftMessageRow[]>;
  /**
   * Runs the experiment towards `until` for about `budgetMs`, and gives its figures at `now`. Asking again with the same `spec` goes on
   * from there. After its close it is followed for `followsUs` more. Null if the run has no such commands any more.
   */
  experiment(
    spec: ExperimentSpec,
    now: SimTime,
    until: SimTime,
    budgetMs: number,
    followsUs?: number,
  ): Promise<ExperimentState | null>;
  /** Follows the first put to a Region from a moment on, for about `budgetMs`. Ask again while the answer is `pending`. */
  followWrite(from: SimTime, region: RegionId, budgetMs: number): Promise<FollowedWrite | null | 'pending'>;
  /** Follows the write of a command towards `until`, for about `budgetMs`. Asking again goes on from there. */
  followCommand(write: OwnWrite['write'], until: SimTime, budgetMs: number): Promise<OwnWrite>;
  /** Replays a write up to the newest moment, for about `budgetMs`. Null if the run has had no such write. */
  waterfall(write: WriteId, budgetMs: number): Promise<Waterfall | null | 'pending'>;
  slowestWrite(from: SimTime, to: SimTime): Promise<WriteId | null>;
  /** Of the changefeed or view `only`, or else of any. */
  worstLag(from: SimTime, to: SimTime, only: string | null): Promise<LagId | null>;
  /** Null if the run has not had that lag. */
  lagWaterfall(lag: LagId): Promise<LagWaterfall | null>;
  /** Looks for the captions up to `until`, for about `budgetMs`. Asking again goes on from there. */
  findCaptions(until: SimTime, budgetMs: number): Promise<CaptionTimes>;
  /** Of the span that has a user key, at the cursor. */
  sorter(changefeed: ChangefeedId, key: string): Promise<SorterView>;
  /** Of a message that is in flight, or among those that `delivered` gives; otherwise null. */
  raftMessage(name: MessageName): Promise<RaftMessageContent | null>;
  /** What differs between two runs beyond chance, whatever is loaded. It works for about `budgetMs`: ask again while the answer is `pending`. */
  compare(a: ComparedRun, b: ComparedRun, budgetMs: number): Promise<Result<readonly Effect[]> | 'pending'>;
  /** Why a run fails without a rule, whatever is loaded. It works for about `budgetMs`: ask again while the answer is the share that is done. */
  findFork(failure: Failure, budgetMs: number): Promise<Fork | number>;
  /** Which missing rule breaks a run; or with a rule `given`, what breaks in spite of it. Likewise. */
  findRule(scenario: ScenarioDoc, given: string | null, budgetMs: number): Promise<RuleVerdict | number>;
  /** Key space × time between two moments, in at most so many cells. */
  heat(from: SimTime, to: SimTime, columnsMax: number, bandsMax: number): Promise<HeatWindow>;
  /**
   * A piece of the run as a space-time diagram; not beyond what has been computed. A batch of Raft messages that has one for `region` is
   * shown as that message.
   */
  spaceTime(from: SimTime, to: SimTime, region?: RegionId): Promise<SpaceTime>;
  /** The messages of one command. Ask again while the answer is `pending`. Null if too much happened to choose from. */
  flow(spec: FlowSpec, budgetMs: number): Promise<Flow | null | 'pending'>;
  /** The run up to its newest moment as the text of a file that another tool opens. */
  exportTrace(format: TraceFormat): Promise<Result<string>>;
  /** One run of a hunt, from start to end. It does not touch the loaded run. */
  huntJob(job: HuntJob): Promise<HuntAnswer>;
  /** One run of a layout, likewise. */
  layoutJob(job: LayoutJob): Promise<LayoutAnswer>;
  /** One run of a trade-off. */
  pointJob(scenario: ScenarioDoc): Promise<PointAnswer>;
  /** What changefeeds have written to queues, object stores and databases up to the cursor, as files. */
  written(): Promise<readonly WrittenFile[]>;
  /** What an SQL database has executed since; null where there is none at the cursor. */
  committed(process: ProcessId, since: Followed): Promise<Committed | null>;
  /** What a disaster would cost at each moment of the run without its own. Null: the run was changed meanwhile. */
  prospects(): Promise<readonly Prospect[] | null>;
  /** One way of recovery after a disaster at that moment, on a copy of the run. */
  rehearse(at: SimTime, way: DrillWay): Promise<Rehearsal | null>;
  report(): Promise<Report>;
  /** The document as it now stands, with every command carried out: what a link must carry. */
  document(): Promise<ScenarioDoc>;
  /** What a link says of the run up to `until`. */
  print(until: SimTime): Promise<RunPrint>;
}

/** Why the engine would not; a text when it could not be asked. */
export type Refused = RefusalStatement | string;

/** Perfetto and Chrome's trace viewer; ShiViz; one JSON record a line. */
export type TraceFormat = 'perfetto' | 'shiviz' | 'jsonl';

export interface Loaded<F = Frame> {
  readonly title: string;
  readonly untilUs: SimTime;
  readonly frame: F;
  /** In order. */
  readonly commands: readonly ScenarioCommand[];
}

export interface Moved<F = Frame, M = readonly MarkRow[]> {
  readonly frame: F;
  /** Newest moment computed so far; the timeline is solid up to here. */
  readonly newest: SimTime;
  /** Moment of the newest keyframe at or before the cursor. */
  readonly keyframeAt: SimTime;
  /** Commands, faults, violations, captions so far, for the timeline. */
  readonly marks: M;
  /** The action that the newest caption suggests; '' if there is none. */
  readonly tryNext: string;
  /** From here on the run is another one than the sender of its link saw; null: not that we know. */
  readonly differsFrom: SimTime | null;
}

/** After the commands have changed. */
export interface Changed<F = Frame, M = readonly MarkRow[]> extends Moved<F, M> {
  readonly untilUs: SimTime;
  readonly commands: readonly ScenarioCommand[];
}

export interface Met<F = Frame, M = readonly MarkRow[]> extends Moved<F, M> {
  /** What made the condition true, in words; null while it is not. */
  readonly met: string | null;
}

/** An engine on loan, for another run than the open one. */
export type SpareEngine = Pick<
  EngineCalls,
  | 'prepare'
  | 'load'
  | 'advance'
  | 'seek'
  | 'rewrite'
  | 'series'
  | 'summary'
  | 'measureRange'
  | 'report'
  | 'trace'
  | 'compare'
  | 'findFork'
  | 'findRule'
> & {
  close(): void;
};
