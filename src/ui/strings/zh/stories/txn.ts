import type { StoryTranslations } from './words.ts';

export const TXN_STORIES_ZH = {
  'txn-bank': {
    english: '3e69ebf1',
    title: 'Percolator 事务：银行转账',
    shows:
      '6 个线程在 3 个 Region 的 10 个账户间转账，期间 Region 分裂、leader 迁移。无论在上游还是下游，同一快照下的总额都是 1000。',
    beats: {
      start: '一张表中有 10 个账户，余额各为 100。账户分布在 3 个 Region，多数转账会跨 Region。',
      lock: '转账先锁住两个账户，再获取 commit ts。第一把锁是 primary，决定整个事务是否提交。',
      conflict: '两笔转账涉及同一账户，产生 WriteConflict。后加锁的事务回滚，用新时间戳重新读取余额。',
      split: 'Region 分裂，锁跟随各自的 key，capture 重新订阅两个 Region。',
      drained: '每笔转账在下游都以一个事务执行，上下游账户一致。',
    },
  },
  'txn-follow': {
    english: '553a6e2f',
    title: '一个事务：从 BEGIN 到 MySQL',
    shows:
      '按 TiDB 的默认配置，转账在 leader 内存中锁住两行，经一轮 Raft 即可提交。第二笔转账需要等锁，第三笔只涉及一个 Region，使用一阶段提交。',
    beats: {
      start: '账户分布在 3 个 Region。事务 “pay” 即将从账户 2 向账户 5 转账 7。',
      locked: '每条 UPDATE 先锁住对应的行。锁只存于 leader 内存，无需经过 Raft。',
      waits: '“rent” 也要修改账户 5，在 store 上等锁。',
      committed:
        '两个 prewrite 都已写入多数派，转账即告提交。待各 Region 的 resolved ts 越过后才会同步到 MySQL。',
      repeated: '“rent” 用更新的时间戳重试语句，因此是在 “pay” 的结果上累加。',
      'on-its-way': 'capture 已收到 “pay” 的变更，等 resolved ts 越过其 commit ts 后写入 MySQL。',
      arrived: 'resolved ts 已越过，“pay” 和 “rent” 都已写入 MySQL。',
      tip: '第三笔转账 “tip” 锁住账户 0 和 1。',
      'one-phase': '“tip” 只涉及一个 Region，一条日志即可提交，不会有锁卡住 resolved ts。',
      drained: '3 笔转账都已同步到 MySQL。',
    },
  },
  'txn-long-or-large': {
    english: '2b37e988',
    title: '长事务与大事务',
    shows:
      '长事务和大事务，哪个会造成同步延迟？长事务不会，因为悲观锁不阻止 resolved ts 推进。大事务则从第一次 prewrite 到最后一次提交都会卡住 resolved ts，之后 sink 才能写入；这一步在这里几乎不耗时，实际可能需要几分钟。本例中 250 批数据逐批发送，可用区之间延迟 7 ms。',
    beats: {
      start: '“long” 将锁住一行且迟迟不提交，“large” 将改写 250 行。',
      long: 'resolved ts 越过了 “long” 的锁：悲观锁只阻塞对同一行的写入。',
      locked: '“large” 已锁住所有行，resolved ts 同样不受影响。',
      held: '长事务不影响 resolved ts，大事务却卡住了 Region 2，整个 changefeed 随之等待。',
      asked: 'capture 检查这些锁，发现事务仍在运行，只能等待。换一个 capture 也一样。',
      committed: '“large” 已提交。最后一把锁释放后 resolved ts 恢复推进，changefeed 追上进度。',
      'caught-up': 'changefeed 已追上进度，无需等待 “long”。',
      drained: '“long” 持续 12 秒，没有造成延迟。“large” 造成的延迟一直持续到提交完成、sink 写完为止。',
    },
  },
  'txn-deadlock': {
    english: '561a80ad',
    title: '两笔转账发生死锁',
    shows:
      '两个事务各锁住一个账户，又都请求对方的账户。死锁检测器位于第一个 Region 的 leader 上，会让形成环的那个请求失败。',
    beats: {
      start: '“east” 将从账户 2 转账到账户 5，“west” 方向相反。',
      locked: '两个事务都锁住了各自的转出账户。',
      waits: '“east” 等待账户 5。由于自身也持有锁，store 把等待关系上报给死锁检测器。',
      deadlock: '“west” 请求账户 2，会形成等待环，因此立即失败。',
      freed: '“west” 回滚，“east” 获得账户 5 的锁。',
      drained: '“east” 已提交，“west” 需要由应用重试。',
    },
  },
  'txn-fair-queue': {
    english: '13c84c20',
    title: '热点行上的公平锁',
    shows:
      '开启公平锁后，锁释放时直接交给最早开始的等待事务，其余事务继续排队。随后八个线程争抢四行。可在“如果……？”中查看关闭公平锁的结果。',
    beats: {
      start: '“holder” 将锁住账户 5，另外两个事务也要这一行。',
      waits: '“younger” 先发出请求，在 store 上等待。',
      queue: '“older” 后发出请求。队列按 start ts 排序，因此它排到最前面。',
      'handed-over': '“holder” 提交，store 把锁交给 “older”，尽管该行已比它的 for-update ts 更新。',
      repeated: '“older” 已用新的时间戳重试语句，期间一直持有锁。“younger” 现在等待它。',
      next: '“older” 提交，轮到 “younger”。',
      crowd: '八个线程开始争抢另外四个账户，在每一行上都这样排队。',
      drained: '关闭公平锁时，被唤醒的事务必须重新请求，可能被后来者抢先。“如果……？”可以看到代价。',
    },
  },
  'txn-locks-move': {
    english: 'c16bcee1',
    title: '分裂、迁移和合并时保留锁',
    shows:
      '事务的锁只存在于 leader 内存中。分裂时锁交给新 Region；迁移 leader 或合并之前，leader 会先把锁写入 Raft 日志。',
    beats: {
      start: '“holder” 将锁住 4 行。心跳会把第一把锁（primary）写入日志，其余的只在内存中。',
      split: 'Region 2 分裂，账户 5 的锁随 key 进入同一 store 上的新 Region。',
      'split-done': '新 Region 选出了 leader，锁仍然在。',
      transfer: '其他 store 看不到内存中的锁，因此 leader 迁移前先 propose 账户 9 的锁。',
      transferred: 'store 1 成为 Region 3 的 leader，并从日志中得到了这把锁。',
      merge: 'Region 2 即将被合并，先 propose 账户 7 的锁。',
      merged: 'Region 3 接管了账户 7 和上面的锁。',
      waiters: '另外 3 个事务请求这 3 行，都需要等锁。',
      released: '“holder” 提交并释放所有的锁。',
      served: '等锁的 3 个事务也已提交。',
      drained: '直到 “holder” 提交，这些事务才获得锁。',
    },
  },
  'txn-lock-lost': {
    english: '679b39e4',
    title: '宕机丢锁，但不丢更新',
    shows:
      'store 宕机，内存中的两把悲观锁丢失。第一行没有被其他事务修改，仍可提交；第二行已被修改，事务报 PessimisticLockNotFound。',
    beats: {
      start: '“lucky” 将锁住账户 4，“late” 将锁住账户 6。两把锁都只在 store 2 的内存中。',
      lost: 'store 2 宕机，两把锁丢失，事务对此并不知情。',
      overtaken: '新 leader 上没有锁，“other” 成功向账户 6 转账。',
      lucky: '“lucky” 尝试提交。',
      amended: '“lucky” 开始后账户 4 未被修改，因此丢了锁也能提交。',
      late: '“late” 尝试提交，但 “other” 已向同一账户转过账。',
      failed: '“late” 会覆盖那笔转账，因此 prewrite 报 PessimisticLockNotFound。',
      drained: '一个事务失败，但没有丢失更新。',
    },
  },
  'txn-large-sink': {
    english: '6c649e5d',
    title: '大事务：拆分还是整体写入',
    shows:
      '一个 3 MB 的事务同步到两个数据库。sink 默认按 256 KiB 拆分，因此在第一个库中可能查到半个事务。TiCDC 借此并行写入，降低延迟和内存占用；这里数据库写行不耗时，所以看不出收益。第二个库设置了 transaction-atomicity=table，事务整体写入。',
    beats: {
      start: '两个 changefeed 同步同一张表。“large” 将改写 200 行，每行 16 KiB。',
      begun: '“large” 锁住这些行，并发出 prewrite。',
      committed: '“large” 已提交，等 resolved ts 越过后由 capture 发往下游。',
      pieces: '写入 mysql-1 时按 256 KiB 拆分，写入 mysql-2 时是一个事务。',
      arrived: '最后一部分也已写入。',
      drained: '两个库的数据已一致。只有在 mysql-1 上曾可能查到不完整的 “large”。',
    },
  },
  'old-observation': {
    english: 'f2e5306c',
    title: '上一次订阅遗留的事件',
    shows:
      'store 1 的 CDC endpoint 积压期间，capture 退订又重新订阅，带旧 observe id 的事件排在其后，最后几条是再也等不到提交事件的锁。endpoint 以新快照为准，丢弃这些事件（R-OBSERVE-ID），否则会一直跟踪这些锁，resolved ts 永远无法推进。',
    beats: {
      start: '2 个线程写 RawKV。稍后另有 16 个线程在同一 Region 的 240 个账户间转账。',
      behind: 'store 1 的 CDC endpoint 卡住，已 apply 的变更带着当前的 observe id 排队。',
      paused: 'changefeed 暂停又恢复，退订和新订阅的请求进入同一队列。',
      together: '16 笔转账同时开始，锁一起 apply，再过一轮复制才提交。',
      subscribed: 'endpoint 恰在加锁与提交之间恢复。新订阅在等待 read index，期间该 Region 无人监听。',
      snapshot: '新订阅获取快照。旧订阅的锁已被丢弃，仍然存在的锁由扫描重新发现。',
      drained: '所有事务均已同步。',
    },
  },
  'half-committed': {
    english: 'ca3c5fd4',
    title: '两阶段提交：客户端中途崩溃',
    shows:
      'primary 的提交请求还在途中，客户端就崩溃了。事务状态只由 primary 决定（R-TXN-PRIMARY-FIRST），其他 key 不会先提交，因此遇到锁的一方可以整体回滚。关闭该规则后，账户 1 提交而账户 0 没有，转账只完成一半。',
    beats: {
      start:
        '账户 0 在 Region 1，账户 1 在 Region 2。客户端到 store 1（Region 1 的 leader）有 0.6 秒额外延迟。',
      locked: '两个账户都已加锁。客户端获取 commit ts，经慢链路提交 primary（账户 0），账户 1 要等其返回。',
      dead: '提交途中链路断开，随后客户端崩溃，留下两把锁。',
      blocked: '另一个客户端遇到未过期的锁，读取旧余额。这笔转账即使提交，也只能排在这次读取之后。',
      'rolled-back': '锁已过期且 primary 未提交，读请求回滚 primary，整笔转账随之回滚。',
      drained: '总额没有变化。可以关闭规则试试。',
    },
  },
  'late-lock': {
    english: 'a11684d',
    title: 'prewrite 晚于回滚到达',
    shows:
      'primary 的 prewrite 延迟过久，读请求遇到另一把锁，检查 primary 后回滚了事务。回滚记录（R-TXN-ROLLBACK-RECORD）会拒绝迟到的 prewrite。关闭该规则后，prewrite 成功、客户端提交，转账却少了一半。',
    beats: {
      start:
        '账户 0 在 Region 1，账户 1 在 Region 2。客户端到 store 1 有 0.9 秒额外延迟，锁在 0.5 秒后过期。',
      locked: '转账锁住了账户 1，primary（账户 0）的 prewrite 还没到达 store 1。',
      blocked: '另一个客户端求总额时遇到已过期的锁，于是到 primary 查询事务状态。',
      'rolled-back': 'primary 上既没有锁也没有提交记录。转账被回滚，账户 0 虽未加过锁，也写入了回滚记录。',
      healed: '链路恢复正常，但之前的消息仍在途中。',
      refused: '账户 0 的 prewrite 到达，因已有回滚记录而被拒绝，客户端重试转账。',
      drained: '总额始终正确。可以关闭规则试试。',
    },
  },
  'txn-lock-holds-resolved-ts': {
    english: 'be638765',
    title: '残留锁卡住 resolved ts',
    shows:
      '客户端与 store 1 断连，并在持有锁时崩溃。相关 Region 的 resolved ts 停在最早的锁之前，直到其他事务发现锁已过期并将其回滚。',
    beats: {
      start: '8 个线程在 2 个 Region 的 8 个账户间转账。注意观察两个 Region 的 resolved ts。',
      dead: '客户端崩溃。store 无法判断事务是否还会提交，只能保留锁，resolved ts 停止推进。',
      back: '客户端重启，遇到自己留下的锁。这些锁要等 3 秒过期后才能清理。',
      resolved: '锁已过期，primary 连同整个事务被回滚，resolved ts 恢复推进。',
      drained: '总额不变，未完成的转账都不可见。',
    },
  },
  'stuck-lock': {
    english: '951727f2',
    title: 'capture 清理残留锁',
    shows:
      '客户端持锁时崩溃，此后无人再读这些 key，残留锁卡住了 resolved ts 和整个 changefeed。capture 会扫描停滞 Region 的锁，检查 primary，只回滚已过期的事务（R-RESOLVE-STUCK-LOCKS）。关闭该规则后，resolved ts 将永远停滞。',
    beats: {
      start:
        '一个客户端写 RawKV，另一个在 Region 2 的 8 个账户间转账。后者到 PD 的链路较慢，获取 commit ts 要多等 0.4 秒。',
      dead: '转账客户端崩溃并留下锁。没有其他请求访问这些账户，也就不会触发清锁。',
      looked:
        'Region 2 的 resolved ts 已停滞 2 秒（TiCDC 中为 4 秒），capture 开始扫描锁。锁尚未过期，暂不处理。',
      resolved: 'capture 再次扫描，发现 primary 已过期，于是回滚事务，resolved ts 恢复推进。',
      drained: 'RawKV 写入均已同步，也没有只完成一半的转账。',
    },
  },
  'async-commit': {
    english: 'dce4cc10',
    title: '异步提交：加锁完成即提交',
    shows:
      '使用异步提交时，所有锁写入后事务即告提交，commit ts 取各锁 min_commit_ts 的最大值。store 保证该值大于之前的读请求和 resolved ts，且锁在写入日志前就对读可见。store 1 的存储层将卡顿 1 秒，期间由 R-TXN-MAX-TS、R-TXN-MEMORY-LOCK 和 R-TXN-TRACK-LOCKS 保证读取和同步的正确性。',
    beats: {
      start: '在 2 个 Region 的 10 个账户间转账。commit ts 由锁计算得出，无需请求 PD。',
      stalled: 'store 1 的存储层卡住。新加的锁只在内存中，但读请求仍能看到，resolved ts 也会等待。',
      healed: '锁写入日志，事务提交，时间戳大于之前所有的读请求。',
      drained: '上下游的总额始终正确。',
    },
  },
  'locks-before-feed': {
    english: 'eb418268',
    title: '早于 changefeed 的锁',
    shows:
      '客户端的请求近 1 秒才到达 store 1，因此持锁时间长，commit ts 到达时也已过时。此时创建 changefeed，增量扫描先读取已有的锁（R-TXN-SCAN-LOCKS），再跟踪新锁（R-TXN-TRACK-LOCKS），从而保证 resolved ts 不越过锁，提交时也能拿到对应的值。',
    beats: {
      start:
        '账户 0（Region 1）与账户 1（Region 2）互相转账，还没有 changefeed。客户端到 store 1 有 0.9 秒额外延迟。',
      locked: '转账锁住账户 1。要等账户 0 的 prewrite 和提交都经过慢链路，这把锁才能提交。',
      scan: 'changefeed 在持锁期间启动。锁早于订阅，只能通过扫描发现，随后阻止 Region 2 的 resolved ts 推进。',
      committed: '提交请求到达 Region 2，时间戳已是近 1 秒前的。resolved ts 一直停在锁之前，值则来自扫描。',
      drained: '每笔转账都原子地同步到了下游。',
    },
  },
} satisfies StoryTranslations;
