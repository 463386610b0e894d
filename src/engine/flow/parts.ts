import type { MessageFlowArrow, MessageContent } from '../../model/flow.ts';
import type { Message as RaftMessage } from '../../raft/index.ts';
import type { EtcdRaft } from '../../systems/etcd/msg.ts';
import { raftBatchOf } from '../frames/inspect-message.ts';
import { messageSummarizer, summarizeRaftMessage } from './content.ts';
import type { MessageSummarizer } from './content.ts';
import { entitiesNamedIn, valuesAtFieldPath } from './named-entities.ts';
import type { NamedEntities } from './named-entities.ts';
import type { RecordedQueueItem } from './recorder.ts';
import type { MessageFlowScope } from './scope.ts';

/** Labels of Raft messages that are never drawn, although a chain of causes can pass through them. */
const SILENT_LABELS = /^(MsgHeartbeat|MsgHeartbeatResp|commit|MsgApp compact-log)$/;
/**
 * Matches the kinds of periodic message. A command's message diagram draws only a few of these, such as one that the command waited for, or
 * the first from a new sender.
 */
const ROUTINE_LABELS =
  /^(pd\.store-heartbeat|cdc\.(resolved|check-leader)|etcd\.(keep-alive|renew)|ticdc\.heartbeat$|kv\.health)/;
const WORKLOAD_LABELS = /^(rows|Msg(App|Broadcast) (txn|write))$/;

/** A message, or one message of a Raft batch, with the properties that decide whether a command's message diagram draws it. */
export interface MessagePart extends Pick<
  MessageFlowArrow,
  'from' | 'to' | 'at' | 'dueAt' | 'outcome' | 'family'
> {
  readonly item: RecordedQueueItem;
  readonly kind: string;
  readonly content: MessageContent;
  /** Messages with the same label are drawn with the same text. */
  readonly label: string;
  /** The id that a request shares with its reply; undefined if the message has none. */
  readonly call: unknown;
  readonly raft: { readonly group: number; readonly message: RaftMessage } | null;
  /**
   * What a message names: the Regions, spans or key that the diagram's command is about (`subject`), another key, another Region, or
   * nothing.
   */
  readonly names: 'subject' | 'other-key' | 'other-region' | 'nothing';
  readonly isSilent: boolean;
  readonly isRoutine: boolean;
}

export function messagePartsOf(
  item: RecordedQueueItem,
  subject: MessageFlowScope,
  summarize: MessageSummarizer = messageSummarizer(subject.spans),
): MessagePart[] {
  if (item.sent === null) return [];
  const { delivery, family, outcome } = item.sent;
  const { from, to, sentAt: at, message } = delivery;
  const { kind } = message;
  const partOf = (
    content: MessageContent,
    named: MessagePart['names'],
    raft: MessagePart['raft'],
  ): MessagePart => {
    const label = [content.what, ...content.of].join(' ');
    const isSilent = raft !== null && SILENT_LABELS.test(label);
    const isOfWorkload = subject.key === null && (family === 'client' || WORKLOAD_LABELS.test(label));
    // Treat the log entries and CDC rows of a workload's transactions as being about other keys, although they name only their Region.
    const names = isOfWorkload && named !== 'other-region' ? 'other-key' : named;
    const [call] = ['requestId', 'request', 'id'].flatMap((field) => valuesAtFieldPath(message, field));
    const dueAt = outcome === 'waits' ? delivery.dueAt : item.at;
    return {
      item,
      kind,
      from,
      to,
      at,
      dueAt,
      outcome,
      family,
      content,
      label,
      call,
      raft,
      names,
      isSilent,
      isRoutine: isSilent || ROUTINE_LABELS.test(kind),
    };
  };
  if (kind === 'etcd.raft') {
    const raft = { group: 0, message: (message as EtcdRaft).message };
    const isPdVote = subject.isPd && raft.message.type.includes('Vote');
    return [partOf(summarize(delivery), isPdVote ? 'subject' : 'nothing', raft)];
  }
  const batch = raftBatchOf(message);
  if (batch === null) return [partOf(summarize(delivery), relation(entitiesNamedIn(message), subject), null)];
  return batch.items.map(({ region, message: raft }) => {
    const keys = raft.entries.flatMap(({ data }) => (data === null ? [] : entitiesNamedIn(data).keys));
    const names = relation({ regions: [region], spans: [], keys }, subject);
    return partOf(summarizeRaftMessage(raft, [region]), names, { group: region, message: raft });
  });
}

function relation({ regions, spans, keys }: NamedEntities, subject: MessageFlowScope): MessagePart['names'] {
  const isOfRegion = regions.some((id) => subject.regions.includes(id));
  if (subject.key !== null && keys.includes(subject.key)) return 'subject';
  if (keys.length === 0 && (isOfRegion || spans.some((id) => subject.spans.includes(id)))) return 'subject';
  if (regions.length > 0 && !isOfRegion) return 'other-region';
  return keys.length > 0 ? 'other-key' : 'nothing';
}
