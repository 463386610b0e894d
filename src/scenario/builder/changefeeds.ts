import { must } from '../../base/assert.ts';
import { DEFAULT_SINK, parseSinkUri, type SinkKind, writesToTikv } from '../../model/sink-uri.ts';
import { filterAccepts } from '../../model/table-filter.ts';
import { FAST_REDO_LOG, FAST_SYNCPOINTS } from '../document/baselines.ts';
import { DEFAULT_CHANGEFEED } from '../document/defaults.ts';
import type { ChangefeedSpec, ScenarioDoc } from '../document/document.ts';
import { LIMITS } from '../document/limits.ts';
import { runsOnUpstreamCluster, writesRawKeys, writesRows } from '../workloads/traits.ts';
import { moveZoneToCity, hasCityNames, unusedCityName, withCityNames } from './cities.ts';
import { RECOVERY_ZONE, shownZones } from './distances.ts';
import { withFieldChanges, type EditResult, type EditRefusal, withClusterChanges } from './refusal.ts';
import { replaceCommands } from '../document/renaming.ts';
import { removeZone } from './servers.ts';

export const CHANGEFEED_TARGETS = ['tikv', 'kafka', 's3', 'mysql'] as const satisfies readonly SinkKind[];
export type ChangefeedTargetKind = (typeof CHANGEFEED_TARGETS)[number];

const ALL_TABLES = 'bank.*';
const NO_SYNCPOINTS = {
  syncpointIntervalUs: undefined,
  syncpointAlign: undefined,
  syncpointRetentionUs: undefined,
};

export function sinkKindOf({ sink = DEFAULT_SINK }: ChangefeedSpec): SinkKind {
  const spec = parseSinkUri(sink);
  return spec.ok ? spec.value.kind : 'blackhole';
}

export function spanCountOf({ spans, splitKeys = [] }: ChangefeedSpec): number {
  return Math.min(LIMITS.spans, spans + splitKeys.length);
}

/**
 * Adds a changefeed into the downstream cluster, or into Kafka if that is refused, as when another changefeed writes there. Also adds a
 * capture if there is none.
 */
export function addChangefeed(scenario: ScenarioDoc): EditResult {
  const { changefeeds, captures, clientAz: clientZone } = scenario.cluster;
  if (changefeeds.length >= LIMITS.changefeeds) return 'limit';
  let number = changefeeds.length + 1;
  const isTaken = (id: string): boolean =>
    changefeeds.some((changefeed) => changefeed.id === id) ||
    scenario.commands.some((each) => 'changefeed' in each && each.changefeed === id);
  while (isTaken(`cf-${number}`)) number++;
  const id = `cf-${number}`;
  const withNewChangefeed = withClusterChanges(scenario, {
    captures: captures.length === 0 ? [{ az: clientZone }] : captures,
    changefeeds: [...changefeeds, { id, ...DEFAULT_CHANGEFEED, sink: 'blackhole://' }],
  });
  const withTikvTarget = setChangefeedTarget(withNewChangefeed, id, 'tikv');
  return typeof withTikvTarget === 'string'
    ? setChangefeedTarget(withNewChangefeed, id, 'kafka')
    : withTikvTarget;
}

export function removeChangefeed(scenario: ScenarioDoc, id: string): EditResult {
  if (isReadByViews(scenario, id)) return 'views-read-it';
  const commands = scenario.commands.map((each) =>
    'changefeed' in each && each.changefeed === id ? null : each,
  );
  const changefeeds = scenario.cluster.changefeeds.filter((changefeed) => changefeed.id !== id);
  return withSecondCluster(
    withClusterChanges(replaceCommands(scenario, commands), { changefeeds }),
    scenario,
  );
}

