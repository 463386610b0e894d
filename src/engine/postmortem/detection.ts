import { must } from '../../base/assert.ts';
import type { Detection, Incident, MetricSignal } from '../../model/postmortem.ts';
import { cdcSystemOf } from '../../scenario/actions/missing-command.ts';
import { configDeviationsOf } from '../../scenario/document/deviations.ts';
import { usesRawKeys } from '../../scenario/document/rawkv-lag.ts';
import { ALERT_RULES } from '../metrics/alert-rules.ts';
import type { FamilyName } from '../metrics/families.ts';
import type { PlayedRun } from './played-run.ts';

const LAG_ALERT = 'cdc_checkpoint_high_delay';
const LAG_METRICS = {
  TiCDC: 'ticdc_owner_checkpoint_ts_lag',
  'TiKV-CDC': 'tikv_cdc_owner_checkpoint_ts_lag',
} as const satisfies Record<string, FamilyName>;

/** Real metrics that Raftide does not export, as the alert rules and dashboards of TiDB, TiKV, PD and RisingWave name them. */
const METRICS = {
  'view-lag': 'last_committed_barrier_time',
  'query-latency': 'tidb_server_handle_query_duration_seconds',
  'store-latency': 'tikv_storage_engine_async_request_duration_seconds{type="write"}',
  'apply-wait': 'tikv_raftstore_apply_wait_time_duration_secs',
  'etcd-leader': 'etcd_server_is_leader',
  'tso-latency': 'pd_client_request_handle_requests_duration_seconds{type="tso"}',
  'disconnected-stores': 'pd_cluster_status{type="store_disconnected_count"}',
  'down-stores': 'pd_cluster_status{type="store_down_count"}',
  'down-peers': 'pd_regions_status{type="down-peer-region-count"}',
} as const;

const SLOW_STORE_CAUSES = [
  'cause.disk-slow',
  'cause.disk-stalled',
  'cause.worker-stalled',
  'cause.hot-region',
];

/** Returns the alerts that fired during the incidents, and the metrics in which a real cluster would show their impact. */
export function detectionOf(incidents: readonly Incident[], { run, recorder, origin }: PlayedRun): Detection {
  const { scenario } = run;
  const { alerts } = recorder.recorded.analysis;
  const { alert, threshold, forS } = must(
    ALERT_RULES.find((rule) => rule.alert === LAG_ALERT),
    'the rule on checkpoint lag',
  );
  const causes = incidents.flatMap((incident) => incident.causes);
  const writeCauses = causes.filter(({ blocked }) => blocked === 'writes');
  const hasState = (state: string) =>
    recorder.storeChanges.some((each) => each.at >= origin && each.state === state);
  const hasSlowWrites = incidents.some(({ writes }) => writes.outage !== null || writes.isDegraded);
  const isSql = !usesRawKeys(scenario);
  const signals: Record<MetricSignal, boolean> = {
    'query-latency': isSql && hasSlowWrites,
    'tso-latency':
      isSql && writeCauses.some(({ chain }) => chain.some(([link]) => link.startsWith('via.pd'))),
    'etcd-leader': causes.some(({ failover }) => failover?.is === 'no-pd-majority'),
    'store-latency': writeCauses.some(
      ({ says: [kind], chain }) =>
        SLOW_STORE_CAUSES.includes(kind) && chain.every(([link]) => link !== 'via.pd'),
    ),
    'apply-wait': causes.some(({ says }) => says[0] === 'cause.worker-stalled' && says[2] === 'apply'),
    'checkpoint-lag': incidents.some(({ lags }) => lags.some(({ kind }) => kind === 'changefeed')),
    'view-lag': causes.some(
      ({ blocked, chain }) => blocked === 'view' && chain.every(([link]) => link !== 'via.changefeed'),
    ),
    'disconnected-stores': hasState('Disconnected'),
    'down-stores': hasState('Down'),
    'down-peers': hasState('Down') && incidents.some(({ shortage }) => shortage !== null),
  };
  const names: Record<MetricSignal, string> = {
    ...METRICS,
    'checkpoint-lag': LAG_METRICS[cdcSystemOf(scenario)],
  };
  return {
    alerts:
      scenario.cluster.captures.length === 0
        ? null
        : alerts.fired
            .filter(({ since }) => since >= origin)
            .map((row) => ({
              at: row.since,
              alert: row.alert,
              expr: row.expr,
              isFiring: alerts.firing.some((each) => each.alert === row.alert),
            })),
    lagRule: { alert, thresholdS: threshold, forS },
    speedUp: configDeviationsOf(scenario.config).factor,
    metrics: (Object.keys(signals) as MetricSignal[]).flatMap((shows) =>
      signals[shows] ? { shows, name: names[shows] } : [],
    ),
  };
}
