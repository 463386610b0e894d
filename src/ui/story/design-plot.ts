import { must } from '../../base/assert.ts';
import type { SeriesId } from '../../model/series.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import type { Rect } from '../base/geometry.ts';
import type { Plot, PlotLayer, TimeAxis } from '../chart/chart.ts';
import type { Ease } from '../chart/easing.ts';
import { lagsUntil } from '../chart/lag.ts';
import { twinStyle } from '../chart/latency.ts';
import { text } from '../chart/shapes.ts';
import type { Shape } from '../chart/shapes.ts';
import { markLayers } from '../chart/stage-notes.ts';
import { nameOfSide, rpoUsOf } from '../narration/design-table.ts';
import type { ChartId } from '../stage/layout.ts';
import { curveOf } from '../stage/scene.ts';
import type { Picture } from '../stage/scene.ts';
import { comparedNow } from '../state/baseline.ts';
import { bytes, seconds, tenths } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import { sidesOf } from '../subjects/sides.ts';
import type { Side } from '../subjects/sides.ts';
import { columnOf, curveFigures, curveLayers, keyNote, valuesOf } from './design-curves.ts';
import type { DesignCurve } from './design-curves.ts';

type Chart = Exclude<ChartId, 'latency' | 'view-age'>;

interface Quantity {
  readonly column: SeriesId;
  /** From the column's unit to that of `format`. */
  readonly factor: number;
  readonly least: number;
  readonly label: (value: number) => string;
  readonly format: (value: number) => string;
}

/** On a phone the title and the baseline's name stand inside the panel, above the curves. */
const TITLE_LINE_PX = 19;

const AGE = { factor: US_PER_MS, least: US_PER_S, label: seconds, format: tenths };
const QUANTITIES: Readonly<Record<Chart, Quantity>> = {
  lag: { column: 'checkpoint-lag', ...AGE },
  rpo: { column: 'data-at-risk', ...AGE },
  'cross-zone-traffic': {
    column: 'cross-zone-bytes',
    factor: 1,
    least: 500,
    label: (size) => bytes(size).replace('.0', ''),
    format: bytes,
  },
};

/** A design's quantity in its run, and in grey in its baseline. */
export function designPlot(picture: Picture, axis: TimeAxis, chart: Chart, ease: Ease): Plot {
  const { state, colours, layout, now } = picture;
  const quantity = QUANTITIES[chart];
  const compared = comparedNow(state);
  const [own, baseline] = compared === null ? [] : sidesOf(compared);
  const curve = (side: Side | undefined, isOwn: boolean): DesignCurve => {
    const series = isOwn ? state.series : (compared?.baseline?.series ?? null);
    const measured = columnOf(series, quantity.column, axis.window.from, now, quantity.factor);
    const present = presentOf(chart, side, isOwn ? picture : null);
    // What a disaster has cost stays, also once the moment of the disaster has left the chart.
    const before =
      measured.length === 0 && present !== null ? [{ at: axis.window.from, value: present }] : measured;
    const kept =
      chart === 'rpo' && present !== null ? [{ at: before.at(-1)?.at ?? now, value: present }] : [];
    const samples = present === null ? measured : [...before, ...kept, { at: now, value: present }];
    const value = samples.at(-1)?.value;
    const meaning = side === undefined || baseline === undefined ? '' : nameOfSide(side, 'short');
    return {
      samples,
      colour: isOwn ? colours.deep : colours.ink3,
      figure: value === undefined ? null : { words: quantity.format(value), meaning },
      isFilled: isOwn,
    };
  };
  const curves = [curve(own, true), ...(baseline === undefined ? [] : [curve(baseline, false)])];
  const box = must(layout.panels[0], 'the panel of a design');
  const padding = { top: layout.isStacked ? TITLE_LINE_PX : 0, bottom: 0 };
  const values = { ...valuesOf(picture, box, curves, quantity, ease), padding };
  return {
    ...values,
    hasPanel: true,
    layers: [
      ...markLayers(picture, axis),
      ...curveLayers(curves),
      ...(baseline === undefined ? withoutClick(picture, chart) : []),
    ],
    notes: [
      ...keyNote(picture, box, say.designs.charts[chart].key),
      ...(layout.isStacked && baseline !== undefined ? [baselineNote(picture, box, baseline)] : []),
      ...curveFigures(picture, axis, values, curves),
    ],
  };
}

/** A phone has room neither for a name below each figure, nor for the table. */
function baselineNote({ colours }: Picture, box: Rect, baseline: Side): Shape {
  const lettering = { colour: colours.ink2, size: 12, align: 'right', halo: colours.panel } as const;
  return text(say.designs.grey(nameOfSide(baseline, 'inSentence')), box.x + box.w - 8, box.y + 12, lettering);
}

/** The series are a few pictures old, and end at a disaster. `picture` is null for the baseline. */
function presentOf(chart: Chart, side: Side | undefined, picture: Picture | null): number | null {
  if (chart === 'lag') return picture?.lagUs ?? null;
  return chart === 'rpo' && side !== undefined && side.frame.recovery !== null ? rpoUsOf(side) : null;
}

function withoutClick(
  { state: { experiment, episode }, narrative, colours, changefeed }: Picture,
  chart: Chart,
): PlotLayer[] {
  if (chart !== 'lag' || !narrative.compares || experiment === null || episode === null) return [];
  const curve = curveOf(experiment.without.lags, changefeed);
  const samples =
    curve === undefined ? [] : lagsUntil(curve, experiment.without.to).filter(({ at }) => at >= episode.from);
  return [{ is: 'curve', samples, ...twinStyle(colours), opacity: 0.55 }];
}
