import { readKey } from '../keys.ts';
import { maxByPerKey, groupBy, maxBy, filterByNonNullFields, sum, unique } from '../lists.ts';
import { SECOND } from '../time.ts';
import { cellFormatsOf, parseTableCellsInPlace } from './cells.ts';
import type { CellFormats } from './cells.ts';
import { asJsonFields, asJsonArray, asNonNegativeNumber, asJsonText } from './json.ts';
import type { JsonFields } from './json.ts';
import { reportParseProblem, reportBadEntry, reportBadCell } from './parsed-text.ts';
import type {
  ListCompleteness,
  CellLocation,
  ParsedText,
  Region,
  PartialRegionInfo,
  Store,
} from './parsed-text.ts';
import { PEERS_PER_REGION_MAX, fallbackLeader } from './regions.ts';
import { serverAtAddress } from './servers.ts';
import { storeJsonOfRow, readStore, readStores, STORE_CELL_FORMATS } from './stores.ts';

/** Reads flat records with any selection of fields: the rows of TiDB's tables, and what jq or grep leave of PD's output. */

export type RecordKind = 'stores' | 'addresses' | 'peers' | 'regions' | 'details' | 'servers' | 'settings';

/** What is known about a list of records from its command and from how it ends. */
export interface PastedRecordsContext {
  readonly extent: ListCompleteness;
  /** The SQL statement above the records; '' if none was pasted. */
  readonly query: string;
  /** For a table, maps a row's index to its line number. */
  readonly lineOf?: ((index: number) => number) | undefined;
  readonly hasSemicolons?: boolean;
}

const OF_STORES = ['store_state_name', 'state_name', 'store_state', 'leader_count', 'region_count'];
const OF_DISKS = ['capacity', 'available', 'label', 'labels', 'leader_size', 'region_size'];
const OF_REGIONS = ['start_key', 'approximate_size', 'approximate_keys', 'written_bytes', 'leader_store_id'];
const STORE_LISTS = ['peer_stores', 'stores', 'store_ids', 'peers', 'voters'];

const OF_STORE_ROWS: CellFormats = new Map([
  ...cellFormatsOf({ id: 'store_id id', state: 'status' }),
  ...STORE_CELL_FORMATS,
]);
const OF_REGION_ROWS = cellFormatsOf({
  id: 'region_id id',
  count:
    'approximate_size size approximate_keys written_bytes read_bytes epoch_version epoch_conf_ver leader_store_id leader_store',
  key: 'start_key end_key',
});
const FORMS: Partial<Record<RecordKind, CellFormats>> = {
  stores: OF_STORE_ROWS,
  addresses: OF_STORE_ROWS,
  regions: OF_REGION_ROWS,
  details: OF_REGION_ROWS,
  peers: new Map([
    ...STORE_CELL_FORMATS,
    ...OF_REGION_ROWS,
    ...cellFormatsOf({
      id: 'store_id',
      flag: 'is_leader is_learner',
      'peer-state': 'status',
      count: 'down_seconds',
    }),
  ]),
};

/** Returns the kind of a record from its field names, which must be in lower case. Null if the kind is unknown. */
export function recordKindOf(row: JsonFields): RecordKind | null {
  const hasAnyField = (...names: string[]): boolean => names.some((name) => name in row);
  const hasId = asNonNegativeNumber(row['region_id'] ?? row['store_id'] ?? row['id']) !== null;
  if (hasId && storesIn(row).length > 0) return 'regions';
  // Exclude rows that describe hot peers or TiCDC captures. Like those of stores and peers, they have ids and addresses.
  if (hasAnyField('hot_degree', 'flow_bytes', 'is_owner')) return null;
  if (hasAnyField('region_id') && hasAnyField('store_id')) return 'peers';
  if (hasAnyField('region_id')) return hasAnyField(...OF_REGIONS) ? 'details' : null;
  if (hasAnyField('store_id', 'id') && hasAnyField('address', 'addr', ...OF_STORES, ...OF_DISKS))
    return hasAnyField('store_id', 'available', ...OF_STORES) ||
      /:\d+$/.test(asJsonText(row['address'] ?? row['addr']))
      ? 'stores'
      : null;
  if (hasAnyField('address') && hasAnyField(...OF_STORES, ...OF_DISKS)) return 'addresses';
  return hasAnyField('type') && hasAnyField('instance') ? kindOfClusterRow(row) : null;
}

/**
 * Returns the kind of a row of TiDB's `CLUSTER_*` tables, which all have `type` and `instance`. The tables on hardware and load are not
 * read.
 */
