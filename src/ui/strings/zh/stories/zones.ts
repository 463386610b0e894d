import type { SomeStories } from './words.ts';

const STORE_3 = 'store 3 收下可用区 2 的写入，再转发给 store 4。';

export const ZONES = {
  'fr-three-az-learners': {
    title: 'Follower replication：每个可用区一份',
    shows:
      '每个可用区有一个 voter 和一个 TiFlash learner。leader 本要把每次写入发给其他可用区的四个副本，而云厂商按字节收费。这里它给每个可用区只发一份，由那里的 voter（即 agent）转发：可用区之间的流量减半，learner 晚零点几毫秒收到。',
    beats: {
      start: 'store 1、2、3 投票。store 4、5、6 持有 TiFlash learner。',
      relayed:
        'leader 把每次写入只发给其他每个可用区一次。那里的 voter（即 agent）转发给旁边的 learner，每个副本各自答复 leader。',
      agent: 'learner 从不担任 agent。试试让它所在可用区的 voter 死去会怎样。',
    },
  },
  'fr-2-2-1': {
    title: '三个可用区中的五个 voter',
    shows:
      '可用区 1 和 2 各有两个 voter，可用区 3 有一个。leader 在可用区 1 时，一次写入跨可用区两次而不是三次。多数派是 leader、它的邻居和其他可用区最先答复的副本，所以提交不变慢。leader 在可用区 3 时，两份顶替四份。',
    beats: {
      start: '五个副本：2 + 2 + 1。store 1 领导。',
      relayed:
        '另一个可用区有两个副本时，其中一个收下每次写入并转发。独自在可用区中的副本照旧由 leader 供给。',
      moved: 'leader 移走了。从可用区 3 看（leader 在那里独自一个），另外两个可用区都有 agent。',
    },
  },
  'fr-agent-crash': {
    title: 'Agent 崩溃',
    shows:
      'store 3 把本可用区的写入转发给 store 4，然后崩溃。它手中要给 store 4 的丢失了，而 leader 以为还在途中。下一次写入在那里接不上，leader 由此得知缺口，在两个往返之内补上，并改为直接发给 store 4。已答复的写入一个也不丢。',
    beats: {
      start: STORE_3,
      crashed: 'store 3 消失，连同它要给 store 4 的。连接断开，leader 立即知道，从此自己供给 store 4。',
      back: 'store 3 回来了。追上之后，又由一份供给整个可用区。',
    },
  },
  'fr-agent-partition': {
    title: 'Agent 被切断',
    shows:
      'leader 与 store 3 之间的线路沉默了。没有人报告，所以 leader 仍把 store 4 的写入交给 store 3；store 4 完好，却什么也收不到。每次心跳都发现 store 4 落后并让它追上，直到 leader 认为 store 3 已失联。提案就是如此；用 config.replication.afterMiss=direct，第一次缺口之后 leader 就直接发给 store 4。',
    beats: {
      start: STORE_3,
      cut: 'store 1 与 3 之间不通。store 4 仍听得到 store 1，但它的写入本应来自 store 3：它一直落后到下一次心跳。',
      healed: '线路恢复，整个可用区又共用一份。',
    },
  },
  'fr-async-fetch': {
    title: 'Agent 从磁盘读取日志',
    shows:
      'store 5 离开了两秒，缺少几百次写入。leader 请同一可用区的 store 2 发送它们。但 store 2 已 apply，只在磁盘上保留，得先读出来。TiKV 会丢弃为不领导的副本读出的内容。用 config.replication.logReads=dropped 就什么也不来，下一次心跳时 leader 还是把全部内容跨可用区发送。',
    beats: {
      start: 'store 2 把本可用区的写入转发给持有 learner 的 store 5。',
      away: 'store 5 离开了，日志继续增长。',
      back: 'store 5 回来了。只要它有邻居，缺少的就来自那里而不是 leader：没有内容第二次跨可用区。',
    },
  },
  'fr-zone-change': {
    title: '副本换了可用区，然后只换了标签',
    shows:
      '一个副本从可用区 2 移到可用区 3，供给两个可用区的那一份各自找到新路。然后有人把 store 6 的标签设成 leader 所在的可用区。store 只是隔一段时间向 PD 询问标签。此后 leader 把每次写入直接发给 store 6：标签决定谁转发，账单只看机器在哪里。',
    beats: {
      start: '可用区 1 和 2 各有两个副本，可用区 3 有一个。store 6 是空的。',
      moved:
        'PD 移动了一个副本。另一个可用区现在有两个副本的，由其中一个转发写入；只有一个的，由 leader 供给。',
      labelled:
        'PD 得知 store 6 在可用区 1。一秒之内各 store 向 PD 询问标签。此后可用区 1 的 leader 把 store 6 当作邻居，自己跨可用区把每次写入发给它。',
    },
  },
  'fr-vs-leader': {
    title: 'Follower replication 让跨可用区账单减半',
    shows:
      '三个 voter 和三个 learner，负载平稳，对比有无 follower replication（config.replication.mode）：同样的写入，答复同样快，可用区之间的字节减半。代价是新鲜度：其他可用区的 learner 远了一跳本地网络。',
    beats: {
      start: '每个可用区有一个 voter 和一个 learner。云厂商对跨可用区的每个字节计费。',
      links: 'leader 把每次写入向其他每个可用区只发一次，由那里的 follower 转发。没有 agent 时要发两次。',
      end: '吞吐量和延迟不变，跨可用区流量约减半。',
    },
  },
  'fr-late-read': {
    title: '为已下台的 leader 转发',
    shows:
      'store 5 离开了一会儿。store 1 请它的邻居 store 2 发送它缺少的内容，而 store 2 要从磁盘读取，需要四秒。这期间 store 1 死去，store 3 当选。store 2 以 store 1 之名要转发的内容此时已作废（R-RELAY-TERM）。若照样发出，store 5 就会跟随一个无人选出的 leader，还可能替换掉新 leader 所依赖的条目。',
    beats: {
      start: 'store 2 把本可用区的写入转发给持有 learner 的 store 5。',
      back: 'store 5 回来了。leader 请它的邻居发送它缺少的内容，邻居开始读取。',
      dead: 'store 1 死了。store 2 仍在应它的请求读取，本要以 store 1 的名义发送。',
      read: '四秒过去，读取结束了。如果提出请求的 leader 这期间已被取代，就什么也不发。',
    },
  },
  'fr-trouble': {
    title: '随机故障下的 follower replication',
    shows:
      '三个可用区中有五个 voter 和一个 learner，每个可用区只发一份写入；日志很短，离开过的副本需要快照，由邻居发送。专为随机故障而设：用 --nemesis 扫描时，agent 会死去、被切断、贴上错误的标签，而结束之后所有副本必须持有相同的日志和相同的数据。',
    beats: {
      start: 'store 3、4、6 在可用区 2：其中一个收下每次写入并转发。弄坏点什么吧。',
      short: '日志保持得很短。离开几秒的副本将需要一份快照。',
      over: '负载结束了。一切修复之后，一个 Region 的所有副本会有相同的日志和相同的数据。',
    },
  },
  'fr-own-ack': {
    title: 'Agent 不得替别人确认',
    shows:
      'store 3 把写入转发给 store 4，但它们之间的线路被切断，其他 follower 也收不到。副本只能为自己确认（R-RELAY-OWN-ACK）。如果 store 3 也替 store 4 答复，leader 就会数出并不存在的多数派，告诉客户端已完成，而下一任 leader 对这次写入一无所知。',
    beats: {
      start: '五个副本。store 3 把写入转发给 store 4。',
      cut: '从现在起 store 1 写的内容只有 store 3 收到。',
      dark: 'store 1 和 3 断电。五个中有两个有新值，所以没有告诉任何人它是安全的。',
      asked: '其余三个是多数派。已答复的必须还在。',
    },
  },
} satisfies SomeStories;
