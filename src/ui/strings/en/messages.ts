import type { MessageFieldName } from '../../../model/flow.ts';
import type { RegionId } from '../../../model/ids.ts';

type Labels = Readonly<Record<string, string>>;

/**
 * Labels for messages, by `MessageContent.what`. `{}` is replaced by the message's subject. A message that is not listed is labelled by its
 * kind.
 */
const labels: Labels = {
  MsgApp: 'append: {}',
  MsgBroadcast: 'relay: {}',
  MsgAppResp: 'ack',
  MsgPreVote: 'pre-vote?',
  MsgVote: 'vote?',
  MsgSnap: 'snapshot',
  MsgTimeoutNow: 'MsgTimeoutNow',
  MsgTransferLeader: 'transfer leader',
  MsgHeartbeat: 'heartbeat',
  MsgHeartbeatResp: 'reply',
  MsgReadIndex: 'read index?',
  MsgReadIndexResp: 'read index',
  MsgProp: 'proposal',
  commit: 'commit',
  yes: 'yes',
  no: 'no',
  refused: 'rejected',
  error: '{}',
  'raft.pre-transfer': 'ready?',
  'raft.pre-transfer-response': 'ready',
  order: '{}',
  ids: 'Region {}',
  'pd.ask-split': 'new IDs?',
  'pd.report-split': 'split done',
  'pd.region-heartbeat': 'Region heartbeat',
  'pd.store-heartbeat': 'store heartbeat',
  'pd.tso-request': 'timestamps?',
  'pd.tso-response': 'timestamps',
  'pd.scan-regions': 'routes?',
  'pd.scan-regions-response': 'routes',
  'raw.write': 'write',
  'raw.write-response': 'ok',
  'raw.get': 'read',
  'raw.get-response': 'value',
  'kv.get': 'read',
  'kv.get-response': 'value',
  'kv.prewrite': 'prewrite',
  'kv.prewrite-response': 'locked',
  'kv.commit': 'commit',
  'kv.commit-response': 'committed',
  'kv.pessimistic-lock': 'lock',
  'kv.pessimistic-lock-response': 'locked',
  'not-found': 'not found',
  partly: 'yes, for some',
  'no-routes': 'no routes',
  'raw.cas': 'compare and swap',
  'raw.cas-response': 'swapped',
  'not-swapped': 'not swapped',
  'one-phase': 'committed in one phase',
  'locked-with-conflict': 'locked with conflict',
  'kv.check-txn-status': 'status?',
  'still-locked': 'still locked',
  'kv.rollback': 'roll back',
  'kv.rollback-response': 'rolled back',
  'kv.prepare-flashback': 'prepare flashback',
  'kv.flashback-response': 'done',
  'more-to-do': 'more to do',
  'pd.update-safe-point': 'update safe point',
  'pd.update-safe-point-response': 'ok',
  'etcd.grant': 'lease?',
  'etcd.grant-response': 'lease',
  's3.put': 'put file',
  's3.get': 'get file',
  's3.list': 'list files',
  's3.delete': 'delete file',
  's3.response': 'reply',
  file: 'file',
  'file-names': 'file names',
  'object-changed': 'ok',
  'stream.heartbeat': 'heartbeat',
  'kv.resolve-lock': 'resolve lock',
  'kv.resolve-lock-response': 'resolved',
  'stream.inject': 'inject barrier',
  'stream.inject-barrier': 'inject barrier',
  'stream.inject-barrier-response': 'injected',
  'stream.barrier': 'barrier',
  'stream.barrier-complete': 'collected?',
  'stream.barrier-complete-response': 'collected',
  'stream.collected': 'collected',
  'stream.version': 'new version',
  'cdc.register': 'subscribe',
  'cdc.deregister': 'unsubscribe',
  rows: 'row',
  initialized: 'scanned, initialized',
  'cdc.resolved': 'resolved ts',
  'cdc.check-leader': 'still leader?',
  'cdc.check-leader-response': 'yes',
  'save-checkpoint': 'save checkpoint',
  'etcd.txn': 'write to etcd',
  'etcd.txn-response': 'ok',
  'etcd.keep-alive': 'renew lease',
  'etcd.keep-alive-response': 'renewed',
  'etcd.watch-events': 'etcd changed',
  gone: '{} left',
  here: '{} joined',
  'ticdc.heartbeat': 'your spans?',
  'ticdc.heartbeat-response': 'my spans',
  'prepare-span': 'prepare span',
  'run-span': 'run span',
  'stop-span': 'stop span',
  span: 'span {}',
};

/**
 * Labels for the subjects of messages: log entries, PD's commands, and the states of a span. A subject that is not listed is labelled by a
 * plain form of its own name.
 */
const subjects: Labels = {
  txn: 'transaction',
  Absent: 'absent',
  Preparing: 'preparing',
  Prepared: 'prepared',
  Replicating: 'replicating',
  Stopping: 'stopping',
  Stopped: 'stopped',
};

/** Labels for timers, by a timer's kind, with or without its prefix. A timer that is not listed is labelled by its kind. */
const timers: Labels = {
  'kv-retry': 'retry timer',
  wake: 'backoff',
  'user.next': 'think time',
  tick: 'Raft tick',
  'etcd.tick': 'etcd tick',
  'min-ts': 'resolved ts tick',
};

const facts: Readonly<Record<MessageFieldName, string>> = {
  region: 'Region',
  term: 'term',
  index: 'index',
  commit: 'commit',
  ts: 'ts',
  key: 'key',
};

const spans = (count: number) => (count === 1 ? 'a span' : `${count} spans`);

/** English strings for the labels of messages, and for the sequence diagram of an action. */
export const messagesEn = {
  labels,
  subjects,
  timers,
  facts,
  comma: ', ',
  lanes: { pd: 'PD', etcd: 'etcd', downstream: 'Downstream' },
  roles: {
    down: 'down',
    paused: 'paused',
    owner: 'owner',
    leads: (regions: readonly RegionId[]) =>
      `leader of ${regions.length > 1 ? 'Regions' : 'Region'} ${regions.join(', ')}`,
    campaigns: (regions: readonly RegionId[]) => `candidate for ${regions.join(', ')}`,
    prepares: (count: number) => `preparing ${spans(count)}`,
    takesOver: (count: number) => `taking over ${spans(count)}`,
    stops: (count: number) => `stopping ${spans(count)}`,
    runs: (count: number) => `replicating ${spans(count)}`,
  },
  flow: {
    label: 'Sequence diagram',
    shows: 'Which messages are shown',
    count: (drawn: number, sent: string) => `${drawn} of ${sent} messages`,
    notYet: 'The last action has not sent any messages by this time.',
    noAction: 'No action has been taken yet, so there are no messages to show.',
    none: 'This action has no sequence diagram.',
    copy: 'Copy as Mermaid',
    copied: 'Copied as Mermaid',
    notCopied: 'The browser blocked clipboard access, so the diagram was saved as a file.',
    tooLong: (length: string, max: string) =>
      `This diagram has ${length} characters, but Mermaid’s limit is ${max}. Shorten the time window, or hide some message kinds or servers.`,
    save: 'Save as SVG',
  },
};

export type MessageStrings = typeof messagesEn;
