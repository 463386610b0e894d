import { assert } from '../base/assert.ts';
import { hex, type Raft } from './core.ts';
import { makeEntry } from './entry.ts';
import { votersOf } from './membership-config.ts';
import { CAMPAIGN_TRANSFER } from './message.ts';
import { appendProposals, broadcastAppend } from './replication.ts';
import { NONE, type Message, type PeerId } from './types.ts';

/** The kind of a campaign. A leader transfer skips the pre-vote, because the old leader asked for the election. */
export type CampaignKind = 'pre-election' | 'election' | 'transfer';

/** Returns the kind of campaign that an election timeout starts. */
export function campaignKind(r: Raft): CampaignKind {
  return r.settings.preVote ? 'pre-election' : 'election';
}

/** Starts a campaign if this peer is a voter, is not the leader, and has applied every committed membership change. */
export function hup(r: Raft, kind: CampaignKind): void {
  if (r.role === 'leader') {
    r.sink?.('debug', `${hex(r.id)} ignoring MsgHup because already leader`);
    return;
  }
  if (!r.promotable()) {
    r.sink?.('warn', `${hex(r.id)} is unpromotable and can not campaign`);
    return;
  }
  if (hasUnappliedConfChange(r, r.log.applied)) {
    r.sink?.(
      'warn',
      `${hex(r.id)} cannot campaign at term ${r.term} since there are still pending configuration changes to apply`,
    );
    return;
  }
  r.sink?.('info', `${hex(r.id)} is starting a new election at term ${r.term}`);
  r.trk.survivors = null;
  campaign(r, kind);
}

/**
 * True if a committed membership change follows `applied`. Campaigning with the old configuration while other peers already use the new one
 * could elect two leaders.
 */
function hasUnappliedConfChange(r: Raft, applied: number): boolean {
  const { log } = r;
  if (applied >= log.committed) return false;
  const firstUnappliedIndex = Math.max(applied + 1, log.firstIndex);
  for (const entry of log.slice(firstUnappliedIndex, log.committed + 1, Infinity))
    if (entry.type !== 'normal') return true;
  return false;
}

/** Requests votes, without checking whether this peer may campaign. */
export function campaign(r: Raft, kind: CampaignKind): void {
  let term: number;
  if (kind === 'pre-election') {
    r.becomePreCandidate();
    term = r.term + 1;
  } else {
    r.becomeCandidate();
    term = r.term;
  }
  const request = kind === 'pre-election' ? 'MsgPreVote' : 'MsgVote';
  const index = r.log.lastIndex;
  const logTerm = r.log.lastTerm();
  for (const id of r.trk.survivors ?? votersOf(r.trk.config)) {
    if (id === r.id) {
      // The candidate's vote for itself counts only once it is durable, like any other vote.
      const selfVote = r.draft(kind === 'pre-election' ? 'MsgPreVoteResp' : 'MsgVoteResp', id);
      selfVote.term = term;
      r.post(selfVote);
      continue;
    }
    r.sink?.(
      'info',
      `${hex(r.id)} [logterm: ${logTerm}, index: ${index}] sent ${request} request to ${hex(id)} at term ${r.term}`,
    );
    const m = r.draft(request, id);
    m.term = term;
    m.index = index;
    m.logTerm = logTerm;
    m.priority = r.priority;
    if (kind === 'transfer') m.context = CAMPAIGN_TRANSFER;
    if (r.settings.voteCarriesCommit) {
      m.commit = r.log.committed;
      m.commitTerm = r.log.termOrZero(m.commit);
    }
    r.post(m);
  }
}

/** Becomes leader after a won election, and appends an empty entry. Committing it commits all earlier entries (paper §5.4.2, §8). */
function becomeLeader(r: Raft): void {
  assert(r.role !== 'follower' && r.role !== 'leader', `${r.role} becomes leader`);
  r.reset(r.term);
  r.lead = r.id;
  r.role = 'leader';
  const pr = r.progressOf(r.id);
  if (pr !== undefined) {
    pr.becomeReplicate();
    pr.recentActive = true;
  }
  // The log may hold an unapplied membership change, so allow a new change only after the whole current log is applied.
  r.pendingConfIndex = r.log.lastIndex;
  const isAccepted = appendProposals(r, [makeEntry(0, 0, 'normal', null, null)]);
  assert(isAccepted, 'the empty entry of a new leader was refused');
  r.sink?.('info', `${hex(r.id)} became leader at term ${r.term}`);
}

