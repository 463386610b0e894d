import { assert, must } from '../base/assert.ts';
import type { Result } from '../base/result.ts';
import { ok } from '../base/result.ts';
import { isDeepEqual } from '../base/deep-equal.ts';
import type { TraceFilter } from '../engine/api.ts';
import { createEngineCore } from '../engine/core.ts';
import type { EngineCore } from '../engine/core.ts';
import { performClickedAction } from '../engine/free-play.ts';
import { PairedRunComparison } from '../engine/outcome/comparison.ts';
import type { ComparedRun } from '../engine/outcome/comparison.ts';
import { finished, unfinished, type Slice } from '../jobs/until-done.ts';
import { displayNames, nameWordsEn } from '../model/names.ts';
import type { UserActionOptions } from '../model/user-action-options.ts';
import type { Action } from '../model/command.ts';
import type { RunCondition } from '../model/condition.ts';
import type { Frame } from '../model/frame.ts';
import type { Effect } from '../model/outcome.ts';
import type { TimeAxisMark } from '../model/series.ts';
import type {
  CaptionTimes,
  ExperimentSpec,
  ExperimentState,
  WriteReplicationProgress,
  UserWriteProgress,
} from '../model/experiment.ts';
import type { RegionId } from '../model/ids.ts';
import type { SimTime } from '../model/time.ts';
import type { TraceEvent, TraceKind, TraceRecord } from '../model/trace.ts';
import { headlessEndTime } from '../scenario/document/continuation.ts';
import type { ScenarioCommand, ScenarioDoc } from '../scenario/document/document.ts';
import type { LinkFingerprint } from '../scenario/link/fingerprint.ts';
import type { DisasterDrillRunner } from './drills.ts';
import { PreviousRunCache } from './previous-run.ts';
import { LastComputationCache } from './last-computation-cache.ts';
import type {
  EditReply,
  EngineCalls,
  LoadReply,
  RunUntilReply,
  AdvanceReply,
  RefusalReason,
  TraceFormat,
} from './protocol.ts';
import { TXN_TIMELINE_FILTER, TxnTimelineReader } from '../model/txn-timeline-reader.ts';
import type { ViolationToExplain, TimeSlicedTask } from '../engine/fork/index.ts';
import type { Comparison, BranchPoint, TriesAssistant } from '../engine/tries/index.ts';
import type { PlayedTry } from '../engine/tries/played-try.ts';
import type { TriesReport, TriesStep, TryRun } from '../model/tries.ts';
import type { TriesRequest } from '../scenario/document/tries.ts';
import type { InvestigatedRun } from '../engine/postmortem/index.ts';
import type { Postmortem } from '../model/postmortem.ts';
import type { PostmortemRequest } from '../scenario/write-up/source.ts';
import type { MessageFlowRecorder } from '../engine/flow/index.ts';
import type { MessageFlow, MessageFlowSpec } from '../model/flow.ts';
import type { ForkExplanation, PreventingRuleResult } from '../model/fork.ts';
import type { WriteReplay } from '../engine/waterfall/replay.ts';
import type { WriteLatencyWaterfall, WriteId } from '../model/waterfall.ts';

/** The number of simulation events handled between two checks of the time budget: well below a millisecond of work. */
const SLICE_ITEMS = 64;
/**
 * While a seek is further than this from its target time, it saves fewer keyframes, because users mostly look around the time that they
 * seek to.
 */
const NEAR_SEEK_TARGET_US = 5_000_000;

/** Loads `engine/readings.ts` on first use, since a story plays without inspections, reports or English text. */
const readings = () => import('../engine/readings.ts');
const flows = () => import('../engine/flow/index.ts');

/** Encodes the frames and timeline marks that the host returns. */
export interface FrameEncoder<F, M> {
  frame(frame: Frame): F;
  marks(marks: readonly TimeAxisMark[]): M;
}

/** An incremental search. Its progress is the fraction done. */
interface Search<T> {
  readonly work: TimeSlicedTask<T>;
  state: Slice<T, number>;
}

