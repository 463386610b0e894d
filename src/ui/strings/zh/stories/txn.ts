import type { SomeStories } from './words.ts';

export const TXN = {
  'txn-bank': {
    title: 'Percolator 事务：一家银行',
    shows:
      '六个线程在分布于三个 Region 的十个账户间转账，每次一个事务，其间 Region 分裂、leader 移动。任何人在任何时刻把所有账户相加都得 1000；下游集群也是。',
    beats: {
      start: '十个账户各有 100，是一张表的记录。它们在三个 Region 中，所以多数转账涉及两个 Region。',
      lock: '转账在取得 commit 时间戳之前锁住两个账户。第一个是 primary：它是否提交决定两者。',
      conflict: '两次转账在一个账户相遇：WriteConflict。后加锁的回滚，取新时间戳，重读另一个留下的结果。',
      split: '一个 Region 分裂：锁随键走，capture 订阅两半。',
      drained: '所有转账都已搬运，每次在下游一次提交。两个集群的账户相同。',
    },
  },
  'txn-follow': {
    title: '一个事务，从 BEGIN 到 MySQL',
    shows:
      '一次使用 TiDB 默认设置的转账在两个 leader 的内存里锁住两行，用一轮 Raft 提交。第二个事务等它。第三个只涉及一个 Region，一阶段提交。',
    beats: {
      start: '账户是三个 Region 里的行。稍后，“pay”从账户 2 向账户 5 转 7。',
      locked: '每条 UPDATE 先锁住自己的行。锁只在 leader 的内存里，所以不花一轮 Raft。',
      waits: '“rent”也要账户 5，于是在 store 上等待。',
      committed: '两个 prewrite 都已到达多数派，转账即已提交。潮水在各处都越过它之后，MySQL 才会收到。',
      repeated: '“rent”用更新的时间戳重试了语句，所以它是在“pay”留下的余额上相加。',
      'on-its-way': 'capture 已有“pay”的两行。潮水越过它们的 commit ts 之后，它才写入 MySQL。',
      'one-phase': '“tip”只涉及一个 Region。一条日志就完成提交，没有锁压住潮水。',
      drained: 'MySQL 有了全部三次转账。',
    },
  },
  'txn-long-or-large': {
    title: '长事务与大事务',
    shows:
      '长事务或大事务会让 changefeed 延迟吗？长事务不会，因为悲观锁不压住 resolved ts。大事务从第一个 prewrite 到最后一个 commit 一直压住它，之后 sink 才能开始写入这些行；这一步在这里几乎不耗时，实际中可能要几分钟。这里 250 个批次逐个发送，可用区之间往返 7 ms。',
    beats: {
      start: '“long”将锁住一行并一直开着。“large”将改写 250 行。',
      long: '潮水越过“long”的锁：悲观锁只挡住写这一行的人。',
      locked: '“large”已锁住它所有的行。潮水同样越过它们。',
      held: '潮水越过长事务。大事务在 Region 2 挡住它，整个 changefeed 都在等。',
      asked: 'capture 查看这些锁。它们的事务还活着，所以只能等。换一个 capture 也要等。',
      committed: '“large”已提交。它的最后一个锁消失后，潮水上涨，changefeed 追上。',
      drained: '“long”开了 12 秒，没有造成延迟。“large”造成的延迟一直持续到它提交完毕、sink 写完它的行。',
    },
  },
  'txn-deadlock': {
    title: '两次转账死锁',
    shows:
      '两个事务各锁住一个账户，再去要对方的。死锁检测器在第一个 Region 的 leader 上，它让闭合等待环的请求失败。',
    beats: {
      start: '“east”将从账户 2 付给账户 5，“west”则相反。',
      locked: '各自锁住了付款的账户。',
      waits: '“east”在等账户 5。它自己也持有锁，所以 store 把这次等待报告给死锁检测器。',
      deadlock: '“west”去要账户 2，这会闭合等待环。它的请求立即失败。',
      freed: '“west”回滚，“east”得到账户 5。',
      drained: '“east”已提交。应用需要重新执行“west”。',
    },
  },
  'txn-locks-move': {
    title: '锁经得起分裂、转移与合并',
    shows:
      '一个事务的锁只存在于 leader 的内存里。分裂把它们交给新的 Region。转移 leader 或合并之前，leader 先把它们写入 Raft 日志。',
    beats: {
      start: '“holder”将锁住四行。心跳把它的第一个锁（primary）写入日志。其余的留在内存里。',
      split: 'Region 2 分裂。账户 5 的锁随键进入同一个 store 上的新 Region。',
      transfer: '别的 store 看不到这份内存。所以 leader 在交接之前先提议账户 9 的锁。',
      merge: 'Region 2 即将被合并掉，它先提议账户 7 的锁。',
      waiters: '三个事务来要这三行，都只能等待。',
      drained: '“holder”提交之后，它们才得到各自的行。',
    },
  },
  'txn-lock-lost': {
    title: '崩溃丢锁，但不丢钱',
    shows:
      '一个 store 带着内存里的两个悲观锁宕机。第一行没有人写，所以它的事务照样提交。第二行被别人写了，那个事务以 PessimisticLockNotFound 失败。',
    beats: {
      start: '“lucky”将锁住账户 4，“late”将锁住账户 6。两个锁都只在 store 2 的内存里。',
      lost: 'store 2 宕机，两个锁都没了。它们的事务并不知道。',
      overtaken: '新 leader 不知道有锁，于是“other”向账户 6 付了款。',
      amended: '“lucky”开始以来没有人写过账户 4，所以它没有锁也能提交。',
      failed: '“late”会覆盖那笔付款。它的 prewrite 以 PessimisticLockNotFound 失败。',
      drained: '一个事务失败了，没有更新丢失。',
    },
  },
  'txn-large-sink': {
    title: '大事务：分片写入，还是整体写入',
    shows:
      '一个 3 MB 的事务到达两个数据库。默认情况下 sink 把它分成 256 KiB 的片，所以第一个库的读者会看到它的一部分。TiCDC 拆分事务是为了并行写入，以降低延迟和内存占用；这里写入行不耗时，所以看不到这项收益。设置 transaction-atomicity=table 后，第二个库用一个事务收下它。',
    beats: {
      start: '两个 changefeed 复制同一张表。“large”将改写 200 行，每行 16 KiB。',
      committed: '“large”已提交。mysql-1 按 256 KiB 一片收到它，mysql-2 则作为一个事务收到。',
      drained: '两边的行现在相同。只有 mysql-1 的读者可能看到“large”的一部分。',
    },
  },
  'old-observation': {
    title: '早先订阅留下的过期事件',
    shows:
      'store 1 的 endpoint 的队列落后了。其间它的 capture 放弃订阅又重新订阅；apply 的内容仍以旧的 observe id 进入队列，排在两者之后。于是新的观察遇到旧观察的变更，其中最后的是一些锁，它们的提交落在两次观察之间，没有人观察到。这些变更被丢弃（R-OBSERVE-ID）：新快照更清楚。若当作新消息，它们就永远留在跟踪器里，把 Region 的 resolved ts 压在早已结束的事务之下。',
    beats: {
      start: '两个线程写 raw 键。稍后另外十六个在 240 个账户间转账：都在一个 Region。',
      behind: 'store 1 的 endpoint 停住。apply 的内容带着观察时的 observe id 在它的队列里等待。',
      paused: 'changefeed 暂停又恢复：一个订阅的结束与一个新的订阅在同一队列里等待。',
      together:
        '账户已开好，十六次转账同时开始。它们的锁会一起 apply；它们的 commit 不会比多数派的答复更早到来。',
      subscribed:
        '就在两者之间 endpoint 赶上。新的订阅向多数派要 read index；在它 apply 之前，没有人观察该 Region。',
      snapshot: '快照取得。旧观察的锁已被丢弃；仍在的锁由扫描找到。',
      drained: '每个事务都已到达。',
    },
  },
  'half-committed': {
    title: '两阶段提交：客户端中途宕机',
    shows:
      '客户端死时，primary 的 commit 还在路上。只有 primary 作决定（R-TXN-PRIMARY-FIRST）：在它之前没有别的键被提交，所以谁发现这些锁都可以全部回滚。关掉这条规则：store 在近处的账户 1 立即提交，账户 0 没有，留下半次转账。',
    beats: {
      start:
        '账户 0 在 Region 1，账户 1 在 Region 2。从客户端到 store 1（Region 1 的 leader 所在）的线路慢 0.6 s。',
      locked:
        '一次转账的两个账户现在都已锁住。客户端取得 commit ts，把 primary（账户 0）的 commit 送上慢路。账户 1 等待答复。',
      dead: '线路断了，commit 还在上面；现在客户端也死了。两个锁留着。',
      blocked: '别人来看账户，撞上这些锁。它们的三秒时间未过，于是他读锁之前的值：若要提交，必须晚于这次读。',
      'rolled-back': '时间已过，primary 没有提交：回滚它，整次转账随之回滚。',
      drained: '总和与先前一样。现在打破它。',
    },
  },
  'late-lock': {
    title: 'prewrite 在回滚之后才到达',
    shows:
      'primary 的锁在路上太久，以至有人发现另一个锁，询问 primary，什么也没找到，便回滚了该事务。回滚留下记录（R-TXN-ROLLBACK-RECORD）：迟到的锁被拒绝。关掉这条规则：锁立住，客户端提交，而转账的一半已被回滚。',
    beats: {
      start:
        '账户 0 在 Region 1，账户 1 在 Region 2。从客户端到 store 1（Region 1 的 leader 所在）的线路慢 0.9 s，而锁只活半秒。',
      locked: '一次转账锁住账户 1。账户 0 是它的 primary，其锁还在去 store 1 的路上。',
      blocked: '有人把账户相加，撞上这个锁。它的时间已过，于是他问它的 primary 这次转账怎样了。',
      'rolled-back': '那里没有锁，也没有 commit。转账被回滚，账户 0 虽从未被锁，也为此留下记录。',
      healed: '线路又快了。之前送出的还在路上。',
      refused: '账户 0 的锁现在到达。记录说它的事务已结束：拒绝，客户端重新开始。',
      drained: '总和在每一刻都对。现在打破它。',
    },
  },
  'txn-lock-holds-resolved-ts': {
    title: '宕机客户端的锁挡住 resolved ts',
    shows:
      '客户端先失去到 store 1 的连线，随后在事务持锁时死去。这些 Region 的 resolved ts 停在最旧的锁之下，它被指名为压住水面者，直到需要这些键的人发现锁的时间已过并回滚它。',
    beats: {
      start: '八个线程在两个 Region 的八个账户间转账。在潮汐上看两者的 resolved ts。',
      dead: '客户端死了。它的锁留着：store 不知道它会不会带着 commit ts 回来。从此这些 Region 的 resolved ts 停住。',
      back: '客户端回来，撞上前身的锁。锁的时间是三秒：在此之前谁也不得碰。',
      resolved: '一个锁的时间已过：回滚它的 primary，整个事务随之回滚。水又上涨。',
      drained: '没有丢钱，死去的客户端做到一半的转账在哪里都看不见。',
    },
  },
  'stuck-lock': {
    title: 'capture 清理被遗弃的锁',
    shows:
      '等待 commit ts 的客户端在持锁时死去，此后再没有人读那些键。锁压住其 Region 的 resolved ts，随之压住整个 changefeed，连写其他键的人也受影响。capture 的看门狗（R-RESOLVE-STUCK-LOCKS）查看停住的 Region 中的锁，逐一询问 primary，不碰活着的事务，回滚死去的事务。关掉这条规则：水面再也不涨。',
    beats: {
      start:
        '一个客户端写 raw 键，另一个在八个账户间转账。Region 2 有这些账户和一半的 raw 键。从第二个客户端到 PD 的线路慢 0.4 s：锁住之后要等那么久才有 commit ts。',
      dead: '第二个客户端死去，留下锁。没有别人使用这些账户：没有人会撞上这些锁。',
      looked:
        'Region 2 的 resolved ts 已停住两秒（TiCDC 为 4 s）。capture 列出那里的锁；它们的三秒时间未过，于是不去碰。',
      resolved: '它再看一次。现在可以回滚 primary，死去的事务的锁全部消失：水面上涨。',
      drained: '每个 raw 写都已到达，死去的客户端的转账没有一笔只做了一半。',
    },
  },
  'async-commit': {
    title: 'Async commit：所有锁就位即提交',
    shows:
      '事务异步提交：所有锁都立住时就已提交，commit ts 是各锁得知的最大 ts。每个 store 给出的高于那里读过或承诺过的一切，并在锁还在进日志的途中就给读者看。store 1 的存储层带着锁停住一秒：其间 R-TXN-MAX-TS、R-TXN-MEMORY-LOCK 与 R-TXN-TRACK-LOCKS 使读者与 changefeed 保持正确。',
    beats: {
      start: '钱在两个 Region 的十个账户间转移。没有人向 PD 要 commit ts：它由锁得出。',
      stalled: 'store 1 的存储层停住。现在到来的锁在内存中而不在日志里；读者仍会撞上它们，resolved ts 等待。',
      healed: '锁继续进入日志，其事务提交，高于读过的每个 ts。',
      drained: '总和在每一刻都对，这里与下游集群都是。',
    },
  },
  'locks-before-feed': {
    title: '比 changefeed 更旧的锁',
    shows:
      '客户端向 store 1 提的要求要近一秒才到，所以它的锁立得久，commit ts 到达时已旧。其间创建了 changefeed。增量扫描先读已有的锁（R-TXN-SCAN-LOCKS），之后的锁被跟踪（R-TXN-TRACK-LOCKS）：resolved ts 停在它们之下，提交到来时已知它们要写什么。',
    beats: {
      start:
        '钱在两个账户间转移，账户 0 在 Region 1，账户 1 在 Region 2，没有人捕获。从客户端到 store 1（Region 1 的 leader 所在）的线路慢 0.9 s。',
      locked:
        '一次转账锁住账户 1。提交之前，账户 0 的锁要走慢路，然后是它的 commit，其 ts 在出发前就已选定。',
      scan: '锁还立着时 changefeed 开始。锁在有人观察该 Region 之前加上：只有扫描能找到它。从此它压住 Region 2 的 resolved ts。',
      committed:
        'commit 到达 Region 2，ts 已旧近一秒。resolved ts 一直等在锁之下，所以承诺成立，值也由扫描得知。',
      drained: '每次转账都完整到达。',
    },
  },
} satisfies SomeStories;
