import type { SimTime } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { PublishedDesignId } from '../../scenario/library/designs.ts';
import { baselineScenarioOf, publishedDesignOf } from '../../scenario/library/design-of.ts';
import type { DesignComparison } from '../subjects/design-comparison.ts';
import { effectsHighlightedUntil, seriesWindowOf } from './chart-window.ts';
import type { SpareEngine } from '../../worker/protocol.ts';
import type { RunStore } from './run-store.ts';
import type { RunServices } from './run.ts';
import { crashOf, type UiState } from './store.ts';
import { pictureOnScreen, type PictureState } from './picture-on-screen.ts';
import { panesHiddenByPicture } from './story-view-contents.ts';
import { lessonIfOpen, type Lesson } from './lesson.ts';
import { paneHighlightedByLesson } from './highlighted-pane.ts';

const BUDGET_MS = 150;
/**
 * The number of CPU cores needed to compute the baseline run during a long seek. With fewer, the seek needs the processor: the page, its
 * JIT compiler and its garbage collector need some too.
 */
const CORES_FOR_BOTH = 4;
/**
 * During playback the baseline run is always a little behind. If it is further off than this, as after a seek, the two runs are not
 * compared. Above real-time speed the limit is multiplied by the speed.
 */
const IN_STEP_US = 1_000_000;

/** Returns the comparison of the run with its baseline; null while the baseline is catching up. */
export function currentBaselineComparison({ comparison, shown, rate }: UiState): DesignComparison | null {
  const comparisonLagUs = Math.abs((shown?.at ?? 0) - (comparison?.own.frame.at ?? -Infinity));
  return comparisonLagUs < IN_STEP_US * Math.max(1, rate) ? comparison : null;
}

/** The inputs of a comparison with the baseline, which is made again when any of them changes. */
type Wanted = Pick<UiState, 'commands' | 'shown'> & {
  readonly design: PublishedDesignId;
  readonly scenario: ScenarioDoc;
  readonly from: SimTime;
  /** The target time of a long seek in progress. The baseline run seeks there too, and is measured once the open run has arrived. */
  readonly headsFor: SimTime | null;
};

/** True if the page can show the baseline run. In a lesson, only the chart and the drawing of cross-zone traffic can. */
function drawsBaseline(state: PictureState, design: PublishedDesignId): boolean {
  if (lessonIfOpen(state) === null || paneHighlightedByLesson(state) === 'chart') return true;
  if (!panesHiddenByPicture(state).includes('chart')) return true;
  const { show = 'relay', ribbons = 'both' } = pictureOnScreen(state) ?? {};
  return (
    design === 'follower-replication' && show === 'relay' && (ribbons === 'direct' || ribbons === 'both')
  );
}

export function baselineScenarioOfLesson(lesson: Lesson): ScenarioDoc | null {
  const design = publishedDesignOf(lesson.run);
  return design !== null && drawsBaseline({ lesson, chosenPicture: null }, design)
    ? baselineScenarioOf(design, lesson.run)
    : null;
}

function wantedBy(state: UiState): Wanted | null {
  const { scenario, commands, shown, episode, cursor, pendingSeek } = state;
  const design = publishedDesignOf(scenario);
  if (scenario === null || design === null || crashOf(state) !== null) return null;
  // While a trade-off plot is open, only the picture of follower replication needs a baseline run.
  if (state.tradeOff !== null && design !== 'follower-replication') return null;
  if (!drawsBaseline(state, design)) return null;
  // The metrics of the undo design concern a disaster, so they are measured from time 0 and not from the user's action.
  const isSinceClick =
    design !== 'undo' && episode?.isMine === true && cursor < effectsHighlightedUntil(state);
  const from = isSinceClick ? episode.from : 0;
  return { design, scenario, commands, shown, from, headsFor: pendingSeek?.to ?? null };
}

function isSame(a: Wanted | null, b: Wanted | null): boolean {
  return (
    a?.headsFor === b?.headsFor && a?.commands === b?.commands && a?.shown === b?.shown && a?.from === b?.from
  );
}

