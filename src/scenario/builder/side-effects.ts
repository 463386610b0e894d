import { isDeepEqual } from '../../base/deep-equal.ts';
import type { ZoneId } from '../../model/ids.ts';
import { commandDifferences, isOutside, valueDifferences } from '../document/differences.ts';
import type { DocumentDifference } from '../document/differences.ts';
import { downstreamSiteOf, serverRoundTripUs } from '../document/distances.ts';
import type { ScenarioDoc } from '../document/document.ts';
import { nonReadWorkloadsOf, readWorkloadsOf } from '../workloads/traits.ts';
import { spanCountOf } from './changefeeds.ts';
import { citiesOfZones, cityOfZone, withCityNames } from './cities.ts';
import { cityPlacementOf, deputyOf, prioritiesOf } from './city-rules.ts';
import { distanceTo, followsClients, hasTargetWithoutSite, isTypedRoundTrip } from './distances.ts';
import type { ScenarioEdit } from './edits.ts';
import { chosenReadPercentOf, readPercentOf, threadCountOf } from './load.ts';
import { pdZones } from './servers.ts';

/** The fields that change when a story is first copied for editing. They are not reported as side effects of the edit. */
const STORY_COPY_PATHS = ['id', 'basedOn', 'stopWhenDrained'];

/** The fields with a list of servers, by the kind of server. */
const SERVER_FIELDS = { store: 'stores', learner: 'stores', capture: 'captures', pd: 'members' } as const;

/**
 * Returns an edit's side effects: all differences between the documents that the edit did not ask for, by the paths of `settingsOf`. A path
 * that is missing from `askedPaths` therefore causes a needless notice, never a silent change.
 */
export function sideEffectsOfEdit(
  edit: ScenarioEdit,
  before: ScenarioDoc,
  after: ScenarioDoc,
): DocumentDifference[] {
  const named = [...STORY_COPY_PATHS, ...impliedPaths(before, after), ...askedPaths(edit, before, after)];
  return [
    ...commandDifferences(before, after),
    ...valueDifferences(settingsOf(before), settingsOf(after)),
  ].filter(isOutside(named));
}

/**
 * Reshapes a document for diffing, with one value for each control of the builder. Servers are listed by zone and round trips by pair, and
 * derived placement rules are replaced by the per-city choices behind them.
 */
function settingsOf(scenario: ScenarioDoc): object {
  const { cluster } = scenario;
  const { azs, stores, captures, pd, placement } = cluster;
  const plan = cityPlacementOf(scenario);
  const byZone = <T>(items: readonly T[], zoneOf: (item: T, i: number) => ZoneId | undefined) =>
    Object.fromEntries(
      azs.flatMap(({ id }) => {
        const own = items.filter((item, i) => zoneOf(item, i) === id);
        return own.length === 0 ? [] : [[id, own]];
      }),
    );
  const members = pdZones(cluster);
  const leaderCity = plan?.leaders ?? undefined;
  const hasDerivedPriorities = plan !== null && isDeepEqual(pd.priorities, prioritiesOf(scenario, plan));
  return {
    ...scenario,
    commands: [],
    load: { threads: threadCountOf(scenario), reads: chosenReadPercentOf(scenario) },
    cluster: {
      ...cluster,
      stores: byZone(stores, ({ az }) => az),
      captures: byZone(captures, ({ az }) => az),
      pd: null,
      members: byZone(members, (zone) => zone),
      priorities:
        pd.priorities && (hasDerivedPriorities ? 'by city' : byZone(pd.priorities, (_, i) => members[i])),
      distances: Object.fromEntries(
        azs.flatMap((a, i) =>
          azs.slice(i + 1).map((b) => [pairOf(a.id, b.id), serverRoundTripUs(scenario, a.id, b.id)]),
        ),
      ),
      placement: placement && (plan === null ? placement : 'by city'),
      cityReplicas: plan && Object.fromEntries(plan.replicas.map(({ city, count }) => [city, count])),
      leaderAz: cluster.leaderAz ?? (leaderCity && `city:${leaderCity}`),
      deputy: plan && leaderCity && placement && deputyOf(scenario, plan),
      regionCount: cluster.splitKeys.length + 1,
      changefeeds: cluster.changefeeds.map((each) => ({ ...each, spans: spanCountOf(each) })),
    },
  };
}

const pairOf = (a: ZoneId, b: ZoneId): string => [a, b].sort().join('~');
const distancePath = (a: ZoneId, b: ZoneId): string => `cluster.distances.${pairOf(a, b)}`;

