import type { StoryTranslations } from './words.ts';

export const TARGET_STORIES_ZH = {
  'mq-consumer': {
    english: '25f55e7e',
    title: 'Kafka sink：宕机后消息重复',
    shows:
      'changefeed 按主键把转账分发到 Kafka topic 的 3 个分区，消费者据此还原账户。负责写入的 capture 被终止后，接管者从 checkpoint 恢复，部分消息会重复，即至少一次投递。消费者按 key 和 commit ts 去重。',
    beats: {
      start: '4 个线程在 10 个账户间转账，变更以 Canal-JSON 格式写入 Kafka。点击 kafka-1 可查看消息。',
      watermark: '每个分区都会收到 watermark，表示该时间戳之前的变更至少已发送一次。',
      killed: '负责写入的 capture 被终止，checkpoint 之后发出的消息已在 topic 中。',
      drained: '另一个 capture 从 checkpoint 恢复并重发这些变更，消费者跳过重复消息。',
    },
  },
  'target-says-no': {
    english: '949c8140',
    title: '下游数据库报错',
    shows:
      '死锁会自动重试，不影响同步。DDL 因权限不足被拒绝时，changefeed 先进入 warning，最终失败。授权后手动恢复即可，不会丢数据。',
    beats: {
      start: '两张表正在同步到 MySQL。',
      deadlock: 'MySQL 因死锁回滚了一个事务。sink 随机等待一段时间后重试，changefeed 状态保持正常。',
      denied:
        'MySQL 拒绝执行 ADD COLUMN。changefeed 进入 warning，owner 不断重试。流水表等待，账户表照常同步。',
      failed: 'checkpoint 停滞过久，changefeed 失败。这里的时限是 8 秒，生产环境为 30 分钟。',
      granted: '权限已授予，但失败的 changefeed 不会自动重试。',
      resumed: '手动从 checkpoint 恢复。如果从更晚的位置恢复，MySQL 就会缺少这一列。',
      drained: '新列和所有数据都已同步到 MySQL。',
    },
  },
  'mq-order-lost': {
    english: '2d8015e5',
    title: 'Kafka sink：分区之间不保序',
    shows:
      '按 commit ts 分发能让各分区负载均匀，但同一账户的变更会落入不同分区。Kafka 只保证分区内有序，消费者若边读边写，余额就会回退。按主键分发（partition=index-value）可避免此问题。',
    beats: {
      start: '变更按 commit ts 分发到 3 个分区，消费者据此还原账户。',
      appended: '消费者逐个读取分区，后读到的版本可能比刚写入的更旧。',
      drained: '数据没有丢失，但消费者多次回退到旧版本。品红色方块是同一账户的变更。',
    },
  },
  'three-streams': {
    english: '9b8b04a8',
    title: '三路数据流，一个顺序',
    shows:
      'capture 从 3 个 Region 的数据流中还原完整的事务。每一行都要在 sorter 中等到最小的 resolved ts 越过，因此一个 Region 延迟就会拖慢全部数据。TiCDC 只保证单表内的事务完整，且须像这里一样设置 transaction-atomicity=table。',
    beats: {
      start: '一笔转账修改两行。每个 Region 各自发送自己的行和 resolved ts。',
      leave: '水位线越过一笔转账时，相关的行都已到齐，一起转成 SQL 发往下游。',
      late: 'Region 2 出现延迟，有些转账只到了一半，只能在水位线上方等待。',
      healed: '链路恢复，水位线追上进度，转账按提交顺序离开 sorter。',
    },
  },
  'sql-sink': {
    english: '3dba41fa',
    title: 'MySQL sink：重放期间总额不对',
    shows:
      '每笔转账都以一个事务写入下游数据库，因此余额总和保持不变。capture 被终止后，接管者从 checkpoint 重放，用旧余额覆盖新余额，直到追上之前的进度，总额才恢复正确。',
    beats: {
      start: '4 个线程在 40 个账户间转账，每笔转账在下游都是一个事务。点击 mysql-1 可查看 SQL。',
      slow: '数据库的磁盘变慢。sink 使用 16 个连接，涉及同一账户的转账只能串行执行。',
      killed: '负责写入的 capture 被终止，此时下游的数据已超前于 checkpoint。',
      again: '租约过期，另一个 capture 从 checkpoint 重放，旧余额覆盖了新余额。注意观察总额。',
      drained: '重放追上进度，总额恢复正确。查询方无从得知数据曾经不一致。',
    },
  },
  'many-changefeeds': {
    english: 'd8dea025',
    title: '同时同步到 Kafka、S3 和 MySQL',
    shows:
      '3 个 changefeed 把同一份账户数据分别同步到消息队列、文件和数据库。数据库宕机 6 秒，只有对应的 changefeed 停滞，PD 会保留最慢的任务仍需要的旧版本。',
    beats: {
      start: '3 个 changefeed 订阅相同的 Region，各用独立的数据流。',
      away: '数据库宕机，只有对应的 changefeed 停滞，另外两个照常同步。',
      back: '数据库恢复。changefeed 经过退避重试，从 checkpoint 继续同步。',
      drained: '3 个下游的数据都已完整。',
    },
  },
  'slow-sink-backpressure': {
    english: '84f1afa5',
    title: 'Kafka 变慢引起的反压',
    shows:
      'Kafka 变慢后，数据依次占满 sink、sorter 和 store 的内存配额。最后 store 以 Congested 中断订阅，capture 稍后重新扫描。store 的配额是共享的，另一个 changefeed 也会受影响。',
    beats: {
      start: '2 个 changefeed 正在同步，其中一个写入 Kafka。',
      slow: 'broker 的磁盘变慢，每批写入需要 1.5 秒。',
      sink: '数据积压在 sink 中，配额用完后，后续数据留在 sorter。',
      store: 'sorter 也满了。capture 暂停接收该 changefeed 的数据，积压转移到 store。',
      congested: 'store 的配额耗尽，以 Congested 中断该 Region 的所有订阅，两个 changefeed 都要重新扫描。',
      healed: 'Kafka 恢复正常，开始消化积压。',
      drained: '数据没有丢失，各级缓冲也都没有超出配额。',
    },
  },
  'span-hot-key': {
    english: 'a10cdcd7',
    title: '拆分 span 打散热点',
    shows:
      '写入几乎都集中在 17 个 Region 中的 3 个。只有一个 span 时，负载全在一个 capture 上；按 Region 数拆分后，主要由两个 capture 承担；按写入量拆分后，三个节点才能均摊。单个 Region 过热时，可以手动指定拆分点。',
    beats: {
      start: '只有一个 span，负载全在一个 capture 上，另外两个空闲。',
      regions: '按 Region 数拆分，每个 capture 分到 3 个 span。但热点 Region 彼此相邻，其中两个仍在一起。',
      writes: '按写入量拆分，冷 Region 合用少数几个 span，热点 Region 各占一个。',
      'by-hand': '自动拆分不会切开 Region，手动拆分则可以指定任意 key。',
      drained: '每次拆分后 changefeed 都从 checkpoint 继续，数据没有缺失。',
    },
  },
  'alerts-fire': {
    english: '9d18b453',
    title: '哪些告警会触发，何时触发',
    shows:
      '这里用模拟的监控指标计算 TiCDC 自带的 Prometheus 告警规则。先是消息队列宕机，changefeed 进入 warning 状态，但 TiCDC 8.5 没有对应的告警。随后一个 store 停止 apply，所有 changefeed 显示 normal 却不再同步，只有另一个 store 的指标出现异常。',
    beats: {
      start: '转账负载，两个 changefeed 分别写入消息队列和文件。',
      down: '消息队列宕机。changefeed 反复重建 sink，并上报 warning。',
      told: '没有告警：ticdc_changefeed_meet_error 只判断状态 1，而 warning 是 6。要等 10 分钟才会触发 checkpoint 延迟告警。',
      stalled: '消息队列恢复，checkpoint 推进后状态回到 normal。接着 store 1 停止 apply Region 1。',
      silent:
        '两个 changefeed 都是 normal，延迟却不断增大。告警指向 store 2，根因却在 store 1：Region 1 上未决的事务卡住了 store 2 的 resolved ts。',
      healed: 'store 1 恢复 apply，Prometheus 下一次采集后告警解除。',
      drained: '消息队列和文件中的数据都已完整。',
    },
  },
  'storage-sink': {
    english: '31faae17',
    title: 'S3 sink：写入对象存储',
    shows:
      'changefeed 每 2 秒向对象存储写一个数据文件，另有表结构、记录最新文件名的索引和 checkpoint。capture 刚写完文件就被终止，接管者读取索引后从下一个编号继续，不会覆盖已有文件。',
    beats: {
      start: 'sink 把 2 秒内的变更攒成一个 CSV 文件。checkpoint 不会越过尚未写入文件的变更。',
      file: 'sink 依次写入表结构、索引和数据。点击 s3 可查看文件。',
      killed: 'capture 刚写完一个文件就被终止，checkpoint 还没来得及推进。',
      drained: '另一个 capture 读取索引，接着写下一个文件。部分变更出现在两个文件中，消费者需要去重。',
    },
  },
} satisfies StoryTranslations;
