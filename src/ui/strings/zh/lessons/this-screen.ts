export const screenTourLessonZh = {
  title: '看懂这个界面',
  shows: '首页的各个部分是什么，其中两个按钮又有什么作用。',
  stops: {
    zones: ['TiKV 是一个键值数据库。**每一行**是它的一台服务器，称为 store，各自位于一个可用区。'],
    region: ['所有 key 按范围切分。每一列是一个范围，称为 **Region**。这里的每个 store 都保存它的一个副本。'],
    raft: ['其中一个副本是 **leader**，负责接收写入。箭头是 Raft 消息：两个副本都保存后，写入就安全了。'],
    hlc: [
      '**它所在的 store** 用授时服务 PD 的毫秒数加上自己的计数器，给每次写入打时间戳：这就是混合逻辑时钟，即 HLC。',
    ],
    cached: ['HLC 是原型使用的时钟。在 TiKV 正式发布的设计中，每个 store 改为成批缓存来自 **PD** 的时间戳。'],
    watermark: [
      '**resolved ts** 是一条水位线：它的下方不会再出现新的写入。每个圆点是一次写入，越旧沉得越深。',
    ],
    captures: [
      '**capture** 把自己负责的 key 的写入同步到下游的第二个集群。checkpoint 以下的写入都已到达。',
      '分裂 Region 4',
    ],
    split: ['**图表**显示了代价：分裂期间发出的一次测试写入不得不重试。', '终止 capture B'],
    kill: ['写入和之前一样快。但没有谁再同步 capture B 的 key，所以**第二个集群**落后了。'],
    yours: ['**capture A** 已经接管，没有写入丢失。capture B 也已重启。现在集群交给你了。', '自己试试'],
  },
};
