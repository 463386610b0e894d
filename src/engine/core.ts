import { assert, AssertionError, must } from '../base/assert.ts';
import { ObserverList } from '../base/observer-list.ts';
import type { Result } from '../base/result.ts';
import { fail, ok } from '../base/result.ts';
import type { Violation } from '../checks/index.ts';
import type { Action } from '../model/command.ts';
import type { SqlHistory, SqlHistoryPosition } from '../model/sql-history.ts';
import type { RunCondition } from '../model/condition.ts';
import type { Frame, RunState } from '../model/frame.ts';
import type { TimeAxisMark, SeriesWindow } from '../model/series.ts';
import type { Tracks, TracksQuery } from '../model/tracks.ts';
import type { ChangefeedId, ProcessId, RegionId } from '../model/ids.ts';
import type { ExperimentSpec, UserWriteProgress } from '../model/experiment.ts';
import type {
  WriteAndLagWindow,
  RaftMessageRef,
  RaftMessageContent,
  RaftMessageRow,
} from '../model/journal.ts';
import type { RangeFigures, TimeRange } from '../model/range.ts';
import type { SorterView } from '../model/sorter-view.ts';
import type { SpaceTimeDiagramData } from '../model/spacetime.ts';
import type { RunRangeSummary } from '../model/summary.ts';
import type { SimTime } from '../model/time.ts';
import type { TraceKind, TraceRecord } from '../model/trace.ts';
import type { RefusalStatement } from '../model/words/refusals.ts';
import {
  isContinueRunCommand,
  keepsRunFromFinishing,
  lastCommandAt,
  interactiveEndTime,
} from '../scenario/document/continuation.ts';
import type { ScenarioCommand, ScenarioDoc } from '../scenario/document/document.ts';
import { firstDifferingTime, sortCommands } from '../scenario/document/commands.ts';
import { withAlternatives } from './actions/alternatives.ts';
import type {
  AdvanceResult,
  Caption,
  Engine,
  EngineObserver,
  EngineOptions,
  Refusal,
  TraceWindow,
} from './api.ts';
import { LIMITS } from '../scenario/document/limits.ts';
import type { LinkFingerprint } from '../scenario/link/fingerprint.ts';
import { hasReadWorkloads, hasTransactions } from '../scenario/workloads/traits.ts';
import { AnalysisHistory } from './analysis/analysis-history.ts';
import { WithAndWithoutExperiment } from './experiment/experiment.ts';
import { UserWriteLookahead } from './experiment/follow-command.ts';
import { committedTxnsIn } from './frames/committed.ts';
import { frameOf } from './frames/frame.ts';
import { NextWriteLookahead } from './experiment/follow-write.ts';
import { SORTER_TRACE_FILTER, sorterViewOf } from './frames/sorter.ts';
import { type MessageDisplayOptions, buildSpaceTimeDiagram } from './frames/spacetime.ts';
import { RecentRaftBatches } from './journal/recent-batches.ts';
import { KEYFRAME_SPACING, SPARSE_KEYFRAME_SPACING, Keyframes } from './history/keyframes.ts';
import { ReplayCheck } from './history/replay-check.ts';
import { FingerprintLog } from './history/fingerprint-log.ts';
import { whySinkIsUnfit } from '../scenario/document/sinks.ts';
import { whyFaultIsFutile } from './actions/futile.ts';
import { whyUserActionIsRefused, whyActionIsImpossible } from './actions/index.ts';
import { resolveProcessRoles } from './actions/roles.ts';
import { RunRecorder } from './history/run-recorder.ts';
import { ReplaySelfTest } from './history/replay-self-test.ts';
import type { RunAnalysis } from './analysis/analysis.ts';
import { NEVER_IDLE } from './outcome/idle.ts';
import { readClientMetrics } from './reads/index.ts';
import { withCaptionText } from './run/caption-tracker.ts';
import type { Run } from './run/run.ts';
import { regionsWithUnequalReplicas } from './servers/replicas.ts';
import type { Scrape } from './metrics/families.ts';
import { startRun } from './run/start.ts';
import { TraceHistory } from './history/trace-history.ts';
import type { DescribeEvent, TraceSearch } from './history/trace-store.ts';
import { ConditionWatcher } from './history/run-until.ts';
import { CONSOLE_KINDS } from '../model/console.ts';
import { TXN_TIMELINE_KINDS } from '../model/txn-timeline-reader.ts';
import { RunMeter } from './figures/meter.ts';
import { measureTimeRange } from './figures/range.ts';
import { summarizeTimeRange, type RunWithMeasurements } from './figures/summary.ts';
import { findPrepareMergeTime } from './experiment/find-freeze.ts';
import { CaptionFinder } from './experiment/caption-finder.ts';
import { tracksOf } from './tracks/query.ts';
import type { LagSampleRef, LagWaterfall, WriteId } from '../model/waterfall.ts';

