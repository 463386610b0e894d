import { US_PER_MS, US_PER_S } from '../time.ts';
import { bytesSetting, countSetting, MIB, enumSetting, intervalSetting, durationSetting } from './setting.ts';

export const RAW_RESOLVED_TS = ['memory-lock', 'lock-free'] as const;
export type RawResolvedTs = (typeof RAW_RESOLVED_TS)[number];

/** Change data capture inside TiKV: resolved timestamps, incremental scans and the streams to captures. */
export const CDC_SETTINGS = {
  /**
   * How often a store advances the resolved ts of its captured Regions. TiKV: `cdc.min-ts-interval`. The shortened value is the default of
   * TiKV 6.5.0, and of that release only (tikv#12839).
   */
  minTsIntervalUs: intervalSetting(1 * US_PER_S, 200 * US_PER_MS),
  /**
   * How long a store waits for a quorum to confirm that it is still the leader, before it abandons that round. TiKV: the timeout of
   * `CheckLeader`.
   */
  checkLeaderTimeoutUs: intervalSetting(5 * US_PER_S, 500 * US_PER_MS),
  /** The number of incremental scans that a store runs concurrently. TiKV: `cdc.incremental-scan-concurrency`. */
  scanConcurrency: countSetting(6),
  /** How fast all incremental scans of a store may read together. TiKV: `cdc.incremental-scan-speed-limit`. */
  scanBytesPerS: bytesSetting(128 * MIB),
  /** How long the CDC endpoint takes to process one task. Modeled: the endpoint is one thread, and each task costs the same. */
  endpointTaskUs: durationSetting(20),
  /**
   * The maximum number of queued incremental scans. A subscription beyond that is rejected with `ServerIsBusy`. TiKV:
   * `cdc.incremental-scan-concurrency-limit`.
   */
  scanQueueMax: countSetting(10_000),
  /** The maximum number of bytes that a store buffers for all captures together (R-CONGESTION). TiKV: `cdc.sink-memory-quota`. */
  sinkMemoryQuotaBytes: bytesSetting(512 * MIB),
  /**
   * Bytes that a store may send to a capture before the capture must acknowledge some. TiKV:
   * `server.grpc-stream-initial-window-size`.
   */
  streamWindowBytes: bytesSetting(2 * MIB),
  /**
   * Whether a store has its leadership confirmed by a quorum before or after it chooses the candidate for the resolved ts
   * (R-CHECK-LEADER). If after, the timestamps of any later leader are above the candidate.
   */
  checkLeader: enumSetting(['beforeMinTs', 'afterMinTs'], 'afterMinTs'),
  /**
   * What keeps the resolved ts below raw writes in flight. `memory-lock`: a lock in memory for each write, as shipped.
   * `lock-free`: the order of the Region's log (docs/protocols/change-data-capture.md#resolved-ts-without-locks).
   */
  rawResolvedTs: enumSetting(RAW_RESOLVED_TS, 'memory-lock'),
};
