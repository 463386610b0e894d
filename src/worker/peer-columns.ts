import { assert, must } from '../base/assert.ts';
import { isDeepEqual } from '../base/deep-equal.ts';
import type { PeerRow } from '../model/frame.ts';
import type { RegionId, StoreId } from '../model/ids.ts';

/** The numeric fields of a peer row, in column order. */
const NUMERIC_FIELDS = [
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

const ROLE_COLUMN = NUMERIC_FIELDS.length;
const MEMBER_COLUMN = ROLE_COLUMN + 1;
const NOTE_COLUMN = ROLE_COLUMN + 2;
const LEARNER_COLUMN = ROLE_COLUMN + 3;

/** How many numbers encode one peer row. */
export const PEER_COLUMNS = ROLE_COLUMN + 4;

/** Encodes a peer row into `columns`, starting at index `at`. */
export function writePeer(row: PeerRow, columns: Float64Array, offset: number): void {
  NUMERIC_FIELDS.forEach((name, index) => {
    columns[offset + index] = row[name];
  });
  columns[offset + ROLE_COLUMN] = placeOf(row.role, ROLES);
  columns[offset + MEMBER_COLUMN] = placeOf(row.member, MEMBERS);
  columns[offset + NOTE_COLUMN] = placeOf(row.note, NOTES);
  columns[offset + LEARNER_COLUMN] = row.learner ? 1 : 0;
}

export function readPeer(columns: Float64Array, offset: number): PeerRow {
  const number = (index: number) => columns[offset + index] ?? 0;
  return {
    region: number(0) as RegionId,
    store: number(1) as StoreId,
    peer: number(2),
    role: must(ROLES[number(ROLE_COLUMN)], 'role of a replica'),
    learner: number(LEARNER_COLUMN) === 1,
    member: must(MEMBERS[number(MEMBER_COLUMN)], 'membership of a replica'),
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
    note: must(NOTES[number(NOTE_COLUMN)], 'note of a replica'),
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
    NUMERIC_FIELDS.every((name) => a[name] === b[name])
  );
}

function placeOf<W extends string>(word: W, words: readonly W[]): number {
  const wordIndex = words.indexOf(word);
  assert(wordIndex >= 0, `a replica's word without a number: ${word}`);
  return wordIndex;
}
