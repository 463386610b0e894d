import type { Result } from '../base/result.ts';
import type { TraceFilter, TraceWindow, WrittenFile } from '../engine/index.ts';
import type { ComparedRun } from '../engine/outcome/comparison.ts';
import type { HuntJobResult, HuntJob } from '../hunt/index.ts';
import type { Slice } from '../jobs/until-done.ts';
import type { Loan } from '../jobs/worker-pool.ts';
import type { UserActionOptions } from '../model/user-action-options.ts';
import type { Action } from '../model/command.ts';
import type { SqlHistory, SqlHistoryPosition } from '../model/sql-history.ts';
import type { RunCondition } from '../model/condition.ts';
import type { DrillRecoveryMethod, DisasterForecast, DrillResult } from '../model/drill.ts';
import type { Frame } from '../model/frame.ts';
import type { EntityRef, Inspection } from '../model/inspection.ts';
import type { LogWindow } from '../model/log.ts';
import type { Effect } from '../model/outcome.ts';
import type { TimeAxisMark, SeriesWindow } from '../model/series.ts';
import type { Tracks, TracksQuery } from '../model/tracks.ts';
import type {
  CaptionTimes,
  ExperimentSpec,
  ExperimentState,
  WriteReplicationProgress,
  UserWriteProgress,
} from '../model/experiment.ts';
import type { ChangefeedId, ProcessId, RegionId } from '../model/ids.ts';
import type {
  WriteAndLagWindow,
  RaftMessageRef,
  RaftMessageContent,
  RaftMessageRow,
} from '../model/journal.ts';
import type { Postmortem } from '../model/postmortem.ts';
import type { RangeFigures, TimeRange } from '../model/range.ts';
import type { Report } from '../model/report.ts';
import type { MessageFlow, MessageFlowSpec } from '../model/flow.ts';
import type { SorterView } from '../model/sorter-view.ts';
import type { SpaceTimeDiagramData } from '../model/spacetime.ts';
import type { RunRangeSummary } from '../model/summary.ts';
import type { SimTime } from '../model/time.ts';
import type { TraceKind } from '../model/trace.ts';
import type { PointResults } from '../model/trade-off.ts';
import type { PlayedTry } from '../engine/tries/played-try.ts';
import type { TriesReport, TriesStep, TryRun } from '../model/tries.ts';
import type { RefusalStatement } from '../model/words/refusals.ts';
import type { ScenarioCommand, ScenarioDoc } from '../scenario/document/document.ts';
import type { TriesRequest } from '../scenario/document/tries.ts';
import type { LinkFingerprint } from '../scenario/link/fingerprint.ts';
import type { LayoutJobResult, LayoutJob } from '../scenario/layouts/runs.ts';
import type { PostmortemRequest } from '../scenario/write-up/source.ts';
import type { TxnTimeline } from '../model/txn-timeline.ts';
import type { ViolationToExplain } from '../engine/fork/index.ts';
import type { ForkExplanation, PreventingRuleResult } from '../model/fork.ts';
import type { LagSampleRef, LagWaterfall, WriteLatencyWaterfall, WriteId } from '../model/waterfall.ts';

export type { TraceFilter, TraceWindow };

/**
 * The calls that the page makes to the engine's worker. All are pull-based and pass plain data: one `advance` in flight per animation
 * frame, and no callbacks. `F` and `M` are the types of frames and timeline marks, which cross the port as deltas (`frame-packet.ts`).
 *
 * A call that returns a `Slice` works for about `budgetMs`, and continues when it is repeated with the same arguments (`untilDone`).
 */
