import { useCallback, useMemo, useRef } from 'react';
import type { Outcome } from '../../model/outcome.ts';
import { furthestBehind } from '../../model/outcome.ts';
import type { LineId, SeriesWindow } from '../../model/series.ts';
import type { SimTime } from '../../model/time.ts';
import { formatMoment } from '../../model/time.ts';
import { ms, tickMs } from '../strings/format.ts';
import { isAge, layoutChart, linesOf, rateAt } from './layout-chart.ts';
import type { ChartLayout } from './layout-chart.ts';
import { MARK_LABEL_MAX, paintChart, paintChartNeedles, seriesColour, seriesDash } from './paint-series.ts';
import { CHART_SERIES, valueAt } from './series.ts';
import { usePage, useUi } from '../state/context.ts';
import { CHART_WINDOW_US } from '../state/questions.ts';
import type { UiState } from '../state/store.ts';
import { say, tell } from '../strings/index.ts';
import type { Paint } from '../widgets/layer.tsx';
import { coloursFor, Layer, useSize } from '../widgets/layer.tsx';
import { useListeners } from '../widgets/listeners.ts';
import { measureLabel } from '../widgets/measure.ts';
import { GAP_OPACITY, silencesOf, waitingSince } from './silence.ts';

/** Shortest span of the time axis, so that the first seconds do not stretch across the whole chart. */
const SPAN_MIN_US = 10_000_000;
/** The axis grows in steps: between two of them nothing of the chart moves but its needles. */
const SPAN_STEP_US = 500_000;

type Charted = Pick<UiState, 'series' | 'seriesOff' | 'newest' | 'cursor'>;

/** The right end of the axis; 0 without a series. */
function endOf({ series, newest, cursor }: Charted): SimTime {
  if (series === null) return 0;
  const from = startOf(series);
  const last = (series.t.at(-1) ?? 0) + series.bucketUs;
  const wanted = Math.min(Math.max(last, newest, cursor), from + CHART_WINDOW_US);
  return Math.max(from + SPAN_MIN_US, Math.ceil(wanted / SPAN_STEP_US) * SPAN_STEP_US);
}

function startOf(series: SeriesWindow): SimTime {
  return Math.max(0, series.t[0] ?? 0);
}

const depends = (state: UiState) => [state.series, state.seriesOff, endOf(state)];
const needleDepends = (state: UiState) => [state.series, state.cursor, state.hoverAt, endOf(state)];

interface Made {
  readonly key: readonly unknown[];
  readonly layout: ChartLayout;
}

let latest: Made | null = null;

/** The same layout for both canvases and the page's words, as long as nothing of it changes. */
function chartOf(state: Charted, w: number, h: number): ChartLayout | null {
  const { series, seriesOff } = state;
  if (series === null || w < 80) return null;
  const to = endOf(state);
  const key = [series, seriesOff, to, w, h];
  if (latest === null || key.some((part, index) => part !== latest?.key[index]))
    latest = {
      key,
      layout: layoutChart({
        series,
        from: startOf(series),
        to,
        off: seriesOff,
        width: w,
        height: h,
        measure: (words) => Math.min(MARK_LABEL_MAX, measureLabel(words)),
      }),
    };
  return latest.layout;
}

