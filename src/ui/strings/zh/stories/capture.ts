import type { StoryTranslations } from './words.ts';

const PLACED_IN_C = 'span 是随机分配的，脚本先确保中间的 span 在 capture C 上。';

export const CAPTURE_STORIES_ZH = {
  'capture-joins': {
    english: 'de57c53e',
    title: 'capture 扩容与宕机',
    shows:
      '从单节点开始演示高可用。第一个 capture 成为 owner 并同步 6 张表，随后两个节点加入分担。之后一个 capture 和 owner 先后宕机，其余节点每次都从 checkpoint 接管。',
    beats: {
      start: '第一个 capture 启动。etcd 中没有其他候选者，因此成为 owner 并负责全部 6 张表。',
      second: '第二个 capture 注册到 etcd，要等 owner 下一次均衡才会分到表。',
      moves: '3 张表开始迁移。新 capture 准备好后旧的才停止，因此 checkpoint 几乎不受影响。',
      third: '第三个 capture 加入，将从另外两个节点各接手一张表。',
      dead: 'capture B 宕机。租约过期之前，checkpoint 被该节点的表卡住。',
      gone: '租约过期，owner 把这两张表分给其余节点，从 checkpoint 继续同步。',
      owner: 'owner 宕机，checkpoint 无法保存，表也无法调度。',
      elected: 'capture C 当选 owner，保留已有的表，并接管其余的表。',
    },
  },
  'wrong-remedy': {
    english: '690476aa',
    title: '显而易见的缓解措施是错的',
    shows:
      '一个 capture 连不上一个 store，同步停止。重启该 capture 只会让它回到同一个故障。把 leader 迁出这个健康的 store，事故才结束。',
    beats: {
      start: '2 个 capture 共同承担一个 changefeed。',
      cut: 'capture B 到 store 3 的链路中断。客户端毫无察觉，但 checkpoint 停止推进。怎么办才好？',
      restart: '卡住的 capture 嫌疑最大，于是运维人员重启了它。',
      again: 'capture B 恢复后又分到 span，仍然连不上 store 3，同步延迟继续增长。',
      evict: 'capture 从 leader 读取变更。因此，尽管 store 3 是健康的，运维人员还是驱逐了它的 leader。',
      usual: '链路仍然中断，同步延迟却已恢复正常。',
    },
  },
  'owner-switch': {
    english: '22db3f9d',
    title: '迁移途中切换 owner',
    shows:
      '一个 span 正从 capture C 迁往 B。C 已收到停止指令，但最后几笔写入还在慢链路上。此时 owner 退位，新 owner 必须等 C 完全停止。若立即让 B 开始写入，C 的旧数据会覆盖新数据。',
    beats: {
      start: '3 个 capture 各同步一个 span，owner 是 capture A。',
      place: PLACED_IN_C,
      slow: 'capture C 到下游的链路延迟增加 2 秒。',
      move: '中间的 span 迁往 capture B。B 开始准备，C 收到停止指令，等待最后的写入完成。',
      resign: 'owner 退位。新 owner 向各 capture 收集同步状态。',
      landed: 'C 写完最后的数据并上报 Stopped，owner 这才允许 B 写入。',
    },
  },
  'late-status': {
    english: '5cdba901',
    title: '旧 owner 的 checkpoint 延迟到达',
    shows:
      'owner（capture A）到 etcd 的延迟增加 6 秒，checkpoint 还在途中租约就过期了。capture B 接任并继续推进。延迟的写入是以 owner key 和状态不变为条件的事务（R-OWNER-TXN-GUARD），因此被 etcd 拒绝，否则 checkpoint 会回退。',
    beats: {
      start: 'capture A 是 owner，每个 tick 都把 checkpoint 写入 etcd。',
      slow: 'A 发往 etcd 的 checkpoint 和续租请求现在都需要 6 秒。',
      expired: '3 秒没有续租，A 的租约过期，etcd 删除相关的 key。',
      elected: 'B 成为 owner，从最新的 checkpoint 接管 span。',
      late: '旧 owner 最后写的 checkpoint 到达 etcd。A 的 owner key 已不存在，因此写入被拒绝。',
    },
  },
  'collected-too-early': {
    english: '2ac21ac8',
    title: 'GC 必须等待暂停的 changefeed',
    shows:
      'GC 会在 2 秒后清理旧版本和删除标记，而 changefeed 暂停得更久。owner 保证 GC safe point 不超过 checkpoint（R-GC-SAFEPOINT），恢复时才能扫描到所有删除。关闭该规则后，已删除的 key 会永远留在下游。把 config.ticdc.gcTtlUs 设为 2s，保护会先到期，changefeed 报 ErrGCTTLExceeded 并失败。',
    beats: {
      start: '4 个线程写入和删除 48 个 key。',
      collected: '2 秒后，PD 允许 store 清理被覆盖或删除的版本，但不超过 changefeed 的 checkpoint。',
      paused: 'changefeed 暂停，checkpoint 不再推进，GC safe point 也必须停住。',
      still: '写入结束，许多 key 最终被删除。',
      resumed: 'changefeed 恢复，扫描 checkpoint 之后的全部变更。',
    },
  },
  'address-reused': {
    english: '88c97daa',
    title: '新 store 复用旧地址（tiflow#12162）',
    shows:
      'store 1 下线后，同一台机器以 store 5 的身份重新加入。capture 曾连接过该地址，现在必须改用新的 store ID。关闭 R-STORE-ID 后会一直请求 store 1，同步延迟无限增长。',
    beats: {
      start: 'leader 在 store 1 上，向 capture 推送变更。',
      leaves: 'store 1 下线，由 store 4 替代。',
      joins: '这台机器清空后作为 store 5 重新加入，ID 是新的，地址不变，随后将替换 store 4。',
      leads: 'store 5 成为 leader。capture 重连原地址，并使用新的 ID。',
    },
  },
  'both-directions': {
    english: 'a14fa451',
    title: '双向复制（tiflow#10925）',
    shows:
      '两个集群各写 5 个账户并互相同步。sink 会标记自己的写入，store 不把带标记的行发给反向 changefeed。关闭 R-BDR-SOURCE 后，重启的 capture 不再加标记，旧余额会回流并覆盖新值。',
    beats: {
      start: '两个集群各写 5 个账户，并各有一个 capture 同步给对方。',
      marked: '同步过来的行都带有 source ID，store 不会再推送这些行，从而避免回环。',
      dies: '上游的 capture 宕机，反方向的同步不受影响。',
      back: 'capture 恢复并追赶进度，写入必须照常加标记。',
      equal: '写入结束，两个集群的 10 个账户完全一致。',
    },
  },
  'lost-lease': {
    english: '1d80b374',
    title: 'capture 租约失效',
    shows:
      'capture B 只与 etcd 断连。按本地时钟算租约一过期就必须停止，不能等到 span 被重新分配。关闭 R-SUICIDE 后，会有两个 capture 同时写相同的 key。',
    beats: {
      start: '2 个 capture 各同步一个 span。',
      cut: 'capture B 与 etcd 断连，但仍能从 store 拉取数据并写入下游。',
      lost: 'capture B 在整个 TTL 内都未能续租，于是停止所有 span，之后只能以新 ID 重新加入。',
      gone: 'owner 发现 B 已离线，把其 span 分给 capture A。',
    },
  },
  'full-hands': {
    english: 'ed66e00',
    title: 'capture 宕机时还有数据未发出',
    shows:
      'capture B 到下游的链路很慢，变更积压在 sink 中。resolved ts 继续推进，但 checkpoint 要等写入完成（R-CKPT-AFTER-FLUSH）。B 宕机后，两者之间的数据随之丢失，所以 capture A 必须从 checkpoint 恢复（R-REDISPATCH-FROM-CKPT）。',
    beats: {
      start: '2 个 capture 各同步一个 span。',
      slow: 'capture B 到下游的延迟增加 2 秒。B 继续接收变更，但 checkpoint 要等下游确认。',
      dead: 'capture B 宕机，已接收但未发出的数据全部丢失。',
      gone: '租约过期，capture A 从 checkpoint 接管该 span。部分变更会重复写入，但不会丢失。',
      drained:
        '上下游一致。关闭其中任何一条规则，checkpoint 就会越过 B 未发出的数据，或这些数据再也不会写入。',
    },
  },
  'late-feed': {
    english: '7f893268',
    title: '新建 changefeed 的增量扫描',
    shows:
      'changefeed 在持续写入时启动，store 1 依次扫描两个 Region，并从快照对应的日志位置开始推送变更（R-SNAPSHOT-ATOMIC），即使 CDC endpoint 积压也不会遗漏。endpoint 严格按序处理，resolved ts 不会越过之前的变更（R-FIFO-ENDPOINT）。',
    beats: {
      start: '4 个客户端写入和删除 key，还没有 changefeed。Region 1 和 4 的 leader 在 store 1 上。',
      snapshots:
        'changefeed 启动。store 1 每次只扫描一个 Region：先获取 Region 1 的快照并从同一日志位置推送，Region 4 排队。',
      behind: 'store 1 的 CDC endpoint 卡住。扫描继续，但已 apply 的变更和 resolved ts 都积压在队列中。',
      turn: '轮到 Region 4。虽然 endpoint 还没处理到，此后的变更都已进入队列。',
      healed: 'endpoint 按序处理积压：先发变更，再发对应的 resolved ts。',
      drained: '上下游一致。关闭其中任何一条规则，卡顿期间的变更就会丢失，或晚于 resolved ts 到达。',
    },
  },
  'two-feeds': {
    english: 'f7b2f70e',
    title: '两个 changefeed 订阅同一 Region',
    shows:
      '两个 changefeed 订阅同一 Region，扫描都很慢。第二个在扫描途中暂停，store 必须继续为第一个监听变更。旧版 TiKV 会把两者一起停掉，导致第一个丢失后续变更，resolved ts 却照常推进。',
    beats: {
      start: '客户端向一个 Region 写入，还没有 changefeed。',
      both: '两个 changefeed 开始订阅，共用 store 的扫描限速。',
      paused: '第二个 changefeed 在扫描途中暂停，不应影响第一个。',
      initialized: '第一个 changefeed 完成扫描，开始接收实时变更。',
    },
  },
  'zombie-writer': {
    english: 'f18addf9',
    title: '用 fencing 拦住僵尸 capture',
    shows:
      'capture A 卡顿超过租约，内存中还有已排序的数据。span 改由 capture B 同步并写入了新值，A 恢复后却先写出旧数据，才发现租约已过期。TiKV-CDC 对此没有防护，TiCDC 的 owner 则会多等一段时间再调度。这里由下游拒绝过期的 fencing token。关闭 R-FENCE 可看到后果，把 config.ticdc.fence 设为 leaseWait 可改用等待方案。',
    beats: {
      start: 'capture A 负责同步，capture B 空闲。',
      paused: 'capture A 卡住，已排序的数据尚未发出。集群还没发现，checkpoint 停止推进。',
      gone: '租约过期，capture B 从 checkpoint 接管，并写入更新的值。',
      awake: 'capture A 恢复并发出旧数据，全靠 fencing token 才没有写入下游。',
    },
  },
  'one-lock-holds-all': {
    english: '25649e6b',
    title: '一次写入卡住整个 store 的 resolved ts',
    shows:
      '内存锁会阻止整个 store 的 resolved ts 推进。store 1 向 Region 4 propose 写入后停止 apply，随后 leader 被迁走。锁没有释放，无关的 Region 1 也被卡住。真实的 TiKV 同样如此。',
    beats: {
      start: '共 4 个 Region，Region 1 和 4 的 leader 在 store 1 上。',
      stuck: 'Region 4 的一次 put 已加锁并提交，但 store 1 没有 apply，锁无法释放。',
      transferred: 'store 2 接任 Region 4。锁仍在 store 1 的内存中，继续卡住 Region 1。',
      healed: 'store 1 apply 写入并释放锁，所有 Region 的 resolved ts 立即推进。',
    },
  },
  'rts-lock-free': {
    english: '3e66a62d',
    title: '不逐次加锁也能计算 resolved ts',
    shows:
      'store 1 和 TiKV 一样，为每次 RawKV 写入加内存锁。store 2 不加锁，在 propose 时分配时间戳，因此日志中第一条未 apply 的写入就是最早的。两个节点各卡住一次写入：store 1 的所有 Region 都受影响，store 2 只影响该写入所在的 Region。',
    beats: {
      start: 'store 1 负责 Region 1 和 2，每次写入都加锁；store 2 负责 Region 3 和 4，不加锁。',
      stuck: 'Region 2 和 4 停止 apply，各有一次写入未完成。',
      apart: 'store 1 的锁连带卡住了 Region 1。store 2 上只有 Region 4 停滞，Region 3 照常推进。',
      healed: '两次写入都已 apply，各 Region 追上进度。两种方式下 resolved ts 都没有越过未完成的写入。',
    },
  },
  'stuck-quorum': {
    english: '15c9a454',
    title: '写入正常，resolved ts 却卡住',
    shows:
      '这是 TiKV 尚未解决的问题。Region 1 增加第 4 个副本时，store 2 无法 apply，停留在旧 epoch，store 3 又不响应 CheckLeader。写入仍能在 3 个副本上提交，但只有 store 1 和 4 确认 leader，resolved ts 因此卡住，只能从同步延迟上看出来。把 leader 迁到 store 3 即可恢复。',
    beats: {
      start: '3 个副本，leader 在 store 1 上。',
      stalled: 'store 2 只追加日志而不 apply，store 3 的 CheckLeader 线程卡住。',
      joined:
        'store 4 加入，多数派变为 3 个。写入能达到多数派，resolved ts 却不能：store 2 的 epoch 过旧，store 3 没有响应。',
      transferred: 'store 3 接任 leader，与 store 1 和 4 构成多数派，resolved ts 恢复推进。',
    },
  },
  'slow-capture': {
    english: '1402620c',
    title: 'capture 卡顿耗尽 store 的内存配额',
    shows:
      'capture 卡顿 2 秒，变更积压在 store 内存中。配额耗尽后，store 以 Congested 中断订阅并丢弃积压。capture 重新订阅，通过扫描补齐，既不丢数据，内存也不会无限增长。',
    beats: {
      start: 'capture 正常同步写入。',
      paused: 'capture 卡住，流控窗口耗尽，store 开始缓存发不出去的变更。',
      congested: '配额耗尽。已 apply 的写入无法拒绝，store 只能以 Congested 中断订阅。',
      back: 'capture 恢复后收到错误，从 resolved ts 重新订阅。',
    },
  },
  'merged-away': {
    english: 'df5100e1',
    title: '订阅的 Region 被合并掉',
    shows:
      '在 PrepareMerge 和 CommitMerge 之间，capture 订阅了即将消失的 Region。合并完成时 store 必须通知 capture，否则 checkpoint 会永远卡住。',
    beats: {
      start: 'Region 1（leader 在 store 1）将并入 Region 2（leader 在 store 2）。',
      prepared: 'PrepareMerge 使订阅以 EpochNotMatch 中断。capture 向 PD 查询路由，再次订阅 Region 1。',
      gone: '合并完成，Region 1 已不存在。capture 收到 RegionNotFound，重新查询路由。',
    },
  },
  'merge-subscribed-twice': {
    english: '64c83409',
    title: '合并后的 Region 只能订阅一次',
    shows:
      'Region 1 并入 Region 2，两个订阅都中断，重试时又都指向合并后的 Region。范围锁保证只订阅一次（R-RANGE-LOCK），否则较慢的那次扫描会在新值之后再发出旧值。',
    beats: {
      start: 'capture 订阅两个 Region。',
      merged: 'Region 2 接管 Region 1 的 key，自身的订阅以 EpochNotMatch 中断。',
      once: '两段范围都解锁后，capture 从较小的 checkpoint 订阅合并后的 Region，且只订阅一次。',
      scanned: '扫描完成，resolved ts 恢复推进。',
    },
  },
  'rts-before-init': {
    english: 'fa29dc85',
    title: '扫描完成前不得发送 resolved ts',
    shows:
      'changefeed 的起点早于已有数据，扫描又很慢。resolved ts 意味着不会再有更早的数据，因此 INITIALIZED 之前不得发送（R-NO-RTS-BEFORE-INIT）。否则 checkpoint 会超过扫描进度，capture 故障后接管者会跳过未发出的数据。',
    beats: {
      start: '客户端正在写入，还没有 changefeed。',
      subscribed: 'changefeed 从最早的时刻开始同步，缓慢扫描已有数据。',
      killed: 'capture 在扫描途中宕机。接管者会从哪里开始？',
      initialized: 'capture B 从头扫描完毕，resolved ts 此时才生效。',
    },
  },
  'former-owner': {
    english: 'c12ac4d2',
    title: '旧 owner 的消息延迟到达',
    shows:
      'owner 通知 capture B 接管 span，消息被延迟。期间 owner 退位，新 owner 先后把该 span 分给 B 和 C。旧消息到达时因 owner revision 过期而被丢弃（R-EPOCH-FILTER），否则 B 会从旧 checkpoint 开始重复写入。',
    beats: {
      start: '3 个 capture 各同步一个 span，owner 是 A。B 到 etcd 的链路起初较慢，竞选时排在最后。',
      place: PLACED_IN_C,
      move: '中间的 span 迁往 capture B。',
      slow: 'capture A 发往 B 的消息需要 4 秒，启动指令也不例外。',
      resign: 'A 退位。C 成为 owner，收集各节点的同步状态后通知 B 启动。',
      on: '该 span 又迁往 capture C。等 C 准备好，B 就停止同步。',
      ghost: '旧 owner 的消息此时才到达 B，因 owner revision 过期而被丢弃。',
    },
  },
  'one-batch-twice': {
    english: '984eacec',
    title: '一批写入中同一个 key 出现两次',
    shows:
      '同一批写入共用一个时间戳。key 重复时，store 保留后一个值，而 capture 两个都会收到，因此 sorter 对相同时间戳必须保持到达顺序（R-STABLE-TIE）。不稳定的堆会颠倒顺序，使下游留下错误的值。',
    beats: {
      start: '1 个 Region，由一个 capture 订阅。',
      once: '批量写入 3 个 key，只对应一个请求、一条日志和一个时间戳。',
      twice: '这一批两次写入 key a，上游保留第二个值。',
      sent: 'capture 收到 key a 时间戳相同的两个值，按到达顺序写入。',
    },
  },
  'scan-meets-split': {
    english: '702b385',
    title: '扫描途中发生分裂',
    shows:
      'changefeed 启动较晚，扫描还没结束 Region 就分裂了。订阅以 EpochNotMatch 中断时，扫描也必须停止。错误之后若还有事件发出，capture 可能把旧扫描当成新扫描。',
    beats: {
      start: '客户端正在写入，还没有 changefeed。',
      subscribed: 'changefeed 发起订阅，开始增量扫描。',
      error: '订阅按日志顺序中断：store 先发出分裂前的变更，再发 EpochNotMatch，之后不再发送。',
      again: 'capture 已订阅分裂后的两个 Region，其中一个已重新扫描完毕。',
    },
  },
  'silent-store': {
    english: '45f347ec',
    title: '单个 store 无响应不影响 resolved ts',
    shows:
      'store 3 卡住，不响应 CheckLeader。另外两个 store 已构成多数派，收到其响应即可结束本轮。旧版 TiKV 要等所有 store，一个节点宕机就会让每轮都等满 5 秒超时。',
    beats: {
      start: 'Region 的副本在 3 个 store 上，leader 在 store 1。',
      silent: 'store 3 卡住。另外两个构成多数派，写入和 resolved ts 照常推进。',
      later: '6 秒过去，Region 和 changefeed 的延迟都没有增加。',
    },
  },
  'merge-resolved-ts': {
    english: '5ab598a6',
    title: '已被合并的 Region 仍发布 resolved ts',
    shows:
      '通过 failpoint 延迟两个 store，已在 TiKV 8.5.5 和 TiKV-CDC 上复现这一数据丢失，目前没有对应的 issue。Region 1 的 leader 提交 PrepareMerge 后 apply 很慢，而 Region 2 已接管范围并接受写入。关闭 R-RTS-HONOUR-DISCARD（即真实代码的行为）时，store 1 仍能获得多数派确认，发布越过该写入的 resolved ts，只同步到原边界的 changefeed 就会丢掉这一行。开启后，PrepareMerge 提交即停止发布。覆盖两个 Region 的 changefeed 会从较小的 checkpoint 重新订阅，因此不受影响。',
    beats: {
      start: 'Region 1 的 leader 在 store 1，Region 2 的在 store 2。changefeed 只覆盖 Region 1。',
      stalled: 'store 1 和 3 停止 apply Region 1，各节点的日志仍在增长。',
      prepared:
        'PrepareMerge 已提交，只有 store 2 完成了 apply。由于 Region 2 的 leader 就在该节点，合并可以继续。',
      committed: 'store 2 已接管 Region 1 的范围并刷新时间戳，store 1 还不知情。',
      write:
        '原 Region 1 范围内的写入进入 Region 2。即使 store 3 仍承认其 leader 身份，store 1 也不得再发布 resolved ts。',
      healed: 'store 1 apply 合并并中断订阅。capture 重新订阅，在 Region 2 中读到这一行。',
    },
  },
  'split-behind-leader': {
    english: 'a9e60371',
    title: 'leader 还没 apply 分裂',
    shows:
      'Region 1 分裂时 leader 无法 apply。follower 完成分裂，为新 Region 选出 leader 并可接受写入，旧 leader 却仍认为整段范围归自己。CheckLeader 会比较 epoch，因此旧 leader 在 apply 分裂之前得不到确认。',
    beats: {
      start: '1 个 Region，leader 在 store 1 上，由一个 capture 订阅。',
      stalled: 'store 1 停止 apply，但仍以 leader 身份追加和提交日志，表面上一切正常。',
      split: '分裂已提交。store 2 和 3 上已是两个 Region，store 1 仍是旧的范围和 epoch。',
      write:
        'store 1 拒绝了对左半部分的写入。该节点的 epoch 已过期，得不到 follower 的确认，因此不会发布 resolved ts。',
      healed: 'store 1 apply 分裂。写入到达新 leader，capture 重新订阅两个 Region。',
    },
  },
  'stale-leader': {
    english: '3b73d7aa',
    title: '旧 leader 不得发布 resolved ts',
    shows:
      'store 1 与其他 store 和客户端隔离，但仍能连接 PD 和 capture。其余节点选出新 leader 并继续写入。store 1 虽能获取新时间戳，发布 resolved ts 前却必须经多数派确认。这里关闭了 Check Quorum，所以不会主动退位。',
    beats: {
      start: 'leader 在 store 1 上，向 capture 推送该 Region 的变更。',
      cut: 'store 1 只能连接 PD 和 capture，与客户端及其他 store 均已断开。',
      elected:
        '其余节点收不到心跳，选出新 leader。store 1 仍自认为是 leader，但得不到多数派确认，不会发布 resolved ts。',
      healed: '网络恢复。store 1 得知新任期后，会向 capture 返回 NotLeader。',
    },
  },
} satisfies StoryTranslations;
