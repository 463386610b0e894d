import { US_PER_MS, US_PER_S } from '../time.ts';
import { bytes, count, MIB, oneOf, rhythm, time } from './setting.ts';

export const RAW_RESOLVED_TS = ['memory-lock', 'lock-free'] as const;
export type RawResolvedTs = (typeof RAW_RESOLVED_TS)[number];

export const CDC = {
  /** cdc.min-ts-interval 1 s; 0.2 s in TiKV 6.5.0 only. With faster clocks: What TiKV 6.5.0 ships (tikv#12839). */
  minTsIntervalUs: rhythm(1 * US_PER_S, 200 * US_PER_MS),
  /** CheckLeader round gives up after 5 s. */
  checkLeaderTimeoutUs: rhythm(5 * US_PER_S, 500 * US_PER_MS),
  /** cdc.incremental-scan-concurrency 6, incremental-scan-speed-limit 128 MiB/s. */
  scanConcurrency: count(6),
  scanBytesPerS: bytes(128 * MIB),
  /** Cost of one endpoint task. Modelled: the endpoint is one thread; a task costs it 20 µs. */
  endpointTaskUs: time(20),
  /**
   * Scans that may wait for a thread; a subscription beyond that is refused with ServerIsBusy.
   * cdc.incremental-scan-concurrency-limit 10 000.
   */
  scanQueueMax: count(10_000),
  /** Bytes that may wait to be sent to all captures together (R-CONGESTION). cdc.sink-memory-quota 512 MiB. */
  sinkMemoryQuotaBytes: bytes(512 * MIB),
  /** Bytes that a capture may be sent before it must say that it took some in. server.grpc-stream-initial-window-size 2 MiB. */
  streamWindowBytes: bytes(2 * MIB),
  /**
   * Whether the quorum is asked before or after the candidate is chosen (R-CHECK-LEADER). After: a later leader's timestamps
   * are then above the candidate.
   */
  checkLeader: oneOf(['beforeMinTs', 'afterMinTs'], 'afterMinTs'),
  /**
   * What keeps a resolved ts below raw writes in flight: a memory lock for each, as shipped, or the order of the Region's log
   * (docs/protocols/change-data-capture.md#resolved-ts-without-locks).
   */
  rawResolvedTs: oneOf(RAW_RESOLVED_TS, 'memory-lock'),
};
