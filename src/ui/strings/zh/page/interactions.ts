import { formatShortTs } from '../../../../model/ts.ts';
import type { Strings } from '../../index.ts';
import type { RaftMessageContent } from '../../../../model/journal.ts';
import { briefDuration } from '../../format.ts';
import { marked } from '../../marked.ts';

const describeAppend = ({ index, entries, commit }: RaftMessageContent) =>
  `${entries === 0 ? '没有新日志' : `请追加日志 ${index + 1}${entries === 1 ? '' : ` 至 ${index + entries}`}`}。日志已提交到 ${commit}。`;

const MESSAGE_NOUNS: Readonly<Record<string, string>> = {
  append: '追加请求',
  'append reply': '追加响应',
  broadcast: '广播',
  'broadcast reply': '广播响应',
  vote: '投票请求',
  'vote reply': '选票',
  'pre-vote': '预投票请求',
  'pre-vote reply': '预投票响应',
  heartbeat: '心跳',
  'heartbeat reply': '心跳响应',
  snapshot: '快照',
  'campaign now': '立即竞选指令',
  MsgTransferLeader: '迁移消息',
};

const CONTENTS: Readonly<Record<string, (message: RaftMessageContent) => string>> = {
  append: describeAppend,
  broadcast: (message) => `${describeAppend(message)}请转发给同可用区的副本。`,
  'broadcast reply': () => '本可用区有些副本我无法转发，请直接发送。',
  'append reply': (message) =>
    message.reject
      ? `我的日志在 ${message.index} 处与你不一致，请从更早处发送。`
      : `我的日志到 ${message.index} 为止与你一致。`,
  'pre-vote': (message) => `任期 ${message.term} 你会投票给我吗？我的最后一条日志是 ${message.index}。`,
  'pre-vote reply': (message) =>
    message.reject ? '我不会投票给你。' : `任期 ${message.term} 我会投票给你。`,
  vote: (message) => `请在任期 ${message.term} 投票给我。我的最后一条日志是 ${message.index}。`,
  'vote reply': (message) => (message.reject ? '我不投票给你。' : `任期 ${message.term} 我投票给你。`),
  heartbeat: (message) => `我仍是任期 ${message.term} 的 leader。你可以提交到日志 ${message.commit}。`,
  'heartbeat reply': (message) => `任期 ${message.term} 我仍是你的 follower。`,
  snapshot: (message) => `这是整个 Region 截至日志 ${message.index} 的数据。`,
  'campaign now': () => '不必等超时，立即发起选举。',
  'read index': () => '处理这个读请求前，我要 apply 到哪条日志？',
  'read index reply': (message) => `apply 到日志 ${message.index} 后即可处理读请求。`,
  MsgTransferLeader: () => '准备迁移 leader。',
};

export const arrow: Strings['arrow'] = {
  name: (label, from, to) => `${from} 发给 ${to} 的${MESSAGE_NOUNS[label] ?? ` ${label}`}`,
  content: (label, message) => `“${CONTENTS[label]?.(message) ?? `我处于任期 ${message.term}。`}”`,
  fields: ({ type, term, index, commit }) =>
    `${type} · term ${term}${index > 0 ? `，index ${index}` : ''}${commit > 0 ? `，commit ${commit}` : ''}`,
  batch: (others) => `同一批还有 ${others} 条消息，会一起被丢弃或延迟。`,
  doomed: '这条消息不会送达。',
  waits: '这条消息在等待；若链路在连接超时前恢复，它仍会送达。',
  drop: '丢弃',
  delay: (time) => `延迟 ${time}`,
  dropped: (name) => `丢弃了 ${name}`,
  delayed: (name, us) => `把 ${name}延迟了 ${briefDuration(us)}`,
  open: '目前还没有重发。',
  ends: {
    arrived: (_by, us) => `消息在 ${briefDuration(us)} 后送达。`,
    resent: (by, us) => `${briefDuration(us)} 后，${by} 重发了这些日志。`,
    superseded: (_by, us) => `${briefDuration(us)} 后，后续消息补齐了内容。`,
    won: (by) => `其余选票已足够让 ${by} 当选。`,
    elected: (by, us) => `于是重新选举，${by} 在 ${briefDuration(us)} 后当选。`,
  },
  steps: {
    dropped: '已丢弃',
    delayed: '已延迟',
    rejects: (store) => `${store} 报告日志缺口`,
    arrived: '送达',
    resent: '重发',
    superseded: '下一条送达',
    won: '赢得选举',
    elected: '重新选出 leader',
  },
};

export const ownWrite: Strings['ownWrite'] = {
  answered: (ts) => `写入成功，时间戳为 ${formatShortTs(ts)}。`,
  copied: (us) => `${briefDuration(us)} 后同步到下游。`,
  stampedAgain: '重新获得时间戳',
  waits: (cause) => `等待中：${cause}`,
  failed: '写入失败',
};

export const slowStore: Strings['slowStore'] = {
  tooMild: (limitUs) => `磁盘写入耗时达到 ${briefDuration(limitUs)}，PD 才会处理。`,
  change: '修改延迟…',
  isOff: 'evict-slow-store 未开启，PD 不会迁走 leader。',
  switchOn: '开启',
  several: '只有一个 store 变慢时，PD 才会驱逐 leader。',
  waits: (store) => `slow score 达到 100 时，PD 会驱逐 store ${store} 上的 leader。`,
  evicted: (store) => `PD 判定 store ${store} 过慢，不再让它担任 leader。`,
};

export const shortage: Strings['shortage'] = {
  lasts: (count) => `仍有 ${count} 个 Region 缺副本。`,
  ended: (time) => `副本丢失 ${time} 后，所有 Region 补齐了副本。`,
  endedWithLittleData: (time, isStoreLimit) =>
    `副本丢失 ${time} 后，所有 Region 补齐了副本；这里数据量很小，${isStoreLimit ? '而不超过 1 MiB 的 Region 不占用 store limit' : '耗时主要取决于 PD 的超时和限速'}。`,
};

export const balance: Strings['balance'] = {
  offer: '开启 PD 调度',

  added: (zone) => `在${zone}增加了一个 store`,
  isOff: 'PD 调度未开启，新 store 上不会有副本。',
  note: (store) => `真实的 PD 会把副本调度到 store ${store}。`,
  unreplaced: 'PD 已判定失联的 store 宕机。真实的 PD 现在会补副本，但本场景未开启 rule checker。',
  did: '开启了 PD 调度',
  replicas: (store, count) =>
    marked`[[store:${store}|Store ${store}]] ${count === 0 ? '还没有副本' : `现有 ${count} 个副本`}。`,
};
