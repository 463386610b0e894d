import { compareStrings } from '../../base/compare.ts';
import type { HeatMapWindow } from '../../model/heat.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import { describeBoundary } from '../../model/key.ts';
import type { SimTime } from '../../model/time.ts';
import { US_PER_S } from '../../model/time.ts';
import type { TraceEvent } from '../../model/trace.ts';
import type { Ts } from '../../model/ts.ts';
import { TS_ZERO } from '../../model/ts.ts';

/** The initial simulated time per column of the heat map. */
const COLUMN_WIDTH_US = 250_000;
/**
 * When the heat map reaches this many time columns, adjacent pairs are merged into columns twice as long, since no display has more pixels.
 * Must be even.
 */
const COLUMNS_MAX = 1_200;

interface Row {
  readonly region: RegionId;
  readonly startKey: string;
  readonly leader: StoreId;
  readonly writes: number;
  /** The Region's resolved-ts lag in ms; −1 if no resolved ts has been published for the Region. */
  readonly lagMs: number;
}

/** One time slice of the heat map. Its rows ascend by start key, and partition the key space according to the newest epochs. */
interface Column {
  readonly rows: readonly Row[];
}

interface Known {
  readonly startKey: string;
  readonly endKey: string;
  readonly version: number;
  readonly leader: StoreId;
  readonly term: number;
  readonly resolved: Ts;
}

/**
 * The heat map of the key space over time: each range's Region, leader, writes and resolved-ts lag. It is computed from the upstream
 * cluster's trace alone. Clones share all columns.
 */
export class HeatMapRecorder {
  private columnUs = COLUMN_WIDTH_US;
  private columns: Column[] = [];
  private readonly regions = new Map<RegionId, Known>();
  private readonly writes = new Map<RegionId, number>();
  private readonly gone = new Set<RegionId>();

  observe(event: TraceEvent): void {
    switch (event.kind) {
      case 'region.updated':
        if (event.cluster === 'upstream') this.onUpdated(event.region, event);
        return;
      case 'raft.role-changed':
        this.onRole(event.region, event.role === 'leader', event.store, event.term);
        return;
      case 'process.crashed':
        for (const [region, known] of this.regions)
          if (event.process === `store-${known.leader}`) this.regions.set(region, { ...known, leader: 0 });
        return;
      case 'raw.proposed':
        if (event.cluster === 'upstream')
          this.writes.set(event.region, (this.writes.get(event.region) ?? 0) + 1);
        return;
      case 'region.merge-committed':
        this.regions.delete(event.source);
        // A lagging store may still report its peer of the merged Region. Ignoring the id is safe, since ids are never reused.
        this.gone.add(event.source);
        return;
      case 'cdc.resolved':
        for (const region of event.regions) this.onResolved(region, event.ts);
    }
  }

  /**
   * Adds a time column to the heat map when one is due. Call at an interval of simulated time that divides a column's length. `lagMs`
   * returns the age of a timestamp.
   */
  sample(now: SimTime, lagMs: (ts: Ts) => number): void {
    if (now < (this.columns.length + 1) * this.columnUs) return;
    this.columns.push({ rows: this.rowsNow(lagMs) });
    this.writes.clear();
    if (this.columns.length >= COLUMNS_MAX) this.halve();
  }

  window(from: SimTime, to: SimTime, columnsMax: number, bandsMax: number): HeatMapWindow {
    const first = Math.max(0, Math.floor(from / this.columnUs));
    const end = Math.min(this.columns.length, Math.ceil(to / this.columnUs));
    const stride = Math.max(1, Math.ceil((end - first) / columnsMax));
    const columns: Column[] = [];
    for (let i = first; i < end; i += stride) columns.push(merged(this.columns.slice(i, i + stride)));
    const columnUs = this.columnUs * stride;
    return paint(columns, first * this.columnUs, columnUs, bandsOf(columns, bandsMax));
  }

  clone(): HeatMapRecorder {
    const copy = new HeatMapRecorder();
    copy.columnUs = this.columnUs;
    copy.columns = this.columns.slice();
    for (const [region, known] of this.regions) copy.regions.set(region, known);
    for (const [region, count] of this.writes) copy.writes.set(region, count);
    for (const region of this.gone) copy.gone.add(region);
    return copy;
  }

  private onUpdated(
    region: RegionId,
    {
      startKey,
      endKey,
      version,
    }: { readonly startKey: string; readonly endKey: string; readonly version: number },
  ): void {
    const known = this.regions.get(region);
    if (this.gone.has(region) || (known !== undefined && known.version > version)) return;
    this.regions.set(region, {
      leader: 0,
      term: 0,
      resolved: TS_ZERO,
      ...known,
      startKey,
      endKey,
      version,
    });
  }

