import { scaleLog } from 'd3-scale';
import { logTicks } from '../axis/values.ts';
import { formatDuration, formatTimeToUs, US_PER_MS } from '../model/time.ts';
import type { SlowWrite } from '../model/tracks.ts';
import { PAINTS } from './colors.ts';
import { briefly } from './format.ts';
import { LabelLane } from './label-lane.ts';
import { FONTS, LINE_PX } from './pen.ts';
import type { Pen, Reading } from './pen.ts';
import { ESSENTIAL } from './row.ts';
import type { Row } from './row.ts';
import { linePath } from './shapes.ts';
import type { TrackLabels } from './labels.ts';

const ID = 'writes';
const QUICK = { color: 'ink3', opacity: 0.7 } as const;
/** How many of the slowest writes may get a label. */
const LABELED_MAX = 40;
/** The labels of two slow writes are at least this far apart, so that one outage gets one label. */
const LABEL_SPACING_PX = 50;

/** The track of write latencies: a dot where each write began, and for a delayed one a line to where it ended. */
export function writesRow(labels: TrackLabels): Row {
  return {
    id: ID,
    names: [labels.writes, labels.writesBriefly],
    detail: labels.logScale,
    height: { least: 38, usual: 56, most: 84 },
    interest: ESSENTIAL,
    draw,
  };
}

function draw(pen: Pen, top: number, height: number): void {
  const { writes } = pen.sheet.tracks;
  const { legend } = pen.labels;
  const quick = writes.quick.filter(({ at }) => pen.showsTime(at));
  const slow = writes.slow.filter(({ at, to }) => pen.shows({ from: at, to }));
  const latencies = [...quick.flatMap((each) => [each.leastUs, each.mostUs]), ...slow.map(latencyOf)];
  const low = Math.min(...latencies) < US_PER_MS ? US_PER_MS / 10 : US_PER_MS;
  const high = Math.max(100 * US_PER_MS, ...latencies);
  const base = top + height - 7;
  const yOf = scaleLog([low, high], [base, top + 7]).clamp(true);
  const ticks = logTicks(low, high, [1]);
  const stride = Math.ceil((LINE_PX - 2) / (base - yOf(10 * low)));
  for (const us of ticks.filter((_, i) => (ticks.length - 1 - i) % stride === 0)) {
    pen.path(PAINTS.grid, linePath(pen.left, yOf(us), pen.right, yOf(us)));
    pen.scaleText(us >= 100_000_000 ? `${us / 1_000_000} s` : briefly(us), yOf(us));
  }

  // A few writes get larger dots, which would merge if there were many.
  const dotPx = quick.length * 12 < pen.sheet.plot.w ? 3.5 : 2;
  for (const { at, leastUs, mostUs } of quick) {
    const y = yOf(mostUs);
    const spreadPx = leastUs === mostUs ? 0 : yOf(leastUs) - y;
    pen.rect(QUICK, { x: pen.x(at) - dotPx / 2, y: y - dotPx / 2, w: dotPx, h: spreadPx + dotPx });
  }
  const read = (at: number): Reading | null => {
    const distance = (each: (typeof quick)[number]) => Math.abs(pen.x(each.at) - pen.x(at));
    const [near] = quick.filter((each) => distance(each) < 5).sort((a, b) => distance(a) - distance(b));
    if (near === undefined) return null;
    const title = pen.labels.quickWrites(formatDuration(near.leastUs), formatDuration(near.mostUs));
    return { title, details: [formatTimeToUs(near.at)], at: near.at, track: ID };
  };
  pen.spots.push({ x: pen.left, y: top, w: pen.sheet.plot.w, h: height, read });

  for (const write of slow) drawSlowWrite(pen, write, yOf(latencyOf(write)));
  const lane = new LabelLane(pen.left, pen.right);
  for (const write of slow.toSorted((a, b) => latencyOf(b) - latencyOf(a)).slice(0, LABELED_MAX)) {
    const [start, end] = [pen.x(write.at), pen.x(write.to)];
    const text = `${write.ending === 'pending' ? '≥ ' : ''}${briefly(latencyOf(write))}`;
    const style = { color: 'ink', font: FONTS.strong, isBacked: true } as const;
    lane.place(pen, [text], end + 5, yOf(latencyOf(write)), style, start - 6);
    lane.take(start - LABEL_SPACING_PX, end + LABEL_SPACING_PX);
  }
  for (const at of writes.failedAt.filter((each) => pen.showsTime(each))) {
    pen.glyph('cross', 'bad', pen.x(at), base);
    pen.explain({ color: 'bad', glyph: 'cross', text: legend.failedWrite });
    pen.event({ x: pen.x(at), y: base - 5, w: 0, h: 10 }, ID, at, () => ({ title: pen.labels.writeFailed }));
  }
}

function latencyOf({ at, to }: SlowWrite): number {
  return to - at;
}

function drawSlowWrite(pen: Pen, write: SlowWrite, y: number): void {
  const { request, at, to, ending } = write;
  const { labels } = pen;
  const color = ending === 'failed' ? 'bad' : 's5';
  pen.path({ color, opacity: 0.45, strokeWidth: 1 }, linePath(pen.x(at), y, pen.x(to), y));
  if (pen.showsTime(at)) pen.glyph('dot', color, pen.x(at), y);
  pen.explain({ color: 's5', glyph: 'dot', text: labels.legend.slowWrite });
  const titleOf = { answered: labels.write, failed: labels.failedWrite, pending: labels.pendingWrite }[
    ending
  ];
  const box = pen.boxOf({ from: at, to }, y - 4, 8);
  pen.event({ ...box, x: box.x - 3, w: box.w + 3 }, ID, { from: at, to }, () => ({
    title: titleOf(formatDuration(to - at)),
    write: { request, at },
  }));
}
