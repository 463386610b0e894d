import type { StoreId } from '../../model/ids.ts';
import type { Region } from '../../model/region.ts';
import { sameEpoch } from '../../model/region.ts';
import { RegionTable } from '../../model/region-table.ts';
import type { ActorContext } from '../../sim/actor.ts';
import type { PdWork } from './disk.ts';
import type { DownPeersReport, RegionHeartbeat, RegionRoute, ReportSplit } from './msg.ts';
import type { RegionRow } from './operators.ts';

const REGION_BYTES = 200;

/**
 * PD's table of Regions, built from their leaders' reports. Metadata is durable, but leaders are learned again after a restart. A report
 * with an older epoch or term is dropped.
 */
export class RegionService {
  readonly table: RegionTable<RegionRow>;

  constructor(table: RegionTable<RegionRow>) {
    this.table = table;
  }

  static fromDisk(regions: RegionTable<{ readonly region: Region }>): RegionService {
    const table = new RegionTable<RegionRow>();
    for (const { region } of regions.all())
      table.upsert({ region, leaderStore: 0, term: 0, bytes: 0, keys: 0, pending: [] });
    return new RegionService(table);
  }

  /** Records a Region heartbeat. Returns false if it is stale. */
  onHeartbeat(beat: RegionHeartbeat, ctx: ActorContext): boolean {
    const knownRow = this.table.byId(beat.region.id);
    const isStale = knownRow !== null && knownRow.term > beat.term;
    ctx.sometimes('pd.heartbeat-of-former-leader', isStale, beat.region.id);
    if (isStale) return false;
    return this.take(
      {
        region: beat.region,
        leaderStore: beat.leaderStore,
        term: beat.term,
        bytes: beat.approximateBytes,
        keys: beat.approximateKeys,
        pending: beat.pendingPeers,
        down: beat.downPeers,
      },
      ctx,
    );
  }

  /** Records a Region's down peers from a store heartbeat, unless the report is from a former leader. */
  onDownPeers({ region, term, peers }: DownPeersReport): void {
    const row = this.table.byId(region);
    if (row !== null && row.term <= term) this.table.upsert({ ...row, down: peers });
  }

  /**
   * Records all Regions of a split. Until heartbeats arrive, the reporting store counts as the leader of each: it leads the original
   * Region, and its peer campaigns first in the new ones.
   */
  onReportSplit(report: ReportSplit, ctx: ActorContext): void {
    for (const region of report.regions) {
      const knownRow = this.table.byId(region.id);
      if (knownRow !== null && sameEpoch(knownRow.region.epoch, region.epoch)) continue;
      const term = knownRow?.term ?? 0;
      this.take(
        {
          region,
          leaderStore: report.leaderStore,
          term,
          bytes: knownRow?.bytes ?? 0,
          keys: knownRow?.keys ?? 0,
          pending: knownRow?.pending ?? [],
        },
        ctx,
      );
    }
  }

  /** Removes the `lost` Regions after an unsafe recovery, then adds the Regions of `found` that are missing. */
  reset(lost: (region: Region) => boolean, found: readonly RegionRoute[], ctx: ActorContext): void {
    for (const { region } of this.table.all().filter((row) => lost(row.region))) {
      this.table.remove(region.id);
      const work: PdWork = { kind: 'pd.save-region-removal', region };
      ctx.write(work, REGION_BYTES);
    }
    for (const route of found)
      if (this.table.byId(route.region.id) === null)
        this.take({ ...route, term: 0, bytes: 0, keys: 0, pending: [] }, ctx);
  }

  routes(startKey: string, endKey: string, limit: number): RegionRoute[] {
    return this.table.scan(startKey, endKey, limit).map(routeOf);
  }

  allRoutes(): RegionRoute[] {
    return this.table.all().map(routeOf);
  }

  clone(): RegionService {
    return new RegionService(this.table.clone());
  }

  private take(row: RegionRow, ctx: ActorContext): boolean {
    const knownRow = this.table.byId(row.region.id);
    if (this.table.upsert(row) === null) return false;
    if (knownRow === null || !sameEpoch(knownRow.region.epoch, row.region.epoch)) {
      const work: PdWork = { kind: 'pd.save-region', region: row.region };
      ctx.write(work, REGION_BYTES);
    }
    return true;
  }
}

function routeOf(row: RegionRow): RegionRoute {
  return { region: row.region, leaderStore: row.leaderStore };
}

/** Returns the distinct stores in the routes, in order of appearance. */
export function storesOf(routes: readonly RegionRoute[]): StoreId[] {
  const storeIds = new Set<StoreId>();
  for (const route of routes) for (const peer of route.region.peers) storeIds.add(peer.storeId);
  return [...storeIds];
}
