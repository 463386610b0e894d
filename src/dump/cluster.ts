import {
  sortedUnique,
  maxByPerKey,
  commonest,
  compareText,
  groupBy,
  maxBy,
  idsOf,
  sum,
  unique,
} from './lists.ts';
import { mergeParsedTexts, mergeStoreReports } from './join.ts';
import { isTiflash } from './read/parsed-text.ts';
import { replicationModeOf, placementRulesInForce, storeLimitsOf } from './placement.ts';
import type { LogKind } from './read/log-kinds.ts';
import type { PastedContentKind, LogLine, ParsedText, Region, Store } from './read/parsed-text.ts';
import { importedSettingsOf } from './settings.ts';
import { MINUTE } from './time.ts';
import type { Sentence } from './words/index.ts';

/** A real TiKV cluster, as merged from all the tool outputs and logs that the user pasted. */
export type ImportedCluster = ReturnType<typeof importCluster>;

/** Store labels that commonly name a zone or a similar location, in order of preference. */
const ZONE_LABELS = [
  'zone',
  'az',
  'topology.kubernetes.io/zone',
  'failure-domain.beta.kubernetes.io/zone',
  'dc',
  'region',
];
const LOCAL_LABELS = ['rack', 'host', 'kubernetes.io/hostname'];

/** Returns how many voters most Regions have, from the complete list of Regions, or else from the counts of all stores. */
function usualVoters(
  regions: readonly Region[],
  tikv: readonly Store[],
  completeLists: ReadonlySet<PastedContentKind>,
) {
  if (completeLists.has('region')) return commonest(regions.map(({ voters }) => voters.length));
  return completeLists.has('store') ? countedVoters(tikv) : undefined;
}

/** Returns the label that most likely names a store's zone: the first one used for placement that tells the stores apart. */
function likelyZoneLabel(
  labels: readonly string[],
  stores: readonly Store[],
  configuredLabels: readonly string[],
  rules: readonly { readonly locationLabels?: readonly string[] }[],
): string | null {
  const ofRules = rules.flatMap(({ locationLabels = [] }) => locationLabels);
  const placementLabels = [...configuredLabels, ...ZONE_LABELS, ...ofRules, ...LOCAL_LABELS].filter((label) =>
    labels.includes(label),
  );
  return (
    placementLabels.find((label) => groupStoresByLabel(label, stores).size > 1) ?? placementLabels[0] ?? null
  );
}

