import type { StoryTranslations } from './words.ts';

export const STREAMING_STORIES_ZH = {
  'ckpt-whole-way': {
    english: '607f5f4f',
    title: '从写入到物化视图',
    shows:
      '客户端在 TiKV 中转账，changefeed 把变更写入 topic，物化视图消费，barrier 触发 checkpoint，最后由查询读到结果。消费位点与数据一起提交，因此每个 epoch 的总额都是 1000。',
    beats: {
      start: '客户端在 TiKV 的 10 个账户间转账，changefeed 把变更写入 topic。注意观察账户 0。',
      rows: 'watermark 每秒标记一次 topic 的完整进度，表 “accounts” 据此读入完整的转账并向下传递。',
      barrier: 'meta 节点每秒向所有视图发送 barrier。各视图上传变更后统一提交。',
      age: '卡片显示当前查询结果的数据延迟，每次提交后都会下降。',
      answer: '查询读取最近提交的 epoch。总额是 1000，不会读到半笔转账。',
      flush: 'FLUSH 立即触发 checkpoint 并等待完成，之后的查询能看到视图已消费的全部数据。',
    },
  },
  'ckpt-slow-view': {
    english: '64c7ebaf',
    title: '一个慢视图拖住所有视图',
    shows:
      '同一数据库的 5 个视图一起提交。join 视图 “alike” 变慢后，barrier 在此排队，其余 4 个虽然处理及时，也无法提交。每个延迟的视图都会显示在等谁。',
    beats: {
      start: '同一数据库的 5 个视图一起提交，卡片显示查询结果的数据延迟。',
      slow: 'join 视图 “alike” 变慢，数据和 barrier 开始积压。',
      all: '“rich” 不依赖 “alike”，数据延迟却同样大：最慢的视图完成之前，谁都无法提交。',
      quick: 'join 恢复正常，处理完积压后，5 个视图一起追上进度。',
    },
  },
  'ckpt-global-vs-partial': {
    english: '679a1f91',
    title: '全局与部分 checkpoint',
    shows:
      '两个流处理集群消费同一个 topic，视图也相同，一个统一提交，另一个按视图单独提交。同一个视图变慢时，部分 checkpoint 能让其他视图不受影响，代价是要保留日志。',
    beats: {
      start: '两个集群消费同一个 changefeed。第一个统一提交所有视图，第二个按视图单独提交。',
      slow: '两个集群中的 join 视图 “alike” 同时变慢。',
      apart: '全局 checkpoint 下所有视图都出现延迟，部分 checkpoint 下只有这个 join 受影响。',
      price: '代价是日志：上游的 “accounts” 和 “levels” 要保留变更，直到 join 读完。',
      quick: 'join 恢复正常并追上进度，日志随之清理。',
    },
  },
  'ckpt-view-fails': {
    english: '4dc8fa69',
    title: '视图故障',
    shows:
      '一起提交的视图也要一起重启。先是 “levels” 的 actor 出错，随后所在的计算节点宕机 3 秒。全局 checkpoint 下所有视图都回滚到上次提交，部分 checkpoint 下只回滚 “levels”。两者的查询都不中断。',
    beats: {
      start: '两个集群消费同一个 changefeed。一起提交的视图也要一起重启。',
      actor: '“levels” 的 actor 出错。第一个集群重启全部 3 个视图，第二个只重启 “levels”。',
      node: '计算节点宕机。第二个集群中 “accounts” 照常运行，“total” 等待。查询仍能读到上次提交的数据。',
      back: '节点恢复。meta 节点退避重试后，从已提交的 epoch 恢复各视图。',
    },
  },
  'ckpt-two-databases': {
    english: 'e5a7c8e9',
    title: '数据库之间的故障隔离',
    shows:
      '与 RisingWave 一样，每个数据库有独立的 checkpoint。“bank” 的一个计算节点宕机时，“audit” 不受影响。关闭隔离后，同样的故障会让两者都停止。',
    beats: {
      start: '数据库 “bank” 和 “audit” 消费同一个 changefeed，barrier 和 checkpoint 各自独立。',
      kill: '“levels” 所在的计算节点宕机。“bank” 整体重启，“audit” 照常运行。',
      back: '节点恢复。退避结束后，“bank” 从已提交的位点继续消费。',
      off: '关闭隔离后同一节点再次宕机。“audit” 虽然没有视图在该节点上，也停止了。',
      again: '节点恢复，两个数据库都追上进度。',
    },
  },
  'ckpt-backfill': {
    english: 'd12e1389',
    title: '新建视图的回填',
    shows:
      '在线创建的视图先从快照回填，再追日志，使用独立的 checkpoint，不影响其他视图。起初速度太慢，永远追不上，状态中会有提示；提速后即可并入所属数据库。RisingWave 3.0 与此不同，追日志慢的视图会反压上游。',
    beats: {
      start: '3 个视图正在消费 changefeed。',
      create: '创建一个较慢的 join，从 “accounts” 和 “levels” 的快照回填，并单独提交进度。',
      log: '接着从日志读取后续的提交，其他视图的延迟不变。',
      never: '处理 1 秒的变更需要 1 秒以上，照此速度永远追不上，SHOW JOBS 会给出提示。',
      joined: '新视图提速后追上进度，开始与其他视图一起提交。',
      drop: '“levels” 已无法删除，错误信息会指出依赖它的视图。',
    },
  },
  'ckpt-upload-fails': {
    english: '27cf7231',
    title: '上传失败与提交失败',
    shows:
      '所有上传和最后的提交都成功，checkpoint 才生效。上传失败会重启该计算节点上的数据库，提交失败则全部重启。消费位点随数据一起回滚，因此不丢不重。',
    beats: {
      start: '每次 barrier 到达，计算节点上传变更，再由 meta 节点一次性提交。',
      upload: '“levels” 上传失败，“accounts” 的上传也作废，数据库 “bank” 从上次提交处重启。',
      commit: '这次是提交失败。提交由所有数据库共用，因此 “audit” 也要重启。',
      answer: '消费位点随数据一起回滚，总额仍是 1000。',
    },
  },
  'ckpt-query-epoch': {
    english: 'fe34e9ff',
    title: '查询读哪个 epoch',
    shows:
      '使用部分 checkpoint 时，各视图的 epoch 不同，查询必须做出选择。对一快一慢两个视图执行同一个 join，不同策略下的结果或一致但陈旧，或最新但错误，或需要等待。每个结果都会注明所读的 epoch 及原因。',
    beats: {
      start: '各视图单独提交。“levels” 即将变慢，epoch 的差距会逐渐拉大。',
      fresh: '只查询 “accounts” 时，读取其最新的 epoch。',
      back: '与 “levels” 做 join 时，读取两者共有的最新 epoch。总额正确，但数据比上一次查询更旧。',
      latest: '“latest” 策略取各视图最新的 epoch。这个状态从未存在过，总额不是 1000。',
      global: '“global-min” 策略取所有视图中最旧的 epoch，即使只查询 “accounts” 也一样。',
      monotone: '单调读的会话不会回退，join 要等 “levels” 追上该会话已读过的 epoch。',
      pinned: '固定 epoch 的会话始终读同一版本，直到该版本被清理。',
    },
  },
  'ckpt-retention': {
    english: 'df5b80a0',
    title: '停机时间超过日志保留期',
    shows:
      '“audit” 的一个视图消费 “bank” 中视图的日志。“bank” 不等待其他数据库，日志只保留 3 秒。下游视图停机更久，只能保留旧数据并报告原因，需要重建。',
    beats: {
      start: '“audit.total” 跨库消费 “levels” 的日志，该日志最多保留 3 秒。',
      away: '“audit.total” 所在的计算节点宕机。“bank” 照常运行，“levels” 的日志不断增长。',
      lost: 'meta 节点清理了 “audit.total” 尚未读取的变更。',
      back: '节点恢复，但缺失的日志无法补回。视图保留旧数据，并报告原因。',
      again: '删除并重建视图，从新快照开始就不再需要旧日志。',
    },
  },
  'ckpt-barrier-rpc': {
    english: 'a6ad481e',
    title: 'barrier：两次 RPC 还是流式传输',
    shows:
      '两个流处理集群的视图相同。一个由 meta 与各计算节点保持流式连接；另一个像 2024 年之前的 RisingWave，每个 barrier 调用 InjectBarrier 和 BarrierComplete。后者需要两次往返，节点也无法主动上报故障。',
    beats: {
      start: '第一个集群用流式连接注入和收集 barrier，第二个用两次 RPC，目前延迟相同。',
      far: 'meta 与计算节点之间的单向延迟变为 200 ms。',
      trips: '流式连接只需一次往返，RPC 需要两次，第二个集群的每个 epoch 都更晚提交。',
      fails: '两个集群中 “total” 的 actor 同时出错。使用流式连接的节点立即上报。',
      asked: '使用 RPC 时，要等下一次 InjectBarrier 报错，meta 才能发现。',
    },
  },
  'nemesis-streaming': {
    english: 'd31cf4c4',
    title: '演练场：四种 checkpoint 粒度',
    shows:
      '4 个流处理集群各用一种 checkpoint 粒度，消费同一个 changefeed。用 sweep --nemesis 运行时，会随机创建、删除、减慢和查询视图，并让 actor、上传、提交、链路和进程出错。除非日志已被清理，所有视图最终都必须追上进度。',
    beats: {
      start: '4 种粒度下的视图相同，同一个框内的视图一起提交。',
      slow: '目前一切正常。减慢一个视图，看看哪些视图会受影响。',
      fail: '让一个 actor 出错，看看哪些视图会重启。',
    },
  },
} satisfies StoryTranslations;
