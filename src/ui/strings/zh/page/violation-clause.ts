import { matchViolation, violationCase } from '../../../../model/words/violations/cases.ts';
import type { ViolationMatchCase } from '../../../../model/words/violations/cases.ts';
import type { ViolationStatement } from '../../../../model/words/violations/index.ts';
import { valueWithoutPadding } from '../../format.ts';
import { marked } from '../../marked.ts';

const value = (text: string | null, other: string | null = null): string =>
  text === null ? '空' : `“${valueWithoutPadding(text, [other])}”`;

/** The Chinese descriptions of those violations whose sentence names a key. `key` formats the key. */
const ofKeys = (key: (key: string) => string): readonly ViolationMatchCase<string>[] => [
  violationCase(
    ['linearizability.read'],
    (statement) => marked`[[|较新的写入丢失]]：读取 ${key(statement[1])} 仍得到 ${value(statement[3])}。`,
  ),
  violationCase(
    ['causality.earlier'],
    (statement) => marked`${key(statement[1])} 的[[|新写入被当作旧版本]]，永远读不到。`,
  ),
  violationCase(
    ['snapshot-isolation.lost-update'],
    (statement) => marked`[[|发生更新丢失]]：两个事务并发写入了 ${key(statement[1])}。`,
  ),
  violationCase(
    ['lock-exclusive.taken'],
    (statement) => marked`第一个事务还持有锁，[[|第二个事务就锁住了 ${key(statement[2])}]]。`,
  ),
  violationCase(['old-value.wrong'], (statement) => marked`${key(statement[2])} 的变更带有[[|错误的旧值]]。`),
];