/** Creates the empty caches for computations that continue from call to call. Each computation holds copies of a run. */
function noWork() {
  return {
    drills: new LastComputationCache<DisasterDrillRunner>(),
    // The narration measures one action while a click on another action's flag looks for the end of that one.
    experiments: new LastComputationCache<ReturnType<EngineCore['experiment']>>(2),
    ownWrites: new LastComputationCache<ReturnType<EngineCore['followCommand']>>(),
    captionFinders: new LastComputationCache<ReturnType<EngineCore['findCaptions']>>(),
    followers: new LastComputationCache<ReturnType<EngineCore['followWrite']>>(),
    writeReplays: new LastComputationCache<WriteReplay>(),
    // The page asks for the messages of the selected write and of the last action together.
    recorders: new LastComputationCache<MessageFlowRecorder>(2),
    forks: new LastComputationCache<Search<ForkExplanation>>(),
    ruleSearches: new LastComputationCache<Search<PreventingRuleResult>>(),
    branchPoints: new LastComputationCache<Result<BranchPoint>>(),
    postmortems: new LastComputationCache<Search<Result<InvestigatedRun>>>(),
    tries: new LastComputationCache<{ comparison: Comparison; work: ReturnType<Comparison['run']> }>(),
    triesAssistants: new LastComputationCache<TriesAssistant>(),
    comparisons: new LastComputationCache<Result<PairedRunComparison>>(),
  };
}

/** Serves the page's calls to the engine. It enforces their time budgets, because the engine may not read a clock. */
export class EngineHost<F, M> implements EngineCalls<F, M> {
  private loaded: EngineCore | null = null;
  private previousRuns = new PreviousRunCache();
  private prepared: { readonly key: unknown; readonly built: Result<EngineCore> } | null = null;
  private work = noWork();
  /** The fingerprints that came with a link, against which the loaded run is compared. */
  private compared: LinkFingerprint | null = null;

  constructor(private readonly carrier: FrameEncoder<F, M>) {}

  async load(
    scenario: ScenarioDoc,
    fingerprint: LinkFingerprint | null = null,
    keptKinds: readonly TraceKind[] = [],
    wantedAt = 0,
  ): Promise<Result<LoadReply<F>>> {
    const cachedEngine = fingerprint === null ? this.previousRuns.take(scenario, wantedAt) : null;
    const engineResult = cachedEngine === null ? this.build(scenario, keptKinds, wantedAt) : ok(cachedEngine);
    this.prepared = null;
    if (!engineResult.ok) return engineResult;
    this.previousRuns.keep(this.loaded, engineResult.value);
    this.work = noWork();
    this.compared = fingerprint;
    this.loaded = engineResult.value;
    const frame = this.carrier.frame(engineResult.value.frame());
    return ok({
      untilUs: engineResult.value.doc.untilUs,
      frame,
      commands: engineResult.value.doc.commands,
    });
  }

  async prepare(
    scenario: ScenarioDoc,
    keptKinds: readonly TraceKind[],
    at: SimTime,
    budgetMs: number,
  ): Promise<Slice<null>> {
    const engineResult = this.build(scenario, keptKinds, at);
    // A document that cannot be built is reported when it is loaded.
    if (!engineResult.ok) return finished(null);
    advanceWithin(budgetMs, engineResult.value, at);
    return engineResult.value.ended || engineResult.value.at >= at ? finished(null) : unfinished(null);
  }

  async unload(): Promise<void> {
    this.loaded = null;
    this.prepared = null;
    this.previousRuns = new PreviousRunCache();
    this.work = noWork();
  }

  async advance(cursor: SimTime, budgetMs: number): Promise<AdvanceReply<F, M>> {
    advanceWithin(budgetMs, this.engine, Math.floor(cursor));
    return this.moved();
  }

  async seek(at: SimTime, budgetMs: number): Promise<AdvanceReply<F, M>> {
    this.engine.seek(Math.min(at, this.engine.newest));
    return this.advance(at, budgetMs);
  }