/** Returns the paths whose changes merely follow from another change, such as the round trips of a removed zone. */
function impliedPaths(before: ScenarioDoc, after: ScenarioDoc): string[] {
  const zones = [...before.cluster.azs, ...after.cluster.azs].map(({ id }) => id);
  const isIn = ({ cluster }: ScenarioDoc, zone: ZoneId) => cluster.azs.some(({ id }) => id === zone);
  const comeOrGone = zones.filter((zone) => isIn(before, zone) !== isIn(after, zone));
  const [was, now] = [cityPlacementOf(before), cityPlacementOf(after)];
  const cities = (was?.replicas ?? []).map(({ city }) => city);
  return [
    ...comeOrGone.flatMap((zone) => zones.map((other) => distancePath(zone, other))),
    ...comeOrGone
      .filter((zone) => zone === downstreamSiteOf(before) || zone === downstreamSiteOf(after))
      .map((site) => `cluster.azs.${site}`),
    // Naming a zone's previously unnamed city is not a change.
    ...before.cluster.azs.flatMap(({ id, city }) => (city === undefined ? `cluster.azs.${id}.city` : [])),
    ...(was === null || now === null ? ['cluster.cityReplicas'] : []),
    ...[
      ...cities.filter((id) => now?.replicas.some(({ city }) => city === id) === false),
      ...(now?.replicas ?? []).flatMap(({ city, count }) =>
        count === 0 && !cities.includes(city) ? city : [],
      ),
    ].map((city) => `cluster.cityReplicas.${city}`),
    ...(was?.leaders === now?.leaders && before.cluster.placement !== undefined ? [] : ['cluster.deputy']),
    // If it applies to no target, `net.crossClusterUs` only affects the round trips to the downstream site, which are compared anyway.
    ...(hasTargetWithoutSite(before) ? [] : ['config.net.crossClusterUs']),
  ];
}

/** Returns the document paths that an edit is meant to change. Edits other than of servers and zones go to `askedPathsOfWork`. */
function askedPaths(edit: ScenarioEdit, before: ScenarioDoc, after: ScenarioDoc): readonly string[] {
  const { cluster } = before;
  /** Placement rules are first created when a second city or a per-city choice is added, so that is no side effect. */
  const firstRules = cluster.placement === undefined ? ['cluster.placement'] : [];
  switch (edit.do) {
    case 'addZone':
    case 'addCity':
      return [
        ...addedIds(cluster.azs, after.cluster.azs).flatMap((id) => [
          `cluster.azs.${id}`,
          `cluster.stores.${id}`,
        ]),
        ...firstRules,
      ];
    case 'removeZone':
      return ['azs', 'priorities', ...Object.values(SERVER_FIELDS)].map(
        (field) => `cluster.${field}.${edit.zone}`,
      );
    case 'addServer':
      return serverPaths(edit.kind, edit.zone);
    case 'removeServer': {
      const zones =
        edit.kind === 'pd' ? pdZones(cluster) : cluster[SERVER_FIELDS[edit.kind]].map(({ az }) => az);
      return serverPaths(edit.kind, zones[edit.index] ?? '');
    }
    case 'toCity':
      return [
        `cluster.azs.${edit.zone}.city`,
        ...cluster.azs.flatMap(({ id }) =>
          isTypedRoundTrip(withCityNames(before), edit.zone, id) ? [] : distancePath(edit.zone, id),
        ),
        ...firstRules,
      ];
    case 'moveZone':
      return movedPaths(before, [edit.zone]);
    case 'moveCity':
      return movedPaths(
        before,
        citiesOfZones(before, cluster.azs).find(({ id }) => id === edit.city)?.zones ?? [],
      );
    case 'distance':
      return [distancePath(edit.between[0] ?? '', edit.between[1] ?? '')];
    case 'targetDistance':
      return ['config.net.crossClusterUs'];
    case 'clients':
      return ['cluster.clientAz'];
    case 'leaders':
    case 'leaderCity': {
      const city = edit.do === 'leaderCity' ? edit.city : cityOfZone(before, edit.zone ?? '');
      const plan = cityPlacementOf(before);
      const hasOwnPriorities =
        cluster.pd.priorities !== undefined &&
        (plan === null || !isDeepEqual(cluster.pd.priorities, prioritiesOf(before, plan)));
      return [
        'cluster.leaderAz',
        ...(city === undefined ? [] : firstRules),
        ...(hasOwnPriorities ? [] : ['cluster.priorities']),
      ];
    }
    case 'replicas':
      return ['cluster.replicas', 'config.pd.maxReplicas'];
    case 'cityReplicas':
      return [
        `cluster.cityReplicas.${edit.city}`,
        'cluster.replicas',
        'config.pd.maxReplicas',
        ...firstRules,
      ];
    default:
      return askedPathsOfWork(edit, before, after);
  }
}

