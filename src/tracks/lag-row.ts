import { formatDuration } from '../model/time.ts';
import type { SimTime } from '../model/time.ts';
import type { LagTrack } from '../model/tracks.ts';
import { PAINTS } from './colors.ts';
import { causesDuring, drawHolds, HOLDS_PX } from './holds.ts';
import type { TrackLabels } from './labels.ts';
import { drawLagArea, lagScale, lagOnLines, peakOf, topOfScale } from './lag-area.ts';
import { briefly } from './format.ts';
import { LabelLane } from './label-lane.ts';
import { FONTS, LINE_PX } from './pen.ts';
import type { Pen, Reading } from './pen.ts';
import { ESSENTIAL } from './row.ts';
import type { Row } from './row.ts';
import { linePath } from './shapes.ts';

/** How many peaks may get a label. */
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
  const yOf = lagScale(topUs, base, h);
  drawLagArea(pen, lines, spikes, yOf);
  pen.path(PAINTS.baseline, linePath(pen.left, base, pen.right, base));
  pen.scaleText(briefly(topUs), base - h);
  if (h >= LINE_PX + 4 && of !== 'view') pen.scaleText('0', base - 3);

  const lagAt = (at: SimTime) => (of === 'recovery-point' ? {} : { lag: { id: name, at } });
  const read = (at: SimTime): Reading | null => {
    const us = lagOnLines(lines, at);
    if (us === null) return null;
    const title = (of === 'changefeed' ? pen.labels.lagIs : pen.labels.ageIs)(formatDuration(us));
    const peakAt = spikes.find(({ from, to }) => from <= at && at <= to)?.peak.at;
    return {
      title,
      details: [pen.time(at), ...causesDuring(pen, track, { from: at, to: at })],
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
    const [x, y] = [pen.x(at), yOf(us)];
    const style = { color: 'ink', font: FONTS.strong, isBacked: true } as const;
    if (rank < LABELED_MAX) lane.place(pen, [briefly(us)], x + 5, Math.min(y + 1, base - 7), style, x - 8);
    pen.event({ x: x - 7, y: top, w: 14, h: base - top }, id, at, () => ({
      title: pen.labels.peak(formatDuration(us)),
      details: causesDuring(pen, track, spike),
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
