import { lagAt } from '../../model/journal.ts';
import type { LagCurve } from '../../model/journal.ts';
import type { SimTime } from '../../model/time.ts';
import { brief, seconds, tenths } from '../strings/format.ts';
import { clamp } from '../base/geometry.ts';
import type { Point, Rect } from '../base/geometry.ts';
import { hasMoreLag } from '../narration/effect.ts';
import { say } from '../strings/index.ts';
import { paintFigure, plot } from './paint-chart.ts';
import { DASHES, dot, faded, level, stroke, trace, write } from '../stage/pen.ts';
import { ticksTo } from './scales.ts';
import { curveOf } from '../stage/scene.ts';
import type { Picture } from '../stage/scene.ts';

export interface LagScales {
  readonly x: (at: SimTime) => number;
  readonly depthUs: number;
  /** The depth that the scale is on its way to. */
  readonly goalUs: number;
}

export function worstLagIn(curve: LagCurve | undefined, from: SimTime, now: SimTime): number {
  const present = curve === undefined || curve.checkpoint === null ? 0 : lagAt(curve.checkpoint, now);
  return Math.max(present, ...(curve?.points ?? []).flatMap(({ at, us }) => (at >= from ? [us] : [])));
}

/** How far the changefeed is behind, downwards from now, like the tide. */
export function paintLag(picture: Picture, box: Rect, { x, depthUs, goalUs }: LagScales): void {
  const { ctx, colours, state, now, changefeed, layout, frame } = picture;
  const y = (us: number) => box.y + Math.min(1.02, us / depthUs) * box.h;
  const pointsOf = ({ points, checkpoint }: LagCurve, end: SimTime): Point[] => [
    ...points.filter(({ at }) => at <= end).map(({ at, us }) => ({ x: x(at), y: y(us) })),
    ...(checkpoint === null ? [] : [{ x: x(end), y: y(lagAt(checkpoint, end)) }]),
  ];
  const words = say.story.chart;
  const ticks = ticksTo(goalUs, box.h / (layout.isCompact ? 24 : 34)).filter((us) => y(us) < box.y + box.h);
  const curve = curveOf(state.journal?.lags, changefeed);
  const points = curve === undefined ? [] : pointsOf(curve, now);
  const [first, last] = [points[0], points.at(-1)];
  for (const us of layout.isStacked ? ticks.slice(1) : ticks)
    write(picture, us === 0 ? words.now : seconds(us), box.x - 7, y(us), {
      colour: colours.ink2,
      size: 12,
      align: 'right',
      halo: colours.paper,
    });
  plot(picture, box, x, () => {
    for (const us of ticks.slice(1)) level(picture, box.x, box.x + box.w, y(us), colours.hairline);
    if (first === undefined || last === undefined) return;
    trace(picture, [...points, { x: last.x, y: box.y + box.h }, { x: first.x, y: box.y + box.h }]);
    ctx.fillStyle = colours.waterBottom;
    ctx.fill();
    const { experiment, episode } = state;
    const ghost = picture.narrative.compares ? curveOf(experiment?.without.lags, changefeed) : undefined;
    if (ghost !== undefined && experiment !== null && episode !== null) {
      const [from, to] = [x(episode.from), x(experiment.without.to)];
      const dashed = pointsOf(ghost, experiment.without.to).map((point) => ({
        ...point,
        x: Math.max(from, point.x),
      }));
      trace(picture, [
        ...dashed,
        ...points.filter((point) => point.x >= from && point.x <= to + 1).reverse(),
      ]);
      ctx.fillStyle = colours.accent;
      if (hasMoreLag(experiment.impact)) faded(picture, 0.16, () => ctx.fill());
      faded(picture, 0.55, () => stroke(picture, dashed, colours.ink3, 4, DASHES));
    }
    for (const other of state.journal?.lags ?? [])
      if (other !== curve) stroke(picture, pointsOf(other, now), colours.deep, 0.7);
    stroke(picture, points, colours.deep, 2);
    paintWorst(picture, points, box);
  });
  const titleY = box.y + box.h - Math.max(10, 16 * layout.unit);
  write(picture, words.lag, box.x + (layout.isCompact ? 6 : 10), titleY, {
    colour: colours.deep,
    size: layout.isStacked ? 12 : 15,
    weight: 600,
  });
  const figureY = (at: number) => clamp(at - 4, box.y + 12, box.y + box.h - Math.max(12, 28 * layout.unit));
  if (curve !== undefined && curve.checkpoint !== null && last !== undefined) {
    dot(picture, last, 4, colours.deep);
    paintFigure(
      picture,
      x(now),
      figureY(last.y),
      tenths(lagAt(curve.checkpoint, now)),
      words.behind,
      colours.deep,
    );
  } else if (frame.recovery !== null) {
    paintFigure(
      picture,
      x(now),
      figureY(box.y + box.h / 2),
      brief(frame.recovery.rpoMs * 1_000),
      words.lost,
      colours.accent,
    );
  }
}

function paintWorst(picture: Picture, points: readonly Point[], box: Rect): void {
  const { state, colours, isMarked, narrative } = picture;
  const impact = state.experiment?.impact;
  if (
    impact === undefined ||
    !isMarked ||
    !narrative.compares ||
    !hasMoreLag(impact) ||
    impact.changefeed !== picture.changefeed
  )
    return;
  const worst = points.reduce((a, b) => (b.y > a.y ? b : a));
  if (worst.y < (points.at(-1)?.y ?? 0) + 10) return;
  dot(picture, worst, 3.5, colours.accent);
  const lettering = { colour: colours.accent, weight: 600, align: 'right', halo: colours.panel } as const;
  write(
    picture,
    tenths(impact.with.worstLagUs ?? 0),
    worst.x - 8,
    Math.min(worst.y + 8, box.y + box.h - 8),
    lettering,
  );
}
