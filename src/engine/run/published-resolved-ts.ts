import type { RegionId } from '../../model/ids.ts';
import type { TraceEvent } from '../../model/trace.ts';
import { maxTs, minTs, TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';

/** The highest resolved ts published for each Region's keys. A store forgets it when the subscription ends, but it remains valid. */
export class PublishedResolvedTs {
  private readonly highest: Map<RegionId, Ts>;
  /**
   * The parent of each pending split (`parents`), and the sources of finished merges (`merged`). Every replica reports a split or merge,
   * and only the first report counts.
   */
  private readonly parents: Map<RegionId, RegionId>;
  private readonly merged: Set<RegionId>;

  constructor(from: PublishedResolvedTs | null = null) {
    this.highest = new Map(from?.highest);
    this.parents = new Map(from?.parents);
    this.merged = new Set(from?.merged);
  }

  of(region: RegionId): Ts {
    return this.highest.get(region) ?? TS_ZERO;
  }

  observe(event: TraceEvent): void {
    switch (event.kind) {
      case 'cdc.resolved':
        for (const region of event.regions) this.highest.set(region, maxTs(this.of(region), event.ts));
        return;
      case 'region.split-proposed':
        this.parents.set(event.newRegion, event.region);
        return;
      case 'region.updated': {
        const parent = this.parents.get(event.region);
        if (parent !== undefined) this.highest.set(event.region, this.of(parent));
        this.parents.delete(event.region);
        return;
      }
      case 'region.merge-committed':
        if (this.merged.has(event.source)) return;
        this.merged.add(event.source);
        this.highest.set(event.region, minTs(this.of(event.region), this.of(event.source)));
        return;
      default:
    }
  }
}
