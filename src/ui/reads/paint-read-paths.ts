import type { StoreId } from '../../model/ids.ts';
import { WAIT_THRESHOLD_US } from '../../model/journal.ts';
import type { ReadRow } from '../../model/read-rows.ts';
import { TS_ZERO } from '../../model/ts.ts';
import { zoneCutFault } from '../base/cut-zones.ts';
import { clamp } from '../base/geometry.ts';
import type { Point } from '../base/geometry.ts';
import { regionsById, storesById } from '../base/lookup.ts';
import { drawDot, truncateToWidth, stroke, tracePath } from '../base/pen.ts';
import type { Stroke } from '../base/pen.ts';
import { cellExtentOf } from '../stage/key-axis.ts';
import type { StoreRowLayout } from '../stage/layout.ts';
import type { PaintContext } from '../stage/render-state.ts';
import { bytes } from '../strings/format.ts';
import { say } from '../strings/index.ts';
import { timestampAgeUs } from '../tide/paint-resolved-ts-view.ts';
import { layoutReadClients } from './layout-readers.ts';
import type { PlacedReadClient } from './layout-readers.ts';
import { readClientsAt } from './readers.ts';
import { readToDraw, describeReadWaitOrFailure } from './read-path.ts';

const DASHES = [4, 3];
/** A response of at least this many bytes is drawn as a wider arrow, and labelled with its size if it crosses zones and there is room. */
const LARGE_BYTES = 4_000;

/**
 * Paints the path of one read per read client: the request as a thin arrow, a read index dashed, and the response as a wide arrow, magenta
 * if it crosses zones and is billed.
 */
export function paintReadPaths(context: PaintContext): void {
  const { frame, state, axis, now } = context;
  for (const clientLayout of layoutReadClients(readClientsAt(frame, state.journal, now), context)) {
    const { pill, reader } = clientLayout;
    context.placer.taken.push(pill);
    const nearbyRegions = axis.columns.findLast(({ x }) => x <= pill.x + pill.w * 0.75)?.regions ?? [];
    const read = readToDraw(reader, nearbyRegions, now, state.journal?.waitsUs ?? WAIT_THRESHOLD_US);
    if (read !== undefined) new WayPainter(context, clientLayout, read).paint();
  }
}

/** Paints one read's path on three parallel tracks: 0 for the response, 1 for the request, and 2 for an attempt that was refused. */
class WayPainter {
  private readonly colour: string;
  /** The distance between two parallel tracks of a read's path, in pixels. */
  private readonly pitch: number;
  /**
   * The x of the response arrow at the read client's label; `cellX` is its x at the Region's cells. Both are towards the right, where cells
   * have no text.
   */
  private readonly pillX: number;
  private readonly cellX: number;

  constructor(
    private readonly context: PaintContext,
    private readonly placedClient: PlacedReadClient,
    private readonly read: ReadRow,
  ) {
    const { pill, reader } = placedClient;
    const column = context.axis.columnOf(read.region);
    const cells = column === undefined || read.store === 0 ? pill : cellExtentOf(column);
    this.colour = context.colours[reader.colour];
    this.pitch = clamp(Math.min(pill.w, cells.w) / 11, 5, 22);
    const inset = 2.2 * this.pitch;
    const clampToBox = (x: number, box: { x: number; w: number }) =>
      clamp(x, box.x + Math.min(inset + this.pitch, box.w / 2), box.x + box.w - Math.min(inset, box.w / 2));
    this.cellX = clampToBox(pill.x + pill.w, cells);
    this.pillX = clampToBox(this.cellX, pill);
    this.cellX = clampToBox(this.pillX, cells);
  }

