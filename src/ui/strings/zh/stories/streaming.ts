import type { SomeStories } from './words.ts';

export const STREAMING = {
  'ckpt-whole-way': {
    title: '从一次写入到物化视图',
    shows:
      '客户端在 TiKV 中转账。changefeed 把每笔转账写入 topic，物化视图跟随 topic，barrier 切出 checkpoint，查询再读取它。topic 中的位置与行一起提交，所以每个 epoch 的总额都是 1000。',
    beats: {
      start: '客户端在 TiKV 的十个账户之间转账。changefeed 把每笔转账写入一个 topic。请跟随账户 0。',
      rows: '每秒一个 watermark 说明 topic 完整到哪里。随后 accounts 取走完整的转账，并向下传递。',
      barrier: 'meta 每秒让一个 barrier 穿过所有视图。各视图上传变更，一次提交把它们一起发布。',
      age: '每张卡片表示现在查询会读到多旧的数据。每次提交后它都会回落。',
      answer: '查询读取最近提交的 epoch。总额是 1000：没有哪笔转账只进来一半。',
      flush: 'FLUSH 立即切出一个 checkpoint 并等待它。下一个查询能看到视图已收到的一切。',
    },
  },
  'ckpt-slow-view': {
    title: '一个慢视图拖住全部',
    shows:
      '同一数据库的五个视图一起提交。join 视图 alike 变慢，barrier 在它面前排队。其余四个立刻通过每个 barrier，却仍无法发布。每个迟到的视图都指出是谁拖住了它。',
    beats: {
      start: '同一数据库的五个视图一起发布。每张卡片表示查询会读到多旧的数据。',
      slow: 'join 视图 alike 变慢了。行和 barrier 在它面前排队。',
      all: 'rich 并不读 alike，却同样陈旧：最慢的视图就绪之前，什么都不会发布。',
      quick: 'alike 恢复了速度。它处理完积压，五个视图一起追上。',
    },
  },
  'ckpt-global-vs-partial': {
    title: '全局与部分 checkpoint',
    shows:
      '两个流处理集群读同一个 topic，视图也相同。一个把所有视图一起提交，另一个各自提交。同一个视图在两边都变慢。部分 checkpoint 让其余视图保持新鲜，代价是日志。',
    beats: {
      start: '两个集群，同一个 changefeed。第一个把所有视图一起发布，第二个各自发布。',
      slow: '两个集群里的 alike 都变慢了。',
      apart: '全局 checkpoint 下，每个视图都变旧。部分 checkpoint 下，只有 alike 变旧。',
      price: '代价是日志：accounts 和 levels 要保留变更，直到 alike 读完。',
      quick: 'alike 恢复了速度。它追了上来，日志随之截断。',
    },
  },
  'ckpt-view-fails': {
    title: '一个视图失败',
    shows:
      '一起提交的就一起重启。先是 levels 的 actor 失败，随后它的计算节点宕机三秒。全局 checkpoint 下所有视图回到上次提交；部分 checkpoint 下只有 levels。两边的查询都照常进行。',
    beats: {
      start: '两个集群，同一个 changefeed。一起发布的，也一起重启。',
      actor: 'levels 的 actor 失败了。第一个集群重启全部三个视图，第二个只重启 levels。',
      node: '现在它的计算节点宕机。第二个集群里 accounts 照常运行，total 等待。查询仍能读到上次提交。',
      back: '节点回来了。退避结束后，meta 在已提交的 epoch 打开视图，它们从那里继续读。',
    },
  },
  'ckpt-two-databases': {
    title: '两个数据库之间的故障隔离',
    shows:
      '每个数据库有自己的 checkpoint，RisingWave 即是如此。承载 bank 视图的计算节点宕机，audit 照常运行。随后关闭隔离，同样的故障让两者都停下。',
    beats: {
      start: 'bank 和 audit 两个数据库读同一个 changefeed，各有自己的 barrier 和 checkpoint。',
      kill: 'levels 的计算节点宕机。整个 bank 重启；audit 照常运行。',
      back: '节点回来了。bank 从已提交的 changefeed 位置继续读。',
      off: '隔离已关闭，同一个节点再次宕机。这次 audit 也停了，尽管它在那里什么都没有。',
      again: '节点回来了，两个数据库都追了上来。',
    },
  },
  'ckpt-backfill': {
    title: '回填一个新视图',
    shows:
      '其他视图运行时创建一个新视图。它在自己的图里先读快照、再读日志，因此不拖累任何人。它慢得永远追不上，并如实相告。变快之后，它并入所在的数据库。RisingWave 3.0 与此不同：读日志太慢的视图会反压上游。',
    beats: {
      start: '三个视图跟随着 changefeed。',
      create: '创建一个很慢的 join。它读取 accounts 和 levels 的快照，并独自提交进度。',
      log: '接着它从日志读取此后提交的内容。其他视图和先前一样新鲜。',
      never: '一秒的变更它要花一秒以上。它永远追不上，SHOW JOBS 也这样说。',
      joined: '它被加速后追了上来，现在与其他视图一起发布。',
      drop: 'levels 不能再删除了：答复指出了依赖它的视图。',
    },
  },
  'ckpt-upload-fails': {
    title: '上传失败，然后提交失败',
    shows:
      '只有所有上传和提交都成功，checkpoint 才算数。上传失败会重启该计算节点上的数据库；提交失败则重启全部。changefeed 中的位置随行一起回退，所以不丢也不重。',
    beats: {
      start: '每到一个 barrier，计算节点就上传变更。然后 meta 用一次写入提交。',
      upload: 'levels 的一次上传失败。accounts 已上传的也不算数：bank 从上次提交重启。',
      commit: '现在一次提交失败。所有数据库共用提交，所以 audit 也重启。',
      answer: '总额仍是 1000。changefeed 中的位置和行一起回退了。',
    },
  },
  'ckpt-query-epoch': {
    title: '查询读的是哪个 epoch？',
    shows:
      '有了部分 checkpoint，每个视图有自己的 epoch，查询必须做出选择。对一新一旧两个视图的同一个 join，用几种策略来问：一致但陈旧，新鲜但错误，或者先等待。每个答案都说明读了哪个 epoch 以及原因。',
    beats: {
      start: '每个视图各自发布。levels 很快会变慢，它们的 epoch 渐渐拉开。',
      fresh: '只查 accounts 的查询读它最新的 epoch。',
      back: '与 levels 的 join 读两者都有的最新 epoch。总额是对的，但会话回到了过去。',
      latest: 'latest 策略连接各视图最新的 epoch。这样的时刻从未存在过，总额也不是 1000。',
      global: 'global-min 策略读所有视图中最旧的 epoch，即使只查 accounts。',
      monotone: '单调会话从不后退。它的 join 要等到 levels 拥有会话已见过的 epoch。',
      pinned: '固定的会话反复读同一个 epoch，只要存储还保留着它。',
    },
  },
  'ckpt-retention': {
    title: '日志没有了',
    shows:
      'audit 的一个视图读 bank 某视图的日志。bank 不等待别的数据库：日志只保留三秒。读者离开得更久。它保留旧的行，说明原因，并且必须重新创建。',
    beats: {
      start: 'audit.total 读另一个数据库中 levels 的日志。这份日志最多保留三秒。',
      away: '它的计算节点宕机。bank 照常运行，levels 的日志在增长。',
      lost: 'meta 截断了 audit.total 还没读的变更。',
      back: '节点回来了，但视图跨不过缺口。它保留旧的行，并说明原因。',
      again: '删除并重新创建它：新的快照不需要旧日志。',
    },
  },
  'ckpt-barrier-rpc': {
    title: 'barrier：两次调用还是一条流',
    shows:
      '两个流处理集群有相同的视图。一个集群里，meta 与每个计算节点保持一条长连接的流。另一个集群里，meta 为每个 barrier 发起 InjectBarrier 和 BarrierComplete 两次调用，RisingWave 在 2024 年之前就是这样做的。调用需要两次往返，而且节点在被问到之前无法报告故障。',
    beats: {
      start: '第一个集群通过流注入和收集 barrier，第二个用两次调用。两者一样新。',
      far: '现在 meta 与计算节点之间的消息单程要 200 ms。',
      trips: '一个 barrier 在流上需要一次往返，用调用则要两次。第二个集群每个 epoch 都发布得更晚。',
      fails: '两个集群中 total 的 actor 都失败了。在流上，它的节点立即报告。',
      asked: '用调用时，要等下一次 InjectBarrier 返回错误，meta 才知道。',
    },
  },
  'nemesis-streaming': {
    title: '四种 checkpoint 范围下的随机故障',
    shows:
      '同一个 changefeed 上每种范围各一个流处理集群，为随机的麻烦而设。用 --nemesis 扫种子：每个种子创建、删除、拖慢和查询视图，并让 actor、上传、提交、链路和进程失败。之后每个视图都必须追上，除非它的日志已被截断。',
    beats: {
      start: '同样的视图，四种范围。一起发布的视图被一条线圈起来。',
      slow: '还没有出错。拖慢一个视图，看看还有谁变旧。',
      fail: '让一个 actor 失败，看看还有谁重启。',
    },
  },
} satisfies SomeStories;
