import type { ImportedRegionCounts } from '../../../model/imported-counts.ts';
import type { ZoneRow, Frame, StoreRow } from '../../../model/frame.ts';
import type { ScenarioDoc } from '../../../scenario/document/document.ts';
import { initialStoreCounts } from '../../../scenario/document/imported.ts';
import { zonesWithStores } from '../../base/lookup.ts';
import { upstreamStores } from '../../subjects/imported.ts';
import { storeSpecOf } from '../../../scenario/document/ids.ts';

export interface StoreBar {
  readonly row: StoreRow;
  /** The store's id in the real cluster; null for a new store that the real cluster does not have yet. */
  readonly realId: number | null;
  /** The store's membership in the cluster. `gone` means that PD has emptied and removed the store. */
  readonly is: 'stays' | 'leaving' | 'gone' | 'new';
  /** `began` and `replicas` count the store's real replicas at the start and now. `leaders` counts its leaders now. */
  readonly began: number;
  readonly replicas: number;
  readonly leaders: number;
}

export interface StoreBarsByZone {
  readonly zones: readonly { readonly zone: ZoneRow; readonly bars: readonly StoreBar[] }[];
  /** The number of replicas that a bar of full length represents. */
  readonly scale: number;
}

/** Returns a bar for each store of an imported cluster, grouped by zone. */
export function storeBarsAt(
  scenario: ScenarioDoc,
  frame: Frame,
  counts: ImportedRegionCounts,
): StoreBarsByZone {
  const start = initialStoreCounts(scenario);
  const bars = upstreamStores(frame).map((row): StoreBar => {
    const realId = storeSpecOf(scenario.cluster, row.id)?.realId ?? null;
    const { replicas = 0, leaders = 0 } = counts.stores.find(({ id }) => id === row.id) ?? {};
    const status = statusOf(row, realId);
    return {
      row,
      realId,
      is: status,
      began: start.find(({ id }) => id === row.id)?.replicas ?? 0,
      replicas,
      leaders,
    };
  });
  const zones = zonesWithStores(frame).map((zone) => ({
    zone,
    bars: bars.filter(({ row }) => row.az === zone.id),
  }));
  // The scale leaves room for the replicas that the remaining stores will take over, so that it seldom changes while bars grow.
  const sum = (storeBars: readonly StoreBar[]) => storeBars.reduce((all, { began }) => all + began, 0);
  const shares = zones.map(
    (each) =>
      sum(each.bars) / Math.max(1, each.bars.filter(({ is }) => is === 'stays' || is === 'new').length),
  );
  const maxReplicas = Math.max(...bars.flatMap(({ began, replicas }) => [began, replicas]));
  return {
    zones,
    scale: Math.max(1, maxReplicas, ...shares.map((share) => Math.min(share, counts.regions))),
  };
}

function statusOf({ service }: StoreRow, realId: number | null): StoreBar['is'] {
  if (service === 'Up') return realId === null ? 'new' : 'stays';
  return service === 'Offline' ? 'leaving' : 'gone';
}