export interface EngineCalls<F = Frame, M = readonly TimeAxisMark[]> {
  /**
   * Builds a scenario's cluster, normally at time 0. If this run was precomputed by `prepare`, or was cached when the last load replaced
   * it, it may start at any time up to `wantedAt`. `fingerprint` holds the fingerprints of the run that a link's sender saw, to compare with. For
   * `keptKinds`, see `EngineOptions`.
   */
  load(
    scenario: ScenarioDoc,
    fingerprint?: LinkFingerprint | null,
    keptKinds?: readonly TraceKind[],
    wantedAt?: SimTime,
  ): Promise<Result<LoadReply<F>>>;
  /**
   * Precomputes a run up to `at`, so that a later `load` with the same arguments is quick. Loading another run discards the work.
   */
  prepare(
    scenario: ScenarioDoc,
    keptKinds: readonly TraceKind[],
    at: SimTime,
    budgetMs: number,
  ): Promise<Slice<null>>;
  /** Frees every run in the worker, and everything computed from them. */
  unload(): Promise<void>;
  /**
   * Runs until the simulated time `until`, or until about `budgetMs` of the worker's time is spent. A period that was already computed is
   * replayed, and compared with its first computation.
   */
  advance(until: SimTime, budgetMs: number): Promise<AdvanceReply<F, M>>;
  /**
   * Moves the cursor to `at`. Beyond the newest computed moment, it computes for about `budgetMs`. The seek is complete when the frame is
   * at `at` or the run has ended; otherwise continue with `advance`.
   */
  seek(at: SimTime, budgetMs: number): Promise<AdvanceReply<F, M>>;
  /** Advances by one simulation event, or through the next message delivery or Raft tick, up to a limit on the number of events. */
  step(what: 'event' | 'message' | 'tick'): Promise<AdvanceReply<F, M>>;
  /**
   * Runs until `condition` becomes true (`met` names the event), or to `until` or the end of the run. Returns early after about `budgetMs`
   * of the worker's time; call it again then.
   */
  runUntil(condition: RunCondition, budgetMs: number, until?: SimTime): Promise<RunUntilReply<F, M>>;
  /**
   * Carries out an action at the current simulated time. What was computed beyond that time is discarded, but the run's later
   * commands stay. An impossible action fails with the reason and changes nothing. `click` marks the action as a user's click.
   */
  act(action: Action, click?: UserActionOptions): Promise<Result<EditReply<F, M>, RefusalReason>>;
  /**
   * Replaces the run's commands, and keeps what was computed before the change first takes effect. A cursor past the first difference moves
   * back to just before it. Fails if a command is outside the run, or there are too many.
   */
  rewrite(commands: readonly ScenarioCommand[]): Promise<Result<EditReply<F, M>, RefusalReason>>;
  /** Changes the run's title and captions. If a caption now waits for a new kind of event, the run starts again from time 0. */
  retell(scenario: ScenarioDoc, keptKinds: readonly TraceKind[]): Promise<void>;
  /** Returns, for each action, why it would be refused at the current simulated time, or null if it is possible. */
  impossible(actions: readonly Action[]): Promise<readonly (RefusalStatement | null)[]>;
  inspect(ref: EntityRef): Promise<Inspection | null>;
  trace(filter: TraceFilter): Promise<TraceWindow>;
  /**
   * Returns the timelines of the transactions that the page draws, up to time `now`. `followed` names the one to follow, by its name or
   * start ts.
   */
  transactions(now: SimTime, followed: string | null): Promise<readonly TxnTimeline[]>;
  /**
   * Returns the latest lines of the page's log that match `filter`: of all events or, if `isFolded`, of the notable ones with repeats
   * merged.
   */
  log(filter: TraceFilter, isFolded: boolean): Promise<LogWindow>;
  /** Returns the charts' time series between two moments, in at most `points` buckets. */
  series(from: SimTime, to: SimTime, points: number): Promise<SeriesWindow>;
  /** Returns a few summary metrics for the time between two moments. */
  summary(from: SimTime, to: SimTime): Promise<RunRangeSummary>;
  /** Returns the metrics of a time range, up to the current simulated time (the cursor). */
  measureRange(range: TimeRange): Promise<RangeFigures>;
  /** Returns the writes and checkpoints between the times `from` and `to`. Their summary metrics count only from `shownFrom`. */
  journal(from: SimTime, to: SimTime, shownFrom?: SimTime): Promise<WriteAndLagWindow>;
  /**
   * Returns the recent Raft messages whose flight ended after `after`. A large run gives a sample: each Region's share is limited, and the
   * total is too, except for the Region `preferred`.
   */
  delivered(after: SimTime, preferred: RegionId): Promise<readonly RaftMessageRow[]>;
  /**
   * Runs an experiment: the scenario with and without the commands in `spec`, towards `until`, for about `budgetMs`. Returns the metrics at
   * `now`; call again with the same `spec` to continue. Once the comparison has ended, the run is followed for `followsUs` more. Null if
   * the run no longer has those commands.
   */
  experiment(
    spec: ExperimentSpec,
    now: SimTime,
    until: SimTime,
    budgetMs: number,
    followsUs?: number,
  ): Promise<ExperimentState | null>;
  /** Follows the first put to a Region from a moment on. */
  followWrite(
    from: SimTime,
    region: RegionId,
    budgetMs: number,
  ): Promise<Slice<WriteReplicationProgress | null>>;
  /**
   * Tracks the progress of the write that a command made, up to the simulated time `until`. Computes for about `budgetMs`; calling again
   * continues from there.
   */
  followCommand(
    write: UserWriteProgress['write'],
    until: SimTime,
    budgetMs: number,
  ): Promise<UserWriteProgress>;
  /** Replays a write to compute its latency waterfall. Null if the run has had no such write. */
  waterfall(write: WriteId, budgetMs: number): Promise<Slice<WriteLatencyWaterfall | null>>;
  slowestWrite(from: SimTime, to: SimTime): Promise<WriteId | null>;
  /** Finds the sample with the worst lag between two times, of the changefeed or view named `only`, or of any if that is null. */
  worstLag(from: SimTime, to: SimTime, only: string | null): Promise<LagSampleRef | null>;
  /** Returns the waterfall that breaks one lag down into stages; null if the run has not had that lag. */
  lagWaterfall(lag: LagSampleRef): Promise<LagWaterfall | null>;
  /** Finds the times of the story's captions up to `until`, for about `budgetMs`. Calling again continues from there. */
  findCaptions(until: SimTime, budgetMs: number): Promise<CaptionTimes>;
  /** Returns the sorter's state at the current simulated time, for the changefeed's span that contains the user key `key`. */
  sorter(changefeed: ChangefeedId, key: string): Promise<SorterView>;
  /** Returns the contents of a Raft message that is in flight or among those that `delivered` returns; otherwise null. */
  raftMessage(name: RaftMessageRef): Promise<RaftMessageContent | null>;
  /** Returns what differs between two runs beyond chance, independently of the loaded run. */
  compare(a: ComparedRun, b: ComparedRun, budgetMs: number): Promise<Slice<Result<readonly Effect[]>>>;
  /** Finds why a run fails when a protocol rule is switched off, independently of the loaded run. Its progress is the fraction done. */
  findFork(failure: ViolationToExplain, budgetMs: number): Promise<Slice<ForkExplanation, number>>;
  /**
   * Finds the protocol rule whose absence makes a run fail or, if a rule is `given`, what fails even with that rule. Its progress is the
   * fraction done.
   */
  findRule(
    scenario: ScenarioDoc,
    given: string | null,
    budgetMs: number,
  ): Promise<Slice<PreventingRuleResult, number>>;
  /**
   * Simulates and ranks mitigations, independently of the loaded run. A later request for the same incident and start time simulates only
   * the mitigations that are new. `delivered` has results of `assistTries`, by the keys of their runs.
   */
  tries(
    request: TriesRequest,
    budgetMs: number,
    delivered?: ReadonlyMap<string, PlayedTry | null>,
  ): Promise<Slice<Result<TriesReport>, TriesStep>>;
  /** Simulates one of the runs that `tries` on another engine has announced. Without a `run`, it only prepares for them. */
  assistTries(request: TriesRequest, run?: TryRun): Promise<PlayedTry | null>;
  /** Returns the Timeline's tracks for a time range. */
  tracks(query: TracksQuery): Promise<Tracks>;
  /** Plays a run from its start, independently of the loaded run, for its incident report; null if it has no incident. Its progress is the fraction done. */
  postmortem(request: PostmortemRequest, budgetMs: number): Promise<Slice<Result<Postmortem | null>, number>>;
  /**
   * Returns a time range of the run as a space-time diagram, up to what has been computed. A batch of Raft messages that contains one for
   * `region` is shown as that message.
   */
  spaceTime(from: SimTime, to: SimTime, region?: RegionId): Promise<SpaceTimeDiagramData>;
  /** Returns the messages that one command caused. Null if there were too many events to record. */
  flow(spec: MessageFlowSpec, budgetMs: number): Promise<Slice<MessageFlow | null>>;
  /** Exports a scenario's trace up to the time `until`, as the text of a file for another tool, without touching the loaded run. */
  exportTrace(scenario: ScenarioDoc, until: SimTime, format: TraceFormat): Promise<Result<string>>;
  /** Plays one run of a hunt from start to end, without touching the loaded run. */
  huntJob(job: HuntJob): Promise<HuntJobResult>;
  /** Plays one run of a layout comparison, without touching the loaded run. */
  layoutJob(job: LayoutJob): Promise<LayoutJobResult>;
  /** Plays the run for one point of a trade-off, without touching the loaded run. */
  pointJob(scenario: ScenarioDoc): Promise<PointResults>;
  /** Returns, as files, what changefeeds have written to queues, object stores and databases up to the current simulated time. */
  written(): Promise<readonly WrittenFile[]>;
  /**
   * Returns the transactions that a simulated SQL database has committed after `since`; null if the database does not exist at the current
   * simulated time.
   */
  committed(process: ProcessId, since: SqlHistoryPosition): Promise<SqlHistory | null>;
  /**
   * Returns what a disaster would cost at each of several times in the run, simulated without the scenario's own disaster. Null if that run
   * cannot be built, or was changed meanwhile.
   */
  forecasts(): Promise<readonly DisasterForecast[] | null>;
  /** Rehearses one recovery method after a disaster at `at`, on a copy of the run. */
  rehearse(at: SimTime, way: DrillRecoveryMethod): Promise<DrillResult | null>;
  report(): Promise<Report>;
  /** Returns the loaded run's document, with every command that it has. */
  document(): Promise<ScenarioDoc>;
  /** Returns the run's fingerprints up to `until`, as a link carries them. */
  linkFingerprint(until: SimTime): Promise<LinkFingerprint>;
}

