import { US_PER_MS, US_PER_S } from '../time.ts';
import {
  bytesSetting,
  countSetting,
  longDurationSetting,
  MIB,
  enumSetting,
  intervalSetting,
  durationSetting,
  integerSetting,
} from './setting.ts';

/** The captures of TiCDC and TiKV-CDC: their sessions, their owner, and the path of a change to its sink. */
export const TICDC_SETTINGS = {
  /**
   * The base of the waits between a changefeed's restarts after errors. The first restart is immediate, the next after twice this time, and
   * the wait doubles up to sixty times. The sink of a queue or a bucket is rebuilt after half to three times this time. TiCDC: the backoff
   * in tiflow: cdc/owner/feed_state_manager.go.
   */
  changefeedBackoffUs: intervalSetting(10 * US_PER_S, 1 * US_PER_S),
  /** A changefeed fails when it has had errors and no progress for this long. TiCDC: `changefeed-error-stuck-duration`. */
  changefeedErrorStuckUs: longDurationSetting(1_800 * US_PER_S, 180 * US_PER_S),
  /**
   * The minimum time between restarts of a capture that keeps losing its session, after the first two. TiKV-CDC: a constant in migration:
   * cdc/cdc/capture/capture.go.
   */
  sessionResetUs: intervalSetting(20 * US_PER_S, 2 * US_PER_S),
  /**
   * How long a capture's lease in etcd lasts without renewal. TiCDC: `capture-session-ttl`. The shortened value is only about three times
   * shorter: a lease of 1 s would expire in an ordinary hiccup. TiCDC replaces a value under 5 s with 10 s.
   */
  sessionTtlUs: intervalSetting(10 * US_PER_S, 3 * US_PER_S),
  /**
   * How long the owner waits to reassign a capture's spans after its lease has expired. 0 means the real system's behavior. With raw keys
   * that is TiKV-CDC, which does not wait. With tables it is TiCDC, which waits half a session TTL and at least 5 s (tiflow:
   * pkg/orchestrator/reactor_state.go), or a tenth of that with shortened timeouts.
   */
  captureRemoveTtlUs: durationSetting(0),
  /** How often the owner processes each changefeed. TiKV-CDC: `owner-flush-interval`. */
  ownerTickUs: intervalSetting(200 * US_PER_MS),
  /** How often a capture processes the spans that it replicates. TiKV-CDC: `processor-flush-interval`. */
  processorTickUs: intervalSetting(100 * US_PER_MS),
  /** How often the owner asks each capture for the state of its spans. TiCDC: the scheduler's heartbeat. */
  heartbeatUs: intervalSetting(100 * US_PER_MS),
  /**
   * How much is subtracted from a resolved ts before it is used (R-SAFE-INTERVAL). TiKV-CDC lowers each by as much as the cache of
   * timestamps is ahead (`causalTs.allocAheadUs`). It applies to tables only if a document sets another value. TiKV-CDC:
   * `resolved-ts-safe-interval`.
   */
  safeIntervalUs: durationSetting(3 * US_PER_S, 300 * US_PER_MS),
  /**
   * How often a sorter hands the changes up to its resolved ts on to the sink. TiKV-CDC: the sorter's interpolation of the
   * resolved ts.
   */
  sorterFlushUs: intervalSetting(200 * US_PER_MS, 50 * US_PER_MS),
  /** How often a sink flushes its buffered changes. TiKV-CDC: the sink's tick. */
  sinkTickUs: intervalSetting(500 * US_PER_MS, 100 * US_PER_MS),
  /** The number of workers that write raw keys to the downstream cluster concurrently. TiKV-CDC: `concurrency`, in the sink's URI. */
  sinkWorkers: integerSetting(1, 256, 4),
  /** The maximum number of entries in one batch to the downstream cluster or to a queue. TiKV-CDC: a bound of the TiKV sink. */
  sinkBatchEntries: countSetting(4_096),
  /** The maximum number of bytes in one batch of raw keys to the downstream cluster. TiKV-CDC: a bound of the TiKV sink. */
  sinkBatchBytes: bytesSetting(40 * MIB),
  /**
   * Memory that the sinks of one changefeed may use on a capture, and its sorters too while the sinks are applying backpressure. It applies
   * only to changefeeds with a sink URI. TiCDC: `memory-quota` (tiflow: pkg/config/server_config.go).
   */
  memoryQuotaBytes: bytesSetting(1_024 * MIB),
  /** How long a capture waits before it retries a Region's failed subscription. TiKV-CDC: the rate limiter of Region failures. */
  retryUs: intervalSetting(100 * US_PER_MS),
  /** How often the owner balances the spans across the captures. TiCDC: `check-balance-interval`. */
  balanceIntervalUs: intervalSetting(60 * US_PER_S, 6 * US_PER_S),
  /**
   * When a Region's resolved ts has not advanced for this long, a capture looks for stuck locks in it (R-RESOLVE-STUCK-LOCKS). TiCDC:
   * `resolveLockFence` (tiflow: cdc/puller/multiplexing_puller.go).
   */
  resolveLockLagUs: intervalSetting(4 * US_PER_S, 2 * US_PER_S),
  /** How often a capture looks for Regions whose resolved ts is stuck. TiCDC: `resolveLockTickInterval`. */
  resolveLockTickUs: intervalSetting(2 * US_PER_S, 200 * US_PER_MS),
  /** The minimum time between two searches for stuck locks in one Region. TiCDC: `resolveLockMinInterval`. */
  resolveLockIntervalUs: intervalSetting(10 * US_PER_S, 1 * US_PER_S),
  /**
   * How long PD keeps the versions that a changefeed needs, if the owner does not renew its service safe point (R-GC-SAFEPOINT). TiCDC:
   * `gc-ttl`.
   */
  gcTtlUs: longDurationSetting(86_400 * US_PER_S),
  /** How often, at most, the owner updates its service GC safe point in PD. A constant in TiCDC. */
  gcUpdateUs: intervalSetting(60 * US_PER_S),
  /**
   * With R-FENCE only: what keeps the writes of a lost capture out of the downstream. `leaseWait`: waiting for its lease to expire.
   * `token`: a fencing token (tiflow#9440, docs/protocols/capture-cluster.md#writers-without-a-lease).
   */
  fence: enumSetting(['leaseWait', 'token'], 'token'),
};