/**
 * Keeps the baseline run, which the open run is compared with, at the moment that the page shows, in a worker of its own, and measures both
 * runs there.
 */
export class BaselineTracker {
  private done: Wanted | null = null;
  /** The commands of the run whose baseline is loaded in the spare engine. */
  private loadedFor: Wanted['commands'] | null = null;

  constructor(
    private readonly page: Omit<RunServices, 'store'> & { readonly store: RunStore },
    private spare: SpareEngine | null,
  ) {
    page.store.signal.addEventListener('abort', () => spare?.close());
  }

  /** Brings the baseline up to date if needed. Call this after every change of the store. */
  follow(): void {
    const { store } = this.page;
    const state = store.getState();
    if (state.isComparing || !this.isDue(state)) return;
    store.setState({ isComparing: true });
    void this.catchUp().finally(() => store.setState({ isComparing: false }));
  }

  private isDue(state: UiState): boolean {
    const { store, host } = this.page;
    const mayWork = state.pendingSeek === null || host.cores() >= CORES_FOR_BOTH;
    return mayWork && !store.signal.aborted && !isSame(wantedBy(state), this.done);
  }

  private async catchUp(): Promise<void> {
    const { store } = this.page;
    while (this.isDue(store.getState())) {
      const wantedComparison = wantedBy(store.getState());
      if (wantedComparison === null) this.closeSpare();
      // If the baseline's worker crashes, the page's own run goes on without a baseline.
      const comparison =
        wantedComparison && (await this.compare(wantedComparison).catch(() => this.closeSpare()));
      if (comparison === 'behind') continue;
      this.done = wantedComparison;
      if (wantedComparison?.headsFor === null) store.setState({ comparison });
    }
  }

  private async compare(wanted: Wanted): Promise<DesignComparison | 'behind' | null> {
    const { design, commands, shown: frame, from, headsFor } = wanted;
    const at = headsFor ?? frame?.at;
    if (at === undefined) return null;
    const scenario = { ...wanted.scenario, commands };
    const baselineScenario = baselineScenarioOf(design, scenario);
    const engine = baselineScenario && (await this.engineWith(baselineScenario, commands, at));
    const baselineFrame = engine && (await engine.seek(at, BUDGET_MS)).frame;
    if (baselineFrame !== null && baselineFrame.at < at && baselineFrame.run === 'running') return 'behind';
    if (frame === null || headsFor !== null) return null;
    const ownRun = { scenario, frame, summary: await this.page.engine.summary(from, frame.at) };
    if (baselineScenario === null || engine === null || baselineFrame === null)
      return { design, own: ownRun, baseline: null };
    const window = seriesWindowOf(this.page.store.getState());
    const [summary, series] = await Promise.all([
      engine.summary(from, frame.at),
      engine.series(window.from, window.to, window.points),
    ]);
    return {
      design,
      own: ownRun,
      baseline: { scenario: baselineScenario, frame: baselineFrame, summary, series },
    };
  }

  /**
   * Returns the spare engine with the baseline loaded; null if the baseline is not a valid document. After a click, what was computed
   * before the click is reused.
   */
  private async engineWith(
    baseline: ScenarioDoc,
    commands: Wanted['commands'],
    at: SimTime,
  ): Promise<SpareEngine | null> {
    this.spare ??= this.page.startSpareEngine(this.page.store.signal);
    const { spare: engine, loadedFor } = this;
    const isRunReused =
      loadedFor === commands || (loadedFor !== null && (await engine.rewrite(baseline.commands)).ok);
    const isLoaded = isRunReused || (await engine.load(baseline, null, [], at)).ok;
    this.loadedFor = isLoaded ? commands : null;
    return isLoaded ? engine : null;
  }

  private closeSpare(): null {
    this.spare?.close();
    this.loadedFor = null;
    this.spare = null;
    return null;
  }
}
