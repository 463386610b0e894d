import { US_PER_MS, US_PER_S } from '../time.ts';
import { intervalSetting } from './setting.ts';

/** Follower reads and stale reads. These settings matter only in a document with a `reads` workload. */
export const READ_SETTINGS = {
  /** How often a store advances the safe ts of the Regions whose leader it has. TiKV: `resolved-ts.advance-ts-interval`. */
  advanceTsIntervalUs: intervalSetting(20 * US_PER_S, 500 * US_PER_MS),
  /**
   * How often a reader asks PD for a timestamp, the lowest safe ts and the GC safe point. client-go asks for the first two at this
   * interval. Stores report their safe ts twice as often (TiKV: `raftstore.pd-report-min-resolved-ts-interval`).
   */
  pollUs: intervalSetting(2 * US_PER_S, 200 * US_PER_MS),
  /** How much later than readers the stores hear of a new safe point. client-go: `GcSafePointCacheInterval`. */
  gcNoticeUs: intervalSetting(100 * US_PER_S, 10 * US_PER_S),
};
