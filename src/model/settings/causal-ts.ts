import { US_PER_MS, US_PER_S } from '../time.ts';
import { countSetting, booleanSetting, durationSetting, enumSetting, intervalSetting } from './setting.ts';

/** How a store gets the timestamps of raw writes. */
export const CAUSAL_TS_SETTINGS = {
  /**
   * Where the timestamps come from. `batch-tso`: a cache of timestamps from PD, the design that shipped
   * (docs/protocols/timestamps.md#cached-timestamps). `hlc`: a hybrid logical clock, the design that was proposed first
   * (rfcs#86, docs/protocols/timestamps.md#hybrid-clocks).
   */
  generation: enumSetting(['hlc', 'batch-tso'], 'batch-tso'),
  /** With `batch-tso`: whether a store caches timestamps. Without a cache each raw write asks PD, which is what the design avoids. */
  cache: booleanSetting(true),
  /** With `hlc`: how often a store adopts the physical part of a timestamp from PD. As proposed in rfcs#86. */
  hlcRefreshUs: intervalSetting(500 * US_PER_MS),
  /**
   * With `hlc`: how much later each store refreshes its clock than the store with the previous ID. Real stores start at different times, so
   * their clocks differ by up to one refresh interval. With 0, all stores refresh together.
   */
  hlcStaggerUs: durationSetting(0),
  /**
   * With `batch-tso`: when a store flushes its cache for a Region whose leader it becomes, and whether writes wait. `leader-gated`: once
   * elected, and writes are rejected until the flush is done (the final design, since tikv#13520). `leader`: once elected, but writes do
   * not wait (tikv#12573). `candidate`: when it campaigns, and not after the election (migration#196).
   */
  flushOn: enumSetting(['leader-gated', 'leader', 'candidate'], 'leader-gated'),
  /**
   * How often a store asks PD for a new batch of timestamps. TiKV: `causal-ts.renew-interval`. Shortened timeouts leave it unchanged: ten
   * times as many requests would bury everything else in the page.
   */
  renewUs: intervalSetting(100 * US_PER_MS),
  /** For how long the cached timestamps should last at the current rate of writes. TiKV: `causal-ts.alloc-ahead-buffer`. */
  allocAheadUs: intervalSetting(3 * US_PER_S, 300 * US_PER_MS),
  /** The minimum number of timestamps that a store requests in one batch. TiKV: `causal-ts.renew-batch-min-size`. */
  batchMin: countSetting(100),
  /** The maximum number of timestamps that a store requests in one batch. TiKV: `causal-ts.renew-batch-max-size`. */
  batchMax: countSetting(8_192),
};
