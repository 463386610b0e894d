import type { Rng } from '../../base/rng.ts';

/** Returns `fields` with a probability of one in `oneIn`, and otherwise false. The result is meant to be spread into an object. */
export function randomlyIncludedFields<const T extends object>(
  oneIn: number,
  rng: Rng,
  fields: T,
): T | false {
  return rng.chance(1, oneIn) && fields;
}
