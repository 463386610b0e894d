import { readKey } from '../keys.ts';
import { SECOND } from '../time.ts';
import { cellFormatsOf, MASKED_KEY, parseTableCellsInPlace } from './cells.ts';
import { asJsonFields, asJsonArray, asNonNegativeNumber, asJsonText } from './json.ts';
import type { JsonFields, Json } from './json.ts';
import { reportBadEntry, reportBadCell } from './parsed-text.ts';
import type { ParsedText, Region } from './parsed-text.ts';

/** The names of peer roles, indexed by the number in a peer's `role` field. */
const ROLES = ['voter', 'learner', 'incomingvoter', 'demotingvoter'];
/** The most replicas accepted for one Region, far more than any cluster has. It is limited because pairs of replicas are counted. */
export const PEERS_PER_REGION_MAX = 64;
const FORMS = cellFormatsOf({
  count: 'approximate_size approximate_keys written_bytes read_bytes version conf_ver down_seconds',
});
const NUMERIC_FIELDS = [...FORMS.keys()];
const NO_STORES: readonly number[] = [];

/** Reads one Region from PD's output, or from TiDB's list of a table's Regions. */
export function readRegion(element: Json, path: string, parsed: ParsedText): void {
  const region = regionOf(asJsonFields(element), path, parsed);
  if (region !== null) parsed.regions.push(region);
  // Regions report a replication state only under DR auto-sync.
  if (
    asNonNegativeNumber(asJsonFields(asJsonFields(element)['replication_status'])['state_id']) &&
    parsed.placement.mode.size === 0
  )
    parsed.placement.mode.set('mode', 'dr-auto-sync');
  parsed.kinds.add('region');
}

/** True if all counts are plain integers, as PD prints them. This fast path spares a hundred thousand Regions the slower `parseTableCellsInPlace`. */
const hasPlainCounts = (fields: JsonFields): boolean =>
  NUMERIC_FIELDS.every((name) => {
    const count = fields[name] ?? 0;
    return typeof count === 'number' && count >= 0 && Number.isInteger(count);
  });

function regionOf(fields: JsonFields, path: string, parsed: ParsedText): Region | null {
  const id = asNonNegativeNumber(fields['id'] ?? fields['region_id']);
  if (id === null || !Number.isSafeInteger(id))
    return reportBadEntry(parsed, `${path}.id`, 'a number', fields['id']);
  const keys = keysOf(fields, path, parsed);
  if (keys === null) return null;
  const peers = asJsonArray(fields['peers']).map(asJsonFields);
  if (peers.length > PEERS_PER_REGION_MAX)
    return reportBadEntry(parsed, `${path}.peers`, `at most ${PEERS_PER_REGION_MAX}`, peers.length);
  const roles = peers.map(roleOf);
  const invalidPeerIndex = peers.findIndex(
    (peer, i) => storeOf(peer) === 0 || !ROLES.includes(roles[i] ?? ''),
  );
  if (invalidPeerIndex >= 0)
    return reportBadEntry(
      parsed,
      `${path}.peers.${invalidPeerIndex}`,
      'a store_id and a known role',
      peers[invalidPeerIndex],
    );
  const storesWithRole = (...wanted: string[]) =>
    storesOf(peers.filter((_, i) => wanted.includes(roles[i] ?? '')));
  const voters = storesWithRole('voter', 'incomingvoter');
  if (voters.length === 0)
    return reportBadEntry(parsed, `${path}.peers`, 'at least one voter', fields['peers']);
  const down = asJsonArray(fields['down_peers']).map(asJsonFields);
  const epoch = asJsonFields(fields['epoch'] ?? fields['region_epoch']);
  const parts = [fields, epoch, ...down];
  if (!parts.every(hasPlainCounts)) parseTableCellsInPlace(parts, FORMS, () => ['Region', id], parsed);
  const numberField = (name: string): number => asNonNegativeNumber(fields[name]) ?? 0;
  // PD omits an unknown leader, but never the epoch. If both are missing, jq has selected only some fields.
  const isExcerpt = Object.keys(epoch).length === 0 && !('leader' in fields);
  return {
    id,
    start: keys[0] ?? null,
    end: keys[1] ?? null,
    version: asNonNegativeNumber(epoch['version']) ?? 0,
    confVer: asNonNegativeNumber(epoch['conf_ver']) ?? 0,
    voters,
    outgoing:
      storesWithRole('incomingvoter', 'demotingvoter').length > 0
        ? storesWithRole('voter', 'demotingvoter')
        : NO_STORES,
    learners: storesWithRole('learner', 'demotingvoter'),
    ...healthOf(fields, { id, voters }, isExcerpt, parsed),
    downMs:
      down.reduce((most, each) => Math.max(most, asNonNegativeNumber(each['down_seconds']) ?? 0), 0) * SECOND,
    mib: numberField('approximate_size'),
    keys: numberField('approximate_keys'),
    written: numberField('written_bytes'),
    read: numberField('read_bytes'),
  };
}

