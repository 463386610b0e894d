import type { EntityRef } from '../../model/inspection.ts';
import type { Names } from '../../model/names.ts';
import type { SpaceTimeMessage } from '../../model/spacetime.ts';
import type { SimTime } from '../../model/time.ts';
import { firstTrueKey } from '../base/first-true.ts';
import { regionOfRef } from '../base/refs.ts';
import { cssFont, textWidth } from '../base/text-width.ts';
import type { Font } from '../base/text-width.ts';
import { messageKindOf } from '../state/exchanges.ts';
import type { Palette } from '../theme/palette.ts';
import type { CausalRelations } from './causality.ts';
import type { CanvasContext } from '../base/canvas.ts';
import { roundRect, strokeRoundRect, strokeLine } from '../base/canvas.ts';
import type { Point, Rect } from '../base/geometry.ts';
import { overlaps, rect } from '../base/geometry.ts';
import { messageFamilyColour } from './families.tsx';
import type { SpaceTimeArrow, LaneBar, EventMark, SpaceTimeLayout } from './layout-spacetime.ts';
import { say, eventLogText } from '../strings/index.ts';
import { LANE_BAR_HEIGHT } from './layout-spacetime.ts';
import { messageName } from './message-filter.ts';

const FONTS = {
  message: { px: 11.5, weight: 600 },
  role: { px: 11, weight: 500 },
  note: { px: 11 },
  axis: { px: 11, mono: true },
};

export interface SpaceTimeOptions {
  readonly cursor: SimTime;
  readonly selection: EntityRef | null;
  readonly selectedProcess: string | null;
  readonly causality: CausalRelations | null;
  readonly hovered: number | null;
  readonly names: Names;
}

/**
 * With more arrows than this, the arrows are drawn fainter so that the diagram stays readable, and only arrows in the accent colour get
 * labels.
 */
const CROWDED_ARROW_COUNT = 160;
/** With more arrows than this, a label is placed only where it crosses no arrow, unless a message is selected. */
const SPARSE_MAX = 12;
/** Labels of a lower rank are placed first; the default is 0. A barrier shares its room with its injection and the nodes' heartbeats. */
const LABEL_RANKS: Readonly<Record<string, number>> = { 'stream.barrier': -1, 'stream.heartbeat': 1 };

export function paintSpaceTime(
  ctx: CanvasContext,
  layout: SpaceTimeLayout,
  options: SpaceTimeOptions,
  colours: Palette,
  width: number,
): void {
  paintAxis(ctx, layout, colours);
  paintLanes(ctx, layout, options, colours, width);
  ctx.save();
  ctx.beginPath();
  ctx.rect(layout.left - 10, 0, layout.right - layout.left + 24, layout.height);
  ctx.clip();
  const crowd =
    layout.arrows.length > CROWDED_ARROW_COUNT
      ? Math.max(0.28, CROWDED_ARROW_COUNT / layout.arrows.length)
      : 1;
  // The areas that labels must avoid: the bars, and the marks of major events.
  const occupiedBoxes = [
    ...layout.bars.map(boxOf),
    ...layout.notes.filter(({ major }) => major).map(({ point }) => rect(point.x - 3, point.y - 3, 6, 6)),
  ];
  for (const bar of layout.bars.toSorted((a, b) => Number(a.role !== null) - Number(b.role !== null)))
    paintBar(ctx, bar, colours, occupiedBoxes);
  // Draw the highlighted arrows last, so that nothing covers them.
  const weights = layout.arrows.map((arrow) => weightOf(arrow, options, crowd));
  for (const isEmphasized of [false, true])
    layout.arrows.forEach((arrow, index) => {
      const weight = weights[index];
      if (weight !== undefined && weight.strong === isEmphasized) paintArrow(ctx, arrow, weight, colours);
    });
  if (layout.arrows.length > SPARSE_MAX && options.causality === null)
    occupiedBoxes.push(...layout.arrows.flatMap(tracksOf));
  ctx.font = cssFont(FONTS.message);
  const rankOf = ({ message }: SpaceTimeArrow) => LABEL_RANKS[message.label] ?? 0;
  for (const [index, arrow] of [...layout.arrows.entries()].sort(([, a], [, b]) => rankOf(a) - rankOf(b))) {
    const { alpha = 0, accent = false } = weights[index] ?? {};
    if (alpha > 0.5 && (layout.arrows.length <= CROWDED_ARROW_COUNT || accent))
      nameArrow(
        ctx,
        layout,
        arrow,
        accent ? colours.accent : colourOf(arrow.message, colours),
        occupiedBoxes,
        colours.panel,
      );
  }
  paintNotes(ctx, layout, options, colours, occupiedBoxes);
  paintCursor(ctx, layout, options.cursor, colours);
  ctx.restore();
}

