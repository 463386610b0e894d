import { useEffect, useState } from 'react';
import { RANGE_MIN_US, type RangeFigures } from '../../model/range.ts';
import type { ChartLineId } from '../../model/series.ts';
import type { PublishedDesignId } from '../../scenario/library/designs.ts';
import { PHONE_BREAKPOINT_PX } from '../base/geometry.ts';
import { LegendLine } from '../chart/legend-line.tsx';
import { optionalCurves, isViewAgeSeries } from '../chart/series-style.ts';
import { useColours } from '../chart/use-colours.ts';
import { formatTimeRange } from '../narration/range-table.ts';
import { chartWindowAt } from '../state/chart-window.ts';
import { selectRange } from '../state/range.ts';
import { usePage, useUi, useUiFields } from '../state/context.ts';
import { say } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';
import type { PopoverAnchorProps } from '../widgets/popover-button.tsx';
import { RangeMetricsTable } from '../widgets/range-metrics-table.tsx';
import { FloatingCard } from '../widgets/floating-card.tsx';

interface Question {
  readonly words: string;
  readonly ask: () => Promise<void>;
}

/** The gap beside the card, in pixels, that keeps the labels of the chart's axis visible. */
const AXIS_CLEARANCE_PX = 56;

interface Props extends PopoverAnchorProps {
  readonly design: PublishedDesignId | null;
  readonly questions: readonly Question[];
}

/** A popup card with the metrics of the chart's visible range, and the optional curves that can be added. */
export function OptionalCurvesPopover({ design, questions, ...place }: Props) {
  const { store } = usePage();
  const colours = useColours();
  const { series, seriesOn, showsWholeRun } = useUiFields('series', 'seriesOn', 'showsWholeRun');
  const toggleCurve = (id: ChartLineId) =>
    store.setState({
      seriesOn: seriesOn.includes(id) ? seriesOn.filter((other) => other !== id) : [...seriesOn, id],
    });
  const hasShortage = useUi(({ frame }) => Boolean(frame?.shortage)) || seriesOn.includes('short-regions');
  const shortageCurve = {
    id: 'short-regions',
    name: say.series['short-regions'],
    stroke: { colour: colours.s2, width: 1.6 },
  } as const;
  const row = 'flex min-h-[26px] items-center gap-2';
  return (
    <FloatingCard
      {...place}
      label={say.latency.choose}
      {...(window.innerWidth > PHONE_BREAKPOINT_PX
        ? { side: 'left', gapPx: AXIS_CLEARANCE_PX }
        : { side: 'top' })}
      align="start"
      className="max-h-(--radix-popover-content-available-height) w-[270px] overflow-y-auto px-3 py-2 text-xs"
    >
      <ShownFigures design={design} onSelect={place.onClose} />
      {[...(hasShortage ? [shortageCurve] : []), ...optionalCurves(series, colours)].map(
        ({ id, name, stroke }) => (
          <label
            key={id}
            className={row}
            title={isViewAgeSeries(id) ? say.streams.age(name) : say.seriesLong[id]}
          >
            <input type="checkbox" checked={seriesOn.includes(id)} onChange={() => toggleCurve(id)} />
            <LegendLine stroke={stroke} length={18} />
            <span className="flex-1">{name}</span>
          </label>
        ),
      )}
      <label className={`${row} mt-1 border-t border-hairline pt-1`}>
        <input
          type="checkbox"
          checked={showsWholeRun}
          onChange={() => store.setState({ showsWholeRun: !showsWholeRun })}
        />
        {say.latency.wholeRun}
      </label>
      {questions.map(({ words, ask }) => (
        <Button
          key={words}
          className="mt-1.5 w-full last:mb-1"
          onClick={() => {
            place.onClose();
            void ask();
          }}
        >
          {words}
        </Button>
      ))}
    </FloatingCard>
  );
}

/** The metrics from the chart's left edge to the playhead, with a button that selects this range without a drag. */
function ShownFigures({ design, onSelect }: { design: PublishedDesignId | null; onSelect: () => void }) {
  const { controller, crashed } = usePage();
  const { from, to } = useUi((state) => {
    const floorToMs = (at: number) => Math.floor(at / RANGE_MIN_US) * RANGE_MIN_US;
    return { from: floorToMs(chartWindowAt(state, state.shownAt).from), to: floorToMs(state.shownAt) };
  });
  const [figures, setFigures] = useState<RangeFigures | null>(null);
  useEffect(() => {
    controller.ask((engine) => engine.measureRange({ from, to })).then(setFigures, crashed);
  }, [controller, crashed, from, to]);
  if (figures === null || figures.to - figures.from < RANGE_MIN_US) return null;
  const applyRange = () => {
    onSelect();
    controller.pause();
    selectRange(controller, { from: figures.from, to: figures.to });
  };
  return (
    <div className="mb-1.5 border-b border-hairline pb-2 text-ink-2">
      <RangeMetricsTable
        corner={say.range.inView}
        columns={[{ head: formatTimeRange(figures), figures }]}
        design={design}
        hasReads
      />
      <p className="mt-1.5 flex items-center gap-2 text-2xs">
        <Button onClick={applyRange}>{say.range.select}</Button>
        {say.range.hint}
      </p>
    </div>
  );
}