/** The most queue items that one `step` handles in search of the next message or tick, before it assumes that there is none. */
const STEP_ITEMS_MAX = 100_000;

interface History {
  readonly keyframes: Keyframes;
  readonly replayCheck: ReplayCheck;
  readonly trace: TraceHistory;
  readonly selfTest: ReplaySelfTest;
  readonly recorder: RunRecorder;
  readonly delivered: RecentRaftBatches;
}

/** Builds the cluster of a document, and returns an engine core at time 0. Fails with a one-line message if the cluster cannot be built. */
export function createEngineCore(scenario: ScenarioDoc, options: EngineOptions): Result<EngineCore> {
  const startResult = startRun(scenario, options.history, options.memoryBytes);
  return startResult.ok ? ok(new EngineCore(startResult.value, options)) : startResult;
}

/** Plays, seeks and changes a run. Contains no English text: `readings.ts` has that, and `engine.ts` joins the two. */
export class EngineCore implements Omit<
  Engine,
  'inspect' | 'details' | 'written' | 'report' | 'trace' | 'runUntil' | 'clientHistory'
> {
  private run: Run;
  private document: ScenarioDoc;
  private readonly history: History | null;
  private newestAt: SimTime = 0;
  private newestHandled = 0;
  /** How many hits of coverage points have been reported, so that a replay does not report them again. */
  private newestSometimes = 0;
  private analysisHistory: AnalysisHistory;
  /** The run's idle state at the newest computed moment. */
  private idleState = NEVER_IDLE;
  private readonly prints = new FingerprintLog();
  private givenScenario: ScenarioDoc;
  /** Caches the timeline marks with their caption text filled in, because the page is sent the marks whenever the array's identity changes. */
  private wordedMarks = new WeakMap<readonly TimeAxisMark[], readonly TimeAxisMark[]>();
  /** The condition that `advanceUntil` is waiting for; null outside that call. */
  private waiting: ConditionWatcher | null = null;
  private readonly observers = new ObserverList<EngineObserver>({ onRecord: [], onSometimes: [] });
  /** While `redo` recomputes the run, tells which of its records the engine's observers have not seen; null at other times. */
  private isUnseen: ((record: TraceRecord) => boolean) | null = null;

  constructor(
    run: Run,
    private readonly options: EngineOptions,
  ) {
    this.givenScenario = run.scenario;
    this.document = this.documentWith(run.scenario.commands);
    run.scenario = this.document;
    this.run = run;
    this.analysisHistory = new AnalysisHistory(run.scenario, options.history, options.checks);
    this.history = options.history
      ? {
          keyframes: new Keyframes(run),
          replayCheck: new ReplayCheck(),
          trace: new TraceHistory(
            options.recordsMax,
            options.keptKinds ?? [],
            CONSOLE_KINDS,
            ...(hasTransactions(run.scenario) ? [TXN_TIMELINE_KINDS] : []),
          ),
          selfTest: new ReplaySelfTest(),
          recorder: new RunRecorder(run, new RunMeter(run)),
          delivered: new RecentRaftBatches(),
        }
      : null;
    this.follow(run);
  }

  observe(observer: EngineObserver): () => void {
    return this.observers.add(observer);
  }

  get doc(): ScenarioDoc {
    return this.document;
  }

  /** The document as it is saved and shared. After `continueRun` it keeps its original end time. */
  get savedDoc(): ScenarioDoc {
    return { ...this.givenScenario, commands: this.document.commands };
  }

  get at(): SimTime {
    return this.run.world.now;
  }

  get newest(): SimTime {
    return this.newestAt;
  }

  get keyframeAt(): SimTime {
    return this.history?.keyframes.momentBefore(this.at) ?? 0;
  }

  get keyframes(): Engine['keyframes'] {
    if (this.history === null) return null;
    const { count, bytesKept } = this.history.keyframes;
    return { count, bytes: bytesKept };
  }

  get state(): RunState {
    return this.run.state;
  }

  get ended(): boolean {
    return this.run.state !== 'running';
  }

  get drained(): boolean {
    return this.run.watch.rest.drained;
  }

  get isRolling(): boolean {
    return this.run.schedule.rolling !== null;
  }

  get hasBeenQuiet(): boolean {
    return this.run.watch.rest.firstQuietAt !== null;
  }

  get atRest(): boolean {
    return this.run.atRest;
  }

  get isCheckingRecovery(): boolean {
    return this.run.schedule.recoveryCheck !== null;
  }

  get unequalRegions(): readonly RegionId[] {
    return this.run.schedule.lost ? [] : regionsWithUnequalReplicas(this.run.world);
  }

  get memoryBytes(): number {
    return this.run.watch.memory.bytes;
  }

  get events(): number {
    return this.run.world.handled;
  }

  get traceLength(): number {
    return this.run.world.traceLength;
  }

  get fingerprint(): string {
    return this.run.world.fingerprint.hex();
  }

  get refusals(): readonly Refusal[] {
    return this.run.schedule.refusals;
  }

  get violations(): readonly Violation[] {
    return this.analysisHistory.violations(this.run);
  }

  /* ---- moving --------------------------------------------------------------------------------------- */

  advance(goal: SimTime, itemsMax = Infinity, sparse = false): AdvanceResult {
    // Simulated time is in whole microseconds, but the page's playhead may be fractional.
    const until = Math.floor(goal);
    let handledCount = 0;
    const { history, run } = this;
    if (until < run.world.now) return { at: this.at, ended: this.ended, handled: handledCount };
    if (history === null) {
      handledCount = run.advance(until, itemsMax);
      this.note();
      return { at: this.at, ended: this.ended, handled: handledCount };
    }
    const spacing = sparse ? SPARSE_KEYFRAME_SPACING : KEYFRAME_SPACING;
    for (;;) {
      const batchSize = Math.min(itemsMax - handledCount, history.keyframes.itemsLeft(run, spacing));
      const count = run.advance(until, batchSize);
      handledCount += count;
      this.note(spacing);
      if (count < batchSize || handledCount >= itemsMax || this.hasMet) break;
    }
    return { at: this.at, ended: this.ended, handled: handledCount };
  }

  advanceUntil(
    condition: RunCondition,
    describe: DescribeEvent,
    until: SimTime,
    itemsMax = Infinity,
  ): AdvanceResult & { readonly met: string | null } {
    const watcher = new ConditionWatcher(condition, this.run, describe);
    this.waiting = watcher;
    // A caption at a fixed time leaves no trace record, so stop at its time explicitly.
    const beats = condition.on === 'caption' ? this.document.beats : [];
    const timedAt = Math.min(...beats.flatMap(({ on }) => ('at' in on && on.at > this.at ? on.at : [])));
    try {
      const advanceResult = this.advance(Math.min(until, timedAt), itemsMax);
      return { ...advanceResult, met: watcher.met ?? (this.at === timedAt ? this.caption().caption : null) };
    } finally {
      this.waiting = null;
    }
  }

  step(what: 'event' | 'message' | 'tick'): void {
    for (let i = 0; i < STEP_ITEMS_MAX; i++) {
      const next = this.run.world.nextAt === this.run.nextAt ? this.run.world.nextItem() : null;
      const { handled } = this.run.world;
      if (!this.run.step()) break;
      if (what === 'event') break;
      // Stop only if the message or tick was really handled: a command or a metric sample due at the same time may have come first.
      const isMatch =
        what === 'message' ? next?.type === 'deliver' : next?.type === 'timer' && next.timer?.kind === 'tick';
      if (isMatch && this.run.world.handled > handled) break;
    }
    this.note();
  }

  seek(at: SimTime): void {
    const targetAt = Math.floor(Math.max(0, Math.min(at, this.document.untilUs)));
    if (targetAt < this.at || this.history?.keyframes.hasNearer(this.run, targetAt) === true)
      this.restore(targetAt);
    this.advance(targetAt);
  }

  act(action: Action): Result<null, RefusalStatement> {
    // Finish the current moment first: a command runs after everything else at its time, as it will in every replay.
    this.advance(this.at);
    if (this.ended && !this.revives(action)) return fail(['no.run-left']);
    const reason = this.impossible(action);
    if (reason !== null) return fail(reason);
    if (this.document.commands.length >= LIMITS.commands) return fail(['no.commands-left', LIMITS.commands]);
    if (this.run.world.handled < this.newestHandled || this.at < this.newestAt) this.cut();
    const { run } = this;
    const { executed } = run.schedule;
    const { commands } = this.document;
    const { drained, lastQuietAt } = run.watch.rest;
    const wasHeldByScript = action.do === 'continueRun' && lastQuietAt !== null && !drained;
    const command: ScenarioCommand = {
      at: this.at,
      ...action,
      ...(wasHeldByScript && { script: 'unfinished' }),
    };
    this.setCommands(commands.toSpliced(executed, 0, command));
    // If the run had already finished (drained), recompute it from there: with the new command still to come, a replay would not finish at
    // that point.
    if (drained && keepsRunFromFinishing(command)) this.redo(lastQuietAt ?? 0, executed + 1);
    else if (this.ended) this.redo(this.at, executed + 1);
    else run.performNext();
    this.note();
    return ok(null);
  }

  expectCommands(expects: boolean): void {
    const { run } = this;
    const { lastQuietAt, firstQuietAt } = run.watch.rest;
    const wouldHaveDrained = run.expectsCommands && (lastQuietAt ?? -1) >= lastCommandAt(this.document);
    run.expectsCommands = expects;
    if (!expects && wouldHaveDrained) this.redo(firstQuietAt ?? 0, run.schedule.executed);
  }

  rewrite(commands: readonly ScenarioCommand[]): Result<null, RefusalStatement> {
    const { document } = this;
    const { untilUs } = this.documentWith(commands);
    if (this.history === null) return fail(['no.history']);
    if (commands.length > LIMITS.commands) return fail(['no.commands-left', LIMITS.commands]);
    for (const { at, do: actionName } of commands)
      if (!Number.isInteger(at) || at < 0 || at > untilUs)
        return fail(['no.moment', actionName, at, untilUs]);
    const sortedCommands = sortCommands(commands);
    const differsAt = firstDifferingTime(document.commands, sortedCommands);
    const { at } = this;
    this.setCommands(sortedCommands);
    // Changing the time of the last command can change earlier trace records, because that time decides when the run counts as finished
    // (drained).
    const [lastBefore, last] = [lastCommandAt(document), lastCommandAt(this.document)];
    const drainsAt =
      lastBefore === last
        ? Infinity
        : Math.max(this.idleState.firstQuietAt ?? Infinity, Math.min(lastBefore, last));
    // Adding or removing `continueRun` changes whether and when the run ends.
    const isEndMoved =
      document.commands.some(isContinueRunCommand) !== sortedCommands.some(isContinueRunCommand);
    const endsAt = isEndMoved
      ? Math.min(this.idleState.firstQuietAt ?? Infinity, this.newestAt, untilUs)
      : Infinity;
    const from = Math.min(differsAt, drainsAt, endsAt);
    if (from > this.newestAt) return ok(null);
    // Keep the run's history up to just before the first changed command, and recompute from there.
    this.restore(from - 1);
    if (from > 0) this.advance(from - 1);
    this.cut();
    if (at < from || from < differsAt) this.seek(Math.min(at, differsAt - 1));
    return ok(null);
  }

  /** Replaces the run's title and captions. Returns false if a caption waits for a new kind of event, which only a new run can count. */
  retell({ title, shows, beats }: ScenarioDoc): boolean {
    if (!this.run.watch.beats.follows(beats)) return false;
    this.givenScenario = { ...this.givenScenario, title, shows, beats };
    this.wordedMarks = new WeakMap();
    this.setCommands(this.document.commands);
    return true;
  }

  /** True if the trace records of all these kinds are kept from the start of the run. */
  keeps(kinds: readonly TraceKind[]): boolean {
    return kinds.every((kind) => this.options.keptKinds?.includes(kind));
  }

  /** True if `action` continues a run that has ended. A run that a violation or the memory budget stopped cannot be continued. */
  private revives(action: Action): boolean {
    return (
      isContinueRunCommand(action) &&
      this.state === 'ended' &&
      this.at < this.documentWith([{ ...action, at: this.at }]).untilUs
    );
  }

  private documentWith(commands: readonly ScenarioCommand[]): ScenarioDoc {
    const next =
      commands === this.givenScenario.commands ? this.givenScenario : { ...this.givenScenario, commands };
    const untilUs = this.options.isOpenEnded === true ? interactiveEndTime(next) : next.untilUs;
    return untilUs === next.untilUs ? next : { ...next, untilUs };
  }

  private setCommands(commands: readonly ScenarioCommand[]): void {
    this.document = this.documentWith(commands);
    this.run.scenario = this.document;
  }

  impossible(given: Action): RefusalStatement | null {
    const { schedule, world } = this.run;
    const action = resolveProcessRoles(given, world);
    const preconditions = schedule.preconditionState(this.document, world);
    const unfit = whySinkIsUnfit(action, world.now, this.document);
    const reason: RefusalStatement | null =
      whyActionIsImpossible(action, preconditions) ??
      whyUserActionIsRefused(action, preconditions) ??
      (unfit === null ? whyFaultIsFutile(action, world) : ['no.sink', unfit]);
    return reason && withAlternatives(reason, preconditions);
  }

  /* ---- looking -------------------------------------------------------------------------------------- */

  frame(): Frame {
    return frameOf(this.run);
  }

  marks(): readonly TimeAxisMark[] {
    const { marks } = this.analysisHistory.analysis;
    const captionedMarks = this.wordedMarks.get(marks) ?? withCaptionText(marks, this.document.beats);
    this.wordedMarks.set(marks, captionedMarks);
    return captionedMarks;
  }

  caption(): Caption {
    return this.run.watch.beats.caption(this.document.beats, this.at);
  }

  series(from: SimTime, to: SimTime, points: number): SeriesWindow {
    const { counter, series } = this.analysisHistory.analysis;
    return {
      ...series.window(from, to, points),
      ...(counter === null ? {} : { census: counter.curve(2 * points) }),
      marks: this.marks().filter((mark) => mark.at >= from && mark.at <= to),
    };
  }

  summary(from: SimTime, to: SimTime): RunRangeSummary {
    return summarizeTimeRange(this.recorded, from, to);
  }

  measureRange(range: TimeRange): RangeFigures {
    return measureTimeRange(this.recorded, range);
  }

  private get recorded(): RunWithMeasurements {
    return {
      run: this.run,
      meter: this.past.recorder.journal.meter,
      analysis: this.analysisHistory.analysis,
    };
  }

  tracks(query: TracksQuery): Tracks {
    const { journal, tracks: recorder } = this.past.recorder;
    const { analysis } = this.analysisHistory;
    return tracksOf({ scenario: this.document, recorder, journal, analysis, until: this.newestAt }, query);
  }

  /** Returns the trace records that match `filter`. Without `describe`, the filter's text is matched only against event kinds. */
  search(filter: TraceSearch, describe?: DescribeEvent): TraceWindow {
    if (this.history === null) return { records: [], matched: 0, oldestKept: this.traceLength };
    // Leave out trace records of the current microsecond that the run has not reached yet.
    const end = filter.before <= this.at ? this.traceLength : Infinity;
    const { keyframes, trace } = this.history;
    return trace.window({ ...filter, describe }, end, (n, at) =>
      this.givenUp(keyframes.before(n, at, this.document)),
    );
  }

  journal(from: SimTime, to: SimTime, shownFrom = from): WriteAndLagWindow {
    return this.past.recorder.journal.window(this.run, from, to, shownFrom);
  }

  slowestWrite(from: SimTime, to: SimTime): WriteId | null {
    return this.past.recorder.journal.slowestWrite(from, to);
  }

  worstLag(from: SimTime, to: SimTime, only: string | null): LagSampleRef | null {
    return this.past.recorder.journal.worstLag(from, to, only);
  }

  lagWaterfall(lag: LagSampleRef): LagWaterfall | null {
    return lag.at > this.newestAt ? null : this.past.recorder.journal.lagWaterfall(lag);
  }

  delivered(after: SimTime, preferred: RegionId): readonly RaftMessageRow[] {
    return this.history?.delivered.since(after, preferred) ?? [];
  }

  experiment(spec: ExperimentSpec): WithAndWithoutExperiment {
    const first = must(this.document.commands[spec.commands[0] ?? -1], 'first command of an experiment');
    const origin = {
      copy: () => this.copyAt(first.at - 1),
      journal: this.past.recorder.journal,
      checkTotalsAt: (at: SimTime) => this.analysisHistory.checkTotalsAt(at),
    };
    return new WithAndWithoutExperiment(origin, spec);
  }

  followWrite(from: SimTime, region: RegionId): NextWriteLookahead {
    // The write is followed on a copy of the run, which computes ahead in time slices, so that the main run does not wait for it.
    return new NextWriteLookahead(
      this.copyAt(Math.min(from, this.newestAt)),
      this.past.recorder.journal,
      from,
      region,
    );
  }

  findCaptions(): CaptionFinder {
    // Playback waits for this copy, and cloning a large run is several times faster than restoring and replaying it.
    return new CaptionFinder((at) => (at === this.at ? this.run.clone() : this.copyAt(at)));
  }

  freezesAt(region: RegionId): SimTime | null {
    return findPrepareMergeTime(this.copyAt(this.at), region);
  }

  followCommand(write: UserWriteProgress['write']): UserWriteLookahead {
    return new UserWriteLookahead(this.copyAt(write.at - 1), write);
  }

  sorter(changefeed: ChangefeedId, key: string): SorterView {
    return sorterViewOf(
      this.run,
      changefeed,
      key,
      this.search({ ...SORTER_TRACE_FILTER, before: this.at }, undefined),
    );
  }

  raftMessage(name: RaftMessageRef): RaftMessageContent | null {
    return this.past.delivered.contentOf(name, this.run.world);
  }

  spaceTime(
    from: SimTime,
    to: SimTime,
    region: RegionId = 0,
    contentOf?: MessageDisplayOptions['contentOf'],
    marksKind?: MessageDisplayOptions['marksKind'],
  ): SpaceTimeDiagramData {
    const { history } = this;
    if (history === null) throw new AssertionError('an engine without history cannot draw the past');
    const copy = this.givenUp(history.keyframes.nearest(Math.max(0, from - 1), this.document));
    return buildSpaceTimeDiagram(copy, Math.max(0, from), to, Math.max(this.newestAt, this.at), {
      region,
      contentOf,
      marksKind,
    });
  }

  committed(process: ProcessId, since: SqlHistoryPosition): SqlHistory | null {
    return committedTxnsIn(this.run.world, process, since);
  }

  scrape(): Scrape {
    const { run } = this;
    const { at, samples } = this.analysisHistory.analysis.collector.scrape(run.world);
    return {
      at,
      samples: hasReadWorkloads(run.scenario) ? [...samples, ...readClientMetrics(run)] : samples,
    };
  }

  get runAtCursor(): Run {
    return this.run;
  }

  analysisAtCursor(): RunAnalysis {
    const { analysisHistory, history, run } = this;
    return history === null ? analysisHistory.analysis : analysisHistory.chronicleAt(run, history.keyframes);
  }

  linkFingerprint(until: SimTime): LinkFingerprint {
    return this.prints.upTo(until);
  }

  differsFrom(fingerprint: LinkFingerprint): SimTime | null {
    const until = Math.min(
      this.document.untilUs,
      firstDifferingTime(this.givenScenario.commands, this.document.commands),
    );
    return this.prints.differsFrom(fingerprint, until, this.ended ? this.at : null);
  }

  /* ---- history -------------------------------------------------------------------------------------- */

  private get past(): History {
    return must(this.history, 'history of an engine that is asked about the past');
  }

  /** Returns a copy of the run at `at`, or before its first item if `at` is −1. No checks run on the copy. */
  copyAt(at: SimTime): Run {
    const copy = this.past.keyframes.nearest(at, this.document);
    // Replay the copy with the violations that the first pass found, so that its trace records get the same sequence numbers.
    if (at >= 0) this.givenUp(copy).advance(Math.min(at, this.newestAt), Infinity);
    copy.checker = null;
    if (at > this.newestAt) copy.advance(at, Infinity);
    return copy;
  }

  private restore(at: SimTime): void {
    const { history } = this;
    if (history === null) throw new AssertionError('an engine without history cannot go back');
    const restored = history.keyframes.takeBack(this.run, at);
    // A run that was restored in place still has its observers.
    if (restored !== this.run) this.follow(restored);
    history.delivered.clear();
    history.trace.restored(this.run.world.traceLength);
  }

  /**
   * Recomputes the run from just before `from` up to the current time, by which `executed` commands are done. Used when a new command moves
   * the run's end but changes nothing that the servers did.
   */
  private redo(from: SimTime, executed: number): void {
    const { at, newestSometimes, options } = this;
    const { expectsCommands, world } = this.run;
    const traceLength = world.traceLength;
    const hadDrained = this.drained;
    if (this.history === null) {
      const startResult = startRun(this.document, false, options.memoryBytes);
      assert(startResult.ok, 'a cluster that was built before cannot be built again');
      this.analysisHistory = new AnalysisHistory(this.document, false, options.checks);
      this.follow(startResult.value);
    } else {
      this.restore(from - 1);
      if (from > 0) this.advance(from - 1);
    }
    this.cut();
    this.newestSometimes = newestSometimes;
    this.run.expectsCommands = expectsCommands;
    this.isUnseen = (record) => {
      const isNew =
        record.at === at && this.run.schedule.executed === executed && record.n >= traceLength - 1;
      return isNew || (record.event.kind === 'run.drained' && !hadDrained);
    };
    this.advance(at);
    this.isUnseen = null;
  }

  /** Prepares a temporary copy of the run for a replay: it repeats earlier findings and runs no checks. */
  private givenUp(copy: Run): Run {
    copy.checker = this.analysisHistory.memory;
    return copy;
  }

  /** True once the condition of `advanceUntil` is met. */
  private get hasMet(): boolean {
    return this.waiting !== null && this.waiting.met !== null;
  }

  /**
   * Call after advancing. If the run has got further than ever before, records the new limit, and saves a state snapshot (keyframe) if one
   * is due.
   */
  private note(spacing = KEYFRAME_SPACING): void {
    const { world } = this.run;
    if (world.handled < this.newestHandled || world.now < this.newestAt) return;
    this.newestAt = world.now;
    this.newestHandled = world.handled;
    this.idleState = this.run.watch.rest;
    if (this.history === null) return;
    const { keyframes, replayCheck, selfTest } = this.history;
    if (!keyframes.maybeKeep(this.run, spacing)) return;
    selfTest.onKept(this.run, keyframes, replayCheck, this.analysisHistory.memory);
    this.analysisHistory.maybeKeep();
  }

  /** Discards everything computed beyond the current time, which becomes the latest time computed. */
  private cut(): void {
    const { history, run } = this;
    this.prints.truncate(run.sampledAt);
    this.newestAt = run.world.now;
    this.newestHandled = run.world.handled;
    this.newestSometimes = run.world.sometimesTotal;
    this.idleState = run.watch.rest;
    if (history === null) return;
    history.replayCheck.truncate(run.world.traceLength);
    history.trace.truncate(run.world.traceLength);
    history.recorder.truncate(run);
    history.keyframes.truncate(run);
    this.analysisHistory.cut(run, history.keyframes);
  }

  /** Makes `run` the engine's run, and adds the engine's observers to it. Call once for each `Run` object. */
  private follow(run: Run): void {
    const { history, observers } = this;
    const { world } = run;
    this.run = run;
    run.checker = this.analysisHistory;
    run.observe({
      onRecord: (record) => {
        const isNew = history === null || history.replayCheck.note(record, world.fingerprint.short);
        history?.trace.note(record, isNew);
        if (isNew && this.isUnseen?.(record) !== false)
          for (const each of observers.having.onRecord) each.onRecord(record);
        if (this.waiting?.onRecord(record) === true) run.halt();
      },
      onSample: () => {
        this.prints.note(world.now, world.fingerprint);
        if (this.waiting?.onSample(run.watch.lags, world.now) === true) run.halt();
      },
    });
    world.observe({
      onSometimes: (id, process, region, at) => {
        if (world.sometimesTotal <= this.newestSometimes) return;
        this.newestSometimes = world.sometimesTotal;
        for (const each of observers.having.onSometimes) each.onSometimes(id, process, region, at);
      },
    });
    if (history === null) return;
    run.observe(history.recorder.journal.meter);
    run.observe(history.recorder);
    world.observe({ onDelivered: (batch, forecast) => history.delivered.note(batch, forecast, world) });
  }
}
