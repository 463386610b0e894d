import { asStoreId } from '../../model/ids.ts';
import type { StoreId } from '../../model/ids.ts';
import { US_PER_S } from '../../model/time.ts';
import type { RegionSpec, ScenarioDoc, StoreSpec } from '../../scenario/document/document.ts';
import { IMPORTED_EVICTION_AT } from '../../scenario/document/imported-state.ts';
import { FIRST_NEW_ID_MAX } from '../../scenario/document/ids.ts';
import { LIMITS } from '../../scenario/document/limits.ts';
import { parseScenario } from '../../scenario/document/parse.ts';
import { isStoreDead, isStoreDown, replicaStoresOf, missingZonesNote, zoneOfStore } from '../cluster.ts';
import type { ImportedCluster } from '../cluster.ts';
import type { ClusterChangePlan } from '../plan/index.ts';
import { withoutFalse } from '../questions/fact.ts';
import type { ConditionalList, Outage } from '../questions/fact.ts';
import { isPdMemberLiving, zoneOfPdMember } from '../questions/loss-members.ts';
import { sortedUnique, idsOf, sum, maxBy } from '../lists.ts';
import type { Store } from '../read/parsed-text.ts';
import { hasMajority, unresponsiveStoresOf, votersOf } from '../voting.ts';
import { englishSentences } from '../words/index.ts';
import type { Sentence, SentenceCatalogue } from '../words/index.ts';
import { importedRunCaptions } from './captions.ts';
import { anonymizedKeys, readableKeys } from './boundaries.ts';
import { systemConfigOfCluster, FIRST_PD_ROUND_US } from './config.ts';
import { simulatedDisksOf } from './disks.ts';
import type { SimulatedDisks } from './disks.ts';
import { scenarioPlacementRules } from './placement.ts';
import { regionGroupMib, groupRegions } from './region-groups.ts';
import type { RegionGroup } from './region-groups.ts';
import { planSimulationSettings } from './simulation-settings.ts';
import { scaledStoreLimits, storeLimitOverrides } from './store-limits.ts';
import { DOCUMENT_VERSION } from '../../scenario/document/upgrades.ts';

export interface SimulationOptions {
  /** Keeps the real names of zones and keys in the scenario. Addresses and changefeeds are never included. */
  readonly keepNames?: boolean;
  readonly outage?: Outage | undefined;
  /** A planned change to the same imported cluster, for the run to simulate. */
  readonly plan?: ClusterChangePlan | undefined;
  /** The language of the title and the captions. */
  readonly words?: SentenceCatalogue;
}

/** A scenario with notes on how it differs from the real cluster, or the reason why none could be built. */
export type ImportedScenarioResult =
  | { readonly scenario: ScenarioDoc; readonly notes: readonly Sentence[] }
  | { readonly scenario: null; readonly why: Sentence };

const PD_MEMBERS_MAX = 5;
const UNTIL_US = 30 * US_PER_S;
const REHEARSAL_THREADS = 8;
/** The approximate sum of the weights of the workload's key ranges, if the texts report any traffic. */
const WEIGHTS = 100_000;
/** The highest `region_weight` of a store that a scenario accepts. */
const WEIGHT_MAX = 1_000_000;

/**
 * Converts an imported cluster to a scenario, with replicas and leaders on the same stores as in reality. If there are too many Regions,
 * adjacent ones are grouped and take the placement of one member.
 */
