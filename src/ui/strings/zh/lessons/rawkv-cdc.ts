export const rawkvCdcLessonsZh = {
  stores: [
    'TiKV 把 key 存放在称为 **store** 的服务器上。它们的时钟给不带事务的 raw 写入打上时间戳，变更数据捕获（CDC）才能按顺序同步。',
    '断开 store 2',
  ],
  clocks: [
    '这是混合逻辑时钟（HLC）：毫秒数来自授时服务 PD，再加一个计数。链路断开后，**store 2 的时钟**停住了。',
    '写入 v1',
  ],
  'first-write': [
    'key a 的所有写入都由一个 store 处理，即 leader。现在是 store 1，它用自己的时钟给 **v1** 打了时间戳。',
    '迁移 leader',
  ],
  'new-leader': ['现在 store 2 是 leader。它的时钟比 v1 的时间戳**落后 3.0 s**。', '写入 v2'],
  'second-write': [
    '读请求返回时间戳最大的版本。但**较新的写入**，时间戳来自 store 2 停住的时钟。',
    '读取 key a',
  ],
  lost: ['**读到的是 v1**：较新的写入丢失了。所以这个设计有一条规则：新 leader 先把时钟向前拨。'],
  regions: [
    '要拨多远？key 被划分为若干区间，称为 Region，各有自己的 leader。key a 属于 **Region 1**。',
    '写入 v1',
  ],
  'max-ts': [
    'leader 把每次写入复制到所有 store 的日志中，所以 store 2 也知道该 Region 的最大时间戳，即 **max ts**。',
    '分裂 Region',
  ],
  'split-entry': [
    'Raft 协议让各 follower 的日志与 leader 保持一致。分裂是其中的**一条记录**，所以每个 store 都先见到 v1。',
  ],
  inherited: ['key a 现在属于新的 Region 3，它**继承了 Region 1 的 max ts**。', '迁移 leader'],
  jump: ['store 2 接任 leader，**它的时钟跳到** max ts 之后，无需询问 PD。', '写入 v2 并读取'],
  ordered: ['这一次 v2 的时间戳晚于 v1，所以**读到的是 v2**。'],
  'two-regions': [
    'Region 1 的 leader 是 store 1，它已写入 v1。相邻的 **Region 2**，leader 是时钟偏慢的 store 2。',
    '合并 Region',
  ],
  'merge-entry': ['合并始于 Region 1 日志中的**一条记录**。此后不再接受写入，它的 max ts 也就确定了。'],
  merged: [
    '它们合并成了**一个 Region**，leader 是 store 2。它本应继承 max ts，但我们关闭了这条规则。',
    '写入 v2',
  ],
  inverted: ['store 2 的时钟没有被向前拨，所以 **v2** 的时间戳又早于 v1。', '读取 key a'],
  'lost-again': [
    '关闭规则时，**读到的是 v1**。遵守规则时，合并后的 Region 保留两者中较大的 max ts。',
    '再次分裂',
  ],
  'your-turn': [
    '轮到你了：只有合并规则被关闭，而断开链路会让 **store 2 的时钟**停住。你能让某次写入的时间戳倒退吗？',
    '写入',
    '迁移 leader',
    '分裂',
    '合并',
    '断开 store 2',
    '恢复 store 2',
  ],
  'your-turn/back': [
    '成功了：**{last}** 的时间戳比 {top} 早 {gap}。合并丢掉了 max ts，所以 leader 的时钟没有向前跳。',
  ],
  'your-turn/behind': [
    '合并丢掉了 max ts。key a 的 leader 在 store 2 上，而**它的时钟**比 {top} 落后 {gap}。现在写入试试。',
  ],
  'your-turn/ordered': ['还没有：**{last}** 的时间戳晚于之前所有写入，因为 leader 的时钟走在它们前面。'],
  'your-turn/jumped': [
    '还没有：store 2 成为 leader，但**它的时钟跳过了** max ts。恢复链路之前，它收不到 PD 的调度指令。',
  ],
  'your-turn/ahead': [
    '还没有：**store 2 的时钟**停了，但并不落后于 {top}。先恢复链路，PD 才能把 leader 迁走。',
  ],
  'your-turn/running': [
    'key a 的 leader 在 store {store} 上。store 2 连上了 PD，**它的时钟**又走了。趁 leader 在 store 1 上时隔离它，再写入。',
  ],
  'your-turn/led': [
    '还没有：key a 属于 **Region {region}**，leader 在时钟正常的 store 1 上。合并能把它交给 store 2 吗？',
  ],
  test: [
    '正式发布的版本更简单：新 leader 直接向 PD 申请新的时间戳。测试先写入 v，再写入 v + 1，同时**不断迁移 leader**。',
  ],
  capture: [
    '每个方块是一个 key。名为 **capture** 的进程把它们从本集群（上游）同步到另一个集群（下游），目前还没追上。',
  ],
  passed: ['**96 个 key 全部**是 v + 1，说明没有哪个 key 的第二次写入拿到了更早的时间戳。'],
  shipped: ['**下游也完全一致**，因为 capture 按时间戳顺序发送了每个 key 的写入。'],
  tide: ['圆点是写入。水面是 **resolved ts**：不会再有更早的写入到来。同步紧随其后，目前已到达 checkpoint。'],
  cost: ['代价是跨可用区流量增加，以及**同步延迟**：下游落后约一秒。'],
  overhead: [
    '设计允许写入慢一成。但**这些点**（开启 CDC 时的写入）仍集中在下方那条线附近，即没有 CDC 时的中位数。',
    '运行负载',
  ],
};
