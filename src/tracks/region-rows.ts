import type { RegionId } from '../model/ids.ts';
import { formatDuration, US_PER_S } from '../model/time.ts';
import type { SimTime } from '../model/time.ts';
import { regionTrackId } from '../model/tracks.ts';
import type { RegionTrack, RegionTrackEvent, TrackId, Tracks } from '../model/tracks.ts';
import type { TimeRange } from '../model/range.ts';
import { PAINTS, storeColorOf, storePaintOf } from './colors.ts';
import type { TrackLabels } from './labels.ts';
import { drawLagArea, lagOnLines, peakOf, topOfScale } from './lag-area.ts';
import { briefly, FONTS, LabelLane, LINE_PX } from './pen.ts';
import type { LegendItem, Pen, Reading } from './pen.ts';
import type { Row, RowGroup } from './row.ts';
import { px } from './shapes.ts';
import type { Glyph } from './shapes.ts';

/** In a range up to this long, every event of a Region gets a label if there is room. In a longer one, only errors do. */
const ALL_LABELS_US = 3 * US_PER_S;
/** Of several events within this distance, only the most important is drawn. */
const GLYPH_SPACING_PX = 7;
/** How far the curve of a fork or a join swings out. */
const FORK_PX = 8;

/** The Regions' tracks: a band of leaders under the area of the resolved-ts lag. All have the same scale. */
export function regionGroup(tracks: Tracks, range: TimeRange, labels: TrackLabels): RowGroup {
  const regions = tracks.regions.filter(({ from, to }) => from <= range.to && to >= range.from);
  const isLate = ({ late }: RegionTrack) => late.some(({ from, to }) => from <= range.to && to >= range.from);
  const peaks = regions.map(({ lines }) => peakOf(lines, range)?.us ?? -1);
  const hasLag = peaks.some((us) => us >= 0);
  const topUs = topOfScale(Math.max(0, ...peaks), regions.some(isLate));
  const all = Math.max(regions.length, tracks.map === null ? 0 : tracks.regionCount);
  const rows = regions.map((region, i): Row => {
    const isReshaped = (region.splitFrom !== null && region.from >= range.from) || region.mergedInto !== null;
    const changes = region.leaders.filter(({ from, store }) => from > range.from && store !== 0).length;
    return {
      id: region.id,
      names: [labels.region(region.region), `R${region.region}`],
      detail: `[${region.startWords}, ${region.endWords})`,
      height: hasLag ? { least: 25, usual: 32, most: 46 } : { least: 23, usual: 26, most: 30 },
      interest: 1 + 4 * Number(isLate(region)) + 4 * Number(isReshaped) + Math.min(3, changes),
      draw(pen, y, h) {
        const base = bandTopOf(y, h);
        drawLagArea(pen, region.lines, region.late, { base: base - 1, h: base - y - 2, topUs });
        if ((peaks[i] ?? -1) >= 0)
          pen.scaleText(
            briefly(peaks[i] ?? 0),
            base + LINE_PX / 2,
            isLate(region) ? { color: 'ink', font: FONTS.strong } : undefined,
          );
        drawLeaders(pen, region, base);
        drawEvents(pen, region, y, base);
      },
    };
  });
  const top = briefly(topUs);
  return {
    heading: {
      names: (shown) => (shown < all ? [labels.someRegions(shown, all), labels.regions] : [labels.regions]),
      notes: hasLag
        ? [labels.regionsLagNote(tracks.changefeed ?? '', top), labels.regionsLagNoteBriefly(top)]
        : [labels.regionsNote],
      ...(hasLag && { scale: labels.max }),
    },
    rows,
  };
}

function bandTopOf(y: number, h: number): number {
  return y + h - LINE_PX - 1;
}

function drawLeaders(pen: Pen, region: RegionTrack, y: number): void {
  const { labels, sheet } = pen;
  const leaders = region.leaders.filter((each) => pen.shows(each));
  // Periods without a leader are drawn last, so that a short one is not covered.
  for (const period of leaders.toSorted((a, b) => b.term - a.term)) {
    const { store, term } = period;
    const box = pen.boxOf(period, y, LINE_PX);
    if (store === 0) {
      const length = formatDuration(period.to - period.from);
      pen.band(box, PAINTS.trouble, [`${labels.noLeader} · ${length}`, labels.noLeader]);
      pen.explain({ ...PAINTS.trouble, text: labels.legend.noLeader });
      pen.event(box, region.id, period, () => ({ title: labels.noLeader }));
      continue;
    }
    const name = labels.store(store);
    const texts = [`${name} · ${labels.term(term)}`, name, `s${store}`];
    pen.band(box, storePaintOf(sheet.tracks, store), texts);
    if (pen.showsTime(period.from) && box.w > 4)
      pen.rect({ color: storeColorOf(sheet.tracks, store).color }, { ...box, w: 1.5 });
    pen.explain({ color: 's1', opacity: 0.24, text: labels.legend.leader });
    pen.event(box, region.id, period, () => ({ title: labels.leader(store, term) }));
  }
}

