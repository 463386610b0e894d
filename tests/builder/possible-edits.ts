import { initialTables } from '../../src/model/catalogue.ts';
import { REPLICA_READS } from '../../src/model/reads.ts';
import { US_PER_MS as MS } from '../../src/model/time.ts';
import { CHANGEFEED_TARGETS } from '../../src/scenario/builder/changefeeds.ts';
import { upstreamCities } from '../../src/scenario/builder/cities.ts';
import { upstreamZones } from '../../src/scenario/builder/distances.ts';
import type { ScenarioEdit } from '../../src/scenario/builder/edits.ts';
import { WORKLOAD_PRESETS } from '../../src/scenario/builder/load.ts';
import { SERVER_KINDS } from '../../src/scenario/builder/servers.ts';
import type { ScenarioDoc } from '../../src/scenario/document/document.ts';
import { readWorkloadsOf } from '../../src/scenario/workloads/traits.ts';

/** Every edit that a control of the page could make to this document, in groups so that each kind is drawn equally often. */
export function editsOf(scenario: ScenarioDoc): readonly (readonly ScenarioEdit[])[] {
  const { cluster, commands, workload } = scenario;
  const cities = upstreamCities(scenario).map(({ id }) => id);
  const readers = readWorkloadsOf({ workload }).map(({ id }) => id);
  const policies = [
    ...REPLICA_READS.map((replicaRead) => ({ replicaRead })),
    ...[0, 200 * MS].map((stalenessUs) => ({ stalenessUs })),
    ...[true, false].map((bounded) => ({ bounded })),
  ];
  const zones = upstreamZones(cluster).map(({ id }) => id);
  const changefeeds = cluster.changefeeds.map(({ id }) => id);
  const distances = [1 * MS, 60 * MS, 300 * MS];
  const counts = {
    store: cluster.stores.length,
    capture: cluster.captures.length,
    pd: 1 + cluster.pd.otherAzs.length,
  };
  const groups: readonly (readonly ScenarioEdit[])[] = [
    [{ do: 'addZone' }],
    [{ do: 'addChangefeed' }],
    zones.map((zone) => ({ do: 'removeZone', zone })),
    zones.map((zone) => ({ do: 'clients', zone })),
    [...zones, null].map((zone) => ({ do: 'leaders', zone })),
    zones.flatMap((zone) => SERVER_KINDS.map((kind): ScenarioEdit => ({ do: 'addServer', kind, zone }))),
    (['store', 'capture', 'pd'] as const).flatMap((kind) =>
      Array.from({ length: counts[kind] }, (_, index): ScenarioEdit => ({ do: 'removeServer', kind, index })),
    ),
    [1, 2, 7, 24].map((value) => ({ do: 'regions', value })),
    [-1, 1].map((by) => ({ do: 'replicas', value: cluster.replicas + by })),
    [1, 4, 32, 128].map((value) => ({ do: 'threads', value })),
    [0, 50, 100].map((value) => ({ do: 'reads', value })),
    [{ do: 'addCity' }, ...cities.map((city): ScenarioEdit => ({ do: 'addZone', city }))],
    zones.flatMap((zone) => [...cities, null].map((city): ScenarioEdit => ({ do: 'toCity', zone, city }))),
    cities.flatMap((city): ScenarioEdit[] => [
      { do: 'leaderCity', city },
      { do: 'loseCity', city, at: 900 * MS },
      ...distances.map((us): ScenarioEdit => ({ do: 'moveCity', city, us })),
      ...[0, 1, 2].map((value): ScenarioEdit => ({ do: 'cityReplicas', city, value })),
    ]),
    zones.flatMap((zone) => distances.map((us): ScenarioEdit => ({ do: 'moveZone', zone, us }))),
    zones.flatMap((a, i) =>
      zones.slice(i + 1).map((b): ScenarioEdit => ({ do: 'distance', between: [a, b], us: 12_345 + i })),
    ),
    distances.map((us) => ({ do: 'targetDistance', us })),
    WORKLOAD_PRESETS.map((load) => ({ do: 'load', load })),
    zones.map((zone) => ({ do: 'addReader', zone })),
    readers.map((reader) => ({ do: 'removeReader', reader })),
    readers.flatMap((reader) => zones.map((zone): ScenarioEdit => ({ do: 'moveReader', reader, zone }))),
    readers.flatMap((reader) =>
      policies.map((change): ScenarioEdit => ({ do: 'readPolicy', reader, change })),
    ),
    changefeeds.map((changefeed) => ({ do: 'removeChangefeed', changefeed })),
    changefeeds.flatMap((changefeed) =>
      CHANGEFEED_TARGETS.map((target): ScenarioEdit => ({ do: 'target', changefeed, target })),
    ),
    changefeeds.map((changefeed) => ({ do: 'spans', changefeed, value: 3 })),
    changefeeds.flatMap((changefeed) =>
      [true, false].flatMap((isOn): ScenarioEdit[] => [
        { do: 'redo', changefeed, isOn },
        { do: 'syncpoints', changefeed, isOn },
      ]),
    ),
    changefeeds.flatMap((changefeed) =>
      (cluster.tables === undefined ? [] : initialTables(cluster.tables)).flatMap(({ name: table }) =>
        [true, false].map((isOn): ScenarioEdit => ({ do: 'table', changefeed, table, isOn })),
      ),
    ),
    cluster.stores.map((_, i) => ({
      do: 'addCommand',
      command: { at: 900 * MS, do: 'kill', process: `store-${i + 1}` },
    })),
    zones.map((zone) => ({
      do: 'addCommand',
      command: { at: 700 * MS, do: 'fault', id: zone, fault: 'partition-az', with: { zone } },
    })),
    commands.map((_, index) => ({ do: 'moveCommand', index, at: 800 * MS })),
    commands.map((_, index) => ({ do: 'removeCommand', index })),
  ];
  return groups.filter((group) => group.length > 0);
}