  async runUntil(condition: RunCondition, budgetMs: number, until = Infinity): Promise<RunUntilReply<F, M>> {
    const { describe } = await readings();
    const { engine } = this;
    const deadlineMs = performance.now() + budgetMs;
    let metCondition: string | null = null;
    while (metCondition === null && !engine.ended) {
      ({ met: metCondition } = engine.advanceUntil(
        condition,
        describe,
        Math.min(until, engine.doc.untilUs),
        SLICE_ITEMS,
      ));
      if (engine.at >= until || performance.now() >= deadlineMs) break;
    }
    return { ...this.moved(), met: metCondition };
  }

  async step(what: 'event' | 'message' | 'tick'): Promise<AdvanceReply<F, M>> {
    this.engine.step(what);
    return this.moved();
  }

  async act(action: Action, mode?: UserActionOptions): Promise<Result<EditReply<F, M>, RefusalReason>> {
    const editResult =
      mode === undefined ? this.engine.act(action) : performClickedAction(this.engine, action, mode);
    return editResult.ok ? ok(this.changed()) : editResult;
  }

  async rewrite(commands: readonly ScenarioCommand[]): Promise<Result<EditReply<F, M>, RefusalReason>> {
    const rewriteResult = this.engine.rewrite(commands);
    return rewriteResult.ok ? ok(this.changed()) : rewriteResult;
  }

  async retell(scenario: ScenarioDoc, keptKinds: readonly TraceKind[]): Promise<void> {
    if (this.engine.keeps(keptKinds) && this.engine.retell(scenario)) return;
    const engineResult = this.build(scenario, keptKinds, 0);
    assert(engineResult.ok, 'a cluster that was built before cannot be built again');
    this.loaded = engineResult.value;
    this.prepared = null;
    this.compared = null;
    this.work = noWork();
  }

  async experiment(
    spec: ExperimentSpec,
    now: SimTime,
    until: SimTime,
    budgetMs: number,
    followsUs = 0,
  ): Promise<ExperimentState | null> {
    const { engine } = this;
    if (spec.commands.some((index) => engine.doc.commands[index] === undefined)) return null;
    const experiment = this.work.experiments.get(engine.doc.commands, spec, () => engine.experiment(spec));
    within(
      budgetMs,
      () => experiment.follow(now, followsUs, SLICE_ITEMS) && experiment.advance(until, SLICE_ITEMS),
    );
    return experiment.view(now);
  }

  async compare(a: ComparedRun, b: ComparedRun, budgetMs: number): Promise<Slice<Result<readonly Effect[]>>> {
    const comparisonResult = this.work.comparisons.get(null, [a, b], () => PairedRunComparison.of(a, b));
    if (!comparisonResult.ok) return finished(comparisonResult);
    within(budgetMs, () => comparisonResult.value.advance(SLICE_ITEMS));
    const { effects } = comparisonResult.value;
    return effects === null ? unfinished(null) : finished(ok(effects));
  }

  async findFork(failure: ViolationToExplain, budgetMs: number): Promise<Slice<ForkExplanation, number>> {
    const { buildForkExplanation } = await import('../engine/fork/index.ts');
    return goOn(
      this.work.forks.get(null, failure, () => ({
        work: buildForkExplanation(failure),
        state: unfinished(0),
      })),
      budgetMs,
    );
  }

  async findRule(
    scenario: ScenarioDoc,
    given: string | null,
    budgetMs: number,
  ): Promise<Slice<PreventingRuleResult, number>> {
    const { findRuleBehindViolation, rerunWithRuleOn } = await import('../engine/fork/index.ts');
    const startRuleSearch = () => ({
      work: given === null ? findRuleBehindViolation(scenario) : rerunWithRuleOn(scenario, given),
      state: unfinished(0),
    });
    return goOn(this.work.ruleSearches.get(null, [scenario, given], startRuleSearch), budgetMs);
  }

