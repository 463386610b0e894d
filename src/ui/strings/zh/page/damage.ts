import { answerFor, when } from '../../../../model/words/violations/cases.ts';
import type { Case } from '../../../../model/words/violations/cases.ts';
import type { ViolationStatement } from '../../../../model/words/violations/index.ts';
import { withoutPadding } from '../../format.ts';
import { marked } from '../../marked.ts';

const value = (text: string | null, other: string | null = null): string =>
  text === null ? '空' : `“${withoutPadding(text, [other])}”`;

/** The Chinese descriptions of those violations whose sentence names a key. `key` formats the key. */
const ofKeys = (key: (key: string) => string): readonly Case<string>[] => [
  when(
    ['linearizability.read'],
    (says) => marked`[[|较新的写入丢失]]：读取 ${key(says[1])} 仍得到 ${value(says[3])}。`,
  ),
  when(['causality.earlier'], (says) => marked`${key(says[1])} 的[[|新写入被当作旧版本]]，永远读不到。`),
  when(
    ['snapshot-isolation.lost-update'],
    (says) => marked`[[|发生更新丢失]]：两个事务并发写入了 ${key(says[1])}。`,
  ),
  when(
    ['lock-exclusive.taken'],
    (says) => marked`第一个事务还持有锁，[[|第二个事务就锁住了 ${key(says[2])}]]。`,
  ),
  when(['old-value.wrong'], (says) => marked`${key(says[2])} 的变更带有[[|错误的旧值]]。`),
];

