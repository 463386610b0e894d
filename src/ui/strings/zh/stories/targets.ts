import type { SomeStories } from './words.ts';

export const TARGETS = {
  'mq-consumer': {
    title: 'Kafka sink：崩溃后的重复消息',
    shows:
      '银行的每次转账都进入一个有三个分区的 topic，按主键分布；一个读者据此重建账户。随后负责写入的 capture 被杀死。下一个从 checkpoint 开始，于是 topic 中有些消息出现两次：changefeed 承诺的是至少一次。读者丢弃 watermark 已覆盖的内容。',
    beats: {
      start: '十个账户，四个线程转账。changefeed 把每个变更写成一条 Canal-JSON 消息；点击队列即可阅读。',
      watermark: '每个分区都有一个 watermark：它的时间戳之前的所有变更都已至少发送一次。读者可以依赖它。',
      killed: '负责写入的 capture 被杀死。它在上一个 checkpoint 之后发送的内容已经在 topic 里。',
      drained: '另一个 capture 从 checkpoint 开始，把这些变更又发了一次。读者拥有每个账户的最新版本。',
    },
  },
  'target-says-no': {
    title: '数据库说不',
    shows:
      '死锁会被重试，没有人察觉。缺少权限的 schema 变更先让 changefeed 进入 warning，然后让它失败。授权之后操作员恢复它，什么也没有丢。',
    beats: {
      start: '两张表流入 MySQL。',
      deadlock: 'MySQL 因死锁回滚了一个事务。sink 在 0.5 秒后重新发送，changefeed 保持正常。',
      denied: 'MySQL 拒绝了 ADD COLUMN。changefeed 发出警告，owner 一再重试。流水表在等待；账户表照常流动。',
      failed: 'checkpoint 停得太久，changefeed 失败了。这里只需 8 秒，生产环境中是 30 分钟。',
      granted: '权限已经授予。失败的 changefeed 不会自己重试。',
      resumed: '操作员从它的 checkpoint 恢复它。若从更晚的位置恢复，MySQL 就永远得不到这一列。',
      drained: 'MySQL 有了这一列和所有的行。',
    },
  },
  'mq-order-lost': {
    title: 'Kafka sink：分区之间没有顺序',
    shows:
      '同一家银行，但变更按 commit 时间戳分布到各分区。这样各分区填得均匀，而同一账户的两个变更会落在不同分区。每个分区内部有序；分区之间没有顺序。读到什么就应用什么的读者会退回到更旧的余额。按主键分布（partition=index-value）就不会发生。',
    beats: {
      start: '变更按 commit 时间戳分布到三个分区，一个读者重建账户。',
      appended: '读者逐个分区读取。在下一个分区里找到的，可能比刚应用的更旧。',
      drained: '什么都没有丢失，但读者还是退回过旧版本：洋红色方块是同一个账户的变更。',
    },
  },
  'three-streams': {
    title: '三条流，一个顺序',
    shows:
      'capture 从三个 Region 的数据流中还原出完整的事务。sorter 把每一行留到最小的 resolved ts 越过它为止，所以一个 Region 迟到，所有数据都要等。',
    beats: {
      start: '一笔转账修改两行。每个 Region 各自发送自己的行和 resolved ts。',
      leave: '水位线越过一笔转账时，它的所有行都已到齐，于是一起变成 SQL 发往下游。',
      late: 'Region 2 迟到了，有些转账只到了一半。它们在水位线上方等待。',
      healed: '链路恢复了。水位线追了上来，转账按提交顺序离开 sorter。',
    },
  },
  'sql-sink': {
    title: 'MySQL sink：重放期间总额出错',
    shows:
      '银行的每次转账都作为一个事务到达 SQL 数据库，所以那里的余额之和也总是对的。随后负责写入的 capture 被杀死。下一个从 checkpoint 开始，用旧余额覆盖新余额：在它越过前一个所写的内容之前，总和是错的。',
    beats: {
      start: '四十个账户，四个线程转账。每次转账完整地到达数据库；点击它即可阅读语句以及由此得到的行。',
      slow: '数据库的磁盘变慢。它经由十六个连接写入，有共同账户的转账互相等待。',
      killed: '负责写入的 capture 被杀死。数据库停在 checkpoint 尚未到达的时刻。',
      again: '它的租约已到期，另一个 capture 从 checkpoint 开始。它逐个账户地用旧余额覆盖新余额：请看总和。',
      drained: '重启之前的一切都已越过：总和是对的，并保持正确。读者无从得知数据曾经不一致。',
    },
  },
  'many-changefeeds': {
    title: '同一家银行写入 Kafka、S3 和 MySQL',
    shows:
      '三个 changefeed 搬运同一家银行：进入队列、文件与 SQL 数据库。数据库离开六秒。它的 changefeed 等待它，另外两个继续，PD 保留其中最慢者仍需要的旧版本。每个都有自己的 checkpoint 与卡片。',
    beats: {
      start: '三个 changefeed 订阅相同的 Region，各用自己的流。',
      away: '数据库离开了。只有它自己的 changefeed 停住；页面指出落后最多的那个。',
      back: '数据库回来了。changefeed 以越来越长的间隔反复尝试，并从它的 checkpoint 继续。',
      drained: '三个目标都拥有一切。',
    },
  },
  'slow-sink-backpressure': {
    title: '慢 Kafka 造成的背压',
    shows:
      '一个队列变慢。行先在 capture 的 sink 中等待，直到其配额用完，然后在 sorter 中，再然后在 store 的内存中，依次如此。每一部分都不超过自己的配额：最后 store 以 Congested 放弃 Region，capture 之后重新扫描它们。这个配额由所有人共用，所以第二个 changefeed 也落后了。',
    beats: {
      start: '两个 changefeed 跟随写入，其中一个写入队列。',
      slow: '队列的磁盘变慢：每一批要一秒半。',
      sink: '行在 sink 中等待。它的配额用完后，后面的留在 sorter 中。',
      store: 'sorter 也满了：capture 不再为这个 changefeed 接收任何东西，store 保留发不出去的内容。',
      congested:
        'store 的配额也用完了：Congested。它对所有订阅者放弃这个 Region，包括第二个 changefeed，他们将重新扫描它。',
      healed: '队列又快了，并接收积攒下来的内容。',
      drained: '什么都没有丢失，每一部分到了配额就不再接收新的行。',
    },
  },
  'span-hot-key': {
    title: '拆分 span 以分散热点范围',
    shows:
      '几乎所有写入都落在十七个 Region 中的三个。作为一个 span，整个键空间都在一个 capture 上。按 Region 数量划分，两个 capture 仍承担大部分工作；按写入的键划分，热点 Region 被分开，三个共同分担。若一个 Region 本身就过热，由人指定一个键。',
    beats: {
      start: '一个 span，所以一个 capture 做所有的事。另外两个等待。',
      regions: '按 Region 数量划分：每个 capture 三个 span。热点 Region 相邻，其中两个留在一起。',
      writes: '按写入的键划分：冷的 Region 共用几个 span，每个热的有自己的。',
      'by-hand': '没有 span 会自行小于一个 Region。人可以在任意键处划分。',
      drained: '每次 changefeed 都从它的 checkpoint 继续：什么都不缺。',
    },
  },
  'alerts-fire': {
    title: '哪些告警会触发，何时触发',
    shows:
      'TiCDC 自带 Prometheus 的告警规则；这里用 Prometheus 会读到的数值来求值。先是一个队列宕机：它的 changefeed 进入 warning 状态，而 TiCDC 8.5 没有任何规则报告它。然后一个 store 不再为某个 Region apply：每个 changefeed 都显示 normal，却什么也没有到达，只有另一个 store 的一项指标露出了端倪。',
    beats: {
      start: '一家银行，两个 changefeed：一个写入队列，一个写入文件。',
      down: '队列宕机。它的 changefeed 继续运行，一次次重建 sink，并报告 warning。',
      told: '没有告警触发：ticdc_changefeed_meet_error 只检查状态 1，而 warning 是 6。只有 checkpoint 延迟的规则会在十分钟后发现它。',
      stalled:
        '队列恢复了；checkpoint 推进之后，它的 changefeed 回到 normal。现在 store 1 不再为 Region 1 apply 任何东西。',
      silent:
        '两个 changefeed 都是 normal，却越落越远。告警指向 store 2，原因却在 store 1：Region 1 无法决定的事务拖住了 store 2 的 resolved ts。',
      healed: 'store 1 又开始 apply。Prometheus 读到的下一个值结束了告警。',
      drained: '一切都已到达，队列里和文件里。',
    },
  },
  'storage-sink': {
    title: 'S3 sink：对象存储中的文件',
    shows:
      'changefeed 把银行写入对象存储：每两秒一个文件，旁边是表的定义、记录最新文件名的索引，以及写到了哪里。负责写入的 capture 被杀死。下一个读取索引，从下一个编号继续，所以没有文件被覆盖。',
    beats: {
      start:
        '变更在 sink 中等待两秒，变成一个 CSV 文件。checkpoint 一起等待：它停在第一个还不在任何文件中的变更之前。',
      file: 'sink 先写 schema，再写索引，最后写数据。点击 s3 即可阅读。',
      killed: '负责写入的 capture 刚写完一个文件就被杀死，checkpoint 还没来得及前进。',
      drained:
        '另一个 capture 向索引询问最新的文件，并写入后续文件。有些变更在两个文件里：消费者必须跳过重复的变更。',
    },
  },
} satisfies SomeStories;