/**
 * Returns a message's colour by its family. Raft messages are coloured as on the cluster diagram: votes magenta, appends blue, and
 * heartbeats grey.
 */
function colourOf({ family, label }: SpaceTimeMessage, colours: Palette): string {
  if (family !== 'raft') return messageFamilyColour(family, colours);
  return { vote: colours.accent, append: colours.water, heartbeat: colours.ink3 }[messageKindOf(label)];
}

/** Draws text at the first of `places` that overlaps nothing in `taken`. Draws nothing if no place is free. */
function writeWhereFree(
  ctx: CanvasContext,
  words: string,
  font: Font,
  places: (w: number) => readonly Point[],
  taken: Rect[],
  ground: string | null = null,
): void {
  const w = textWidth(words, font);
  const box = places(w)
    .map(({ x, y }) => rect(x, y - 7, w + 4, 14))
    .find((each) => !taken.some((other) => overlaps(other, each)));
  if (box === undefined) return;
  taken.push(box);
  ctx.textAlign = 'left';
  ctx.textBaseline = 'middle';
  // Outline the text in the background colour, so that lines seem to pass behind it.
  if (ground !== null) {
    ctx.strokeStyle = ground;
    ctx.lineWidth = 3;
    ctx.strokeText(words, box.x, box.y + 7.5);
  }
  ctx.fillText(words, box.x, box.y + 7.5);
}

/** Returns small boxes along an arrow, which keep labels from overlapping it. */
function tracksOf({ from, to }: SpaceTimeArrow): Rect[] {
  const count = Math.ceil(Math.abs(to.y - from.y) / 10);
  return Array.from({ length: count }, (_, i) => (i + 0.5) / count).map((share) =>
    rect(from.x + (to.x - from.x) * share - 1, from.y + (to.y - from.y) * share - 1, 2, 2),
  );
}

function boxOf({ role, left, right, y }: LaneBar): Rect {
  const h = role === null ? 6 : LANE_BAR_HEIGHT;
  return rect(left, y - h / 2, Math.max(2, right - left), h);
}

function paintBar(ctx: CanvasContext, bar: LaneBar, colours: Palette, taken: Rect[]): void {
  const { role, left, y } = bar;
  const box = boxOf(bar);
  const { w } = box;
  if (role === null) {
    ctx.fillStyle = colours.ink2;
    roundRect(ctx, box, 3);
    ctx.fill();
    ctx.font = cssFont(FONTS.note);
    writeWhereFree(
      ctx,
      say.spacetime.toDisk,
      FONTS.note,
      (width) => (width > w + 16 ? [] : [{ x: left + (w - width) / 2, y: y + 15 }]),
      taken,
    );
    return;
  }
  const isLeader = role.name === 'leader';
  ctx.fillStyle = isLeader ? colours.ink : colours.panel;
  roundRect(ctx, box, 5);
  ctx.fill();
  ctx.strokeStyle = isLeader ? colours.ink : colours.accent;
  strokeRoundRect(ctx, box, 5, 1.3);
  ctx.font = cssFont(FONTS.role);
  ctx.fillStyle = isLeader ? colours.onInk : colours.accent;
  const name = say.roles[role.name];
  const roleLabel = [say.spacetime.role(name, role.term), name].find(
    (each) => textWidth(each, FONTS.role) + 8 < w,
  );
  if (roleLabel !== undefined)
    writeWhereFree(ctx, roleLabel, FONTS.role, (width) => [{ x: left + (w - width) / 2, y }], []);
}

