import type { StoreId } from '../../model/ids.ts';
import { encodeRawKey } from '../../model/key.ts';
import { serverTraitsOf } from '../../model/servers.ts';
import type { ProcessKind } from '../../model/servers.ts';
import { DEFAULT_SINK, parseSinkUri, sinkServerOf, sinkTraits } from '../../model/sink-uri.ts';
import type { SinkSpec } from '../../model/sink-uri.ts';
import type { ChangefeedSpec, ScenarioDoc } from './document.ts';
import type { Path } from './path-text.ts';
import { expectedError, firstDuplicate, pathText } from './path-text.ts';
import { validatePlacement } from './validate-placement.ts';
import { storeIdsOf, storeSpecOf } from './ids.ts';

/** Returns why a document's cluster cannot be built, as one line; null if it can. */
export function clusterProblemOf(scenario: ScenarioDoc): string | null {
  return (
    validateCluster(scenario) ??
    validateDistances(scenario) ??
    validatePlacement(scenario.cluster) ??
    validateSpace(scenario) ??
    validateRegions(scenario) ??
    validateTables(scenario) ??
    validateChangefeeds(scenario)
  );
}

function validateCluster(scenario: ScenarioDoc): string | null {
  const { cluster } = scenario;
  const zones = cluster.azs.map((zone) => zone.id);
  const duplicateIndex = firstDuplicate(zones);
  if (duplicateIndex >= 0)
    return expectedError(['cluster', 'azs', duplicateIndex, 'id'], 'a unique ID', zones[duplicateIndex]);
  const zoneReferences: { path: Path; zone: string }[] = [
    ...cluster.stores.map((store, i) => ({ path: ['cluster', 'stores', i, 'az'], zone: store.az })),
    { path: ['cluster', 'pd', 'az'], zone: cluster.pd.az },
    ...cluster.pd.otherAzs.map((zone, i) => ({ path: ['cluster', 'pd', 'otherAzs', i], zone })),
    ...cluster.captures.map((capture, i) => ({ path: ['cluster', 'captures', i, 'az'], zone: capture.az })),
    { path: ['cluster', 'clientAz'], zone: cluster.clientAz },
  ];
  if (cluster.etcd !== null) zoneReferences.push({ path: ['cluster', 'etcd', 'az'], zone: cluster.etcd.az });
  if (cluster.leaderAz !== undefined)
    zoneReferences.push({ path: ['cluster', 'leaderAz'], zone: cluster.leaderAz });
  if (cluster.recovery !== null)
    zoneReferences.push({ path: ['cluster', 'recovery', 'az'], zone: cluster.recovery.az });
  for (const place of zoneReferences) {
    if (!zones.includes(place.zone))
      return expectedError(place.path, `one of ${zones.join(', ')}`, place.zone);
  }
  const voterStoreCount = cluster.stores.filter((store) => store.learners !== true).length;
  if (cluster.replicas > voterStoreCount) {
    return expectedError(
      ['cluster', 'replicas'],
      `at most ${voterStoreCount}, one per store${voterStoreCount < cluster.stores.length ? ' without learners' : ''}`,
      cluster.replicas,
    );
  }
  if (cluster.recovery !== null && cluster.recovery.replicas > cluster.recovery.stores) {
    return expectedError(
      ['cluster', 'recovery', 'replicas'],
      `at most ${cluster.recovery.stores}, one per store`,
      cluster.recovery.replicas,
    );
  }
  return (
    validatePriorities(cluster) ??
    validateAscending(['cluster', 'splitKeys'], cluster.splitKeys) ??
    validateAscending(['cluster', 'recovery', 'splitKeys'], cluster.recovery?.splitKeys ?? [])
  );
}

function validatePriorities({ pd: { otherAzs, priorities }, etcd }: ScenarioDoc['cluster']): string | null {
  const path = ['cluster', 'pd', 'priorities'];
  if (priorities === undefined) return null;
  if (etcd !== null) return expectedError(path, 'none while etcd is a separate process', priorities);
  const members = otherAzs.length + 1;
  return priorities.length === members
    ? null
    : expectedError(path, `a number for each of the ${members} members`, priorities);
}

function validateDistances({ cluster: { azs, distances = [] } }: ScenarioDoc): string | null {
  const zones = azs.map(({ id }) => id);
  const duplicateIndex = firstDuplicate(distances.map(({ between }) => between.toSorted().join(' ')));
  for (const [i, { between }] of distances.entries()) {
    const path = ['cluster', 'distances', i, 'between'];
    if (between[0] === between[1] || between.some((zone) => !zones.includes(zone)))
      return expectedError(path, `two different zones of ${zones.join(', ')}`, between);
    if (i === duplicateIndex) return expectedError(path, 'each pair of zones once', between);
  }
  return null;
}

