/** A metric's type and help text. */
export interface MetricFamily {
  readonly type: 'gauge' | 'counter';
  readonly help: string;
  /** Set if the value is a duration in seconds that is scaled up for the alert rules when the run uses faster timers. */
  readonly seconds?: true;
}

/**
 * The metrics of TiCDC, TiKV and PD, by name (tiflow: cdc/owner/metrics.go, cdc/processor/metrics.go, cdc/sink/metrics/; tikv:
 * components/cdc/src/metrics.rs).
 */
const COMMON_FAMILIES = {
  pd_cluster_tso: { type: 'gauge', help: 'The time that PD has given out, ms.' },
  ticdc_owner_ownership_counter: {
    type: 'counter',
    seconds: true,
    help: 'Seconds that this capture has been the owner.',
  },
  ticdc_owner_status: { type: 'gauge', help: 'The status of changefeeds.' },
  ticdc_owner_checkpoint_ts: { type: 'gauge', help: 'Checkpoint ts of changefeeds, ms.' },
  ticdc_owner_checkpoint_ts_lag: {
    type: 'gauge',
    seconds: true,
    help: 'Checkpoint ts lag of changefeeds in seconds: what a disaster would cost now.',
  },
  ticdc_owner_resolved_ts: { type: 'gauge', help: 'Resolved ts of changefeeds, ms.' },
  ticdc_owner_resolved_ts_lag: {
    type: 'gauge',
    seconds: true,
    help: 'Resolved ts lag of changefeeds in seconds.',
  },
  ticdc_scheduler_slow_table_checkpoint_ts: {
    type: 'gauge',
    help: 'Checkpoint ts of the slowest span of a changefeed, ms.',
  },
  ticdc_processor_num_of_tables: { type: 'gauge', help: 'Spans of a changefeed on this capture.' },
  ticdc_processor_exit_with_error_count: {
    type: 'counter',
    help: 'Errors that ended a processor. The series ends with the processor.',
  },
  ticdc_sink_execution_error: {
    type: 'counter',
    help: 'Errors of a sink. The series ends with the sink.',
  },
  ticdc_sink_batch_row_count_sum: { type: 'counter', help: 'Rows that a sink has sent.' },
  tikv_cdc_captured_region_total: { type: 'gauge', help: 'Regions of the store that are captured.' },
  tikv_cdc_region_resolve_status: {
    type: 'gauge',
    help: 'Captured Regions with a resolved ts, and without.',
  },
  tikv_cdc_min_resolved_ts: { type: 'gauge', help: 'The smallest resolved ts of the store, ms.' },
} as const satisfies Readonly<Record<string, MetricFamily>>;

/**
 * All metrics by name. TiKV-CDC replicates raw keys, and has metric names of its own (migration: cdc/cdc/owner/metrics.go,
 * cdc/cdc/processor/metrics.go, cdc/cdc/sink/metrics.go).
 */
export const METRIC_FAMILIES = {
  ...COMMON_FAMILIES,
  tikv_cdc_owner_ownership_counter: COMMON_FAMILIES.ticdc_owner_ownership_counter,
  tikv_cdc_owner_status: COMMON_FAMILIES.ticdc_owner_status,
  tikv_cdc_owner_checkpoint_ts: COMMON_FAMILIES.ticdc_owner_checkpoint_ts,
  tikv_cdc_owner_checkpoint_ts_lag: COMMON_FAMILIES.ticdc_owner_checkpoint_ts_lag,
  tikv_cdc_owner_resolved_ts: COMMON_FAMILIES.ticdc_owner_resolved_ts,
  tikv_cdc_owner_resolved_ts_lag: COMMON_FAMILIES.ticdc_owner_resolved_ts_lag,
  tikv_cdc_processor_checkpoint_ts: {
    type: 'gauge',
    help: 'Checkpoint ts of the spans on this capture, ms.',
  },
  tikv_cdc_processor_checkpoint_ts_lag: { type: 'gauge', seconds: true, help: 'Its lag in seconds.' },
  tikv_cdc_processor_resolved_ts: { type: 'gauge', help: 'Resolved ts of the spans on this capture, ms.' },
  tikv_cdc_processor_resolved_ts_lag: { type: 'gauge', seconds: true, help: 'Its lag in seconds.' },
  tikv_cdc_processor_num_of_keyspans: COMMON_FAMILIES.ticdc_processor_num_of_tables,
  tikv_cdc_processor_exit_with_error_count: COMMON_FAMILIES.ticdc_processor_exit_with_error_count,
  tikv_cdc_sink_execution_error: COMMON_FAMILIES.ticdc_sink_execution_error,
  tikv_cdc_sink_txn_batch_size_sum: COMMON_FAMILIES.ticdc_sink_batch_row_count_sum,
  // These metrics exist only in Raftide, hence the prefix.
  raftide_before_propose_seconds_sum: {
    type: 'counter',
    help: 'Time of raw writes from arrival to proposal.',
  },
  raftide_before_propose_seconds_count: { type: 'counter', help: 'Raw writes that the store has proposed.' },
  raftide_read_seconds_sum: { type: 'counter', help: 'Time of the reads that were answered.' },
  raftide_read_seconds_count: { type: 'counter', help: 'Reads that were answered.' },
  raftide_read_failures: { type: 'counter', help: 'Reads that were given up.' },
  raftide_read_gap_seconds: { type: 'gauge', help: 'Time that the reader has had no response.' },
  raftide_read_cross_zone_bytes: { type: 'counter', help: 'Bytes between zones for its reads.' },
} as const satisfies Readonly<Record<string, MetricFamily>>;

export type FamilyName = keyof typeof METRIC_FAMILIES;

/** One value of a metric. `labels` are in the same order as in the real product. */
export interface Sample {
  readonly name: FamilyName;
  readonly labels: Readonly<Record<string, string>>;
  readonly value: number;
}

/** Formats labels as Prometheus does, such as `{instance="store-1"}`. */
export function labelsText(labels: Sample['labels']): string {
  const pairs = Object.entries(labels).map(([name, value]) => `${name}=${JSON.stringify(value)}`);
  return pairs.length === 0 ? '' : `{${pairs.join(',')}}`;
}

/** What Prometheus would scrape from all servers at one moment. */
export interface Scrape {
  /** The simulated time of the scrape, in µs. */
  readonly at: number;
  readonly samples: readonly Sample[];
}
