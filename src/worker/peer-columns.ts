import { assert, must } from '../base/assert.ts';
import { isDeepEqual } from '../base/deep-equal.ts';
import type { PeerRow } from '../model/frame.ts';

/** The numeric fields of a peer row, in column order. */
const NUMBERS = [
  'region',
  'store',
  'peer',
  'term',
  'lead',
  'commit',
  'applied',
  'last',
  'persisted',
  'electionLeft',
  'votesGranted',
  'votesRejected',
  'votesNeeded',
  'leaseUntil',
] as const satisfies readonly (keyof PeerRow)[];
/** A peer's role, membership and note are encoded as indexes into these lists, in the columns after the numeric fields. */
const ROLES: readonly PeerRow['role'][] = ['follower', 'pre-candidate', 'candidate', 'leader'];
const MEMBERS: readonly PeerRow['member'][] = ['voter', 'learner', 'incoming', 'demoting'];
const NOTES: readonly PeerRow['note'][] = [
  '',
  'snapshot',
  'merging',
  'syncing-ts',
  'hibernated',
  'transferring',
  'relaying',
];

const ROLE = NUMBERS.length;
const MEMBER = ROLE + 1;
const NOTE = ROLE + 2;
const LEARNER = ROLE + 3;

/** How many numbers encode one peer row. */
export const PEER_COLUMNS = ROLE + 4;

/** Encodes a peer row into `columns`, starting at index `at`. */
export function writePeer(row: PeerRow, columns: Float64Array, offset: number): void {
  NUMBERS.forEach((name, index) => {
    columns[offset + index] = row[name];
  });
  columns[offset + ROLE] = placeOf(row.role, ROLES);
  columns[offset + MEMBER] = placeOf(row.member, MEMBERS);
  columns[offset + NOTE] = placeOf(row.note, NOTES);
  columns[offset + LEARNER] = row.learner ? 1 : 0;
}

export function readPeer(columns: Float64Array, offset: number): PeerRow {
  const number = (index: number) => columns[offset + index] ?? 0;
  return {
    region: number(0),
    store: number(1),
    peer: number(2),
    role: must(ROLES[number(ROLE)], 'role of a replica'),
    learner: number(LEARNER) === 1,
    member: must(MEMBERS[number(MEMBER)], 'membership of a replica'),
    term: number(3),
    lead: number(4),
    commit: number(5),
    applied: number(6),
    last: number(7),
    persisted: number(8),
    electionLeft: number(9),
    votesGranted: number(10),
    votesRejected: number(11),
    votesNeeded: number(12),
    leaseUntil: number(13),
    note: must(NOTES[number(NOTE)], 'note of a replica'),
  };
}

export function samePeer(a: PeerRow, b: PeerRow): boolean {
  return (
    a.role === b.role &&
    a.member === b.member &&
    a.note === b.note &&
    a.maxTs === b.maxTs &&
    a.maxTsFrom === b.maxTsFrom &&
    a.isApplyLate === b.isApplyLate &&
    a.learner === b.learner &&
    isDeepEqual(a.own, b.own) &&
    NUMBERS.every((name) => a[name] === b[name])
  );
}

function placeOf<W extends string>(word: W, words: readonly W[]): number {
  const place = words.indexOf(word);
  assert(place >= 0, `a replica's word without a number: ${word}`);
  return place;
}
