import { latencyOf } from '../../model/journal.ts';
import type { JournalWindow, WriteRow } from '../../model/journal.ts';
import type { SimTime } from '../../model/time.ts';
import { brief, tickMs } from '../strings/format.ts';
import { clamp } from '../base/geometry.ts';
import type { Point, Rect } from '../base/geometry.ts';
import { effectOf } from '../narration/effect.ts';
import { say } from '../strings/index.ts';
import { paintFigure, paintGhostKey, plot } from './paint-chart.ts';
import { DASHES, dot, faded, level, stroke, trace, upright, write } from '../stage/pen.ts';
import { latencyTicks } from './scales.ts';
import type { LatencyRange } from './scales.ts';
import { waitingIn } from '../stage/scene.ts';
import type { Picture } from '../stage/scene.ts';

const CLIMBERS_MAX = 40;
const TWINS_MAX = 30;
/** The line through the slowest writes breaks where none was answered for this long. */
const BREAK_US = 1_000_000;

export interface LatencyScales {
  readonly x: (at: SimTime) => number;
  readonly y: (us: number) => number;
  readonly range: LatencyRange;
  readonly medianUs: number | null;
}

/** The median of the writes in a window, and the slowest of them, answered or not. */
export function latenciesIn(journal: JournalWindow | null, from: SimTime, now: SimTime) {
  const shown = (journal?.writes ?? []).filter(({ until }) => (until ?? now) >= from);
  const sorted = shown.flatMap(({ at, until }) => (until === null ? [] : [until - at])).sort((a, b) => a - b);
  const waiting = waitingIn(journal).map((each) => latencyOf(each, now));
  const slowest = (journal?.slowest ?? []).flatMap(({ at, us }) => (at >= from ? [us] : []));
  return {
    medianUs: sorted[Math.floor(sorted.length / 2)] ?? null,
    slowestUs: Math.max(0, ...slowest, ...waiting),
  };
}

/** A dot for each write where it ended, and a line through the slowest. A write that waits climbs along the playhead. */
export function paintLatency(picture: Picture, box: Rect, scales: LatencyScales): void {
  const { colours, state, now, layout } = picture;
  const { x, y, medianUs } = scales;
  const { journal } = state;
  const words = say.story.chart;
  const ticks = latencyTicks(scales.range, box.h / 46);
  for (const us of ticks)
    write(picture, tickMs(us / 1_000), box.x - 7, y(us), { colour: colours.ink2, size: 12, align: 'right' });
  plot(picture, box, x, () => {
    for (const us of ticks) level(picture, box.x, box.x + box.w, y(us), colours.hairline);
    if (journal === null) return;
    paintBand(picture, journal.keptFrom, scales);
    const waited = journal.writes.filter(
      (each) => latencyOf(each, journal.to) > Math.max(journal.waitsUs, 5 * (medianUs ?? 0)),
    );
    faded(picture, 0.42, () => {
      const radius = Math.max(1.5, 2.1 * layout.unit);
      for (const { at, until } of journal.writes)
        if (until !== null && until <= now)
          dot(picture, { x: x(until), y: y(until - at) }, radius, colours.ink2);
    });
    paintGhost(picture, scales);
    paintSlowest(picture, journal, scales, colours.ink, []);
    for (const each of waited.slice(0, CLIMBERS_MAX)) paintClimb(picture, each, scales);
    paintFollowedDot(picture, scales);
  });
  if (layout.isStacked)
    write(picture, words.latency, box.x + 6, box.y + 11, {
      colour: colours.ink,
      size: 12,
      weight: 600,
      halo: colours.panel,
    });
  else {
    const above = box.y - layout.header.h / 2 + 2;
    write(picture, words.latency, box.x, above, { colour: colours.ink, size: 15, weight: 600 });
    if (box.w > 290)
      write(picture, words.latencyKey, box.x + box.w, above, {
        colour: colours.ink2,
        size: 12,
        align: 'right',
      });
  }
  paintGhostKey(picture, box);
  const [longest] = waitingIn(journal);
  const room = Math.max(18, 44 * layout.unit);
  const risingY =
    longest === undefined
      ? -Infinity
      : clamp(y(latencyOf(longest, now)), box.y + room / 3, box.y + box.h - 1.7 * room);
  if (longest !== undefined)
    paintFigure(picture, x(now), risingY, brief(latencyOf(longest, now)), words.rising, colours.accent);
  if (medianUs !== null)
    paintFigure(
      picture,
      x(now),
      clamp(Math.max(y(medianUs), risingY + room), box.y + 12, box.y + box.h - room * 0.65),
      brief(medianUs),
      words.median,
      colours.ink,
    );
  else if (longest === undefined && journal !== null && journal.keptFrom < now)
    write(picture, words.noWrites, box.x + box.w * 0.37, box.y + box.h / 2, {
      colour: colours.ink3,
      align: 'center',
      halo: colours.panel,
    });
}

