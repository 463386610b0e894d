import type { breaking as english } from '../../en/breaking.ts';
import type { Said } from '../../said.ts';

const value = (text: string | null): string => (text === null ? '空' : `“${text}”`);

export const breaking: Said<typeof english> = {
  breaking: {
    offer: '现在打破它',
    view: '有规则与没有规则',
    noRule: '这个故事不是关于某一条规则的。故事库的时间戳、Region 与变更捕获部分有这样的故事。',
    damage: (says) => {
      switch (says[0]) {
        case 'linearizability.read':
          return `没有这条规则，[[|较新的写入丢失了]]：读取 ${says[1]} 仍得到 ${value(says[3])}。`;
        case 'read-your-writes.older':
          return `没有这条规则，[[|读到的是旧数据]]：得到 ${value(says[3])}，而不是 ${value(says[4])}。`;
        case 'linearizability.swapped':
        case 'linearizability.not-swapped':
          return '没有这条规则，本该只有一个客户端成功，却有[[|两个都成功了]]。';
        case 'bank-sum.other-sum':
          return `没有这条规则，[[|钱凭空${says[4] > says[7] ? '多了' : '少了'}]]：原来是 ${says[7]}，现在是 ${says[4]}。`;
        case 'state-machine-safety.other-command':
          return `没有这条规则，[[|store ${says[5]} 与 store ${says[2]} 不一致]]：日志第 ${says[3]} 条各执行了不同的内容。`;
        case 'checkpoint-soundness.lacks':
          return '没有这条规则，第二个集群[[|缺少一个变更]]，而它据说已经有了。';
        case 'point-in-time.differs':
          return '没有这条规则，一个 syncpoint 指向[[|上游从未有过的状态]]。';
        case 'store-id.outdated':
          return '没有这条规则，capture [[|一直请求已离开的 store]]，什么也复制不了。';
        case 'no-loop.came-back':
          return '没有这条规则，[[|变更回流]]到它被复制出来的集群。';
        case 'redo-coverage.outrun':
          return '没有这条规则，第二个集群[[|跑到了 redo log 前面]]，此时日志已无法让它恢复一致。';
        case 'downstream-equality.differs':
          return '没有这条规则，第二个集群最终的[[|数据不同]]。';
        case 'causality.earlier':
          return `没有这条规则，${says[1]} 的[[|新写入被当作旧的]]：没有人会读到它。`;
        case 'tso-monotonic.granted-again':
          return `没有这条规则，${says[1]} 会发放[[|过去的时间戳]]。`;
        case 'tso-window.bound-fell':
        case 'tso-window.not-saved':
          return '没有这条规则，PD 会忘记[[|时间戳已经发到哪里]]。';
        case 'provider-order.went-back':
          return `没有这条规则，store ${says[1]} 给写入盖上了[[|旧时间戳]]。`;
        case 'write-availability.refused':
          return '没有这条规则，PD 一消失，[[|写入就失败]]。';
        case 'resolved-ts-safety.late-write':
        case 'resolved-ts-safety.sent':
          return '没有这条规则，store 说“到此为止已完整”，[[|之后却来了更早的写入]]。';
        case 'resolved-ts-safety.published':
        case 'resolved-ts-safety.initialized':
          return '没有这条规则，store [[|还没有查看]]就说“到此为止已完整”。';
        case 'resolved-ts-quorum.no-majority':
          return '没有这条规则，store 会为一个[[|它可能已不再领导的]] Region 作答。';
        case 'resolved-ts-progress.stands-still':
        case 'resolved-ts-progress.never-told':
        case 'resolved-ts-progress.dead-lock':
          return `没有这条规则，[[|Region ${says[1]} 的复制停滞不前]]。`;
        case 'snapshot-cut.out-of-order':
          return '没有这条规则，store 发送变更的[[|顺序是错的]]。';
        case 'snapshot-cut.not-sent':
          return '没有这条规则，store [[|漏发了一个变更]]。';
        case 'sink-memory.over-quota':
          return `没有这条规则，store ${says[1]} 为缓慢的 capture 保留的数据[[|超出了内存配额]]。`;
        case 'single-writer.former-holder':
          return '没有这条规则，[[|两个 capture 同时写]]相同的键。';
        case 'ddl-order.row-early':
        case 'ddl-order.row-late':
          return `没有这条规则，行与 ${says[4]} 到达目标的[[|顺序错了]]。`;
        case 'ddl-once.again':
          return `没有这条规则，更新的行到达之后，${says[2]} [[|又执行了一次]]。`;
        case 'ddl-complete.lost':
          return `没有这条规则，${says[3]} [[|永远到不了目标]]，而 checkpoint 照常推进。`;
        case 'tables-covered.checkpoint':
          return `没有这条规则，[[|没有人复制 ${says[3]}]]，而 checkpoint 照常推进。`;
        case 'tables-covered.redo':
          return `没有这条规则，redo 日志[[|缺少 ${says[3]} 的行]]，却声称已经包含。`;
        case 'target-contents.untrue':
          return `没有这条规则，${says[4]} 收到了[[|上游从未有过的行]]。`;
        case 'sink-order.older':
        case 'sink-order.beyond-resolved':
          return '没有这条规则，第二个集群收到的变更[[|过早]]，或顺序错误。';
        case 'owner-writes.former-owner':
        case 'owner-writes.went-back':
          return '没有这条规则，[[|前任 owner 覆盖了]]继任者保存的内容。';
        case 'gc-safe-point.collected':
          return '没有这条规则，仍然需要的[[|版本被清除]]。';
        case 'txn-atomicity.carried-in-part':
          return '没有这条规则，第二个集群只显示[[|半个事务]]。';
        case 'txn-atomicity.half':
        case 'txn-atomicity.never-committed':
        case 'txn-atomicity.told-too-much':
          return '没有这条规则，留下了[[|半个事务]]。';
        case 'election-safety.two-leaders':
        case 'election-safety.other-leader':
          return `没有这条规则，Region ${says[1]} [[|在同一 term 有两个 leader]]。`;
        case 'merge-completeness.late-write':
          return `没有这条规则，Region ${says[1]} [[|在结束之后]]仍接受写入。`;
        case 'merge-completeness.source-gone':
        case 'merge-completeness.source-behind':
          return `没有这条规则，合并在 store ${says[1]} 上[[|遗漏了写入]]。`;
        case 'merge-rollback.both':
          return `没有这条规则，store ${says[4]} [[|撤销了合并]]，而 store ${says[3]} 已经执行了它。`;
        case 'stream-content.differs':
          return `没有这条规则，${says[2]} 发布了[[|TiKV 在该位置从未有过的行]]。`;
        case 'stream-alignment.took':
          return `没有这条规则，join 视图 ${says[2]} [[|混合了两个 epoch 的行]]。`;
        case 'stream-one-epoch.differs':
          return `没有这条规则，${says[2]} 带着旧的行和较新的位置重启：[[|它跳过了变更]]。`;
        case 'stream-epoch-order.not-next':
          return `没有这条规则，${says[2]} 从[[|比它发布的更旧的 epoch]] 重启。`;
        case 'stream-upstream-first.ahead':
        case 'stream-created-below.ahead':
          return `没有这条规则，${says[2]} [[|跑到了它所读视图的前面]]。`;
        case 'stream-log-kept.truncated':
          return `没有这条规则，${says[4]} 还没读的[[|变更被丢弃了]]。`;
        case 'leader-calm.lonely':
          return `没有这条规则，孤立的 store ${says[2]} [[|一次又一次地发起选举]]。`;
        case 'leader-calm.still-leads':
          return `没有这条规则，store ${says[2]} [[|以为自己仍是 leader]]，它的客户端一直等待。`;
        default:
          return '没有这条规则，[[|一个承诺被打破]]。';
      }
    },
    working: '正在计算两次运行……',
    held: (seconds) => `没有出错：在这里所做的操作下，即使没有这条规则，运行到 ${seconds} 秒也保持正确。`,
    failed: (why) => `无法比较两次运行：${why}`,
    withRule: '有规则',
    without: '没有规则',
    alsoBroken: '有规则（这里还有别的问题）',
    noOrder: '没有任何顺序能解释：',
    whatBroke: '被打破的是：',
    lostWrite: (written, read) => `${value(written)} 在读取开始之前就已得到确认，读取却返回 ${value(read)}。`,
    money: '钱只在账户之间移动，所以总和不会改变。',
    twoVersions: '同一日志的同一条被执行成两个版本。',
    wrote: (key, text) => (text === null ? `删除 ${key}` : `写入 ${key} = ${value(text)}`),
    stamped: (ts) => `时间戳 ${ts}`,
    read: (key) => `读取 ${key}`,
    addsUp: (client) => `${client} 把所有账户相加`,
    carriedOut: (store, line) => `store ${store} 执行第 ${line} 条`,
    ofTerm: (term) => `term ${term}`,
    nothing: '空',
    notHere: '这里没有发生',
    upstreamWrites: (key) => `写入 ${key}`,
    secondGets: (key) => `第二个集群收到 ${key}`,
    saidComplete: '据说第二个集群已完整',
    upTo: (ts) => `直到 ${ts}`,
    agree: (seconds) => `这些步骤在 ${seconds} 秒之前相同`,
    holds: '承诺得到遵守',
    stopped: '停在这里',
    ruleOff: '规则已关闭：',
    again: '重新播放',
    lookAround: '在出错的运行中查看',
    next: '下一条规则',
    back: '返回故事',
    account: (number) => `账户 ${number}`,
    together: '总和',
    inSecond: '第二个集群',
    waitsFor: (change) => `已锁定：${change}`,
    line: '条目',
    down: '宕机',
    leads: 'leader',
    done: '已执行',
    written: '仅写入',
    here: '第一个集群',
    there: '第二个集群',
    version: (ts) => `${ts} 的版本`,
    answer: (text) => `一次读取得到 ${value(text)}`,
    unwritten: (key) => `${key} 还没有得到确认的写。`,
    syncpoint: (moment) => `syncpoint 在 ${moment}`,
    redo: (moment) => `redo 至 ${moment}`,
    older: '较旧',
    newer: '较新',
  },
};
