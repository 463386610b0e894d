import type { ProcessId } from '../../model/ids.ts';
import { inflateRect, rect } from '../base/geometry.ts';
import type { Rect } from '../base/geometry.ts';
import { LabelPlacer, slideInto } from '../base/place-labels.ts';
import { labelFont, textWidth } from '../base/text-width.ts';
import { noteTextWithLocation, type StatusNote } from '../causes/status-notes.ts';
import type { KeyAxis } from './key-axis.ts';
import type { StoreRowLayout, StageLayout } from './layout.ts';

/** The least height of the pill that shows a note about a fault or timer. With less room only the note's icon is shown. */
const PILL_LEAST_PX = 14;
const ICON_PX = 13;
const SEARCH_STEP_PX = 12;
/** The space that a note keeps free at each side. */
const MARGIN_PX = 2;

export interface PlacedStatusNote {
  readonly note: StatusNote;
  readonly box: Rect;
  /** The note's text; '' if there is room only for the icon. */
  readonly words: string;
  /**
   * The vertical line that shows a network link between two rows of stores. It passes behind any rows between them, so it consists of one
   * piece for each gap between rows, from the top down.
   */
  readonly link: NetworkLinkLine | null;
}

export interface NetworkLinkLine {
  readonly pieces: readonly Rect[];
  readonly way: 'up' | 'down' | 'both';
}

/**
 * A row in which the fault and timer notes of a process other than a store are placed, and the labels in it (`taken`) that notes must not
 * cover.
 */
export interface ProcessNoteRow {
  readonly process: ProcessId;
  readonly strip: Rect;
  readonly taken: readonly Rect[];
}

/**
 * Places the notes about faults and timers in the strips between the rows of cells: below their store, or between the ends of their link. A
 * capture's notes go in its lane. Any other note goes below the zones, with the names of its ends, as does the text of a note that has room
 * only for its icon.
 */
export function layoutStatusNotes(
  notes: readonly StatusNote[],
  layout: StageLayout,
  axis: KeyAxis,
  nameOf: (end: ProcessId) => string,
  taken: readonly Rect[] = [],
  lanes: readonly ProcessNoteRow[] = [],
): PlacedStatusNote[] {
  const spanOf = ({ ends }: StatusNote) => {
    const [a, b] = ends.map((end) => lineOf(layout, end)?.y);
    return a === undefined || b === undefined ? 0 : Math.abs(a - b);
  };
  // Place the notes of long links first, so that the other notes avoid those links' lines.
  const sorted = notes.toSorted((a, b) => spanOf(b) - spanOf(a));
  const placeAll = (hasTextBelowZones: boolean) => {
    const room: Room = { layout, axis, placer: new LabelPlacer(taken) };
    return sorted.flatMap((note) => {
      const textWithLocation = noteTextWithLocation(note, nameOf);
      const [lane] = [note.holder, ...note.ends].flatMap((end) =>
        lanes.filter(({ process }) => process === end),
      );
      const noteInPlace =
        inPlace(room, note, textWithLocation) ?? (lane && inLane(room, note, textWithLocation, lane));
      if (noteInPlace && noteInPlace.words !== '') return [noteInPlace];
      const noteInStrip = hasTextBelowZones
        ? put(room, note, textWithLocation, freeStripBelowZones(layout), 0)
        : null;
      const icon = noteInPlace ?? (noteInStrip === null ? iconOf(room, note, lane) : null);
      return [icon, noteInStrip].filter((each) => each !== null);
    });
  };
  const countOf = (placed: readonly PlacedStatusNote[]) => new Set(placed.map(({ note }) => note)).size;
  const withText = placeAll(true);
  if (countOf(withText) === notes.length) return withText;
  // One note's text can fill the strip below the zones, and leave no room for another's icon.
  const withIcons = placeAll(false);
  return countOf(withIcons) > countOf(withText) ? withIcons : withText;
}

interface Room {
  readonly layout: StageLayout;
  readonly axis: KeyAxis;
  readonly placer: LabelPlacer;
}

const pillHeight = ({ unit }: StageLayout): number => Math.max(17, 20 * unit);

/** Places a note at its store or link. Null if none of the note's ends has a row, or not even its icon has room. */
function inPlace(room: Room, note: StatusNote, named: string): PlacedStatusNote | null {
  const { layout, axis } = room;
  const { header } = layout;
  const lines = layout.bands.flatMap((band) => band.lines);
  const rows = note.ends.map((end) => lineOf(layout, end));
  const [from, to = from] = rows.filter((row) => row !== undefined);
  if (from === undefined || to === undefined) return null;
  const isLink = from !== to;
  const upperRow = to.y < from.y ? to : from;
  const strip = stripBelow(
    layout,
    upperRow,
    lines[lines.indexOf(upperRow) + 1],
    isLink ? Infinity : pillHeight(layout) + 4,
  );
  const column = axis.columnOf(note.region) ?? { x: header.x, w: 0 };
  const x = isLink ? header.x + header.w : column.x + column.w / 2;
  // A status note's position normally shows which processes it is about. Add their names only if one of them has no row, or shares a row.
  const isLocationClear = rows.every((row) => row?.stores.length === 1) && (isLink || rows.length === 1);
  const placedNote =
    put(room, note, isLocationClear ? note.words : named, strip, x) ?? put(room, note, '', strip, x);
  if (placedNote === null || !isLink) return placedNote;
  const link = linkOf(lines, from, to, placedNote.box.x + placedNote.box.w / 2, note.isOneWay);
  room.placer.taken.push(...link.pieces);
  return { ...placedNote, link };
}

