import type { StoryTranslations } from './words.ts';

export const FIRST_STORIES_ZH = {
  'healthy-cluster': {
    english: '666cdb62',
    title: '健康的集群',
    shows:
      '6 个 Region 的副本分布在 3 个可用区，使用混合逻辑时钟 (HLC)，并通过 changefeed 同步到下游集群。没有脚本：可以分裂或合并 Region、迁移 leader 或终止 capture，观察各自的代价。',
    beats: {
      regions: '每个可用区都有各 Region 的一个副本，实心的是 leader。',
      clocks: '每个 store 都有一个混合逻辑时钟，收到带有更新时间戳的消息时会向前跳。',
      watermarks: '每个 Region 的 resolved ts 是一条水位线：不会再有时间戳更早的写入到达。',
    },
  },
  'a-store-dies': {
    english: '92256461',
    title: '一个 store 宕机',
    shows:
      '跨 3 个可用区部署的数据库有一个 store 宕机。观察哪些 Region 需要重新选举、哪些写入被阻塞，以及下游的同步延迟。',
    beats: {
      calm: '数据库跨 3 个可用区，每个 Region 在各区都有一个副本。实心的格子是 leader，负责处理写入。',
      crash: '一个 store 宕机。leader 在该节点上的 Region 要等选出新 leader 才能写入。',
      back: 'store 已恢复，各 leader 为其补齐缺失的日志。',
      'your-turn': '脚本到此结束。可以终止 store 或隔离可用区，看看集群能承受哪些故障。',
    },
  },
  'first-light': {
    english: '78174a6f',
    title: '入门：整个系统一览',
    shows:
      '6 个 Region 的副本分布在 3 个可用区，2 个 capture 把所有变更同步到下游集群。脚本会依次迁移 leader、分裂和合并 Region、终止 capture 和 store，每一步的影响都能在延迟图中看到。',
    beats: {
      welcome:
        '每个 Region 对应一段 key 范围，在每个可用区各有一个副本。图中移动的标记是系统实际收发的消息，已放慢播放。',
      'first-leader':
        '每个 Region 都是独立的 Raft group。副本发起选举，获得多数派选票后成为 leader，开始处理写入。',
      'first-ack':
        'leader 为每次写入分配时间戳并复制到其他可用区，3 个副本中有 2 个落盘后即向客户端返回成功。',
      captured:
        'Region 的 resolved ts 是一条水位线：不会再有更早的写入。checkpoint 之前的数据均已同步到下游，之后的数据在灾难中可能丢失。',
      transfer:
        'Region 2 的 leader 迁移到 store 3。新 leader 先清空时间戳缓存，因为其中的时间戳可能早于已确认的写入。',
      split:
        'Region 5 从数据中点分裂。store 拒绝带旧 epoch 的请求，客户端更新路由，capture 重新订阅两个 Region。',
      'capture-down':
        'capture A 被终止，集群要等 etcd 租约过期才能发现。写入不受影响，但相关 span 的 checkpoint 停止推进，同步延迟上升。',
      'capture-gone':
        '租约过期，capture B 成为 owner，从 checkpoint 接管这些 span。部分变更会重复发送，但不会丢失。',
      'capture-back': 'capture A 重启后使用新的 ID，因此旧进程延迟到达的消息都会被集群忽略。',
      merge:
        'Region 3 停止写入，准备并入右侧的 Region。在每个 store 上，目标副本等源副本追平日志后再接管其 key 范围。',
      merged: '合并完成。与 leader 迁移同理，合并后的 leader 要重新获取时间戳。',
      'store-down':
        'store 2 宕机，部分 Region 失去 leader。另外两个可用区仍构成多数派，会在 2 秒内选出新 leader。注意观察写入延迟。',
      'store-back': 'store 2 从磁盘数据重启，并向各 leader 追日志。接下来可以自己注入故障试试。',
    },
  },
  'resolved-ts': {
    english: 'a3b4f40f',
    title: 'resolved ts 的工作原理',
    shows:
      '为什么 Region 无法保证截至当前的数据都已完整？resolved ts 保证的是什么？为什么一个慢 Region 会拖住整个 changefeed？',
    beats: {
      start: '数据分布在 3 个 Region，水位图中各占一列。顶端是当前时刻，越往下时间越早。',
      stamped: '写入先获得时间戳，再复制和 apply。在此期间，时间戳已经是过去的时刻，数据却还不存在。',
      resolved:
        '因此 Region 发布的 resolved ts（即水位）必须小于所有未完成写入的时间戳。水位以下不会再有新写入。',
      feed: 'changefeed 把水位以下的变更发往下游，写入完成后推进 checkpoint。',
      held: 'store 2 停止 apply Region 2，其 resolved ts 随之停滞。Region 1 和 3 仍在推进，但 changefeed 的 resolved ts 取所有 Region 的最小值。',
      waiting:
        '其他 Region 的变更只能在 sorter 中等待，否则下游会出现上游从未有过的状态。同步延迟因 Region 2 而持续上升。',
      healed:
        'store 2 恢复 apply，积压的变更按序发出。resolved ts 表示数据已完整，checkpoint 表示已写入下游，之后的数据在灾难中可能丢失。',
    },
  },
  'ycsb-a': {
    english: 'a2addc2e',
    title: 'YCSB A：读写各半',
    shows:
      '16 个线程按 Zipfian 分布读取和更新 500 条 1 KB 的记录，capture 把所有更新同步到下游。页面会与不开启 CDC 的运行对比 p99 延迟和跨可用区流量。',
    beats: {
      load: '加载阶段，每条记录写入一次。',
      mix: '现在读取和更新各占一半。500 条记录中最热的一条承担了 4% 的请求，注意观察它所在的 Region。',
      finished: '最后一个请求已返回，capture 仍在发送剩余的变更。',
      drained: '上下游数据已经一致。开启同步对写入性能有多大影响？',
    },
  },
  'busy-feed': {
    english: '3ec72c64',
    title: '在负载下启动 changefeed',
    shows:
      'apply、CDC endpoint 和 sink 都很慢，changefeed 又在持续写入时启动。同步链路上的每条规则在这里都不可缺少，可以逐一关闭，看哪项检查失败。',
    beats: {
      start: '4 个客户端写入和删除 key。apply 很慢，每个 store 上总有未完成的写入。',
      snapshot: 'changefeed 启动。store 在同一日志位置获取扫描快照并开始推送变更，因此不会遗漏任何一条。',
      initialized: '增量扫描完成后，store 才能发送该 Region 的 resolved ts。',
      resolved:
        'resolved ts 必须小于最早的未完成写入，须经多数派确认 leader 身份，并排在此前 apply 的变更之后发送。',
      drained: '上下游一致。可以关闭一条规则再运行一次。',
    },
  },
} satisfies StoryTranslations;