  async tries(
    request: TriesRequest,
    budgetMs: number,
    delivered: ReadonlyMap<string, PlayedTry | null> = new Map(),
  ): Promise<Slice<Result<TriesReport>, TriesStep>> {
    const { Comparison, BranchPoint } = await import('../engine/tries/index.ts');
    const { scenario, at, toggled, ...continuations } = request;
    const branchPoint = this.work.branchPoints.get(null, [scenario, at, toggled], () =>
      BranchPoint.of(request),
    );
    if (!branchPoint.ok) return finished(branchPoint);
    const { comparison, work } = this.work.tries.get(branchPoint, continuations, () => {
      const started = new Comparison(branchPoint.value, request.until);
      return { comparison: started, work: started.run(request) };
    });
    comparison.deliver(delivered);
    const deadlineMs = performance.now() + budgetMs;
    for (let step = work.next(); ; step = work.next()) {
      if (step.done === true) {
        this.work.tries = new LastComputationCache();
        return finished(ok(step.value));
      }
      if (performance.now() >= deadlineMs) return unfinished(step.value);
    }
  }

  async postmortem(
    request: PostmortemRequest,
    budgetMs: number,
  ): Promise<Slice<Result<Postmortem | null>, number>> {
    const { investigate } = await import('../engine/postmortem/index.ts');
    const search = this.work.postmortems.get(null, request, () => ({
      work: investigate(request),
      state: unfinished(0),
    }));
    const slice = goOn(search, budgetMs);
    if (!slice.done) return slice;
    return finished(slice.value.ok ? ok(slice.value.value.postmortem) : slice.value);
  }

  async assistTries(request: TriesRequest, run?: TryRun): Promise<PlayedTry | null> {
    const { TriesAssistant } = await import('../engine/tries/index.ts');
    return this.work.triesAssistants.get(null, [], () => new TriesAssistant()).play({ request, run });
  }

  async followWrite(
    from: SimTime,
    region: RegionId,
    budgetMs: number,
  ): Promise<Slice<WriteReplicationProgress | null>> {
    const { engine } = this;
    const follower = this.work.followers.get(engine.doc.commands, [from, region], () =>
      engine.followWrite(from, region),
    );
    return within(budgetMs, () => follower.advance(SLICE_ITEMS))
      ? finished(follower.followed)
      : unfinished(null);
  }

  async followCommand(
    write: UserWriteProgress['write'],
    until: SimTime,
    budgetMs: number,
  ): Promise<UserWriteProgress> {
    const { engine } = this;
    const follower = this.work.ownWrites.get(engine.doc.commands, write, () => engine.followCommand(write));
    within(budgetMs, () => follower.advance(until, SLICE_ITEMS));
    return follower.followed;
  }

  async waterfall(id: WriteId, budgetMs: number): Promise<Slice<WriteLatencyWaterfall | null>> {
    const { WriteReplay } = await import('../engine/waterfall/replay.ts');
    const { engine } = this;
    if (id.at > engine.newest) return finished(null);
    const replay = this.work.writeReplays.get(engine.doc.commands, id, () => new WriteReplay(engine, id));
    return within(budgetMs, () => replay.advance(engine.newest, SLICE_ITEMS))
      ? finished(replay.waterfall)
      : unfinished(null);
  }

  async flow(spec: MessageFlowSpec, budgetMs: number): Promise<Slice<MessageFlow | null>> {
    const { buildMessageFlow, messageRecordingEndTime, MessageFlowRecorder } = await flows();
    const { engine } = this;
    const createRecorder = () => new MessageFlowRecorder(engine.copyAt(spec.from - 1));
    const recorder = this.work.recorders.get(engine.doc.commands, [spec.from], createRecorder);
    if (!within(budgetMs, () => recorder.advance(messageRecordingEndTime(spec), SLICE_ITEMS)))
      return unfinished(null);
    return finished(recorder.isFull ? null : buildMessageFlow(spec, recorder.recording));
  }

  async findCaptions(until: SimTime, budgetMs: number): Promise<CaptionTimes> {
    const { engine } = this;
    const finder = this.work.captionFinders.get(engine.doc, [], () => engine.findCaptions());
    within(budgetMs, () => finder.advance(engine.at, until, SLICE_ITEMS).reached >= until);
    return finder.advance(engine.at, until, 0);
  }

