import { must } from '../../base/assert.ts';
import { ok, type Result } from '../../base/result.ts';
import { isDeepEqual } from '../../base/deep-equal.ts';
import { crashedRunResults, type PointResults } from '../../model/trade-off.ts';
import { NO_CLICKS, type Authorship } from '../../scenario/document/authorship.ts';
import { WHOLE_DOCUMENT } from '../../scenario/document/differences.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import { omitDefaults } from '../../scenario/document/omit-defaults.ts';
import { libraryDoc } from '../../scenario/library/index.ts';
import type { Viewpoint } from '../../scenario/link/viewpoint.ts';
import { tradeOffDialOf, TRADE_OFF_DIALS } from '../../scenario/trade-off/dials.ts';
import {
  linkNameOfChartPoint,
  planVary,
  type PlannedChartPoint,
  type VaryPlan,
} from '../../scenario/trade-off/plan.ts';
import { formatVary, parseVary, type VaryRequest } from '../../scenario/trade-off/request.ts';
import { describeTradeOff } from '../narration/trade-off.ts';
import { say } from '../strings/index.ts';
import { RECORDED_RESULTS } from '../subjects/recorded.ts';
import type { UiState } from './store.ts';
import { showTool } from './tools.ts';
import {
  leaveTradeOff,
  isTradeOffPlotAvailable,
  type TradeOffState,
  type TradeOffServices,
} from './trade-off.ts';
import type { Version } from './history.ts';
import type { SimTime } from '../../model/time.ts';

/**
 * Computes the points of a trade-off plot, one run for each value of a setting, and opens the selected point's run. It lives until the user
 * leaves the plot.
 */
export class TradeOffRunner {
  /** The scenario that is varied. `authorship` says which of its commands are the user's. */
  readonly scenario: ScenarioDoc;
  readonly authorship: Authorship;
  private readonly recorded: VaryPlan | null;
  /** The point of the story's prerecorded trade-off plot whose run is already open when the plot opens. */
  private readonly resumed: PlannedChartPoint | undefined;
  /** Opening the points of one plot is one step of undo. */
  private readonly gesture = {};
  /** Aborting this controller ends the computation of the plot's points. */
  private computing = new AbortController();

  constructor(
    private readonly services: TradeOffServices,
    present: Version,
  ) {
    const openDocument = present.document;
    const story = libraryDoc(openDocument.id);
    const plan = story && planVary(story, [], { over: [] });
    this.recorded = plan?.ok === true ? plan.value : null;
    this.resumed = this.recorded?.points.find(({ run }) => isSameRun(run, openDocument));
    this.scenario = (this.resumed && story) ?? openDocument;
    this.authorship = this.resumed ? NO_CLICKS : { clicks: present.clicks, captioned: present.captioned };
  }

  /** Opens the trade-off that `flags` describe. If a link's flags are invalid, its run stays open, with a warning. */
  async begin(flags: string, point: string | undefined, at: SimTime | null): Promise<void> {
    const { store } = this.services;
    store.setState({
      tradeOff: { runner: this, plan: null, answers: [], chosen: null, sentence: say.tradeOff.choose },
      chosenPicture: null,
    });
    const unsubscribe = store.subscribe((state, before) => {
      if (this.state === null) {
        unsubscribe();
        this.computing.abort();
      } else if (this.isLeft(state, before)) leaveTradeOff(store);
      else if (state.language !== before.language) this.update({});
    });
    if (store.getState().playing || !isTradeOffPlotAvailable(store.getState())) return leaveTradeOff(store);
    if (flags === '' && !this.hasDial) return showTool(this.services.controller, 'range');

    const request = parseVary(flags);
    const plan = request.ok ? this.plan(request.value) : request;
    if (!plan.ok) return store.setState({ tradeOff: null, banner: say.tradeOff.badLink(plan.error) });
    const linkedPoint = plan.value.points.find((each) => linkNameOfChartPoint(each) === point);
    if (point !== undefined && linkedPoint === undefined)
      store.setState({ banner: say.errors.ignored('point') });
    await this.run(plan.value, linkedPoint, at);
  }

  /**
   * True if the story has a prerecorded trade-off plot that applies. It applies only if the user has issued no commands, since the recorded
   * runs do not contain them.
   */
  get hasDial(): boolean {
    return this.authorship.clicks.length === 0 && tradeOffDialOf(this.scenario) !== null;
  }

  /** The view state that a link needs, besides `scenario`, to open this trade-off plot. */
  get viewpoint(): Partial<Viewpoint> {
    const { plan, chosen } = this.state ?? {};
    return {
      ...this.authorship,
      vary: plan ? formatVary(plan.request) : '',
      ...(chosen && { point: linkNameOfChartPoint(chosen) }),
    };
  }

  /** True if the version is the run of one of this plot's points. */
  isStaged(version: Version | undefined): boolean {
    return version?.gesture === this.gesture;
  }

