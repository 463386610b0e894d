import type { SimTime } from '../../model/time.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';
import type { DesignId } from '../../scenario/library/designs.ts';
import { baselineOf, designOf } from '../subjects/design.ts';
import type { Compared } from '../subjects/sides.ts';
import { markedUntil, seriesWindowOf } from './chart-window.ts';
import type { Page, SpareEngine } from './page.ts';
import type { UiState } from './store.ts';

const BUDGET_MS = 150;
/** While the run plays, its baseline is always a little behind. Beyond this, as after a seek, the two are not compared. */
const IN_STEP_US = 1_000_000;

/** The design whose verbs, chart and table the page shows. A chapter has its own task, and must not give its answer away. */
export function shownDesign({ screen, scenario, opening }: UiState): DesignId | null {
  return screen.kind === 'chapter' ? null : designOf(opening?.scenario ?? scenario);
}

/** Null while the baseline is catching up. */
export function comparedNow({ comparison, shown, rate }: UiState): Compared | null {
  const behindUs = Math.abs((shown?.at ?? 0) - (comparison?.own.frame.at ?? -Infinity));
  return behindUs < IN_STEP_US * Math.max(1, rate) ? comparison : null;
}

/** What a comparison is made from. It is made again when any of this changes. */
type Wanted = Pick<UiState, 'commands' | 'shown'> & {
  readonly design: DesignId;
  readonly scenario: ScenarioDoc;
  readonly from: SimTime;
};

function wantedBy(state: UiState): Wanted | null {
  const { scenario, commands, shown, episode, cursor, screen, phase } = state;
  const design = designOf(scenario);
  if (scenario === null || design === null || phase !== 'ready') return null;
  // Only the picture of follower replication needs a baseline in a chapter.
  if (screen.kind === 'chapter' && design !== 'follower-replication') return null;
  // What a disaster costs does not count from a click.
  const isSinceClick = design !== 'undo' && episode?.isMine === true && cursor < markedUntil(state);
  return { design, scenario, commands, shown, from: isSinceClick ? episode.from : 0 };
}

function isSame(a: Wanted | null, b: Wanted | null): boolean {
  return (
    a?.scenario === b?.scenario && a?.commands === b?.commands && a?.shown === b?.shown && a?.from === b?.from
  );
}

/** Keeps a design's baseline at the moment that the page shows, in a worker of its own, and measures both runs there. */
export class BaselineTracker {
  private done: Wanted | null = null;
  private spare: {
    readonly engine: SpareEngine;
    of: ScenarioDoc | null;
    commands: Wanted['commands'];
  } | null = null;

  constructor(private readonly page: Pick<Page, 'store' | 'engine' | 'startSpareEngine'>) {}

  /** Call after every change of the store. */
  follow(): void {
    const { store } = this.page;
    const state = store.getState();
    if (state.comparison !== null && state.scenario !== this.done?.scenario) {
      store.setState({ comparison: null });
      return;
    }
    if (state.isComparing || !this.isDue(state)) return;
    store.setState({ isComparing: true });
    void this.catchUp().finally(() => store.setState({ isComparing: false }));
  }

  /** A long seek needs the processor for itself. */
  private isDue(state: UiState): boolean {
    return state.journey === null && state.opening === null && !isSame(wantedBy(state), this.done);
  }

  private async catchUp(): Promise<void> {
    const { store } = this.page;
    while (this.isDue(store.getState())) {
      const wanted = wantedBy(store.getState());
      if (wanted === null) this.closeSpare();
      // The page's own run goes on without a baseline whose worker has crashed.
      const comparison = wanted && (await this.compare(wanted).catch(() => this.closeSpare()));
      if (comparison === 'behind') continue;
      this.done = wanted;
      if (store.getState().scenario === wanted?.scenario) store.setState({ comparison });
    }
  }

  private async compare(wanted: Wanted): Promise<Compared | 'behind' | null> {
    const { design, commands, shown: frame, from } = wanted;
    if (frame === null) return null;
    const scenario = { ...wanted.scenario, commands };
    const other = baselineOf(design, scenario);
    const engine = other && (await this.engineWith(other, wanted));
    const there = engine && (await engine.seek(frame.at, BUDGET_MS)).frame;
    if (there !== null && there.at < frame.at && there.run === 'running') return 'behind';
    const own = { scenario, frame, summary: await this.page.engine.summary(from, frame.at) };
    if (other === null || engine === null || there === null) return { design, own, baseline: null };
    const window = seriesWindowOf(this.page.store.getState());
    const [summary, series] = await Promise.all([
      engine.summary(from, frame.at),
      engine.series(window.from, window.to, window.points),
    ]);
    return { design, own, baseline: { scenario: other, frame: there, summary, series } };
  }

  /** A click keeps what was computed before it. Null if the baseline is no valid document. */
  private async engineWith(
    baseline: ScenarioDoc,
    { scenario, commands }: Wanted,
  ): Promise<SpareEngine | null> {
    this.spare ??= { engine: this.page.startSpareEngine(), of: null, commands };
    const { spare } = this;
    const { engine } = spare;
    const isKept =
      spare.of === scenario && (spare.commands === commands || (await engine.rewrite(baseline.commands)).ok);
    const isThere = isKept || (await engine.load(baseline)).ok;
    spare.of = isThere ? scenario : null;
    spare.commands = commands;
    return isThere ? engine : null;
  }

  private closeSpare(): null {
    this.spare?.engine.close();
    this.spare = null;
    return null;
  }
}
