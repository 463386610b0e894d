import { ChevronDown } from 'lucide-react';
import type { ReactNode } from 'react';
import { Suspense, useLayoutEffect, useState } from 'react';
import { isDeepEqual } from '../../base/deep-equal.ts';
import type { ExperimentState } from '../../model/experiment.ts';
import { formatTimeToMs } from '../../model/time.ts';
import { PopoverButton } from '../widgets/popover-button.tsx';
import { lazyWithPrefetch } from '../widgets/lazy-with-prefetch.ts';
import { baselineScenarioOf } from '../../scenario/library/design-of.ts';
import { chartTitleLayout } from './chart-notes.ts';
import { DesignComparisonTable } from './design-table.tsx';
import { medianAndSlowestLatency } from './latency-plot.ts';
import { chartHitRadiusPx } from './painter.ts';
import type { StagePainter } from './painter.ts';
import { usePage } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { ChartScrubber } from '../chart/chart-scrubber.tsx';
import type { ChartTooltip } from '../chart/tooltip.ts';
import { RANGE_BUTTON_PX } from '../stage/chart-layout.ts';
import { LegendBelowChart } from '../stage/legends.tsx';
import { rectStyle } from '../stage/stage-button.tsx';
import type { StageRowProps } from '../stage/stage-button.tsx';
import type { Point, Rect } from '../base/geometry.ts';
import { withAndWithoutActionRows } from '../narration/with-and-without-table.ts';
import {
  canOpenWaterfall,
  openWaterfall,
  explainSlowestWrite,
  explainWorstLag,
} from '../state/open-waterfall.ts';
import { refTo } from '../base/refs.ts';
import type { SimTime } from '../../model/time.ts';
import type { Controller } from '../state/controller.ts';
import type { UiState } from '../state/store.ts';
import { selectRange } from '../state/range.ts';
import { ChartValueTooltip } from './chart-tooltip.tsx';
import { MetricRowHeader } from './metric-row-header.tsx';
import { useCommandName } from './use-command-name.tsx';

const CurvesCard = lazyWithPrefetch(
  async () => (await import('./optional-curves-popover.tsx')).OptionalCurvesPopover,
);
const RangeButtons = lazyWithPrefetch(async () => (await import('./range-controls.tsx')).RangeButtons);
const SelectedFigures = lazyWithPrefetch(
  async () => (await import('./range-controls.tsx')).SelectedRangeTable,
);

/** How far an arrow key moves the playhead, in µs of real playback time. */
const KEY_STEP_US = 400_000;
/**
 * The most that an unfinished comparison of two runs may trail the playhead, as it does after a seek. Older numbers would contradict the
 * chart, and are hidden.
 */
const STALE_AFTER_US = 250_000;
/**
 * If a finished comparison of the runs with and without an action is this far behind the playhead, its heading names the time range that it
 * covers.
 */
const OUTDATED_AFTER_US = 1_000_000;

