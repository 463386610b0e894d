import { haveSameRoot, regionNamedBy } from '../model/cause.ts';
import type { TimeRange } from '../model/range.ts';
import { formatDuration } from '../model/time.ts';
import type { SimTime } from '../model/time.ts';
import type { Hold, LagTrack } from '../model/tracks.ts';
import { PAINTS } from './colors.ts';
import type { TrackLabels } from './labels.ts';
import { drawLagArea, lagOnLines, peakOf, topOfScale } from './lag-area.ts';
import { briefly, FONTS, LabelLane, LINE_PX } from './pen.ts';
import type { Pen, Reading } from './pen.ts';
import { ESSENTIAL } from './row.ts';
import type { Row } from './row.ts';
import { linePath } from './shapes.ts';

/** The height of the bars that show what held a lag back, with their labels. */
const HOLDS_PX = LINE_PX + 4;
/** How many causes and peaks may get a label. */
const LABELED_MAX = 30;

/** The track of a changefeed's checkpoint lag, of a view's epoch and age, or of the recovery point's age. */
export function lagRow(track: LagTrack, labels: TrackLabels): Row {
  const { id, of, name, holds } = track;
  const holdsPx = holds.length > 0 ? HOLDS_PX : 0;
  const [least, usual, most] = of === 'changefeed' ? [36, 50, 84] : [30, 40, 60];
  return {
    id,
    ...{
      changefeed: { names: [labels.checkpointLag, labels.checkpointLagBriefly], detail: name },
      view: { names: [name], detail: '' },
      'recovery-point': {
        names: [labels.recoveryPoint, labels.recoveryPointBriefly],
        detail: labels.recoveryPointAge,
      },
    }[of],
    height: { least: least + holdsPx, usual: usual + holdsPx, most: most + holdsPx },
    interest: (of === 'view' ? ESSENTIAL / 2 : ESSENTIAL) + Math.min(1, holds.length),
    draw(pen, y, h) {
      const epochsPx = of === 'view' ? LINE_PX : 0;
      const base = y + h - holdsPx - epochsPx - 3;
      drawLag(pen, track, y, base);
      drawEpochs(pen, track, base);
      drawHolds(pen, track, base + epochsPx + 1);
    },
  };
}

function drawLag(pen: Pen, track: LagTrack, top: number, base: number): void {
  const { id, of, name, lines } = track;
  const { range, plot } = pen.sheet;
  const spikes = track.spikes.filter((spike) => pen.shows(spike));
  const topUs = topOfScale(peakOf(lines, range)?.us ?? 0, spikes.length > 0 || of === 'recovery-point');
  const h = base - top - 7;
  pen.path(PAINTS.grid, linePath(pen.left, base - h, pen.right, base - h));
  drawLagArea(pen, lines, spikes, { base, h, topUs });
  pen.path(PAINTS.baseline, linePath(pen.left, base, pen.right, base));
  pen.scaleText(briefly(topUs), base - h);
  if (h >= LINE_PX + 4 && of !== 'view') pen.scaleText('0', base - 3);

  const lagAt = (at: SimTime) => (of === 'recovery-point' ? {} : { lag: { id: name, at } });
  const causesIn = ({ from, to }: TimeRange) =>
    groupsOf(track.holds.filter((hold) => hold.from <= to && hold.to >= from))
      .slice(0, 3)
      .map((group) => pen.labels.heldBack(textsOf(pen, group)[0] ?? ''));
  const read = (at: SimTime): Reading | null => {
    const us = lagOnLines(lines, at);
    if (us === null) return null;
    const title = (of === 'changefeed' ? pen.labels.lagIs : pen.labels.ageIs)(formatDuration(us));
    const peakAt = spikes.find(({ from, to }) => from <= at && at <= to)?.peak.at;
    return {
      title,
      details: [pen.time(at), ...causesIn({ from: at, to: at })],
      at,
      track: id,
      ...lagAt(peakAt ?? at),
    };
  };
  pen.spots.push({ x: pen.left, y: top, w: plot.w, h: base - top, read });

  const lane = new LabelLane(pen.left, pen.right);
  const highest = spikes.filter(({ peak }) => pen.showsTime(peak.at)).sort((a, b) => b.peak.us - a.peak.us);
  for (const [rank, spike] of highest.entries()) {
    const { at, us } = spike.peak;
    const [x, y] = [pen.x(at), base - Math.min(1, us / topUs) * h];
    const style = { color: 'ink', font: FONTS.strong, isBacked: true } as const;
    if (rank < LABELED_MAX) lane.place(pen, [briefly(us)], x + 5, Math.min(y + 1, base - 7), style, x - 8);
    pen.event({ x: x - 7, y: top, w: 14, h: base - top }, id, at, () => ({
      title: pen.labels.peak(formatDuration(us)),
      details: causesIn(spike),
      ...lagAt(at),
    }));
  }
}