  private onRole(region: RegionId, leads: boolean, store: StoreId, term: number): void {
    const known = this.regions.get(region);
    if (known === undefined || known.term > term) return;
    if (leads) this.regions.set(region, { ...known, leader: store, term });
    else if (known.leader === store) this.regions.set(region, { ...known, leader: 0, term });
  }

  private onResolved(region: RegionId, ts: Ts): void {
    const known = this.regions.get(region);
    if (known !== undefined && ts > known.resolved) this.regions.set(region, { ...known, resolved: ts });
  }

  /** Returns the Regions by start key. If two claim the same start key because a store lags, the newer version wins. */
  private rowsNow(lagMs: (ts: Ts) => number): Row[] {
    const newestByStartKey = new Map<string, { readonly id: RegionId; readonly known: Known }>();
    for (const [id, known] of this.regions) {
      const other = newestByStartKey.get(known.startKey);
      if (other === undefined || other.known.version < known.version)
        newestByStartKey.set(known.startKey, { id, known });
    }
    return [...newestByStartKey.values()]
      .sort((a, b) => (a.known.startKey < b.known.startKey ? -1 : 1))
      .map(({ id, known }) => ({
        region: id,
        startKey: known.startKey,
        leader: known.leader,
        writes: this.writes.get(id) ?? 0,
        lagMs: known.resolved === TS_ZERO ? -1 : lagMs(known.resolved),
      }));
  }

  private halve(): void {
    const mergedColumns: Column[] = [];
    for (let i = 0; i < this.columns.length; i += 2) mergedColumns.push(merged(this.columns.slice(i, i + 2)));
    this.columns = mergedColumns;
    this.columnUs *= 2;
  }
}

/**
 * Merges several time columns of the heat map into one, with the Regions and leaders of the last, the sum of the writes, and the largest
 * lag.
 */
function merged(columns: readonly Column[]): Column {
  const last = columns[columns.length - 1];
  if (last === undefined || columns.length === 1) return last ?? { rows: [] };
  const writes = new Map<RegionId, number>();
  const lags = new Map<RegionId, number>();
  for (const { rows } of columns) {
    for (const row of rows) {
      writes.set(row.region, (writes.get(row.region) ?? 0) + row.writes);
      lags.set(row.region, Math.max(lags.get(row.region) ?? -1, row.lagMs));
    }
  }
  return {
    rows: last.rows.map((row) => ({
      ...row,
      writes: writes.get(row.region) ?? 0,
      lagMs: lags.get(row.region) ?? row.lagMs,
    })),
  };
}

/** Returns the heat map's key boundaries: the Region start keys of all its columns, evenly thinned to at most `bandsMax`. */
function bandsOf(columns: readonly Column[], bandsMax: number): string[] {
  const startKeySet = new Set(['']);
  for (const { rows } of columns) for (const { startKey } of rows) startKeySet.add(startKey);
  const keys = [...startKeySet].sort(compareStrings);
  const keysPerBand = Math.ceil(keys.length / bandsMax);
  return keys.filter((_, index) => index % keysPerBand === 0);
}

function paint(
  columns: readonly Column[],
  from: SimTime,
  columnUs: SimTime,
  startKeys: readonly string[],
): HeatMapWindow {
  const bandCount = startKeys.length;
  const size = columns.length * bandCount;
  const regions = new Float64Array(size);
  const leaders = new Float64Array(size);
  const writes = new Float32Array(size);
  const lags = new Float32Array(size).fill(-1);
  columns.forEach(({ rows }, column) => {
    let place = 0;
    for (let band = 0; band < bandCount;) {
      const start = startKeys[band] ?? '';
      while (place + 1 < rows.length && (rows[place + 1]?.startKey ?? '') <= start) place++;
      const next = rows[place + 1]?.startKey;
      let end = band + 1;
      while (end < bandCount && (next === undefined || (startKeys[end] ?? '') < next)) end++;
      const row = rows[place];
      if (row !== undefined) {
        const perBand = (row.writes * US_PER_S) / columnUs / (end - band);
        for (let cell = column * bandCount + band; cell < column * bandCount + end; cell++) {
          regions[cell] = row.region;
          leaders[cell] = row.leader;
          writes[cell] = perBand;
          lags[cell] = row.lagMs;
        }
      }
      band = end;
    }
  });
  return {
    from,
    columnUs,
    columns: columns.length,
    bands: bandCount,
    startKeys,
    startWords: startKeys.map((key) => describeBoundary(key, 'start')),
    regions,
    leaders,
    writes,
    lags,
  };
}
