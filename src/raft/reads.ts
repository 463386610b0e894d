import { SHARED_EMPTY_LIST, appendedTo } from '../base/lists.ts';
import { hex, type Raft } from './core.ts';
import { makeMessage } from './message.ts';
import { ReadOnly } from './read-only.ts';
import { broadcastHeartbeat } from './replication.ts';
import { NONE, type Message, type StepResult } from './types.ts';

/**
 * Handles a linearizable read on the leader (thesis §6.4). The result is an index, and a peer that has applied it may serve the read.
 * `safe` confirms leadership with a round of heartbeats, and `lease-based` trusts the clocks.
 */
export function leaderReadIndex(r: Raft, m: Message): void {
  if (r.settings.singletonReadsAtOnce && r.trk.hasOneVoter()) {
    answer(r, m, r.log.committed);
  } else if (r.settings.rules.readOwnTerm && !r.committedInTerm()) {
    // Before its term's first commit, the leader may not know the latest commit index. That holds even for a sole voter: the commit index
    // may have been lost in a restart, or have been known only to a leader that was removed (found by fuzzing).
    if (!r.settings.dropEarlyReads) r.pendingReads = appendedTo(r.pendingReads, m);
  } else if (r.trk.hasOneVoter() && r.trk.config.incoming[0] === r.id) {
    answer(r, m, r.log.committed);
  } else {
    confirm(r, m);
  }
}

function confirm(r: Raft, m: Message): void {
  if (r.settings.readOnly === 'lease-based' || !r.settings.rules.readQuorum) {
    answer(r, m, r.log.committed);
    return;
  }
  r.readOnly ??= new ReadOnly();
  if (!r.settings.rules.readContextUnique) r.readOnly.reuse();
  const position = r.readOnly.add(r.log.committed, m);
  r.readOnly.ack(r.id, position);
  broadcastHeartbeat(r);
}

/** Restarts the reads that waited for the term's first commit, once that has happened. */
export function releasePendingReads(r: Raft): void {
  if (r.pendingReads.length === 0 || !r.committedInTerm()) return;
  const pendingReads = r.pendingReads;
  r.pendingReads = SHARED_EMPTY_LIST;
  for (const m of pendingReads) leaderReadIndex(r, m);
}

/** Handles a heartbeat response whose context is the number of a read. The sender thereby confirms that read and all earlier ones. */
export function onReadAck(r: Raft, m: Message): void {
  if (m.context === '' || r.settings.readOnly !== 'safe' || r.readOnly === null) return;
  r.readOnly.ack(m.from, Number(m.context));
  answerConfirmedReads(r);
}

/** Answers the waiting reads that a quorum of the current voters has confirmed. */
export function answerConfirmedReads(r: Raft): void {
  if (r.readOnly === null || r.readOnly.waiting === 0) return;
  for (const read of r.readOnly.advance(r.trk.config)) answer(r, read.request, read.index);
}

function answer(r: Raft, request: Message, index: number): void {
  if (request.from === NONE || request.from === r.id) {
    r.confirmRead(index, request.context);
    return;
  }
  const m = r.draft('MsgReadIndexResp', request.from);
  m.index = index;
  m.context = request.context;
  r.send(m);
}

/** Forwards a read to the leader. Without a known leader the read is dropped, and the caller must retry. */
export function followerReadIndex(r: Raft, m: Message): StepResult {
  if (r.lead === NONE) {
    r.sink?.('info', `${hex(r.id)} no leader at term ${r.term}; dropping index reading msg`);
    return 'ok';
  }
  r.post(
    makeMessage('MsgReadIndex', m.from === NONE ? r.id : m.from, r.lead, {
      context: m.context,
      entries: m.entries,
    }),
  );
  return 'ok';
}
