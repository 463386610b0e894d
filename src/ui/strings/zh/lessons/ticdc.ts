export const ticdcLessonsZh = {
  regions: [
    'TiCDC 把数据库的变更持续同步到其他系统。每一列是一个 key 区间，即 **Region**。圆点是它的写入，越新越靠上。',
  ],
  'resolved-ts': [
    '每个 Region 各自上报写入。水面是一个时间戳，即它的 **resolved ts**：比它早的写入都已上报。',
  ],
  checkpoint: [
    'TiCDC 的进程称为 capture，它只转发水面以下的写入。**checkpoint** 以下的变更都已送达目的地，即下游。',
    '分裂 Region 3',
  ],
  unsubscribed: [
    'capture 订阅每个 Region。分裂会**中断订阅**，并返回错误 EpochNotMatch，意思是 Region 已经变了。',
  ],
  scan: [
    'capture 重新订阅分裂出的两半。其中一半还在等待**增量扫描**，它会补上这期间错过的写入，所以不会丢数据。',
    '让 Region 2 卡住',
  ],
  stuck: [
    'Region 2 所在的服务器 store 2 不再应用它的写入，所以**它的 resolved ts** 停住了。其他 Region 继续推进，checkpoint 却只能等待。',
  ],
  transfer: ['为什么要等？一笔转账修改**两行，id 为 0 和 8**。它们分属不同的 Region，分别到达 capture。'],
  sorter: ['capture 的 **sorter** 把它们按提交时间排好。它们要等最低的 resolved ts（称为水位）越过自己。'],
  watermark: [
    '水位已越过这笔转账，于是它被解码成**修改 id 0 和 8 的 SQL**，完整地发出。现在等待的是后来的两笔。',
    '让 Region 2 变慢',
  ],
  halves: ['store 2 上的 Region 2 出现延迟，卡住了水位。必须如此：有三笔转账还缺**另一半**。'],
  'no-gate': [
    '再来一次：**水位**之上有两笔转账。如果 sorter 不等水位，而 Region 2 又出现延迟，会怎样？',
    '忽略水位',
  ],
  early: ['**这些行**本该还在这里等待，却提前发出了，其中三行的另一半还没发出。'],
  'wrong-sum': ['转账不会改变 1000 的总额，下游的总额却是 **994**：这个状态从未存在过。'],
  sinks: [
    'sink 负责把变更写入下游。TiCDC 有**三类 sink**：消息写入 Kafka，文件写入 S3，SQL 事务写入 MySQL。',
  ],
  changefeeds: [
    '一个文件或事务包含多行。每个 sink 由一个称为 changefeed 的任务负责，**同步延迟**即该任务的 checkpoint 落后了多久。',
    '终止 MySQL',
  ],
  isolated: ['MySQL 宕机，**它的同步延迟不断增长**。另外两个 changefeed 各有自己的 checkpoint，不受影响。'],
  owner: [
    '有六张表要同步到下游。一个 capture 被选为 **owner**，由它决定谁同步哪张表。目前只有它自己。',
    '增加 capture B',
  ],
  move: [
    '表的迁移分两个阶段：capture B 先**做准备**，此时 capture A 仍在写入；然后才交接。下游几乎不用等待。',
    '增加 capture C',
  ],
  lease: ['现在三个 capture 分担这些表，下游的延迟没有增加。如果 **capture B** 宕机呢？', '终止 capture B'],
  orphans: [
    '每个存活的 capture 都在协调服务 etcd 中不断续约。capture B 宕机了，**它的表**要等到租约过期。',
    '等待租约过期',
  ],
  reassigned: [
    '**owner** 重新分配了这两张表，其中一张给了自己。它们从上一个 checkpoint 继续，所以有些行可能重复到达。',
    '终止 owner',
  ],
  elected: ['owner 也宕机了。它的租约过期后，**capture C** 在 etcd 中赢得选举，接管了所有的表。'],
  'your-turn': [
    '轮到你了：任意终止、重启各个 capture。即使三个都宕机过，**下游**还能追上吗？',
    ...['A', 'B', 'C'].flatMap((name) => [`终止 capture ${name}`, `重启 capture ${name}`]),
  ],
  'your-turn/all-down': [
    '没有 capture 在运行，**下游**越落越远。数据不会丢：TiKV 保留着变更，etcd 保留着 checkpoint。现在重启一个试试。',
  ],
  'your-turn/no-owner': ['还不行：**下游**在等新的 owner。宕机的 capture 租约过期后，才能选出新 owner。'],
  'your-turn/orphans': ['还不行：**有些表**仍属于宕机的 capture。它的租约过期后，owner 才会重新分配。'],
  'your-turn/resuming': ['owner **capture {owner}** 让等待中的表从 checkpoint 继续同步。'],
  'your-turn/following': [
    'owner capture {owner} 把表分给运行中的 capture，因此**下游**的延迟不到 {lag} s。如果全都宕机呢？',
  ],
  'your-turn/recovered': [
    '能：三个都宕机过，但**下游**的延迟又回到 {lag} s 以内。新 owner 从 etcd 中的 checkpoint 继续同步。',
  ],
};
