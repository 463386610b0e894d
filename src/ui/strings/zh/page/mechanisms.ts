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
          line: 'CDC 按时间戳给写入排序，而时间戳由各 store 自行生成。如果新 leader 的时钟偏慢，会怎样？',
        },
        2: {
          name: 'Max ts',
          line: '每个副本都记录所在 Region 的最大时间戳。分裂出的 Region 会继承该值，新 leader 的时间戳必须比它大。',
        },
        3: {
          name: '反例',
          line: '合并时，部分 key 不经选举就换了 leader。该 leader 必须取两个 Region 中较大的 max ts。',
        },
        4: {
          name: '验证',
          line: '迁移 leader 的同时先写 v，再写 v + 1，每个 key 最终都必须是 v + 1。这里与现在的 TiKV 一样，新 leader 向 PD 重新获取时间戳。',
        },
        5: {
          name: '结果',
          line: '原型的目标是对写入的影响低于 10 %。这里对比同一负载在开启和关闭 CDC 时的表现。',
        },
      },
      ticdc: {
        1: {
          name: '问题',
          line: '集群没有全局日志可读。每个 Region 各有一份日志，任何一份都可能滞后。',
        },
        2: {
          name: 'Sorter',
          line: '各 Region 分别推送变更。capture 排序后，只输出不超过最小 resolved ts 的部分。',
          tryIt: '试试迁移 leader。',
        },
        3: { name: '反例', line: '同样的场景，关闭规则 R-SORT-GATE：sorter 不等水位推进就输出变更。' },
        4: {
          name: 'Sink',
          line: '行变更解码后，输出为消息、文件或 SQL。每个 changefeed 有独立的 checkpoint。',
        },
        5: {
          name: '结果',
          line: 'owner 经 etcd 选出，负责把表分配给各 capture。某个 capture 宕机后，其他 capture 从 checkpoint 继续同步。',
        },
      },
      undo: {
        1: { name: '问题', line: '两个 capture 独立写入下游。上游丢失时，下游可能处于上游从未有过的状态。' },
        2: {
          name: 'TSO 映射',
          line: '到达 syncpoint 时，先写完此前的变更，再放行后续变更。TSO 映射记录上下游此时的时间戳。',
        },
        3: {
          name: 'Undo',
          line: 'Undo 读取下游集群自上一个 syncpoint 以来的变更，再逐一反向执行。',
          tryIt: '试试摧毁上游。',
        },
        4: {
          name: '反例',
          line: '如果新 owner 重写这对时间戳，而后续变更已写入下游，Undo 就会回滚到错误的状态。',
        },
        5: {
          name: '结果',
          line: 'Undo 不需要日志，但会丢失 syncpoint 之后的全部数据。TiCDC 最终实现的是 redo log。',
        },
      },
      'partial-checkpoints': {
        1: {
          name: '问题',
          line: 'barrier 通过所有视图后，epoch 才能提交。因此只要一个视图变慢，所有视图都会延迟。',
        },
        2: {
          name: 'Epoch',
          line: '各视图独立提交 epoch，并为较慢的下游视图保留日志。查询必须选定一个 epoch。',
          tryIt: '试试查询。',
        },
        3: { name: '反例', line: '这个 join 取每个视图最新的 epoch，于是读到了一个从未存在过的状态。' },
        4: { name: '故障', line: '一起提交的视图也一起重启。使用部分 checkpoint 时，只有出错的视图重启。' },
        5: {
          name: '结果',
          line: '两个集群有同样的慢 join。全局 checkpoint 下，已完成的 epoch 只能等待；部分 checkpoint 下则照常提交，并保留在日志中。',
        },
      },
      'follower-replication': {
        1: { name: '问题', line: '跨可用区流量需要付费，而 leader 默认会把同一条日志向每个可用区发送两次。' },
        2: {
          name: 'Agent',
          line: '每个可用区有一个 agent。leader 告知同区副本缺少哪些日志，由 agent 从本地日志转发。',
        },
        3: { name: '故障', line: 'leader 仍然跟踪每个副本的进度。agent 宕机后，改由 leader 直接发送。' },
        4: { name: '反例', line: '每个副本必须自行确认，否则 leader 会把没有收到日志的副本计入多数派。' },
        5: { name: '结果', line: '在相同负载下，对比开启和关闭 agent 转发时的跨可用区流量和副本延迟。' },
      },
    },
  },
  sorter: {
    name: 'Sorter',
    open: '查看 sorter',
    inside: (capture) => `位于 ${capture}`,
    nobody: '没有运行中的 capture 负责这个 span',
    described: (depth, watermark) => `sorter 中有 ${rows(depth)}，水位在 ${watermark}。`,
    wait: () => '行在等待',
    rows,
    newer: (count) => `另有 ${grouped(count)} 个`,
    watermark: '水位',
    complete: '以下已到齐',
    resolved: (ts) => `resolved ${ts}`,
    lowest: (ts) => `resolved ${ts}，最小`,
    scanning: '增量扫描中',
    states: { waiting: '', coming: '在途', early: '提前输出' },
    sentAsSql: '发出的 SQL',
    sent: '已发出',
    sum: '总额为',
    missing: (key) => `缺少 ${key}`,
    more: (count) => `+ ${rows(count)}`,
    held: (count, why) => `水位下有 ${rows(count)}无法发出：${why}`,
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
    equal: '此处数据一致',
    due: '下一个',
    cross: (count) => `${rows(count)}越过分界线`,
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
