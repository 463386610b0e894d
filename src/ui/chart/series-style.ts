import type { ViewAgeSeriesId, ChartLineId, SeriesId, SeriesWindow } from '../../model/series.ts';
import type { Stroke } from '../base/pen.ts';
import { say } from '../strings/index.ts';
import type { Palette } from '../theme/palette.ts';

const AGE_DASHES = [[], [4, 3], [1, 3], [8, 3, 1, 3]];

/** The curves that the user can add to the latency plot and the lag plot, with their styles. */
const OPTIONAL_CURVES = {
  'write-p50': { plot: 'latency', colour: 's1', dashes: [] },
  'write-p99': { plot: 'latency', colour: 's2', dashes: [] },
  'pre-propose-p99': { plot: 'latency', colour: 's6', dashes: [1, 3] },
  'cdc-p50': { plot: 'latency', colour: 's4', dashes: [] },
  'cdc-p99': { plot: 'latency', colour: 's5', dashes: [] },
  'resolved-ts-lag': { plot: 'lag', colour: 's3', dashes: [] },
} as const satisfies Partial<
  Record<SeriesId, { plot: 'latency' | 'lag'; colour: keyof Palette; dashes: readonly number[] }>
>;

export interface OptionalCurve {
  readonly id: ChartLineId;
  readonly name: string;
  readonly plot: 'latency' | 'lag';
  readonly stroke: Stroke;
}

/**
 * Returns every optional curve of a run. Each materialized view adds a curve of its age, with one colour per view and one dash pattern per
 * cluster.
 */
export function optionalCurves(series: SeriesWindow | null, colours: Palette): OptionalCurve[] {
  const fixedCurves = (Object.keys(OPTIONAL_CURVES) as (keyof typeof OPTIONAL_CURVES)[]).map(
    (id): OptionalCurve => {
      const { plot, colour, dashes } = OPTIONAL_CURVES[id];
      return { id, name: say.series[id], plot, stroke: { colour: colours[colour], dashes, width: 1.6 } };
    },
  );
  const ageSeriesIds = Object.keys(series?.values ?? {})
    .filter(isViewAgeSeries)
    .sort();
  const placeOf = (id: string, part: 0 | 1) =>
    [...new Set(ageSeriesIds.map((each) => each.split('/')[part]))].indexOf(id.split('/')[part]);
  const ageColours = [colours.s1, colours.s3, colours.s4, colours.ink, colours.s2];
  return [
    ...fixedCurves,
    ...ageSeriesIds.map((id): OptionalCurve => ({
      id,
      name: id.slice('age:'.length),
      plot: 'latency',
      stroke: {
        colour: ageColours[placeOf(id, 1) % ageColours.length] ?? colours.ink,
        dashes: AGE_DASHES[placeOf(id, 0)] ?? [],
        width: 1.6,
      },
    })),
  ];
}

export function isViewAgeSeries(id: string): id is ViewAgeSeriesId {
  return id.startsWith('age:');
}
