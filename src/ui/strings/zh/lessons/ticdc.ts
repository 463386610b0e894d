export const ticdc = {
  regions: [
    'TiCDC 把数据库的变更持续同步到其他系统。但并没有一份统一的日志：每个 key 区间，即 **Region**，各有一份。',
    '分裂 Region 3',
  ],
  unsubscribed: ['capture 是 TiCDC 的进程，它订阅每个 Region。分裂会以一个错误**中断订阅**。'],
  scan: ['capture 重新订阅分裂出的两半。每个订阅先做**增量扫描**，补上错过的写入，所以不会丢数据。'],
  'resolved-ts': [
    '圆点是写入，越新越靠上。水面是一个时间戳，即 **resolved ts**：比它早的写入，Region 都已上报。',
  ],
  checkpoint: ['TiCDC 只转发最低水面以下的写入。**checkpoint** 以下的变更都已送达。', '让 Region 2 卡住'],
  stuck: [
    'Region 2 的写入无法完成，所以**它的 resolved ts** 停住了。其他 Region 继续推进，checkpoint 却只能等待。',
  ],
  transfer: ['为什么要等？一笔转账修改**两行**，分属不同的 Region。它们分别到达 capture。'],
  sorter: ['它们在 capture 的 **sorter** 中等待，按提交时间排好顺序。'],
  watermark: ['最低的 resolved ts 就是水位。水位以下不缺任何变更，所以转账可以**完整地以 SQL 发出**。'],
  'keeping-up': ['目前三个 Region 都跟得上。如果**其中一个**迟到呢？', '让 Region 2 变慢'],
  halves: ['Region 2 迟到了，水位只能等它。必须如此：有三笔转账还缺**另一半**。'],
  'no-gate': ['同一场景，但关闭了一条规则：sorter 不再理会**水位**。Region 2 马上又会迟到。', '忽略水位'],
  early: ['**这些行**没等水位到达就发出了，其中三行的另一半还没发出。'],
  'wrong-sum': ['转账不会改变 1000 的总额，下游的总额却是 **994**：这个状态从未存在过。'],
  sinks: [
    'TiCDC 已随 TiDB 数据库发布，可以写入**三类 sink**：消息写入队列，文件写入对象存储，SQL 写入数据库。',
  ],
  changefeeds: [
    '每个 sink 由一个称为 changefeed 的任务负责。等待的代价是**同步延迟**，即该任务的 checkpoint 落后了多久。',
    '终止 MySQL',
  ],
  isolated: ['数据库宕机，**它的同步延迟不断增长**。另外两个 changefeed 各有自己的 checkpoint，不受影响。'],
  owner: [
    '一个 capture 同步全部六张表。它也是 **owner**，有新的 capture 加入时，会分一些表出去。',
    '增加 capture',
  ],
  lease: [
    '每个 capture 不断续约租约，以表明自己存活。如果 **capture B** 宕机，它的表要等到租约过期。',
    '终止 capture B',
  ],
};
