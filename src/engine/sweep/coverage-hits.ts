import type { CoverageHit, CoveragePointId } from '../../model/coverage-points.ts';
import type { Engine } from '../api.ts';

/** Returns a map of where the run first reaches each coverage point, which fills as the run plays. `onEach` is also called for later hits. */
export function trackFirstCoverageHits(
  engine: Engine,
  onEach?: (reached: CoverageHit) => void,
): ReadonlyMap<CoveragePointId, CoverageHit> {
  const firstHits = new Map<CoveragePointId, CoverageHit>();
  engine.observe({
    onSometimes: (mark, process, region, at) => {
      const coverageHit = { mark, process, region, at };
      if (!firstHits.has(mark)) firstHits.set(mark, coverageHit);
      onEach?.(coverageHit);
    },
  });
  return firstHits;
}