  paint(): void {
    const { read, context } = this;
    const words = say.reads.way;
    const wasRefused = read.refusedBy !== 0 && (read.refusedBy !== read.store || read.until === null);
    if (wasRefused) this.refusal(read.refusedBy);
    if (read.until === null || read.trouble !== null) {
      if (!wasRefused || read.refusedBy !== read.store) this.unanswered();
      this.label(
        describeReadWaitOrFailure(read, this.placedClient.reader.id, context.frame),
        wasRefused ? 2 : 1,
        context.colours.bad,
      );
      return;
    }
    const [request, value] = [this.between(read.store, 1), this.between(read.store, 0)];
    if (request === null || value === null) return;
    arrow(context, request[0], request[1], { colour: this.colour });
    this.pipe(value[1], value[0]);
    if (read.way === 'follower') this.readIndex();
    const safeTs =
      context.frame.reads?.replicas.find((row) => row.region === read.region && row.store === read.store)
        ?.ts ?? TS_ZERO;
    if (wasRefused) this.label(words.notReady, 2, context.colours.bad);
    else if (read.way === 'stale' && safeTs !== TS_ZERO)
      this.label(words.safeUpTo(timestampAgeUs(safeTs, context)), 1, this.colour);
    else this.label(words.get, 1, this.colour);
  }

  private lineOf(store: StoreId): StoreRowLayout | undefined {
    return this.context.layout.bands
      .flatMap(({ lines }) => lines)
      .find(({ stores }) => stores.some(({ id }) => id === store));
  }

  private isAway(store: StoreId): boolean {
    return storesById(this.context.frame.stores).get(store)?.az !== this.placedClient.reader.az;
  }

  /** Returns the ends of an arrow from the read client's pill to a store's cell, edge to edge; null if the store has no row. */
  private between(store: StoreId, track: number): readonly [Point, Point] | null {
    const line = this.lineOf(store);
    if (line === undefined) return null;
    const { pill } = this.placedClient;
    const isStoreAbove = line.cellY < pill.y;
    return [
      { x: this.pillX - track * this.pitch, y: isStoreAbove ? pill.y : pill.y + pill.h },
      { x: this.cellX - track * this.pitch, y: isStoreAbove ? line.cellY + line.cellH : line.cellY },
    ];
  }

  private refusal(store: StoreId): void {
    const endpoints = this.between(store, 2);
    if (endpoints === null) return;
    stroke(this.context, endpoints, { colour: this.colour, width: 1.4 });
    cross(this.context, endpoints[1]);
  }

  /**
   * Paints a request without an answer. It ends at the zone's edge if it must leave a zone that is cut off, or if it goes to PD, which has
   * no row here.
   */
  private unanswered(): void {
    const { context, placedClient, read } = this;
    const style = { colour: this.colour, dashes: DASHES };
    const from = { x: this.pillX - this.pitch, y: placedClient.pill.y };
    const endpoints = this.between(read.store, 1) ?? [from, { ...from, y: placedClient.zone.y }];
    const isZoneCutOff =
      zoneCutFault(context.frame.faults, placedClient.reader.az) !== undefined && this.isAway(read.store);
    if (!isZoneCutOff) return arrow(context, endpoints[0], endpoints[1], style);
    const edge = {
      x: endpoints[0].x,
      y: endpoints[1].y < endpoints[0].y ? placedClient.zone.y : placedClient.zone.y + placedClient.zone.h,
    };
    stroke(context, [endpoints[0], edge], { ...style, width: 1.4 });
    cross(context, edge);
  }

  private readIndex(): void {
    const { context, read, colour, cellX, pitch } = this;
    const storeLine = this.lineOf(read.store);
    const leader = this.lineOf(regionsById(context.frame.regions).get(read.region)?.leader ?? 0);
    if (storeLine === undefined || leader === undefined || storeLine === leader) return;
    const isLeaderAbove = leader.cellY < storeLine.cellY;
    const [nearY, farY] = isLeaderAbove
      ? [storeLine.cellY, leader.cellY + leader.cellH]
      : [storeLine.cellY + storeLine.cellH, leader.cellY];
    const style = { colour, dashes: DASHES };
    arrow(context, { x: cellX - pitch, y: nearY }, { x: cellX - pitch, y: farY }, style);
    arrow(context, { x: cellX, y: farY }, { x: cellX, y: nearY }, style);
    const spareH = storeLine.h - storeLine.cellH;
    if (spareH >= 15)
      this.label(say.reads.way.readIndex, 1, colour, {
        x: cellX,
        y: nearY + ((isLeaderAbove ? -1 : 1) * Math.min(spareH, 36)) / 2,
      });
  }

