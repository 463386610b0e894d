import { grouped } from '../../../../model/words/amounts.ts';
import type { mechanisms as english } from '../../en/mechanisms.ts';
import type { Said } from '../../said.ts';

const rows = (count: number) => `${grouped(count)} 行`;

export const mechanisms: Said<typeof english> = {
  paths: {
    title: '工作原理',
    length: '3 分钟',
    of: (design) => `${design}：工作原理`,
    fromEnding: 'TiCDC 的工作原理',
    again: '重播',
    next: '下一步',
    nextStep: (name) => `下一步：${name}`,
    nextDesign: '下一个设计',
    steps: {
      'rawkv-cdc': {
        1: {
          name: '问题',
          line: 'CDC 按时间戳给写入排序，而每个 store 自己生成时间戳。如果新 leader 的时钟落后了怎么办？',
        },
        2: {
          name: 'Max ts',
          line: '每个副本都记住所在 Region 的最大时间戳。分裂时它会传下去，新 leader 从比它更大的值开始。',
        },
        3: {
          name: '破坏它',
          line: '合并不经选举就让一些 key 换了 leader。这个 leader 必须取两个 Region 中较大的 max ts。',
        },
        4: {
          name: '验证',
          line: '在 leader 不断迁移时先写 v，再写 v + 1：每个 key 最后都必须是 v + 1。这里和今天的 TiKV 一样，新 leader 向 PD 重新获取时间戳。',
        },
        5: {
          name: '结果',
          line: '原型的目标是对写入的影响低于 10 %。这里对比同一负载在开启和关闭 CDC 时的表现。',
        },
      },
      ticdc: {
        1: {
          name: '问题',
          line: '没有一份统一的日志可读。每个 Region 都有自己的日志，其中任何一个都可能迟到。',
        },
        2: {
          name: 'Sorter',
          line: '每个 Region 发送自己的数据流。capture 给行排序，只放行不超过最小 resolved ts 的部分。',
          tryIt: '试试迁移 leader。',
        },
        3: { name: '破坏它', line: '同一次运行，但关闭规则 R-SORT-GATE：行不等水位线就离开 sorter。' },
        4: { name: 'Sink', line: '解码后的行变成消息、文件或 SQL。每个 changefeed 都有自己的 checkpoint。' },
        5: {
          name: '结果',
          line: '通过 etcd 选出的 owner 把表分配给各个 capture。一个宕机后，另一个从 checkpoint 继续。',
        },
      },
      undo: {
        1: { name: '问题', line: '两个 capture 各写各的。上游丢失时，下游可能停在一个从未存在过的状态。' },
        2: {
          name: 'TSO 映射',
          line: '到达 syncpoint 时，之后的变更要等之前的全部写完。TSO 映射记下两个集群此时的时间戳。',
        },
        3: {
          name: 'Undo',
          line: 'Undo 读取下游集群自上一个 syncpoint 以来的变更，再逐一反向执行。',
          tryIt: '试试让上游丢失。',
        },
        4: {
          name: '破坏它',
          line: '如果新 owner 重写这对时间戳，之后的变更已经到达下游，Undo 就会回到错误的状态。',
        },
        5: {
          name: '结果',
          line: 'Undo 不需要日志，但会丢掉 syncpoint 之后的全部数据。TiCDC 最终实现的是 redo log。',
        },
      },
      'partial-checkpoints': {
        1: {
          name: '问题',
          line: 'barrier 通过所有视图后，epoch 才能提交。所以一个视图变慢，所有视图的数据都会变旧。',
        },
        2: {
          name: 'Epoch',
          line: '每个视图各自提交 epoch，并为较慢的下游保留日志。查询必须选定一个 epoch。',
          tryIt: '试试查询。',
        },
        3: { name: '破坏它', line: '这个 join 取每个视图最新的 epoch，于是读到了一个从未存在过的状态。' },
        4: { name: '故障', line: '一起提交的视图也一起重启。使用部分 checkpoint 时，只有出错的视图重启。' },
        5: {
          name: '结果',
          line: '两个集群里有同一个慢 join。全局 checkpoint 下，已完成的 epoch 要等它；部分 checkpoint 下，它们照常提交，并留在日志里。',
        },
      },
      'follower-replication': {
        1: { name: '问题', line: '跨可用区流量是要计费的，而 leader 默认会把同一条日志向每个可用区发两遍。' },
        2: {
          name: '代理',
          line: 'leader 告诉每个可用区里的一个代理，同区副本缺哪些日志。代理从自己的日志里发给它们。',
        },
        3: { name: '故障', line: 'leader 仍然跟踪每个副本的进度。代理宕机后，leader 改为自己发送。' },
        4: { name: '破坏它', line: '每个副本必须自己确认。否则 leader 会把一份并不存在的副本算进多数派。' },
        5: { name: '结果', line: '同一负载，分别使用和不使用代理。请对比跨可用区流量和副本延迟。' },
      },
    },
  },
  sorter: {
    name: 'Sorter',
    open: '查看它的 sorter',
    inside: (capture) => `位于 ${capture}`,
    nobody: '没有运行中的 capture 负责这个 span',
    described: (depth, watermark) => `sorter 中有 ${rows(depth)}，水位线在 ${watermark}。`,
    wait: () => '行在等待',
    rows,
    newer: (count) => `另有 ${grouped(count)} 个`,
    watermark: '水位线',
    complete: '以下已到齐',
    resolved: (ts) => `resolved ${ts}`,
    lowest: (ts) => `resolved ${ts}，最小`,
    scanning: '增量扫描中',
    states: { waiting: '', coming: '在途', early: '提前离开' },
    sentAsSql: '发出的 SQL',
    sent: '已发出',
    sum: '总额为',
    missing: (key) => `缺少 ${key}`,
    more: (count) => `+ ${rows(count)}`,
    held: (count, why) => `水位线下有 ${rows(count)}无法发出：${why}`,
  },
  histories: {
    described: (torn, missing) =>
      `syncpoint 之后两个集群的提交：下游有 ${torn} 个事务不完整，缺少 ${missing} 个。`,
    lost: '上游已丢失',
    upstream: '上游',
    txns: '事务，每格一行',
    downstream: '下游',
    sums: '每次提交后的总额',
    sizes: '每次提交的行数',
    map: 'TSO 映射',
    syncpoint: 'Syncpoint',
    none: '还没有 syncpoint',
    equal: '两边在此一致',
    due: '下一个',
    cross: (count) => `${rows(count)}越过了这条线`,
    counts: { whole: '完整', torn: '不完整', missing: '缺失', coming: '未到达' },
    now: '当前',
    undone: '已撤销',
    sum: '下游总额',
    shouldBe: (sum) => `应为 ${sum}`,
    isRight: '与上游一致',
    rows,
    ways: {
      reverse: ['Undo', '从最新的提交开始，', '依次写回旧值'],
      collapse: ['Undo', '一次写回', '每一行最早的旧值'],
      flashback: ['Flashback', '让 syncpoint 时的版本', '重新成为最新版本'],
      redo: ['Redo', '补上 redo log 中', '记录的提交'],
    },
    reads: '正在读取 syncpoint 之后的变更 …',
    waits: '恢复尚未开始。',
    card: (number) => `Undo ${number}`,
    states: { next: '待执行', running: '执行中', done: '✓ 完成' },
  },
  epochs: {
    name: 'Epoch',
    query: '查询',
    states: {
      committed: '已提交',
      logged: '已提交，留在日志中',
      ready: '已完成，未提交',
      waits: 'barrier 排队中',
      none: '',
    },
  },
  maxTs: {
    tag: (ts) => `max ts ${ts}`,
    none: '没有 max ts',
    plusOne: 'max ts + 1',
    jumped: (age) => `向前跳了 ${age}`,
    from: { log: '来自日志', snapshot: '来自快照', split: '分裂时继承', merge: '合并时取得' },
    holding: (holding, keys) => `${grouped(keys)} 个中 ${grouped(holding)} 个为 v + 1`,
  },
};
