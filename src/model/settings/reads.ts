import { US_PER_MS, US_PER_S } from '../time.ts';
import { rhythm } from './setting.ts';

/** They matter only in a document with a `reads` workload. */
export const READS = {
  /** How often a store advances the safe ts of the Regions that it leads: resolved-ts.advance-ts-interval 20 s. */
  advanceTsIntervalUs: rhythm(20 * US_PER_S, 500 * US_PER_MS),
  /**
   * How often a reader asks PD for a timestamp, the lowest safe ts and the safe point of garbage collection (client-go: 2 s for the first
   * two). Stores report their safe ts twice as often (raftstore.pd-report-min-resolved-ts-interval 1 s).
   */
  pollUs: rhythm(2 * US_PER_S, 200 * US_PER_MS),
  /** Stores hear of a new safe point this long after readers can (client-go: GcSafePointCacheInterval, 100 s). */
  gcNoticeUs: rhythm(100 * US_PER_S, 10 * US_PER_S),
};
