import { appendedTo } from '../base/lists.ts';
import type { LogFetch, Raft } from './core.ts';
import { endOf } from './message.ts';
import { queueSnapshotRequest } from './relay-snapshots.ts';
import { NONE, type Message, type PeerId } from './types.ts';

/** The agent's side of follower replication: forwarding the leader's entries to other peers in its zone (`relay.ts`). */

/**
 * Handles a `MsgBroadcast` without entries, which asks a follower to send another peer entries or a snapshot of its own. In `pull` mode,
 * the peer that needs the entries receives the request first, and passes it on to the follower named in `m.vote`.
 */
export function onRequest(r: Raft, m: Message): void {
  if (m.vote !== NONE && m.vote !== r.id) r.sendNow({ ...m, to: m.vote, vote: NONE });
  else if (m.responses[0]?.type === 'MsgSnap') queueSnapshotRequest(r, m);
  else relay(r, m, r.log.matchTerm(m.index, m.logTerm));
}

/**
 * Forwards the entries of the broadcast `m` from this follower's own log, on the leader's behalf. `isAppended` is true if that log matches
 * the leader's up to the end of `m`. A receiver whose entries this follower cannot supply gets an empty append. If the receiver rejects
 * that, its response goes to the leader, which then sends the entries directly.
 */
export function relay(r: Raft, m: Message, isAppended: boolean): void {
  const { log, settings } = r;
  if (!isAppended && settings.relay?.onReject === 'abort') return;
  // Forward only up to the end of `m`. Beyond that, this log may still have entries of a deposed leader.
  const end = endOf(m);
  for (const appendHeader of m.responses) {
    // In `ranges` mode the leader omits the previous entry's term. This follower's log supplies it, if that log matches the leader's.
    const isRange = appendHeader.logTerm === 0 && appendHeader.index > 0;
    const logTerm = isRange && isAppended ? log.termOrZero(appendHeader.index) : appendHeader.logTerm;
    if (isRange && logTerm === 0) continue;
    const appendMessage = r.draft('MsgApp', appendHeader.to);
    appendMessage.from = m.from;
    appendMessage.term = m.term;
    appendMessage.index = appendHeader.index;
    appendMessage.logTerm = logTerm;
    appendMessage.commit = m.commit;
    if (isAppended && log.matchTerm(appendHeader.index, logTerm)) {
      const firstIndex = appendHeader.index + 1;
      if (settings.asyncLogFetch && firstIndex < log.unstable.offset && log.storage.isCold(firstIndex)) {
        r.fetches = appendedTo(r.fetches, {
          to: appendHeader.to,
          low: firstIndex,
          high: end + 1,
          maxBytes: settings.maxSizePerMsg,
          relay: appendMessage,
        });
        continue;
      }
      appendMessage.entries = log.slice(firstIndex, end + 1, settings.maxSizePerMsg);
    }
    if (settings.relay?.after === 'fsync') r.sendAfterPersist(appendMessage);
    else r.sendNow(appendMessage);
    if (!settings.rules.relayOwnAck) ackForTarget(r, appendHeader.to, m, end);
  }
}

/**
 * Forwards entries that the agent had to read from disk. If the leader's term has ended meanwhile, they are dropped: the logs may have
 * changed, and the target would take the entries for the new leader's.
 */
export function onRelayRead(r: Raft, { low, high, maxBytes, relay: waiting }: LogFetch): void {
  if (waiting === undefined || r.role === 'leader') return;
  if (waiting.term !== r.term && r.settings.rules.relayTerm) return;
  const { log } = r;
  if (!log.matchTerm(waiting.index, waiting.logTerm) || low < log.firstIndex) return;
  const end = Math.min(high, log.lastIndex + 1);
  r.sendNow({ ...waiting, term: r.term, entries: log.slice(low, end, maxBytes) });
}

/** Wrongly acknowledges forwarded entries in the name of their receiver, `target`. Used only with the rule `relay-own-ack` off. */
function ackForTarget(r: Raft, target: PeerId, m: Message, end: number): void {
  const ack = r.draft('MsgAppResp', m.from);
  ack.from = target;
  ack.term = m.term;
  ack.index = end;
  r.sendAfterPersist(ack);
}
