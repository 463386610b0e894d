import { greatestFirst } from '../../model/cost.ts';
import type { Cost } from '../../model/cost.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { LagId, Stretch } from '../../model/waterfall.ts';
import { tellOnStage } from '../base/cause-words.ts';
import { clamp, grown, overlaps, rect } from '../base/geometry.ts';
import type { Rect } from '../base/geometry.ts';
import { shortened, widthOf } from '../base/pen.ts';
import type { Plot, TimeAxis } from '../chart/chart.ts';
import { yOf } from '../chart/plot.ts';
import { panel, text } from '../chart/shapes.ts';
import type { Shape } from '../chart/shapes.ts';
import { silencesOf } from '../chart/silence.ts';
import { xOf } from '../chart/time-scale.ts';
import type { PaintContext } from '../stage/scene.ts';
import { say } from '../strings/index.ts';
import { columnOf } from './design-curves.ts';

const ROW_PX = 15;
const PADDING_PX = 3;
const PEAK_REACH_PX = 12;
/** What is at risk has a spike of its own only if it rises by this much. */
const RISE_US = 250_000;

/** A place of the chart that opens the waterfall of a lag. */
export interface LagSpot {
  readonly box: Rect;
  readonly lag: LagId;
}

/** Writes its causes on each outage and each spike of lag, clear of what is `taken`. */
export function costNotes(
  context: PaintContext,
  axis: TimeAxis,
  plots: readonly Plot[],
  taken: readonly Rect[],
) {
  const { colours, layout, state, now } = context;
  const lettering = { colour: colours.accent, size: 12.5, weight: 600 };
  const [shapes, boxes, spots]: [Shape[], Rect[], LagSpot[]] = [[], [], []];
  for (const [i, plot] of plots.entries())
    for (const { cost, words, from } of labelsOf(costsIn(context, plot, i), context)) {
      if (cost.to <= axis.window.from) continue;
      const label = shortened(context, words, plot.box.w - 4 * PADDING_PX, lettering);
      const w = widthOf(context, label, lettering) + 2 * PADDING_PX;
      const box = placeOf(
        plot.box,
        w,
        [xOf(axis, from) + 2, xOf(axis, Math.min(cost.to, now)) - w],
        [...taken, ...boxes],
      );
      if (box === undefined) continue;
      boxes.push(box);
      // A halo would let the commands' lines through between the words.
      shapes.push(
        panel(box, 4, colours.panel),
        text(label, box.x + PADDING_PX, box.y + box.h / 2, lettering),
      );
      if (cost.peak === null) continue;
      const lag = { id: cost.id, at: cost.peak.at };
      spots.push({ box, lag });
      const peak = {
        x: xOf(axis, lag.at),
        y: clamp(yOf(plot, cost.peak.us), plot.box.y, plot.box.y + plot.box.h),
      };
      // What is at risk is another quantity, and the lag's peak does not lie on its curve.
      if (layout.chart === 'rpo' || peak.x < plot.box.x) continue;
      spots.push({ box: grown(rect(peak.x, peak.y, 0, 0), PEAK_REACH_PX), lag });
      if (lag.at < (state.journal?.to ?? 0))
        shapes.push({ is: 'circles', points: [peak], radius: 3.5, colour: colours.accent });
    }
  return { shapes, boxes, spots };
}

/** The highest free row. In it, a label begins with its cause, or else ends with its cost. */
function placeOf(
  plot: Rect,
  w: number,
  [begins, ends]: readonly [number, number],
  taken: readonly Rect[],
): Rect | undefined {
  const xs = [begins, Math.min(begins, ends)].map((x) => clamp(x, plot.x + 2, plot.x + plot.w - w - 2));
  return Array.from({ length: Math.floor((plot.h - 2) / ROW_PX) }, (_, row) => plot.y + 2 + row * ROW_PX)
    .flatMap((y) => xs.map((x) => rect(x, y, w, ROW_PX - 1)))
    .find((box) => !taken.some((other) => overlaps(other, box)));
}

/** Many views or readers can wait for the same thing at once, which is told once. */
function labelsOf(costs: readonly Cost[], { frame, layout, changefeed }: PaintContext) {
  const all = costs.flatMap((cost) =>
    cost.causes.map(({ says, from }) => ({
      cost,
      words: tellOnStage(says, frame),
      from: Math.max(from, cost.from),
    })),
  );
  return all
    .filter(
      (label) => all.find(({ words, cost }) => words === label.words && isDuring(cost, label.cost)) === label,
    )
    .map((label) => {
      const { of, id } = label.cost;
      const isOther = of === 'changefeed' && layout.chart === 'latency' && id !== changefeed;
      return isOther && !label.words.startsWith(id)
        ? { ...label, words: say.story.chart.of(id, label.words) }
        : label;
    });
}

/** The costs that a plot shows, the greatest first. */
function costsIn({ layout, frame, state, now }: PaintContext, plot: Plot, place: number): Cost[] {
  const of = (kind: Cost['of']) =>
    greatestFirst((state.journal?.costs ?? []).filter((cost) => cost.of === kind));
  const { streams } = frame;
  if (layout.showsReads) return plot.box === layout.latency ? of('reader') : [];
  if (layout.chart === 'view-age')
    return of('view').filter(({ id }) =>
      streams.length === 1 ? place === 0 : id.startsWith(`${streams[place]?.id}/`),
    );
  if (plot.box === layout.latency) {
    // Cached timestamps, or a lack of writes, can hide a wait for a while. The label begins with the shade.
    const silences = silencesOf(frame.outcome.service.gaps, now);
    return silences.flatMap((silence) => {
      const own = of('writes').filter((cost) => isDuring(silence, cost));
      const failures = own.filter(({ causes }) => causes[0]?.isFailure === true);
      return (failures.length > 0 ? failures : own).map((cost) => ({
        ...cost,
        from: Math.max(cost.from, silence.from),
      }));
    });
  }
  if (layout.chart !== 'rpo') return layout.chart === 'cross-zone-traffic' ? [] : of('changefeed');
  return of('changefeed').filter(({ from, to }) => {
    const risks = columnOf(state.series, 'data-at-risk', from, to, US_PER_MS).map(({ value }) => value);
    return Math.max(...risks) - Math.min(...risks) > RISE_US;
  });
}

function isDuring(a: Stretch, b: Stretch): boolean {
  return a.from <= b.to && b.from <= a.to;
}
