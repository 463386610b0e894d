/** 检查的标题与承诺，按 id。 */
export const CHECKS_ZH: Readonly<Record<string, { readonly title: string; readonly words: string }>> = {
  'election-safety': {
    title: '选举安全',
    words: '一个 Region 在一个任期内至多有一个 leader，该任期的每个 peer 都跟随它。',
  },
  'log-matching': {
    title: '日志匹配',
    words: '一个 Region 的两份日志若有索引与任期相同的条目，则该处命令相同，之前也相同。日志没有空洞。',
  },
  'leader-completeness': {
    title: 'leader 完整性',
    words: '一个任期中提交的内容在之后任期的每个 leader 的日志里；没有两个 peer 在同一索引提交不同条目。',
  },
  'state-machine-safety': {
    title: '状态机安全',
    words: '所有 store 在一个 Region 的同一索引 apply 同一命令，按序且无空洞；只有快照可以跳过。',
  },
  'log-kept': {
    title: 'store 找到的日志与留下时一样',
    words:
      '没有进程发现自己的日志缺少已提交的内容或与之矛盾。真实的进程那时会 panic，每次启动都如此，其他进程继续服务。',
  },
  'commit-order': {
    title: '提交与 apply 只前进',
    words:
      '每个 peer 上 commit 索引从不下降，条目在提交之后按序 apply 一次。那时 follower 已将它落盘；leader 可以 apply 多数派已落盘的内容。',
  },
  'leader-calm': {
    title: '领导权平静',
    words: '无人答复的 peer 不会抬高任期；被替换的 leader 不会比替换它所用的时间继续更久。',
  },
  'range-partition': {
    title: 'Region 划分键空间',
    words:
      '集群各 Region 的最新 epoch 恰好覆盖每个键一次，一个 epoch 在各处是同一范围，一个 store 的 peer 不重叠。',
  },
  'epoch-arithmetic': {
    title: 'epoch 按规则上升',
    words:
      '分裂按新 Region 数提高 version，成员变更提高 confVer，合并按应有方式提高两者；一条日志在每个 store 上给出同一 epoch。',
  },
  'split-keys': {
    title: '键从不被切成两半',
    words: 'Region 在完整的用户键处相接：一个键的所有版本在一个 Region 中。',
  },
  'merge-completeness': {
    title: '合并带走一切',
    words: 'Region 吸收邻居时，该 store 上邻居的 peer 已 apply 其 PrepareMerge 之前写的一切，之后再无写入。',
  },
  'merge-rollback': {
    title: '合并要么提交要么回滚',
    words: '没有 store 收回别人已执行的合并，也没有 store 执行已被收回的合并。',
  },
  'tso-monotonic': {
    title: 'TSO 从不倒退',
    words: '不论哪个成员答复，PD 不会两次发放同一时间戳，也不会发放比先前更小的。',
  },
  'tso-window': {
    title: 'TSO 在持久窗口之内',
    words: '发放的每个时间戳低于当时已持久的上限，且上限从不下降。',
  },
  'tso-single-issuer': {
    title: '只有一个成员发放时间戳',
    words: '新当选的 PD 成员一旦发放时间戳，先前当选的成员就不再发放。',
  },
  'provider-order': {
    title: 'store 的时间戳上升',
    words: 'store 按升序给出时间戳；flush 之后只用 flush 取来的那批，失败的 flush 之后不用先前缓存的。',
  },
  'stamped-under-leadership': {
    title: '由有效的 leader 打时间戳',
    words: '只有打时间戳的 store 当时以该任期已同步的时间戳领导该 Region，且此后一直领导，写才进入日志。',
  },
  'region-max-ts': {
    title: 'leader 的时钟高于其 Region',
    words: 'store 有各自时钟时，来领导一个 Region 的时钟高于其中生效的每个写。',
  },
  causality: { title: '按键的因果', words: '在同一键的另一个写得到确认之后才开始的写，取得更大的时间戳。' },
  'read-your-writes': {
    title: '读能看到已确认的写',
    words: '在某键的写得到确认之后才开始的读，返回那个写或时间戳更大的写。',
  },
  linearizability: {
    title: '每个键如同一个寄存器',
    words:
      '一个键的 get、put、delete 与 cas 可以排成一个尊重真实时间并解释每个答复的次序。没有答复的操作可能在之后任何时刻发生，或从未发生。一个键有超过 14 个这样的操作时放弃判断。',
  },
  'version-uniqueness': {
    title: '键与时间戳指定一个版本',
    words: '没有两个生效的提议以同一时间戳写同一键。检查每个键最近八个版本。',
  },
  'cas-chain': {
    title: 'cas 构成一条链',
    words: '只用 cas 写的键，每次交换所期望的正是前一次所写的值，按生效次序与时间戳次序都如此。',
  },
  'key-guard': {
    title: 'memory lock 低于每个在途写',
    words: '写取得时间戳时，其 store 持有时间戳更小的 memory lock，直到写被 apply 或拒绝。',
  },
  'txn-atomicity': {
    title: '事务原子性',
    words:
      '一个事务的所有键在同一 commit ts 提交，或都不提交。客户端被告知已提交的事务保持已提交。第二个集群上每次提交完整携带上游事务。',
  },
  'snapshot-isolation': {
    title: '快照隔离',
    words:
      '事务对每个键读到恰好是不高于其 start ts 的最新提交版本。写过同一键的两个事务，后者在前者提交之后才开始：没有丢失更新。',
  },
  'bank-sum': { title: '所有账户之和', words: '账户间转账不改变总和：任何人在任何时刻相加都得到同一个数。' },
  'resolved-ts-safety': {
    title: 'resolved ts 安全',
    words:
      'store 为某范围发布 resolved ts 之后，那里不再有不大于它的写生效或首次发送。每个订阅的 resolved ts 只增长，并在其扫描之后开始。',
  },
  'snapshot-cut': {
    title: '快照与流相接',
    words:
      '订阅从流中得到的恰好是其快照之后 apply 的内容：每个变更一次，按日志次序，没有先前观察的，且 resolved ts 发布之前都已到齐。',
  },
  'resolved-ts-quorum': {
    title: '真正 leader 的 resolved ts',
    words:
      '只有 PD 发放该时间戳之后，Region 的多数 store 仍在同一任期、同一 epoch 视其为 leader，store 才发布 resolved ts。',
  },
  'resolved-ts-progress': {
    title: 'resolved ts 在前进',
    words:
      'Region 的 leader 不变、能提交写并取得时间戳、没有写长时间在途、其中没有事务的锁且没有故障时，每个订阅的 resolved ts 至少每 4.5 秒上升；时间已过的锁不会比 capture 发现它所需的更久；已消失的 Region 的订阅会被结束。',
  },
  'sink-memory': {
    title: '事件流的内存',
    words:
      'store 为慢 capture 保留的内容，以及 capture 为慢目标保留的内容，不超过内存配额，除一条消息或一个事务与结束订阅的小消息之外。',
  },
  'sink-order': {
    title: 'sink 的次序',
    words: 'capture 按时间戳次序写一个键的变更，且不早于其 span 的 resolved ts 越过它。',
  },
  'redo-coverage': {
    title: 'redo log 覆盖下游',
    words:
      '下游没有任何变更晚于 redo log 的 resolved ts。它的 checkpoint 与 resolved ts 之间的每个变更都在文件里，这样的文件不会被删除。',
  },
  'store-id': {
    title: 'capture 会忘记已离开的 store',
    words: 'capture 在一个地址上遇到另一个 store 后，一秒之内不再请求原来的那个。',
  },
  'no-loop': {
    title: '变更不会回流',
    words: '两个集群互相复制时，changefeed 写入的内容绝不会被带回它的来处。',
  },
  'watermark-order': {
    title: '水位的顺序',
    words:
      'checkpoint 不超过它的 resolved ts。changefeed 的 resolved ts、redo log 与 syncpoint 从不后退，换了 owner 也一样。',
  },
  'point-in-time': {
    title: '在某一时刻相等',
    words:
      '在每个 syncpoint，以及恢复之后，下游集群的表恰好等于上游在所说时刻的样子：到那一刻为止的每个事务，没有更晚的。',
  },
  'scan-sees-writes': {
    title: '扫描看到已确认的写',
    words: '扫描按次序返回其范围内的键，每个一次，值是该键在扫描期间某一时刻持有的，不漏掉一直都在的键。',
  },
  'single-writer': {
    title: '每个 span 一个写者',
    words: '接管一个 span 的 capture 的写在第二个集群上生效之后，先前持有者的写不再生效。',
  },
  'owner-writes': {
    title: '只有一个 owner 写 checkpoint',
    words:
      '新当选的 owner 把 changefeed 的状态写入 etcd 之后，先前 owner 所写的不再在那里生效；etcd 保存的 checkpoint 从不后退。',
  },
  'gc-safe-point': {
    title: '仍需要的不被回收',
    words:
      '没有 changefeed 从低于垃圾回收安全点的 checkpoint 订阅：它的增量扫描必须找到的版本可能已经没有了。',
  },
  'checkpoint-soundness': {
    title: 'checkpoint 可靠',
    words:
      'changefeed 发布 checkpoint 时，第二个集群显示到它为止的每个上游变更，或同一键的更晚变更。增量扫描因有更新者而跳过的变更不再要求；更新者要求。',
  },
  'target-completeness': {
    title: '队列、文件与数据库得到每个变更',
    words:
      '写入队列、对象存储或 SQL 数据库的 changefeed 发布 checkpoint 时，它之前的每个变更都已到达那里，或已有增量扫描发送的同一键的更晚变更。',
  },
  'downstream-equality': {
    title: '下游相等',
    words: '写停止且 checkpoint 越过之后，第二个集群持有与上游相同的键与值。',
  },
  'lease-disjoint': {
    title: '租约在别人开始之前结束',
    words: '任何 store apply 了该 Region 更晚任期的条目，或把它并入邻居之后，没有 leader 再凭租约答复读。',
  },
  'write-availability': {
    title: '没有 PD 时写继续',
    words:
      'PD 不在的最初四分之一秒里，没有别的失效且 leader 不变时，先前打过时间戳的 store 不会因缺时间戳而拒绝写。',
  },
  'stream-content': {
    title: '视图等于其定义',
    words:
      '视图提交的内容，等于其定义作用于 TiKV 的表在一同提交的 feed 位置上的结果。重启既不丢失也不重复变更。',
  },
  'stream-epoch-order': {
    title: 'epoch 按序提交',
    words: '视图按注入顺序提交其当前 actor 的 checkpoint。每一个的 epoch 都高于前一个，并以它为基础。',
  },
  'stream-upstream-first': {
    title: '上游先提交',
    words: '视图已提交的 epoch 不高于它所读的同库视图。',
  },
  'stream-alignment': {
    title: 'join 对齐 barrier',
    words: '两个输入都送达 barrier 后 join 才传递它，在此之前不取其后的行。',
  },
  'stream-one-epoch': {
    title: '视图从同一个 epoch 重启',
    words: 'actor 的所有状态表和它在 feed 中的位置，都处于视图已提交的 epoch。',
  },
  'stream-log-kept': {
    title: '日志比读者活得久',
    words: '视图的日志保留同库读者尚未提交的每个 epoch。',
  },
  'stream-isolation': {
    title: '故障不越出范围',
    words: '开启隔离时，故障只重启其范围内的视图。其间 meta 继续为其他表注入并提交 barrier。',
  },
  'stream-created-below': {
    title: '新视图只读已提交的内容',
    words: '并入所属的图之前，创建中的视图只处理上游视图已提交的 epoch。',
  },
  'stream-answer': {
    title: '答案来自同一个切面',
    words:
      '查询的答案是其视图在所称 epoch 的内容。除非会话要求各视图的最新值，否则只有一个 epoch；单调会话从不后退。',
  },
};