/** The DOM parts of the painted chart: the timeline slider, the tooltip, the title, and a table or legend below. */
export function ChartControls({
  painter,
  legend,
  ...props
}: StageRowProps & { painter: StagePainter; legend: ReactNode }) {
  const { controller, store } = usePage();
  const { layout, state, narrative, isMarked, scenario } = props;
  const { latency, lag, panels, timeline, belowChart } = layout;
  const [pointer, setPointer] = useState<Point | null>(null);
  const topPanel = panels[0] ?? latency;
  const { words: title, ...titlePlace } = chartTitleLayout(layout);
  const bottom = Math.max(...[latency, timeline, lag ?? latency].map(({ y, h }) => y + h));
  const box = { ...topPanel, h: bottom - topPanel.y };
  const { experiment, cursor } = state;
  const isStale = experiment?.closedAt === null && cursor - experiment.reached > STALE_AFTER_US;
  const shownExperiment =
    narrative.compares && isMarked && !isStale && !layout.showsReads ? experiment : null;
  const { medianUs, slowestUs } = medianAndSlowestLatency(state.journal, painter.window.from, state.cursor);
  const { point: pointAt, lineAt, tip } = useCommandName(state, box, painter.window);
  const questions = questionsOf(controller, state, painter.window.from, slowestUs > 0);
  return (
    <>
      <ChartScrubber
        box={box}
        label={say.story.chart.timeline}
        valueText={
          layout.showsReads
            ? formatTimeToMs(cursor)
            : say.story.chart.described(formatTimeToMs(cursor), medianUs)
        }
        at={cursor}
        range={{ from: 0, to: state.untilUs }}
        stepUs={KEY_STEP_US * scenario.rate}
        leavesFocus
        pickAt={(point, isTouch) => {
          // A tap on a command's line shows its name instead of seeking: touch has no hover, and a seek would remove what followed the
          // command from the chart.
          const line = isTouch ? lineAt(point.x, chartHitRadiusPx(layout)) : null;
          return (
            pickOf(controller, state, painter, point) ?? (line === null ? undefined : () => pointAt(line))
          );
        }}
        selecting={{
          track: timeline,
          selected: state.range,
          onDrag: (draggedRange) => store.setState({ draggedRange }),
          onSelect: (range) => selectRange(controller, range),
        }}
        onPoint={(point) => {
          pointAt(point === 'playhead' ? 'newest' : point && lineAt(point.x, chartHitRadiusPx(layout)));
          setPointer(point === 'playhead' ? null : point);
        }}
        onGrab={() => {
          controller.pause();
          store.setState({ heldWindow: painter.window });
          return painter.window;
        }}
        onSeek={(at) => void controller.seek(at)}
        onRelease={() => store.setState({ heldWindow: null })}
      />
      <PointedValue
        painter={painter}
        pointer={state.heldWindow === null ? pointer : null}
        box={box}
        otherwise={tip}
      />
      <RangeControls {...props} top={topPanel} />
      {!layout.showsReads && (
        <PopoverButton
          card={(card) => <CurvesCard {...card} design={props.design} questions={questions} />}
          className="chart-title"
          title={say.latency.choose}
          style={titlePlace}
        >
          {title}
          <ChevronDown size={13} aria-hidden="true" />
        </PopoverButton>
      )}
      {belowChart !== null && state.range === null && (
        <div className="stage-below" style={rectStyle(belowChart)}>
          <Below experiment={shownExperiment} legend={legend} {...props} />
        </div>
      )}
    </>
  );
}

/** The tooltip of the value under the pointer in the newest paint, so that it follows its curve when the chart changes under a resting mouse. */
function PointedValue({
  painter,
  pointer,
  box,
  otherwise,
}: {
  painter: StagePainter;
  pointer: Point | null;
  box: Rect;
  otherwise: ReactNode;
}) {
  const [readout, setReadout] = useState<ChartTooltip | null>(null);
  useLayoutEffect(() => {
    const updateReadout = () => {
      const next = pointer && painter.readoutAt(pointer);
      setReadout((last) => (isDeepEqual(last, next) ? last : next));
    };
    updateReadout();
    if (pointer !== null) painter.listeners.add(updateReadout);
    return () => void painter.listeners.delete(updateReadout);
  }, [painter, pointer]);
  return readout === null ? otherwise : <ChartValueTooltip readout={readout} box={box} />;
}

/** Returns the click handler for a write or a lag peak at this point; undefined elsewhere. */
function pickOf(controller: Controller, state: UiState, painter: StagePainter, point: Point) {
  const [write, peak] = [painter.writeAt(point), painter.peakAt(point)];
  const ref = (peak && refTo.lag(peak)) ?? (write && refTo.write(write));
  if (ref !== undefined && canOpenWaterfall(state)) return () => openWaterfall(controller, ref);
  return write?.op === 'txn' ? () => void controller.followTxnOf(write) : undefined;
}

