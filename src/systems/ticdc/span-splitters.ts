/** A Region's start and write load, as PD knows them. */
export interface WrittenRegion {
  /** The Region's start key as a user key, or '' for the first Region. */
  readonly startKey: string;
  /** The number of keys recently written to the Region. */
  readonly writtenKeys: number;
}

/** The number of spans per capture. Having more spans than captures lets them be distributed evenly (tiflow: keyspan/reconciler.go). */
const SPANS_PER_CAPTURE = 3;

/**
 * Returns split keys that give each span about the same number of Regions, or none for a single Region
 * (tiflow: keyspan/splitter_region_count.go).
 */
export function boundsByRegions(regions: readonly WrittenRegion[], captures: number): readonly string[] {
  const spans = Math.min(regions.length, captures * SPANS_PER_CAPTURE);
  const bounds: string[] = [];
  for (let i = 1; i < spans; i++) {
    const region = regions[Math.floor((i * regions.length) / spans)];
    if (region !== undefined) bounds.push(region.startKey);
  }
  return bounds;
}

/**
 * Returns split keys that give each span about the same write load. One is added to each Region's count of written keys, so that idle
 * Regions are also divided evenly (tiflow: keyspan/splitter_write.go).
 */
export function boundsByWrites(regions: readonly WrittenRegion[], captures: number): readonly string[] {
  const weightOf = ({ writtenKeys }: WrittenRegion): number => writtenKeys + 1;
  let spansLeft = Math.min(regions.length, captures * SPANS_PER_CAPTURE);
  const limit = regions.reduce((sum, region) => sum + weightOf(region), 0) / spansLeft;
  const bounds: string[] = [];
  let weight = 0;
  regions.forEach((region, i) => {
    const isFull = weight + weightOf(region) > limit || spansLeft >= regions.length - i;
    if (i > 0 && spansLeft > 1 && isFull) {
      bounds.push(region.startKey);
      spansLeft--;
      weight = 0;
    }
    weight += weightOf(region);
  });
  return bounds;
}
