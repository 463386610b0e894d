import { matchViolation, forViolations } from '../../../../model/words/violations/cases.ts';
import type { ViolationTable } from '../../../../model/words/violations/cases.ts';
import type { ViolationStatement } from '../../../../model/words/violations/index.ts';
import { valueWithoutPadding } from '../../format.ts';
import { marked } from '../../marked.ts';

const value = (text: string | null, other: string | null = null): string =>
  text === null ? '空' : `“${valueWithoutPadding(text, [other])}”`;

/** The Chinese descriptions of those violations whose sentence names a key. `key` formats the key. */
const VIOLATION_CLAUSES: ViolationTable<string, (key: string) => string> = {
  'linearizability.read': (statement, key) =>
    marked`[[|较新的写入丢失]]：读取 ${key(statement[1])} 仍得到 ${value(statement[3])}。`,
  'causality.earlier': (statement, key) =>
    marked`${key(statement[1])} 的[[|新写入被当作旧版本]]，永远读不到。`,
  'snapshot-isolation.lost-update': (statement, key) =>
    marked`[[|发生更新丢失]]：两个事务并发写入了 ${key(statement[1])}。`,
  'lock-exclusive.taken': (statement, key) =>
    marked`第一个事务还持有锁，[[|第二个事务就锁住了 ${key(statement[2])}]]。`,
  'old-value.wrong': (statement, key) => marked`${key(statement[2])} 的变更带有[[|错误的旧值]]。`,
  'read-your-writes.older': (statement) =>
    marked`[[|读到的是旧数据]]：得到 ${value(statement[3], statement[4])}，而不是 ${value(statement[4], statement[3])}。`,
  'linearizability.swapped': () => marked`本该只有一个客户端成功，却有[[|两个都成功了]]。`,
  'linearizability.not-swapped': (statement) =>
    statement[2] === statement[3]
      ? marked`[[|成功的 CAS 却返回失败]]。`
      : marked`[[|CAS 读到了错误的值]]：${value(statement[3])}。`,
  'bank-sum.other-sum': (statement) =>
    marked`[[|总额凭空${statement[4] > statement[7] ? '多了' : '少了'}]]：原来是 ${statement[7]}，现在是 ${statement[4]}。`,
  'state-machine-safety.other-command': (statement) =>
    marked`[[|store ${statement[5]} 与 store ${statement[2]} 不一致]]：日志第 ${statement[3]} 条的内容不同。`,
  'leader-completeness.leader-lacks': (statement) =>
    marked`store ${statement[2]} 成为 leader，却[[|缺少一条已提交的日志]]。`,
  'checkpoint-soundness.lacks': () => marked`下游集群[[|缺少一个变更]]，而 checkpoint 已越过该变更。`,
  'point-in-time.differs': () => marked`本应一致的时间点上出现了[[|上游从未有过的状态]]。`,
  'store-id.outdated': () => marked`capture [[|一直请求已下线的 store]]，无法同步。`,
  'no-loop.came-back': () => marked`[[|变更回流]]到源集群。`,
  'redo-coverage.outrun': () => marked`下游集群[[|进度超过 redo log]]，已无法靠日志恢复一致。`,
  ...forViolations(
    ['downstream-equality.differs', 'downstream-equality.spoiled'],
    () => marked`下游集群最终的[[|数据不一致]]。`,
  ),
  'tso-monotonic.granted-again': (statement) => marked`${statement[1]} 会分配[[|过去的时间戳]]。`,
  ...forViolations(
    ['tso-window.bound-fell', 'tso-window.not-saved'],
    () => marked`PD 会丢失[[|时间戳的分配进度]]。`,
  ),
  'provider-order.went-back': (statement) => marked`store ${statement[1]} 给写入分配了[[|旧时间戳]]。`,
  'write-availability.refused': () => marked`PD 一旦不可用，[[|写入就失败]]。`,
  'resolved-ts-safety.late-write': () => marked`一次写入[[|在 resolved ts 越过它之后]]才生效。`,
  'resolved-ts-safety.sent': (statement) =>
    statement[6][0] === 'subscription.resolved'
      ? marked`store 发出了[[|已被 resolved ts 越过的变更]]。`
      : marked`store [[|向未开启的订阅]]发送变更。`,
  'resolved-ts-safety.published': (statement) =>
    statement[5][0] === 'subscription.scanning'
      ? marked`store [[|未完成增量扫描]]就发布了 resolved ts。`
      : marked`store [[|为未建立的订阅]]发布了 resolved ts。`,
  'resolved-ts-quorum.no-majority': () => marked`store [[|可能已不是 leader]]，却仍代表 Region 响应。`,
  ...forViolations(
    [
      'resolved-ts-progress.stands-still',
      'resolved-ts-progress.never-told',
      'resolved-ts-progress.dead-lock',
    ],
    (statement) => marked`[[|Region ${statement[1]} 的同步停滞]]。`,
  ),
  'snapshot-cut.out-of-order': () => marked`store [[|跳过了一个变更]]，发出了更晚的。`,
  'snapshot-cut.not-sent': () => marked`store [[|漏发了一个变更]]。`,
  'sink-memory.over-quota': (statement) =>
    marked`store ${statement[1]} 为慢 capture 缓存的数据[[|超出了内存配额]]。`,
  'single-writer.former-holder': () => marked`[[|两个 capture 同时写入]]相同的 key。`,
  ...forViolations(
    ['ddl-order.row-early', 'ddl-order.row-late'],
    (statement) => marked`行变更与 ${statement[4]} 到达下游的[[|顺序错误]]。`,
  ),
  'ddl-once.again': (statement) => marked`较新的数据写入之后，${statement[2]} [[|又执行了一次]]。`,
  'ddl-once.piled-up': (statement) => marked`${statement[2]} 等待加索引时超时，[[|反复入队]]。`,
  'ddl-complete.lost': (statement) => marked`${statement[3]} [[|没有同步到下游]]，而 checkpoint 已越过它。`,
  'tables-covered.checkpoint': (statement) => marked`[[|${statement[3]} 不再同步]]，而 checkpoint 照常推进。`,
  'tables-covered.redo': (statement) => marked`redo log[[|缺少 ${statement[3]} 的行]]，却声称已经包含。`,
  'target-contents.differs': (statement) => marked`${statement[2]} 在 checkpoint 之下[[|有行错误或缺失]]。`,
  'target-contents.untrue': (statement) => marked`${statement[4]} 收到了[[|上游从未有过的行]]。`,
  'sink-order.beyond-resolved': () => marked`变更[[|在 resolved ts 覆盖之前]]就被写到了下游。`,
  'sink-order.older': () => marked`下游集群收到的变更[[|顺序错误]]。`,
  'owner-writes.went-back': () => marked`[[|已保存的 checkpoint 回退了]]。`,
  'owner-writes.former-owner': () => marked`[[|前任 owner 覆盖了]]继任者保存的内容。`,
  ...forViolations(
    ['snapshot-isolation.wrong-version', 'snapshot-isolation.past-changed'],
    () => marked`读请求[[|漏掉了]]早于其时间戳的提交。`,
  ),
  'deadlock-ends.lasts': () => marked`事务[[|互相等待]]，没有人打破这个循环。`,
  'safe-ts-sound.lacks': (statement) => marked`store ${statement[2]} 在[[|缺少已提交数据]]时仍会响应读请求。`,
  'gc-safe-point.read': () => marked`读请求访问了[[|已被回收的版本]]。`,
  ...forViolations(
    ['gc-safe-point.collected', 'gc-safe-point.value-gone'],
    () => marked`仍然需要的[[|版本被 GC 清理]]。`,
  ),
  'txn-atomicity.carried-in-part': () => marked`下游集群出现了[[|半个事务]]。`,
  ...forViolations(
    ['txn-atomicity.half', 'txn-atomicity.never-committed', 'txn-atomicity.told-too-much'],
    () => marked`留下了[[|半个事务]]。`,
  ),
  'election-safety.two-leaders': (statement) => marked`Region ${statement[1]} [[|在同一任期有两个 leader]]。`,
  'election-safety.other-leader': (statement) =>
    marked`store ${statement[2]} [[|跟随了本任期并未当选的 leader]]。`,
  'merge-completeness.late-write': (statement) =>
    marked`Region ${statement[1]} [[|在 PrepareMerge 之后]]仍接受写入。`,
  ...forViolations(
    ['merge-completeness.source-gone', 'merge-completeness.source-behind'],
    (statement) => marked`store ${statement[1]} [[|在没有最新源 Region 的情况下]]完成了合并。`,
  ),
  'merge-rollback.both': (statement) =>
    marked`store ${statement[4]} [[|回滚了合并]]，而 store ${statement[3]} 已完成合并。`,
  'stream-content.differs': (statement) => marked`${statement[2]} 发布了[[|TiKV 在该位置从未有过的行]]。`,
  'stream-alignment.took': (statement) => marked`join 视图 ${statement[2]} [[|混合了两个 epoch 的行]]。`,
  'stream-one-epoch.differs': (statement) =>
    marked`${statement[2]} 重启后数据是旧的，消费位置却是新的，[[|跳过了部分变更]]。`,
  'stream-epoch-order.not-next': (statement) => marked`${statement[2]} 从[[|比已发布的更旧的 epoch]] 重启。`,
  ...forViolations(
    ['stream-upstream-first.ahead', 'stream-created-below.ahead'],
    (statement) => marked`${statement[2]} [[|进度超过了上游视图]]。`,
  ),
  'stream-log-kept.truncated': (statement) => marked`${statement[4]} 尚未消费的[[|变更被截断]]。`,
  'leader-calm.lonely': (statement) => marked`孤立的 store ${statement[2]} [[|反复发起选举]]。`,
  'leader-calm.still-leads': (statement) =>
    marked`store ${statement[2]} [[|以为自己仍是 leader]]，尽管它已被取代。`,
};

export function violationClause(
  statement: ViolationStatement,
  guarantee: string,
  key: (key: string) => string,
): string {
  return matchViolation(VIOLATION_CLAUSES, statement, key) ?? marked`这个不变量不再成立：[[|${guarantee}]]。`;
}
