import { appendedTo } from '../base/lists.ts';
import type { LogFetch, Raft } from './core.ts';
import { endOf } from './message.ts';
import { owesSnapshot } from './relay-snapshots.ts';
import { NONE, type Message, type PeerId } from './types.ts';

/** What an agent does with what its leader gave it for others of its zone (`relay.ts`). */

/** A broadcast without entries: the target asks who has them, and that one sends what it vouches for. */
export function onRequest(r: Raft, m: Message): void {
  if (m.vote !== NONE && m.vote !== r.id) r.leave({ ...m, to: m.vote, vote: NONE });
  else if (m.responses[0]?.type === 'MsgSnap') owesSnapshot(r, m);
  else relay(r, m, r.log.matchTerm(m.index, m.logTerm));
}

/**
 * The agent passes on what the broadcast `m` brought it, from its own log and in the leader's name. `taken`: its log now
 * holds the entries of `m`. Where it cannot vouch for what a target needs, the target gets an append without entries: if
 * that does not fit, it says so to the leader, who then serves it directly.
 */
export function relay(r: Raft, m: Message, taken: boolean): void {
  const { log, settings } = r;
  if (!taken && settings.relay?.onReject === 'abort') return;
  // Not to the end of this log: behind the leader's last entry there may still be those of a deposed one.
  const end = endOf(m);
  for (const head of m.responses) {
    // A range names no term. This log knows it, where it is the leader's up to there.
    const isRange = head.logTerm === 0 && head.index > 0;
    const logTerm = isRange && taken ? log.termOrZero(head.index) : head.logTerm;
    if (isRange && logTerm === 0) continue;
    const out = r.draft('MsgApp', head.to);
    out.from = m.from;
    out.term = m.term;
    out.index = head.index;
    out.logTerm = logTerm;
    out.commit = m.commit;
    if (taken && log.matchTerm(head.index, logTerm)) {
      const low = head.index + 1;
      if (settings.asyncLogFetch && low < log.unstable.offset && log.storage.isCold(low)) {
        r.fetches = appendedTo(r.fetches, {
          to: head.to,
          low,
          high: end + 1,
          maxBytes: settings.maxSizePerMsg,
          relay: out,
        });
        continue;
      }
      out.entries = log.slice(low, end + 1, settings.maxSizePerMsg);
    }
    if (settings.relay?.after === 'fsync') r.promise(out);
    else r.leave(out);
    if (!settings.rules.relayOwnAck) answerFor(r, head.to, m, end);
  }
}

/**
 * Entries that an agent had to read from its disk are there. What it was to pass on in the name of a leader is over with that
 * leader's term: this log may have changed since, and so may theirs who would take it for the present leader's.
 */
export function onRelayRead(r: Raft, { low, high, maxBytes, relay: waiting }: LogFetch): void {
  if (waiting === undefined || r.role === 'leader') return;
  if (waiting.term !== r.term && r.settings.rules.relayTerm) return;
  const { log } = r;
  if (!log.matchTerm(waiting.index, waiting.logTerm) || low < log.firstIndex) return;
  const end = Math.min(high, log.lastIndex + 1);
  r.leave({ ...waiting, term: r.term, entries: log.slice(low, end, maxBytes) });
}

/** The broken variant: the agent acknowledges for its targets as well. */
function answerFor(r: Raft, target: PeerId, m: Message, end: number): void {
  const ack = r.draft('MsgAppResp', m.from);
  ack.from = target;
  ack.term = m.term;
  ack.index = end;
  r.promise(ack);
}