function drawEpochs(pen: Pen, { id, epochs }: LagTrack, y: number): void {
  const shown = epochs.filter((each) => pen.shows(each));
  for (const period of shown) {
    const box = pen.boxOf(period, y + 1, LINE_PX);
    pen.band(box, { color: 's4', opacity: 0.24 }, [pen.labels.epoch(period.epoch), String(period.epoch)]);
    pen.event(box, id, period, () => ({ title: pen.labels.committed(period.epoch) }));
  }
}

/** Groups the holds that follow each other and have the same cause, the most important group first. */
function groupsOf(holds: readonly Hold[]): Hold[][] {
  const groups: Hold[][] = [];
  for (const hold of holds) {
    const last = groups.at(-1)?.at(-1);
    if (last !== undefined && last.to === hold.from && haveSameRoot(last, hold)) groups.at(-1)?.push(hold);
    else groups.push([hold]);
  }
  const weightOf = (group: readonly Hold[]) =>
    group.reduce((sum, { from, to, isFailure }) => sum + (to - from) * (isFailure ? 100 : 1), 0);
  return groups.sort((a, b) => weightOf(b) - weightOf(a));
}

/** Describes a group of holds: with what it blocked, and without. */
function textsOf({ sheet: { words }, labels }: Pen, holds: readonly Hold[]): string[] {
  const cause = words.say((holds[0] as Hold).says);
  const links = holds.flatMap(({ blocked }) => (blocked === null ? [] : [blocked]));
  // A lock or a request in one Region can hold back the resolved ts of others, so those links are spelled out.
  const regions = [
    ...new Set(
      links.flatMap((each) =>
        ['via.lock', 'via.region'].includes(each[0]) ? [] : (regionNamedBy(each) ?? []),
      ),
    ),
  ];
  const [link] = links;
  // The cause already names the span's capture.
  const other = link?.[0] === 'via.span' ? words.say([link[0], link[1], null]) : words.say(link ?? '');
  const blocked = regions.length > 0 ? labels.regionList(regions) : other;
  return blocked === '' || cause.includes(blocked) ? [cause] : [labels.blocks(cause, blocked), cause];
}

function drawHolds(pen: Pen, { id, name, holds, spikes }: LagTrack, y: number): void {
  const lane = new LabelLane(pen.left, pen.right + 6);
  const shown = holds.filter((hold) => pen.shows(hold));
  for (const [rank, group] of groupsOf(shown).entries()) {
    const [first, last] = [group[0], group.at(-1)] as [Hold, Hold];
    const period = { from: first.from, to: last.to };
    const box = pen.boxOf(period, y + 1, 3);
    const color = first.isFailure ? 'bad' : 'ink3';
    pen.rect({ color }, { ...box, w: Math.max(1, box.w - 1) });
    const peakAt = spikes.find(({ to }) => to >= period.to)?.peak.at ?? period.to;
    pen.event({ ...box, h: HOLDS_PX }, id, period, () => ({
      title: pen.labels.heldBack(textsOf(pen, group)[0] ?? ''),
      lag: { id: name, at: peakAt },
    }));
    const free = rank < LABELED_MAX ? lane.freeAround(box.x + box.w / 2) : null;
    if (free === null) continue;
    // A label starts below its bar if there is room, and otherwise moves left, but stays in touch with the bar.
    const texts = textsOf(pen, group);
    const font = first.isFailure ? FONTS.strong : FONTS.label;
    const left = free[0] + (free[0] > pen.left ? 6 : 0);
    // It also leaves the next failure room for its own label, if it can.
    const next = shown.find(({ from, isFailure }) => isFailure && from >= period.to);
    const politePx = next === undefined ? Infinity : pen.x(next.from) - 12;
    const right = Math.min(
      free[1] - 6,
      pen.firstFitting(texts, politePx - left, font) === '' ? Infinity : politePx,
    );
    const text = first.isFailure
      ? pen.fitted(texts, right - left, font)
      : pen.firstFitting(texts, right - left);
    const x = Math.max(left, Math.min(box.x, right - pen.width(text, font)));
    const style = { font, color: first.isFailure ? color : 'ink2', isBacked: true } as const;
    if (text !== '') lane.take(x, x + pen.text(text, x, y + 11, style));
  }
}
