export const basicsLessonsZh = {
  leader: [
    '三台服务器（称为 store）保存同一份日志，即写入的列表。其中一个是 **leader**，负责接收客户端的写入。',
  ],
  memory: ['leader 已把 a=1 写入日志，但它**还只在内存里**。此时断电就会丢失，所以客户端必须等待。'],
  saved: [
    'leader 已把它发给其他 store（称为 follower），它也已落盘。写入已经安全，即已提交，客户端得到了 **OK**。',
    '卡住一块磁盘再写入',
  ],
  stalled: [
    '一个 follower 的磁盘卡住了，所以 store 3 的 **a=2** 只在内存里。客户端不必等它。',
    '卡住它再写入',
  ],
  majority: ['leader 的 a=3 只在内存里，却照常返回成功。写入只需要**多数**：三块磁盘中的任意两块。'],
  'stall-disks': [
    '轮到你了：所有磁盘都已恢复。任意卡住磁盘，然后写入。你能让**客户端**等待吗？',
    '卡住磁盘 1',
    '恢复磁盘 1',
    '卡住磁盘 2',
    '恢复磁盘 2',
    '卡住磁盘 3',
    '恢复磁盘 3',
    '写入',
  ],
  'too-few': [
    '两块磁盘卡住了。follower 的**内存里有 a=4**，却不向 leader 确认。为什么要让客户端等待？',
    '断电',
  ],
  dark: [
    '断电后，**这两份都丢失了**。客户端没有得到任何承诺，会重试。如果 follower 提前确认了呢？',
    '提前确认',
  ],
  'disk-rule': ['规则：follower 只确认已落盘的写入。没有这条规则，客户端得到了 OK，**写入却丢失了**。'],
  heartbeats: [
    '如果 leader 宕机了呢？follower 必须能发现，所以 leader 只要还在运行，就不断向它们发送**心跳**。',
    '终止 store 1',
  ],
  timer: [
    '宕机不会有通知。但每个 follower 都有一个时长随机的**选举定时器**，现在不再有心跳来重置它。',
    '等待超时',
  ],
  request: ['store 3 最先超时，成为**候选者（candidate）**。它开始一个编号更大的任期，并请求投票。', '计票'],
  elected: [
    '它自己和 store 2 的两票构成**多数**，于是它成为 leader。每个 store 在一个任期只投一票，所以同一任期不会有两个 leader。',
    '重启 store 1',
  ],
  returned: [
    '**原来的 leader** 恢复了。它得知有更新的任期，便跟随 store 3，并补上错过的写入。这套协议就是 Raft。',
  ],
  'kill-stores': [
    '轮到你了：终止 **leader** 或其他 store，再重启它们。单独一个 store 能把自己选为 leader 吗？',
    '终止 store 1',
    '重启 store 1',
    '终止 store 2',
    '重启 store 2',
    '终止 store 3',
    '重启 store 3',
  ],
  behind: [
    '任何 store 都能当 leader 吗？第二次写入已提交，但通往 store 3 的网络很慢，那里**仍然缺失**。',
    '让它请求投票',
  ],
  refused: [
    'store 3 请求投票，**另外两个都拒绝了**。一切以 leader 的日志为准，而 store 3 的日志缺少第二次写入。',
    '仍然投票给它',
  ],
  'vote-rule': [
    '规则：不投票给日志比自己旧的候选者。没有这条规则，store 3 会当选，**已提交的写入随之丢失**。',
  ],
  one: [
    '一段 key 范围称为 Region，**这一个**包含了所有 key。它的 leader 把写入追加到其他数据中心（可用区）的副本。',
  ],
  hot: [
    '圆点是请求，**leader** 统计每秒的请求数。持续这么繁忙的 Region 称为热点，会被一分为二。',
    '分裂 Region',
  ],
  halves: [
    '每一半都是一个 Region，各自选举 leader。但数据没有搬迁，两个 leader 都在 **store 1** 上。',
    '迁移 leader',
  ],
  spread: ['集群的管理者 Placement Driver（PD）把**一个 leader** 迁到了 store 2。现在两个 store 分担负载。'],
  small: [
    '每个 Region 都要发送消息（图中的箭头）。如果两个 Region 都很小，PD 可以把 **Region 1** 并入相邻的那个。',
    '开始合并',
  ],
  frozen: [
    '首先，Region 1 **不再接收写入**。它的 leader 已通知 follower，所以三个副本停下时数据完全相同。',
    '完成合并',
  ],
  merged: ['几毫秒后，**Region 2** 在每个 store 上接管了这些 key。现在所有写入都由它的 leader 接收。'],
  reshape: [
    '轮到你了：分裂**这个 Region**，再合并，或者迁移 leader。你能让每个 store 上都有 leader 吗？',
    '分裂',
    '合并',
    '迁移 leader',
  ],
  'stall-disks/waits': [
    '做到了：{stalled} 块磁盘卡住，a={value} **达不到多数**，客户端只能等待。恢复一块磁盘，看看计数的变化。',
  ],
  'stall-disks/stalled': ['三块磁盘中有 {stalled} 块卡住了，但**客户端**没有进行中的写入。现在写入试试。'],
  'stall-disks/writing': ['a={value} 正在写入。请看**计数**：两块磁盘保存后，leader 就会返回成功。'],
  'stall-disks/answered': [
    '客户端已得到 a={value} 的 OK，因为**多数磁盘**已保存了它。只卡住一块磁盘，挡不住写入。',
  ],
  'kill-stores/dark': ['三个 store 都宕机了，但日志仍在**它们的磁盘**上。重启两个，就能选出 leader。'],
  'kill-stores/alone': ['不能：**store {store}** 只占三分之一，不是多数。它独自既不能当选，也不能提交写入。'],
  'kill-stores/electing': [
    '现在没有 leader，但 {running} 个 store 足以选出一个。它们在等**选举定时器**超时。',
  ],
  'kill-stores/led': [
    '**store {store} 是 leader**，任期为 {term}。三个 store 中有 {running} 个在运行，构成多数，所以可以提交写入。',
  ],
  'reshape/one': [
    '**一个 Region** 包含所有 key，所以全部写入都由它的 leader store {store} 处理。只有分裂才能有更多 leader。',
  ],
  'reshape/together': [
    '现在有 {regions} 个 Region，但 leader 都在 **store {store}** 上。分裂本身不会迁移 leader。',
  ],
  'reshape/idle': [
    '{regions} 个 Region 的 leader 分布在两个 store 上，**store {store}** 只是 follower。还需要把一个 leader 迁给它。',
  ],
  'reshape/few': [
    '{regions} 个 Region 各只有一个 leader，所以 **store {store}** 只是 follower。要有三个 leader，就需要第三个 Region：请再分裂一次。',
  ],
  'reshape/spread': [
    '做到了：**{regions} 个 Region** 的 leader 分布在所有 store 上，三个 store 都在接收写入。集群就是这样分摊负载的。',
  ],
  'basics-election': [
    '一次选举',
    'Region 的 leader 宕机。其他 store 选出新 leader，原 leader 恢复后成为 follower。',
  ],
  'basics-merge': ['一次合并', '一个 Region 停止接收写入，相邻的 Region 接管它的 key。'],
};
