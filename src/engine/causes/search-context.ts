import type { ClusterName } from '../../model/ids.ts';
import { RegionTable } from '../../model/region-table.ts';
import type { Region } from '../../model/region.ts';
import type { Ts } from '../../model/ts.ts';
import type { World } from '../../sim/world.ts';
import type { Run } from '../run/run.ts';
import { tsLagUs, pdTimeUs } from '../run/monitors.ts';
import { regionsOf } from '../servers/regions.ts';

/** A run at one moment, with a cache for the search for causes. Many waits lead to the same Region or link, so each is looked up once. */
export class CauseSearchContext {
  readonly world: World;
  /** True if a process is stopped or a fault is active. If false, the search for causes can skip whatever is on time. */
  readonly isDisturbed: boolean;
  /** False once the cluster has long been unaffected by its faults. The search for causes then skips whatever is on time. */
  expectsWaits: boolean;
  private readonly tables = new Map<ClusterName, RegionTable<{ readonly region: Region }>>();
  private readonly cache = new Map<string, unknown>();

  constructor(readonly run: Run) {
    this.world = run.world;
    this.isDisturbed =
      run.schedule.faults.length > 0 || [...run.world.allProcesses()].some(({ health }) => health !== 'up');
    this.expectsWaits = this.isDisturbed;
  }

  /** Returns a cluster's Regions according to the replicas with the newest epochs, whatever PD has heard. */
  regions(cluster: ClusterName): RegionTable<{ readonly region: Region }> {
    let table = this.tables.get(cluster);
    if (table !== undefined) return table;
    table = new RegionTable();
    this.tables.set(cluster, table);
    const allRegions = [...regionsOf(this.world, undefined, cluster).values()];
    for (const region of allRegions.sort((a, b) => (a.startKey < b.startKey ? -1 : 1)))
      table.upsert({ region });
    return table;
  }

  once<T>(key: string, find: () => T): T {
    if (!this.cache.has(key)) this.cache.set(key, find());
    return this.cache.get(key) as T;
  }

  /** Returns how far a timestamp is behind PD's clock, in µs; returns `otherwise` if that is unknown. */
  ageUs(ts: Ts, otherwise = 0): number {
    const lagUs = tsLagUs(
      this.once('pd time', () => pdTimeUs(this.world)),
      ts,
    );
    return lagUs < 0 ? otherwise : lagUs;
  }
}