  private pipe(from: Point, to: Point): void {
    const { context, read, pitch, placedClient } = this;
    const { ctx, colours, state, now } = context;
    const isCrossZone = this.isAway(read.store);
    const colour = isCrossZone ? colours.accent : colours.shallow;
    const width = pitch * (read.bytes >= LARGE_BYTES ? 0.62 : 0.34);
    const length = Math.hypot(to.x - from.x, to.y - from.y);
    const pointAlong = (px: number, sideOffsetPx = 0): Point => ({
      x: from.x + ((to.x - from.x) * px - (to.y - from.y) * sideOffsetPx) / length,
      y: from.y + ((to.y - from.y) * px + (to.x - from.x) * sideOffsetPx) / length,
    });
    const shaftLength = length - 0.5 * width - 5;
    stroke(context, [from, pointAlong(shaftLength + 1)], { colour, width });
    tracePath(context, [
      to,
      pointAlong(shaftLength, 0.5 * width + 4),
      pointAlong(shaftLength, -0.5 * width - 4),
    ]);
    ctx.fillStyle = colour;
    ctx.fill();
    const dotOffsetPx = state.reducedMotion ? 0 : (now / 25_000 / (state.scenario?.rate ?? 1)) % 12;
    if (width >= 6)
      for (let px = dotOffsetPx; px < shaftLength; px += 12)
        drawDot(context, pointAlong(px), 1.4, colours.panel);
    if (!isCrossZone || read.bytes < LARGE_BYTES) return;
    const x = this.pillX + 0.5 * width + 4;
    context.labels.push({
      kind: 'note',
      texts: [bytes(read.bytes)],
      style: { colour: colours.accent, weight: 600, size: 12.5 },
      at: [{ x, y: placedClient.wordsY - 4 }],
      bounds: { ...placedClient.zone, x, w: placedClient.slot.x + placedClient.slot.w + 14 - x },
    });
  }

  /** Writes a label left of one of a read's arrows, shortened or omitted to fit the read client's share of the axis. */
  private label(
    words: string,
    track: number,
    colour: string,
    point = { x: this.pillX, y: this.placedClient.wordsY },
  ): void {
    const { context, placedClient } = this;
    const textStyle = { colour, weight: 600, size: 12.5, align: 'right' } as const;
    const x = point.x - track * this.pitch - 8;
    const availableW = x - placedClient.slot.x;
    context.labels.push({
      kind: 'figure',
      texts: [availableW > 100 ? truncateToWidth(context, words, availableW, textStyle) : words],
      style: textStyle,
      at: [{ x, y: point.y }],
      bounds: { x: placedClient.slot.x - 1, y: 0, w: availableW + 2, h: context.layout.height },
    });
  }
}

function arrow(context: PaintContext, from: Point, to: Point, style: Stroke): void {
  const angle = Math.atan2(to.y - from.y, to.x - from.x);
  const arrowheadCorner = (turn: number) => ({
    x: to.x - 8 * Math.cos(angle + turn),
    y: to.y - 8 * Math.sin(angle + turn),
  });
  stroke(context, [from, to], { ...style, width: 1.4 });
  stroke(context, [arrowheadCorner(0.5), to, arrowheadCorner(-0.5)], { colour: style.colour, width: 1.4 });
}

function cross(context: PaintContext, point: Point): void {
  const { bad: colour, panel } = context.colours;
  drawDot(context, point, 8, panel, colour);
  for (const side of [-3.5, 3.5])
    stroke(
      context,
      [
        { x: point.x - 3.5, y: point.y - side },
        { x: point.x + 3.5, y: point.y + side },
      ],
      { colour, width: 2 },
    );
}
