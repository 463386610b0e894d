import { withStageNames } from '../../model/log.ts';
import type { ReadId, SeriesId, SeriesWindow } from '../../model/series.ts';
import type { SimTime } from '../../model/time.ts';
import { formatMoment } from '../../model/time.ts';
import { bucketAt, valueAt } from '../chart/series.ts';
import { SIDES } from '../state/comparison.ts';
import type { Sides } from '../state/comparison.ts';
import { useUi } from '../state/context.ts';
import { ms } from '../strings/format.ts';
import { say, tell } from '../strings/index.ts';

/** A reader pauses between its reads, so its newest value may lie so many buckets back. */
const READ_BUCKETS = 8;

/** What both runs say at the playhead, also for who cannot see the curves. They were run up to `to`. */
export function AtPlayhead({ sides, to }: { sides: Sides; to: SimTime }) {
  const at = useUi((state) => Math.min(state.shownAt, to));
  const measured = (Object.keys(say.series) as SeriesId[]).filter(
    (id) => isDuration(id) && SIDES.some((side) => sides[side].series.values[id].some((value) => value > 0)),
  );
  const words = say.compare;
  const readers = new Set(SIDES.flatMap((side) => Object.keys(sides[side].series.values).filter(isRead)));
  const rows = [
    ...measured.map((id) => ({
      ...{ name: say.series[id], title: say.seriesLong[id] },
      valueIn: (series: SeriesWindow) => valueAt(series, id, at),
    })),
    ...[...readers].map((id) => ({
      ...{ name: words.reader(id.slice('read:'.length)), title: words.readerCurve },
      valueIn: (series: SeriesWindow) => readAt(series, id, at),
    })),
  ];
  const figure = (value: number) => (Number.isNaN(value) ? say.latency.none : ms(value));
  return (
    <table className="w-full self-start text-2xs" aria-label={say.compare.atPlayhead}>
      <thead>
        <tr className="text-left text-ink-3">
          <th className="font-medium">{say.latency.at(formatMoment(at))}</th>
          {SIDES.map((side) => (
            <th key={side} className="px-2 font-medium">
              {say.compare.sides[side]}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        <tr className="border-t border-hairline align-top">
          <th className="py-[2px] pr-2 text-left font-normal text-ink-2">{say.compare.newest}</th>
          {SIDES.map((side) => {
            const mark = sides[side].series.marks.findLast(
              (each) => each.at <= at && each.kind !== 'caption',
            );
            return (
              <td key={side} className="px-2">
                {mark === undefined
                  ? say.compare.nothingYet
                  : `${formatMoment(mark.at)}  ${withStageNames(tell(mark.says))}`}
              </td>
            );
          })}
        </tr>
        {rows.map(({ name, title, valueIn }) => (
          <tr key={name} className="border-t border-hairline">
            <th className="py-[2px] pr-2 text-left font-normal text-ink-2" title={title}>
              {name}
            </th>
            {SIDES.map((side) => (
              <td key={side} className="num px-2">
                {figure(valueIn(sides[side].series))}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function isDuration(id: SeriesId): boolean {
  return !id.endsWith('-qps') && !id.endsWith('-bytes');
}

function isRead(id: string): id is ReadId {
  return id.startsWith('read:');
}

function readAt(series: SeriesWindow, id: ReadId, at: SimTime): number {
  const end = (bucketAt(series, at) ?? series.t.length - 1) + 1;
  const recent = series.values[id]?.subarray(Math.max(0, end - READ_BUCKETS), end);
  return recent?.findLast((value) => !Number.isNaN(value)) ?? Number.NaN;
}