function kindOfClusterRow(row: JsonFields): RecordKind | null {
  if ('value' in row) return 'device_type' in row ? null : 'settings';
  const isServer = ['status_address', 'version', 'uptime'].some((name) => name in row);
  return isServer || Object.keys(row).length === 2 ? 'servers' : null;
}

const storesIn = (row: JsonFields): number[] =>
  STORE_LISTS.map((name) => asJsonArray(row[name]).filter((each) => typeof each === 'number')).find(
    ({ length }) => length > 0,
  ) ?? [];

/**
 * Adds table rows or flat JSON records of one kind to the parse result. Returns false only for rows of settings that include none of PD's
 * schedule or replication settings.
 */
export function readRecords(
  kind: RecordKind,
  rows: readonly JsonFields[],
  origin: PastedRecordsContext,
  parsed: ParsedText,
): boolean {
  const cellLocationOf = (row: JsonFields, i: number): CellLocation => {
    if (origin.lineOf !== undefined) return ['line', origin.lineOf(i)];
    const id = kind === 'stores' ? (row['store_id'] ?? row['id']) : (row['region_id'] ?? row['id']);
    return /^\d+$/.test(asJsonText(id))
      ? [kind === 'stores' ? 'store' : 'Region', Number(id)]
      : ['entry', i + 1];
  };
  parseTableCellsInPlace(rows, FORMS[kind] ?? new Map(), cellLocationOf, parsed, origin.hasSemicolons);
  if (kind === 'stores') readStoreRows(rows, origin.extent, parsed);
  else if (kind === 'addresses') readAddresses(rows, origin.extent, parsed);
  else if (kind === 'peers') readPeers(rows, origin, parsed);
  else if (kind === 'regions') {
    const regions = rows.flatMap((row) => flatRegion(row, parsed) ?? []);
    addRegions(regions, regions.length < rows.length ? 'part' : origin.extent, parsed);
  } else if (kind === 'details') addDetails(rows.filter((row) => regionIdOf(row) > 0).map(detailOf), parsed);
  else if (kind === 'settings') return readSettings(rows, parsed);
  else {
    // `CLUSTER_INFO` does not list the servers' states.
    const servers = rows.flatMap(
      ({ type, instance, version }) =>
        serverAtAddress(asJsonText(type), asJsonText(instance), { version: asJsonText(version) }) ?? [],
    );
    parsed.serverLists.push({
      servers,
      extent: origin.extent,
      hasAllMembers: origin.extent !== 'part',
      isPlanned: false,
    });
    parsed.kinds.add('servers');
  }
  return true;
}

/**
 * True if a list of stores looks complete: it has at least three, one of them Up, and their counts agree. Each Region has a leader, so no
 * store can have many more replicas than all stores together have leaders.
 */
function looksWhole(stores: readonly Store[]): boolean {
  const storesWithCounts = filterByNonNullFields(stores, 'leaders', 'replicas');
  const maxReplicas = maxBy(storesWithCounts, ({ replicas }) => replicas)?.replicas ?? 0;
  return (
    stores.length >= 3 &&
    stores.some(({ state }) => state === 'Up') &&
    maxReplicas <= 1.25 * sum(storesWithCounts, ({ leaders }) => leaders)
  );
}

/** True if a row's id could not be parsed. `parseTableCellsInPlace` has already reported such a cell. */
const hasUnreadId = (row: JsonFields): boolean =>
  ['region_id', 'store_id', 'id'].some((name) => name in row && row[name] === undefined);

function readStoreRows(rows: readonly JsonFields[], extent: ListCompleteness, parsed: ParsedText): void {
  const stores = readStores(rows.filter((row) => !hasUnreadId(row)).map(storeJsonOfRow), parsed);
  if (stores.length < rows.length || extent === 'part') return;
  if (extent === 'all') parsed.whole.add('store');
  else if (looksWhole(stores)) parsed.likelyWhole.add('store');
}

function readAddresses(rows: readonly JsonFields[], extent: ListCompleteness, parsed: ParsedText): void {
  const stores = rows.flatMap(
    (row, i) => readStore(storeJsonOfRow({ ...row, store_id: 0 }), `stores.${i}`, parsed) ?? [],
  );
  const servers = stores.flatMap((store) => serverAtAddress('tikv', store.address, store) ?? []);
  const isPartialList = stores.length < rows.length || (extent === 'likely' && !looksWhole(stores));
  parsed.serverLists.push({
    servers,
    extent: isPartialList ? 'part' : extent,
    hasAllMembers: false,
    isPlanned: false,
  });
  parsed.kinds.add('servers');
}