/** Sets a changefeed's target. The protocol depends on the workload, because Canal-JSON and CSV carry only table rows. */
export function setChangefeedTarget(
  scenario: ScenarioDoc,
  id: string,
  target: ChangefeedTargetKind,
): EditResult {
  const { changefeeds, recovery } = scenario.cluster;
  const next = withChangefeed(scenario, id, (changefeed) => {
    if (isReadByViews(scenario, id)) return 'views-read-it';
    const wholeTables = target === 's3' || target === 'mysql';
    if (wholeTables && !writesOnlyRows(scenario)) return 'needs-tables';
    const others = changefeeds.filter((other) => other !== changefeed);
    const hasRedoElsewhere = recovery === null && others.some(({ redo }) => redo !== undefined);
    if (target === 'tikv' && (hasRedoElsewhere || others.some((other) => sinkKindOf(other) === 'tikv')))
      return 'second-cluster-taken';
    return withFieldChanges(changefeed, {
      sink: sinkUri(target, id, writesOnlyRows(scenario)),
      redo: undefined,
      bdrMode: undefined,
      ...NO_SYNCPOINTS,
      ...(wholeTables ? { spans: 1, splitKeys: undefined } : {}),
    });
  });
  const updatedScenario = typeof next === 'string' ? next : withSecondCluster(next, scenario);
  const redo = changefeeds.find((changefeed) => changefeed.id === id)?.redo;
  if (typeof updatedScenario === 'string' || redo === undefined) return updatedScenario;
  // The redo log stays if the new target can be recovered from it.
  return typeof setRedo(updatedScenario, id, true) === 'string'
    ? updatedScenario
    : withChangefeed(updatedScenario, id, (changefeed) => ({ ...changefeed, redo }));
}

/** Includes or excludes a table in a changefeed's filter. It adds a rule for that table, unless dropping the table's own rule is enough. */
export function setTableReplicated(
  scenario: ScenarioDoc,
  id: string,
  table: string,
  isOn: boolean,
): EditResult {
  return withChangefeed(scenario, id, (changefeed) => {
    if (isReadByViews(scenario, id)) return 'views-read-it';
    const otherRules = (changefeed.filter ?? [ALL_TABLES]).filter((rule) => rule.replace(/^!/, '') !== table);
    const otherRulesSuffice = otherRules.length > 0 && filterAccepts(otherRules, table) === isOn;
    const filter = otherRulesSuffice ? otherRules : [...otherRules, isOn ? table : `!${table}`];
    if (filter.length > LIMITS.filterRules) return 'limit';
    return withFieldChanges(changefeed, { filter: filter.join() === ALL_TABLES ? undefined : filter });
  });
}

export function setRedo(scenario: ScenarioDoc, id: string, isOn: boolean): EditResult {
  return withChangefeed(scenario, id, (changefeed) => {
    if (!isOn) return withFieldChanges(changefeed, { redo: undefined });
    // A run has only one downstream that can be recovered: the downstream cluster if there is one, otherwise a database.
    const hasRecoverableSink =
      sinkKindOf(changefeed) === (scenario.cluster.recovery === null ? 'mysql' : 'tikv');
    if (!hasRecoverableSink || changefeed.bdrMode === true) return 'needs-database';
    return writesOnlyRows(scenario) ? { ...changefeed, ...FAST_REDO_LOG } : 'needs-tables';
  });
}

export function setSyncpoints(scenario: ScenarioDoc, id: string, isOn: boolean): EditResult {
  return withChangefeed(scenario, id, (changefeed) => {
    if (!isOn) return withFieldChanges(changefeed, NO_SYNCPOINTS);
    if (sinkKindOf(changefeed) !== 'tikv' || changefeed.bdrMode === true) return 'needs-second-cluster';
    return writesOnlyRows(scenario) ? { ...changefeed, ...FAST_SYNCPOINTS } : 'needs-tables';
  });
}

/**
 * Adapts the changefeeds to a scenario's new workload: all keys and tables, no wait for a workload (`after`), no BDR mode, and a Kafka
 * protocol that can carry the keys.
 */
