export const followerReplicationLessonsZh = {
  leader: ['TiKV 把数据的副本放在多台服务器上，称为 store。**leader** 接收每次写入，再发给其他所有 store。'],
  roles: [
    '按照 Raft 协议，只要 leader 和两个 follower 之一保存了写入，它就是安全的。**learner** 只保存副本。',
  ],
  zones: [
    '这些 store 分布在三个数据中心，即可用区。跨可用区的流量要计费，而**每次写入都要两次进入每个远端可用区**。',
    '在可用区内转发',
  ],
  agents: [
    'Follower 复制只发一次，由一个 follower，即 **agent**，免费转发。这是 TiKV 的一项提案，从未发布。',
  ],
  table: [
    'leader 用**一张表**记录每个 store 所在的可用区，并据此在其他每个可用区选出一个 agent。',
    '发送一次写入',
  ],
  broadcast: [
    '每次写入都是各 store 日志中的一条。**一条消息**带上这条日志，并注明 agent 所在可用区的其他 store 各需要哪些日志。',
    '转发',
  ],
  append: ['agent 把日志 32 写入自己的日志，再**转发**给 store 5。', '重启 store 5'],
  behind: ['store 5 错过了两秒的日志。leader 只需发送**它们的编号**，因为 agent 已经有这些日志。'],
  disk: ['这些旧日志已不在 agent 的内存中。它在后台**从磁盘读取**，新的写入无需等待。'],
  'caught-up': ['随后它通过可用区内**免费的链路**把这些日志全部发出。'],
  five: [
    '这个集群有五个 store，没有 learner，所以写入需要其中三个。store 4 依赖它的 agent，即 **store 3**。',
    '终止 agent',
  ],
  direct: [
    'leader 仍然掌握每个 store 的进度，所以它**直接发给 store 4**，直到该可用区重新有了 agent。',
    '重启 store 3',
  ],
  'relayed-again': ['store 3 已经追上，并**重新开始转发**。一份跨区流量就够整个可用区使用。'],
  'your-turn': [
    '轮到你了：任意终止、重启各个 store。**leader** 不在时，由谁转发？',
    ...[1, 2, 3, 4, 5].flatMap((store) => [`终止 store ${store}`, `重启 store ${store}`]),
  ],
  'your-turn/no-majority': [
    '5 个 store 中有 **{down} 个宕机**，写入无法到达多数派。agent 只负责转发，解决不了这个问题。',
  ],
  'your-turn/electing': ['没有 store 转发：agent 由 leader 选择，所以**运行中的 store** 要先选出 leader。'],
  'your-turn/direct': [
    '没有 store 转发：其他可用区都没有两个运行中的 store，所以 leader **store {leader}** 自己发送每一份日志。',
  ],
  'your-turn/agent': [
    'store {leader} 是 leader，由 **store {first}** 转发。其他可用区只要有两个运行中的 store，leader 就会从中选一个 agent。',
  ],
  'your-turn/agents': [
    'store {leader} 是 leader，它选了 **store {first} 和 {second}** 作为 agent：另外两个可用区各有两个运行中的 store。',
  ],
  logs: [
    '写入需要存入这五份日志中的三份。但 leader 连不上两个 follower，而 **store 3** 无法转发给 store 4。',
    '写入新值',
  ],
  'two-copies': [
    '我们关闭一条安全规则：agent 替 store 4 一并确认。于是客户端收到了成功，实际上却**只有两份**日志有这次写入。',
    '切断它们的电源',
  ],
  'new-leader': [
    '**仅有的副本**都已离线。其余三个 store 选出新的 leader，它的任期开始时并没有这次写入。',
    '读取 key a',
  ],
  lost: ['**一次已确认的写入丢失了。**遵守规则时，每个 store 各自确认：客户端不会过早收到成功，于是重试。'],
  saving: ['同样的负载运行两次，一次不用 agent，一次使用。跨区流量从四份减到两份，**流量费用**几乎减半。'],
  price: ['代价是**多一跳**：agent 后面的 store 会稍晚收到每次写入。'],
};