/** Reads PD's settings from the rows of `SHOW CONFIG` or `CLUSTER_CONFIG`. */
function readSettings(rows: readonly JsonFields[], parsed: ParsedText): boolean {
  let hasSettings = false;
  for (const { type, name, key, value } of rows) {
    const setting = /^(?:schedule|replication)\.([\w-]+)$/.exec(asJsonText(name ?? key))?.[1];
    if (asJsonText(type) !== 'pd' || setting === undefined) continue;
    parsed.config.set(setting, asJsonText(value));
    parsed.kinds.add('config');
    hasSettings = true;
  }
  return hasSettings;
}

const storeOf = (row: JsonFields): number => asNonNegativeNumber(row['store_id']) ?? 0;
const regionIdOf = (row: JsonFields): number => asNonNegativeNumber(row['region_id'] ?? row['id']) ?? 0;

/** Converts a record to the details of a Region, with only the fields that the record has. */
function detailOf(row: JsonFields): PartialRegionInfo {
  const [from = row['start'], to = row['end']] =
    'key' in row ? asJsonArray(row['key']) : [row['start_key'], row['end_key']];
  // `SHOW TABLE REGIONS` prints decoded keys, which no longer sort correctly, so they are ignored.
  const isRaw = from !== undefined && to !== undefined && !('scattering' in row);
  const [start, end] = isRaw ? [readKey(asJsonText(from)), readKey(asJsonText(to))] : [null, null];
  const regionStats = {
    mib: row['approximate_size'] ?? row['size'],
    keys: row['approximate_keys'],
    written: row['written_bytes'],
    read: row['read_bytes'],
    version: row['epoch_version'],
    confVer: row['epoch_conf_ver'],
    leader: row['leader_store_id'],
  };
  const table = [row['db_name'], row['table_name']].map(asJsonText).filter(Boolean).join('.');
  return {
    id: regionIdOf(row),
    ...(start === null || end === null ? {} : { start, end }),
    ...(table === '' ? {} : { table }),
    ...Object.fromEntries(
      Object.entries(regionStats).flatMap(([name, value]) =>
        asNonNegativeNumber(value) === null ? [] : [[name, Math.floor(asNonNegativeNumber(value) ?? 0)]],
      ),
    ),
  };
}

function addDetails(details: readonly PartialRegionInfo[], parsed: ParsedText): void {
  for (const detail of details) parsed.details.push(detail);
  parsed.kinds.add('region-details');
}

function addRegions(regions: readonly Region[], extent: ListCompleteness, parsed: ParsedText): void {
  for (const region of regions) parsed.regions.push(region);
  parsed.kinds.add('region');
  if (extent !== 'part' && regions.length > 0)
    (extent === 'all' ? parsed.whole : parsed.likelyWhole).add('region');
}

const REGION_DEFAULTS = {
  start: null,
  end: null,
  version: 0,
  confVer: 0,
  outgoing: [],
  mib: 0,
  keys: 0,
  written: 0,
  read: 0,
};

function flatRegion(row: JsonFields, parsed: ParsedText): Region | null {
  const voters = unique(storesIn(row));
  const detail = detailOf(row);
  if (hasUnreadId(row)) return null;
  const list =
    STORE_LISTS.find((name) => asJsonArray(row[name]).some((each) => typeof each === 'number')) ?? '';
  if (!asJsonArray(row[list]).every((each) => Number.isSafeInteger(each) && Number(each) > 0)) {
    reportBadCell(parsed, ['Region', detail.id], list, 'peers', row[list]);
    return null;
  }
  if (voters.length > PEERS_PER_REGION_MAX)
    return reportBadEntry(
      parsed,
      `Region ${detail.id}`,
      `at most ${PEERS_PER_REGION_MAX} stores`,
      voters.length,
    );
  const rawLeader = ['leader', 'leader_store', 'leader_store_id']
    .map((name) => row[name])
    .find((each) => each !== undefined);
  const leader = asNonNegativeNumber(asJsonFields(rawLeader)['store_id'] ?? rawLeader) ?? 0;
  // A leader id that is not one of the Region's stores is a peer id, and cannot be used.
  const hasValidLeader = rawLeader !== undefined && (leader === 0 || voters.includes(leader));
  return {
    ...REGION_DEFAULTS,
    ...detail,
    voters,
    learners: [],
    down: [],
    downMs: 0,
    pending: [],
    leader: hasValidLeader ? leader : fallbackLeader(detail.id, voters),
    lacks: { leader: !hasValidLeader, roles: true, health: true },
  };
}

/** Matches a SQL condition on a column of the replicas, which keeps some replicas of a Region and drops others. */
const SPLITS_REGIONS =
  /\bwhere\b.*\b(?:store_id|peer_id|is_leader|is_learner|status|down_seconds|address)\b\s*(?:[=<>!]|in\b|is\b|like\b)(?!\s*\w+\.[a-z])/i;

