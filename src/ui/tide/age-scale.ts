import { scaleLinear } from 'd3-scale';
import type { Rect } from '../base/geometry.ts';

/** Maps an age to a y in the resolved-ts view (tide): now is at the top of `box`, and `depthUs` or more at its bottom. */
export function ageScale(box: Rect, depthUs: number): (ageUs: number) => number {
  return scaleLinear([0, depthUs], [box.y, box.y + box.h]).clamp(true);
}