/** Merges the parsed texts into one cluster. Of two reports of the same thing, the newer wins; if neither has a time, the one pasted later. */
export function importCluster(pasted: readonly ParsedText[], chosenLabel: string | null = null) {
  const { readings, members, details, isInvented } = mergeParsedTexts(pasted);
  const collectAll = <T>(of: (reading: ParsedText) => Iterable<T>): T[] =>
    readings.flatMap((each) => [...of(each)]);
  const reports = collectAll((each) => each.stores);
  const stores = mergeStoreReports(reports, ({ id }) => id).sort((a, b) => a.id - b.id);
  const tikvStores = stores.filter((store) => store.state !== 'Tombstone' && !isTiflash(store));
  const regions = newestRegions(collectAll((each) => each.regions));
  const holes = holesIn(regions);
  const whole = new Set(collectAll((each) => each.whole));
  // If the Regions cover the key space without a hole, the list is complete, whichever command printed it.
  if (regions.length > 0 && holes.length === 0) whole.add('region');
  const config = new Map(collectAll((each) => each.config));
  const versions = [
    commonest(tikvStores.map((store) => store.version)),
    config.get('cluster-version'),
    ...readings.map((each) => each.version),
  ];
  const version = (versions.find((each) => /\d\.\d/.test(each ?? '')) ?? '').replace(/^v/, '');
  const settings = importedSettingsOf(config, version, usualVoters(regions, tikvStores, whole) ?? 3);
  const labels = unique(tikvStores.flatMap((store) => [...store.labels.keys()])).sort();
  const placement = placementRulesInForce(readings, settings);
  const replicationMode = replicationModeOf(readings);
  const configuredLabels = [replicationMode?.labelKey ?? '', ...settings.locationLabels];
  const zoneLabel =
    labels.find((label) => label === chosenLabel?.toLowerCase()) ??
    likelyZoneLabel(labels, tikvStores, configuredLabels, placement.rules);
  const times = [...stores.map((store) => store.heartbeatMs), ...readings.map((each) => each.loggedMs)];
  const timestamps = [
    ...collectAll((each) => each.changefeeds).flatMap((changefeed) => [
      changefeed.checkpointMs,
      changefeed.resolvedMs,
      changefeed.errorMs,
    ]),
    ...collectAll((each) => each.safePoints).map(({ atMs }) => atMs),
  ];
  const schedulers =
    readings.findLast((each) => each.whole.has('scheduler'))?.schedulers ??
    collectAll((each) => each.schedulers);
  const zones = groupStoresByLabel(zoneLabel ?? '', tikvStores);
  return {
    readings: pasted,
    whole,
    version,
    config,
    settings,
    labels,
    zoneLabel,
    schedulers,
    ...placement,
    replicationMode,
    storeLimits: storeLimitsOf(readings, stores, config),
    kinds: new Set(collectAll((each) => each.kinds)),
    /** The time of the newest store heartbeat or log line in the pasted texts, which the analysis treats as "now". */
    nowMs: maxBy(times, (ms) => ms ?? 0) ?? null,
    /**
     * The newest time among heartbeats, log lines, changefeeds and safe points: a lower bound on the current time, even if no text says
     * when it was taken.
     */
    latestMs: maxBy([...times, ...timestamps], (ms) => ms ?? 0) ?? null,
    stores: new Map(stores.map((store) => [store.id, store])),
    /** All pasted status reports of the stores, including older ones, since two reports of one store give a rate of change. */
    reports,
    /** All PD members; empty if no text lists them all. */
    members,
    /** What SQL tables say about each Region besides its replicas, by Region id. */
    details,
    /** True if the stores come from a topology file and the Regions are made up. */
    isInvented,
    assumed: collectAll((each) => each.assumed),
    /** The TiKV stores: all stores except tombstones and TiFlash. */
    tikv: tikvStores,
    /** The TiKV stores by zone name. The key '' holds the stores without the zone label. */
    zones,
    /** Maps a zone's name in lower case to its original spelling. */
    zoneNames: new Map([...zones.keys()].map((name) => [name.toLowerCase(), name])),
    /** The Regions, in key order. */
    regions,
    holes,
    checks: collectAll((each) => each.checks),
    paused: collectAll((each) => each.paused),
    evicted: sortedUnique(collectAll((each) => each.evicted)),
    granted: sortedUnique(collectAll((each) => each.granted)),
    operators: collectAll((each) => each.operators),
    safePoints: maxByPerKey(
      collectAll((each) => each.safePoints),
      ({ service }) => service,
      ({ atMs }) => atMs,
    ),
    gcSafePoint: maxBy(readings.map((each) => each.gcSafePoint).filter(Boolean), Number) ?? '',
    changefeeds: maxByPerKey(
      collectAll((each) => each.changefeeds),
      ({ id, checkpointMs }) => (id === '?' ? checkpointMs : id),
      (changefeed) => 2 * changefeed.checkpointMs + Number(changefeed.resolvedMs !== null),
    ),
    unstarted: maxByPerKey(
      collectAll((each) => each.unstarted),
      ({ id }) => id,
      () => 0,
    ),
    heat: maxByPerKey(
      collectAll((each) => each.heat),
      (each) => `${each.of} ${each.store} ${each.regions === null}`,
      () => 0,
    ),
    logs: collectAll((each) => each.logs).sort((a, b) => (a.atMs ?? 0) - (b.atMs ?? 0)),
    actors: maxByPerKey(
      collectAll((each) => each.actors),
      ({ id }) => id,
      () => 0,
    ),
  };
}

/** Groups stores by their value of `label`, ignoring case as PD does. Each zone takes the spelling of its first store. */
export function groupStoresByLabel(
  label: string,
  stores: readonly Store[],
): ReadonlyMap<string, readonly Store[]> {
  const labelValueOf = (store: Store): string => store.labels.get(label) ?? '';
  return new Map(
    [...groupBy(stores, (store) => labelValueOf(store).toLowerCase()).values()]
      .map((members) => [labelValueOf(members[0]), members] as const)
      .sort(([a], [b]) => compareText(a, b)),
  );
}

/** How far the replicas per Region, computed from the stores' counts, may be from a whole number. */
export const REPLICA_COUNT_TOLERANCE = 0.25;

/** Returns the stores' total replicas divided by their total leaders, since each Region has one leader. Null if the counts cannot be right. */
export function replicasPerRegion(stores: readonly Store[]): number | null {
  const replicasPerLeader =
    sum(stores, ({ replicas }) => replicas ?? NaN) / sum(stores, ({ leaders }) => leaders ?? NaN);
  return replicasPerLeader >= 1 && replicasPerLeader <= stores.length ? replicasPerLeader : null;
}

