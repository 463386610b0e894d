import type { MessageContent, MessageFieldName } from '../../model/flow.ts';
import { type Ts, formatShortTs } from '../../model/ts.ts';
import type { Entry, Message as RaftMessage } from '../../raft/index.ts';
import type { Message } from '../../sim/actor.ts';
import type { Delivery } from '../../sim/item.ts';
import type { EtcdPeerMessage, EtcdRequest, EtcdResponse } from '../../systems/etcd/msg.ts';
import type { ObjectMessage, ObjectResponse } from '../../systems/object-store/msg.ts';
import type { PdMessage } from '../../systems/pd/msg.ts';
import type { TicdcMessage } from '../../systems/ticdc/msg.ts';
import type { TikvMessage } from '../../systems/tikv/msg.ts';
import { realNameOf, tikvRaftNameOf } from '../servers/message-names.ts';
import { refusalIn } from '../servers/message-refusal.ts';
import { entitiesNamedIn, valuesAtFieldPath } from './named-entities.ts';

type Known =
  | TikvMessage
  | PdMessage
  | TicdcMessage
  | EtcdRequest
  | EtcdResponse
  | EtcdPeerMessage
  | ObjectMessage;
type Gist = readonly [what: string, ...of: string[]];

const TS_FIELDS = ['ts', 'last', 'checkpointTs', 'checkpoint', 'candidate', 'commitTs', 'startTs'];

export type MessageSummarizer = (sent: Pick<Delivery, 'from' | 'to' | 'message'>) => MessageContent;

/**
 * Returns a function that summarises messages, given in the order of their arrival. It remembers requests, since the name and the outcome
 * of some replies depend on what was asked.
 */
export function messageSummarizer(spans: readonly string[] = []): MessageSummarizer {
  const requests = new Map<string, Message>();
  return ({ from, to, message }) => {
    const callKey = [
      message.kind.split('.')[0],
      ...['request', 'call', 'id'].flatMap((field) => valuesAtFieldPath(message, field)),
    ].join();
    if (message.kind.endsWith('response'))
      return summarizeMessage(message, spans, requests.get(`${to} ${from} ${callKey}`));
    requests.set(`${from} ${to} ${callKey}`, message);
    return summarizeMessage(message, spans);
  };
}

/**
 * Summarises a message for display. A Raft batch is summarised by its first message, and a capture's report by the first of its spans that
 * is in `spans`.
 */
export function summarizeMessage(sent: Message, spans: readonly string[], request?: Message): MessageContent {
  const message = sent as Known;
  if (message.kind === 'etcd.raft') return summarizeRaftMessage(message.message, []);
  const [first] = message.kind === 'raft.batch' ? message.items : [];
  if (first !== undefined) return summarizeRaftMessage(first.message, [first.region]);
  const [what, ...of] = refusalGistOf(sent) ?? gistOf(message, spans, request as Known | undefined);
  const { regions, keys } = entitiesNamedIn(message);
  const facts = factsOf({
    region: regions.slice(0, 8),
    term: valuesAtFieldPath(message, 'term').map(String),
    ts: stampsIn(TS_FIELDS.flatMap((field) => valuesAtFieldPath(message, field))).slice(0, 1),
    key: keys.slice(0, 1),
  });
  return { what, of, name: realNameOf(sent, request), facts };
}

function refusalGistOf(message: Message): Gist | null {
  const error = refusalIn(message);
  if (error === null) return null;
  return error === '' ? ['refused'] : ['error', error];
}

/** The gist of a message that is no refusal. */
function gistOf(message: Known, spans: readonly string[], request: Known | undefined): Gist {
  switch (message.kind) {
    case 'pd.operator-step':
      return ['order', message.step.type === 'change-peer' ? message.step.change : message.step.type];
    case 'pd.ask-split-response':
      return ['ids', ...message.ids.map((each) => `${each.regionId}`)];
    case 'pd.scan-regions-response':
      return [message.routes.length === 0 ? 'no-routes' : message.kind];
    case 'cdc.check-leader-response':
      return [confirmationOf(message.regions.length, request) ?? message.kind];
    case 's3.response':
      return [outcomeOfObjectReply(message, request)];
    case 'cdc.events':
      return [message.initialized ? 'initialized' : 'rows'];
    case 'etcd.txn':
      return [message.success.some(({ key }) => key.includes('status')) ? 'save-checkpoint' : message.kind];
    case 'etcd.watch-events': {
      const [event] = message.events;
      const capture = /capture-[a-z]/.exec(event?.kv.key ?? '')?.[0];
      return capture === undefined ? [message.kind] : [event?.type === 'delete' ? 'gone' : 'here', capture];
    }
    case 'ticdc.dispatch-table':
      if (message.action === 'remove') return ['stop-span'];
      return [message.secondary ? 'prepare-span' : 'run-span'];
    case 'ticdc.dispatch-table-response':
      return ['span', message.table.state];
    case 'ticdc.heartbeat-response': {
      const tableStatus = message.tables.find(({ span }) => spans.includes(span));
      return tableStatus === undefined ? [message.kind] : ['span', tableStatus.state];
    }
    default:
      return [outcomeOfStoreReply(message) ?? message.kind];
  }
}

