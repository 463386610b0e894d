import type { LagPoint } from '../../model/journal.ts';
import type { TimeRange } from '../../model/range.ts';
import type { SimTime } from '../../model/time.ts';

/** A time range and its resolution. */
export interface Grid extends TimeRange {
  readonly columns: number;
}

/**
 * Returns the least width, `unitUs` times a power of two, that divides a range into at most `columns`. Columns begin at multiples of their
 * width, so they keep their contents while the range moves.
 */
export function columnWidthUs({ from, to, columns }: Grid, unitUs = 1): SimTime {
  let widthUs = unitUs;
  while (widthUs * columns < to - from) widthUs *= 2;
  return widthUs;
}

/** Keeps the first item of each column. */
export function firstInEachColumn<T>(items: readonly T[], atOf: (item: T) => SimTime, widthUs: SimTime): T[] {
  const columnOf = (item: T) => Math.floor(atOf(item) / widthUs);
  return items.filter((item, i) => i === 0 || columnOf(item) !== columnOf(items[i - 1] as T));
}

/**
 * Collects the lines of a lag. If a sawtooth has too many teeth to draw, only the highest tooth of every few columns is kept, so that the
 * line joins the peaks, and no peak is lowered or moved.
 */
export class LagLineBuilder {
  private readonly lines: LagPoint[][] = [];
  private line: LagPoint[] | null = null;

  constructor(private readonly grid: Grid) {}

  add(at: SimTime, us: number): void {
    if (this.line === null) this.lines.push((this.line = []));
    const { line } = this;
    const [before, last] = [line[line.length - 2], line[line.length - 1]];
    // A lag grows by a second per second until it drops, so the points in between add nothing.
    if (before !== undefined && last !== undefined && isRising(before, last) && isRising(last, { at, us }))
      line.pop();
    line.push({ at, us });
  }

  /** Ends the current line, because the lag is unknown from now on. */
  interrupt(): void {
    this.line = null;
  }

  build(): LagPoint[][] {
    const count = this.lines.reduce((sum, { length }) => sum + length, 0);
    if (count <= this.grid.columns) return this.lines;
    return this.lines.map((line) => envelopeOf(line, 2 * columnWidthUs(this.grid)));
  }
}

/** Lags are kept as 32-bit floats, which round an hour to a quarter of a millisecond. */
const ROUNDING_US = 500;

function isRising(a: LagPoint, b: LagPoint): boolean {
  return b.at > a.at && Math.abs(b.us - a.us - (b.at - a.at)) < ROUNDING_US;
}

function envelopeOf(line: readonly LagPoint[], widthUs: SimTime): LagPoint[] {
  const kept: LagPoint[] = [];
  let peak: LagPoint | null = null;
  for (const [i, point] of line.entries()) {
    const next = line[i + 1];
    if (peak !== null && Math.floor(peak.at / widthUs) !== Math.floor(point.at / widthUs)) {
      kept.push(peak);
      peak = null;
    }
    // Also keep both ends of the line, and the foot of a long rise.
    if (i === 0 || next === undefined || next.at - point.at > 2 * widthUs) {
      kept.push(...(peak === null ? [] : [peak]), point);
      peak = null;
    } else if (next.us <= point.us && point.us > (peak?.us ?? -1)) peak = point;
  }
  return kept;
}
