import type { TimeRange } from '../model/range.ts';
import { formatDuration } from '../model/time.ts';
import { isTroubled } from '../model/tracks.ts';
import type { RegionTrack, Tracks } from '../model/tracks.ts';
import { lanePaintOf, PAINTS, storeColorOf, storePaintOf } from './colors.ts';
import { briefly } from './format.ts';
import type { TrackLabels } from './labels.ts';
import { drawLagArea, lagScale, peakOf, topOfScale } from './lag-area.ts';
import { FONTS, LINE_PX } from './pen.ts';
import type { Pen } from './pen.ts';
import { drawEvents } from './region-events.ts';
import { bandTopOf } from './row.ts';
import type { Row, RowGroup } from './row.ts';
import { describeState } from './server-rows.ts';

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
      detail: keysOf(region),
      height: hasLag ? { least: 25, usual: 32, most: 46 } : { least: 23, usual: 26, most: 30 },
      interest: 1 + 4 * Number(isLate(region)) + 4 * Number(isReshaped) + Math.min(3, changes),
      draw(pen, y, h) {
        const base = bandTopOf(y, h);
        drawLanes(pen, region, y + 1.5, base);
        drawLagArea(pen, region.lines, region.late, lagScale(topUs, base, base - y - 2));
        if ((peaks[i] ?? -1) >= 0)
          pen.scaleText(
            briefly(peaks[i] ?? 0),
            base + LINE_PX / 2,
            isLate(region) ? { color: 'ink', font: FONTS.strong } : undefined,
          );
        drawLeaders(pen, region, base);
        drawTroubledLeaders(pen, region, base);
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

/** Formats a Region's keys. A boundary that moved within the range is written as `m→o`. */
function keysOf({ startWords, endWords, before = { startWords, endWords } }: RegionTrack): string {
  const boundary = (first: string, last: string) => (first === last ? last : `${first}→${last}`);
  const opening = startWords === '−∞' && before.startWords === startWords ? '(' : '[';
  return `${opening}${boundary(before.startWords, startWords)}, ${boundary(before.endWords, endWords)})`;
}

function drawLanes(pen: Pen, { leaders }: RegionTrack, top: number, base: number): void {
  for (const period of leaders.filter((each) => pen.shows(each))) {
    const { color } = period.store === 0 ? PAINTS.trouble : storeColorOf(pen.sheet.tracks, period.store);
    pen.rect(lanePaintOf(color), pen.boxOf(period, top, base - top));
  }
}

/** Underlines a leader while its store is paused or has a fault. It keeps its role, but may be unable to serve. */
function drawTroubledLeaders(pen: Pen, { id, leaders }: RegionTrack, y: number): void {
  const { tracks, words } = pen.sheet;
  for (const leader of leaders) {
    const server = tracks.servers.find(({ id: track }) => track === `store:${leader.store}`);
    for (const state of server?.states.filter(isTroubled) ?? []) {
      const period = { from: Math.max(leader.from, state.from), to: Math.min(leader.to, state.to) };
      if (period.from >= period.to || !pen.shows(period)) continue;
      const box = pen.boxOf(period, y + LINE_PX - 2, 2);
      pen.rect({ color: 's3' }, box);
      pen.explain({ color: 's3', glyph: 'bar', text: pen.labels.legend.troubledLeader });
      pen.event({ ...box, y: box.y - 3, h: 5 }, id, period, () => ({
        title: pen.labels.leaderTroubled(leader.store, describeState(state, words).join(' · ')),
      }));
    }
  }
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
