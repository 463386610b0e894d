import { lastIndexWhere } from '../../base/bisect.ts';
import { compareStrings } from '../../base/compare.ts';
import type { RegionId } from '../../model/ids.ts';
import { describeBoundary } from '../../model/key.ts';
import { US_PER_S } from '../../model/time.ts';
import type { RegionMap } from '../../model/tracks.ts';
import { SAMPLE_INTERVAL_US } from '../run/rates.ts';
import type { RegionHistory, RegionRange } from './region-log.ts';
import type { SampleColumn } from './region-samples.ts';
import type { RegionQuery } from './region-tracks.ts';
import { columnWidthUs } from './thinning.ts';

/** The map's resolution: no more cells than a reader can distinguish. */
const COLUMNS_MAX = 200;
const BANDS_MAX = 125;

/** Returns the map of the Regions' lags, writes and leaders. */
export function regionMapOf(histories: readonly RegionHistory[], query: RegionQuery): RegionMap {
  const { grid, changefeed } = query;
  const samples = query.samples.filter(({ to }) => to > grid.from);
  const columnUs = columnWidthUs(
    { ...grid, columns: Math.min(COLUMNS_MAX, grid.columns) },
    SAMPLE_INTERVAL_US,
  );
  const from = Math.floor(grid.from / columnUs) * columnUs;
  const end = Math.min(grid.to, samples.at(-1)?.to ?? from);
  const columns = Math.max(0, Math.ceil((end - from) / columnUs));
  const startKeys = bandStartKeys(histories, query);
  const size = columns * startKeys.length;
  const map = {
    from,
    columnUs,
    columns,
    bands: startKeys.map((key) => describeBoundary(key, 'start')),
    regions: new Float64Array(size),
    leaders: new Float64Array(size),
    lags: new Float32Array(size).fill(-1),
    writes: new Float32Array(size),
    lateUs: new Float32Array(columns),
  };
  const measuredUs = new Float64Array(columns);
  let bands: BandsOfRegions | undefined;
  for (const sample of samples) {
    if (bands?.regions !== sample.regions) bands = bandsOf(sample.regions, startKeys);
    const first = Math.max(0, Math.floor((sample.from - from) / columnUs));
    for (let column = first; column < columns && from + column * columnUs < sample.to; column++) {
      const start = from + column * columnUs;
      const overlapUs = Math.min(sample.to, start + columnUs) - Math.max(sample.from, start);
      measuredUs[column] = (measuredUs[column] as number) + overlapUs;
      addSample(
        map,
        column,
        sample,
        sample.feedIndex(changefeed),
        bands,
        overlapUs / (sample.to - sample.from),
      );
    }
  }
  for (let cell = 0; cell < size; cell++)
    map.writes[cell] =
      ((map.writes[cell] as number) * US_PER_S) / (measuredUs[Math.floor(cell / startKeys.length)] || 1);
  addLeaders(map, histories, startKeys, query);
  return map;
}

/** Returns the start keys of all Regions in the range, evenly thinned to at most `BANDS_MAX`. */
function bandStartKeys(histories: readonly RegionHistory[], { grid, until }: RegionQuery): string[] {
  const all = histories.flatMap(({ ranges }) => ranges.periods(grid, until).map(({ startKey }) => startKey));
  const keys = [...new Set(['', ...all])].sort(compareStrings);
  const keysPerBand = Math.ceil(keys.length / BANDS_MAX);
  return keys.filter((_, index) => index % keysPerBand === 0);
}

/** For each Region, the first and last of the bands that its keys are in. */
interface BandsOfRegions {
  readonly regions: readonly RegionRange[];
  readonly first: readonly number[];
  readonly last: readonly number[];
}

function bandsOf(regions: readonly RegionRange[], startKeys: readonly string[]): BandsOfRegions {
  return {
    regions,
    first: regions.map((region) => firstBandOf(region, startKeys)),
    last: regions.map((region) => lastBandOf(region, startKeys)),
  };
}

function firstBandOf({ startKey }: RegionRange, startKeys: readonly string[]): number {
  return lastIndexWhere(startKeys, (key) => key <= startKey);
}

function lastBandOf({ endKey }: RegionRange, startKeys: readonly string[]): number {
  return lastIndexWhere(startKeys, (key) => endKey === '' || key < endKey);
}

/** Adds a sample to a column of the map. `share` is the part of the sample's time that is in this column. */
function addSample(
  map: RegionMap,
  column: number,
  sample: SampleColumn,
  feed: number,
  bands: BandsOfRegions,
  share: number,
): void {
  const offset = column * map.bands.length;
  map.lateUs[column] = sample.lateUs;
  for (let i = 0; i < sample.regions.length; i++) {
    const first = offset + (bands.first[i] as number);
    const last = offset + (bands.last[i] as number);
    const lagUs = sample.peakUs(feed, i);
    const writes = (sample.writes(i) * share) / (last - first + 1);
    for (let cell = first; cell <= last; cell++) {
      map.writes[cell] = (map.writes[cell] as number) + writes;
      if (lagUs < (map.lags[cell] as number)) continue;
      map.lags[cell] = lagUs;
      map.regions[cell] = (sample.regions[i] as RegionRange).id;
    }
  }
}

function addLeaders(
  map: RegionMap,
  histories: readonly RegionHistory[],
  startKeys: readonly string[],
  { grid, until }: RegionQuery,
): void {
  const { from, columnUs, columns, regions, leaders } = map;
  const byId = new Map<RegionId, RegionHistory>(histories.map((history) => [history.id, history]));
  for (let cell = 0; cell < regions.length; cell++) {
    const end = from + (Math.floor(cell / startKeys.length) + 1) * columnUs;
    leaders[cell] = byId.get(regions[cell] as RegionId)?.leaders.valueAt(end - 1)?.store ?? 0;
  }
  for (const { id, bornAt, ranges, leaders: log, end } of histories)
    for (const period of log.periods(grid, end?.at ?? until)) {
      // Every Region begins with an election, which would otherwise fill a whole column.
      const range = period.store === 0 && period.from > bornAt ? ranges.valueAt(period.from) : undefined;
      if (range === undefined) continue;
      const [firstBand, lastBand] = [firstBandOf(range, startKeys), lastBandOf(range, startKeys)];
      const first = Math.max(0, Math.floor((period.from - from) / columnUs));
      for (let column = first; column < columns && from + column * columnUs < period.to; column++) {
        const offset = column * startKeys.length;
        regions.fill(id, offset + firstBand, offset + lastBand + 1);
        leaders.fill(0, offset + firstBand, offset + lastBand + 1);
      }
    }
}