function nameArrow(
  ctx: CanvasContext,
  layout: SpaceTimeLayout,
  { message, from, to }: SpaceTimeArrow,
  colour: string,
  taken: Rect[],
  ground: string,
): void {
  if (message.dropped) return;
  ctx.fillStyle = colour;
  const labelCandidates = (w: number) =>
    [0.5, 0.25, 0.75]
      .map((share) => ({ x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share }))
      .flatMap(({ x, y }) => [x + 12, x - 12 - w].map((left) => ({ x: left, y })))
      .filter(({ x }) => x > layout.left && x + w < layout.right + 10);
  writeWhereFree(ctx, messageName(message), FONTS.message, labelCandidates, taken, ground);
}

interface Weight {
  readonly alpha: number;
  readonly width: number;
  readonly accent: boolean;
  readonly strong: boolean;
}

function weightOf({ message }: SpaceTimeArrow, options: SpaceTimeOptions, crowd: number): Weight {
  const { causality, hovered } = options;
  if (message.seq === hovered) return { alpha: 1, width: 2.2, accent: false, strong: true };
  if (causality !== null) {
    if (causality.causes.includes(message.seq) || causality.effects.has(message.seq))
      return { alpha: 1, width: 2, accent: true, strong: true };
    if (causality.past.has(message.seq) || causality.future.has(message.seq))
      return { alpha: 0.55, width: 1, accent: false, strong: false };
    return { alpha: 0.12, width: 1, accent: false, strong: false };
  }
  const region = regionOfRef(options.selection);
  if (region !== null && message.region === region)
    return { alpha: 1, width: 1.8, accent: true, strong: true };
  if (region !== null) return { alpha: 0.18, width: 1, accent: false, strong: false };
  const { selectedProcess } = options;
  if (selectedProcess !== null) {
    const involvesSelection = message.from === selectedProcess || message.to === selectedProcess;
    return {
      alpha: involvesSelection ? 0.95 : 0.18,
      width: involvesSelection ? 1.4 : 1,
      accent: false,
      strong: involvesSelection,
    };
  }
  // A message sent after the playhead is already computed but has not happened yet, so it is drawn faint.
  if (message.sentAt > options.cursor) return { alpha: 0.2, width: 1, accent: false, strong: false };
  return {
    alpha: crowd * (message.dropped ? 0.55 : 1),
    width: crowd < 1 ? 1.15 : 1.5,
    accent: false,
    strong: false,
  };
}

function paintArrow(ctx: CanvasContext, arrow: SpaceTimeArrow, weight: Weight, colours: Palette): void {
  const { message, from } = arrow;
  const colour = weight.accent ? colours.accent : colourOf(message, colours);
  const { to } = arrow;
  ctx.globalAlpha = weight.alpha;
  ctx.strokeStyle = colour;
  ctx.fillStyle = colour;
  ctx.lineWidth = weight.width;
  ctx.setLineDash(message.dropped || message.waits === true ? [3, 3] : []);
  strokeLine(ctx, from.x, from.y, to.x, to.y);
  ctx.setLineDash([]);
  if (message.dropped) paintCross(ctx, to.x, to.y);
  else if (message.waits === true) for (const dx of [-3.5, 1.5]) ctx.fillRect(to.x + dx, to.y - 4, 2, 8);
  else paintHead(ctx, arrow, weight.width, message.shape !== 'accepted' && message.shape !== 'rejected');
  ctx.globalAlpha = 1;
}

/** Draws an arrowhead, filled or open. A very short arrow gets none. */
function paintHead(ctx: CanvasContext, { from, to }: SpaceTimeArrow, width: number, filled: boolean): void {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  if (length < 7) return;
  const size = 4.5 + width;
  const ux = (to.x - from.x) / length;
  const uy = (to.y - from.y) / length;
  ctx.beginPath();
  ctx.moveTo(to.x - ux * size - uy * size * 0.42, to.y - uy * size + ux * size * 0.42);
  ctx.lineTo(to.x, to.y);
  ctx.lineTo(to.x - ux * size + uy * size * 0.42, to.y - uy * size - ux * size * 0.42);
  if (filled) ctx.fill();
  else ctx.stroke();
}

function paintCross(ctx: CanvasContext, x: number, y: number): void {
  ctx.lineWidth = 1.6;
  ctx.beginPath();
  ctx.moveTo(x - 3.5, y - 3.5);
  ctx.lineTo(x + 3.5, y + 3.5);
  ctx.moveTo(x + 3.5, y - 3.5);
  ctx.lineTo(x - 3.5, y + 3.5);
  ctx.stroke();
}

