import type { FamilyName, Sample } from './families.ts';
import type { Series, Window } from './window.ts';

/** A rule of TiCDC 8.5 (tiflow: metrics/alertmanager/ticdc.rules.yml). */
export interface AlertRule {
  readonly alert: string;
  /** As Prometheus is given it. */
  readonly expr: string;
  /** How long it must hold before anybody is told, s. */
  readonly forS: number;
  readonly summary: string;
  /** The same without Prometheus: labels of each series for which it holds. */
  readonly holds: (window: Window) => readonly Sample['labels'][];
}

/**
 * All but two: nobody counts the bytes of a Go process here, or scans for ten minutes. `promtool` agrees with each of them on the
 * same values (`alerts.test.ts`).
 */
export const ALERT_RULES: readonly AlertRule[] = [
  {
    alert: 'cdc_multiple_owners',
    expr: 'sum(rate(ticdc_owner_ownership_counter[240s])) >= 2',
    forS: 60,
    summary: 'cdc cluster has multiple owners',
    holds: (window) => sum(window, (rate) => rate >= 2),
  },
  {
    alert: 'cdc_no_owner',
    expr: 'sum(rate(ticdc_owner_ownership_counter[240s])) < 0.5',
    forS: 600,
    summary: 'cdc cluster has no owner for more than 10 minutes',
    holds: (window) => sum(window, (rate) => rate < 0.5),
  },
  {
    alert: 'ticdc_changefeed_failed',
    expr: '(max_over_time(ticdc_owner_status[1m]) == 2) > 0',
    forS: 60,
    summary: 'cdc changefeed failed, it can not be automatically resumed',
    holds: (window) => window.last('ticdc_owner_status', 60).filter(largestIs(2)).map(labelsOf),
  },
  {
    alert: 'cdc_checkpoint_high_delay',
    expr: 'ticdc_owner_checkpoint_ts_lag > 600',
    forS: 60,
    summary: 'cdc owner checkpoint delay more than 10 minutes',
    holds: (window) =>
      window
        .newest('ticdc_owner_checkpoint_ts_lag')
        .filter(({ value }) => value > 600)
        .map(labelsOf),
  },
  {
    alert: 'cdc_resolvedts_high_delay',
    expr: 'ticdc_owner_resolved_ts_lag > 300',
    forS: 60,
    summary: 'cdc owner resolved ts delay more than 5 minutes',
    holds: (window) =>
      window
        .newest('ticdc_owner_resolved_ts_lag')
        .filter(({ value }) => value > 300)
        .map(labelsOf),
  },
  {
    alert: 'ticdc_sink_execution_error',
    expr: 'changes(ticdc_sink_execution_error[1m]) > 0',
    forS: 60,
    summary: 'cdc sink execution meets errors',
    holds: (window) =>
      window
        .last('ticdc_sink_execution_error', 60)
        .filter((series) => changes(series) > 0)
        .map(labelsOf),
  },
  {
    alert: 'ticdc_processor_exit_with_error_count',
    expr: 'changes(ticdc_processor_exit_with_error_count[1m]) > 0',
    forS: 60,
    summary: 'cdc processor exits with error',
    holds: (window) =>
      window
        .last('ticdc_processor_exit_with_error_count', 60)
        .filter((series) => changes(series) > 0)
        .map(labelsOf),
  },
  {
    alert: 'ticdc_changefeed_meet_error',
    expr: '(max_over_time(ticdc_owner_status[1m]) == 1) > 0',
    forS: 60,
    summary: 'cdc changefeed meet error',
    holds: (window) => window.last('ticdc_owner_status', 60).filter(largestIs(1)).map(labelsOf),
  },
  {
    alert: 'tikv_cdc_min_resolved_ts_no_change_for_1m',
    expr: 'changes(tikv_cdc_min_resolved_ts[1m]) < 1 and ON (instance) tikv_cdc_region_resolve_status{status="resolved"} > 0 and ON (instance) tikv_cdc_captured_region_total > 0',
    forS: 60,
    summary: 'tikv cdc min resolved ts no change for 1m',
    holds: (window) => {
      const resolved = instancesWithSome('tikv_cdc_region_resolve_status', window);
      const captured = instancesWithSome('tikv_cdc_captured_region_total', window);
      return window
        .last('tikv_cdc_min_resolved_ts', 60)
        .filter((series) => changes(series) < 1)
        .map(labelsOf)
        .filter(({ instance }) => resolved.includes(instance) && captured.includes(instance));
    },
  },
];

/** Over all captures; nothing where none has been read twice. */
function sum(window: Window, isTrue: (rate: number) => boolean): readonly Sample['labels'][] {
  const rates = window.rates('ticdc_owner_ownership_counter', 240);
  if (rates.length === 0) return [];
  return isTrue(rates.reduce((total, rate) => total + rate, 0)) ? [{}] : [];
}

function instancesWithSome(name: FamilyName, window: Window): readonly (string | undefined)[] {
  return window
    .newest(name)
    .filter(({ value, labels }) => value > 0 && labels['status'] !== 'unresolved')
    .map(({ labels }) => labels['instance']);
}

function largestIs(wanted: number) {
  return ({ points }: Series): boolean =>
    points.reduce((largest, { value }) => Math.max(largest, value), 0) === wanted;
}

function changes({ points }: Series): number {
  return points.filter(({ value }, i) => i > 0 && value !== points[i - 1]?.value).length;
}

function labelsOf({ labels }: { readonly labels: Sample['labels'] }): Sample['labels'] {
  return labels;
}