/** Returns the "explain" buttons of the chart's card: for the slowest write and the worst lag between `from` and the playhead. */
function questionsOf(controller: Controller, state: UiState, from: SimTime, hasWrites: boolean) {
  return [
    hasWrites && {
      words: say.story.chart.explainSlowest,
      ask: () => explainSlowestWrite(controller, from, state.cursor),
    },
    (state.journal?.lags.length ?? 0) > 0 && {
      words: say.story.chart.explainLag,
      // From time 0 the engine would leave out a changefeed's start, which the chart draws.
      ask: () => explainWorstLag(controller, Math.max(1, from), state.cursor, null),
    },
  ].flatMap((question) => (question === false || !canOpenWaterfall(state) ? [] : question));
}

/**
 * The zoom and clear buttons for the chart's selected or zoomed time range, and the table of that range's metrics. By default the buttons
 * are in the title's row, above the plot `top`.
 */
function RangeControls({ layout, state: { range, zoom }, design, top }: StageRowProps & { top: Rect }) {
  if (range === null && zoom === null) return null;
  return (
    <Suspense fallback={null}>
      <RangeButtons box={layout.rangeButtons ?? { ...top, y: top.y - RANGE_BUTTON_PX, h: RANGE_BUTTON_PX }} />
      {range !== null && layout.belowChart !== null && (
        <div className="stage-below" style={rectStyle(layout.belowChart)}>
          <SelectedFigures range={range} design={design} hasReads={layout.showsReads} />
        </div>
      )}
    </Suspense>
  );
}

/**
 * The area below the chart. It compares a design with its baseline, or else the run with and without the user's action, or else shows a
 * legend.
 */
function Below({
  experiment,
  legend,
  ...props
}: StageRowProps & { experiment: ExperimentState | null; legend: ReactNode }) {
  const { state, scenario, design } = props;
  const hasSides =
    design !== null &&
    (design === 'partial-checkpoints' ||
      baselineScenarioOf(design, { ...scenario, commands: state.commands }) !== null);
  // Show the table that compares the design with its baseline. RawKV CDC is an exception, since its action buttons are unrelated to its
  // baseline: after an action, it compares the runs with and without that action. A lesson still shows the baseline, to which its text
  // refers.
  if (hasSides && (design !== 'rawkv-cdc' || state.screen.kind === 'path' || experiment === null))
    return <DesignComparisonTable state={state} />;
  return experiment === null ? (
    (legend ?? <LegendBelowChart {...props} />)
  ) : (
    <Comparison experiment={experiment} {...props} />
  );
}

function Comparison({ experiment, changefeed, state }: StageRowProps & { experiment: ExperimentState }) {
  const { controller } = usePage();
  const { episode, cursor } = state;
  const words = say.story.table;
  const { at, slowestWriteMs } = experiment.latest.with;
  const from = episode?.from ?? 0;
  const heading =
    cursor - at > OUTDATED_AFTER_US ? words.first(at - from) : words.heads(episode?.isMine ?? true);
  return (
    <table className="stage-table">
      <thead>
        <tr>
          <th scope="col">{heading}</th>
          <th scope="col">{words.with}</th>
          <th scope="col">{words.without}</th>
        </tr>
      </thead>
      <tbody>
        {withAndWithoutActionRows(experiment, changefeed).map(
          ({ id, lagOf, name, cells: [withIt, withoutIt], isLit }) => (
            <tr key={name}>
              {lagOf === undefined ? (
                <MetricRowHeader
                  name={name}
                  question={say.story.chart.explainSlowest}
                  ask={
                    id === 'slowestWriteMs' && slowestWriteMs !== null && canOpenWaterfall(state)
                      ? () => explainSlowestWrite(controller, from, at)
                      : null
                  }
                />
              ) : (
                <MetricRowHeader
                  name={name}
                  question={say.story.chart.explainLag}
                  ask={canOpenWaterfall(state) ? () => explainWorstLag(controller, from, at, lagOf) : null}
                />
              )}
              <td data-lit={isLit || undefined}>{withIt}</td>
              <td>{withoutIt}</td>
            </tr>
          ),
        )}
      </tbody>
    </table>
  );
}