function validateSpace({ cluster: { stores }, config: { pd } }: ScenarioDoc): string | null {
  for (const [i, { disk: { capacityMib = 0, otherMib = 0 } = {} }] of stores.entries())
    if (otherMib > capacityMib)
      return expectedError(
        ['cluster', 'stores', i, 'disk', 'otherMib'],
        `at most capacityMib, ${capacityMib}`,
        otherMib,
      );
  return pd.highSpacePermille < pd.lowSpacePermille
    ? null
    : expectedError(
        ['config', 'pd', 'highSpacePermille'],
        `less than lowSpacePermille, ${pd.lowSpacePermille}`,
        pd.highSpacePermille,
      );
}

function validateAscending(path: Path, keys: readonly string[]): string | null {
  for (let i = 1; i < keys.length; i++) {
    const previousKey = keys[i - 1] ?? '';
    const key = keys[i] ?? '';
    // Keys are compared in encoded order, in which table records come after all raw keys.
    if (encodeRawKey(key) <= encodeRawKey(previousKey))
      return expectedError([...path, i], `a key after ${JSON.stringify(previousKey)} (ascending)`, key);
  }
  return null;
}

function validateRegions({ cluster }: ScenarioDoc): string | null {
  const { regions, splitKeys, stores } = cluster;
  const known =
    cluster.firstNewIds === undefined ? `from 1 to ${stores.length}` : `of ${storeIdsOf(cluster).join(', ')}`;
  const specOf = (store: StoreId) => storeSpecOf(cluster, store);
  if (regions === undefined) return null;
  if (regions.length !== splitKeys.length + 1)
    return expectedError(
      ['cluster', 'regions'],
      `${splitKeys.length + 1}, one more than splitKeys`,
      regions.length,
    );
  for (const [i, region] of regions.entries()) {
    const { voters, learners = [], pending = [], down = [], outgoing = [], leader } = region;
    const path = ['cluster', 'regions', i];
    const replicaStores = [...voters, ...learners];
    if (replicaStores.some((store, k) => specOf(store) === undefined || replicaStores.indexOf(store) < k))
      return expectedError(path, `stores ${known}, each once`, replicaStores);
    if (
      voters.some(
        (store) => specOf(store)?.learners === true || specOf(store)?.labels?.['engine'] === 'tiflash',
      )
    )
      return expectedError([...path, 'voters'], 'no learner-only store', voters);
    if (leader !== 0 && !voters.includes(leader))
      return expectedError([...path, 'leader'], 'a voter, or 0', leader);
    if (pending.some((store) => !replicaStores.includes(store)))
      return expectedError([...path, 'pending'], 'stores with a replica', pending);
    if (outgoing.some((store, k) => specOf(store) === undefined || outgoing.indexOf(store) < k))
      return expectedError([...path, 'outgoing'], `stores ${known}, each once`, outgoing);
    if (down.some((store) => !voters.includes(store) && !outgoing.includes(store)))
      return expectedError([...path, 'down'], 'stores with a voter', down);
  }
  return null;
}

function validateTables({ cluster: { tables, changefeeds }, workload }: ScenarioDoc): string | null {
  const invalidWorkloadIndex = workload.findIndex(
    ({ kind }) => kind === (tables === undefined ? 'journal' : 'append'),
  );
  const filteredFeedIndex = changefeeds.findIndex(({ filter }) => filter !== undefined);
  if (tables === undefined && filteredFeedIndex >= 0)
    return `${pathText(['cluster', 'changefeeds', filteredFeedIndex, 'filter'])}: expected cluster.tables to choose from, such as [{"name": "journal"}]`;
  if (tables === undefined)
    return invalidWorkloadIndex < 0
      ? null
      : `${pathText(['workload', invalidWorkloadIndex])}: expected cluster.tables to write to, such as [{"name": "journal"}]`;
  if (invalidWorkloadIndex >= 0)
    return `${pathText(['workload', invalidWorkloadIndex])}: expected no lists together with cluster.tables, since they have no schema`;
  const duplicateIndex = firstDuplicate(tables.map(({ name }) => name));
  if (duplicateIndex >= 0)
    return expectedError(
      ['cluster', 'tables', duplicateIndex, 'name'],
      'a unique name',
      tables[duplicateIndex]?.name,
    );
  const bdrFeedIndex = changefeeds.findIndex(({ bdrMode }) => bdrMode === true);
  return bdrFeedIndex < 0
    ? null
    : expectedError(
        ['cluster', 'changefeeds', bdrFeedIndex, 'bdrMode'],
        'none together with cluster.tables',
        true,
      );
}

