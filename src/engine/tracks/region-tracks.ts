import { compareStrings } from '../../base/compare.ts';
import type { ChangefeedId, RegionId } from '../../model/ids.ts';
import { describeBoundary } from '../../model/key.ts';
import type { TimeRange } from '../../model/range.ts';
import type { SimTime } from '../../model/time.ts';
import { regionTrackId } from '../../model/tracks.ts';
import type { RegionTrack, TrackId } from '../../model/tracks.ts';
import type { RegionHistory, RegionRange } from './region-log.ts';
import type { SampleColumn } from './region-samples.ts';
import { columnWidthUs, firstInEachColumn, LagLineBuilder } from './thinning.ts';
import type { Grid } from './thinning.ts';

/** How many Regions get a track of their own above the map. */
const PINNED_MAX = 5;
/** How far beyond a range the events are read, to find the ends of the incremental scans that overlap it. */
const SCAN_SEARCH_US = 600_000_000;

/** What the tracks of all Regions are built from. */
export interface RegionQuery {
  readonly grid: Grid;
  readonly until: SimTime;
  readonly changefeed: ChangefeedId | null;
  readonly samples: readonly SampleColumn[];
}

export function inKeyOrder(regions: readonly RegionHistory[], at: SimTime): RegionHistory[] {
  const startOf = ({ ranges }: RegionHistory) => ranges.valueAt(at)?.startKey ?? '';
  // The target of a merge may have taken over its source's start key. The source was on its left then.
  const endOf = ({ end }: RegionHistory) => end?.at ?? Number.MAX_VALUE;
  return regions.toSorted((a, b) => compareStrings(startOf(a), startOf(b)) || endOf(a) - endOf(b));
}

/** Returns the highest lag of each Region whose resolved ts was late in `range`. */
export function lateRegionsIn(
  { samples, changefeed }: Pick<RegionQuery, 'samples' | 'changefeed'>,
  range: TimeRange,
): Map<RegionId, number> {
  const peaks = new Map<RegionId, number>();
  for (const column of samples) {
    const feed = column.feedIndex(changefeed);
    if (feed < 0 || column.to <= range.from || column.from >= range.to) continue;
    for (let i = 0; i < column.regions.length; i++) {
      const us = column.peakUs(feed, i);
      const { id } = column.regions[i] as RegionRange;
      if (us > column.lateUs && us > (peaks.get(id) ?? 0)) peaks.set(id, us);
    }
  }
  return peaks;
}

/**
 * Chooses the Regions that get a track of their own in a large cluster. All of `required` do. The rest of the room goes to the one
 * with the highest lag, to the `blamed` ones, to those that were split or merged, and then by lag and by time without a leader.
 */
export function notableRegions(
  regions: readonly RegionHistory[],
  query: RegionQuery,
  required: readonly TrackId[],
  blamed: readonly TrackId[],
): RegionHistory[] {
  const { grid, until } = query;
  const late = lateRegionsIn(query, grid);
  const highestUs = Math.max(...late.values());
  const [latest] = [...late].find(([, us]) => us === highestUs) ?? [];
  const ranked = regions.flatMap((history) => {
    const id = regionTrackId(history.id);
    // Every run begins with an election, which is not notable.
    const elections = history.leaders.periods(grid, until).filter(({ from }) => from > history.bornAt);
    const leaderless = elections.filter(({ store }) => store === 0);
    const isReshaped =
      history.ranges.between(grid).some(({ at }) => at > 0) || (history.end?.at ?? Infinity) <= grid.to;
    const rank = [
      Number(required.includes(id)),
      Number(history.id === latest),
      blamed.includes(id) ? blamed.length - blamed.indexOf(id) : 0,
      Number(isReshaped),
      late.get(history.id) ?? 0,
      leaderless.reduce((sum, { from, to }) => sum + to - from, 0),
    ];
    return rank.some((value) => value > 0) ? { history, rank } : [];
  });
  ranked.sort((a, b) => b.rank.map((value, i) => value - (a.rank[i] ?? 0)).find((each) => each !== 0) ?? 0);
  return ranked.filter(({ rank }, i) => i < PINNED_MAX || rank[0] === 1).map(({ history }) => history);
}