/**
 * Returns 5 or 7 if the stores' replica counts show that many replicas per Region, and so that many voters. An even number is ignored,
 * since it more likely includes a learner.
 */
function countedVoters(stores: readonly Store[]): number | undefined {
  const replicaCount = replicasPerRegion(stores) ?? 0;
  return [5, 7].find((voters) => Math.abs(replicaCount - voters) <= REPLICA_COUNT_TOLERANCE);
}

/**
 * Returns the newest report of each Region, in key order. If ranges overlap, a split or merge happened between two answers, and the higher
 * version wins.
 */
function newestRegions(reports: readonly Region[]): Region[] {
  const sortedRegions = maxByPerKey(
    reports,
    ({ id }) => id,
    ({ version, confVer, start }) => (start === null ? -1 : version + confVer),
  ).sort((a, b) => compareText(a.start ?? '~', b.start ?? '~') || a.id - b.id);
  const keptRegions: Region[] = [];
  for (const region of sortedRegions) {
    const last = keptRegions.at(-1);
    const end = last?.end ?? null;
    if (last === undefined || end === null || region.start === null || (end !== '' && end <= region.start))
      keptRegions.push(region);
    else if (region.version > last.version) keptRegions[keptRegions.length - 1] = region;
  }
  return keptRegions;
}

/** Returns the Regions that do not begin where the previous one ends, and the last Region if it ends before the key space does. */
function holesIn(regions: readonly Region[]): Region[] {
  return regions.filter(
    ({ start, end }, i) =>
      start === null ||
      start !== (i === 0 ? '' : regions[i - 1]?.end) ||
      (i === regions.length - 1 && end !== ''),
  );
}

export { isTiflash };

/**
 * True if a store no longer responds, or is missing from a complete list of stores. PD calls a store Offline whether it runs or not, and
 * lists no tombstones unless asked.
 */
export function isStoreDead(id: number, imported: ImportedCluster): boolean {
  const store = imported.stores.get(id);
  if (store === undefined) return imported.whole.has('store');
  return store.state === 'Offline' ? store.silentMs > MINUTE : store.state !== 'Up';
}

/** True if a store has been silent for `max-store-down-time`. PD does not report this for a store that is Offline. */
export function isStoreDown({ state, silentMs }: Store, { settings }: ImportedCluster): boolean {
  return state === 'Down' || (state === 'Offline' && silentMs > settings.storeDownMs);
}

export function zoneOfStore(store: number, imported: ImportedCluster): string {
  const name = imported.stores.get(store)?.labels.get(imported.zoneLabel ?? '') ?? '';
  return imported.zoneNames.get(name.toLowerCase()) ?? name;
}

/** Says which stores have no known zone; false when all have one. */
export function missingZonesNote({
  zoneLabel,
  zones,
  labels,
  tikv,
  isInvented,
}: ImportedCluster): Sentence | false {
  if (zoneLabel === null && !isInvented && tikv.some(({ lacks }) => lacks?.labels)) return ['missing.labels'];
  if (zoneLabel === null) return ['missing.zones', labels.join(', ')];
  const stores = zones.get('');
  return stores !== undefined && ['missing.label', idsOf(stores), zoneLabel];
}

export const replicaStoresOf = ({ voters, learners }: Region): readonly number[] =>
  learners.length === 0 ? voters : [...voters, ...learners];

/**
 * True if PD runs this scheduler and has not paused it. Without a complete list of schedulers, the scheduler is assumed to run, as PD's
 * default ones do.
 */
export function runsScheduler(scheduler: string, imported: ImportedCluster): boolean {
  return (
    !imported.paused.includes(scheduler) &&
    (!imported.whole.has('scheduler') || imported.schedulers.includes(scheduler))
  );
}

export const logLinesOf = (kind: LogKind, imported: ImportedCluster): LogLine[] =>
  imported.logs.filter((line) => line.kind === kind);

/** Returns the newest log line of one kind for each combination of values of the fields `names`. */
export const newestLogLines = (
  kind: LogKind,
  names: readonly string[],
  imported: ImportedCluster,
): LogLine[] =>
  maxByPerKey(
    logLinesOf(kind, imported),
    ({ fields }) => names.map((name) => fields[name]).join(),
    ({ atMs }) => atMs ?? 0,
  );

/** Returns the newest log line of one kind for each Region, by Region id. */
export function logLinesByRegion(kind: LogKind, imported: ImportedCluster): Map<number, LogLine> {
  const lines = new Map(logLinesOf(kind, imported).map((line) => [Number(line.fields['regionid']), line]));
  lines.delete(Number.NaN);
  return lines;
}