/** Why an action or edit failed: the engine's refusal, or a plain text if the engine could not be asked. */
export type RefusalReason = RefusalStatement | string;

/** The formats of a trace export: for Perfetto and Chrome's trace viewer, for ShiViz, or one JSON record a line. */
export type TraceFormat = 'perfetto' | 'shiviz' | 'jsonl';

export interface LoadReply<F = Frame> {
  readonly untilUs: SimTime;
  readonly frame: F;
  /** The run's commands, in order of time. */
  readonly commands: readonly ScenarioCommand[];
}

export interface AdvanceReply<F = Frame, M = readonly TimeAxisMark[]> {
  readonly frame: F;
  /** The latest simulated time that has been computed. The page draws the timeline as a solid line up to it. */
  readonly newest: SimTime;
  /** The time of the newest keyframe (saved state) at or before the current simulated time. */
  readonly keyframeAt: SimTime;
  /** The timeline's marks so far, such as commands, faults, violations, outages and captions. */
  readonly marks: M;
  /** The action that the newest caption suggests; '' if there is none. */
  readonly tryNext: string;
  /** The moment from which the run differs from the one that its link's sender saw; null if no difference is known. */
  readonly differsFrom: SimTime | null;
}

/** The engine's reply to a call that has changed the run's commands. */
export interface EditReply<F = Frame, M = readonly TimeAxisMark[]> extends AdvanceReply<F, M> {
  readonly untilUs: SimTime;
  readonly commands: readonly ScenarioCommand[];
}

export interface RunUntilReply<F = Frame, M = readonly TimeAxisMark[]> extends AdvanceReply<F, M> {
  /** A description of the event that made the condition true; null while it is not met. */
  readonly met: string | null;
}

/** An engine borrowed from the page's pool of workers, to compute a run other than the open one. */
export type SpareEngine = Pick<
  EngineCalls,
  | 'prepare'
  | 'load'
  | 'advance'
  | 'seek'
  | 'rewrite'
  | 'act'
  | 'findCaptions'
  | 'series'
  | 'summary'
  | 'measureRange'
  | 'report'
  | 'trace'
  | 'compare'
  | 'findFork'
  | 'findRule'
  | 'tries'
  | 'postmortem'
  | 'assistTries'
  | 'huntJob'
  | 'layoutJob'
  | 'pointJob'
> &
  Loan;
