import { US_PER_MS, US_PER_S } from '../time.ts';
import { bytes, count, long, MIB, oneOf, rhythm, time, whole } from './setting.ts';

export const TICDC = {
  /**
   * Before a changefeed starts over; doubles up to sixty times as much. Backoff 10 s (tiflow: cdc/owner/feed_state_manager.go). The sink
   * of a queue or a bucket is rebuilt after half to three times as much.
   */
  changefeedBackoffUs: rhythm(10 * US_PER_S, 1 * US_PER_S),
  /** A changefeed that has had errors and no progress for this long fails. changefeed-error-stuck-duration 30 min. */
  changefeedErrorStuckUs: long(1_800 * US_PER_S, 180 * US_PER_S),
  /** A capture that lost its session comes back at most this often, after the first two times. 20 s (migration: cdc/cdc/capture/capture.go). */
  sessionResetUs: rhythm(20 * US_PER_S, 2 * US_PER_S),
  /**
   * capture-session-ttl 10 s. With faster clocks: Three times faster only: a lease of 1 s would expire in an ordinary
   * hiccup.
   */
  sessionTtlUs: rhythm(10 * US_PER_S, 3 * US_PER_S),
  /**
   * The owner leaves the spans of a capture alone for this long after its lease has ended. TiKV-CDC does not wait; TiCDC waits half a
   * session TTL, at least 5 s (tiflow: pkg/orchestrator/reactor_state.go).
   */
  captureRemoveTtlUs: time(0),
  /** TiKV-CDC: owner-flush-interval 200 ms, processor-flush-interval 100 ms. */
  ownerTickUs: rhythm(200 * US_PER_MS),
  processorTickUs: rhythm(100 * US_PER_MS),
  /** TiCDC's scheduler heartbeat 100 ms. */
  heartbeatUs: rhythm(100 * US_PER_MS),
  /**
   * A resolved ts is lowered by this much before use (R-SAFE-INTERVAL). TiKV-CDC lowers every resolved ts by 3 s: as much as
   * the causal cache is ahead. Tables pay it only where a document sets another value.
   */
  safeIntervalUs: time(3 * US_PER_S, 300 * US_PER_MS),
  /** sorter.resolved-ts interpolation 200 ms; sink tick 500 ms. */
  sorterFlushUs: rhythm(200 * US_PER_MS, 50 * US_PER_MS),
  sinkTickUs: rhythm(500 * US_PER_MS, 100 * US_PER_MS),
  /** TiKV sink: concurrency 4, at most 4096 entries or 40 MB a batch. */
  sinkWorkers: whole(1, 256, 4),
  sinkBatchEntries: count(4_096),
  sinkBatchBytes: bytes(40 * MIB),
  /**
   * What the sinks of a changefeed may keep on a capture, and its sorters while the sinks take nothing more; changefeeds with a sink
   * URI only. memory-quota 1 GiB (tiflow: pkg/config/server_config.go).
   */
  memoryQuotaBytes: bytes(1_024 * MIB),
  /** Region failure limiter 100 ms. */
  retryUs: rhythm(100 * US_PER_MS),
  /** check-balance-interval 60 s. */
  balanceIntervalUs: rhythm(60 * US_PER_S, 6 * US_PER_S),
  /**
   * A Region whose resolved ts has not risen for this long has its locks looked at (R-RESOLVE-STUCK-LOCKS) … TiCDC's puller
   * before 8.1: lag 20 s, looked at every 2 s, a Region at most every 10 s.
   */
  resolveLockLagUs: rhythm(20 * US_PER_S, 2 * US_PER_S),
  /** … by a watchdog that wakes this often, and a Region at most once per interval. */
  resolveLockTickUs: rhythm(2 * US_PER_S, 200 * US_PER_MS),
  resolveLockIntervalUs: rhythm(10 * US_PER_S, 1 * US_PER_S),
  /**
   * How long PD keeps what a changefeed needs, should nobody ask again (R-GC-SAFEPOINT) … gc-ttl 24 h; PD is told at most
   * every minute.
   */
  gcTtlUs: long(86_400 * US_PER_S),
  /** … and how often the owner asks. */
  gcUpdateUs: rhythm(60 * US_PER_S),
  /**
   * With R-FENCE: whether a lost capture’s writes are kept out by waiting for its lease, or by a token (tiflow#9440). Only
   * with R-FENCE (docs/protocols/capture-cluster.md#writers-without-a-lease).
   */
  fence: oneOf(['leaseWait', 'token'], 'token'),
};
