import type { TxnEvent } from '../../../../model/events/txn.ts';
import type { Names } from '../../../../model/names.ts';
import { formatDuration } from '../../../../model/time.ts';
import type { Ts } from '../../../../model/ts.ts';
import { TS_ZERO } from '../../../../model/ts.ts';
import type { LogLinesFor } from '../../../../model/words/log/lines.ts';

export const txnLines: LogLinesFor<TxnEvent['kind']> = {
  'txn.begun': ({ client, startTs, words }, n) => `${n.process(client)} 开始事务 ${n.ts(startTs)}：${words}`,
  'txn.read': ({ client, startTs, keys }, n) =>
    `${n.process(client)}：事务 ${n.ts(startTs)} 按 start ts 读取了 ${keys.length === 1 ? (keys[0] ?? '') : `${keys.length} 个 key`}`,
  'txn.committed': ({ client, startTs, commitTs, latencyUs }, n) =>
    `${n.process(client)}：事务 ${n.ts(startTs)} 在 ${n.ts(commitTs)} 提交，用时 ${formatDuration(latencyUs)}`,
  'txn.aborted': ({ client, startTs, error }, n) =>
    `${n.process(client)} 中止事务 ${n.ts(startTs)}：${error}`,
  'txn.unknown': ({ client, startTs, error }, n) =>
    `${n.process(client)}：事务 ${n.ts(startTs)} 没有响应，是否提交未知：${error}`,
  'txn.blocked': ({ client, key, lockTs, error }, n) =>
    `${n.process(client)}：${key} 被事务 ${n.ts(lockTs)} 锁住：${error}`,
  'txn.resolved': ({ client, key, lockTs, commitTs }, n) =>
    `${n.process(client)} 清理 ${key} 的锁：事务 ${n.ts(lockTs)} ${txnOutcomeZh(n, commitTs)}`,
  'txn.prewrite-proposed': ({ region, store, key, startTs, primary }, n) =>
    `Region ${region}：store ${store} 提议为事务 ${n.ts(startTs)} 锁住 ${key}，primary 是 ${primary}`,
  'txn.commit-proposed': ({ region, store, key, ts }, n) =>
    `Region ${region}：store ${store} 提议在 ${n.ts(ts)} 提交 ${key}`,
  'txn.rollback-proposed': ({ region, store, key, startTs }, n) =>
    `Region ${region}：store ${store} 提议为事务 ${n.ts(startTs)} 回滚 ${key}`,
  'txn.rollback-record-proposed': ({ region, store, key, startTs }, n) =>
    `Region ${region}：store ${store} 提议为事务 ${n.ts(startTs)} 在 ${key} 上写入回滚记录`,
  'txn.heart-beat-proposed': ({ region, store, startTs, ttlMs }, n) =>
    `Region ${region}：store ${store} 提议把事务 ${n.ts(startTs)} 的锁的 TTL 延长到 ${ttlMs} ms`,
  'txn.statement': ({ client, txn, statement }, n) =>
    `${n.process(client)}：事务 ${txn} 执行 ${statement.toUpperCase()}`,
  'txn.read-for-update': ({ client, startTs, forUpdateTs, keys }, n) =>
    `${n.process(client)}：事务 ${n.ts(startTs)} 已锁住并读到 ${n.ts(forUpdateTs)} 时的 ${keys.length === 1 ? (keys[0] ?? '') : `${keys.length} 个 key`}`,
  'txn.committing': ({ client, startTs, keys }, n) =>
    `${n.process(client)}：事务 ${n.ts(startTs)} 开始提交 ${keys} 个 key`,
  'txn.prewriting': ({ client, startTs }, n) => `${n.process(client)}：事务 ${n.ts(startTs)} 发出 prewrite`,
  'txn.lock-proposed': ({ region, store, key, startTs }, n) =>
    `Region ${region}：store ${store} 提议为事务 ${n.ts(startTs)} 给 ${key} 加悲观锁`,
  'txn.locked': ({ region, store, key, startTs, kept, hasConflict }, n) =>
    `Region ${region}：store ${store} 为事务 ${n.ts(startTs)} 锁住 ${key}，锁在${kept === 'memory' ? '内存' : '日志'}里${hasConflict ? '，并报告有更新的版本' : ''}`,
  'txn.unlocked': ({ region, store, key, startTs }, n) =>
    `Region ${region}：store ${store} 移除事务 ${n.ts(startTs)} 在 ${key} 上的悲观锁`,
  'txn.waits': ({ store, key, startTs, holderTs }, n) =>
    `事务 ${n.ts(startTs)} 在 store ${store} 上等待 ${key}，该 key 被事务 ${n.ts(holderTs)} 锁住`,
  'txn.deadlock': ({ store, cycle }, n) =>
    `store ${store} 检测到事务 ${cycle.map(n.ts).join('、')} 死锁，第一个事务的请求失败`,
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
export function txnOutcomeZh(n: Names, commitTs: Ts): string {
  return commitTs === TS_ZERO ? '已回滚' : `已在 ${n.ts(commitTs)} 提交`;
}