function paintAxis(ctx: CanvasContext, layout: SpaceTimeLayout, colours: Palette): void {
  ctx.font = cssFont(FONTS.axis);
  ctx.textAlign = 'center';
  ctx.textBaseline = 'middle';
  let nextFreeX = -Infinity;
  for (const { x, label } of layout.ticks) {
    ctx.strokeStyle = colours.hairline;
    ctx.lineWidth = 1;
    strokeLine(ctx, Math.round(x) + 0.5, layout.top - 6, Math.round(x) + 0.5, layout.height);
    const halfLabelWidth = textWidth(label, FONTS.axis) / 2;
    if (x - halfLabelWidth < nextFreeX || x + halfLabelWidth > layout.right + 14) continue;
    ctx.fillStyle = colours.ink3;
    ctx.fillText(label, x, 10);
    nextFreeX = x + halfLabelWidth + 10;
  }
}

function paintLanes(
  ctx: CanvasContext,
  layout: SpaceTimeLayout,
  options: SpaceTimeOptions,
  colours: Palette,
  width: number,
): void {
  for (const { row, y } of layout.lanes) {
    const isSelected = row.id === options.selectedProcess;
    const line = Math.round(y) + 0.5;
    if (isSelected) {
      ctx.fillStyle = colours.accentSoft;
      ctx.fillRect(0, y - 11, width, 22);
    }
    ctx.strokeStyle = colours.ink3;
    ctx.globalAlpha = row.health === 'up' ? 0.45 : 0.7;
    ctx.setLineDash(row.health === 'up' ? [] : [2, 4]);
    ctx.lineWidth = isSelected ? 2 : 1;
    strokeLine(ctx, layout.left, line, layout.right, line);
    ctx.setLineDash([]);
    ctx.globalAlpha = 1;
  }
}

function paintNotes(
  ctx: CanvasContext,
  layout: SpaceTimeLayout,
  options: SpaceTimeOptions,
  colours: Palette,
  taken: Rect[],
): void {
  ctx.font = cssFont(FONTS.note);
  ctx.textAlign = 'left';
  ctx.textBaseline = 'middle';
  for (const mark of layout.notes) paintNote(ctx, mark, options, colours);
  for (const mark of layout.notes) {
    if (!mark.major) continue;
    const { x, y } = mark.point;
    ctx.fillStyle = mark.note.event.kind === 'check.violated' ? colours.bad : colours.ink2;
    const labelCandidates = (w: number) =>
      [x + 7, x - 7 - w]
        .filter((left) => left > layout.left && left + w < layout.right + 10)
        .map((left) => ({ x: left, y: y - 11 }));
    writeWhereFree(ctx, eventLogText(mark.note.event, options.names), FONTS.note, labelCandidates, taken);
  }
}

function paintNote(
  ctx: CanvasContext,
  { note, point, major }: EventMark,
  options: SpaceTimeOptions,
  colours: Palette,
): void {
  const { causality } = options;
  const isCausallyRelated =
    causality === null || causality.causes.includes(note.item) || causality.effects.has(note.item);
  ctx.globalAlpha = isCausallyRelated ? 1 : 0.3;
  const isFailure = note.event.kind === 'check.violated' || note.event.kind === 'process.crashed';
  ctx.fillStyle = colours[firstTrueKey({ bad: isFailure, ink: major }, 'ink3')];
  ctx.beginPath();
  if (major) {
    ctx.moveTo(point.x, point.y - 5);
    ctx.lineTo(point.x + 5, point.y);
    ctx.lineTo(point.x, point.y + 5);
    ctx.lineTo(point.x - 5, point.y);
  } else {
    ctx.arc(point.x, point.y, 2, 0, 2 * Math.PI);
  }
  ctx.fill();
  ctx.globalAlpha = 1;
}

function paintCursor(ctx: CanvasContext, layout: SpaceTimeLayout, cursor: SimTime, colours: Palette): void {
  const x = layout.x(cursor);
  if (x < layout.left - 1 || x > layout.right + 12) return;
  ctx.strokeStyle = colours.ink;
  ctx.lineWidth = 1.5;
  strokeLine(ctx, x, layout.top - 4, x, layout.height);
}
