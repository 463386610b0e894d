import { scaleLinear } from 'd3-scale';
import type { HeatMapWindow } from '../../model/heat.ts';
import type { TimeAxisMark } from '../../model/series.ts';
import type { SimTime } from '../../model/time.ts';
import { rect } from '../base/geometry.ts';
import type { Rect } from '../base/geometry.ts';
import { cssFont, fitTextToWidth, textWidth } from '../base/text-width.ts';
import type { HeatmapMetric } from '../state/store.ts';
import type { Palette } from '../theme/palette.ts';
import type { CanvasContext } from '../base/canvas.ts';
import { strokeLine } from '../base/canvas.ts';
import type { HeatLayout, HeatCellIndex } from './layout-heat.ts';

/** The position of the middle colour on the colour scale, as a fraction of the scale. */
const MIDDLE_SHARE = 0.35;
const AXIS_FONT = { px: 11, mono: true };

export interface HeatOptions {
  readonly by: HeatmapMetric;
  readonly cursor: SimTime;
  readonly marks: readonly TimeAxisMark[];
  readonly selectedRegion: number | null;
  readonly focus: HeatCellIndex | null;
}

/**
 * Returns the function that colours a heat map's cell: deeper blue for more writes, deeper magenta for more lag, or one hue for each leader's
 * store.
 */
export function heatColour(
  colours: Palette,
  by: HeatmapMetric,
  top: number,
): (value: number, leader: number) => string {
  if (by === 'leader') {
    const hues = [
      colours.s1,
      colours.s3,
      colours.s4,
      colours.s2,
      colours.deep,
      colours.shallow,
      colours.ink3,
    ];
    return (_, leader) => (leader === 0 ? colours.bad : (hues[(leader - 1) % hues.length] ?? colours.ink3));
  }
  const scale = scaleLinear<string>()
    .domain([0, Math.max(1e-9, top * MIDDLE_SHARE), Math.max(2e-9, top)])
    .range(
      by === 'writes'
        ? [colours.panel, colours.shallow, colours.deep]
        : [colours.panel, colours.accentSoft, colours.accent],
    )
    .clamp(true);
  return (value) => (value < 0 ? colours.hatch : scale(value));
}

/** Returns the heat map's colour scale as a CSS gradient, for the legend. */
export function heatGradient(colours: Palette, by: HeatmapMetric): string {
  const colour = heatColour(colours, by, 1);
  const gradientStops = [0, MIDDLE_SHARE, 1].map((share) => `${colour(share, 0)} ${share * 100}%`);
  return `linear-gradient(to right, ${gradientStops.join(', ')})`;
}

export function paintHeatMap(
  ctx: CanvasContext,
  heat: HeatMapWindow,
  layout: HeatLayout,
  options: HeatOptions,
  colours: Palette,
): void {
  const { plot } = layout;
  ctx.fillStyle = colours.panel;
  ctx.fillRect(plot.x, plot.y, plot.w, plot.h);
  paintCells(ctx, heat, layout, options, colours);
  paintBoundaries(ctx, heat, layout, colours);
  paintKeys(ctx, heat, layout, colours);
  paintTime(ctx, heat, layout, colours);
  paintMarks(ctx, layout, options, colours);
  const x = layout.x(options.cursor);
  ctx.strokeStyle = colours.ink;
  ctx.lineWidth = 1.5;
  strokeLine(ctx, x, plot.y - 4, x, plot.y + plot.h + 4);
  if (options.focus !== null) {
    ctx.strokeStyle = colours.ink;
    ctx.lineWidth = 2;
    ctx.strokeRect(
      plot.x + options.focus.column * layout.columnW - 1,
      plot.y + options.focus.band * layout.bandH - 1,
      Math.max(6, layout.columnW + 2),
      layout.bandH + 2,
    );
  }
}

