import type { Frame } from '../../model/frame.ts';
import type { ZoneId } from '../../model/ids.ts';
import { readerOverlapsRange } from '../../model/read-rows.ts';
import type { ReadClientRow, SafeTsRow } from '../../model/read-rows.ts';
import { maxTs, minTs, TS_MAX, TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import { regionsById, storesById } from '../base/lookup.ts';
import type { BlockingLock } from '../causes/cells.ts';
import { lineToRootCause } from '../causes/root-cause-line.ts';
import type { RootCauseLine } from '../causes/root-cause-line.ts';
import type { KeyAxisColumn } from '../stage/key-axis.ts';
import type { StageLayout } from '../stage/layout.ts';

/** The resolved ts and safe ts of one column. A column that bins several Regions has their lowest values, so that one stuck Region shows. */
export interface SafeTsColumn {
  readonly column: KeyAxisColumn;
  /** The newest safe ts of any replica, which is the leader's resolved ts. */
  readonly resolvedTs: Ts;
  /** The zone's replica with the oldest safe ts; undefined if some Region has no replica in the zone. */
  readonly replica: SafeTsRow | undefined;
}

export function safeTsColumns(frame: Frame, columns: readonly KeyAxisColumn[], zone: ZoneId): SafeTsColumn[] {
  const stores = storesById(frame.stores);
  const newestTsByRegion = new Map<number, Ts>();
  const inZone = new Map<number, SafeTsRow>();
  for (const row of frame.reads?.replicas ?? []) {
    newestTsByRegion.set(row.region, maxTs(row.ts, newestTsByRegion.get(row.region) ?? TS_ZERO));
    if (stores.get(row.store)?.az === zone && row.ts < (inZone.get(row.region)?.ts ?? TS_MAX))
      inZone.set(row.region, row);
  }
  return columns.map((column) => {
    const columnRows = column.regions
      .flatMap((region) => inZone.get(region) ?? [])
      .sort((a, b) => a.ts - b.ts);
    return {
      column,
      resolvedTs: column.regions.reduce<Ts>(
        (ts, region) => minTs(ts, newestTsByRegion.get(region) ?? TS_ZERO),
        TS_MAX,
      ),
      replica: columnRows.length < column.regions.length ? undefined : columnRows[0],
    };
  });
}

/** Returns the replica with the oldest safe ts in a read client's zone, among the Regions that the client reads. */
export function oldestSafeTsInZone(frame: Frame, reader: ReadClientRow): SafeTsRow | undefined {
  const [stores, regions] = [storesById(frame.stores), regionsById(frame.regions)];
  const isOwn = ({ store, region }: SafeTsRow) => {
    const range = regions.get(region);
    return stores.get(store)?.az === reader.az && range !== undefined && readerOverlapsRange(reader, range);
  };
  return frame.reads?.replicas.filter(isOwn).sort((a, b) => a.ts - b.ts)[0];
}

/** Returns the line from a stuck safe ts to its cause; null if the safe ts is not stuck. */
export function lineToCauseOfStuckSafeTs(frame: Frame, { cause }: SafeTsRow): RootCauseLine | null {
  return cause && lineToRootCause(frame, cause);
}

/**
 * Returns the locks that hold a safe ts back; undefined unless the resolved-ts view (tide) shows reads. A changefeed's view marks its own
 * locks.
 */
export function locksHoldingSafeTs(frame: Frame, { showsReads }: StageLayout): BlockingLock[] | undefined {
  if (!showsReads) return undefined;
  return (frame.reads?.replicas ?? []).flatMap((row) => lineToCauseOfStuckSafeTs(frame, row)?.lock ?? []);
}
