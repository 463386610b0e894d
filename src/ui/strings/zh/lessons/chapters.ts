export const chapters = {
  write: {
    leader: [
      '三台服务器（称为 store）保存同一份日志。其中一个是 **leader**，负责接收客户端的写入。第一次写入正在路上。',
    ],
    memory: ['leader 已把 a=1 写入日志，但它**还只在内存里**。此时断电就会丢失，所以客户端必须等待。'],
    saved: [
      'leader 已把它发给 follower，它也已落盘。客户端得到了**应答**：这次写入已提交。',
      '卡住一块磁盘再写入',
    ],
    stalled: ['一个 follower 的磁盘卡住了，所以 store 3 的 **a=2** 只在内存里。客户端不必等它。'],
  },
  leader: {
    regions: ['所有 key 被切成六个范围。每一列是一个范围，称为 **Region**，它在每个 store 上都有一个副本。'],
    raft: [
      '每个 Region 都有自己的 **leader**。按照 Raft 协议，它向 follower 发送写入和定期心跳，follower 则作出回复。',
    ],
    spread: ['leader 均匀分布，每个 store 上有两个。**store 3** 接收 Region 3 和 Region 6 的全部写入。'],
  },
  split: {
    one: ['这里**一个 Region** 包含了所有 key。它上方的圆点是客户端的请求。'],
    hot: ['**横条**显示它每秒的请求数。持续这么繁忙的 Region 称为热点，会被分裂成两个 key 范围。'],
  },
  clock: {
    hlc: [
      '**每个 store** 用自己的混合逻辑时钟（HLC）给写入打时间戳：授时服务 PD 的毫秒数，加上一个计数器。',
      '切断 store 2',
    ],
    stopped: ['store 2 连不上 PD，所以**它的时钟**停住了，其他时钟则继续前进。', '写入 v1'],
    version: ['leader 给 key a 的第一个版本 **v1** 打上了时间戳。读请求返回时间戳最大的版本。'],
  },
  resolved: {
    changefeed: [
      'changefeed 把三个 Region 的写入同步到**下游**的另一个集群。每个圆点是一次写入，越旧沉得越深。',
    ],
    surface: ['水面是 Region 的 **resolved ts**：在这个时间戳以下，不会再出现新的写入。'],
    checkpoint: ['负责同步的进程称为 capture。**checkpoint** 以下的写入都已到达下游。'],
  },
  capture: {
    spans: ['两个 capture 分担一个 changefeed 的工作，各自接收**自己的 span**（一段 key 范围）内变更的行。'],
    lag: [
      '它们把这些行发往下游。**延迟**表示每个 span 的 checkpoint 比当前时间落后多少。',
      '让 capture B 的链路变慢',
    ],
    late: ['capture B 仍在接收新的行，但它到下游的链路很慢。它的 span 已经**落后 2.0 s**。'],
  },
  sink: {
    transfers: [
      '这个 changefeed 把银行的数据库同步到 MySQL。**每个方块**是一个已到达的事务，包含一笔或多笔完整的转账。',
    ],
    sum: [
      '柱子是 MySQL 中各账户的余额。转账只是转移资金，所以把它们加起来会得到 **4,000**。',
      '让 MySQL 的磁盘变慢',
    ],
    waiting: ['MySQL 的磁盘变慢了。待写入的行在 **capture A** 中排队，下游随之落后得更多。'],
  },
  disaster: {
    bank: ['银行在主集群（上游）中有十个账户。转账只在它们之间转移资金，所以**总额**始终是 1000。'],
    copy: [
      '两个 capture 各把五个账户同步到**下游**。每隔一段时间，下游会与上游稍早的状态完全一致，这称为 syncpoint。',
      '切断 capture B',
    ],
    cut: ['**capture B** 到下游的链路断了。在上游，银行照常营业。'],
  },
  zones: {
    learners: [
      '一个 Region 有六个副本，分布在三个可用区：leader、两个 follower，以及三个称为 **learner** 的额外副本。',
    ],
    paid: [
      '云厂商对可用区之间的每个字节计费。如果每一份都由 leader 亲自发送，每次写入就要**跨可用区四次**。',
      '在可用区内转发',
    ],
    agents: ['使用 Follower 复制后，只有两份需要付费。在每个远端可用区，由 **agent** 免费转发写入。'],
  },
  views: {
    view: ['两个流式数据库持续更新同样的查询结果。每个结果是一个物化视图：**rich** 筛选出余额较高的账户。'],
    age: [
      '读到的是视图上一次提交（称为 checkpoint）时的数据。所以即使是最先收到变更的 **accounts**，也略有延迟。',
    ],
    join: ['视图可以建立在其他视图之上。视图 **alike** 是一个 join：它同时读取 accounts 和 levels。'],
  },
};
