import type { AlertGauge } from '../../model/frame.ts';
import type { FamilyName, Sample } from './families.ts';
import type { Series, ScrapeWindow } from './window.ts';

/** An alert rule of TiCDC 8.5 (tiflow: metrics/alertmanager/ticdc.rules.yml). */
export interface AlertRule {
  readonly alert: string;
  /** The rule's PromQL expression. */
  readonly expr: string;
  /** How long the condition must hold before the alert fires, in seconds. */
  readonly forS: number;
  readonly summary: string;
  /**
   * Evaluates the PromQL `expr` without Prometheus. The alert's condition is met by each returned reading that satisfies `comparison` with
   * `threshold`.
   */
  readonly reads: (window: ScrapeWindow) => readonly MetricReading[];
  readonly comparison: AlertGauge['comparison'];
  readonly threshold: number;
}

interface MetricReading {
  readonly labels: Sample['labels'];
  readonly value: number;
}

/**
 * All of TiCDC's alert rules but two: the simulation has neither a Go process's memory nor scans of ten minutes. `promtool` agrees with
 * each rule on the same values (`alerts.test.ts`).
 */
export const ALERT_RULES: readonly AlertRule[] = [
  {
    alert: 'cdc_multiple_owners',
    expr: 'sum(rate(ticdc_owner_ownership_counter[240s])) >= 2',
    forS: 60,
    summary: 'cdc cluster has multiple owners',
    reads: ownership,
    comparison: '>=',
    threshold: 2,
  },
  {
    alert: 'cdc_no_owner',
    expr: 'sum(rate(ticdc_owner_ownership_counter[240s])) < 0.5',
    forS: 600,
    summary: 'cdc cluster has no owner for more than 10 minutes',
    reads: ownership,
    comparison: '<',
    threshold: 0.5,
  },
  {
    alert: 'ticdc_changefeed_failed',
    expr: '(max_over_time(ticdc_owner_status[1m]) == 2) > 0',
    forS: 60,
    summary: 'cdc changefeed failed, it can not be automatically resumed',
    reads: (window) => over('ticdc_owner_status', window, largest),
    comparison: '==',
    threshold: 2,
  },
  {
    alert: 'cdc_checkpoint_high_delay',
    expr: 'ticdc_owner_checkpoint_ts_lag > 600',
    forS: 60,
    summary: 'cdc owner checkpoint delay more than 10 minutes',
    reads: (window) => window.newest('ticdc_owner_checkpoint_ts_lag'),
    comparison: '>',
    threshold: 600,
  },
  {
    alert: 'cdc_resolvedts_high_delay',
    expr: 'ticdc_owner_resolved_ts_lag > 300',
    forS: 60,
    summary: 'cdc owner resolved ts delay more than 5 minutes',
    reads: (window) => window.newest('ticdc_owner_resolved_ts_lag'),
    comparison: '>',
    threshold: 300,
  },
  {
    alert: 'ticdc_sink_execution_error',
    expr: 'changes(ticdc_sink_execution_error[1m]) > 0',
    forS: 60,
    summary: 'cdc sink execution meets errors',
    reads: (window) => over('ticdc_sink_execution_error', window, changes),
    comparison: '>',
    threshold: 0,
  },
  {
    alert: 'ticdc_processor_exit_with_error_count',
    expr: 'changes(ticdc_processor_exit_with_error_count[1m]) > 0',
    forS: 60,
    summary: 'cdc processor exits with error',
    reads: (window) => over('ticdc_processor_exit_with_error_count', window, changes),
    comparison: '>',
    threshold: 0,
  },
  {
    alert: 'ticdc_changefeed_meet_error',
    expr: '(max_over_time(ticdc_owner_status[1m]) == 1) > 0',
    forS: 60,
    summary: 'cdc changefeed meet error',
    reads: (window) => over('ticdc_owner_status', window, largest),
    comparison: '==',
    threshold: 1,
  },
  {
    alert: 'tikv_cdc_min_resolved_ts_no_change_for_1m',
    expr: 'changes(tikv_cdc_min_resolved_ts[1m]) < 1 and ON (instance) tikv_cdc_region_resolve_status{status="resolved"} > 0 and ON (instance) tikv_cdc_captured_region_total > 0',
    forS: 60,
    summary: 'tikv cdc min resolved ts no change for 1m',
    reads: (window) => {
      const resolvingInstances = instancesWithSome('tikv_cdc_region_resolve_status', window);
      const capturingInstances = instancesWithSome('tikv_cdc_captured_region_total', window);
      return over('tikv_cdc_min_resolved_ts', window, changes).filter(
        ({ labels: { instance } }) =>
          resolvingInstances.includes(instance) && capturingInstances.includes(instance),
      );
    },
    comparison: '<',
    threshold: 1,
  },
];

export function alertConditionHolds({ comparison, threshold }: AlertRule, value: number): boolean {
  if (comparison === '<') return value < threshold;
  return (comparison !== '==' && value > threshold) || (comparison !== '>' && value === threshold);
}

/** Returns the rate of `ticdc_owner_ownership_counter`, summed over all captures; empty if no capture has been scraped twice. */
function ownership(window: ScrapeWindow): readonly MetricReading[] {
  const rates = window.rates('ticdc_owner_ownership_counter', 240);
  return rates.length === 0 ? [] : [{ labels: {}, value: rates.reduce((total, rate) => total + rate, 0) }];
}

/** Applies `measure` to the last minute of each series, like PromQL's `measure(name[1m])`. */
function over(
  name: FamilyName,
  window: ScrapeWindow,
  measure: (series: Series) => number,
): readonly MetricReading[] {
  return window.last(name, 60).map((series) => ({ labels: series.labels, value: measure(series) }));
}

function instancesWithSome(name: FamilyName, window: ScrapeWindow): readonly (string | undefined)[] {
  return window
    .newest(name)
    .filter(({ value, labels }) => value > 0 && labels['status'] !== 'unresolved')
    .map(({ labels }) => labels['instance']);
}

function largest({ points }: Series): number {
  return points.reduce((most, { value }) => Math.max(most, value), 0);
}

function changes({ points }: Series): number {
  return points.filter(({ value }, i) => i > 0 && value !== points[i - 1]?.value).length;
}
