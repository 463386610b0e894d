import { formatDuration, US_PER_S } from '../model/time.ts';
import type { SimTime } from '../model/time.ts';
import type { RegionTrack, RegionTrackEvent } from '../model/tracks.ts';
import { FORK_PX } from './forks.ts';
import { LabelLane } from './label-lane.ts';
import type { TrackLabels } from './labels.ts';
import { lagOnLines, peakOf } from './lag-area.ts';
import type { LegendItem, Pen, Reading, TextStyle } from './pen.ts';
import type { Glyph } from './shapes.ts';

/** In a range up to this long, every event of a Region gets a label if there is room. In a longer one, only errors do. */
const ALL_LABELS_US = 3 * US_PER_S;
/** Of several events within this distance, only the most important is drawn. */
const GLYPH_SPACING_PX = 7;

/** How an event is drawn. Where events are too close together, the one with the lowest `rank` is drawn. */
function looksOf(
  event: RegionTrackEvent,
  labels: TrackLabels,
): LegendItem & { glyph: Glyph; rank: number; label: string } {
  const raft = { glyph: 'diamond', color: 'ink2', text: labels.legend.election, rank: 3 } as const;
  const attempt = { ...raft, glyph: 'hollowDiamond', text: labels.legend.attempt } as const;
  const merge = { ...raft, text: labels.legend.mergeStep };
  const cdc = { glyph: 'dot', color: 'deep', text: labels.legend.subscription, rank: 2 } as const;
  switch (event.kind) {
    case 'raft.role-changed':
      if (event.role === 'leader') return { ...raft, rank: 2, label: labels.elected(event.store) };
      return {
        ...attempt,
        label: (event.role === 'candidate' ? labels.campaign : labels.preVote)(event.store),
      };
    case 'raft.transfer-started':
      return { ...raft, label: labels.transfer(event.to) };
    case 'region.merge-prepared':
      return { ...merge, label: 'PrepareMerge' };
    case 'region.merge-rolled-back':
      return { ...merge, label: 'RollbackMerge' };
    case 'cdc.subscribed':
      return { ...cdc, rank: 1, label: labels.subscribed };
    case 'cdc.initialized':
      return { ...cdc, label: labels.scanned };
    case 'cdc.unsubscribed':
      return { ...cdc, color: 'ink3', text: labels.unsubscribed, label: labels.unsubscribed };
    default:
      return { glyph: 'down', color: 'bad', text: labels.legend.error, rank: 0, label: event.error };
  }
}

/** Draws a Region's elections, merge steps and subscriptions in the lane from `top` to `base`, and makes its lag readable there. */
export function drawEvents(pen: Pen, region: RegionTrack, top: number, base: number): void {
  const { labels, sheet } = pen;
  const { id, lines, late } = region;
  const read = (at: SimTime): Reading | null => {
    const us = lagOnLines(lines, at);
    if (us === null) return null;
    return { title: labels.resolvedLagIs(formatDuration(us)), details: [pen.time(at)], at, track: id };
  };
  pen.spots.push({ x: pen.left, y: top, w: sheet.plot.w, h: base - top, read });
  for (const period of late.filter((each) => pen.shows(each)))
    pen.event({ x: pen.x(period.to), y: top, w: 0, h: 3 }, id, period, () => ({
      title: labels.resolvedTsLate,
      details: [labels.peak(formatDuration(peakOf(lines, period)?.us ?? 0))],
    }));

  const y = base - 5;
  const events = region.events.map((each) => ({
    ...each,
    x: pen.x(each.at),
    looks: looksOf(each.event, labels),
  }));
  for (const { at, scanEndsAt } of events)
    if (scanEndsAt !== undefined && pen.shows({ from: at, to: scanEndsAt }))
      pen.rect({ color: 'deep' }, pen.boxOf({ from: at, to: scanEndsAt }, y - 1, 2));
  const lane = new LabelLane(pen.left, pen.right);
  const drawn: typeof events = [];
  for (const each of events
    .filter(({ at }) => pen.showsTime(at))
    .sort((a, b) => a.looks.rank - b.looks.rank)) {
    const { at, event, scanEndsAt, x, looks } = each;
    const isDrawn = drawn.every((other) => Math.abs(other.x - x) >= GLYPH_SPACING_PX);
    // An event that is not drawn cannot be pointed at, but is still listed and reached by keyboard.
    pen.event({ x, y: y - 5, w: 0, h: isDrawn ? 10 : 0 }, id, at, () => ({
      title: sheet.words.event(event),
      details: scanEndsAt === undefined ? [] : [labels.scan(formatDuration(scanEndsAt - at))],
    }));
    if (!isDrawn) continue;
    drawn.push(each);
    pen.glyph(looks.glyph, looks.color, x, y);
    pen.explain(looks);
    lane.take(x - 2, x + 2);
  }
  // Keep the labels off the forks and joins that pass through this track.
  for (const other of sheet.tracks.regions) {
    if (other.splitFrom === region.region)
      lane.take(pen.x(other.from) - FORK_PX - 1, pen.x(other.from) - FORK_PX + 3);
    if (other.mergedInto === region.region)
      lane.take(pen.x(other.to) + FORK_PX - 3, pen.x(other.to) + FORK_PX + 1);
  }
  const spanUs = sheet.range.to - sheet.range.from;
  // Unless the range is short, an abnormal lag matters more than the name of an error.
  for (const period of spanUs > ALL_LABELS_US ? late : [])
    if (pen.shows(period)) lane.take(pen.x(period.from), pen.x(period.to));
  for (const { at, x, looks } of drawn.filter((each) => spanUs <= ALL_LABELS_US || each.looks.rank === 0)) {
    const texts = spanUs <= ALL_LABELS_US ? [`${looks.label} · ${pen.time(at)}`, looks.label] : [looks.label];
    // A label on an abnormal lag lets it show through, and needs the strongest color to be legible there.
    const style: TextStyle = late.some(({ from, to }) => from <= at && at <= to)
      ? { color: 'ink' }
      : { color: looks.rank === 0 ? 'bad' : 'ink2', isBacked: true };
    lane.place(pen, texts, x + 6, y - 1, style, x - 6);
  }
}
