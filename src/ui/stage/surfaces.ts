import type { Frame, RegionRow } from '../../model/frame.ts';
import { rangesOverlap } from '../../model/region.ts';
import type { SimTime } from '../../model/time.ts';
import { maxTs, minTs, TS_MAX, TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import { rangeOfSpan, regionsById } from '../base/lookup.ts';
import type { Column } from './key-axis.ts';

/**
 * The resolved ts of each column. A frame has none for a Region without a leader or a subscriber, but what was published stays true, so
 * the last value is remembered. After a seek, what the captures have received stands in for it.
 */
export class Surfaces {
  private readonly last = new Map<number, Ts>();
  private lastAt = -Infinity;

  /** A bin has the lowest value of its Regions, so that one stuck Region shows. TS_ZERO where nothing is captured. */
  update(frame: Frame, columns: readonly Column[], changefeed: string | null, now: SimTime): Ts[] {
    if (now < this.lastAt) this.last.clear();
    this.lastAt = now;
    const regions = regionsById(frame.regions);
    const found = frame.changefeeds.find(({ id }) => id === changefeed);
    const spans = frame.captures
      .flatMap((capture) => (capture.health === 'down' ? [] : capture.spans))
      .filter((span) => span.changefeed === changefeed)
      .map((span) => ({ ...rangeOfSpan(span), resolvedTs: span.resolvedTs }));
    const received = (region: RegionRow): Ts =>
      spans.reduce(
        (ts, span) => (rangesOverlap(span, region) ? maxTs(ts, span.resolvedTs) : ts),
        found?.resolvedTs ?? TS_ZERO,
      );
    return columns.map((column) => {
      let lowest = TS_MAX;
      for (const id of column.regions) {
        const region = regions.get(id);
        if (region === undefined || (region.resolvedTs === TS_ZERO && region.checkpointTs === TS_ZERO))
          continue;
        const ts = maxTs(
          region.resolvedTs === TS_ZERO ? received(region) : region.resolvedTs,
          this.last.get(id) ?? TS_ZERO,
        );
        this.last.set(id, ts);
        lowest = minTs(lowest, ts);
      }
      return lowest === TS_MAX ? TS_ZERO : lowest;
    });
  }
}
