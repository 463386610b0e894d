import type { Frame } from '../../model/frame.ts';
import type { RegionId } from '../../model/ids.ts';
import { minTs, TS_MAX, TS_ZERO } from '../../model/ts.ts';
import type { Ts } from '../../model/ts.ts';
import { regionsById } from '../base/lookup.ts';

/**
 * Returns the resolved ts of a column of the cluster diagram; TS_ZERO if none of its Regions has one. A column of several Regions has the
 * lowest of those that exist, so that one stuck Region shows.
 */
export function columnResolvedTs(frame: Frame, ids: readonly RegionId[]): Ts {
  const regions = regionsById(frame.regions);
  let lowestTs = TS_MAX;
  for (const id of ids) {
    const region = regions.get(id);
    const ts = region?.publishedTs ?? region?.resolvedTs ?? TS_ZERO;
    if (ts !== TS_ZERO) lowestTs = minTs(lowestTs, ts);
  }
  return lowestTs === TS_MAX ? TS_ZERO : lowestTs;
}
