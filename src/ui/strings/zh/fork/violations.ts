import { formatDuration } from '../../../../model/time.ts';
import type { ViolationTable } from '../../../../model/words/violations/cases.ts';
import type { ForkFormatters } from '../../fork-strings.ts';

export const violationStringsZh: ViolationTable<string, ForkFormatters> = {
  'linearizability.read': ([, key, , value], n) =>
    `对 ${n.key(key)} 的读取得到 ${n.value(value)}，而这不是它最新的写入`,
  'read-your-writes.older': ([, key, , found, acked], n) =>
    `对 ${n.key(key)} 的读取得到 ${n.value(found)}，尽管 ${n.value(acked)} 在它开始之前已被确认`,
  'linearizability.swapped': ([, key], n) => `对 ${n.key(key)} 的交换基于一个已被替换的值而成功`,
  'linearizability.not-swapped': ([, key, wanted, found], n) =>
    `把 ${n.key(key)} 交换为 ${n.value(wanted)} 的请求被告知失败，因为该 key 的值是 ${n.value(found)}`,
  'provider-order.went-back': ([, store, ts, [, floor]], n) =>
    `Store ${store} 使用了时间戳 ${n.ts(ts)}，尽管它本应丢弃 ${n.ts(floor)} 及之前的所有时间戳`,
  'resolved-ts-safety.late-write': ([_id, _region, key, ts, _store, _publisher, resolved], n) =>
    `在承诺 ${n.ts(resolved)} 及之前不再有写入之后，${n.key(key)} 在 ${n.ts(ts)} 的写入生效了`,
  'resolved-ts-safety.sent': ([_id, _region, _store, key, ts, _request, state], n) =>
    `${n.key(key)} 在 ${n.ts(ts)} 的变更${state[0] === 'subscription.resolved' ? `在承诺 ${n.ts(state[1])} 及之前不再有变更之后才发出` : '被发给了一个未开启的订阅'}`,
  'resolved-ts-quorum.no-majority': ([, region, store, ts], n) =>
    `Store ${store} 发布了 resolved ts ${n.ts(ts)}，但没有多数派确认它是该范围的 Region ${region} 的 leader`,
  'resolved-ts-progress.never-told': ([, region, store, us]) =>
    `Region ${region} 已离开 store ${store} ${formatDuration(us)}，capture 却仍在那里等它`,
  'resolved-ts-progress.dead-lock': ([, region, startTs, key, , us], n) =>
    `${n.txn(startTs)} 在 ${n.key(key)} 上的锁已过期 ${formatDuration(us)}，却仍挡着 Region ${region} 的 resolved ts`,
  'snapshot-cut.not-sent': ([_id, _region, _request, _store, resolved, key, ts], n) =>
    `resolved ts 已到 ${n.ts(resolved)}，但 ${n.key(key)} 在 ${n.ts(ts)} 的变更从未发出`,
  'snapshot-cut.out-of-order': ([_id, _region, _request, _store, key, ts, skipped, skippedTs], n) =>
    `${n.key(key)} 在 ${n.ts(ts)} 的变更已发出，但更早的 ${n.key(skipped)}（${n.ts(skippedTs)}）被跳过了`,
  'checkpoint-soundness.lacks': ([, , checkpoint, key, ts], n) =>
    `checkpoint 已到 ${n.ts(checkpoint)}，但下游集群看不到 ${n.key(key)} 在 ${n.ts(ts)} 的变更`,
  'downstream-equality.differs': ([_id, _different, _keys, _missing, _stale, _extra, [, key]], n) =>
    `同步已经结束，而 ${n.key(key)} 在两个集群中不一致`,
  'downstream-equality.spoiled': ([, , [, key]], n) =>
    `checkpoint 已越过 ${n.key(key)}，而它在两个集群中不一致`,
  'single-writer.former-holder': ([, former, key, , , holder], n) =>
    `${n.process(former)} 写入了 ${n.key(key)}，而 ${n.process(holder)} 也在同步同一范围`,
  'snapshot-isolation.lost-update': ([, key, startTs, , otherTs], n) =>
    `${n.txn(startTs)} 没有看到 ${n.txn(otherTs)} 的更新就覆盖了 ${n.key(key)}`,
  'snapshot-isolation.wrong-version': ([, , key, readTs, found, right, ts], n) =>
    `按 ${n.ts(readTs)} 读取 ${n.key(key)} 得到 ${n.value(found)}，漏掉了 ${n.ts(ts)} 的 ${n.value(right)}`,
  'snapshot-isolation.past-changed': ([, key, ts, , readTs], n) =>
    `${n.key(key)} 在 ${n.ts(ts)} 提交，按 ${n.ts(readTs)} 的读取本应看到它，却没有`,
  'txn-atomicity.half': ([, , startTs, committed, , rolledBack], n) =>
    `${n.txn(startTs)} 在 ${n.key(committed)} 上已提交，在 ${n.key(rolledBack)} 上却被回滚`,
  'txn-atomicity.carried-in-part': ([, , key, , missing], n) =>
    `下游集群有某个事务的 ${n.key(key)}，却没有它的 ${n.key(missing)}`,
  'bank-sum.other-sum': ([_id, _client, _startTs, _accounts, sum, _before, _beforeTs, right]) =>
    `各账户之和为 ${sum}，而不是 ${right}`,
  'old-value.wrong': ([, , key, , sent, right], n) =>
    `${n.key(key)} 的变更所带的旧值是 ${n.value(sent)}，而它替换的其实是 ${n.value(right)}`,
  'deadlock-ends.lasts': ([, startTs, , holderTs, , us], n) =>
    `${n.txn(startTs)} 与 ${n.txn(holderTs)} 陷入循环等待，${formatDuration(us)} 过去仍无人打破`,
  'lock-exclusive.taken': ([, , key, startTs, holderTs], n) =>
    `${n.txn(startTs)} 得到了 ${n.key(key)} 的锁，而 ${n.txn(holderTs)} 并未释放它`,
  'election-safety.other-leader': ([_id, _region, store, _follows, term, _electedPeer, elected]) =>
    `Store ${store} 在 term ${term} 跟随的 leader 不是当选的 store ${elected}`,
  'stream-content.differs': ([, , view, epoch]) =>
    `在 epoch ${epoch}，“${view}” 的行与 TiKV 在对应 changefeed 位置上的不一致`,
  'stream-epoch-order.not-next': ([, , view, epoch, base]) =>
    `视图 “${view}” 发布了 epoch ${epoch}，却从 epoch ${base} 继续计算`,
  'stream-alignment.took': ([, , view, epoch]) =>
    `视图 “${view}” 的另一个输入尚未送达 barrier，它就把更晚的行混入了 epoch ${epoch}`,
  'stream-one-epoch.differs': ([, , view, epoch, table, other]) =>
    `视图 “${view}” 重启时，行数据属于 epoch ${epoch}，${table} 却属于 epoch ${other}`,
  'stream-upstream-first.ahead': ([, , view, epoch, upstream, other]) =>
    `视图 “${view}” 已到 epoch ${epoch}，而它所读取的 “${upstream}” 还在 ${other}`,
  'stream-log-kept.truncated': ([, , view, epoch, reader, other]) =>
    `“${view}” 的日志已截断到 epoch ${epoch}，而视图 “${reader}” 只提交到 ${other}`,
  'target-contents.differs': ([, , target], n) =>
    `checkpoint 已越过一些变更，而它们的行在 ${n.process(target)} 中错误或缺失`,
  'ddl-once.piled-up': ([_id, _changefeed, verb, _table, _jobTs, target, times], n) =>
    `超时之后，${verb} 在 ${n.process(target)} 中排队了 ${times} 次，每一次都会被执行`,
  'merge-completeness.late-write': ([, region, key, , index, frozen], n) =>
    `对 ${n.key(key)} 的写入在第 ${index} 条日志生效，尽管 Region ${region} 已在第 ${frozen} 条执行 PrepareMerge`,
};
