import { innermostChainLink } from '../../model/cause.ts';
import type { Cause } from '../../model/cause.ts';
import type { ChangefeedId, ProcessId, RegionId } from '../../model/ids.ts';
import type { SimTime } from '../../model/time.ts';
import { regionsHoldingBack } from '../causes/changefeed.ts';
import type { CauseSearchContext } from '../causes/search-context.ts';
import { SAMPLE_INTERVAL_US } from '../run/rates.ts';
import { HEALTHY_LAG_CAUSES } from '../waterfall/lag.ts';

/**
 * What one cause blocked, while every sample expected the wait to end in the same way. A dead store, for example, first needs an election,
 * and then a restart once another store has died too.
 */
export class RecordedWait {
  /** The last sample that found the wait. */
  to: SimTime;
  /** The blocked Regions, each with the sample that first found it blocked. Empty for writes if all keys were blocked. */
  readonly regions = new Map<RegionId, SimTime>();
  /** The captures that were subscribed to the blocked Regions, likewise. */
  readonly captures = new Map<ProcessId, SimTime>();

  constructor(
    /** The cause as it was first found. */
    readonly cause: Cause,
    /** The first sample that found the wait. */
    readonly from: SimTime,
    /** True if the writes failed at once instead of waiting. */
    readonly isRefusal: boolean,
  ) {
    this.to = from;
  }

  /** Records that these Regions are blocked at the latest sample. */
  noteRegions(regions: readonly RegionId[]): void {
    for (const region of regions) if (!this.regions.has(region)) this.regions.set(region, this.to);
  }

  /** Records the Regions whose resolved ts a changefeed's cause holds back at the latest sample. */
  noteRegionsHeldBack(changefeed: ChangefeedId, cause: Cause, ctx: CauseSearchContext): void {
    const furthestBehind = innermostChainLink(cause, 'via.resolved-ts')?.[1];
    if (furthestBehind === undefined || HEALTHY_LAG_CAUSES.has(cause.says[0])) return;
    // The search visits every subscription. It is repeated only when the cause names a new Region, and whenever the wait's age has doubled.
    const samples = Math.round((this.to - this.from) / SAMPLE_INTERVAL_US);
    if (this.regions.has(furthestBehind) && (samples & (samples - 1)) !== 0) return;
    const found = regionsHoldingBack(changefeed, cause, ctx);
    this.noteRegions([furthestBehind, ...found.map(({ region }) => region)]);
    for (const { capture } of found) if (!this.captures.has(capture)) this.captures.set(capture, this.to);
  }

  /** Discards what the samples after `at` have found. */
  truncate(at: SimTime): void {
    this.to = Math.min(this.to, at);
    for (const [region, foundAt] of this.regions) if (foundAt > at) this.regions.delete(region);
    for (const [capture, foundAt] of this.captures) if (foundAt > at) this.captures.delete(capture);
  }
}
