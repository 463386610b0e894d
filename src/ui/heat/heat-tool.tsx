import { useCallback, useMemo, useRef, useState } from 'react';
import type { HeatMapWindow } from '../../model/heat.ts';
import { formatTimeToMs } from '../../model/time.ts';
import { ARROW_KEY_STEPS } from '../base/arrow-keys.ts';
import { formatAge } from '../strings/format.ts';
import { refTo, regionOfRef } from '../base/refs.ts';
import { Switch } from '../widgets/switch.tsx';
import type { HeatCellIndex } from './layout-heat.ts';
import { heatCellAt, layoutHeatMap, moveCellFocus, cellIndexAt } from './layout-heat.ts';
import { heatColour, heatGradient, paintHeatMap } from './paint-heat.ts';
import { formatTimeRange } from '../narration/range-table.ts';
import { usePage, useUiFields } from '../state/context.ts';
import type { HeatmapMetric, UiState } from '../state/store.ts';
import { say } from '../strings/index.ts';
import type { CanvasPaintFunction } from '../widgets/canvas-layer.tsx';
import { coloursFor, CanvasLayer, useSize } from '../widgets/canvas-layer.tsx';
import { useListeners } from '../widgets/listeners.ts';

const MODES: readonly HeatmapMetric[] = ['writes', 'lag', 'leader'];

const paintDependencies = (state: UiState) => [
  state.heat,
  state.heatBy,
  state.cursor,
  state.selection,
  state.marks,
];

/**
 * A heat map of key space over time, coloured by write rate, resolved-ts lag or leader. Region boundaries are lines, which show splits and
 * merges.
 */
export function HeatMapTool() {
  const { store, controller } = usePage();
  const pane = useRef<HTMLDivElement>(null);
  const size = useSize(pane);
  const [focus, setFocus] = useState<HeatCellIndex | null>(null);
  const { heat, heatBy: by, theme } = useUiFields('heat', 'heatBy', 'theme');
  const layout = useMemo(
    () => (heat === null || size.w < 120 ? null : layoutHeatMap(heat, by, size.w, size.h)),
    [heat, by, size],
  );
  const paint = useCallback<CanvasPaintFunction>(
    (ctx, state, colours) => {
      if (state.heat === null || size.w < 120 || state.heat.columns === 0) return;
      const heatLayout = layoutHeatMap(state.heat, state.heatBy, size.w, size.h);
      const { cursor, marks, heatBy, selection } = state;
      paintHeatMap(
        ctx,
        state.heat,
        heatLayout,
        { by: heatBy, cursor, marks, selectedRegion: regionOfRef(selection), focus },
        colours,
      );
    },
    [size, focus],
  );
  const cellUnderPointer = (event: MouseEvent): HeatCellIndex | null => {
    const box = pane.current?.getBoundingClientRect();
    if (heat === null || layout === null || box === undefined) return null;
    return cellIndexAt(heat, layout, { x: event.clientX - box.left, y: event.clientY - box.top });
  };
  const goTo = (place: HeatCellIndex) => {
    if (heat === null) return;
    const cell = heatCellAt(heat, place);
    controller.pause();
    if (cell.region !== 0) controller.select(refTo.region(cell.region));

    void controller.seek(cell.to - 1);
  };
  useListeners(pane, {
    pointermove: (event) => setFocus(cellUnderPointer(event)),
    pointerleave: () => setFocus(null),
    click: (event) => {
      // Ignore a click that the keyboard produced: the keydown handler has already handled it.
      if (event.detail === 0) return;
      const place = cellUnderPointer(event);
      if (place !== null) goTo(place);
    },
    keydown: (event) => {
      if (heat === null) return;
      const step = ARROW_KEY_STEPS[event.key];
      if (step === undefined && event.key !== 'Enter') return;
      event.preventDefault();
      event.stopPropagation();
      if (step !== undefined) setFocus(moveCellFocus(heat, focus, ...step));
      else if (focus !== null) goTo(focus);
    },
  });
  return (
    <section aria-label={say.heat.label} className="flex min-h-0 min-w-0 flex-1 flex-col" data-view="heat">
      <header className="tool-head heat-head">
        <Switch
          className="chips"
          label={say.heat.by}
          chosen={by}
          onChoose={(heatBy) => store.setState({ heatBy })}
          choices={MODES.map((id) => ({ id, words: say.heat[id] }))}
        />
        <span className="flex-1" />
        {heat !== null && layout !== null && <Legend by={by} top={layout.top} heat={heat} theme={theme} />}
      </header>
      <div ref={pane} className="relative min-h-0 flex-1 overflow-hidden">
        <CanvasLayer size={size} paint={paint} depends={paintDependencies} className="absolute inset-0" />
        <button
          type="button"
          aria-label={`${say.heat.label}. ${say.heat.keys}`}
          className="absolute inset-0 cursor-crosshair bg-transparent"
        />
        {(heat === null || heat.columns === 0) && (
          <p className="chart-voice pointer-events-none absolute inset-0 flex items-center justify-center text-[15px] text-ink-3">
            {say.heat.nothing}
          </p>
        )}
      </div>
      <p className="num min-h-[20px] shrink-0 px-[14px] text-2xs text-ink-2" aria-live="polite">
        {heat !== null && focus !== null ? cellWords(heat, focus) : ''}
      </p>
    </section>
  );
}

function cellWords(heat: HeatMapWindow, place: HeatCellIndex): string {
  const cell = heatCellAt(heat, place);
  if (cell.region === 0) return formatTimeToMs(cell.from);
  return [
    say.heat.cell(cell.region, `[${cell.startWords}, ${cell.endWords})`),
    formatTimeRange(cell),
    cell.leader === 0 ? say.heat.noLeader : say.heat.ledBy(cell.leader),
    say.heat.perSecond(rateWords(cell.regionWrites)),
    cell.lagMs < 0 ? say.heat.notCaptured : say.heat.age(formatAge(cell.lagMs)),
  ].join('  ·  ');
}

function rateWords(value: number): string {
  return value < 10 ? value.toFixed(1) : String(Math.round(value));
}

function Legend({
  by,
  top,
  heat,
  theme,
}: {
  by: HeatmapMetric;
  top: number;
  heat: HeatMapWindow;
  theme: string;
}) {
  const colours = coloursFor(theme);
  const colour = heatColour(colours, by, top);
  const leaders = by === 'leader' ? [...new Set(heat.leaders)].sort((a, b) => a - b) : [];
  return (
    <ul className="flex flex-wrap items-center gap-x-3 text-ink-2">
      {leaders.map((leader) => (
        <Swatch key={leader} colour={colour(0, leader)}>
          {leader === 0 ? say.heat.noLeader : say.map.storeName(leader)}
        </Swatch>
      ))}
      {by === 'lag' && heat.lags.some((lag) => lag < 0) && (
        <Swatch colour={colour(-1, 0)}>{say.heat.notCaptured}</Swatch>
      )}
      {by !== 'leader' && (
        <li className="num flex items-center gap-2">
          0
          <span
            aria-hidden="true"
            className="h-[10px] w-[110px] rounded-[2px] border border-hairline"
            style={{ background: heatGradient(colours, by) }}
          />
          {by === 'writes' ? say.heat.perSecond(rateWords(top)) : formatAge(top)}
        </li>
      )}
    </ul>
  );
}

function Swatch({ colour, children }: { colour: string; children: string }) {
  return (
    <li className="flex items-center gap-[5px]">
      <span aria-hidden="true" className="size-[10px] rounded-[2px]" style={{ background: colour }} />
      {children}
    </li>
  );
}
