import type { CoverageHit, CoveragePointId } from '../../model/coverage-points.ts';
import type { Engine } from '../api.ts';

/** Returns a map of where the run first reaches each coverage point, which fills as the run plays. `onEach` is also called for later hits. */
export function trackFirstCoverageHits(
  engine: Engine,
  onEach?: (reached: CoverageHit) => void,
): ReadonlyMap<CoveragePointId, CoverageHit> {
  const marks = new Map<CoveragePointId, CoverageHit>();
  engine.onSometimes = (mark, process, region, at) => {
    const reached = { mark, process, region, at };
    if (!marks.has(mark)) marks.set(mark, reached);
    onEach?.(reached);
  };
  return marks;
}
