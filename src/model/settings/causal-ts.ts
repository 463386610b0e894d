import { US_PER_MS, US_PER_S } from '../time.ts';
import { count, oneOf, rhythm } from './setting.ts';

/** Who stamps raw writes, and how far ahead. */
export const CAUSAL_TS = {
  /**
   * What orders raw writes: `batch-tso`, the design that shipped (docs/protocols/timestamps.md#cached-timestamps), or `hlc`, the one
   * proposed first (docs/protocols/timestamps.md#hybrid-clocks). What shipped; an HLC was to be refreshed every 500 ms (rfcs#86); gated
   * since tikv#13520.
   */
  generation: oneOf(['hlc', 'batch-tso'], 'batch-tso'),
  /** `hlc`: how often a store takes over the physical part of a TSO. */
  hlcRefreshUs: rhythm(500 * US_PER_MS),
  /**
   * `batch-tso`: what makes a store flush for a Region it comes to lead, and whether writes wait. `leader-gated`: flush once
   * elected, writes refused until it is done (final design). `leader`: flush once elected, but writes do not wait (tikv#12573).
   * `candidate`: flush when campaigning, nothing after the election (migration#196).
   */
  flushOn: oneOf(['leader-gated', 'leader', 'candidate'], 'leader-gated'),
  /** causal-ts.renew-interval 100 ms, alloc-ahead-buffer 3 s, renew-batch-min-size 100, max 8192. */
  renewUs: rhythm(100 * US_PER_MS),
  /** With faster clocks: Renewed at the real rhythm: ten times as many TSO requests would bury everything else on the map. */
  allocAheadUs: rhythm(3 * US_PER_S, 300 * US_PER_MS),
  batchMin: count(100),
  batchMax: count(8_192),
};
