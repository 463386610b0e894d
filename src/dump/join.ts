import { maxByPerKey, groupBy, maxBy, filterByNonNullFields, sum } from './lists.ts';
import { generateRegionsForNewStores } from './generated-regions.ts';
import { emptyParsedText, isTiflash } from './read/parsed-text.ts';
import type {
  ListCompleteness,
  PastedContentKind,
  ParsedText,
  Region,
  PartialRegionInfo,
  ServerKnownByAddress,
  Store,
} from './read/parsed-text.ts';
import { fallbackLeader } from './read/regions.ts';
import { storesLackLeaders } from './unreported.ts';

/** Merges texts that each describe part of a store or a Region. Stores and Regions are matched by id, and servers by address. */

/** Returns the host of an address, such as `10.0.0.1` for `10.0.0.1:20160`. */
export const hostOfAddress = ({ address }: Pick<Store, 'address'>): string =>
  address.replace(/:\d+$/, '').toLowerCase();

/**
 * Returns the newest report of each store, or the last one pasted. Missing fields are filled from the other reports; sizes and counts only
 * from reports that are not known to be older.
 */
export function mergeStoreReports<S extends Store>(reports: readonly S[], keyOf: (store: S) => unknown): S[] {
  return [...groupBy(reports, keyOf).values()].map((group) =>
    group
      .toSorted((a, b) => (a.heartbeatMs ?? 0) - (b.heartbeatMs ?? 0))
      .reduce((older, newer) => {
        const figuresSource =
          older.heartbeatMs === null || older.heartbeatMs === newer.heartbeatMs ? older : newer;
        const { state = false, labels = false } = newer.lacks ?? {};
        return {
          ...newer,
          address: newer.address || older.address,
          version: newer.version || older.version,
          ...(state ? { state: older.state, silentMs: older.silentMs } : {}),
          ...(labels ? { labels: new Map([...older.labels, ...newer.labels]) } : {}),
          lacks: {
            ...newer.lacks,
            state: state && older.lacks?.state === true,
            labels: labels && older.lacks?.labels === true,
          },
          regionWeight: newer.regionWeight ?? older.regionWeight,
          ...figuresOf(newer, figuresSource),
        };
      }),
  );
}

function figuresOf(store: Store, fallback: Store) {
  const { capacity, available } = store.capacity === 0 ? fallback : store;
  return {
    capacity,
    available,
    used: store.used ?? fallback.used,
    leaders: store.leaders ?? fallback.leaders,
    leaderMib: store.leaderMib ?? fallback.leaderMib,
    replicas: store.replicas ?? fallback.replicas,
    replicaMib: store.replicaMib ?? fallback.replicaMib,
  };
}

/** The kinds of text that name no store and no Region by id, so that ids can be made up without colliding. */
const WITHOUT_IDS: readonly PastedContentKind[] = [
  'layout',
  'config',
  'rules',
  'rule-groups',
  'policies',
  'replication-mode',
];

/** The PD settings for a topology file that gives none: no isolation, and three replicas. */
const LAYOUT_DEFAULTS = [
  ['location-labels', ''],
  ['max-replicas', '3'],
] as const;

/**
 * Returns the parsed texts between two synthetic ones, given that later texts override earlier ones. The first holds values that any pasted
 * text may override, and the last holds what was merged from several texts.
 */
