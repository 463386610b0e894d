import type { Frame, PeerRow, RegionRow } from '../../model/frame.ts';
import type { RegionId, StoreId } from '../../model/ids.ts';
import type { Delivery } from '../../model/outcome.ts';
import { US_PER_MS } from '../../model/time.ts';
import { hasRecoveryUnderWayOrDone, type RecoveryReport } from '../../model/report.ts';
import type { ScenarioDoc } from '../../scenario/document/document.ts';

/** Caches what `make` derives from a table, by the table's identity: a table that has not changed between two frames is the same array. */
function memo<T extends object, R>(make: (table: T) => R): (table: T) => R {
  const cache = new WeakMap<T, R>();
  return (table) => {
    let cachedResult = cache.get(table);
    if (cachedResult === undefined) cache.set(table, (cachedResult = make(table)));
    return cachedResult;
  };
}

export const regionsById: (rows: Frame['regions']) => ReadonlyMap<RegionId, RegionRow> = memo(
  (rows) => new Map(rows.map((row) => [row.id, row])),
);

export const upstreamRegions: (rows: Frame['regions']) => readonly RegionRow[] = memo((rows) =>
  rows.filter(({ cluster }) => cluster === 'upstream'),
);

/** Zones that hold a store of the upstream cluster, in the order of the document. */
export function zonesWithStores({ azs: zones, stores }: Frame): Frame['azs'] {
  return zones.filter(({ id }) =>
    stores.some(({ az: zone, cluster }) => zone === id && cluster === 'upstream'),
  );
}

export const hibernatingRegions: (rows: Frame['peers']) => ReadonlySet<RegionId> = memo(
  (rows) => new Set(rows.flatMap(({ region, note }) => (note === 'hibernated' ? [region] : []))),
);

export const storesById: (rows: Frame['stores']) => ReadonlyMap<StoreId, Frame['stores'][number]> = memo(
  (rows) => new Map(rows.map((row) => [row.id, row])),
);

export const peersByStore: (rows: Frame['peers']) => ReadonlyMap<StoreId, readonly PeerRow[]> = memo((rows) =>
  Map.groupBy(rows, ({ store }) => store),
);

export function changefeedDeliveryOf(
  { outcome }: Frame,
  changefeed: string | null | undefined,
): Delivery | undefined {
  return outcome.delivery.find(({ id, kind }) => kind === 'changefeed' && id === changefeed);
}

/** Returns a changefeed's lag in µs, the same value everywhere on the page; null if the changefeed has ended or does not exist. */
export function changefeedLagUs(frame: Frame, changefeed: string | null | undefined): number | null {
  const lagMs = changefeedDeliveryOf(frame, changefeed)?.lagMs ?? null;
  return lagMs === null ? null : Math.round(lagMs * US_PER_MS);
}

/** Returns the Regions that are out of service now for lack of a leader or a majority, whether or not anybody writes to them. */
export function unavailableRegions({ outcome }: Frame): { id: RegionId; hasMajority: boolean }[] {
  return outcome.service.gaps.flatMap(({ untilMs, cause, regions }) =>
    untilMs === null && (cause === 'no-majority' || cause === 'no-leader')
      ? regions.map((id) => ({ id, hasMajority: cause === 'no-leader' }))
      : [],
  );
}

/** Returns how many replicas of a Region vote; null if the Region is gone. */
export function voterCountOf({ regions }: Frame, id: RegionId): number | null {
  const region = regionsById(regions).get(id);
  return region === undefined ? null : region.stores.length - (region.learners ?? 0);
}

/** True if a changefeed or view has no checkpoint yet, and nothing is blocking its first one. */
export function awaitsFirstCheckpoint(delivery: Delivery | undefined): boolean {
  return delivery?.starting === true && delivery.cause === null;
}

/**
 * Returns the word for data that the downstream cluster lacks after a disaster: 'missing' until a recovery has begun, then 'lost'. The
 * recovery method may lose more, or less, than was missing.
 */
export function missingOrLostLabel(recovery: RecoveryReport): 'missing' | 'lost' {
  return hasRecoveryUnderWayOrDone(recovery) ? 'lost' : 'missing';
}

/** True if a disaster has lost or torn no transaction. The RPO can still be above 0, if nothing was committed in the time that was lost. */
export function lacksNoTransaction({ recovery, transactions, outcome }: Frame): boolean {
  return (
    recovery !== null &&
    transactions !== null &&
    recovery.lostTxns + recovery.tornTxns + outcome.service.lost === 0
  );
}

/** The chosen changefeed if it still exists, else the first. */
export function chosenOrFirstChangefeed({ changefeeds }: Frame, chosen: string | null) {
  return changefeeds.find(({ id }) => id === chosen) ?? changefeeds[0];
}

/** Returns the id of the changefeed to show. Until the first changefeed is created, the id comes from the scenario. */
export function shownChangefeedId(frame: Frame, scenario: ScenarioDoc, chosen: string | null): string | null {
  return (chosenOrFirstChangefeed(frame, chosen) ?? scenario.cluster.changefeeds[0])?.id ?? null;
}

/** The Regions whose leader has prepared a merge, and so refuses writes. */
export function regionsFrozenByMerge({ peers }: Pick<Frame, 'peers'>): readonly RegionId[] {
  return peers.flatMap(({ region, role, note }) => (role === 'leader' && note === 'merging' ? region : []));
}
