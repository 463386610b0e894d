import type { SimTime } from '../../model/time.ts';
import type { Brush } from '../base/canvas.ts';
import { clamp } from '../base/geometry.ts';
import type { UiState } from '../state/store.ts';
import { rateAt } from '../narration/pace.ts';
import type { Palette } from '../theme/palette.ts';
import { pastShownUs, windowOf } from '../state/chart-window.ts';
import type { TimeWindow } from '../state/chart-window.ts';
import { Arrows } from '../stage/arrows.ts';
import { paintTimeline } from '../chart/paint-chart.ts';
import { paintBins, paintHighlights } from '../stage/paint-cluster.ts';
import { paintLag, worstLagIn } from '../chart/paint-lag.ts';
import { latenciesIn, paintLatency } from '../chart/paint-latency.ts';
import { paintMessages } from '../stage/paint-messages.ts';
import { ageOf, paintTide } from '../tide/paint-tide.ts';
import { paintFollowed, paintTraffic } from '../stage/paint-writes.ts';
import { depthFor, Eased, heightOf, latencyRangeOf } from '../chart/scales.ts';
import { curveOf } from '../stage/scene.ts';
import type { Picture, Scene } from '../stage/scene.ts';
import { Surfaces } from '../stage/surfaces.ts';

/** The scale of a chart without writes. */
const USUAL_LATENCY_US = 3_000;

/** Paints everything that moves on the stage and its chart. Between pictures it remembers only what makes motion smooth. */
export class StagePainter {
  /** The time that the chart showed last. */
  window: TimeWindow = { from: 0, to: 1 };
  /** The Raft messages of the last picture. */
  messages = 0;
  private readonly arrows = new Arrows();
  private readonly surfaces = new Surfaces();
  private readonly eased = new Map<string, Eased>();
  private lastMs: number | null = null;
  private elapsedMs: number | null = null;

  paint(ctx: Brush, state: UiState, colours: Palette, scene: Scene, wallMs: number): void {
    const { frame, cursor: now, playing, reducedMotion } = state;
    if (frame === null) return;
    // A paused picture is exact, and so is each picture of a film.
    this.elapsedMs = playing && !reducedMotion && this.lastMs !== null ? wallMs - this.lastMs : null;
    this.lastMs = playing ? wallMs : null;
    const picture: Picture = {
      ...scene,
      ctx,
      colours,
      state,
      frame,
      now,
      rate: rateAt(
        state.pace.filter(({ rate }) => rate > 0),
        now,
        state.rate,
      ),
    };
    const { layout, changefeed } = scene;
    const window = state.heldWindow ?? windowOf(this.ease('past', pastShownUs(state, now)), now);
    this.window = window;
    const x = (at: SimTime) =>
      layout.latency.x + ((at - window.from) / (window.to - window.from)) * layout.latency.w;
    const goalUs = depthFor(
      worstLagIn(curveOf(state.journal?.lags, changefeed), window.from, now) || 1_200_000,
    );
    const depthUs = this.ease('depth', goalUs);

    paintBins(picture);
    const followedY = this.paintTide(picture, depthUs);
    paintTraffic(picture);
    paintHighlights(picture);
    this.messages = paintMessages(picture, this.arrows.update(picture));
    paintFollowed(picture, followedY);
    this.paintLatency(picture, x);
    if (layout.lag !== null) paintLag(picture, layout.lag, { x, depthUs, goalUs });
    paintTimeline(picture, window, x);
  }

  private ease(name: string, target: number, halfLifeMs?: number): number {
    const eased = this.eased.get(name) ?? new Eased();
    this.eased.set(name, eased);
    return eased.towards(target, this.elapsedMs, halfLifeMs);
  }

  /** Returns how deep the followed write has sunk. */
  private paintTide(picture: Picture, depthUs: number): number | null {
    const { layout, axis, frame, changefeed, now, narrative } = picture;
    const { tide } = layout;
    if (tide === null) return null;
    const surfaces = this.surfaces.update(frame, axis.columns, changefeed, now);
    const waters = axis.columns.flatMap((column, i) => {
      const ts = surfaces[i];
      if (ts === undefined) return [];
      const ageUs = ts === 0 ? 0 : this.ease(`surface ${column.regions[0]}`, ageOf(ts, picture), 70);
      return [{ column, ts, ageUs }];
    });
    paintTide(picture, tide, waters, depthUs);
    return narrative.followed === null
      ? null
      : tide.y + clamp(ageOf(narrative.followed.ts, picture) / depthUs, 0, 1) * tide.h;
  }

  private paintLatency(picture: Picture, x: (at: SimTime) => number): void {
    const box = picture.layout.latency;
    const { medianUs, slowestUs } = latenciesIn(picture.state.journal, this.window.from, picture.now);
    const range = latencyRangeOf(Math.max(100, medianUs ?? USUAL_LATENCY_US), slowestUs);
    const eased = {
      linearTopUs: this.ease('linear top', range.linearTopUs),
      logBottomUs: range.logBottomUs,
      logTopUs: Math.exp(this.ease('log top', Math.log(range.logTopUs))),
    };
    const logShare = this.ease('log share', range.isLog ? 1 : 0);
    paintLatency(picture, box, {
      x,
      y: (us) => box.y + box.h * (1 - heightOf(us, eased, logShare)),
      range,
      medianUs,
    });
  }
}