function paintCells(
  ctx: CanvasContext,
  heat: HeatMapWindow,
  { plot, columnW, bandH, top }: HeatLayout,
  { by, selectedRegion }: HeatOptions,
  colours: Palette,
): void {
  const colour = heatColour(colours, by, top);
  const values = by === 'lag' ? heat.lags : heat.writes;
  const selectedCells: Rect[] = [];
  for (let column = 0; column < heat.columns; column++) {
    const x = Math.floor(plot.x + column * columnW);
    const w = Math.ceil(plot.x + (column + 1) * columnW) - x;
    for (let b = 0; b < heat.bands;) {
      const cellIndex = column * heat.bands + b;
      let end = b + 1;
      // Draw one rectangle for each Region, since all heat map rows within a Region have the same colour.
      while (end < heat.bands && heat.regions[column * heat.bands + end] === heat.regions[cellIndex]) end++;
      const y = plot.y + b * bandH;
      ctx.fillStyle = colour(values[cellIndex] ?? 0, heat.leaders[cellIndex] ?? 0);
      ctx.fillRect(x, y, w, (end - b) * bandH + 0.5);
      if (heat.regions[cellIndex] === selectedRegion) selectedCells.push(rect(x, y, w, (end - b) * bandH));
      b = end;
    }
  }
  // Mark the selected Region with a line at its top and bottom. Fading the other Regions would give them colours that the legend lacks.
  ctx.fillStyle = colours.ink;
  for (const { x, y, w, h } of selectedCells) for (const edge of [y, y + h]) ctx.fillRect(x, edge - 1, w, 2);
}

/** Draws the boundaries between Regions, so that a split appears as a line that begins, and a merge as a line that ends. */
function paintBoundaries(
  ctx: CanvasContext,
  heat: HeatMapWindow,
  { plot, columnW, bandH }: HeatLayout,
  colours: Palette,
): void {
  if (bandH < 3) return;
  ctx.strokeStyle = colours.line;
  ctx.lineWidth = 1;
  ctx.beginPath();
  for (let b = 1; b < heat.bands; b++) {
    const y = Math.round(plot.y + b * bandH) + 0.5;
    let runStartColumn = -1;
    for (let column = 0; column <= heat.columns; column++) {
      const index = column * heat.bands + b;
      const isRegionBoundary = column < heat.columns && heat.regions[index] !== heat.regions[index - 1];
      if (isRegionBoundary && runStartColumn < 0) runStartColumn = column;
      if (!isRegionBoundary && runStartColumn >= 0) {
        ctx.moveTo(plot.x + runStartColumn * columnW, y);
        ctx.lineTo(plot.x + column * columnW, y);
        runStartColumn = -1;
      }
    }
  }
  ctx.stroke();
}

function paintKeys(
  ctx: CanvasContext,
  heat: HeatMapWindow,
  { plot, bandH }: HeatLayout,
  colours: Palette,
): void {
  ctx.font = cssFont(AXIS_FONT);
  ctx.textAlign = 'right';
  ctx.textBaseline = 'middle';
  ctx.fillStyle = colours.ink3;
  let nextFreeY = -Infinity;
  heat.startWords.forEach((words, band) => {
    const y = plot.y + band * bandH + (band === 0 ? 6 : 0);
    if (y < nextFreeY) return;
    ctx.fillText(fitTextToWidth(words, AXIS_FONT, plot.x - 18), plot.x - 8, y);
    nextFreeY = y + 14;
  });
  const bottom = plot.y + plot.h;
  if (bottom >= nextFreeY) ctx.fillText('+∞', plot.x - 8, bottom);
}

function paintTime(ctx: CanvasContext, heat: HeatMapWindow, layout: HeatLayout, colours: Palette): void {
  const { plot } = layout;
  const span = layout.timeAt(plot.x + plot.w) - heat.from;
  const ticks = scaleLinear()
    .domain([heat.from / 1e6, (heat.from + span) / 1e6])
    .ticks(Math.max(2, Math.floor(plot.w / 90)));
  ctx.textAlign = 'center';
  ctx.textBaseline = 'top';
  ctx.fillStyle = colours.ink3;
  for (const seconds of ticks) {
    const tickLabel = `${seconds} s`;
    const x = layout.x(seconds * 1e6);
    if (x + textWidth(tickLabel, AXIS_FONT) / 2 > plot.x + plot.w + 14) continue;
    ctx.fillText(tickLabel, x, plot.y + plot.h + 8);
  }
}

function paintMarks(ctx: CanvasContext, layout: HeatLayout, { marks }: HeatOptions, colours: Palette): void {
  const { plot } = layout;
  ctx.lineWidth = 1;
  for (const mark of marks) {
    if (mark.kind === 'caption' || mark.kind === 'drained') continue;
    ctx.strokeStyle = mark.kind === 'violation' ? colours.bad : colours.ink2;
    ctx.setLineDash(mark.kind === 'violation' ? [] : [2, 3]);
    const x = Math.round(layout.x(mark.at)) + 0.5;
    strokeLine(ctx, x, plot.y, x, plot.y + plot.h);
  }
  ctx.setLineDash([]);
}
