import { unreachable } from '../../../../base/assert.ts';
import { INITIAL_LOG_INDEX } from '../../../../model/events/raft.ts';
import type { RaftEvent } from '../../../../model/events/raft.ts';
import type { EventOf } from '../../../../model/trace.ts';
import { formatByteCount, peerName } from '../../../../model/words/formats.ts';
import type { LogLinesFor } from '../../../../model/words/log/lines.ts';

export const raftLines: LogLinesFor<RaftEvent['kind']> = {
  'raft.role-changed': (event) => `Region ${event.region}：store ${event.store} ${becomes(event)}`,
  'raft.voted': ({ region, store, candidate, candidateStore, term }) =>
    `Region ${region}：store ${store} 在任期 ${term} 投票给 ${peerName(candidate, candidateStore)}`,
  'quorum.answered': ({ what, region, asker, store, reason, other }) =>
    `Region ${region}：store ${store} ${reason === null ? '同意' : '拒绝'} store ${asker} 的${ROUNDS[what]}${reason === null ? '' : `：${because(reason, other)}`}`,
  'raft.agent-changed': ({ region, store, to, agent }) =>
    `Region ${region}：store ${store} 现在${agent === 0 ? '直接' : `经由 store ${agent} `}发往 store ${to}`,
  'raft.appended': ({ region, store, from, terms }) =>
    `Region ${region}：store ${store} 把${entries(from, terms.length)}追加到日志`,
  'raft.persisted': ({ region, store, index }) =>
    `Region ${region}：store ${store} 的日志已落盘到第 ${index} 条`,
  'raft.committed': ({ region, store, index }) =>
    `Region ${region}：store ${store} 得知第 ${index} 条及之前都已提交`,
  'raft.applied': ({ region, store, from, terms }) =>
    `Region ${region}：store ${store} apply ${entries(from, terms.length)}`,
  'raft.snapshot-sent': ({ region, store, to, bytes, index }) =>
    `Region ${region}：store ${store} 向 store ${to} 发送 ${formatByteCount(bytes, '字节')} 的快照，到第 ${index} 条为止`,
  'raft.snapshot-applied': ({ region, store, index }) =>
    index === INITIAL_LOG_INDEX
      ? `Region ${region}：store ${store} 创建副本，日志从第 ${index + 1} 条开始`
      : `Region ${region}：store ${store} apply 到第 ${index} 条为止的快照，日志从下一条开始`,
  'raft.log-compacted': ({ region, store, index }) =>
    `Region ${region}：store ${store} 压缩到第 ${index} 条为止的日志`,
  'raft.recovered': ({ region, store, term, last, applied }) =>
    `Region ${region}：store ${store} 从磁盘恢复，任期 ${term}，日志到第 ${last} 条，已 apply 到第 ${applied} 条`,
  'raft.forced': ({ region, store, committed, terms }) =>
    `Region ${region}：store ${store} 被强制成为 leader；只保留其第 ${committed + terms.length} 条及之前的日志`,
  'raft.transfer-deferred': ({ region, store, behind }) =>
    `Region ${region}：store ${store} 暂时不能成为 leader，还有 ${behind} 条日志要 apply`,
  'raft.transfer-started': ({ region, store, to }) =>
    `Region ${region}：store ${store} 开始把 leader 迁移到 store ${to}`,
  'raft.lease-read': ({ region, store, term }) =>
    `Region ${region}：store ${store} 凭任期 ${term} 的租约处理读请求`,
};

function becomes({ role, term, lead, leadStore }: EventOf<'raft.role-changed'>): string {
  switch (role) {
    case 'leader':
      return `在任期 ${term} 成为 leader`;
    case 'candidate':
      return `在任期 ${term} 请求投票`;
    case 'pre-candidate':
      return `在任期 ${term} 发起 pre-vote，试探能否赢得下一轮选举`;
    case 'follower':
      return lead === 0
        ? `在任期 ${term} 成为 follower，leader 未知`
        : `在任期 ${term} 跟随 ${peerName(lead, leadStore)}`;
    default:
      return unreachable(role);
  }
}

function entries(from: number, count: number): string {
  return count === 1 ? `第 ${from} 条` : `第 ${from} 到 ${from + count - 1} 条`;
}

const ROUNDS = {
  'pre-vote': '预投票请求',
  vote: '投票请求',
  read: ' read index 请求',
  'check-leader': ' CheckLeader 请求',
  rollback: '合并回滚',
};

function because(reason: NonNullable<EventOf<'quorum.answered'>['reason']>, other: number): string {
  return {
    log: `本地日志（到第 ${other} 条）更新`,
    voted: `已投票给 store ${other}`,
    'hears-leader': `仍能收到 leader（store ${other}）的消息`,
    'vote-ban': '刚刚重启',
    term: `在任期 ${other} 不认可该 store 为 leader`,
    epoch: '双方的 epoch 不同',
    'no-replica': '没有该副本',
  }[reason];
}