export function mergeParsedTexts(pasted: readonly ParsedText[]) {
  const [first, last] = [emptyParsedText(''), emptyParsedText('')];
  const { members, servers, extent } = serversOf(pasted);
  const listedStores = mergeStoreReports(
    pasted.flatMap(({ stores }) => stores),
    ({ id }) => id,
  );
  const isListComplete = (kind: PastedContentKind): boolean =>
    [...pasted, last].some(({ whole }) => whole.has(kind));
  const isLikelyComplete = (kind: PastedContentKind): boolean =>
    pasted.some(({ likelyWhole }) => likelyWhole.has(kind));
  const setCompleteness = (kind: 'store' | 'region', verdict: ListCompleteness): void => {
    if (verdict !== 'part') last.whole.add(kind);
    if (verdict === 'likely') last.assumed.push([`assumed.all-${kind}s`]);
  };

  const mayNumber = !namesStores(pasted) && !isListComplete('store') && !isLikelyComplete('store');
  const { matched, numbered, unmatched, isCovered } = matchServers(servers, listedStores, mayNumber);
  for (const store of [...matched, ...numbered]) first.stores.push(store);
  if (first.stores.length > 0) last.kinds.add('store');
  if (unmatched[0] !== undefined)
    last.assumed.push(['assumed.unmatched', unmatched[0].address, unmatched.length - 1]);
  if (!isListComplete('store'))
    setCompleteness('store', areAllStores(isCovered ? extent : 'part', isLikelyComplete('store')));

  const stores = mergeStoreReports([...first.stores, ...listedStores], ({ id }) => id);
  const details = mergedDetails(pasted.flatMap((each) => each.details));
  const regions = maxByPerKey(
    pasted.flatMap((each) => each.regions.filter(({ lacks }) => lacks !== undefined)),
    ({ id }) => id,
    () => 0,
  );
  if (!isListComplete('region') && isLikelyComplete('region') && isListComplete('store'))
    setCompleteness('region', areAll(regions, stores));
  for (const region of completed(regions, details, stores, isListComplete('region')))
    last.regions.push(region);

  for (const [name, value] of pasted.flatMap(({ plannedConfig }) => [...plannedConfig]))
    first.config.set(name, value);
  const isInvented =
    numbered.length > 0 &&
    listedStores.length === 0 &&
    isListComplete('store') &&
    pasted.every(({ kinds }) => [...kinds].every((kind) => WITHOUT_IDS.includes(kind)));
  if (isInvented) {
    for (const [name, value] of LAYOUT_DEFAULTS) if (!first.config.has(name)) first.config.set(name, value);
    for (const region of generateRegionsForNewStores([first, ...pasted], stores)) last.regions.push(region);
  }
  return { readings: [first, ...pasted, last], members, details, isInvented };
}

/** True if a pasted text refers to stores by id, so that made-up store ids could collide with real ones. */
function namesStores(pasted: readonly ParsedText[]): boolean {
  return pasted.some(
    ({ kinds, evicted, granted }) =>
      kinds.has('region') || kinds.has('operator') || kinds.has('hot') || evicted.length + granted.length > 0,
  );
}

/**
 * Matches servers, which are known only by address, to the listed stores, and gives them those stores' ids. The remaining servers get new
 * ids if `mayNumber` says that is safe, and otherwise stay unmatched.
 */
function matchServers(
  servers: readonly ServerKnownByAddress[],
  listed: readonly Store[],
  mayNumber: boolean,
) {
  const matchedStores: Store[] = [];
  const otherServers: ServerKnownByAddress[] = [];
  for (const server of servers) {
    // Earlier stores on the same machine had the same address, so take the newest store that is no tombstone.
    const store = maxBy(
      listed.filter((each) => isAtServerAddress(each, server)),
      ({ id, state }) => (state === 'Tombstone' ? 0 : id),
    );
    if (store === undefined) otherServers.push(server);
    else matchedStores.push({ ...server, id: store.id });
  }
  const coversListedStores = listed.every(
    (store) => store.state === 'Tombstone' || servers.some((server) => isAtServerAddress(store, server)),
  );
  const addsStores = coversListedStores && mayNumber;
  const lastId = maxBy(listed, ({ id }) => id)?.id ?? 0;
  const numberedStores = (addsStores ? otherServers : []).map((server, i): Store => ({
    ...server,
    id: lastId + i + 1,
    lacks: { ...server.lacks, id: true },
  }));
  const unmatchedServers = addsStores ? [] : otherServers.filter(({ state }) => state !== 'Tombstone');
  return {
    matched: matchedStores,
    numbered: numberedStores,
    unmatched: unmatchedServers,
    isCovered: servers.length > 0 && coversListedStores && unmatchedServers.length === 0,
  };
}

/**
 * Returns whether all stores of the cluster are known. It takes the more confident of two answers: that of the pasted server list and that
 * of the store list.
 */
function areAllStores(ofServers: ListCompleteness, isListLikely: boolean): ListCompleteness {
  return ofServers === 'part' && isListLikely ? 'likely' : ofServers;
}

export function isAtServerAddress(
  store: Store,
  server: Pick<ServerKnownByAddress, 'address' | 'ports'>,
): boolean {
  const { address } = store;
  // In Kubernetes, a store's address starts with its pod's name.
  if (address === server.address || address.startsWith(`${server.address}.`)) return true;
  return (
    server.ports.some((port) => address.endsWith(`:${port}`)) &&
    hostOfAddress(store) === hostOfAddress(server)
  );
}

/**
 * Merges the lists of servers. The last complete list decides which servers exist, and a list of running servers wins over a topology file.
 * The other lists fill in missing fields.
 */