const VIOLATION_CLAUSES: readonly ViolationMatchCase<string>[] = [
  violationCase(
    ['read-your-writes.older'],
    (statement) =>
      marked`[[|读到的是旧数据]]：得到 ${value(statement[3], statement[4])}，而不是 ${value(statement[4], statement[3])}。`,
  ),
  violationCase(['linearizability.swapped'], () => marked`本该只有一个客户端成功，却有[[|两个都成功了]]。`),
  violationCase(['linearizability.not-swapped'], (statement) =>
    statement[2] === statement[3]
      ? marked`[[|成功的 CAS 却返回失败]]。`
      : marked`[[|CAS 读到了错误的值]]：${value(statement[3])}。`,
  ),
  violationCase(
    ['bank-sum.other-sum'],
    (statement) =>
      marked`[[|总额凭空${statement[4] > statement[7] ? '多了' : '少了'}]]：原来是 ${statement[7]}，现在是 ${statement[4]}。`,
  ),
  violationCase(
    ['state-machine-safety.other-command'],
    (statement) =>
      marked`[[|store ${statement[5]} 与 store ${statement[2]} 不一致]]：日志第 ${statement[3]} 条的内容不同。`,
  ),
  violationCase(
    ['leader-completeness.leader-lacks'],
    (statement) => marked`store ${statement[2]} 成为 leader，却[[|缺少一条已提交的日志]]。`,
  ),
  violationCase(
    ['checkpoint-soundness.lacks'],
    () => marked`下游集群[[|缺少一个变更]]，而 checkpoint 已越过该变更。`,
  ),
  violationCase(['point-in-time.differs'], () => marked`本应一致的时间点上出现了[[|上游从未有过的状态]]。`),
  violationCase(['store-id.outdated'], () => marked`capture [[|一直请求已下线的 store]]，无法同步。`),
  violationCase(['no-loop.came-back'], () => marked`[[|变更回流]]到源集群。`),
  violationCase(
    ['redo-coverage.outrun'],
    () => marked`下游集群[[|进度超过 redo log]]，已无法靠日志恢复一致。`,
  ),
  violationCase(
    ['downstream-equality.differs', 'downstream-equality.spoiled'],
    () => marked`下游集群最终的[[|数据不一致]]。`,
  ),
  violationCase(
    ['tso-monotonic.granted-again'],
    (statement) => marked`${statement[1]} 会分配[[|过去的时间戳]]。`,
  ),
  violationCase(
    ['tso-window.bound-fell', 'tso-window.not-saved'],
    () => marked`PD 会丢失[[|时间戳的分配进度]]。`,
  ),
  violationCase(
    ['provider-order.went-back'],
    (statement) => marked`store ${statement[1]} 给写入分配了[[|旧时间戳]]。`,
  ),
  violationCase(['write-availability.refused'], () => marked`PD 一旦不可用，[[|写入就失败]]。`),
  violationCase(
    ['resolved-ts-safety.late-write'],
    () => marked`一次写入[[|在 resolved ts 越过它之后]]才生效。`,
  ),
  violationCase(['resolved-ts-safety.sent'], (statement) =>
    statement[6][0] === 'subscription.resolved'
      ? marked`store 发出了[[|已被 resolved ts 越过的变更]]。`
      : marked`store [[|向未开启的订阅]]发送变更。`,
  ),
  violationCase(['resolved-ts-safety.published'], (statement) =>
    statement[5][0] === 'subscription.scanning'
      ? marked`store [[|未完成增量扫描]]就发布了 resolved ts。`
      : marked`store [[|为未建立的订阅]]发布了 resolved ts。`,
  ),
  violationCase(
    ['resolved-ts-quorum.no-majority'],
    () => marked`store [[|可能已不是 leader]]，却仍代表 Region 响应。`,
  ),
  violationCase(
    [
      'resolved-ts-progress.stands-still',
      'resolved-ts-progress.never-told',
      'resolved-ts-progress.dead-lock',
    ],
    (statement) => marked`[[|Region ${statement[1]} 的同步停滞]]。`,
  ),
  violationCase(['snapshot-cut.out-of-order'], () => marked`store [[|跳过了一个变更]]，发出了更晚的。`),
  violationCase(['snapshot-cut.not-sent'], () => marked`store [[|漏发了一个变更]]。`),
  violationCase(
    ['sink-memory.over-quota'],
    (statement) => marked`store ${statement[1]} 为慢 capture 缓存的数据[[|超出了内存配额]]。`,
  ),
  violationCase(['single-writer.former-holder'], () => marked`[[|两个 capture 同时写入]]相同的 key。`),
  violationCase(
    ['ddl-order.row-early', 'ddl-order.row-late'],
    (statement) => marked`行变更与 ${statement[4]} 到达下游的[[|顺序错误]]。`,
  ),
  violationCase(
    ['ddl-once.again'],
    (statement) => marked`较新的数据写入之后，${statement[2]} [[|又执行了一次]]。`,
  ),
  violationCase(
    ['ddl-once.piled-up'],
    (statement) => marked`${statement[2]} 等待加索引时超时，[[|反复入队]]。`,
  ),
  violationCase(
    ['ddl-complete.lost'],
    (statement) => marked`${statement[3]} [[|没有同步到下游]]，而 checkpoint 已越过它。`,
  ),
  violationCase(
    ['tables-covered.checkpoint'],
    (statement) => marked`[[|${statement[3]} 不再同步]]，而 checkpoint 照常推进。`,
  ),
  violationCase(
    ['tables-covered.redo'],
    (statement) => marked`redo log[[|缺少 ${statement[3]} 的行]]，却声称已经包含。`,
  ),
  violationCase(
    ['target-contents.differs'],
    (statement) => marked`${statement[2]} 在 checkpoint 之下[[|有行错误或缺失]]。`,
  ),
  violationCase(
    ['target-contents.untrue'],
    (statement) => marked`${statement[4]} 收到了[[|上游从未有过的行]]。`,
  ),
  violationCase(
    ['sink-order.beyond-resolved'],
    () => marked`变更[[|在 resolved ts 覆盖之前]]就被写到了下游。`,
  ),
  violationCase(['sink-order.older'], () => marked`下游集群收到的变更[[|顺序错误]]。`),
  violationCase(['owner-writes.went-back'], () => marked`[[|已保存的 checkpoint 回退了]]。`),
  violationCase(['owner-writes.former-owner'], () => marked`[[|前任 owner 覆盖了]]继任者保存的内容。`),
  violationCase(
    ['snapshot-isolation.wrong-version', 'snapshot-isolation.past-changed'],
    () => marked`读请求[[|漏掉了]]早于其时间戳的提交。`,
  ),
  violationCase(['deadlock-ends.lasts'], () => marked`事务[[|互相等待]]，没有人打破这个循环。`),
  violationCase(
    ['safe-ts-sound.lacks'],
    (statement) => marked`store ${statement[2]} 在[[|缺少已提交数据]]时仍会响应读请求。`,
  ),
  violationCase(['gc-safe-point.read'], () => marked`读请求访问了[[|已被回收的版本]]。`),
  violationCase(
    ['gc-safe-point.collected', 'gc-safe-point.value-gone'],
    () => marked`仍然需要的[[|版本被 GC 清理]]。`,
  ),
  violationCase(['txn-atomicity.carried-in-part'], () => marked`下游集群出现了[[|半个事务]]。`),
  violationCase(
    ['txn-atomicity.half', 'txn-atomicity.never-committed', 'txn-atomicity.told-too-much'],
    () => marked`留下了[[|半个事务]]。`,
  ),
  violationCase(
    ['election-safety.two-leaders'],
    (statement) => marked`Region ${statement[1]} [[|在同一任期有两个 leader]]。`,
  ),
  violationCase(
    ['election-safety.other-leader'],
    (statement) => marked`store ${statement[2]} [[|跟随了本任期并未当选的 leader]]。`,
  ),
  violationCase(
    ['merge-completeness.late-write'],
    (statement) => marked`Region ${statement[1]} [[|在 PrepareMerge 之后]]仍接受写入。`,
  ),
  violationCase(
    ['merge-completeness.source-gone', 'merge-completeness.source-behind'],
    (statement) => marked`store ${statement[1]} [[|在没有最新源 Region 的情况下]]完成了合并。`,
  ),
  violationCase(
    ['merge-rollback.both'],
    (statement) => marked`store ${statement[4]} [[|回滚了合并]]，而 store ${statement[3]} 已完成合并。`,
  ),
  violationCase(
    ['stream-content.differs'],
    (statement) => marked`${statement[2]} 发布了[[|TiKV 在该位置从未有过的行]]。`,
  ),
  violationCase(
    ['stream-alignment.took'],
    (statement) => marked`join 视图 ${statement[2]} [[|混合了两个 epoch 的行]]。`,
  ),
  violationCase(
    ['stream-one-epoch.differs'],
    (statement) => marked`${statement[2]} 重启后数据是旧的，消费位置却是新的，[[|跳过了部分变更]]。`,
  ),
  violationCase(
    ['stream-epoch-order.not-next'],
    (statement) => marked`${statement[2]} 从[[|比已发布的更旧的 epoch]] 重启。`,
  ),
  violationCase(
    ['stream-upstream-first.ahead', 'stream-created-below.ahead'],
    (statement) => marked`${statement[2]} [[|进度超过了上游视图]]。`,
  ),
  violationCase(
    ['stream-log-kept.truncated'],
    (statement) => marked`${statement[4]} 尚未消费的[[|变更被截断]]。`,
  ),
  violationCase(
    ['leader-calm.lonely'],
    (statement) => marked`孤立的 store ${statement[2]} [[|反复发起选举]]。`,
  ),
  violationCase(
    ['leader-calm.still-leads'],
    (statement) => marked`store ${statement[2]} [[|以为自己仍是 leader]]，尽管它已被取代。`,
  ),
];

export function violationClause(
  statement: ViolationStatement,
  guarantee: string,
  key: (key: string) => string,
): string {
  return (
    matchViolation([...ofKeys(key), ...VIOLATION_CLAUSES], statement) ??
    marked`这项保证不再成立：[[|${guarantee}]]。`
  );
}
