export const screenTourLessonZh = {
  title: '看懂这个界面',
  shows: '首页的各个部分是什么，其中两个按钮又有什么作用。',
  stops: {
    zones: ['TiKV 是一个键值数据库。**每一行**是一个可用区 (AZ)，其中有一台 TiKV 服务器，称为 store。'],
    region: ['所有 key 按范围切分。每一列是一个范围，称为 **Region**。这里的每个 store 都有它的一个副本。'],
    raft: ['其中一个副本是 **leader**，负责处理写入。箭头是 Raft 消息：两个副本都保存后，写入即提交。'],
    hlc: ['**它所在的 store** 用混合逻辑时钟 (HLC) 为写入分配时间戳。↑ 表示时钟刚被一条消息向前推进。'],
    cached: ['HLC 是最初的设计。TiKV 正式发布的是 TSO 缓存：每个 store 成批缓存来自 **PD** 的时间戳。'],
    watermark: [
      '每个 Region 的 **resolved ts** 是一条水位线：其下方不会再出现新的写入。每个圆点是一次写入，越早越靠下。',
    ],
    captures: [
      '**capture** 把若干 key 范围同步到下游集群。checkpoint 以下的写入都已到达下游。',
      '分裂 Region 4',
    ],
    split: ['**图表**显示了代价：分裂期间发出的一次测试写入发生了重试。', '终止 capture B'],
    kill: ['写入和之前一样快，但 capture B 负责的范围停止了同步，所以**下游集群**落后了。'],
    yours: ['**capture A** 已经接管，没有写入丢失。capture B 也已重启。现在轮到你了。', '自己试试'],
  },
};