export function fitChangefeedsToWorkload(scenario: ScenarioDoc): EditResult {
  const hasRawWrites = scenario.workload.some(writesRawKeys);
  const changefeeds: ChangefeedSpec[] = [];
  for (const changefeed of scenario.cluster.changefeeds) {
    const sinkKind = sinkKindOf(changefeed);
    if (isReadByViews(scenario, changefeed.id) && !writesOnlyRows(scenario)) return 'views-read-it';
    const needsTables =
      sinkKind === 's3' ||
      sinkKind === 'mysql' ||
      (changefeed.redo ?? changefeed.syncpointIntervalUs) !== undefined;
    if (hasRawWrites && needsTables) return 'changefeed-needs-tables';
    const keepsSink = sinkKind !== 'kafka' || isReadByViews(scenario, changefeed.id);
    changefeeds.push(
      withFieldChanges(changefeed, {
        spans: spanCountOf(changefeed),
        startKey: '',
        endKey: '',
        splitKeys: undefined,
        after: undefined,
        bdrMode: undefined,
        filter: undefined,
        sink: keepsSink ? changefeed.sink : sinkUri(sinkKind, changefeed.id, writesOnlyRows(scenario)),
      }),
    );
  }
  return withClusterChanges(scenario, { changefeeds });
}

/** Returns the sink URI for a target, with a topic, prefix or database of the changefeed's own; undefined for the downstream cluster. */
function sinkUri(target: ChangefeedTargetKind, id: string, hasRows: boolean): string | undefined {
  const name = id.toLowerCase().replaceAll('_', '-');
  const protocol = hasRows ? 'canal-json&enable-tidb-extension=true' : 'open-protocol';
  return {
    tikv: undefined,
    kafka: `kafka://kafka-1:9092/${name}?protocol=${protocol}`,
    s3: `s3://changes/${name}?protocol=csv&flush-interval=2s`,
    mysql: `mysql://root@mysql-${name.replace(/^cf-/, '')}:3306/`,
  }[target];
}

/**
 * Adds the downstream cluster with the first changefeed that writes to it. Removes it with the last one, along with the workload that ran
 * there, and its site if that is left empty.
 */
function withSecondCluster(scenario: ScenarioDoc, before: ScenarioDoc): EditResult {
  const needsSecondCluster = ({ cluster }: ScenarioDoc) =>
    cluster.changefeeds.some(({ sink }) => writesToTikv(sink ?? DEFAULT_SINK));
  const { azs: zones, recovery, changefeeds } = scenario.cluster;
  const isTwoWay = changefeeds.some(({ bdrMode }) => bdrMode === true);
  const next = {
    ...scenario,
    workload: scenario.workload.filter((spec) => isTwoWay || runsOnUpstreamCluster(spec)),
  };
  if (!needsSecondCluster(scenario)) return needsSecondCluster(before) ? withoutSecondCluster(next) : next;
  if (recovery !== null) return next;
  const hasSite = zones.some(({ id }) => id === RECOVERY_ZONE.id);
  if (!hasSite && zones.length >= LIMITS.azs) return 'limit';
  const withRecoveryCluster = withClusterChanges(next, {
    azs: hasSite ? zones : [...zones, RECOVERY_ZONE],
    recovery: { stores: 1, replicas: 1, az: RECOVERY_ZONE.id },
  });
  return hasSite || !hasCityNames(scenario)
    ? withRecoveryCluster
    : moveZoneToCity(withRecoveryCluster, RECOVERY_ZONE.id, unusedCityName(withCityNames(next)), () => false);
}

function withoutSecondCluster(scenario: ScenarioDoc): EditResult {
  const next = withClusterChanges(scenario, { recovery: null });
  const isRecoveryZone = ({ id }: { id: string }) => id === RECOVERY_ZONE.id;
  return next.cluster.azs.some(isRecoveryZone) && !shownZones(next).some(isRecoveryZone)
    ? removeZone(next, RECOVERY_ZONE.id)
    : next;
}

export function withChangefeed(
  scenario: ScenarioDoc,
  id: string,
  change: (changefeed: ChangefeedSpec) => ChangefeedSpec | EditRefusal,
): EditResult {
  const { changefeeds } = scenario.cluster;
  const index = changefeeds.findIndex((changefeed) => changefeed.id === id);
  const changefeed = change(must(changefeeds[index], `changefeed ${id}`));
  return typeof changefeed === 'string'
    ? changefeed
    : withClusterChanges(scenario, { changefeeds: changefeeds.with(index, changefeed) });
}

function writesOnlyRows({ workload }: ScenarioDoc): boolean {
  return workload.some(writesRows) && !workload.some(writesRawKeys);
}

function isReadByViews({ cluster }: ScenarioDoc, id: string): boolean {
  return cluster.streaming?.some(({ changefeed }) => changefeed === id) === true;
}
