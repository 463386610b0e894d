import type { ZoneId } from './ids.ts';
import type { Delivery } from './outcome.ts';
import { US_PER_S } from './time.ts';

/** The results of running a deployment layout (docs/guides/layouts.md). Times are in ms. */

export const LAYOUT_WORKLOADS = ['txn', 'raw'] as const;
export type LayoutWorkload = (typeof LAYOUT_WORKLOADS)[number];

export const LAYOUTS_MAX = 4;

/** When the failure happens in a test run of a deployment layout. The run is then watched until `LAYOUT_OBSERVED_UNTIL`, when an operator would act. */
export const LAYOUT_FAILURE_AT = 10 * US_PER_S;
export const LAYOUT_OBSERVED_UNTIL = 70 * US_PER_S;

/** What an operator must do if writes do not resume by themselves. */
export type OperatorRemedy =
  /** Start from scratch, because no copy of the data is left. */
  | 'start-over'
  /** Move the application to the downstream cluster. */
  | 'switch'
  /** Rebuild PD with pd-recover, because it has lost its majority. */
  | 'rebuild-pd'
  /** Run online unsafe recovery, because Regions have lost their majority. */
  | 'remove-failed-stores'
  /** Repair the network: every server is healthy, but writes need the link that is cut. */
  | 'mend-link'
  | 'investigate';

/** The result of running a deployment layout with one failure. */
export interface FailureRunResult {
  readonly is: 'failure';
  /** The commands of the failure, and of the operator's remedy if one was simulated, written as for `--do`. */
  readonly commands: readonly string[];
  readonly untilMs: number;
  /** The checks that were violated. */
  readonly violated: readonly string[];
  /** What an operator must do to restore writes; null if no operator is needed. */
  readonly remedy: OperatorRemedy | null;
  /** The time without write service; null if an operator has to act, since the outage then has no end. */
  readonly withoutServiceMs: number | null;
  /**
   * The number of Regions that had an outage (`stoppedRegions`), and of all Regions. If an operator has to act, `stoppedRegions` counts
   * those that served no write in the last 20 s before `LAYOUT_OBSERVED_UNTIL`.
   */
  readonly stoppedRegions: number;
  readonly regions: number;
  /** Only for an imported cluster: the real ids of the Regions that stay stopped until an operator acts. */
  readonly stoppedRealIds?: readonly number[];
  /**
   * The median write latency in the 5 s before the failure, and in the last 10 s before `LAYOUT_OBSERVED_UNTIL`. Null without answered
   * writes; the latter also if an operator has to act.
   */
  readonly writeMsBefore: number | null;
  readonly writeMsAfter: number | null;
  /**
   * The slowest Region's median write latency, before the failure and at the end. Slow threads write less, so the overall median hides a
   * few slow Regions.
   */
  readonly slowestMsBefore: number | null;
  readonly slowestMsAfter: number | null;
  /** The number of acknowledged writes that were lost; null if that depends on a remedy that was not simulated. */
  readonly lostWrites: number | null;
  /** How many ms of the newest data the downstream cluster lacks; null without a disaster. */
  readonly lostMs: number | null;
  /** The operator's remedy that was simulated, and how long after it writes were answered again (null if they were not). */
  readonly step: { readonly commands: readonly string[]; readonly writesAfterMs: number | null } | null;
  /** The state of the worst changefeed at the end, and the peak lag of any; null without a changefeed. */
  readonly standby: { readonly state: Delivery['state']; readonly peakLagMs: number } | null;
  /** The zone of PD's leader at the end, and the zones that have Region leaders. */
  readonly pdZone: ZoneId | null;
  readonly leaderZones: readonly ZoneId[];
  /** For each second, the median latency of the writes that ended in it, in the slowest Region; null for a second without writes. */
  readonly curve: readonly (number | null)[];
  /** The periods without write service. `until` is null for one that does not end. */
  readonly gaps: readonly (readonly [from: number, until: number | null])[];
}

/** The result of running a layout without a failure, with clients in one zone. Its metrics are null if no write was answered. */
export interface HealthyRunResult {
  readonly is: 'rest';
  readonly violated: readonly string[];
  readonly writeMs: number | null;
  readonly crossZoneBytesPerWrite: number | null;
  readonly crossCityBytesPerWrite: number | null;
}

/** The median latencies of a leader read and of a stale read in one city; null if no such read was answered. */
export interface CityReadLatencies {
  readonly leaderMs: number | null;
  readonly staleMs: number | null;
}

/** The result of running a deployment layout with two read clients in each city: one for leader reads and one for stale reads. */
export interface ReadLatencyRunResult {
  readonly is: 'reads';
  readonly violated: readonly string[];
  readonly cities: Readonly<Record<string, CityReadLatencies>>;
}

export type LayoutRunResult = FailureRunResult | HealthyRunResult | ReadLatencyRunResult;

/** The least and the greatest value of a metric over all seeds. */
export interface SeedMinMax {
  readonly min: number;
  readonly max: number;
}