/** An object store has one kind of reply, and an empty one means what its request makes of it. */
function outcomeOfObjectReply({ kind, body, paths }: ObjectResponse, request: Known | undefined): string {
  if (body !== null) return 'file';
  if (paths.length > 0) return 'file-names';
  if (request === undefined) return kind;
  return request.kind === 's3.get' || request.kind === 's3.list' ? 'not-found' : 'object-changed';
}

/** The outcome of a CheckLeader request, unless the reply confirms all its Regions. */
function confirmationOf(confirmed: number, request: Known | undefined): string | null {
  if (confirmed === 0) return 'no';
  return request?.kind === 'cdc.check-leader' && confirmed < request.infos.length ? 'partly' : null;
}

/** The outcome of a client's request to a store, if it is not the usual one for that kind of reply. */
function outcomeOfStoreReply(reply: Known): string | null {
  switch (reply.kind) {
    case 'raw.get-response':
    case 'kv.get-response':
      return reply.value === null ? 'not-found' : null;
    case 'raw.cas-response':
      return reply.succeeded ? null : 'not-swapped';
    case 'kv.prewrite-response':
      return (reply.commitTs ?? 0) > 0 ? 'one-phase' : null;
    case 'kv.pessimistic-lock-response':
      return reply.hasConflict === true ? 'locked-with-conflict' : null;
    case 'kv.check-txn-status-response':
      if (reply.commitTs > 0) return 'kv.commit-response';
      if (reply.rolledBack) return 'kv.rollback-response';
      return reply.lock === null ? null : 'still-locked';
    case 'kv.flashback-response':
      return reply.outcome === 'more' ? 'more-to-do' : null;
    default:
      return null;
  }
}

/** Summarises a Raft message of a Region, or of etcd if `region` is empty. */
export function summarizeRaftMessage(message: RaftMessage, region: readonly number[]): MessageContent {
  const [what, ...of] = raftGistOf(message);
  const index = message.entries.at(-1)?.index ?? message.snapshot?.index ?? message.index;
  const facts = factsOf({
    region,
    term: [message.term],
    index: index > 0 ? [index] : [],
    commit: message.commit > 0 ? [message.commit] : [],
    ts: stampsIn(valuesAtFieldPath(message, 'entries', 'data', 'ts')).slice(-1),
  });
  return { what, of, name: region.length > 0 ? tikvRaftNameOf(message.type) : message.type, facts };
}

function stampsIn(values: readonly unknown[]): string[] {
  return values.flatMap((ts) => (typeof ts === 'number' && ts > 0 ? formatShortTs(ts as Ts) : []));
}

function raftGistOf({ type, reject, entries }: RaftMessage): Gist {
  if (type === 'MsgVoteResp' || type === 'MsgPreVoteResp') return [reject ? 'no' : 'yes'];
  if (type !== 'MsgApp' && type !== 'MsgBroadcast') return [reject ? 'refused' : type];
  return entries.length === 0 ? ['commit'] : [type, ...new Set(entries.map(typeOfEntry))];
}

function typeOfEntry({ conf, data }: Entry): string {
  if (conf !== null) return 'membership';
  const [type = 'entry'] = valuesAtFieldPath(data, 'type');
  return data === null ? 'new-term' : String(type);
}

function factsOf(values: {
  readonly [K in MessageFieldName]?: readonly (number | string)[];
}): MessageContent['facts'] {
  const names = ['region', 'term', 'index', 'commit', 'ts', 'key'] as const;
  return names.flatMap((name) => {
    const value = values[name]?.join(', ') ?? '';
    return value === '' ? [] : [[name, value] as const];
  });
}
