import { readKey } from '../keys.ts';
import { SECOND } from '../time.ts';
import { fieldsOf, listOf, numberOf, textOf } from './json.ts';
import type { Fields, Json } from './json.ts';
import { misread } from './reading.ts';
import type { Reading, Region } from './reading.ts';

/** By their numbers in `role`. */
const ROLES = ['voter', 'learner', 'incomingvoter', 'demotingvoter'];
/** Far more than any cluster has; pairs of replicas are counted. */
export const PEERS_MAX = 64;
const NONE: readonly number[] = [];

/** One Region of PD, or of TiDB's list for a table. */
export function readRegion(element: Json, path: string, into: Reading): void {
  const region = regionOf(fieldsOf(element), path, into);
  if (region !== null) into.regions.push(region);
  // Only in this mode do Regions report a state of their replication.
  if (
    numberOf(fieldsOf(fieldsOf(element)['replication_status'])['state_id']) &&
    into.placement.mode.size === 0
  )
    into.placement.mode.set('mode', 'dr-auto-sync');
  into.kinds.add('region');
}

function regionOf(fields: Fields, path: string, into: Reading): Region | null {
  const id = numberOf(fields['id'] ?? fields['region_id']);
  if (id === null || !Number.isSafeInteger(id)) return misread(into, `${path}.id`, 'a number', fields['id']);
  const keys = keysOf(fields, path, into);
  if (keys === null) return null;
  const peers = listOf(fields['peers']).map(fieldsOf);
  if (peers.length > PEERS_MAX) return misread(into, `${path}.peers`, `at most ${PEERS_MAX}`, peers.length);
  const roles = peers.map(roleOf);
  const odd = peers.findIndex((peer, i) => storeOf(peer) === 0 || !ROLES.includes(roles[i] ?? ''));
  if (odd >= 0) return misread(into, `${path}.peers.${odd}`, 'a store_id and a known role', peers[odd]);
  const having = (...wanted: string[]) => storesOf(peers.filter((_, i) => wanted.includes(roles[i] ?? '')));
  const voters = having('voter', 'incomingvoter');
  if (voters.length === 0) return misread(into, `${path}.peers`, 'at least one voter', fields['peers']);
  const down = listOf(fields['down_peers']).map(fieldsOf);
  const epoch = fieldsOf(fields['epoch'] ?? fields['region_epoch']);
  const figure = (name: string): number => Math.floor(numberOf(fields[name]) ?? 0);
  // PD leaves out the leader that it does not know, but never the epoch: without both, jq has picked some fields.
  const isExcerpt = Object.keys(epoch).length === 0 && !('leader' in fields);
  return {
    id,
    start: keys[0] ?? null,
    end: keys[1] ?? null,
    version: numberOf(epoch['version']) ?? 0,
    confVer: numberOf(epoch['conf_ver']) ?? 0,
    voters,
    outgoing: having('incomingvoter', 'demotingvoter').length > 0 ? having('voter', 'demotingvoter') : NONE,
    learners: having('learner', 'demotingvoter'),
    leader: isExcerpt ? someVoter(id, voters) : storeOf(fields['leader']),
    ...(isExcerpt ? { lacks: { leader: true, health: true } } : {}),
    down: storesOf(down.map(({ peer }) => fieldsOf(peer))),
    downMs: down.reduce((most, each) => Math.max(most, numberOf(each['down_seconds']) ?? 0), 0) * SECOND,
    pending: storesOf(listOf(fields['pending_peers'])),
    mib: figure('approximate_size'),
    keys: figure('approximate_keys'),
    written: figure('written_bytes'),
    read: figure('read_bytes'),
  };
}

/** The start and the end, each null where it is masked; empty where both are left out. Null when one is damaged. */
function keysOf(fields: Fields, path: string, into: Reading): (string | null)[] | null {
  if (fields['start_key'] === undefined && fields['end_key'] === undefined) return [];
  const keys: (string | null)[] = [];
  for (const name of ['start_key', 'end_key']) {
    const text = textOf(fields[name]);
    const key = readKey(text);
    // With redact-info-log, PD prints a question mark. People mask and shorten keys too.
    if (key === null && !/^\?$|xxx|yyy|\*|\.{3}|…/i.test(text))
      return misread(into, `${path}.${name}`, 'hexadecimal digits', text);
    keys.push(key);
  }
  return keys;
}

/** Where the text names no leader, the voters take turns. */
export const someVoter = (id: number, voters: readonly number[]): number => voters[id % voters.length] ?? 0;

function roleOf(peer: Fields): string {
  if (textOf(peer['is_learner']) === 'true') return 'learner';
  return textOf(peer['role_name']).toLowerCase() || (ROLES[numberOf(peer['role']) ?? 0] ?? '');
}

const storeOf = (peer: Json | undefined): number => numberOf(fieldsOf(peer)['store_id']) ?? 0;
const storesOf = (peers: readonly Json[]): readonly number[] =>
  peers.length === 0 ? NONE : peers.map(storeOf);