export function scenarioOfImportedCluster(
  pasted: ImportedCluster,
  { keepNames = false, outage, plan, words = englishSentences }: SimulationOptions = {},
): ImportedScenarioResult {
  const imported = plan?.changed ?? pasted;
  const voting = sortedUnique(imported.regions.flatMap(votersOf));
  const listed = [...imported.stores.values()].filter(({ state }) => state !== 'Tombstone');
  const stores = sortedUnique([...idsOf(listed), ...voting]);
  const why = whyNoSimulation(imported, voting, stores, plan);
  if (why !== null) return { scenario: null, why };

  const { groups, alone, groupSize } = groupRegions(imported, LIMITS.regions, outage?.stores);
  const starts = groups.slice(1).map(({ members }) => members[0].start ?? '');
  const spelled = keepNames ? readableKeys(starts) : null;
  const splitKeys = spelled ?? anonymizedKeys(starts);
  const zones = zonesOf(imported, keepNames);
  const { idOf, nameOf } = zones;
  // Put the clients outside the failing zone, so that they can observe the outage. Put PD's first member there too, unless the real zones
  // of PD's members are used.
  const homes = zones.names
    .toSorted((a, b) => Number(a === outage?.zone) - Number(b === outage?.zone))
    .map(idOf);
  const { isKnown: isPdKnown, dead: deadMembers, ...pd } = pdOf(imported, zones, homes);
  const here = (ids: readonly number[]) => ids.filter((id) => stores.includes(id)).map(asStoreId);
  const dead = stores.filter((id) => isStoreDead(id, imported));
  const leaving = leavingOf(listed, plan);
  const { labelsOf, ...placement } = scenarioPlacementRules(
    imported,
    groups,
    splitKeys,
    zones.areOwn ? idOf : null,
  );
  // Down stores count as down from the start: PD has already waited for max-store-down-time, and moves nothing to them.
  const down = idsOf(listed.filter((store) => isStoreDown(store, imported)));
  const disks = simulatedDisksOf(imported, groups);
  const usual = systemConfigOfCluster(imported, groups.length);
  const {
    config,
    limits,
    notes: ofPlan,
    commands: planned,
    ...rehearsed
  } = plan === undefined
    ? { config: usual, limits: scaledStoreLimits(imported, groups, 1), notes: [], commands: [] }
    : planSimulationSettings(plan, groups, disks, usual);

  const parsed = parseScenario({
    v: DOCUMENT_VERSION,
    id: 'imported',
    ...headingOf(imported, words),
    cluster: {
      azs: zones.names.map((zone) => ({ id: idOf(zone), name: nameOf(zone) })),
      stores: stores.map((id) => ({
        az: idOf(zoneOfStore(id, imported)),
        ...(Object.keys(labelsOf(id)).length > 0 ? { labels: labelsOf(id) } : {}),
        ...(imported.stores.has(id) && !pasted.stores.has(id) ? {} : { realId: id }),
        ...(pasted.stores.get(id)?.lacks?.id === true ? { isIdAssumed: true } : {}),
        ...spaceOf(id, disks, imported),
        ...storeLimitOverrides(limits, id, leaving.includes(id)),
        ...(down.includes(id) ? { down: true } : {}),
        ...(leaving.includes(id) ? { offline: true } : {}),
      })),
      splitKeys,
      regions: groups.map((group) => regionOf(group, here, imported)),
      firstNewIds: firstNewIdsOf(pasted, voting),
      replicas: Math.min(imported.settings.maxReplicas, stores.length),
      ...placement,
      pd,
      etcd: null,
      clientAz: homes[0],
    },
    config: { ...config, pd: { ...config.pd, storeLimitPerMinute: limits.usual } },
    workload: [workloadOf(rangesOf(groups, splitKeys, imported), plan)],
    commands: [
      ...kills(0, here(dead)),
      ...deadMembers.map((member) => ({ at: 0, do: 'kill', process: `pd-${member}` })),
      ...planned,
      ...here(imported.evicted).map((store) => ({ at: IMPORTED_EVICTION_AT, do: 'evictLeader', store })),
      ...(outage === undefined ? [] : outageCommands(outage, zones, dead, here)),
    ],
    beats: importedRunCaptions(
      imported,
      groups,
      groupSize,
      words,
      outage,
      'rehearsal' in rehearsed ? rehearsed.rehearsal : undefined,
    ),
    untilUs: UNTIL_US,
    rate: 0.25,
    ...rehearsed,
  });
  if (!parsed.ok) return { scenario: null, why: ['run.invalid', parsed.error] };
  const notes = withoutFalse<Sentence>([
    imported.isInvented && ['layout.invented', imported.regions.length],
    ...ofPlan,
    groupSize > 1 && ['run.reduced', imported.regions.length, groups.length, alone, groupSize],
    renamedZones(zones, keepNames),
    spelled === null && ['run.keys-replaced'],
    diskNote(disks, imported),
    ...departures(imported, stores, dead, leaving),
    ['run.assumed', isPdKnown],
  ]);
  return { scenario: parsed.value, notes };
}

/** Returns the first ids for new stores and Regions. They exceed all pasted ids, including those of objects that are not simulated. */
function firstNewIdsOf({ stores, regions }: ImportedCluster, voting: readonly number[]) {
  const idAfter = (ids: readonly number[]): number => 1 + (maxBy(ids, Number) ?? 0);
  return { store: idAfter([...stores.keys(), ...voting]), region: idAfter(idsOf(regions)) };
}

