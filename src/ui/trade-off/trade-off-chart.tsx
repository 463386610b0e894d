import { ChevronDown, ChevronLeft, ChevronRight } from 'lucide-react';
import { useEffect, useRef, type CSSProperties } from 'react';
import type { PlottedFigureId, TradeOffPointStatus } from '../../model/trade-off.ts';
import { timersInUseOf } from '../../scenario/document/timers.ts';
import { linkNameOfChartPoint } from '../../scenario/trade-off/plan.ts';
import { rect, type Rect } from '../base/geometry.ts';
import { focusIfFocusWasLost } from '../base/keep-focus.ts';
import { textWidth } from '../base/text-width.ts';
import { ShapesSvg } from '../chart/chart-svg.tsx';
import { useColours } from '../chart/use-colours.ts';
import {
  pointsAtSelectedValue,
  plotLineName,
  nameOfSetting,
  noteOnTradeOff,
  formatPointMetric,
  describePointStatus,
  formatSettingValue,
  type TradeOffCurves,
} from '../narration/trade-off.ts';
import { rectStyle } from '../stage/stage-button.tsx';
import { usePage } from '../state/context.ts';
import { showTool } from '../state/tools.ts';
import type { TradeOffRunner } from '../state/trade-off-runner.ts';
import { leaveTradeOff, type TradeOffState } from '../state/trade-off.ts';
import { say } from '../strings/index.ts';
import { Button } from '../widgets/controls.tsx';
import { Progress } from '../widgets/progress.tsx';
import { colourOfLine, layoutCurves } from './layout-curves.ts';
import './trade-off.css';

interface Shown {
  readonly curves: TradeOffCurves;
  readonly runner: TradeOffRunner;
}

const TITLE_PX = 28;
const SLIDER_PX = 30;
const TABLE_PX = 76;
const INNER_TITLE_PX = 24;

/** Two plots of metrics over the values of a setting, with a slider between them that chooses a value. */
export function TradeOffChart({
  tradeOff,
  runner,
  box,
}: {
  tradeOff: TradeOffState;
  runner: TradeOffRunner;
  box: Rect;
}) {
  const { plan, answers, chosen } = tradeOff;
  const { controller } = usePage();
  const words = say.tradeOff;
  const tableH = box.h >= 330 ? TABLE_PX : 0;
  const plotsH = box.h - TITLE_PX - SLIDER_PX - tableH;
  const upperPlotBox = rect(0, TITLE_PX, box.w, Math.round(plotsH * 0.56));
  const slider = rect(0, upperPlotBox.y + upperPlotBox.h, box.w, SLIDER_PX);
  const lowerPlotBox = rect(0, slider.y + slider.h, box.w, plotsH - upperPlotBox.h);
  const chartProps = plan && chosen && { curves: { plan, answers, chosen }, runner };
  return (
    <section className="trade-off" style={rectStyle(box)} aria-label={words.name} data-view="trade-off">
      <button type="button" className="chart-title" onClick={() => showTool(controller, 'range')}>
        {plan === null ? (
          words.chooseTitle
        ) : (
          <span>
            {words.figures[plan.figures[0]]} <i>{words.by}</i> <b>{nameOfSetting(plan)}</b>
          </span>
        )}
        <ChevronDown size={13} aria-hidden="true" />
      </button>
      {chartProps === null ? (
        [upperPlotBox, lowerPlotBox].map((each) => (
          <div key={each.y} className="outline-shape" style={rectStyle(each)} />
        ))
      ) : (
        <>
          <Figure {...chartProps} id={chartProps.curves.plan.figures[0]} box={upperPlotBox} titlePx={0} />
          <Figure
            {...chartProps}
            id={chartProps.curves.plan.figures[1]}
            box={lowerPlotBox}
            titlePx={INNER_TITLE_PX}
          />
          <b className="trade-off-lower" style={{ top: lowerPlotBox.y }}>
            {words.figures[chartProps.curves.plan.figures[1]]}
          </b>
          <Slider {...chartProps} box={slider} />
          {tableH > 0 && (
            <div className="stage-below" style={rectStyle(rect(0, box.h - tableH + 4, box.w, tableH - 4))}>
              <Table {...chartProps} />
            </div>
          )}
        </>
      )}
    </section>
  );
}

const GLYPHS: Partial<Record<TradeOffPointStatus, string>> = {
  broken: 'M-5-5 5 5M5-5-5 5',
  unjudged: 'M-3.5-3a3.5 3.5 0 1 1 5 3Q0 1 0 2.5M0 6v.1',
  unfinished: 'M0-6 6 5H-6z',
};

