import { formatDuration } from '../../../../../model/time.ts';
import { TS_ZERO } from '../../../../../model/ts.ts';
import { quoted } from '../../../../../model/words/formats.ts';
import type { TranslationsFor } from '../../../../../model/words/statement.ts';
import type { TxnViolations } from '../../../../../model/words/violations/txns.ts';

export const txnsZh: TranslationsFor<TxnViolations> = {
  'txn-atomicity.half': (cluster, startTs, committed, commitTs, rolledBack) => (n) =>
    `${cluster === 'recovery' ? '下游' : '上游'}事务只提交了一部分：事务 ${n.ts(startTs)} 的 ${committed} 在 ${n.ts(commitTs)} 提交，而 ${rolledBack} 已回滚`,
  'txn-atomicity.two-commits': (startTs, key, ts, other, otherTs) => (n) =>
    `事务 ${n.ts(startTs)} 在 ${n.ts(ts)} 提交了 ${key}，却在 ${n.ts(otherTs)} 提交了 ${other}`,
  'txn-atomicity.carried-in-part': (ts, key, sourceTs, missing) => (n) =>
    `上游在 ${n.ts(sourceTs)} 提交的事务被拆开：下游在 ${n.ts(ts)} 的提交包含 ${key}，却缺少 ${missing}`,
  'txn-atomicity.told-other-ts': (client, startTs, ackedTs, commitTs) => (n) =>
    `${n.process(client)} 被告知事务 ${n.ts(startTs)} 在 ${n.ts(ackedTs)} 提交，但实际是在 ${n.ts(commitTs)}`,
  'txn-atomicity.told-too-much': (client, startTs, ackedTs, rolledBack) => (n) =>
    `${n.process(client)} 被告知事务 ${n.ts(startTs)} 在 ${n.ts(ackedTs)} 提交，但其中的 ${rolledBack} 已回滚`,
  'txn-atomicity.told-too-little': (client, startTs, commitTs) => (n) =>
    `${n.process(client)} 被告知事务 ${n.ts(startTs)} 已失败，但实际已在 ${n.ts(commitTs)} 提交`,
  'txn-atomicity.never-committed': (startTs, commitTs, missing) => (n) =>
    `事务 ${n.ts(startTs)} 在 ${n.ts(commitTs)} 提交，但其中的 ${missing} 从未提交`,

  'snapshot-isolation.lost-update': (key, startTs, ts, otherStartTs, otherTs) => (n) =>
    `更新丢失：${key} 由事务 ${n.ts(startTs)} 在 ${n.ts(ts)} 提交，又由事务 ${n.ts(otherStartTs)} 在 ${n.ts(otherTs)} 提交，而二者都在对方提交之前开始`,
  'snapshot-isolation.past-changed': (key, ts, reader, readTs) => (n) =>
    `${n.process(reader)} 以时间戳 ${n.ts(readTs)} 读过 ${key} 之后，又出现了 ${n.ts(ts)} 的版本，读到的快照不完整`,
  'snapshot-isolation.wrong-version': (client, key, startTs, got, expected, ts) => (n) =>
    `${n.process(client)} 以时间戳 ${n.ts(startTs)} 读 ${key} 得到${quoted(got, '空')}；当时已提交的最新版本是` +
    `${quoted(expected, '空')}${ts === TS_ZERO ? '' : `，来自 ${n.ts(ts)}`}`,

  'safe-ts-sound.lacks': (region, store, safeTs, key, ts) => (n) =>
    `Region ${region}：store ${store} 的 safe ts 已到 ${n.ts(safeTs)}，却没有 ${key} 在 ${n.ts(ts)} 的提交`,
  'gc-safe-point.read': (reader, key, readTs, safePoint) => (n) =>
    `${n.process(reader)} 读了 ${key} 在 ${n.ts(readTs)} 的值，但直到 ${n.ts(safePoint)} 的版本已被回收`,
  'lock-exclusive.taken': (store, key, startTs, holderTs) => (n) =>
    `store ${store} 允许事务 ${n.ts(startTs)} 锁住 ${key}，而事务 ${n.ts(holderTs)} 仍持有该锁`,
  'deadlock-ends.lasts': (startTs, key, holderTs, transactions, us) => (n) =>
    `事务 ${n.ts(startTs)} 在等事务 ${n.ts(holderTs)} 在 ${key} 上的锁，${transactions} 个事务的等待环已持续 ${formatDuration(us)}`,
  'old-value.wrong': (store, key, ts, sent, right, rightTs) => (n) =>
    `store ${store} 发送 ${key} 在 ${n.ts(ts)} 的变更时带的旧值是 ${quoted(sent, '空')}；而自 ${n.ts(rightTs)} 起实际的值是 ${quoted(right, '空')}`,

  'bank-sum.other-sum': (client, startTs, accounts, sum, before, beforeTs, beforeSum) => (n) =>
    `${n.process(client)} 以时间戳 ${n.ts(startTs)} 对 ${accounts} 个账户求和得 ${sum}；${n.process(before)} 以时间戳 ${n.ts(beforeTs)} 得 ${beforeSum}`,
};