/** Write duration, CDC latency and lags over time, on a logarithmic axis, with every command and fault marked. */
export function LatencyPane() {
  const { store, controller } = usePage();
  const pane = useRef<HTMLDivElement>(null);
  const size = useSize(pane);
  const { series, seriesOff, newest, at, hoverAt, playing, theme, outcome } = useUi((state) => ({
    outcome: state.shown?.outcome,
    series: state.series,
    seriesOff: state.seriesOff,
    newest: state.shownNewest,
    at: state.shownAt,
    hoverAt: state.hoverAt,
    playing: state.playing,
    theme: state.theme,
  }));
  const layout = useMemo(
    () => chartOf({ series, seriesOff, newest, cursor: at }, size.w, size.h),
    [series, seriesOff, newest, at, size],
  );
  const paint = useCallback<Paint>(
    (ctx, state, colours) => {
      const chart = chartOf(state, size.w, size.h);
      if (chart !== null) paintChart(ctx, chart, colours);
    },
    [size],
  );
  const paintNeedles = useCallback<Paint>(
    (ctx, state, colours) => {
      const chart = chartOf(state, size.w, size.h);
      if (chart !== null) paintChartNeedles(ctx, chart, state, colours);
    },
    [size],
  );

  const hover = (event: PointerEvent) => {
    const box = pane.current?.getBoundingClientRect();
    if (layout === null || box === undefined) return;
    const x = event.clientX - box.left;
    const inside = x >= layout.plot.x && x <= layout.plot.x + layout.plot.w;
    store.setState({ hoverAt: inside ? Math.max(0, layout.x.invert(x)) : null });
  };
  useListeners(pane, {
    pointermove: hover,
    pointerleave: () => store.setState({ hoverAt: null }),
    click: () => {
      const target = store.getState().hoverAt;
      if (target !== null) void controller.seek(target);
    },
  });
  const colours = coloursFor(theme);
  return (
    <section
      aria-label={say.latency.label}
      className="flex min-h-0 min-w-0 flex-1 flex-col"
      data-view="latency"
    >
      <header className="flex h-[34px] shrink-0 items-center justify-between gap-3 px-[14px]">
        <h2 className="panel-title">{say.panes.latency}</h2>
        <span className="num truncate text-2xs text-ink-3">
          {series !== null && hoverAt !== null
            ? say.latency.at(formatMoment(hoverAt))
            : series !== null
              ? (['write-qps', 'read-qps'] as const)
                  .map((id) => `${rateWords(rateAt(series, id, at, !playing))} ${say.series[id]}`)
                  .join(' · ')
              : ''}
        </span>
      </header>
      <div ref={pane} className="relative min-h-0 flex-1 touch-pan-y">
        {layout !== null && outcome !== undefined && <Gaps layout={layout} outcome={outcome} now={at} />}
        <Layer size={size} paint={paint} depends={depends} className="absolute inset-0" />
        <Layer size={size} paint={paintNeedles} depends={needleDepends} className="absolute inset-0" />
        {layout !== null && <Axes layout={layout} />}
        {layout?.marks.map(({ mark, x }, index) => (
          <span
            key={`${mark.at}/${index}`}
            title={`${formatMoment(mark.at)}  ${tell(mark.says)}`}
            className="absolute"
            style={{ left: x - 5, top: 0, width: 10, height: layout.plot.y + layout.plot.h }}
          />
        ))}
        {series !== null && CHART_SERIES.every((id) => series.values[id].every(Number.isNaN)) && (
          <p className="chart-voice absolute inset-0 flex items-center justify-center text-[15px] text-ink-3">
            {say.latency.nothing}
          </p>
        )}
      </div>
      <div className="flex max-h-[102px] shrink-0 flex-wrap items-center gap-x-1 overflow-y-auto px-[9px] pb-[6px]">
        {linesOf(series).map((id, _, all) => {
          const on = !seriesOff.includes(id);
          const measured = series === null ? Number.NaN : valueAt(series, id, hoverAt ?? at);
          const value =
            hoverAt === null && outcome !== undefined ? presentValue(outcome, id, measured) : measured;
          return (
            <button
              key={id}
              type="button"
              aria-pressed={on}
              title={isAge(id) ? say.streams.age(id.slice('age:'.length)) : say.seriesLong[id]}
              onClick={() =>
                store.setState({
                  seriesOff: on ? [...seriesOff, id] : seriesOff.filter((other) => other !== id),
                })
              }
              className={`flex h-6 items-center gap-[5px] rounded-md px-[5px] text-2xs hover:bg-shade ${on ? 'text-ink-2' : 'text-ink-3 line-through'}`}
            >
              <svg aria-hidden="true" width="16" height="6">
                <line
                  x1="0"
                  x2="16"
                  y1="3"
                  y2="3"
                  stroke={seriesColour(id, colours, all)}
                  strokeWidth="2.5"
                  strokeDasharray={seriesDash(id, all).join(' ')}
                  opacity={on ? 1 : 0.4}
                />
              </svg>
              {isAge(id) ? id.slice('age:'.length) : say.series[id]}
              {on && (
                <span className="num text-ink">{Number.isNaN(value) ? say.latency.none : ms(value)}</span>
              )}
            </button>
          );
        })}
      </div>
    </section>
  );
}

/** At the playhead a lag and a wait are the outcome's, as everywhere else. A series has the worst of each bucket. */
function presentValue(outcome: Outcome, id: LineId, measured: number): number {
  if (id === 'checkpoint-lag') return furthestBehind(outcome.delivery, 'changefeed')?.lagMs ?? Number.NaN;
  if (id !== 'oldest-waiting') return measured;
  return waitingSince(outcome) === null ? Number.NaN : (outcome.service.oldestWaitingMs ?? Number.NaN);
}

function Gaps({
  layout: { plot, x },
  outcome,
  now,
}: {
  layout: ChartLayout;
  outcome: Outcome;
  now: SimTime;
}) {
  return (
    <svg
      aria-hidden="true"
      className="pointer-events-none absolute inset-0 size-full text-warn"
      fill="currentColor"
    >
      {silencesOf(outcome.service.gaps, now).map(({ from, to, state }) => {
        const left = Math.max(plot.x, x(from));
        const width = Math.min(plot.x + plot.w, x(to)) - left;
        return (
          width > 0 && (
            <rect
              key={from}
              data-gap={state}
              x={left}
              y={plot.y}
              width={width}
              height={plot.h}
              opacity={GAP_OPACITY}
            />
          )
        );
      })}
    </svg>
  );
}

function Axes({ layout: { plot, ticks, decades, y } }: { layout: ChartLayout }) {
  return (
    <svg
      aria-hidden="true"
      className="chart-axes pointer-events-none absolute inset-0 size-full text-2xs text-ink-3"
      fill="currentColor"
    >
      <g data-axis="x" textAnchor="middle">
        {ticks.map(({ x, words }) => (
          <g key={words} transform={`translate(${x} ${plot.y + plot.h})`}>
            <line y2={4} stroke="currentColor" />
            <text y={15}>{words}</text>
          </g>
        ))}
      </g>
      <g data-axis="y" textAnchor="end">
        {decades.map((value) => (
          <text key={value} x={plot.x - 8} y={y(value)} dy="0.32em">
            {tickMs(value)}
          </text>
        ))}
      </g>
    </svg>
  );
}

function rateWords(value: number): string {
  return Number.isNaN(value) ? say.latency.none : value < 10 ? value.toFixed(1) : String(Math.round(value));
}
