import { formatDuration } from '../../../../../model/time.ts';
import { formatTs, TS_ZERO } from '../../../../../model/ts.ts';
import { quoted } from '../../../../../model/words/formats.ts';
import type { TranslationsFor } from '../../../../../model/words/statement.ts';
import type { TxnViolations } from '../../../../../model/words/violations/txns.ts';

export const txnsZh: TranslationsFor<TxnViolations> = {
  'txn-atomicity.half': (cluster, startTs, committed, commitTs, rolledBack) =>
    `${cluster === 'recovery' ? '下游' : '上游'}事务只提交了一部分：事务 ${formatTs(startTs)} 的 ${committed} 在 ${formatTs(commitTs)} 提交，而 ${rolledBack} 已回滚`,
  'txn-atomicity.two-commits': (startTs, key, ts, other, otherTs) =>
    `事务 ${formatTs(startTs)} 在 ${formatTs(ts)} 提交了 ${key}，却在 ${formatTs(otherTs)} 提交了 ${other}`,
  'txn-atomicity.carried-in-part': (ts, key, sourceTs, missing) =>
    `上游在 ${formatTs(sourceTs)} 提交的事务被拆开：下游在 ${formatTs(ts)} 的提交包含 ${key}，却缺少 ${missing}`,
  'txn-atomicity.told-other-ts': (client, startTs, ackedTs, commitTs) =>
    `${client} 被告知事务 ${formatTs(startTs)} 在 ${formatTs(ackedTs)} 提交，但实际是在 ${formatTs(commitTs)}`,
  'txn-atomicity.told-too-much': (client, startTs, ackedTs, rolledBack) =>
    `${client} 被告知事务 ${formatTs(startTs)} 在 ${formatTs(ackedTs)} 提交，但其中的 ${rolledBack} 已回滚`,
  'txn-atomicity.told-too-little': (client, startTs, commitTs) =>
    `${client} 被告知事务 ${formatTs(startTs)} 已失败，但实际已在 ${formatTs(commitTs)} 提交`,
  'txn-atomicity.never-committed': (startTs, commitTs, missing) =>
    `事务 ${formatTs(startTs)} 在 ${formatTs(commitTs)} 提交，但其中的 ${missing} 从未提交`,

  'snapshot-isolation.lost-update': (key, startTs, ts, otherStartTs, otherTs) =>
    `更新丢失：${key} 由事务 ${formatTs(startTs)} 在 ${formatTs(ts)} 提交，又由事务 ${formatTs(otherStartTs)} 在 ${formatTs(otherTs)} 提交，而二者都在对方提交之前开始`,
  'snapshot-isolation.past-changed': (key, ts, reader, readTs) =>
    `${reader} 以时间戳 ${formatTs(readTs)} 读过 ${key} 之后，又出现了 ${formatTs(ts)} 的版本，读到的快照不完整`,
  'snapshot-isolation.wrong-version': (client, key, startTs, got, expected, ts) =>
    `${client} 以时间戳 ${formatTs(startTs)} 读 ${key} 得到${quoted(got, '空')}；当时已提交的最新版本是` +
    `${quoted(expected, '空')}${ts === TS_ZERO ? '' : `，来自 ${formatTs(ts)}`}`,

  'safe-ts-sound.lacks': (region, store, safeTs, key, ts) =>
    `Region ${region}：store ${store} 的 safe ts 已到 ${formatTs(safeTs)}，却没有 ${key} 在 ${formatTs(ts)} 的提交`,
  'gc-safe-point.read': (reader, key, readTs, safePoint) =>
    `${reader} 读了 ${key} 在 ${formatTs(readTs)} 的值，但直到 ${formatTs(safePoint)} 的版本已被回收`,
  'lock-exclusive.taken': (store, key, startTs, holderTs) =>
    `store ${store} 允许事务 ${formatTs(startTs)} 锁住 ${key}，而事务 ${formatTs(holderTs)} 仍持有该锁`,
  'deadlock-ends.lasts': (startTs, key, holderTs, transactions, us) =>
    `事务 ${formatTs(startTs)} 在等事务 ${formatTs(holderTs)} 在 ${key} 上的锁，${transactions} 个事务的等待环已持续 ${formatDuration(us)}`,
  'old-value.wrong': (store, key, ts, sent, right, rightTs) =>
    `store ${store} 发送 ${key} 在 ${formatTs(ts)} 的变更时带的旧值是 ${quoted(sent, '空')}；而自 ${formatTs(rightTs)} 起实际的值是 ${quoted(right, '空')}`,

  'bank-sum.other-sum': (client, startTs, accounts, sum, before, beforeTs, beforeSum) =>
    `${client} 以时间戳 ${formatTs(startTs)} 对 ${accounts} 个账户求和得 ${sum}；${before} 以时间戳 ${formatTs(beforeTs)} 得 ${beforeSum}`,
};
