import { unreachable } from '../../../base/assert.ts';
import { INITIAL_LOG_INDEX } from '../../events/raft.ts';
import type { RaftEvent } from '../../events/raft.ts';
import type { EventOf } from '../../trace.ts';
import type { VoterRefusalReason } from '../../waits.ts';
import { formatByteCount, peerName } from '../formats.ts';
import type { LogLinesFor } from './lines.ts';

export const raftLogLines: LogLinesFor<RaftEvent['kind']> = {
  'raft.role-changed': (event) => `Region ${event.region}: store ${event.store} ${becomes(event)}`,
  'raft.voted': ({ region, store, candidate, candidateStore, term }) =>
    `Region ${region}: store ${store} votes for ${peerName(candidate, candidateStore)} in term ${term}`,
  'quorum.answered': ({ what, region, asker, store, reason, other }) =>
    `Region ${region}: store ${store} ${reason === null ? 'accepts' : 'rejects'} the ${VOTE_ROUND_LABELS[what]} from store ${asker}${reason === null ? '' : `: ${because(reason, other)}`}`,
  'raft.agent-changed': ({ region, store, to, agent }) =>
    `Region ${region}: store ${store} now reaches store ${to} ${agent === 0 ? 'directly' : `through store ${agent}`}`,
  'raft.appended': ({ region, store, from, terms }) =>
    `Region ${region}: store ${store} appends ${entries(from, terms.length)} to its log`,
  'raft.persisted': ({ region, store, index }) =>
    `Region ${region}: store ${store} has its log on disk up to entry ${index}`,
  'raft.committed': ({ region, store, index }) =>
    `Region ${region}: store ${store} knows that everything up to entry ${index} is committed`,
  'raft.applied': ({ region, store, from, terms }) =>
    `Region ${region}: store ${store} applies ${entries(from, terms.length)}`,
  'raft.snapshot-sent': ({ region, store, to, bytes, index }) =>
    `Region ${region}: store ${store} sends store ${to} a snapshot of ${formatByteCount(bytes, 'bytes')}, up to entry ${index}`,
  'raft.snapshot-applied': ({ region, store, index }) =>
    index === INITIAL_LOG_INDEX
      ? `Region ${region}: store ${store} creates its replica; the log starts after entry ${index}`
      : `Region ${region}: store ${store} applies a snapshot up to entry ${index}; its log starts after that`,
  'raft.log-compacted': ({ region, store, index }) =>
    `Region ${region}: store ${store} compacts its log up to entry ${index}`,
  'raft.recovered': ({ region, store, term, last, applied }) =>
    `Region ${region}: store ${store} recovers from its disk in term ${term}, with entries up to ${last}, applied up to ${applied}`,
  'raft.forced': ({ region, store, committed, terms }) =>
    `Region ${region}: store ${store} is forced to become leader; its log, up to entry ${committed + terms.length}, is all that is kept`,
  'raft.transfer-deferred': ({ region, store, behind }) =>
    `Region ${region}: store ${store} cannot become leader yet: it has ${behind} entries to apply`,
  'raft.transfer-started': ({ region, store, to }) =>
    `Region ${region}: store ${store} starts to transfer leadership to store ${to}`,
  'raft.lease-read': ({ region, store, term }) =>
    `Region ${region}: store ${store} serves a lease read in term ${term}`,
};

function becomes({ role, term, lead, leadStore }: EventOf<'raft.role-changed'>): string {
  switch (role) {
    case 'leader':
      return `becomes leader in term ${term}`;
    case 'candidate':
      return `requests votes in term ${term}`;
    case 'pre-candidate':
      return `requests pre-votes for the election after term ${term}`;
    case 'follower':
      return lead === 0
        ? `is a follower without a leader in term ${term}`
        : `follows ${peerName(lead, leadStore)} in term ${term}`;
    default:
      return unreachable(role);
  }
}

const VOTE_ROUND_LABELS = {
  'pre-vote': 'pre-vote request',
  vote: 'vote request',
  read: 'read index',
  'check-leader': 'CheckLeader',
  rollback: 'merge rollback',
};

function because(reason: VoterRefusalReason, other: number): string {
  return {
    log: `its own log, up to entry ${other}, is more up to date`,
    voted: `it has voted for store ${other}`,
    'hears-leader': `it has recently heard from its leader, store ${other}`,
    'vote-ban': 'it has just restarted',
    term: `it does not follow that store in term ${other}`,
    epoch: 'their epochs differ',
    'no-replica': 'it has no such replica',
  }[reason];
}

function entries(from: number, count: number): string {
  return count === 1 ? `entry ${from}` : `entries ${from} to ${from + count - 1}`;
}