function whyNoSimulation(
  imported: ImportedCluster,
  voting: readonly number[],
  stores: readonly number[],
  plan: ClusterChangePlan | undefined,
): Sentence | null {
  // Do not simulate a change that PD refuses: its run would end at once, as if the change were complete.
  if (plan?.refusal) return ['plan.refused', plan.refusal.stores];
  if (
    imported.tikv.length === 0 ||
    (!imported.whole.has('store') && voting.some((id) => !imported.stores.has(id)))
  )
    return ['run.needs-stores'];
  const keyless = imported.regions.find(({ start }) => start === null);
  // Regions from SQL tables and excerpts, which set `lacks.roles`, never had keys, so missing keys are no error there.
  if (keyless !== undefined && keyless.lacks?.roles === undefined) return ['run.needs-keys', keyless.id];
  if (!imported.whole.has('region')) return ['run.needs-regions'];
  if (!voting.some((id) => imported.stores.has(id))) return ['run.other-cluster'];
  const next = firstNewIdsOf(imported, voting);
  if (next.store > FIRST_NEW_ID_MAX) return ['run.id-too-high', 'store', next.store - 1, FIRST_NEW_ID_MAX];
  if (next.region > FIRST_NEW_ID_MAX) return ['run.id-too-high', 'Region', next.region - 1, FIRST_NEW_ID_MAX];
  return stores.length > LIMITS.stores ? ['run.too-many-stores', stores.length, LIMITS.stores] : null;
}

function headingOf(
  { isInvented, tikv, regions }: ImportedCluster,
  words: SentenceCatalogue,
): Pick<ScenarioDoc, 'title' | 'shows'> {
  return {
    title: words[isInvented ? 'story.layout' : 'story.title'],
    shows: words[isInvented ? 'story.invented' : 'story.shows'](tikv.length, regions.length),
  };
}

/** The real zones that are simulated, with the id and the name that each gets. */
interface Zones {
  /** The real names of the zones; just '' if there are more zones than a scenario can have. */
  readonly names: readonly string[];
  /** True if every store has a zone, and each real zone is simulated as a separate zone. */
  readonly areOwn: boolean;
  readonly idOf: (zone: string) => string;
  readonly nameOf: (zone: string) => string;
}

function zonesOf(imported: ImportedCluster, keepNames: boolean): Zones {
  const names = imported.zones.size > LIMITS.azs ? [''] : [...imported.zones.keys()];
  return {
    names,
    areOwn: names.length === imported.zones.size && !names.includes(''),
    idOf: (zone) => `az-${Math.max(0, names.indexOf(zone)) + 1}`,
    nameOf: (zone) => {
      if (zone === '') return 'no zone label';
      return keepNames ? zone : `Zone ${names.indexOf(zone) + 1}`;
    },
  };
}

function renamedZones({ names, nameOf }: Zones, keepNames: boolean): Sentence | false {
  const renamed = keepNames ? [] : names.filter((zone) => zone !== '');
  return renamed.length > 0 && ['run.renamed', renamed.map((zone) => `${zone} → ${nameOf(zone)}`).join(', ')];
}

/**
 * Places PD's members in their real zones, if all of those are known and a scenario can have that many members. Otherwise spreads an odd
 * number of members over the zones `homes`. `dead` has the numbers of the real members that are down.
 */
function pdOf(imported: ImportedCluster, { names, idOf }: Zones, homes: readonly string[]) {
  const real = imported.members.map((member) => zoneOfPdMember(member, imported));
  const isKnown =
    real.length > 0 &&
    real.length <= LIMITS.pdMembers &&
    real.every((zone) => zone !== '' && names.includes(zone));
  const members = Math.min(PD_MEMBERS_MAX, homes.length + 1 - (homes.length % 2));
  const [zone, ...otherZones] = isKnown
    ? real.map(idOf)
    : Array.from({ length: members }, (_, i) => homes[i % homes.length]);
  const dead = isKnown
    ? imported.members.flatMap((member, i) => (isPdMemberLiving(member) ? [] : i + 1))
    : [];
  return { az: zone, otherAzs: otherZones, isKnown, dead };
}

function spaceOf(
  id: number,
  { byStore }: SimulatedDisks,
  imported: ImportedCluster,
): Pick<StoreSpec, 'disk' | 'regionWeight'> {
  const disk = byStore.get(id);
  const regionWeight = Math.min(WEIGHT_MAX, Math.max(0, imported.stores.get(id)?.regionWeight ?? 1));
  return { ...(disk === undefined ? {} : { disk }), ...(regionWeight === 1 ? {} : { regionWeight }) };
}

function diskNote({ byStore }: SimulatedDisks, { stores }: ImportedCluster): Sentence | false {
  if (byStore.size === 0) return ['run.no-disks'];
  const guessed = [...byStore.keys()].filter((id) => stores.get(id)?.used === null);
  return guessed.length > 0 && ['run.no-used-size', guessed];
}

/**
 * Returns the stores that are Offline in the run. With a planned change, these include stores that PD has removed but that still hold
 * replicas, and exclude Down stores that the change does not remove. A rolling restart has none.
 */
