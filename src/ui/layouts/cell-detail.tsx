import { useRef } from 'react';
import { LAYOUT_FAILURE_AT, LAYOUT_OBSERVED_UNTIL } from '../../model/layouts.ts';
import type { FailureRunResult } from '../../model/layouts.ts';
import { US_PER_MS, US_PER_S } from '../../model/time.ts';
import { layoutFailureResultOf } from '../../scenario/layouts/cells.ts';
import type { LayoutFailureResult } from '../../scenario/layouts/cells.ts';
import { zonesLost } from '../../scenario/layouts/failures.ts';
import { failureReplayScenario, LAYOUT_SEEDS, FAILURE_REPLAY_FROM } from '../../scenario/layouts/runs.ts';
import { rect } from '../base/geometry.ts';
import { ChartSvg } from '../chart/chart-svg.tsx';
import type { PlotLayer } from '../chart/chart.ts';
import { logScale } from '../chart/scales.ts';
import { useColours } from '../chart/use-colours.ts';
import { usePage } from '../state/context.ts';
import { formatAxisTickMs } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import { useSize } from '../widgets/canvas-layer.tsx';
import { outageIntervalsOf } from './cell-button.tsx';
import type { LayoutColumn } from './columns.ts';
import { ClusterLayoutMap } from './layout-map.tsx';
import {
  failureCellText,
  formatLatencyMs,
  failurePlaceName,
  explainFailureCell,
  formatMinMax,
  layoutTitle,
} from './text.ts';

/** The details of an expanded cell: what failed, an explanation of the result, a chart of write latency, and a button to watch each seed. */
export function FailureCellDetail({ column, cell }: { column: LayoutColumn; cell: LayoutFailureResult }) {
  const page = usePage();
  const { layout, load } = column;
  const { failure, runs } = cell;
  const words = say.layouts;
  const place = failurePlaceName(layout, failure);
  const title = `${layoutTitle(column)} · ${words.rows[failure.kind]}${place === '' ? '' : ` (${place})`}`;
  return (
    <section className="layouts-detail" aria-label={title}>
      <div>
        <h2>{title}</h2>
        <ClusterLayoutMap layout={layout} lost={zonesLost(failure)} />
        <p>{explainFailureCell(layout, cell)}</p>
        <ul>
          {runs.map((run, i) => {
            const seed = LAYOUT_SEEDS[i] ?? 0;
            const { head, note, cost } = failureCellText(
              layoutFailureResultOf(failure, { ...column.known, [failure.id]: [run] }) ?? cell,
            );
            const openRun = () =>
              page.openDocument(
                failureReplayScenario({ layout, load, seed }, failure, run),
                { at: FAILURE_REPLAY_FROM, selection: null },
                true,
              );
            return (
              <li className="grid items-center gap-2.5" key={seed}>
                <small>{words.seed(seed)}</small>
                <span>
                  <b>{head}</b>{' '}
                  <small>
                    {note} {cost}
                  </small>
                </span>
                <button
                  type="button"
                  className={run === cell.shown ? 'btn btn-ink' : 'btn'}
                  aria-label={`${words.watch}: ${words.seed(seed)}`}
                  onClick={() => void openRun()}
                >
                  {words.watch}
                </button>
              </li>
            );
          })}
        </ul>
      </div>
      <WritesChart run={cell.shown} />
    </section>
  );
}

/** Plots the median write latency of each second, in the slowest Region. */
function WritesChart({ run }: { run: FailureRunResult }) {
  const area = useRef<HTMLDivElement>(null);
  const size = useSize(area);
  const colours = useColours();
  const words = say.layouts;
  const samples = run.curve.flatMap((value, second) =>
    value === null ? [] : [{ at: (second + 0.5) * US_PER_S, value }],
  );
  const stopColour = run.remedy === null ? colours.accent : colours.bad;
  const label = (at: number, value: number, text: string, colour: string): PlotLayer => ({
    is: 'label',
    sample: { at, value },
    offset: { x: 0, y: -14 },
    words: text,
    colour,
    weight: 600,
    align: 'center',
  });
  const outages = outageIntervalsOf(run);
  const longestOutage = outages.toSorted((a, b) => b[1] - b[0] - (a[1] - a[0]))[0];
  const stopWords =
    run.withoutServiceMs === null
      ? words.noEnd
      : words.cell.without(formatMinMax({ min: run.withoutServiceMs, max: run.withoutServiceMs }, 's'));
  const layers: PlotLayer[] = [
    ...outages.map(([from, to]): PlotLayer => ({
      is: 'band',
      from: from * US_PER_MS,
      to: to * US_PER_MS,
      colour: stopColour,
      opacity: 0.14,
    })),
    { is: 'mark', at: LAYOUT_FAILURE_AT, colour: colours.ink2, dashes: [3, 3] },
    { is: 'dots', samples, radius: 2.2, colour: colours.water },
    ...(longestOutage === undefined
      ? []
      : [label(((longestOutage[0] + longestOutage[1]) / 2) * US_PER_MS, 1_500, stopWords, stopColour)]),
    ...(run.slowestMsBefore === null
      ? []
      : [
          label(
            LAYOUT_FAILURE_AT / 2,
            run.slowestMsBefore,
            formatLatencyMs(run.slowestMsBefore),
            colours.ink,
          ),
        ]),
    ...(run.slowestMsAfter === null
      ? []
      : [
          label(
            LAYOUT_OBSERVED_UNTIL - LAYOUT_FAILURE_AT / 2,
            run.slowestMsAfter,
            formatLatencyMs(run.slowestMsAfter),
            colours.ink,
          ),
        ]),
  ];
  const box = rect(48, 4, Math.max(1, size.w - 52), Math.max(1, size.h - 26));
  const highestMs = Math.max(10_000, ...samples.map(({ value }) => value));
  const plot = { box, scale: logScale(1, highestMs), grid: { tickPx: 44, label: formatAxisTickMs }, layers };
  const axis = { box: { ...box, y: box.y + box.h, h: 22 }, window: { from: 0, to: LAYOUT_OBSERVED_UNTIL } };
  return (
    <div ref={area} className="relative min-h-50">
      <ChartSvg chart={{ plots: [plot], axis }} size={size} />
    </div>
  );
}
