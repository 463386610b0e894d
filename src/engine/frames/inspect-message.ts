import type { InspectionFact } from '../../model/inspection.ts';
import type { TextOrStatement } from '../../model/words/index.ts';
import type { InspectorLabelId } from '../../model/words/inspection.ts';
import type { Message } from '../../sim/actor.ts';
import type { Entry, Message as RaftMessage } from '../../raft/index.ts';
import type { RaftBatch } from '../../systems/tikv/msg.ts';
import { raftLabel } from '../servers/in-flight-messages.ts';
import { tikvRaftNameOf } from '../servers/message-names.ts';
import { inspectorFact, inspectorLabel, untranslatedText } from './inspection.ts';

/** The most Raft messages shown of one batch; the rest are only counted. */
const SHOWN_MAX = 8;

export function raftBatchOf(message: Message): RaftBatch | null {
  return message.kind === 'raft.batch' ? (message as RaftBatch) : null;
}

/** Describes the fields of the first `SHOWN_MAX` Raft messages in a batch, for the inspector. */
export function raftMessageFacts(batch: RaftBatch): InspectionFact[] {
  const facts: InspectionFact[] = [];
  for (const item of batch.items.slice(0, SHOWN_MAX)) {
    const { message, region, epoch, fromPeer, fromStore, toPeer } = item;
    const groupTitle = untranslatedText(
      `Region ${region}: ${tikvRaftNameOf(message.type) || raftLabel(message)}`,
    );
    facts.push(
      inspectorFact(groupTitle, 'from', ['inspect.peer-on', fromPeer, fromStore], 'peer'),
      inspectorFact(groupTitle, 'to', `peer ${toPeer}`, 'peer'),
      inspectorFact(groupTitle, 'senderEpoch', `${epoch.confVer}.${epoch.version}`, 'RegionEpoch'),
      ...fields(message).map(([name, value, term]) => inspectorFact(groupTitle, name, value, term)),
    );
  }
  const hiddenCount = batch.items.length - SHOWN_MAX;
  if (hiddenCount > 0) facts.push(inspectorFact('batch', 'moreMessages', hiddenCount));
  return facts;
}

type Field = readonly [name: InspectorLabelId, value: TextOrStatement | number, term?: string];

/** Describes the fields of a Raft message. Their meaning depends on the message's type. */
function fields(message: RaftMessage): Field[] {
  const out: Field[] = [['term', message.term === 0 ? inspectorLabel('localMessage') : message.term, 'term']];
  switch (message.type) {
    case 'MsgApp':
    case 'MsgBroadcast':
      out.push(['comesAfter', ['inspect.entry', message.index, message.logTerm]]);
      out.push(['entries', entriesWords(message.entries)]);
      out.push(['committedUpTo', message.commit, 'committed']);
      for (const { to } of message.responses) out.push(['relayTo', `peer ${to}`, 'peer']);
      break;
    case 'MsgBroadcastResp':
      for (const { to } of message.responses) out.push(['noSnapshotFor', `peer ${to}`, 'peer']);
      break;
    case 'MsgAppResp':
      if (message.reject) {
        out.push(['answer', ['inspect.append-refused', message.index]]);
        out.push(['hint', ['inspect.try-from', message.rejectHint, message.logTerm]]);
        if (message.requestSnapshot > 0)
          out.push(['asksFor', ['inspect.snapshot-wanted', message.requestSnapshot], 'snapshot']);
      } else out.push(['answer', ['inspect.holds-up-to', message.index], 'match']);
      if (message.commit > 0) out.push(['committedUpTo', message.commit, 'committed']);
      break;
    case 'MsgVote':
    case 'MsgPreVote':
      out.push(['lastEntry', ['inspect.index-of-term', message.index, message.logTerm]]);
      out.push([
        'kind',
        message.context === '' ? inspectorLabel('afterATimeout') : inspectorLabel('afterTransfer'),
        'vote',
      ]);
      if (message.commitTerm > 0)
        out.push(['knowsAsCommitted', ['inspect.entry', message.commit, message.commitTerm], 'committed']);
      if (message.priority !== 0) out.push(['priority', message.priority, 'vote']);
      break;
    case 'MsgVoteResp':
    case 'MsgPreVoteResp':
      out.push(['answer', inspectorLabel(message.reject ? 'against' : 'for'), 'vote']);
      break;
    case 'MsgHeartbeat':
      out.push(['committedUpTo', message.commit, 'committed']);
      out.push(['confirmsReads', readsWords(message.context), 'read index']);
      break;
    case 'MsgHeartbeatResp':
      out.push(['confirmsReads', readsWords(message.context), 'read index']);
      if (message.commit > 0) out.push(['committedUpTo', message.commit, 'committed']);
      break;
    case 'MsgSnap': {
      const snapshot = message.snapshot;
      if (snapshot !== null) {
        out.push(['snapshotUpTo', ['inspect.entry', snapshot.index, snapshot.term], 'snapshot']);
        out.push(['data', ['inspect.bytes', snapshot.data?.bytes ?? 0]]);
        out.push(['voters', snapshot.confState.voters.join(', ')]);
        if (snapshot.confState.votersOutgoing.length > 0)
          out.push(['votersUntilThen', snapshot.confState.votersOutgoing.join(', '), 'joint consensus']);
        out.push(['learners', snapshot.confState.learners.join(', ') || inspectorLabel('none'), 'learner']);
      }
      break;
    }
    case 'MsgTimeoutNow':
      out.push(['asks', inspectorLabel('campaignNow'), 'leader transfer']);
      break;
    default:
      out.push(['index', message.index]);
      out.push(['entries', entriesWords(message.entries)]);
      out.push(['committedUpTo', message.commit, 'committed']);
      if (message.reject) out.push(['answer', inspectorLabel('refused')]);
  }
  return out;
}

/** Describes a heartbeat's context: the number of the newest waiting read, which the response echoes. */
function readsWords(context: string): TextOrStatement {
  return context === '' ? inspectorLabel('none') : ['inspect.reads-up-to', context];
}

function entriesWords(entries: readonly Entry[]): TextOrStatement {
  const first = entries[0];
  const last = entries[entries.length - 1];
  if (first === undefined || last === undefined) return inspectorLabel('none');
  const changesMembers = entries.some((entry) => entry.conf !== null);
  return ['inspect.entries', first.index, last.index, first.term, last.term, changesMembers];
}