function validateChangefeeds(scenario: ScenarioDoc): string | null {
  const { cluster } = scenario;
  const duplicateIndex = firstDuplicate(cluster.changefeeds.map((changefeed) => changefeed.id));
  if (duplicateIndex >= 0)
    return expectedError(
      ['cluster', 'changefeeds', duplicateIndex, 'id'],
      'a unique ID',
      cluster.changefeeds[duplicateIndex]?.id,
    );
  const servers = new Map<string, ProcessKind>();
  for (const [i, changefeed] of cluster.changefeeds.entries()) {
    const path: Path = ['cluster', 'changefeeds', i];
    const sink = parseSinkUri(changefeed.sink ?? DEFAULT_SINK);
    if (!sink.ok) return `${pathText([...path, 'sink'])}: ${sink.error}`;
    const sinkOptionsError = validateSinkOptions(changefeed, sink.value, scenario, path);
    if (sinkOptionsError !== null) return sinkOptionsError;
    const server = sinkServerOf(sink.value);
    const knownServerKind = server === null ? undefined : servers.get(server.id);
    if (server !== null && knownServerKind !== undefined && knownServerKind !== server.kind)
      return `${pathText([...path, 'sink'])}: expected another server, since ${server.id} is the ${serverTraitsOf(knownServerKind).name} of an earlier changefeed`;
    if (server !== null) servers.set(server.id, server.kind);
    if (cluster.recovery === null && sink.value.kind === 'tikv')
      return `${pathText(path)}: expected a cluster to write to in cluster.recovery, got null`;
    if (cluster.captures.length === 0)
      return `${pathText(path)}: expected at least one entry in cluster.captures to run it, got none`;
    // Keys are compared in encoded order, like Region boundaries.
    if (changefeed.endKey !== '' && encodeRawKey(changefeed.endKey) <= encodeRawKey(changefeed.startKey)) {
      return expectedError(
        [...path, 'endKey'],
        `a key after ${JSON.stringify(changefeed.startKey)}, or ""`,
        changefeed.endKey,
      );
    }
    const startConditionError = validateAfter(changefeed, scenario, path);
    if (startConditionError !== null) return startConditionError;
  }
  return null;
}

/** Checks that the redo log, syncpoints and split keys each have the kind of sink that they need. */
function validateSinkOptions(
  changefeed: ChangefeedSpec,
  sink: SinkSpec,
  { cluster }: ScenarioDoc,
  path: Path,
): string | null {
  // A run has only one downstream that can be recovered: the downstream cluster if there is one, otherwise a database.
  const recoverableSinkKind = cluster.recovery === null ? 'mysql' : 'tikv';
  if (changefeed.redo !== undefined && sink.kind !== recoverableSinkKind && sink.kind !== 'tikv')
    return expectedError(
      [...path, 'sink'],
      `${DEFAULT_SINK}, whose tables the redo log is for, or mysql:// in a run without a downstream cluster`,
      changefeed.sink,
    );
  if (changefeed.syncpointIntervalUs !== undefined && sink.kind !== 'tikv')
    return `${pathText([...path, 'sink'])}: CDC:ErrSinkURIInvalid: syncpoints need tidb://, the downstream cluster`;
  if (
    changefeed.syncpointIntervalUs === undefined &&
    (changefeed.syncpointAlign ?? changefeed.syncpointRetentionUs) !== undefined
  )
    return `${pathText(path)}: expected syncpointIntervalUs together with the other syncpoint settings`;
  if (changefeed.splitKeys !== undefined && sinkTraits(sink).wholeTables)
    return expectedError(
      [...path, 'splitKeys'],
      'none, since files and SQL databases take whole tables',
      changefeed.splitKeys,
    );
  return null;
}

/** Checks that a changefeed which starts after a workload has a workload to wait for. */
function validateAfter({ after }: ChangefeedSpec, { workload }: ScenarioDoc, path: Path): string | null {
  if (after === undefined || workload.some(({ kind }) => after === 'workload' || kind === 'counter'))
    return null;
  const expectedText = after === 'workload' ? 'a workload to wait for' : 'a counter workload to wait for';
  return expectedError([...path, 'after'], expectedText, after);
}
