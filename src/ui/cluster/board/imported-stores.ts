import type { ImportedCounts } from '../../../model/imported-counts.ts';
import type { ZoneRow, Frame, StoreRow } from '../../../model/frame.ts';
import type { ScenarioDoc } from '../../../scenario/document/document.ts';
import { storesAtStart } from '../../../scenario/document/imported.ts';
import { storeZones } from '../../base/lookup.ts';
import { upstreamStores } from '../../subjects/imported.ts';

export interface StoreBar {
  readonly row: StoreRow;
  /** Null: the real cluster does not have it yet. */
  readonly realId: number | null;
  /** `gone`: PD has emptied and removed it. */
  readonly is: 'stays' | 'leaving' | 'gone' | 'new';
  /** Real replicas at the start and now, and how many of them lead. */
  readonly began: number;
  readonly replicas: number;
  readonly leaders: number;
}

export interface StoresPicture {
  readonly zones: readonly { readonly zone: ZoneRow; readonly bars: readonly StoreBar[] }[];
  /** The replicas of a bar of full length. */
  readonly scale: number;
}

/** A bar for each store of an imported cluster, zone by zone. */
export function storesAt(scenario: ScenarioDoc, frame: Frame, counts: ImportedCounts): StoresPicture {
  const start = storesAtStart(scenario);
  const bars = upstreamStores(frame).map((row): StoreBar => {
    const realId = scenario.cluster.stores[row.id - 1]?.realId ?? null;
    const { replicas = 0, leaders = 0 } = counts.stores.find(({ id }) => id === row.id) ?? {};
    const is = standingOf(row, realId);
    return { row, realId, is, began: start[row.id - 1]?.replicas ?? 0, replicas, leaders };
  });
  const zones = storeZones(frame).map((zone) => ({
    zone,
    bars: bars.filter(({ row }) => row.az === zone.id),
  }));
  // Room for what the others will take over, so that bars grow and the scale seldom changes.
  const sum = (of: readonly StoreBar[]) => of.reduce((all, { began }) => all + began, 0);
  const shares = zones.map(
    (each) =>
      sum(each.bars) / Math.max(1, each.bars.filter(({ is }) => is === 'stays' || is === 'new').length),
  );
  const most = Math.max(...bars.flatMap(({ began, replicas }) => [began, replicas]));
  return { zones, scale: Math.max(1, most, ...shares.map((share) => Math.min(share, counts.regions))) };
}

function standingOf({ service }: StoreRow, realId: number | null): StoreBar['is'] {
  if (service === 'Up') return realId === null ? 'new' : 'stays';
  return service === 'Offline' ? 'leaving' : 'gone';
}
