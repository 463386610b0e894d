export const followerReplication = {
  leader: ['TiKV 把数据的副本放在多台服务器上，称为 store。**leader** 接收每次写入，再发给其他所有 store。'],
  roles: ['follower 对每次写入投票。**learner** 不投票，只保存一份副本，比如用于分析。'],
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
    '每次写入都是各 store 日志中的一条。**一条消息**带上这条日志，并注明 agent 的每个邻居需要哪些日志。',
    '转发',
  ],
  append: ['agent 把日志 503 写入自己的日志，再从中生成**一条普通的 append 消息**。', '重启 store 5'],
  behind: ['store 5 宕机了两秒。leader 只需**指明它缺哪些日志**，这些日志不必再次跨可用区。'],
  disk: ['这些旧日志已不在 agent 的内存中。它在后台**从磁盘读取**，新的写入无需等待。'],
  'caught-up': ['随后它通过可用区内**免费的链路**把这些日志全部发出。'],
  five: ['这是另一个集群，五个 store 都参与投票。store 4 依赖它的 agent，即 **store 3**。', '终止 agent'],
  direct: [
    'leader 仍然掌握每个 store 的进度，所以它**直接发给 store 4**，直到该可用区重新有了 agent。',
    '重启 store 3',
  ],
  'relayed-again': ['store 3 已经追上，并**重新开始转发**。一份计费的副本就够整个可用区使用。'],
  logs: [
    '这五份日志中有三份保存了写入，它才算安全。现在链路出了故障，leader 只能连上它的 agent，即 **store 3**。',
    '写入新值',
  ],
  'two-copies': [
    '我们关闭一条规则：agent 替 store 4 一并确认。leader 数到三份副本并返回成功，实际上却**只有两份**。',
    '切断它们的电源',
  ],
  'new-leader': [
    'store 1 和 3 宕机，**仅有的副本**都在它们上面。其余三个选出了新 leader，而它从未见过这次写入。',
    '读取 key a',
  ],
  lost: ['**一次已确认的写入丢失了。**所以每个 store 必须自己直接向 leader 确认。'],
  price: [
    'agent 让**跨可用区流量**减少近一半。代价是多一跳，agent 后面的 store 会稍晚收到每次写入。',
    '同时运行两者',
  ],
};
