import { lastIndexWhere } from '../../base/bisect.ts';
import type { ChangefeedId } from '../../model/ids.ts';
import type { TimeRange } from '../../model/range.ts';
import { rangesOverlap } from '../../model/region.ts';
import { US_PER_MS } from '../../model/time.ts';
import type { SimTime } from '../../model/time.ts';
import { spanLagLimitUs } from '../causes/lateness.ts';
import { changefeedLags } from '../outcome/delivery.ts';
import { pdTimeUs } from '../run/monitors.ts';
import { SAMPLE_INTERVAL_US } from '../run/rates.ts';
import type { Run } from '../run/run.ts';
import { minTsIntervalInForceUs } from '../servers/stores.ts';
import type { RegionRange } from './region-log.ts';
import { indexOfKey, readResolvedTs } from './resolved-ts-reader.ts';
import type { SpanRanges } from './resolved-ts-reader.ts';

/** The memory for all columns. It holds an hour of six Regions at full resolution, or two minutes of a thousand. */
const SAMPLES_BYTES_MAX = 16_000_000;
/** The measured size of a column without its values, and that of a reference to a Region. */
const COLUMN_BYTES = 340;
const REFERENCE_BYTES = 8;
/** The share of the memory for the newest columns, which are never merged, and the share that is in use after a merge. */
const SHARES = { newest: 1 / 4, afterMerge: 3 / 4 };

interface Feed {
  readonly id: ChangefeedId;
  readonly spans: SpanRanges;
}

/** What was measured of every Region after `from` and up to `to`: in one sample of the run, or in several that were merged. */
export class SampleColumn implements TimeRange {
  /** The writes of each Region, then for each changefeed the resolved ts of each Region, and its highest lag. */
  private readonly values: Float32Array;

  constructor(
    readonly from: SimTime,
    readonly to: SimTime,
    readonly regions: readonly RegionRange[],
    readonly feeds: readonly Feed[],
    /** PD's clock at `to`. */
    readonly pdNowUs: number,
    /** The lag above which a resolved ts is late. */
    readonly lateUs: number,
  ) {
    this.values = new Float32Array(regions.length * (1 + 2 * feeds.length));
  }

  get isMerged(): boolean {
    return this.to - this.from > SAMPLE_INTERVAL_US;
  }

  /** Returns the index of a changefeed, for the methods below; −1 if it did not exist. */
  feedIndex(changefeed: ChangefeedId | null): number {
    return this.feeds.findIndex(({ id }) => id === changefeed);
  }

  writes(region: number): number {
    return this.values[region] as number;
  }

  /** The physical part of a Region's resolved ts at `to`; Infinity if the changefeed has none. */
  resolvedMs(feed: number, region: number): number {
    return feed < 0 ? Infinity : (this.values[this.offsetOf(feed, region)] as number);
  }

  /** A Region's lag at `to`; −1 if the changefeed has no resolved ts for it. */
  lagUs(feed: number, region: number): number {
    const ms = this.resolvedMs(feed, region);
    return ms === Infinity ? -1 : Math.max(0, this.pdNowUs - ms * US_PER_MS);
  }

  /** A Region's highest lag in the column; −1 if it had none. */
  peakUs(feed: number, region: number): number {
    return feed < 0 ? -1 : (this.values[this.offsetOf(feed, region) + 1] as number);
  }

  addWrites(region: number, count: number): void {
    this.values[region] = this.writes(region) + count;
  }

  setResolvedMs(feed: number, region: number, ms: number): void {
    this.values[this.offsetOf(feed, region)] = ms;
    this.values[this.offsetOf(feed, region) + 1] = this.lagUs(feed, region);
  }

  raisePeak(feed: number, region: number, us: number): void {
    if (us > this.peakUs(feed, region)) this.values[this.offsetOf(feed, region) + 1] = us;
  }

  /** Estimates the column's memory. It shares its list of Regions with `previous` unless a split or merge came between them. */
  bytesAfter(previous: SampleColumn | undefined): number {
    const references = previous?.regions === this.regions ? 0 : this.regions.length;
    return COLUMN_BYTES + this.values.byteLength + references * REFERENCE_BYTES;
  }

  private offsetOf(feed: number, region: number): number {
    return this.regions.length * (1 + 2 * feed) + 2 * region;
  }
}

/** The writes and resolved ts of every Region at each of the run's samples. Old columns are merged to stay within a memory limit. */
export class RegionSamples {
  private columns: SampleColumn[] = [];
  private usedBytes = 0;

  constructor(private readonly bytesMax = SAMPLES_BYTES_MAX) {}

  get bytes(): number {
    return this.usedBytes;
  }

  /** Returns the columns that overlap a range, after the one before them, in which a lag's line begins. */
  between({ from, to }: TimeRange): SampleColumn[] {
    const first = lastIndexWhere(this.columns, (column) => column.to <= from);
    return this.columns.slice(Math.max(0, first), lastIndexWhere(this.columns, (each) => each.from < to) + 1);
  }