export function regionTrackOf(history: RegionHistory, query: RegionQuery): RegionTrack {
  const { id, bornAt, splitFrom, end, ranges, leaders } = history;
  const { grid, until } = query;
  const [first, last] = [ranges.valueAt(grid.from), ranges.valueAt(grid.to)];
  return {
    id: regionTrackId(id),
    region: id,
    from: bornAt,
    to: end?.at ?? until,
    ...boundariesOf(last),
    ...(first !== last && { before: boundariesOf(first) }),
    splitFrom,
    mergedInto: end?.mergedInto ?? null,
    leaders: leaders.periods(grid, end?.at ?? until),
    ...lagOf(history, query),
    events: eventsOf(history, query),
  };
}

function boundariesOf({ startKey = '', endKey = '' }: Partial<RegionRange> = {}) {
  return { startWords: describeBoundary(startKey, 'start'), endWords: describeBoundary(endKey, 'end') };
}

function lagOf(
  { id, bornAt, end }: RegionHistory,
  { grid, samples, changefeed }: RegionQuery,
): Pick<RegionTrack, 'lines' | 'late'> {
  const lines = new LagLineBuilder(grid);
  const late: { from: SimTime; to: SimTime }[] = [];
  const addLate = (from: SimTime, to: SimTime) => {
    const last = late.at(-1);
    if (last !== undefined && from - last.to <= 1) last.to = to;
    else if (from < to) late.push({ from, to });
  };
  let regions: readonly RegionRange[] = [];
  let index = -1;
  let previousUs = -1;
  for (const column of samples) {
    if (column.regions !== regions) index = column.regions.findIndex((region) => region.id === id);
    regions = column.regions;
    const feed = column.feedIndex(changefeed);
    const lagUs = index < 0 ? -1 : column.lagUs(feed, index);
    const { to, lateUs } = column;
    const from = Math.max(bornAt, column.from);
    if (lagUs < 0) {
      if (previousUs >= 0 && end !== null && end.at <= to) lines.add(end.at, previousUs + end.at - from);
      lines.interrupt();
    } else if (column.isMerged) {
      const peakUs = column.peakUs(feed, index);
      lines.add(from, peakUs);
      lines.add(to, peakUs);
      if (peakUs > lateUs) addLate(from, to);
    } else {
      const { dropAt, beforeUs, afterUs } = dropIn(
        { from, to },
        previousUs,
        column.peakUs(feed, index),
        lagUs,
      );
      if (previousUs >= 0 && dropAt < to) lines.add(dropAt, beforeUs);
      if (dropAt < to) lines.add(dropAt, afterUs);
      lines.add(to, lagUs);
      if (previousUs >= 0) addLate(Math.max(from, dropAt - (beforeUs - lateUs)), dropAt);
      addLate(Math.max(dropAt, to - (lagUs - lateUs)), to);
    }
    previousUs = lagUs;
  }
  return { lines: lines.build(), late };
}

/** Works out when a lag dropped between two samples, from its values at both and its peak. If it did not drop, `dropAt` is `to`. */
function dropIn({ from, to }: TimeRange, previousUs: number, peakUs: number, lagUs: number) {
  const dropAt = previousUs < 0 ? Math.max(from, to - lagUs) : from + Math.round(peakUs - previousUs);
  const at = Math.max(from, Math.min(to, dropAt));
  return { dropAt: at, beforeUs: previousUs + at - from, afterUs: Math.max(0, lagUs - (to - at)) };
}

function eventsOf({ events, leaders, end }: RegionHistory, query: RegionQuery): RegionTrack['events'] {
  const { grid, until, changefeed } = query;
  const foreign = new Set<number>();
  const scans = new Map<number, { scanEndsAt?: SimTime }>();
  const all: (RegionTrack['events'][number] & { scanEndsAt?: SimTime })[] = [];
  for (const { at, value: event } of events.between({ from: 0, to: grid.to + SCAN_SEARCH_US })) {
    const item: (typeof all)[number] = { at, event };
    if (event.kind === 'cdc.subscribed') {
      if (event.changefeed !== changefeed) foreign.add(event.requestId);
      // A scan on a store that crashes ends without an event.
      item.scanEndsAt = leaders.periods({ from: at, to: at }, end?.at ?? until)[0]?.to ?? at;
      scans.set(event.requestId, item);
    } else if ('requestId' in event) {
      Object.assign(scans.get(event.requestId) ?? {}, { scanEndsAt: at });
      scans.delete(event.requestId);
    }
    if (!('requestId' in event && foreign.has(event.requestId))) all.push(item);
  }
  const shown = all.filter(({ at, scanEndsAt = at }) => at <= grid.to && scanEndsAt >= grid.from);
  return shown.length <= grid.columns ? shown : firstInEachColumn(shown, ({ at }) => at, columnWidthUs(grid));
}