function paintSlowest(
  picture: Picture,
  { slowest }: JournalWindow,
  { x, y }: LatencyScales,
  colour: string,
  dashes: readonly number[],
): void {
  let run: Point[] = [];
  for (const [i, { at, us }] of slowest.entries()) {
    run.push({ x: x(at), y: y(us) });
    if ((slowest[i + 1]?.at ?? Infinity) - at < BREAK_US) continue;
    stroke(picture, run, colour, dashes.length > 0 ? 4 : 1.5, dashes);
    run = [];
  }
}

function paintClimb(picture: Picture, each: WriteRow, { x, y, medianUs }: LatencyScales): void {
  const us = latencyOf(each, picture.now);
  const lowest = Math.min(us, medianUs ?? 1_000);
  // Equal steps on a logarithmic scale, which is the one in use while a write waits.
  const points = Array.from({ length: 17 }, (_, i) => lowest * (us / lowest) ** (i / 16)).map((age) => ({
    x: x(each.at + age),
    y: y(age),
  }));
  faded(picture, 0.7, () => stroke(picture, points, picture.colours.accent, 1.3));
  dot(picture, { x: x(each.at + us), y: y(us) }, 3, picture.colours.accent);
}

/** The run without the click: its slowest writes as dashes, and the twins of the writes that the click concerns as hollow dots. */
function paintGhost(picture: Picture, scales: LatencyScales): void {
  const { state, narrative, colours, isMarked } = picture;
  if (state.experiment === null || !narrative.compares) return;
  const { without, impact } = state.experiment;
  faded(picture, 0.5, () => paintSlowest(picture, without, scales, colours.ink3, DASHES));
  if (!isMarked) return;
  const { x, y } = scales;
  const retry = effectOf(impact) === 'retried' ? impact.retry : null;
  for (const { at, withUs, withoutUs } of [
    ...impact.twins.slice(0, TWINS_MAX),
    ...(retry === null ? [] : [retry]),
  ]) {
    upright(picture, x(at), y(withUs), y(withoutUs), colours.accent, 1.2);
    dot(picture, { x: x(at), y: y(withoutUs) }, 3.2, colours.panel, colours.ink2);
    dot(picture, { x: x(at), y: y(withUs) }, 3.2, colours.accent);
  }
  if (retry === null) return;
  const { at, withUs } = retry;
  write(picture, brief(withUs), x(at) + 7, y(withUs) - 7, {
    colour: colours.accent,
    weight: 600,
    halo: colours.panel,
  });
}

function paintFollowedDot(picture: Picture, { x, y }: LatencyScales): void {
  const { followed } = picture.narrative;
  if (followed === null || followed.answeredAt === null || followed.answeredAt > picture.now) return;
  const us = followed.answeredAt - followed.write.at;
  const { accent, panel } = picture.colours;
  dot(picture, { x: x(followed.answeredAt), y: y(us) }, 5, accent);
  if (picture.layout.isCompact) return;
  write(picture, say.story.chart.thisWrite(us), x(followed.answeredAt) - 4, y(us) + 19, {
    colour: accent,
    weight: 600,
    align: 'right',
    halo: panel,
  });
}

/** Writes that are no longer kept one by one: a band from their median to their 99th percentile. */
function paintBand(picture: Picture, keptFrom: SimTime, { x, y }: LatencyScales): void {
  const { ctx, colours, state, now } = picture;
  if (state.series === null || keptFrom === 0) return;
  const { t, values, bucketUs } = state.series;
  const edge = (line: Float64Array): Point[] =>
    [...t].flatMap((at, i) => {
      const ms = line[i] ?? Number.NaN;
      return at < Math.min(keptFrom, now) && ms > 0 ? [{ x: x(at + bucketUs / 2), y: y(ms * 1_000) }] : [];
    });
  trace(picture, [...edge(values['write-p99']), ...edge(values['write-p50']).reverse()]);
  ctx.fillStyle = colours.ink2;
  faded(picture, 0.3, () => ctx.fill());
}