  plan(request: VaryRequest): Result<VaryPlan> {
    return planVary(this.scenario, this.authorship.clicks, request);
  }

  /** Computes the runs that are not known yet, those of the chosen value first. */
  run(plan: VaryPlan, chosen = this.firstPointOf(plan), at: SimTime | null = null): Promise<void> {
    let answers = plan.runs.map((run) => this.answerTo(run));
    const first = plan.points.flatMap(({ value, run }) => (value === chosen.value ? run : []));
    const jobs = [...new Set([...first, ...plan.runs])].filter(
      (run) => answers[plan.runs.indexOf(run)] === null,
    );
    this.computing.abort();
    const computing = new AbortController();
    this.computing = computing;
    this.update({ plan, answers, chosen });
    void this.services
      .startJobQueue(computing.signal)
      .run(
        jobs,
        // If the browser ends a worker, only its point is lost.
        (engine, run) => engine.pointJob(run).catch(crashedRunResults),
        (answer, index) => {
          answers = answers.map((known, i) => (plan.runs[i] === jobs[index] ? answer : known));
          this.update({ answers });
          return true;
        },
      )
      .finally(() => computing.abort());
    return this.stage(chosen, at);
  }

  /** Selects a point without loading its run, so that the sentence and the table follow the slider at once. */
  choose(chosen: PlannedChartPoint): void {
    this.update({ chosen });
  }

  /**
   * Opens the run of one point of the plot, at the playhead's time or at a link's time `linkedAt`. That time may lie beyond the end of the
   * original run.
   */
  async stage(point: PlannedChartPoint, linkedAt: SimTime | null = null): Promise<void> {
    const { controller } = this.services;
    const { run: document, clicks } = point;
    const dial = this.state?.plan?.dial;
    const usualAt = dial ? TRADE_OFF_DIALS[dial].showsAt : Math.floor(document.untilUs / 2);
    this.choose(point);
    const openingTime = (playhead: SimTime) => {
      const now = linkedAt ?? playhead;
      // At the very start or end of a run there is nothing to see, so open it at a default time instead.
      return now > 0 && now < document.untilUs ? now : usualAt;
    };
    const authorship = { clicks, captioned: [] };
    await controller.edit(() =>
      ok({ document, authorship, moment: openingTime, names: [WHOLE_DOCUMENT], gesture: this.gesture }),
    );
  }

  /** The state of this runner's trade-off plot in the store; null once the user has left the plot. */
  private get state(): TradeOffState | null {
    const { tradeOff } = this.services.store.getState();
    return tradeOff?.runner === this ? tradeOff : null;
  }

  private update(change: Partial<TradeOffState>): void {
    if (this.state === null) return;
    const next = { ...this.state, ...change };
    const { plan, answers, chosen } = next;
    const sentence = plan && chosen ? describeTradeOff({ plan, answers, chosen }) : say.tradeOff.choose;
    this.services.store.setState({ tradeOff: { ...next, sentence } });
  }

  /**
   * True if the user has left the trade-off plot, by playing, acting, or opening another screen or a run that is not one of the plot's
   * points.
   */
  private isLeft({ playing, screen, history }: UiState, before: UiState): boolean {
    const isEdited = history !== before.history && !this.isStaged(history?.present);
    return playing || screen.kind !== 'run' || isEdited;
  }

  /**
   * Returns the plot's point to select at first. That is the previously selected point; else the default point of a prerecorded plot, or
   * the point with the run's own setting; else the first.
   */
  private firstPointOf({ points, dial, over }: VaryPlan): PlannedChartPoint {
    const previousPoint = this.state?.chosen ?? this.resumed;
    const isSameSetting = isDeepEqual(over, (this.state?.plan ?? this.recorded)?.over);
    const samePoint = points.find(
      (each) =>
        isSameSetting &&
        previousPoint !== undefined &&
        linkNameOfChartPoint(each) === linkNameOfChartPoint(previousPoint),
    );
    const defaultPoint = points.find(({ run, value }) =>
      dial
        ? value === TRADE_OFF_DIALS[dial].opensOn
        : isSameRun(run, { ...this.scenario, untilUs: run.untilUs }),
    );
    return must(samePoint ?? defaultPoint ?? points[0], 'a point');
  }

  private answerTo(run: ScenarioDoc): PointResults | null {
    const { recorded, state } = this;
    const indexIn = (plan?: VaryPlan | null) => plan?.runs.findIndex((each) => isSameRun(each, run)) ?? -1;
    const ofDial = recorded?.dial && RECORDED_RESULTS.dials[recorded.dial].answers[indexIn(recorded)];
    return ofDial ?? state?.answers[indexIn(state.plan)] ?? null;
  }
}

function isSameRun(a: ScenarioDoc, b: ScenarioDoc): boolean {
  return isDeepEqual(omitDefaults(a), omitDefaults(b));
}
