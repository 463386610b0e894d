export const ticdcReplayLessonsZh = {
  tiles: [
    '这个 changefeed 把银行的数据库同步到 MySQL。**每个方块**是一个已到达的事务，包含一笔或多笔完整的转账。',
  ],
  balances: [
    '柱子是 MySQL 中各账户的余额。转账只是转移资金，所以把它们加起来会得到 **2,000**。',
    '让 MySQL 的磁盘变慢',
  ],
  queued: ['MySQL 的磁盘变慢了。待写入的行在 **capture A** 中排队，下游随之落后得更多。', '终止 capture A'],
  replayed: [
    'capture B 从 checkpoint 继续，重放了已经到达的转账。旧余额覆盖了较新的余额，所以**总额错了**。',
    '完成重放',
  ],
  healed: ['重放已经追上，总额恢复为 **2,000**。TiCDC 保证每条变更至少送达一次，但不保证恰好一次。'],
};
