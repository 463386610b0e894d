import { US_PER_MS, US_PER_S } from '../time.ts';
import { rhythm } from './setting.ts';

/** They matter only in a document with a `reads` workload. */
export const READS = {
  /** How often a store advances the safe ts of the Regions that it leads: resolved-ts.advance-ts-interval 20 s. */
  advanceTsIntervalUs: rhythm(20 * US_PER_S, 500 * US_PER_MS),
};