function serversOf(pasted: readonly ParsedText[]) {
  const lists = pasted
    .flatMap(({ serverLists }) => serverLists)
    .sort((a, b) => Number(b.isPlanned) - Number(a.isPlanned));
  const allServers = lists.flatMap(({ servers }) => servers);
  const serversOfList = (
    list: (typeof lists)[number] | undefined,
    isMember: boolean,
  ): ServerKnownByAddress[] => {
    const isWanted = ({ role }: ServerKnownByAddress): boolean => (role === 'pd') === isMember;
    const known =
      list === undefined
        ? allServers
        : lists
            .slice(list.isPlanned ? 0 : lists.indexOf(list))
            .filter((each) => each === list || each.isPlanned === list.isPlanned)
            .flatMap(({ servers }) => servers);
    const keyOf = (server: ServerKnownByAddress): string | undefined =>
      known.find((each) => isAtServerAddress(server, each))?.address;
    const matchedServers = allServers.filter((server) => isWanted(server) && keyOf(server) !== undefined);
    return mergeStoreReports(matchedServers, keyOf);
  };
  const ofStores = lists.findLast(
    ({ extent, servers }) => extent !== 'part' && servers.some(({ role }) => role === 'tikv'),
  );
  const ofMembers = lists.findLast(
    ({ hasAllMembers, servers }) => hasAllMembers && servers.some(({ role }) => role === 'pd'),
  );
  return {
    servers: serversOfList(ofStores, false),
    members: ofMembers === undefined ? [] : serversOfList(ofMembers, true),
    extent: ofStores?.extent ?? 'part',
  };
}

/** The share by which a list of Regions may fall short of the stores' counts, because Regions split and merge between two queries. */
const COUNT_SLACK = 0.02;

/** Returns whether a list of Regions without keys is complete, by comparing it with the stores' counts. */
function areAll(regions: readonly Region[], stores: readonly Store[]): ListCompleteness {
  const tikvStores = stores.filter((store) => store.state !== 'Tombstone' && !isTiflash(store));
  const countsAgree = (listed: number, counted: number) =>
    listed >= (1 - COUNT_SLACK) * counted ? 'all' : 'part';
  if (tikvStores.every(({ leaders }) => leaders !== null) && !storesLackLeaders(tikvStores))
    return countsAgree(
      regions.length,
      sum(filterByNonNullFields(tikvStores, 'leaders'), ({ leaders }) => leaders),
    );
  const replicaStoreIds = regions.flatMap(({ voters, learners }) => [...voters, ...learners]);
  if (tikvStores.every(({ replicas }) => replicas !== null))
    return countsAgree(
      replicaStoreIds.length,
      sum(filterByNonNullFields(tikvStores, 'replicas'), ({ replicas }) => replicas),
    );
  return regions.length >= tikvStores.length &&
    tikvStores.every(({ id, state }) => state !== 'Up' || replicaStoreIds.includes(id))
    ? 'likely'
    : 'part';
}

function mergedDetails(details: readonly PartialRegionInfo[]): ReadonlyMap<number, PartialRegionInfo> {
  const mergedRegions = new Map<number, PartialRegionInfo>();
  for (const detail of details) mergedRegions.set(detail.id, { ...mergedRegions.get(detail.id), ...detail });
  return mergedRegions;
}

/** Completes Regions from a SQL table or from jq: sizes and keys come from other tables, and replicas on TiFlash become learners. */
function completed(
  regions: readonly Region[],
  details: ReadonlyMap<number, PartialRegionInfo>,
  stores: readonly Store[],
  isWhole: boolean,
): Region[] {
  const tiflash = new Set(stores.filter(isTiflash).map(({ id }) => id));
  // In a complete list, keys for only some Regions would look like holes between them.
  const takesKeys = !isWhole || regions.every(({ id, start }) => (details.get(id)?.start ?? start) !== null);
  return regions.map((region) => {
    const {
      leader: named,
      down: _down,
      pending: _pending,
      ...detail
    } = details.get(region.id) ?? { id: region.id };
    const learners = region.voters.filter((id) => tiflash.has(id));
    const voters =
      learners.length < region.voters.length ? region.voters.filter((id) => !tiflash.has(id)) : region.voters;
    const hasLeader = region.lacks?.leader !== true;
    const leader = hasLeader ? region.leader : (named ?? 0);
    const isLeaderKnown = hasLeader || voters.includes(leader);
    return {
      ...region,
      ...detail,
      voters,
      learners: voters === region.voters ? region.learners : [...region.learners, ...learners],
      ...(takesKeys ? {} : { start: region.start, end: region.end }),
      leader: isLeaderKnown ? leader : fallbackLeader(region.id, voters),
      lacks: { ...region.lacks, leader: !isLeaderKnown },
    };
  });
}
