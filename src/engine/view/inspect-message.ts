import type { InspectionFact } from '../../model/inspection.ts';
import type { Phrase } from '../../model/words/index.ts';
import type { Label } from '../../model/words/inspection.ts';
import type { Message } from '../../sim/actor.ts';
import type { Entry, Message as RaftMessage } from '../../raft/index.ts';
import type { RaftBatch } from '../../systems/tikv/msg.ts';
import { fact, label, verbatim } from './inspection.ts';

/** Raft messages shown of one batch; the rest is counted. */
const SHOWN_MAX = 8;

export function raftBatchOf(message: Message): RaftBatch | null {
  return message.kind === 'raft.batch' ? (message as RaftBatch) : null;
}

/** Every field of each raft message in words. */
export function raftMessageFacts(batch: RaftBatch): InspectionFact[] {
  const facts: InspectionFact[] = [];
  for (const item of batch.items.slice(0, SHOWN_MAX)) {
    const { message, region, epoch, fromPeer, fromStore, toPeer } = item;
    const group = verbatim(`Region ${region}: ${message.type}`);
    facts.push(
      fact(group, 'from', ['inspect.peer-on', fromPeer, fromStore], 'peer'),
      fact(group, 'to', `peer ${toPeer}`, 'peer'),
      fact(group, 'senderEpoch', `${epoch.confVer}.${epoch.version}`, 'RegionEpoch'),
      ...fields(message).map(([name, value, term]) => fact(group, name, value, term)),
    );
  }
  const more = batch.items.length - SHOWN_MAX;
  if (more > 0) facts.push(fact('batch', 'moreMessages', more));
  return facts;
}

type Field = readonly [name: Label, value: Phrase | number, term?: string];

/** What a field means depends on the type of the message. */
function fields(m: RaftMessage): Field[] {
  const out: Field[] = [['term', m.term === 0 ? label('localMessage') : m.term, 'term']];
  switch (m.type) {
    case 'MsgApp':
    case 'MsgBroadcast':
      out.push(['comesAfter', ['inspect.entry', m.index, m.logTerm]]);
      out.push(['entries', entriesWords(m.entries)]);
      out.push(['committedUpTo', m.commit, 'committed']);
      for (const { to } of m.responses) out.push(['relayTo', `peer ${to}`, 'peer']);
      break;
    case 'MsgBroadcastResp':
      for (const { to } of m.responses) out.push(['noSnapshotFor', `peer ${to}`, 'peer']);
      break;
    case 'MsgAppResp':
      if (m.reject) {
        out.push(['answer', ['inspect.append-refused', m.index]]);
        out.push(['hint', ['inspect.try-from', m.rejectHint, m.logTerm]]);
        if (m.requestSnapshot > 0)
          out.push(['asksFor', ['inspect.snapshot-wanted', m.requestSnapshot], 'snapshot']);
      } else out.push(['answer', ['inspect.holds-up-to', m.index], 'match']);
      if (m.commit > 0) out.push(['committedUpTo', m.commit, 'committed']);
      break;
    case 'MsgVote':
    case 'MsgPreVote':
      out.push(['lastEntry', ['inspect.index-of-term', m.index, m.logTerm]]);
      out.push(['kind', m.context === '' ? label('afterATimeout') : label('afterTransfer'), 'vote']);
      if (m.commitTerm > 0)
        out.push(['knowsAsCommitted', ['inspect.entry', m.commit, m.commitTerm], 'committed']);
      if (m.priority !== 0) out.push(['priority', m.priority, 'vote']);
      break;
    case 'MsgVoteResp':
    case 'MsgPreVoteResp':
      out.push(['answer', label(m.reject ? 'against' : 'for'), 'vote']);
      break;
    case 'MsgHeartbeat':
      out.push(['committedUpTo', m.commit, 'committed']);
      out.push(['confirmsReads', readsWords(m.context), 'read index']);
      break;
    case 'MsgHeartbeatResp':
      out.push(['confirmsReads', readsWords(m.context), 'read index']);
      if (m.commit > 0) out.push(['committedUpTo', m.commit, 'committed']);
      break;
    case 'MsgSnap': {
      const snapshot = m.snapshot;
      if (snapshot !== null) {
        out.push(['snapshotUpTo', ['inspect.entry', snapshot.index, snapshot.term], 'snapshot']);
        out.push(['data', ['inspect.bytes', snapshot.data?.bytes ?? 0]]);
        out.push(['voters', snapshot.confState.voters.join(', ')]);
        if (snapshot.confState.votersOutgoing.length > 0)
          out.push(['votersUntilThen', snapshot.confState.votersOutgoing.join(', '), 'joint consensus']);
        out.push(['learners', snapshot.confState.learners.join(', ') || label('none'), 'learner']);
      }
      break;
    }
    case 'MsgTimeoutNow':
      out.push(['asks', label('campaignNow'), 'leader transfer']);
      break;
    default:
      out.push(['index', m.index]);
      out.push(['entries', entriesWords(m.entries)]);
      out.push(['committedUpTo', m.commit, 'committed']);
      if (m.reject) out.push(['answer', label('refused')]);
  }
  return out;
}

/** A heartbeat carries the number of the newest read that waits, and its answer gives it back. */
function readsWords(context: string): Phrase {
  return context === '' ? label('none') : ['inspect.reads-up-to', context];
}

function entriesWords(entries: readonly Entry[]): Phrase {
  const first = entries[0];
  const last = entries[entries.length - 1];
  if (first === undefined || last === undefined) return label('none');
  const changesMembers = entries.some((entry) => entry.conf !== null);
  return ['inspect.entries', first.index, last.index, first.term, last.term, changesMembers];
}