  sample(run: Run, regions: readonly RegionRange[]): void {
    const { world, scenario, watch } = run;
    const previous = this.columns.at(-1);
    const readings = [...changefeedLags(run).keys()].map((id) => {
      const feed = previous?.feedIndex(id) ?? -1;
      const previousMs = (index: number) => previousResolvedMs(previous, feed, regions, index);
      const known = previous?.feeds[feed]?.spans ?? NO_SPANS;
      return { id, previousMs, ...readResolvedTs(id, world, regions, known, previousMs) };
    });
    const isSame = (feed: Feed, i: number) => feed.id === readings[i]?.id && feed.spans === readings[i].spans;
    const column = new SampleColumn(
      previous?.to ?? 0,
      world.now,
      regions,
      previous?.feeds.length === readings.length && previous.feeds.every(isSame)
        ? previous.feeds
        : readings.map(({ id, spans }) => ({ id, spans })),
      pdTimeUs(world),
      spanLagLimitUs(scenario, minTsIntervalInForceUs(run)),
    );
    regions.forEach(({ id }, index) => {
      column.addWrites(index, watch.rates.writesInLastSample(id));
      readings.forEach(({ resolvedMs, advancedAt, previousMs }, feed) => {
        const [before, after] = [previousMs(index), resolvedMs[index] as number];
        column.setResolvedMs(feed, index, after);
        if (after <= before || after === Infinity) return;
        // The lag peaked when the new resolved ts arrived, between the two samples.
        const agoUs = world.now - Math.max(column.from, advancedAt.get(id) ?? 0);
        column.raisePeak(feed, index, column.pdNowUs - agoUs - before * US_PER_MS);
      });
    });
    this.columns.push(column);
    this.usedBytes += column.bytesAfter(previous);
    if (this.usedBytes > this.bytesMax) this.mergeOldColumns();
  }

  /** Discards the samples after `at`. A merged column that reaches beyond `at` is discarded whole. */
  truncate(at: SimTime): void {
    this.replace(this.columns.filter(({ to }) => to <= at));
  }

  private replace(columns: SampleColumn[]): void {
    this.columns = columns;
    this.usedBytes = columns.reduce((sum, column, i) => sum + column.bytesAfter(columns[i - 1]), 0);
  }

  private mergeOldColumns(): void {
    const newest = this.columns.slice(-Math.ceil(this.columns.length * SHARES.newest));
    let old = this.columns.slice(0, -newest.length);
    for (let widthUs = 2 * SAMPLE_INTERVAL_US; old.length > 1; widthUs *= 2) {
      old = [...Map.groupBy(old, ({ to }) => Math.ceil(to / widthUs)).values()].map(merged);
      this.replace([...old, ...newest]);
      if (this.usedBytes <= this.bytesMax * SHARES.afterMerge) return;
    }
  }
}

const NO_SPANS: SpanRanges = new Map();

/** Returns the lowest resolved ts that the keys of a Region had in the previous column, where they may have belonged to other Regions. */
function previousResolvedMs(
  previous: SampleColumn | undefined,
  feed: number,
  regions: readonly RegionRange[],
  index: number,
): number {
  if (previous === undefined) return Infinity;
  if (previous.regions === regions) return previous.resolvedMs(feed, index);
  let ms = Infinity;
  for (const each of indexesOver(previous.regions, regions[index] as RegionRange))
    ms = Math.min(ms, previous.resolvedMs(feed, each));
  return ms;
}

function indexesOver(regions: readonly RegionRange[], range: RegionRange): number[] {
  const indexes: number[] = [];
  for (let i = indexOfKey(regions, range.startKey); i < regions.length; i++) {
    if (!rangesOverlap(regions[i] as RegionRange, range)) break;
    indexes.push(i);
  }
  return indexes;
}

/** Merges consecutive columns into one with the Regions of the last, the sum of the writes, and the highest lags. */
function merged(columns: readonly SampleColumn[]): SampleColumn {
  const [first, last] = [columns[0], columns.at(-1)] as [SampleColumn, SampleColumn];
  if (first === last) return last;
  const { regions, feeds } = last;
  const result = new SampleColumn(first.from, last.to, regions, feeds, last.pdNowUs, last.lateUs);
  feeds.forEach((_, feed) =>
    regions.forEach((__, i) => result.setResolvedMs(feed, i, last.resolvedMs(feed, i))),
  );
  for (const column of columns) {
    const ownFeeds = feeds.map(({ id }) => column.feedIndex(id));
    column.regions.forEach((range, index) => {
      const heirs = column.regions === regions ? [index] : indexesOver(regions, range);
      for (const heir of heirs) {
        result.addWrites(heir, column.writes(index) / heirs.length);
        ownFeeds.forEach((own, feed) => result.raisePeak(feed, heir, column.peakUs(own, index)));
      }
    });
  }
  return result;
}