function Figure({
  curves,
  runner,
  id,
  box,
  titlePx,
}: Shown & { id: PlottedFigureId; box: Rect; titlePx: number }) {
  const colours = useColours();
  const { plan, chosen } = curves;
  const { marks, shapes } = layoutCurves(curves, id, box, titlePx, colours);
  return (
    <>
      <ShapesSvg shapes={shapes} size={{ w: box.w, h: box.y + box.h }} />
      {marks.toReversed().map(({ point, result, value, x, y }) => {
        const name = [
          formatSettingValue(plan, point.value),
          plotLineName(plan, point),
          say.tradeOff.figures[id],
          formatPointMetric(id, result),
          result && describePointStatus(result),
        ]
          .filter(Boolean)
          .join(' · ');
        const glyph = (result && GLYPHS[result.status]) ?? (value === null ? 'M-2 0h4' : null);
        return (
          // The points are not in the tab order: keyboard users have the slider and the table's headers instead.
          <button
            key={linkNameOfChartPoint(point)}
            type="button"
            tabIndex={-1}
            className="trade-off-mark"
            style={{ left: x, top: y, color: colourOfLine(point.line, colours) }}
            title={name}
            aria-label={name}
            aria-pressed={point === chosen}
            data-point={linkNameOfChartPoint(point)}
            data-status={result?.status ?? 'waiting'}
            onClick={() => void runner.stage(point)}
          >
            <svg viewBox="-10 -10 20 20" aria-hidden="true">
              {point === chosen && <circle r={9} className="trade-off-ring" />}
              {glyph === null ? <circle r={point.line === 'hlc' ? 6 : 3.2} /> : <path d={glyph} />}
            </svg>
          </button>
        );
      })}
    </>
  );
}

function Slider({ curves: { plan, chosen }, runner, box }: Shown & { box: Rect }) {
  const input = useRef<HTMLInputElement>(null);
  const index = plan.values.indexOf(chosen.value);
  const stepPx = box.w / plan.values.length;
  const labels = plan.values.map((value) => formatSettingValue(plan, value));
  const labelStride = Math.ceil(
    Math.max(...labels.map((label) => textWidth(label, { px: 11.5, weight: 400 }) + 8)) / stepPx,
  );
  const pointAt = (step: number) => {
    const points = plan.points.filter(({ value }) => value === plan.values[step]);
    return points.find(({ line }) => line === chosen.line) ?? points[0] ?? chosen;
  };
  // Take over the focus, since the lesson's button that opened this chart has been removed.
  useEffect(() => {
    focusIfFocusWasLost(input.current);
  }, []);
  // Use the native `change` event, which fires on release. React's onChange fires throughout a drag.
  useEffect(() => {
    const element = input.current;
    const onRelease = () => void runner.stage(pointAt(Number(element?.value)));
    element?.addEventListener('change', onRelease);
    return () => element?.removeEventListener('change', onRelease);
  });
  return (
    <div className="trade-off-slider" style={{ ...rectStyle(box), '--step': `${stepPx}px` } as CSSProperties}>
      {labels.map((label, i) => (
        <span key={plan.values[i]} aria-hidden="true">
          {i === index ? (
            <b>
              {stepPx > 56 && <ChevronLeft size={11} />}
              {label}
              {stepPx > 56 && <ChevronRight size={11} />}
            </b>
          ) : (
            (i - index) % labelStride === 0 && label
          )}
        </span>
      ))}
      <input
        ref={input}
        type="range"
        min={0}
        max={labels.length - 1}
        value={index}
        aria-label={nameOfSetting(plan)}
        aria-valuetext={labels[index]}
        onChange={({ target }) => runner.choose(pointAt(Number(target.value)))}
      />
    </div>
  );
}

function Table({ curves, runner }: Shown) {
  const { plan, chosen } = curves;
  const columns = pointsAtSelectedValue(curves);
  return (
    <table className="stage-table">
      <thead>
        <tr>
          <th scope="col">{say.tradeOff.head(timersInUseOf(chosen.run).timers !== 'real')}</th>
          {columns.map(({ point }) => (
            <th key={point.line} scope="col">
              <button type="button" aria-pressed={point === chosen} onClick={() => void runner.stage(point)}>
                {plotLineName(plan, point) || formatSettingValue(plan, point.value)}
              </button>
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {[...new Set(plan.figures)].map((id) => (
          <tr key={id}>
            <th scope="row">{say.tradeOff.figures[id]}</th>
            {columns.map(({ point, result }) => (
              <td key={point.line} data-status={result?.status}>
                {formatPointMetric(id, result)}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/**
 * The note below the story's sentence: how to read the trade-off chart, how far its runs have progressed, or which of its points are
 * unreliable.
 */
export function TradeOffNote({ tradeOff: { plan, answers, chosen, runner } }: { tradeOff: TradeOffState }) {
  const { store } = usePage();
  if (plan === null || chosen === null || runner === null) return null;
  const { words, warns, offer } = noteOnTradeOff({ plan, answers, chosen });
  if (answers.includes(null))
    return (
      <Progress
        done={answers.filter((each) => each !== null).length}
        total={answers.length}
        label={words}
        onCancel={() => leaveTradeOff(store)}
      />
    );
  const acceptOffer = () => {
    const changedPlan = runner.plan({ ...plan.request, ...offer?.change });
    if (changedPlan.ok) void runner.run(changedPlan.value);
  };
  return (
    <p className="trade-off-note" data-status={warns}>
      {words}
      {offer !== undefined && <Button onClick={acceptOffer}>{offer.label}</Button>}
    </p>
  );
}