function inLane(room: Room, note: StatusNote, named: string, { process, strip, taken }: ProcessNoteRow) {
  const words = note.ends.every((end) => end === process) ? note.words : named;
  return put(room, note, words, strip, strip.x + strip.w, taken);
}

/**
 * Places only the icon of a status note whose text fits nowhere. An icon does not name its process, so it goes in that process's lane, even
 * if it has to cover a span.
 */
function iconOf(room: Room, note: StatusNote, lane: ProcessNoteRow | undefined): PlacedStatusNote | null {
  if (lane === undefined) return put(room, note, '', freeStripBelowZones(room.layout), 0);
  const { strip } = lane;
  return put(room, note, '', strip, strip.x, lane.taken) ?? put(room, note, '', strip, strip.x + strip.w);
}

/** Places a note at the free position in a strip that is nearest to `x`; null if there is no room. */
function put(
  { layout, placer }: Room,
  note: StatusNote,
  words: string,
  strip: Rect,
  x: number,
  avoids: readonly Rect[] = [],
): PlacedStatusNote | null {
  const h = words === '' ? ICON_PX : Math.min(pillHeight(layout), strip.h);
  const w = (words === '' ? ICON_PX : textWidth(words, labelFont(12, layout.unit, 600)) + 36) + 2 * MARGIN_PX;
  if ((words !== '' && h < PILL_LEAST_PX) || (layout.bands.length === 0 && strip.h < h)) return null;
  const bounds = { ...inflateRect(strip, MARGIN_PX), y: strip.y + (strip.h - h) / 2, h };
  const best = slideInto({ ...bounds, x: x - w / 2, w }, bounds);
  const boxes = Array.from({ length: bounds.w / SEARCH_STEP_PX }, (_, i) => ({
    ...best,
    x: bounds.x + i * SEARCH_STEP_PX,
  }))
    .concat(best)
    .sort((a, b) => Math.abs(a.x - best.x) - Math.abs(b.x - best.x));
  const box = placer.place({ texts: [words], boxesOf: () => boxes, bounds, avoids })?.box;
  return box === undefined
    ? null
    : { note, words, link: null, box: { ...box, x: box.x + MARGIN_PX, w: w - 2 * MARGIN_PX } };
}

function lineOf({ bands }: StageLayout, end: ProcessId): StoreRowLayout | undefined {
  return (
    bands.find(({ zone }) => end === `az:${zone.id}`)?.lines[0] ??
    bands.flatMap((band) => band.lines).find(({ stores }) => stores.some(({ process }) => process === end))
  );
}

function linkOf(
  lines: readonly StoreRowLayout[],
  from: StoreRowLayout,
  to: StoreRowLayout,
  x: number,
  isOneWay: boolean,
): NetworkLinkLine {
  const [a, b] = [lines.indexOf(from), lines.indexOf(to)];
  const crossedRows = lines.slice(Math.min(a, b), Math.max(a, b) + 1);
  const pieces = crossedRows.slice(1).map(({ cellY }, i) => {
    const top = (crossedRows[i]?.cellY ?? 0) + (crossedRows[i]?.cellH ?? 0);
    return rect(x - 1, top, 2, cellY - top);
  });
  const direction = a < b ? 'down' : 'up';
  return { pieces, way: isOneWay ? direction : 'both' };
}

function stripBelow(
  { header }: StageLayout,
  line: StoreRowLayout,
  next: StoreRowLayout | undefined,
  mostH: number,
): Rect {
  const top = line.cellY + line.cellH;
  return rect(header.x + 2, top, header.w - 4, Math.min(mostH, (next?.cellY ?? line.y + line.h) - top));
}

/** Returns the free strip below the zones or, if there is none, the bottom edge of the last zone. */
export function freeStripBelowZones({
  bands,
  header,
  readCosts,
  ledger,
  txnStrip,
  tide,
  subject,
  viewSwitchW,
}: StageLayout): Rect {
  const [band, line] = [bands.at(-1)?.box, bands.at(-1)?.lines.at(-1)];
  const boxAbove = txnStrip ?? ledger ?? readCosts ?? band ?? header;
  const bottom = boxAbove.y + boxAbove.h;
  const boxBelow = tide ?? subject;
  const right = header.x + header.w - viewSwitchW;
  if (boxBelow !== null) return rect(4, bottom + 1, right - 4, boxBelow.y - bottom - 2);
  const h = Math.min(26, bottom - (line === undefined ? bottom : line.cellY + line.cellH));
  return rect(header.x + 2, bottom - h, header.w - 4, h);
}