const DAMAGE: readonly Case<string>[] = [
  when(
    ['read-your-writes.older'],
    (says) =>
      marked`[[|读到的是旧数据]]：得到 ${value(says[3], says[4])}，而不是 ${value(says[4], says[3])}。`,
  ),
  when(['linearizability.swapped'], () => marked`本该只有一个客户端成功，却有[[|两个都成功了]]。`),
  when(['linearizability.not-swapped'], (says) =>
    says[2] === says[3]
      ? marked`[[|成功的 CAS 却返回失败]]。`
      : marked`[[|CAS 读到了错误的值]]：${value(says[3])}。`,
  ),
  when(
    ['bank-sum.other-sum'],
    (says) =>
      marked`[[|总额凭空${says[4] > says[7] ? '多了' : '少了'}]]：原来是 ${says[7]}，现在是 ${says[4]}。`,
  ),
  when(
    ['state-machine-safety.other-command'],
    (says) => marked`[[|store ${says[5]} 与 store ${says[2]} 不一致]]：日志第 ${says[3]} 条的内容不同。`,
  ),
  when(
    ['leader-completeness.leader-lacks'],
    (says) => marked`store ${says[2]} 成为 leader，却[[|缺少一条已提交的日志]]。`,
  ),
  when(['checkpoint-soundness.lacks'], () => marked`下游集群[[|缺少一个变更]]，而 checkpoint 已越过该变更。`),
  when(['point-in-time.differs'], () => marked`本应一致的时间点上出现了[[|上游从未有过的状态]]。`),
  when(['store-id.outdated'], () => marked`capture [[|一直请求已下线的 store]]，无法同步。`),
  when(['no-loop.came-back'], () => marked`[[|变更回流]]到源集群。`),
  when(['redo-coverage.outrun'], () => marked`下游集群[[|进度超过 redo log]]，已无法靠日志恢复一致。`),
  when(['downstream-equality.differs'], () => marked`下游集群最终的[[|数据不一致]]。`),
  when(['tso-monotonic.granted-again'], (says) => marked`${says[1]} 会分配[[|过去的时间戳]]。`),
  when(['tso-window.bound-fell', 'tso-window.not-saved'], () => marked`PD 会丢失[[|时间戳的分配进度]]。`),
  when(['provider-order.went-back'], (says) => marked`store ${says[1]} 给写入分配了[[|旧时间戳]]。`),
  when(['write-availability.refused'], () => marked`PD 一旦不可用，[[|写入就失败]]。`),
  when(['resolved-ts-safety.late-write'], () => marked`一次写入[[|在 resolved ts 越过它之后]]才生效。`),
  when(['resolved-ts-safety.sent'], (says) =>
    says[6][0] === 'subscription.resolved'
      ? marked`store 发出了[[|已被 resolved ts 越过的变更]]。`
      : marked`store [[|向未开启的订阅]]发送变更。`,
  ),
  when(['resolved-ts-safety.published'], (says) =>
    says[5][0] === 'subscription.scanning'
      ? marked`store [[|未完成增量扫描]]就发布了 resolved ts。`
      : marked`store [[|为未建立的订阅]]发布了 resolved ts。`,
  ),
  when(
    ['resolved-ts-quorum.no-majority'],
    () => marked`store [[|可能已不是 leader]]，却仍代表 Region 响应。`,
  ),
  when(
    [
      'resolved-ts-progress.stands-still',
      'resolved-ts-progress.never-told',
      'resolved-ts-progress.dead-lock',
    ],
    (says) => marked`[[|Region ${says[1]} 的同步停滞]]。`,
  ),
  when(['snapshot-cut.out-of-order'], () => marked`store [[|跳过了一个变更]]，发出了更晚的。`),
  when(['snapshot-cut.not-sent'], () => marked`store [[|漏发了一个变更]]。`),
  when(
    ['sink-memory.over-quota'],
    (says) => marked`store ${says[1]} 为慢 capture 缓存的数据[[|超出了内存配额]]。`,
  ),
  when(['single-writer.former-holder'], () => marked`[[|两个 capture 同时写入]]相同的 key。`),
  when(
    ['ddl-order.row-early', 'ddl-order.row-late'],
    (says) => marked`行变更与 ${says[4]} 到达下游的[[|顺序错误]]。`,
  ),
  when(['ddl-once.again'], (says) => marked`较新的数据写入之后，${says[2]} [[|又执行了一次]]。`),
  when(['ddl-once.piled-up'], (says) => marked`${says[2]} 等待加索引时超时，[[|反复入队]]。`),
  when(['ddl-complete.lost'], (says) => marked`${says[3]} [[|没有同步到下游]]，而 checkpoint 已越过它。`),
  when(['tables-covered.checkpoint'], (says) => marked`[[|${says[3]} 不再同步]]，而 checkpoint 照常推进。`),
  when(['tables-covered.redo'], (says) => marked`redo log[[|缺少 ${says[3]} 的行]]，却声称已经包含。`),
  when(['target-contents.differs'], (says) => marked`${says[2]} 在 checkpoint 之下[[|有行错误或缺失]]。`),
  when(['target-contents.untrue'], (says) => marked`${says[4]} 收到了[[|上游从未有过的行]]。`),
  when(['sink-order.beyond-resolved'], () => marked`变更[[|在 resolved ts 覆盖之前]]就被写到了下游。`),
  when(['sink-order.older'], () => marked`下游集群收到的变更[[|顺序错误]]。`),
  when(['owner-writes.went-back'], () => marked`[[|已保存的 checkpoint 回退了]]。`),
  when(['owner-writes.former-owner'], () => marked`[[|前任 owner 覆盖了]]继任者保存的内容。`),
  when(
    ['snapshot-isolation.wrong-version', 'snapshot-isolation.past-changed'],
    () => marked`读请求[[|漏掉了]]早于其时间戳的提交。`,
  ),
  when(['deadlock-ends.lasts'], () => marked`事务[[|互相等待]]，没有人打破这个循环。`),
  when(['safe-ts-sound.lacks'], (says) => marked`store ${says[2]} 在[[|缺少已提交数据]]时仍会响应读请求。`),
  when(['gc-safe-point.read'], () => marked`读请求访问了[[|已被回收的版本]]。`),
  when(
    ['gc-safe-point.collected', 'gc-safe-point.value-gone'],
    () => marked`仍然需要的[[|版本被 GC 清理]]。`,
  ),
  when(['txn-atomicity.carried-in-part'], () => marked`下游集群出现了[[|半个事务]]。`),
  when(
    ['txn-atomicity.half', 'txn-atomicity.never-committed', 'txn-atomicity.told-too-much'],
    () => marked`留下了[[|半个事务]]。`,
  ),
  when(['election-safety.two-leaders'], (says) => marked`Region ${says[1]} [[|在同一任期有两个 leader]]。`),
  when(
    ['election-safety.other-leader'],
    (says) => marked`store ${says[2]} [[|跟随了本任期并未当选的 leader]]。`,
  ),
  when(
    ['merge-completeness.late-write'],
    (says) => marked`Region ${says[1]} [[|在 PrepareMerge 之后]]仍接受写入。`,
  ),
  when(
    ['merge-completeness.source-gone', 'merge-completeness.source-behind'],
    (says) => marked`store ${says[1]} [[|在没有最新源 Region 的情况下]]完成了合并。`,
  ),
  when(
    ['merge-rollback.both'],
    (says) => marked`store ${says[4]} [[|回滚了合并]]，而 store ${says[3]} 已完成合并。`,
  ),
  when(['stream-content.differs'], (says) => marked`${says[2]} 发布了[[|TiKV 在该位置从未有过的行]]。`),
  when(['stream-alignment.took'], (says) => marked`join 视图 ${says[2]} [[|混合了两个 epoch 的行]]。`),
  when(
    ['stream-one-epoch.differs'],
    (says) => marked`${says[2]} 重启后数据是旧的，消费位置却是新的，[[|跳过了部分变更]]。`,
  ),
  when(['stream-epoch-order.not-next'], (says) => marked`${says[2]} 从[[|比已发布的更旧的 epoch]] 重启。`),
  when(
    ['stream-upstream-first.ahead', 'stream-created-below.ahead'],
    (says) => marked`${says[2]} [[|进度超过了上游视图]]。`,
  ),
  when(['stream-log-kept.truncated'], (says) => marked`${says[4]} 尚未消费的[[|变更被截断]]。`),
  when(['leader-calm.lonely'], (says) => marked`孤立的 store ${says[2]} [[|反复发起选举]]。`),
  when(
    ['leader-calm.still-leads'],
    (says) => marked`store ${says[2]} [[|以为自己仍是 leader]]，尽管它已被取代。`,
  ),
];

export function damage(says: ViolationStatement, guarantee: string, key: (key: string) => string): string {
  return answerFor([...ofKeys(key), ...DAMAGE], says) ?? marked`这项保证不再成立：[[|${guarantee}]]。`;
}