/** Returns the paths that an edit of the Regions, the load, the changefeeds or the commands is asked to change. */
function askedPathsOfWork(edit: ScenarioEdit, before: ScenarioDoc, after: ScenarioDoc): readonly string[] {
  const { cluster } = before;
  const loadPath = (field: string) => `workload.${nonReadWorkloadsOf(before)[0]?.id}.${field}`;
  const changefeedPaths = (id: string, ...fields: readonly string[]) =>
    fields.map((field) => `cluster.changefeeds.${id}.${field}`);
  const firstDownstream = cluster.recovery === null ? ['cluster.recovery'] : [];
  switch (edit.do) {
    case 'regions':
      return ['cluster.regionCount', 'cluster.splitKeys'];
    case 'load':
      return [
        ...[before, after].flatMap(nonReadWorkloadsOf).map(({ id }) => `workload.${id}`),
        // The boundaries of Regions and spans follow the new workload's keys. Their counts are compared separately.
        ...['cluster.tables', 'cluster.splitKeys'],
        ...cluster.changefeeds.flatMap(({ id }) => changefeedPaths(id, 'splitKeys')),
        ...([before, after].some((each) => nonReadWorkloadsOf(each).length === 0) ? ['load.threads'] : []),
        ...(chosenReadPercentOf(before) === readPercentOf(after) ? ['load.reads'] : []),
      ];
    case 'threads':
      return [
        'load.threads',
        ...nonReadWorkloadsOf(before).map(({ id }) => `workload.${id}.threads`),
        loadPath('targetOpsPerS'),
      ];
    case 'reads':
      return ['load.reads', loadPath('readPercent'), loadPath('sumPercent')];
    case 'addReader':
      return addedIds(readWorkloadsOf(before), readWorkloadsOf(after)).map((id) => `workload.${id}`);
    case 'removeReader':
      return [`workload.${edit.reader}`];
    case 'moveReader':
      return [`workload.${edit.reader}.az`];
    case 'readPolicy':
      return Object.keys(edit.change).map((field) => `workload.${edit.reader}.${field}`);
    case 'addChangefeed':
      return [
        ...addedIds(cluster.changefeeds, after.cluster.changefeeds).map((id) => `cluster.changefeeds.${id}`),
        ...firstDownstream,
      ];
    case 'removeChangefeed':
      return [`cluster.changefeeds.${edit.changefeed}`];
    case 'target':
      return [...changefeedPaths(edit.changefeed, 'sink'), ...firstDownstream];
    case 'spans':
      return changefeedPaths(edit.changefeed, 'spans', 'splitKeys');
    case 'table':
      return changefeedPaths(edit.changefeed, 'filter');
    case 'redo':
      return changefeedPaths(edit.changefeed, 'redo');
    case 'syncpoints':
      return changefeedPaths(
        edit.changefeed,
        'syncpointIntervalUs',
        'syncpointAlign',
        'syncpointRetentionUs',
      );
    case 'length':
      return ['untilUs'];
    case 'moveCommand':
    case 'removeCommand':
      return [`commands.${edit.index}`];
    default:
      return [];
  }
}

function addedIds(before: readonly { id: string }[], after: readonly { id: string }[]): string[] {
  return after.flatMap(({ id }) => (before.some((each) => each.id === id) ? [] : id));
}

function serverPaths(kind: keyof typeof SERVER_FIELDS, zone: ZoneId): string[] {
  return [`cluster.${SERVER_FIELDS[kind]}.${zone}`, ...(kind === 'pd' ? [`cluster.priorities.${zone}`] : [])];
}

/** Returns the paths of the round trips that dragging `zones` is meant to change: those to the clients, and those derived from them. */
function movedPaths(scenario: ScenarioDoc, zones: readonly ZoneId[]): string[] {
  const { azs, clientAz } = scenario.cluster;
  const isOfHandle = (zone: ZoneId, other: ZoneId) =>
    other === clientAz
      ? distanceTo(scenario, [zone]) === distanceTo(scenario, zones)
      : followsClients(scenario, zone, other);
  return zones.flatMap((zone) =>
    azs.flatMap(({ id }) => (isOfHandle(zone, id) ? distancePath(zone, id) : [])),
  );
}
