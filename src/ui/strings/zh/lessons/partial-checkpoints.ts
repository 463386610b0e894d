export const partialCheckpointsLessonsZh = {
  views: [
    'RisingWave 这样的流式数据库会随着数据流入更新查询结果。每张卡片是一个结果，称为视图：**rich** 选出余额高的账户。',
  ],
  epochs: [
    '数据流被切分成每秒一个的 **epoch**。只有已提交的（蓝色）才能被读到，所以读到的数据总是略旧一些。',
  ],
  barriers: [
    '所有视图一起提交一个 epoch，这称为一次 checkpoint。如果 join 了另外两个视图的 **alike** 变慢呢？',
    '让 join 变慢',
  ],
  queue: [
    '每个 epoch 以一个标记结束，称为 barrier。变慢的 join 的每个输入前都排着**三个 barrier**，checkpoint 只能等它们。',
  ],
  stale: ['**rich** 只依赖 accounts，也早已处理完这些 epoch（琥珀色），但读到的数据同样陈旧。'],
  partial: [
    '使用部分 checkpoint 时，每个视图各自提交。这里较慢的视图 **levels** 把账户按余额分组，total 再求出总额。',
  ],
  log: [
    '**accounts** 保持最新。代价是一份日志：每个 epoch 的变更都要保留到 levels 读完为止。',
    '查询 accounts',
  ],
  query: [
    '只查 accounts 时，读的是**它最新的 epoch**。余额总和是 1000，这个数应当始终不变。',
    'join 两个视图',
  ],
  join: ['join 必须读**两个视图都有的 epoch**。总和是对的，但数据比上一次查询还旧。'],
  tempting: [
    'accounts 有比这次查询所读的**新得多的 epoch**。为什么不各取每个视图最新的呢？',
    'join 各自最新的 epoch',
  ],
  mixed: ['这次 join 读了**两个不同的 epoch**，于是拿新的余额去匹配旧的余额。'],
  wrong: ['总和是 **108**，而正确值是 1000。查询读到了一个从未存在过的状态。'],
  both: [
    '同样的视图分别使用一个全局 checkpoint 和部分 checkpoint。在两个集群中，**levels 和 alike** 都在同一台机器上，即节点 2。',
    '终止节点 2',
  ],
  global: [
    '一起提交的视图也会一起重启。使用全局 checkpoint 时，**连 accounts 也停了**，尽管它所在的节点是正常的。',
  ],
  contained: ['使用部分 checkpoint 时，**accounts 继续运行**，rich 也一样。停下的只有依赖节点 2 的视图。'],
  shipped: [
    '部分 checkpoint 仍只是提案，RisingWave 发布的是每个数据库一个 checkpoint。如果 **join 视图 alike** 变慢，这个提案能带来什么？',
    '让 join 变慢',
  ],
  result: [
    '使用全局 checkpoint 时所有视图都变旧；使用部分 checkpoint 时只有 join 变旧，代价是 **accounts** 等输入要保留越来越多的日志。',
    '让 join 追上',
  ],
  'your-turn': [
    '轮到你了：让任意视图变慢，再恢复。即使采用部分 checkpoint，哪些视图仍会让 **rich** 变旧？',
    ...['accounts', 'levels', 'rich', 'alike'].flatMap((view) => [`放慢 ${view}`, `恢复 ${view}`]),
  ],
  'your-turn/slowed': ['**{view}** 现在处理每行需要 {row} s。请留意 rich 的数据延迟。'],
  'your-turn/input': [
    'accounts 会：即使采用部分 checkpoint，**rich** 的延迟也超过了 {age} s，因为视图不可能比它的输入更新。',
  ],
  'your-turn/itself': [
    '即使采用部分 checkpoint，**rich** 的延迟也超过了 {age} s：视图自身变慢时，部分 checkpoint 也无能为力。',
  ],
  'your-turn/spared': [
    '{view} 不会：**rich** 不读取它，数据依然很新。只有全局 checkpoint 要等它，那边 rich 的延迟超过了 {age} s。',
  ],
  'your-turn/fresh': ['没有慢视图，checkpoint 就不必等待：两种方式下 **rich** 的延迟都不到 {age} s。'],
};