  async exportTrace(scenario: ScenarioDoc, until: SimTime, format: TraceFormat): Promise<Result<string>> {
    const { formatTraceJsonl, formatPerfettoTrace, recordForExport, formatShivizLog } =
      await import('../engine/export/index.ts');
    const recording = recordForExport({ ...scenario, untilUs: Math.max(1, until) });
    if (!recording.ok) return recording;
    const formatTrace = { perfetto: formatPerfettoTrace, shiviz: formatShivizLog, jsonl: formatTraceJsonl }[
      format
    ];
    return ok(`${formatTrace(recording.value, null).join('\n')}\n`);
  }

  inspect: EngineCalls['inspect'] = async (ref) => (await readings()).inspectEntity(this.engine, ref);
  trace: EngineCalls['trace'] = async (filter) => {
    const describe = filter.text === '' ? undefined : (await readings()).describe;
    const searchResult = this.engine.search(filter, describe);
    return {
      ...searchResult,
      records: searchResult.records.map((record) => withoutBytes(record, filter.cells === true)),
    };
  };
  private readonly timelines = new TxnTimelineReader();
  transactions: EngineCalls['transactions'] = async (now, followed) =>
    this.timelines.upTo(
      now,
      this.engine.search({ ...TXN_TIMELINE_FILTER, before: now }, undefined).records,
      followed,
    );
  log: EngineCalls['log'] = async (filter, isFolded) => {
    const [{ describe }, { allLogLines, notableLines }] = await Promise.all([
      readings(),
      import('./log-lines.ts'),
    ]);
    // A search of the log matches both a line's raw text and its text with the page's display names and short timestamps.
    const names = displayNames(this.engine.doc, nameWordsEn);
    const inBothNames = (event: TraceEvent) => `${describe(event)}\n${describe(event, names)}`;
    const search = (traceFilter: TraceFilter) => this.engine.search(traceFilter, inBothNames);
    const log = (isFolded ? notableLines : allLogLines)(search, filter);
    return {
      ...log,
      lines: log.lines.map((line) => ({ ...line, record: withoutBytes(line.record, false) })),
    };
  };
  impossible: EngineCalls['impossible'] = async (actions) =>
    actions.map((action) => this.engine.impossible(action));
  summary: EngineCalls['summary'] = async (from, to) => this.engine.summary(from, to);
  measureRange: EngineCalls['measureRange'] = async (range) => this.engine.measureRange(range);
  series: EngineCalls['series'] = async (from, to, points) => this.engine.series(from, to, points);
  journal: EngineCalls['journal'] = async (...args) => this.engine.journal(...args);
  slowestWrite: EngineCalls['slowestWrite'] = async (from, to) => this.engine.slowestWrite(from, to);
  worstLag: EngineCalls['worstLag'] = async (...args) => this.engine.worstLag(...args);
  lagWaterfall: EngineCalls['lagWaterfall'] = async (lag) => this.engine.lagWaterfall(lag);
  raftMessage: EngineCalls['raftMessage'] = async (name) => this.engine.raftMessage(name);
  sorter: EngineCalls['sorter'] = async (...args) => this.engine.sorter(...args);
  delivered: EngineCalls['delivered'] = async (after, preferred) => this.engine.delivered(after, preferred);
  tracks: EngineCalls['tracks'] = async (query) => this.engine.tracks(query);
  spaceTime: EngineCalls['spaceTime'] = async (from, to, region) => {
    const { messageSummarizer, isNewEventKind } = await flows();
    return this.engine.spaceTime(from, to, region, messageSummarizer(), isNewEventKind);
  };
  written: EngineCalls['written'] = async () => (await readings()).writtenFilesOf(this.engine);
  committed: EngineCalls['committed'] = async (process, since) => this.engine.committed(process, since);
  forecasts: EngineCalls['forecasts'] = async () => (await this.drilling()).forecasts();
  rehearse: EngineCalls['rehearse'] = async (at, way) => (await this.drilling()).rehearse(at, way);
  report: EngineCalls['report'] = async () => (await readings()).reportAtCursor(this.engine);
  huntJob: EngineCalls['huntJob'] = async (job) =>
    (await import('../engine/hunt/job.ts')).runFailureSearchJob(job);
  layoutJob: EngineCalls['layoutJob'] = async (job) =>
    (await import('../engine/layouts/play.ts')).simulateLayoutJob(job);
  pointJob: EngineCalls['pointJob'] = async (scenario) =>
    (await import('../engine/figures/trade-off-point.ts')).simulateTradeOffPoint(scenario);
  document: EngineCalls['document'] = async () => this.engine.savedDoc;
  linkFingerprint: EngineCalls['linkFingerprint'] = async (until) => this.engine.linkFingerprint(until);

