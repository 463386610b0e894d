import type { Result } from '../../base/result.ts';
import { fail, ok } from '../../base/result.ts';
import { DEFAULT_CONFIG, DEFAULT_RUN, FAST_TIMERS_CONFIG } from '../document/defaults.ts';
import { withSiteDistances } from '../document/distances.ts';
import type { ChangefeedSpec, ClusterSpec, ScenarioDoc } from '../document/document.ts';
import { deadStoresOf, isImportedState } from '../document/imported-state.ts';
import { LIMITS } from '../document/limits.ts';
import type { SystemConfig } from '../../model/config.ts';
import { withTimers } from '../document/with-timers.ts';
import { TIMER_SETTINGS, timerValueIn } from '../document/timers.ts';
import { formatDuration } from '../../model/time.ts';
import { DOCUMENT_VERSION } from '../document/upgrades.ts';
import { REGION_COUNT, sampleOfImportedCluster } from './sample.ts';

/**
 * Reduces a document to a layout: its servers and settings on production timers, without its workload, script, Regions and switched rules.
 * An imported cluster keeps a sample of its Regions, and its dead servers stay dead.
 */
export function reduceToLayout(scenario: ScenarioDoc): Result<ScenarioDoc> {
  const { id, title, cluster, config } = withSiteDistances(scenario);
  const problem = whyNoLayout(cluster);
  if (problem !== null) return fail(problem);
  const { regions: _, streaming: __, tables: ___, ...places } = cluster;
  const isImported = isImportedLayout(scenario);
  const { regions, stores } = isImported ? sampleOfImportedCluster(scenario) : { ...cluster, regions: null };
  const dead = deadStoresOf({ ...scenario, cluster: { ...cluster, stores } });
  if (stores.length > LIMITS.stores)
    return fail(
      `including the stores of its unresponsive replicas, it has ${stores.length} stores; expected at most ${LIMITS.stores}`,
    );
  if (regions !== null && regions.length > LIMITS.workloads)
    return fail(
      `its replicas are spread over its zones in ${regions.length} different ways; expected at most ${LIMITS.workloads}`,
    );
  const { recovery, placement } = cluster;
  return ok({
    ...DEFAULT_RUN,
    v: DOCUMENT_VERSION,
    id,
    title,
    rules: { off: [] },
    workload: [],
    churn: [],
    beats: [],
    cluster: {
      ...places,
      stores,
      splitKeys: [],
      clients: 1,
      changefeeds: cluster.changefeeds.map(overAllKeys),
      ...(regions !== null && {
        regions,
        splitKeys: [...regions.keys()].slice(1).map((i) => String.fromCharCode(97 + i)),
      }),
      recovery: recovery && { stores: recovery.stores, replicas: recovery.replicas, az: recovery.az },
      ...(placement?.rules && { placement: { ...placement, rules: placement.rules.filter(isOverAllKeys) } }),
    },
    config: isImported ? pastedConfig(config) : withTimers(scenario, 'real').config,
    commands: [
      ...dead.map((store) => ({ at: 0, do: 'kill', process: `store-${store}` }) as const),
      ...scenario.commands.filter(
        (each) =>
          isImportedState(cluster, each) && !(each.do === 'kill' && each.process.startsWith('store-')),
      ),
    ],
  });
}

/** True if a deployment layout was imported from a real cluster. This goes by the stores' real ids, because Regions can lack theirs. */
export function isImportedLayout({ cluster }: ScenarioDoc): boolean {
  return cluster.regions !== undefined && cluster.stores.some(({ realId }) => realId !== undefined);
}

export function regionCount({ cluster }: ScenarioDoc): number {
  return cluster.regions?.length ?? REGION_COUNT;
}

/** Returns the number of copies of the data: voters, learners and the downstream cluster's replicas. */
export function dataCopyCountOf({ cluster }: ScenarioDoc): number {
  const { placement, replicas, stores, recovery, changefeeds } = cluster;
  const replicaCount = placement?.rules?.reduce((sum, { count }) => sum + count, 0) ?? replicas;
  const learners = stores.filter((store) => store.learners === true).length;
  return replicaCount + learners + (changefeeds.length > 0 ? (recovery?.replicas ?? 0) : 0);
}

/**
 * Returns the settings for comparing an imported cluster's layout. An imported scenario uses fast timers, so values equal to those become
 * production defaults, and the others are the cluster's own and stay. The placement is frozen, or PD would repair a misplaced Region, or
 * merge it away, before the failure.
 */
function pastedConfig(config: SystemConfig): SystemConfig {
  const groups = Object.entries(config).map(([name, group]) => {
    const fast: Record<string, unknown> = FAST_TIMERS_CONFIG[name as keyof SystemConfig];
    const customSettings = Object.entries(group).filter(([setting, value]) => value !== fast[setting]);
    return [name, { ...DEFAULT_CONFIG[name as keyof SystemConfig], ...Object.fromEntries(customSettings) }];
  });
  const mergedConfig = Object.fromEntries(groups) as SystemConfig;
  const { splitMergeIntervalUs } = DEFAULT_CONFIG.pd;
  return { ...mergedConfig, pd: { ...mergedConfig.pd, splitMergeIntervalUs, freezePlacement: true } };
}

function whyNoLayout({ changefeeds, placement }: ClusterSpec): string | null {
  if (changefeeds.some(({ bdrMode }) => bdrMode === true))
    return 'both of its clusters accept writes (bdrMode); expected one application that writes to the first';
  if (placement?.rules?.some(isOverAllKeys) === false)
    return 'each of its placement rules is for a range of keys; expected one for all keys, since a topology run uses its own keys';
  return null;
}

function isOverAllKeys({ startKey = '', endKey = '' }: { startKey?: string; endKey?: string }): boolean {
  return startKey === '' && endKey === '';
}

function overAllKeys({ id, spans, sink, redo, syncpointIntervalUs }: ChangefeedSpec): ChangefeedSpec {
  return {
    id,
    spans,
    atUs: 0,
    startKey: '',
    endKey: '',
    ...(sink !== undefined && { sink }),
    ...(redo !== undefined && { redo }),
    ...(syncpointIntervalUs !== undefined && { syncpointIntervalUs }),
  };
}

/** Returns the timers in which a layout differs from production, written as for `--set`. */
export function customTimersOf({ config }: ScenarioDoc): string[] {
  const periods = TIMER_SETTINGS.filter(
    (setting) => setting.kind.type === 'time' && timerValueIn(config, setting) !== setting.real,
  );
  const ticks = (['heartbeatTicks', 'electionTicks'] as const).filter(
    (name) => config.raft[name] !== DEFAULT_CONFIG.raft[name],
  );
  return [
    ...periods.map(
      (setting) =>
        `config.${setting.group}.${setting.name}=${formatDuration(Number(timerValueIn(config, setting)))}`,
    ),
    ...ticks.map((name) => `config.raft.${name}=${config.raft[name]}`),
  ];
}
