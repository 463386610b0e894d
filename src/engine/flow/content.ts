import type { MessageContent, MessageFieldName } from '../../model/flow.ts';
import { formatTs, type Ts, shortenTimestampsInText } from '../../model/ts.ts';
import type { Entry, Message as RaftMessage } from '../../raft/index.ts';
import type { Message } from '../../sim/actor.ts';
import type { EtcdPeerMessage, EtcdRequest, EtcdResponse } from '../../systems/etcd/msg.ts';
import type { PdMessage } from '../../systems/pd/msg.ts';
import type { TicdcMessage } from '../../systems/ticdc/msg.ts';
import type { TikvMessage } from '../../systems/tikv/msg.ts';
import { entitiesNamedIn, valuesAtFieldPath } from './named-entities.ts';

type Known = TikvMessage | PdMessage | TicdcMessage | EtcdRequest | EtcdResponse | EtcdPeerMessage;
type Gist = readonly [what: string, ...of: string[]];

/** The real names of RPCs, whose two messages end in `Request` and `Response` in kvproto, etcd's API and TiCDC's scheduler. */
const CALLS: Readonly<Record<string, string>> = {
  'pd.region-heartbeat': 'RegionHeartbeat',
  'pd.store-heartbeat': 'StoreHeartbeat',
  'pd.ask-split': 'AskBatchSplit',
  'pd.report-split': 'ReportBatchSplit',
  'pd.tso': 'Tso',
  'pd.scan-regions': 'ScanRegions',
  'raw.get': 'RawGet',
  'kv.get': 'Get',
  'kv.prewrite': 'Prewrite',
  'kv.commit': 'Commit',
  'kv.pessimistic-lock': 'PessimisticLock',
  'cdc.register': 'ChangeData',
  'cdc.check-leader': 'CheckLeader',
  'etcd.txn': 'Txn',
  'etcd.keep-alive': 'LeaseKeepAlive',
  'ticdc.dispatch-table': 'MsgDispatchTable',
};
/** The real names of messages that are not in `CALLS`. Any other message is named by its kind. */
const NAMES: Readonly<Record<string, string>> = {
  'pd.operator-step': 'RegionHeartbeatResponse',
  'raft.pre-transfer': 'MsgTransferLeader',
  'raft.pre-transfer-response': 'MsgTransferLeader',
  'cdc.events': 'ChangeDataEvent',
  'cdc.resolved': 'ResolvedTs',
  'etcd.watch-events': 'WatchResponse',
  'ticdc.heartbeat': 'MsgHeartbeat',
  'ticdc.heartbeat-response': 'MsgHeartbeatResponse',
};
const TS_FIELDS = ['ts', 'last', 'checkpointTs', 'checkpoint', 'candidate', 'commitTs', 'startTs'];

/**
 * Summarises a message for display. A Raft batch is summarised by its first message, and a capture's report by the first of its spans that
 * is in `spans`.
 */
export function summarizeMessage(sent: Message, spans: readonly string[] = []): MessageContent {
  const message = sent as Known;
  if (message.kind === 'etcd.raft') return summarizeRaftMessage(message.message, []);
  const [first] = message.kind === 'raft.batch' ? message.items : [];
  if (first !== undefined) return summarizeRaftMessage(first.message, [first.region]);
  const [error] = valuesAtFieldPath(message, 'error', 'type');
  const [what, ...of] = typeof error === 'string' ? ['error', error] : gistOf(message, spans);
  const { regions, keys } = entitiesNamedIn(message);
  const facts = factsOf({
    region: regions.slice(0, 8),
    term: valuesAtFieldPath(message, 'term').map(String),
    ts: stampsIn(TS_FIELDS.flatMap((field) => valuesAtFieldPath(message, field))).slice(0, 1),
    key: keys.slice(0, 1),
  });
  return { what, of, name: realNameOf(message), facts };
}

function realNameOf(message: Known): string {
  const { kind } = message;
  if (kind === 'raw.write')
    return `Raw${message.pairs.length > 1 ? 'Batch' : ''}${message.pairs[0]?.value === null ? 'Delete' : 'Put'}Request`;
  const call = CALLS[kind.replace(/-(request|response)$/, '')];
  if (call === undefined) return NAMES[kind] ?? kind;
  return call + (kind.endsWith('-response') ? 'Response' : 'Request');
}

function gistOf(message: Known, spans: readonly string[]): Gist {
  switch (message.kind) {
    case 'pd.operator-step':
      return ['order', message.step.type === 'change-peer' ? message.step.change : message.step.type];
    case 'pd.ask-split-response':
      return message.ids.length === 0
        ? ['refused']
        : ['ids', ...message.ids.map((each) => `${each.regionId}`)];
    case 'cdc.events':
      return [message.initialized ? 'initialized' : 'rows'];
    case 'etcd.txn':
      return [message.success.some(({ key }) => key.includes('status')) ? 'save-checkpoint' : message.kind];
    case 'etcd.txn-response':
      return [message.succeeded ? message.kind : 'refused'];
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
      const own = message.tables.find(({ span }) => spans.includes(span));
      return own === undefined ? [message.kind] : ['span', own.state];
    }
    default:
      return [message.kind];
  }
}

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
  return { what, of, name: message.type, facts };
}

function stampsIn(values: readonly unknown[]): string[] {
  return values.flatMap((ts) =>
    typeof ts === 'number' && ts > 0 ? shortenTimestampsInText(formatTs(ts as Ts)) : [],
  );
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