/**
 * Reads the rows of `TIKV_REGION_PEERS`, alone or joined with the tables of Regions and stores. A Region's rows repeat for each of its
 * tables and indexes.
 */
function readPeers(
  rows: readonly JsonFields[],
  { extent, query }: PastedRecordsContext,
  parsed: ParsedText,
): void {
  const [first = {}] = rows;
  const invalidRow = rows.find((row) => regionIdOf(row) === 0 || storeOf(row) === 0);
  if (invalidRow !== undefined && !hasUnreadId(invalidRow))
    reportBadEntry(parsed, 'REGION_ID, STORE_ID', 'numbers', [
      invalidRow['region_id'],
      invalidRow['store_id'],
    ]);
  // Drop each Region with an unreadable replica: without that replica, its majority would be computed wrongly.
  const damagedRegionIds = new Set(rows.filter((row) => storeOf(row) === 0).map(regionIdOf));
  const validRows = rows.filter((row) => regionIdOf(row) > 0 && !damagedRegionIds.has(regionIdOf(row)));
  if ('address' in first)
    readStores(
      maxByPerKey(validRows, storeOf, () => 0).map((row) => storeJsonOfRow({ ...row, status: undefined })),
      parsed,
    );
  const groups = [...groupBy(validRows, regionIdOf).values()].map((regionRows) =>
    maxByPerKey(regionRows, storeOf, () => 0),
  );
  const regions = groups.map(regionOfPeers);
  const mayEndEarly = extent !== 'all' || invalidRow !== undefined;
  const regionRunCount = validRows.filter(
    (row, i) => regionIdOf(row) !== regionIdOf(validRows[i - 1] ?? {}),
  ).length;
  const isSplit =
    SPLITS_REGIONS.test(query) ||
    (query === '' && groups.length > 0 && groups.every(({ length }) => length === 1)) ||
    (extent === 'part' && regionRunCount > groups.length && !/\bwhere\b/i.test(query));
  if (isSplit) {
    reportParseProblem(parsed, ['read.some-peers', parsed.name]);
    return addDetails(
      regions.map(({ id, leader, down, pending, lacks }, i) => ({
        ...detailOf(groups[i]?.[0] ?? {}),
        id,
        down,
        pending,
        ...(leader === 0 || lacks?.leader === true ? {} : { leader }),
      })),
      parsed,
    );
  }
  // A list that is truncated, or has a LIMIT, may end in the middle of its last Region's rows.
  const endsEarly = mayEndEarly && endsShort(groups);
  if (endsEarly) reportParseProblem(parsed, ['read.last-region', parsed.name, regions.pop()?.id ?? 0]);
  const intactRegions = regions.filter(
    ({ voters, learners }) => voters.length > 0 && voters.length + learners.length <= PEERS_PER_REGION_MAX,
  );
  addRegions(
    intactRegions,
    endsEarly || invalidRow !== undefined || intactRegions.length < regions.length ? 'part' : extent,
    parsed,
  );
}

/** True if the last Region in a table of peers has fewer replicas than each of the Regions just before it, which suggests truncation. */
function endsShort(groups: readonly (readonly JsonFields[])[]): boolean {
  const recentGroupSizes = groups.slice(-20).map(({ length }) => length);
  const last = recentGroupSizes.pop() ?? 0;
  return recentGroupSizes.length > 0 && last < Math.min(...recentGroupSizes);
}

function regionOfPeers(peers: readonly JsonFields[]): Region {
  const [first = {}] = peers;
  const detail = detailOf(first);
  const storesWhere = (predicate: (peer: JsonFields) => boolean): number[] =>
    peers.filter(predicate).map(storeOf);
  const inState = (state: string): number[] =>
    storesWhere(({ status }) => asJsonText(status).toUpperCase() === state);
  const voters = storesWhere((peer) => peer['is_learner'] !== true);
  const isFieldMissing = (name: string): boolean => peers.some((peer) => peer[name] === undefined);
  const missingParts = {
    leader: isFieldMissing('is_leader') && peers.every((peer) => peer['is_leader'] !== true),
    roles: isFieldMissing('is_learner'),
    health: isFieldMissing('status'),
  };
  return {
    ...REGION_DEFAULTS,
    ...detail,
    voters,
    lacks: missingParts,
    down: inState('DOWN'),
    pending: inState('PENDING'),
    learners: storesWhere((peer) => peer['is_learner'] === true),
    leader: missingParts.leader
      ? fallbackLeader(detail.id, voters)
      : (storesWhere((peer) => peer['is_leader'] === true)[0] ?? 0),
    downMs:
      peers.reduce((most, peer) => Math.max(most, asNonNegativeNumber(peer['down_seconds']) ?? 0), 0) *
      SECOND,
  };
}