/** How an event is drawn. Where events are too close together, the one with the lowest `rank` is drawn. */
function looksOf(
  event: RegionTrackEvent,
  labels: TrackLabels,
): LegendItem & { glyph: Glyph; rank: number; label: string } {
  const raft = { glyph: 'diamond', color: 'ink2', text: labels.legend.election, rank: 3 } as const;
  const cdc = { glyph: 'dot', color: 'deep', text: labels.legend.subscription, rank: 2 } as const;
  switch (event.kind) {
    case 'raft.role-changed':
      if (event.role === 'leader') return { ...raft, rank: 2, label: labels.elected(event.store) };
      return { ...raft, label: (event.role === 'candidate' ? labels.campaign : labels.preVote)(event.store) };
    case 'raft.transfer-started':
      return { ...raft, label: labels.transfer(event.to) };
    case 'region.merge-prepared':
      return { ...raft, label: 'PrepareMerge' };
    case 'region.merge-rolled-back':
      return { ...raft, label: 'RollbackMerge' };
    case 'cdc.subscribed':
      return { ...cdc, rank: 1, label: labels.subscribed };
    case 'cdc.initialized':
      return { ...cdc, label: labels.scanned };
    case 'cdc.unsubscribed':
      return { ...cdc, color: 'ink3', label: labels.unsubscribed };
    default:
      return { glyph: 'down', color: 'bad', text: labels.legend.error, rank: 0, label: event.error };
  }
}

function drawEvents(pen: Pen, region: RegionTrack, top: number, base: number): void {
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
    if (event.kind !== 'cdc.unsubscribed') pen.explain(looks);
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
  for (const { at, x, looks } of drawn.filter((each) => spanUs <= ALL_LABELS_US || each.looks.rank === 0)) {
    const texts = spanUs <= ALL_LABELS_US ? [`${looks.label} · ${pen.time(at)}`, looks.label] : [looks.label];
    lane.place(pen, texts, x + 6, y - 1, { color: looks.rank === 0 ? 'bad' : 'ink2', isBacked: true }, x - 6);
  }
}

/** Draws each split as a fork from the parent's band, and each merge as a join into the target's. */
export function drawForksAndJoins(
  pen: Pen,
  placeOf: (id: TrackId) => { y: number; h: number } | undefined,
): void {
  const middleOf = (id: TrackId) => {
    const place = placeOf(id);
    return place && bandTopOf(place.y, place.h) + LINE_PX / 2;
  };
  const connect = (own: RegionTrack, at: SimTime, other: RegionId, side: -1 | 1, text: string) => {
    const [x, y, otherY] = [pen.x(at), middleOf(own.id), middleOf(regionTrackId(other))];
    if (y === undefined || !pen.showsTime(at)) return;
    const bend = Math.min(FORK_PX, side < 0 ? x - pen.left : pen.right - x) * side;
    if (otherY !== undefined) {
      const edge = otherY - (Math.sign(otherY - y) * LINE_PX) / 2;
      const curve = `M${px(x)} ${px(y)}q${px(bend)} 0 ${px(bend)} ${Math.sign(otherY - y) * 8}V${px(edge)}`;
      pen.path({ color: 'ink', strokeWidth: 1.6 }, curve);
    }
    const label = pen.firstFitting([text], (side < 0 ? x - pen.left : pen.right - x) - 14);
    pen.text(label, side < 0 ? x - 13 - pen.width(label) : x + 13, y, { isBacked: true });
    pen.event({ x: x + bend / 2, y: y - LINE_PX / 2, w: 0, h: LINE_PX }, own.id, at, () => ({ title: text }));
  };
  for (const region of pen.sheet.tracks.regions) {
    const { from, to, splitFrom, mergedInto } = region;
    if (splitFrom !== null) connect(region, from, splitFrom, -1, pen.labels.splitFrom(splitFrom));
    if (mergedInto !== null) connect(region, to, mergedInto, 1, pen.labels.mergedInto(mergedInto));
  }
}