/** Handles a vote request of the current term, or a pre-vote request of the current or a later term. */
export function onVoteRequest(r: Raft, m: Message): void {
  const preVote = m.type === 'MsgPreVote';
  const log = r.log;
  const canVote = r.vote === m.from || (r.vote === NONE && r.lead === NONE) || (preVote && m.term > r.term);
  const response = r.draft(preVote ? 'MsgPreVoteResp' : 'MsgVoteResp', m.from);
  const isGranted = canVote && acceptsLog(r, m);
  r.sink?.(
    'info',
    `${hex(r.id)} [logterm: ${log.lastTerm()}, index: ${log.lastIndex}, vote: ${hex(r.vote)}] ` +
      `${isGranted ? 'cast' : 'rejected'} ${m.type} ${isGranted ? 'for' : 'from'} ${hex(m.from)} ` +
      `[logterm: ${m.logTerm}, index: ${m.index}] at term ${r.term}`,
  );
  if (isGranted) {
    // A granted pre-vote carries the requested term, which this peer has not entered.
    response.term = m.term;
    r.post(response);
    if (!preVote) {
      r.electionElapsed = 0;
      r.vote = m.from;
    }
    return;
  }
  response.term = r.term;
  response.reject = true;
  if (r.settings.voteCarriesCommit) {
    response.commit = log.committed;
    response.commitTerm = log.termOrZero(log.committed);
  }
  r.post(response);
  learnCommit(r, m);
}

/** True if this peer ignores a candidate of a later term because its leader's lease is valid. A leader transfer overrides the lease. */
export function ignoresCandidate(r: Raft, m: Message): boolean {
  const inLease = r.settings.checkQuorum && r.lead !== NONE && r.electionElapsed < r.settings.electionTick;
  return inLease && m.context !== CAMPAIGN_TRANSFER;
}

/** The reason that a vote is refused: a stale term, or the voter has a live leader, voted for another peer, or has a newer log. */
export type VoteRefusal = 'term' | 'hears-leader' | 'voted' | 'log';

/** Returns why a vote or pre-vote request would be rejected or ignored if it were stepped now, or null if it would be granted. */
export function whyNoVote(r: Raft, m: Message): VoteRefusal | null {
  if (m.term < r.term) return 'term';
  if (m.term > r.term) {
    if (ignoresCandidate(r, m)) return 'hears-leader';
  } else if (r.vote !== m.from) {
    if (r.vote !== NONE) return 'voted';
    if (r.lead !== NONE) return 'hears-leader';
  }
  return acceptsLog(r, m) ? null : 'log';
}

function acceptsLog(r: Raft, m: Message): boolean {
  const log = r.log;
  if (!r.settings.rules.voteLogCheck) return true;
  if (!log.isUpToDate(m.index, m.logTerm)) return false;
  // As in raft-rs, a candidate of lower priority needs a strictly longer log.
  if (m.priority >= r.priority) return true;
  return m.index > log.lastIndex;
}

/** Counts a vote response, and acts if it decides the election (paper §5.2). */
export function onVoteResponse(r: Raft, m: Message): void {
  recordVote(r, m.from, m, !m.reject);
  const tally = r.trk.tally();
  r.sink?.(
    'info',
    `${hex(r.id)} has received ${tally.granted} ${m.type} votes and ${tally.rejected} vote rejections`,
  );
  if (tally.result === 'won') {
    if (r.role === 'pre-candidate') {
      campaign(r, 'election');
    } else {
      becomeLeader(r);
      broadcastAppend(r);
    }
  } else if (tally.result === 'lost') {
    // This peer lost the election and keeps its term. A rejection with a higher term would already have made it a follower in `step`.
    r.becomeFollower(r.term, NONE);
  }
  learnCommit(r, m);
}

function recordVote(r: Raft, id: PeerId, m: Message, granted: boolean): void {
  r.sink?.(
    'info',
    `${hex(r.id)} received ${m.type}${granted ? '' : ' rejection'} from ${hex(id)} at term ${r.term}`,
  );
  r.trk.recordVote(id, granted);
}

/**
 * Votes may carry the sender's commit index (raft-rs). A candidate that thereby learns of a committed membership
 * change steps down: it campaigned with an outdated configuration.
 */
function learnCommit(r: Raft, m: Message): void {
  if (!r.settings.voteCarriesCommit || m.commit === 0 || r.role === 'leader') return;
  const committedBefore = r.log.committed;
  if (m.commit <= committedBefore || m.commitTerm === 0 || !r.log.matchTerm(m.commit, m.commitTerm)) return;
  r.log.commitTo(m.commit);
  if (r.role !== 'follower' && hasUnappliedConfChange(r, committedBefore)) r.becomeFollower(r.term, NONE);
}