/** Reads a Region's leader, down peers and pending peers. A field that cannot be parsed is reported, and marked in `lacks`. */
function healthOf(
  fields: JsonFields,
  { id, voters }: Pick<Region, 'id' | 'voters'>,
  isExcerpt: boolean,
  parsed: ParsedText,
): Pick<Region, 'leader' | 'down' | 'pending' | 'lacks'> {
  const missingParts = { leader: isExcerpt, health: isExcerpt };
  const storesIn = (name: string, peerOf: (each: Json) => Json): readonly number[] => {
    const stores = storesOf(asJsonArray(fields[name]).map(peerOf));
    if (Array.isArray(fields[name] ?? []) && !stores.includes(0)) return stores;
    reportBadCell(parsed, ['Region', id], name, 'peers', fields[name]);
    missingParts.health = true;
    return stores.filter(Boolean);
  };
  const down = storesIn('down_peers', (each) => asJsonFields(each)['peer'] ?? null);
  const pendingStores = storesIn('pending_peers', (each) => each);
  const rawLeaderId = asJsonFields(fields['leader'])['store_id'];
  if (rawLeaderId !== undefined && asNonNegativeNumber(rawLeaderId) === null) {
    reportBadCell(parsed, ['Region', id], 'leader', 'id', rawLeaderId);
    missingParts.leader = true;
  }
  const leader = missingParts.leader ? fallbackLeader(id, voters) : storeOf(fields['leader']);
  return missingParts.leader || missingParts.health
    ? { leader, down, pending: pendingStores, lacks: missingParts }
    : { leader, down, pending: pendingStores };
}

/** Returns a Region's start and end keys, each null if masked; empty if both are omitted. Returns null if a key is invalid. */
function keysOf(fields: JsonFields, path: string, parsed: ParsedText): (string | null)[] | null {
  if (fields['start_key'] === undefined && fields['end_key'] === undefined) return [];
  const keys: (string | null)[] = [];
  for (const name of ['start_key', 'end_key']) {
    const text = asJsonText(fields[name]);
    const key = readKey(text);
    if (key === null && !MASKED_KEY.test(text))
      return reportBadEntry(parsed, `${path}.${name}`, 'hexadecimal digits', text);
    keys.push(key);
  }
  return keys;
}

/** Picks a voter by the Region's id, to serve as the leader if the text names none. */
export const fallbackLeader = (id: number, voters: readonly number[]): number =>
  voters[id % voters.length] ?? 0;

function roleOf(peer: JsonFields): string {
  const learnerFlagText = asJsonText(peer['is_learner']);
  if (learnerFlagText !== '' && learnerFlagText !== 'false')
    return learnerFlagText === 'true' ? 'learner' : '';
  return (
    asJsonText(peer['role_name']).toLowerCase() || (ROLES[asNonNegativeNumber(peer['role'] ?? 0) ?? -1] ?? '')
  );
}

const storeOf = (peer: Json | undefined): number => asNonNegativeNumber(asJsonFields(peer)['store_id']) ?? 0;
const storesOf = (peers: readonly Json[]): readonly number[] =>
  peers.length === 0 ? NO_STORES : peers.map(storeOf);