function leavingOf(listed: readonly Store[], plan: ClusterChangePlan | undefined): readonly number[] {
  if (plan === undefined) return idsOf(listed.filter(({ state }) => state === 'Offline'));
  const staysDown = (id: number): boolean =>
    plan.imported.stores.get(id)?.state === 'Down' && !plan.change.remove.includes(id);
  return plan.restart === null
    ? idsOf(plan.stores.filter(({ id, is }) => is === 'leaving' && !staysDown(id)))
    : [];
}

function kills(at: number, stores: readonly number[]) {
  return stores.map((id) => ({ at, do: 'kill', process: `store-${id}` }));
}

function outageCommands(
  { zone, stores }: Outage,
  zones: Zones,
  dead: readonly number[],
  here: (ids: readonly number[]) => StoreId[],
) {
  if (zone !== undefined && zones.names.length > 1)
    return [{ at: FIRST_PD_ROUND_US, do: 'killAz', az: zones.idOf(zone) }];
  return kills(FIRST_PD_ROUND_US, here(stores.filter((id) => !dead.includes(id))));
}

/** Converts a group of real Regions to one simulated Region. `here` leaves out the stores that are not simulated. */
function regionOf(
  group: RegionGroup,
  here: (ids: readonly number[]) => StoreId[],
  imported: ImportedCluster,
): RegionSpec {
  const { members, representative } = group;
  const learners = here(representative.learners);
  const pending = here(
    replicaStoresOf(representative).filter(
      (id) =>
        representative.pending.includes(id) || unresponsiveStoresOf(representative, imported).includes(id),
    ),
  );
  const down = here(
    votersOf(representative).filter((id) => representative.down.includes(id) && !isStoreDead(id, imported)),
  );
  const outgoing = here(representative.outgoing);
  return {
    voters: here(representative.voters),
    ...(down.length > 0 ? { down } : {}),
    ...(outgoing.length > 0 ? { outgoing } : {}),
    ...(learners.length > 0 ? { learners } : {}),
    ...(pending.length > 0 ? { pending } : {}),
    leader: here(representative.voters.filter((id) => id === representative.leader))[0] ?? 0,
    mib: regionGroupMib(group),
    keys: sum(members, ({ keys }) => keys),
    realId: members[0].id,
    ...(members.length > 1 ? { standsFor: members.length } : {}),
  };
}

function workloadOf(ranges: ReturnType<typeof rangesOf>, plan: ClusterChangePlan | undefined) {
  // The simulation of a planned change is longer than a plain run, and is faster while most Regions hibernate, so it gets few client
  // threads.
  const extent = plan === undefined ? { endAtUs: UNTIL_US - 5 * US_PER_S } : { threads: REHEARSAL_THREADS };
  return { kind: 'ranges', id: 'load', ranges, ...extent };
}

function rangesOf(groups: readonly RegionGroup[], splitKeys: readonly string[], imported: ImportedCluster) {
  const flow = sum(imported.regions, ({ written, read }) => written + read);
  return groups
    .map(({ members }, i) => {
      const weight = (of: 'written' | 'read'): number =>
        flow === 0 ? members.length : Math.round((WEIGHTS * sum(members, (each) => each[of])) / flow);
      return { from: splitKeys[i - 1] ?? '', puts: weight('written'), gets: weight('read') };
    })
    .filter(({ puts, gets }) => puts + gets > 0);
}

/** Returns notes on what the simulation leaves out or has to assume. */
function departures(
  imported: ImportedCluster,
  stores: readonly number[],
  dead: readonly number[],
  leaving: readonly number[],
): ConditionalList<Sentence> {
  const leftOut = [...imported.stores.values()].filter(({ id }) => !stores.includes(id));
  const removed = stores.filter((id) => (imported.stores.get(id)?.state ?? 'Tombstone') === 'Tombstone');
  const recovering = imported.regions.filter(
    (region) =>
      hasMajority({ ...region, down: [], outgoing: [] }, imported) &&
      (region.leader === 0 ||
        region.outgoing.length > 0 ||
        [...region.down, ...region.pending].some((id) => !isStoreDead(id, imported))),
  );
  return [
    dead.length > 0 && ['run.dead', dead],
    leaving.length > 0 && ['run.offline', leaving],
    missingZonesNote(imported),
    imported.zones.size > LIMITS.azs && ['run.one-zone', imported.zones.size, LIMITS.azs],
    leftOut.length > 0 && ['run.left-out', leftOut.length],
    removed.length > 0 && ['run.removed', removed],
    imported.regions.some(({ start }) => start === null) && ['run.keyless'],
    recovering.length > 0 && ['run.recovers', idsOf(recovering)],
    imported.regions.every(({ written, read }) => written + read === 0) && ['run.even-load'],
  ];
}
