import type { TxnEvent } from '../../../../model/events/txn.ts';
import { formatDuration } from '../../../../model/time.ts';
import type { Ts } from '../../../../model/ts.ts';
import { formatTs, TS_ZERO } from '../../../../model/ts.ts';
import type { LogLinesFor } from '../../../../model/words/log/lines.ts';

export const txnLines: LogLinesFor<TxnEvent['kind']> = {
  'txn.begun': ({ client, startTs, words }) => `${client} 开始事务 ${formatTs(startTs)}：${words}`,
  'txn.read': ({ client, startTs, keys }) =>
    `${client}：事务 ${formatTs(startTs)} 按 start ts 读取了 ${keys.length === 1 ? (keys[0] ?? '') : `${keys.length} 个 key`}`,
  'txn.committed': ({ client, startTs, commitTs, latencyUs }) =>
    `${client}：事务 ${formatTs(startTs)} 在 ${formatTs(commitTs)} 提交，用时 ${formatDuration(latencyUs)}`,
  'txn.aborted': ({ client, startTs, error }) => `${client} 中止事务 ${formatTs(startTs)}：${error}`,
  'txn.unknown': ({ client, startTs, error }) =>
    `${client}：事务 ${formatTs(startTs)} 没有响应，是否提交未知：${error}`,
  'txn.blocked': ({ client, key, lockTs, error }) =>
    `${client}：${key} 被事务 ${formatTs(lockTs)} 锁住：${error}`,
  'txn.resolved': ({ client, key, lockTs, commitTs }) =>
    `${client} 清理 ${key} 的锁：事务 ${formatTs(lockTs)} ${txnOutcomeZh(commitTs)}`,
  'txn.prewrite-proposed': ({ region, store, key, startTs, primary }) =>
    `Region ${region}：store ${store} 提议为事务 ${formatTs(startTs)} 锁住 ${key}，primary 是 ${primary}`,
  'txn.commit-proposed': ({ region, store, key, ts }) =>
    `Region ${region}：store ${store} 提议在 ${formatTs(ts)} 提交 ${key}`,
  'txn.rollback-proposed': ({ region, store, key, startTs }) =>
    `Region ${region}：store ${store} 提议为事务 ${formatTs(startTs)} 回滚 ${key}`,
  'txn.rollback-record-proposed': ({ region, store, key, startTs }) =>
    `Region ${region}：store ${store} 提议为事务 ${formatTs(startTs)} 在 ${key} 上写入回滚记录`,
  'txn.heart-beat-proposed': ({ region, store, startTs, ttlMs }) =>
    `Region ${region}：store ${store} 提议把事务 ${formatTs(startTs)} 的锁的 TTL 延长到 ${ttlMs} ms`,
  'txn.statement': ({ client, txn, statement }) => `${client}：事务 ${txn} 执行 ${statement.toUpperCase()}`,
  'txn.read-for-update': ({ client, startTs, forUpdateTs, keys }) =>
    `${client}：事务 ${formatTs(startTs)} 已锁住并读到 ${formatTs(forUpdateTs)} 时的 ${keys.length === 1 ? (keys[0] ?? '') : `${keys.length} 个 key`}`,
  'txn.committing': ({ client, startTs, keys }) =>
    `${client}：事务 ${formatTs(startTs)} 开始提交 ${keys} 个 key`,
  'txn.prewriting': ({ client, startTs }) => `${client}：事务 ${formatTs(startTs)} 发出 prewrite`,
  'txn.lock-proposed': ({ region, store, key, startTs }) =>
    `Region ${region}：store ${store} 提议为事务 ${formatTs(startTs)} 给 ${key} 加悲观锁`,
  'txn.locked': ({ region, store, key, startTs, kept, hasConflict }) =>
    `Region ${region}：store ${store} 为事务 ${formatTs(startTs)} 锁住 ${key}，锁在${kept === 'memory' ? '内存' : '日志'}里${hasConflict ? '，并报告有更新的版本' : ''}`,
  'txn.unlocked': ({ region, store, key, startTs }) =>
    `Region ${region}：store ${store} 移除事务 ${formatTs(startTs)} 在 ${key} 上的悲观锁`,
  'txn.waits': ({ store, key, startTs, holderTs }) =>
    `事务 ${formatTs(startTs)} 在 store ${store} 上等待 ${key}，该 key 被事务 ${formatTs(holderTs)} 锁住`,
  'txn.deadlock': ({ store, cycle }) =>
    `store ${store} 检测到事务 ${cycle.map(formatTs).join('、')} 死锁，第一个事务的请求失败`,
  'txn.locks-moved': ({ region, store, why, count }) =>
    why === 'split'
      ? `Region ${region}：在 store ${store} 上从分裂的 Region 继承内存中的 ${count} 个悲观锁`
      : `Region ${region}：store ${store} 在${why === 'merge' ? '合并' : '迁移 leader '}前，把内存中的 ${count} 个悲观锁写入 Raft 日志`,
  'txn.locks-lost': ({ region, store, count }) =>
    `Region ${region}：store ${store} 丢失了只在内存里的 ${count} 个悲观锁`,
  'txn.refused': ({ region, store, request, error }) =>
    `Region ${region}：store ${store} 拒绝请求 ${request}：${error}`,
};

/** Says in Chinese whether a lock's transaction was committed or rolled back. */
export function txnOutcomeZh(commitTs: Ts): string {
  return commitTs === TS_ZERO ? '已回滚' : `已在 ${formatTs(commitTs)} 提交`;
}