  private get engine(): EngineCore {
    return must(this.loaded, 'loaded scenario');
  }

  /** Returns the prepared run if it has these arguments. Otherwise builds a new run, which replaces the prepared one. */
  private build(scenario: ScenarioDoc, keptKinds: readonly TraceKind[], at: SimTime): Result<EngineCore> {
    const key = [scenario, keptKinds, at];
    if (this.prepared === null || !isDeepEqual(this.prepared.key, key))
      this.prepared = {
        key,
        built: createEngineCore(scenario, { history: true, keptKinds, isOpenEnded: true }),
      };
    return this.prepared.built;
  }

  private async drilling(): Promise<DisasterDrillRunner> {
    const { DisasterDrillRunner } = await import('./drills.ts');
    const { doc: scenario } = this.engine;
    return this.work.drills.get(
      scenario,
      [],
      () =>
        new DisasterDrillRunner(
          { ...scenario, untilUs: headlessEndTime(scenario, this.engine.newest) },
          () => this.engine.doc === scenario,
        ),
    );
  }

  private changed(): EditReply<F, M> {
    const { commands, untilUs } = this.engine.doc;
    return { ...this.moved(), commands, untilUs };
  }

  private moved(): AdvanceReply<F, M> {
    const { engine } = this;
    this.previousRuns.makeRoomFor(engine);
    return {
      frame: this.carrier.frame(engine.frame()),
      newest: engine.newest,
      keyframeAt: engine.keyframeAt,
      marks: this.carrier.marks(engine.marks()),
      tryNext: engine.caption().tryNext,
      differsFrom: this.compared === null ? null : engine.differsFrom(this.compared),
    };
  }
}

/**
 * Removes the data that a sink wrote from a trace record, since the event log never shows it and a file of megabytes would be copied on
 * every request. With `keepsCells`, the cells of rows sent to a queue stay.
 */
function withoutBytes(record: TraceRecord, keepsCells: boolean): TraceRecord {
  const { event } = record;
  if (event.kind === 'queue.appended' && keepsCells) {
    // Keep only the row's cells, which in Canal-JSON come last.
    const messageValues = event.messageValues.map((value) =>
      value.slice(Math.max(0, value.indexOf('"old":'))),
    );
    return { ...record, event: { ...event, messageValues } };
  }
  if (event.kind === 'queue.appended')
    return { ...record, event: { ...event, messageKeys: [], messageValues: [] } };
  if (event.kind === 'sql.committed') return { ...record, event: { ...event, texts: [] } };
  return event.kind === 'storage.put' ? { ...record, event: { ...event, body: '' } } : record;
}

function advanceWithin(budgetMs: number, engine: EngineCore, until: SimTime): void {
  const deadlineMs = performance.now() + budgetMs;
  while (engine.at < until && !engine.ended) {
    engine.advance(until, SLICE_ITEMS, until - engine.at > NEAR_SEEK_TARGET_US);
    if (performance.now() >= deadlineMs) break;
  }
  // Also handle the items that are due at exactly `until`, since they belong to this frame.
  if (engine.at === until) engine.advance(until);
}

function goOn<T>(search: Search<T>, budgetMs: number): Slice<T, number> {
  within(budgetMs, () => {
    if (search.state.done) return true;
    const step = search.work.next();
    search.state = step.done === true ? finished(step.value) : unfinished(step.value);
    return false;
  });
  return search.state;
}

/** Repeats `step` until it returns true, or the time budget is spent. Returns false in the latter case. */
function within(budgetMs: number, step: () => boolean): boolean {
  const deadlineMs = performance.now() + budgetMs;
  while (!step()) if (performance.now() >= deadlineMs) return false;
  return true;
}
