import { answerFor, when } from '../../../../model/words/violations/cases.ts';
import type { Case } from '../../../../model/words/violations/cases.ts';
import type { ViolationStatement } from '../../../../model/words/violations/index.ts';
import { withoutPadding } from '../../format.ts';

const value = (text: string | null): string => (text === null ? '空' : `“${withoutPadding(text)}”`);

const DAMAGE: readonly Case<string>[] = [
  when(
    ['linearizability.read'],
    (says) => `没有这条规则，[[|较新的写入丢失了]]：读取 ${says[1]} 仍得到 ${value(says[3])}。`,
  ),
  when(
    ['read-your-writes.older'],
    (says) => `没有这条规则，[[|读到的是旧数据]]：得到 ${value(says[3])}，而不是 ${value(says[4])}。`,
  ),
  when(['linearizability.swapped'], () => '没有这条规则，本该只有一个客户端成功，却有[[|两个都成功了]]。'),
  when(['linearizability.not-swapped'], (says) =>
    says[2] === says[3]
      ? '没有这条规则，[[|成功的 CAS 被告知失败了]]。'
      : `没有这条规则，[[|CAS 读到了错误的值]]：${value(says[3])}。`,
  ),
  when(
    ['bank-sum.other-sum'],
    (says) =>
      `没有这条规则，[[|钱凭空${says[4] > says[7] ? '多了' : '少了'}]]：原来是 ${says[7]}，现在是 ${says[4]}。`,
  ),
  when(
    ['state-machine-safety.other-command'],
    (says) =>
      `没有这条规则，[[|store ${says[5]} 与 store ${says[2]} 不一致]]：日志第 ${says[3]} 条各执行了不同的内容。`,
  ),
  when(['checkpoint-soundness.lacks'], () => '没有这条规则，下游集群[[|缺少一个变更]]，而它据说已经有了。'),
  when(['point-in-time.differs'], () => '没有这条规则，一个 syncpoint 指向[[|上游从未有过的状态]]。'),
  when(['store-id.outdated'], () => '没有这条规则，capture [[|一直请求已离开的 store]]，什么也复制不了。'),
  when(['no-loop.came-back'], () => '没有这条规则，[[|变更回流]]到它被复制出来的集群。'),
  when(
    ['redo-coverage.outrun'],
    () => '没有这条规则，下游集群[[|跑到了 redo log 前面]]，此时日志已无法让它恢复一致。',
  ),
  when(['downstream-equality.differs'], () => '没有这条规则，下游集群最终的[[|数据不同]]。'),
  when(['causality.earlier'], (says) => `没有这条规则，${says[1]} 的[[|新写入被当作旧的]]：没有人会读到它。`),
  when(['tso-monotonic.granted-again'], (says) => `没有这条规则，${says[1]} 会发放[[|过去的时间戳]]。`),
  when(
    ['tso-window.bound-fell', 'tso-window.not-saved'],
    () => '没有这条规则，PD 会忘记[[|时间戳已经发到哪里]]。',
  ),
  when(['provider-order.went-back'], (says) => `没有这条规则，store ${says[1]} 给写入盖上了[[|旧时间戳]]。`),
  when(['write-availability.refused'], () => '没有这条规则，PD 一消失，[[|写入就失败]]。'),
  when(
    ['resolved-ts-safety.late-write', 'resolved-ts-safety.sent'],
    () => '没有这条规则，store 说“到此为止已完整”，[[|之后却来了更早的写入]]。',
  ),
  when(
    ['resolved-ts-safety.published', 'resolved-ts-safety.initialized'],
    () => '没有这条规则，store [[|还没有查看]]就说“到此为止已完整”。',
  ),
  when(
    ['resolved-ts-quorum.no-majority'],
    () => '没有这条规则，store 会为一个[[|它可能已不再领导的]] Region 作答。',
  ),
  when(
    [
      'resolved-ts-progress.stands-still',
      'resolved-ts-progress.never-told',
      'resolved-ts-progress.dead-lock',
    ],
    (says) => `没有这条规则，[[|Region ${says[1]} 的复制停滞不前]]。`,
  ),
  when(['snapshot-cut.out-of-order'], () => '没有这条规则，store 发送变更的[[|顺序是错的]]。'),
  when(['snapshot-cut.not-sent'], () => '没有这条规则，store [[|漏发了一个变更]]。'),
  when(
    ['sink-memory.over-quota'],
    (says) => `没有这条规则，store ${says[1]} 为缓慢的 capture 保留的数据[[|超出了内存配额]]。`,
  ),
  when(['single-writer.former-holder'], () => '没有这条规则，[[|两个 capture 同时写]]相同的键。'),
  when(
    ['ddl-order.row-early', 'ddl-order.row-late'],
    (says) => `没有这条规则，行与 ${says[4]} 到达目标的[[|顺序错了]]。`,
  ),
  when(['ddl-once.again'], (says) => `没有这条规则，更新的行到达之后，${says[2]} [[|又执行了一次]]。`),
  when(['ddl-once.piled-up'], (says) => `没有这条规则，${says[2]} 在索引后面超时，[[|一次又一次地排队]]。`),
  when(
    ['ddl-complete.lost'],
    (says) => `没有这条规则，${says[3]} [[|永远到不了目标]]，而 checkpoint 照常推进。`,
  ),
  when(
    ['tables-covered.checkpoint'],
    (says) => `没有这条规则，[[|没有人复制 ${says[3]}]]，而 checkpoint 照常推进。`,
  ),
  when(
    ['tables-covered.redo'],
    (says) => `没有这条规则，redo 日志[[|缺少 ${says[3]} 的行]]，却声称已经包含。`,
  ),
  when(
    ['target-contents.differs'],
    (says) => `没有这条规则，${says[2]} 的 ${says[4]} 行中[[|有 ${says[3]} 行一直是错的]]。`,
  ),
  when(['target-contents.untrue'], (says) => `没有这条规则，${says[4]} 收到了[[|上游从未有过的行]]。`),
  when(
    ['sink-order.older', 'sink-order.beyond-resolved'],
    () => '没有这条规则，下游集群收到的变更[[|过早]]，或顺序错误。',
  ),
  when(
    ['owner-writes.former-owner', 'owner-writes.went-back'],
    () => '没有这条规则，[[|前任 owner 覆盖了]]继任者保存的内容。',
  ),
  when(
    ['snapshot-isolation.wrong-version', 'snapshot-isolation.past-changed'],
    () => '没有这条规则，一次读[[|漏掉了]]早于其时间戳的提交。',
  ),
  when(
    ['snapshot-isolation.lost-update'],
    (says) => `没有这条规则，[[|一次更新丢失了]]：两个事务互不知情地写了 ${says[1]}。`,
  ),
  when(
    ['lock-exclusive.taken'],
    (says) => `没有这条规则，第一个事务还持有锁，[[|第二个事务就得到了 ${says[2]}]]。`,
  ),
  when(['deadlock-ends.lasts'], () => '没有这条规则，事务[[|互相等待]]，直到其中一个超时。'),
  when(['old-value.wrong'], (says) => `没有这条规则，${says[2]} 的变更带着[[|错误的旧值]]被捕获。`),
  when(
    ['safe-ts-sound.lacks'],
    (says) => `没有这条规则，store ${says[2]} 会为一个[[|缺少提交]]的时间点作答。`,
  ),
  when(['gc-safe-point.read'], () => '没有这条规则，一次读的答复来自[[|已被回收的版本]]。'),
  when(
    ['gc-safe-point.collected', 'gc-safe-point.value-gone'],
    () => '没有这条规则，仍然需要的[[|版本被清除]]。',
  ),
  when(['txn-atomicity.carried-in-part'], () => '没有这条规则，下游集群只显示[[|半个事务]]。'),
  when(
    ['txn-atomicity.half', 'txn-atomicity.never-committed', 'txn-atomicity.told-too-much'],
    () => '没有这条规则，留下了[[|半个事务]]。',
  ),
  when(
    ['election-safety.two-leaders', 'election-safety.other-leader'],
    (says) => `没有这条规则，Region ${says[1]} [[|在同一 term 有两个 leader]]。`,
  ),
  when(
    ['merge-completeness.late-write'],
    (says) => `没有这条规则，Region ${says[1]} [[|在结束之后]]仍接受写入。`,
  ),
  when(
    ['merge-completeness.source-gone', 'merge-completeness.source-behind'],
    (says) => `没有这条规则，合并在 store ${says[1]} 上[[|遗漏了写入]]。`,
  ),
  when(
    ['merge-rollback.both'],
    (says) => `没有这条规则，store ${says[4]} [[|撤销了合并]]，而 store ${says[3]} 已经执行了它。`,
  ),
  when(
    ['stream-content.differs'],
    (says) => `没有这条规则，${says[2]} 发布了[[|TiKV 在该位置从未有过的行]]。`,
  ),
  when(
    ['stream-alignment.took'],
    (says) => `没有这条规则，join 视图 ${says[2]} [[|混合了两个 epoch 的行]]。`,
  ),
  when(
    ['stream-one-epoch.differs'],
    (says) => `没有这条规则，${says[2]} 带着旧的行和较新的位置重启：[[|它跳过了变更]]。`,
  ),
  when(
    ['stream-epoch-order.not-next'],
    (says) => `没有这条规则，${says[2]} 从[[|比它发布的更旧的 epoch]] 重启。`,
  ),
  when(
    ['stream-upstream-first.ahead', 'stream-created-below.ahead'],
    (says) => `没有这条规则，${says[2]} [[|跑到了它所读视图的前面]]。`,
  ),
  when(['stream-log-kept.truncated'], (says) => `没有这条规则，${says[4]} 还没读的[[|变更被丢弃了]]。`),
  when(['leader-calm.lonely'], (says) => `没有这条规则，孤立的 store ${says[2]} [[|一次又一次地发起选举]]。`),
  when(
    ['leader-calm.still-leads'],
    (says) => `没有这条规则，store ${says[2]} [[|以为自己仍是 leader]]，它的客户端一直等待。`,
  ),
];

export function damage(says: ViolationStatement): string {
  return answerFor(DAMAGE, says) ?? '没有这条规则，[[|一项保证被打破]]。';
}
