import type { StoryTranslations } from './words.ts';

const ROLES_CAPTION = 'capture-a 是 owner，负责执行 DDL；capture-b 负责写入数据。';

export const SCHEMA_STORIES_ZH = {
  'ddl-every-kind': {
    english: '1200f934',
    title: '各类 DDL',
    shows:
      '持续增删改数据的同时，对列、索引和表执行 DDL。每条 DDL 都用 barrier 暂停相关的表，保证在 MySQL 中的执行顺序与上游一致。',
    beats: {
      start: '账户表在转账，流水表在增删数据。每张表对应一个 span。',
      column: '流水表新增一列，之后的数据要等 MySQL 执行完 DDL。账户表照常同步。',
      create: 'CREATE TABLE 会阻塞所有表，完成后 owner 把新表分配给一个 capture。',
      truncate: 'TRUNCATE 不逐行删除，而是更换 table ID，因此流水表有了新的 span。',
      drained: 'MySQL 的表结构和数据都与上游一致。点击 mysql-1 可查看 SQL。',
    },
  },
  'ddl-index-stops-checkpoint': {
    english: '63b3d40',
    title: '加索引卡住 checkpoint',
    shows:
      'MySQL 为流水表建索引需要 14 秒，期间该表和 checkpoint 都只能等待，账户表照常同步。如果下游是 TiDB，changefeed 只等 10 秒就会继续。',
    beats: {
      start: '两张表同步到 MySQL：账户表和 140 万行的流水表。',
      index: 'checkpoint 到达 ADD INDEX，MySQL 开始建索引，流水表的后续数据等待。',
      flows: '账户表仍在实时同步，但 checkpoint 停在这条 DDL 处，延迟不断增长。',
      second: '流水表的第二条 DDL 开始排队，barrier 仍停在第一条。',
      built: '索引建完，积压的数据继续同步到下一个 barrier。',
      drained: 'checkpoint 已追平，没有丢数据。但这 14 秒内若发生故障切换，就要从加索引处重新同步。',
    },
  },
  'ddl-behind-index': {
    english: '20b189d7',
    title: '排在加索引之后的 DDL',
    shows:
      'TiDB 建索引需要 26 秒，changefeed 等 10 秒后就继续同步，但同一张表的下一条 DDL 必须等索引建完。若立即发送，会在 TiDB 的队列中超时，且每次重试都会重复入队。',
    beats: {
      start: '两张表同步到 TiDB：账户表和 260 万行的流水表。',
      index: 'TiDB 开始为流水表建索引，checkpoint 暂停推进。',
      alone: '10 秒后 changefeed 继续同步。TiDB 已保存该 job，即使重启也会完成。',
      waits: 'TRUNCATE 会排在加索引之后，因此 owner 暂不发送，每 5 秒查询一次索引进度。',
      sent: '索引建完，owner 才发送 TRUNCATE。',
      drained: 'TRUNCATE 只执行了一次。changefeed 出现过延迟，但没有报错。',
    },
  },
  'ddl-by-name': {
    english: '3efa53c5',
    title: '表改名后匹配过滤规则',
    shows:
      'changefeed 按表名同步 bank 中除草稿表之外的所有表，TRUNCATE 不影响匹配。草稿表改名后符合规则，但 MySQL 中没有这张表，changefeed 因此失败。',
    beats: {
      start: '过滤规则是 bank.*, !bank.drafts，账户表和流水表会同步，草稿表不会。',
      truncate: 'TRUNCATE 更换了流水表的 table ID，但表名不变，同步继续。',
      renamed: '草稿表改名为 orders，符合过滤规则。MySQL 中没有原表，changefeed 失败。',
      cure: '在 MySQL 中建好草稿表，把旧表名加入过滤规则，再恢复 changefeed。',
      drained: 'MySQL 已执行 RENAME，订单数据完整。',
    },
  },
  'ddl-job-lock': {
    english: '88ee0dc',
    title: '没有 DDL 在执行，所有表却都卡住',
    shows:
      'TiDB 提交 DDL 时断连，在 DDL job 表中留下一把锁。该位置可能有 DDL 提交，任何表都不能越过，因此下游虽然空闲，同步却全部停滞。',
    beats: {
      start: '每个 capture 都会额外订阅 DDL job 表，数据不得越过该表的 resolved ts。',
      cut: '执行 DDL 的节点锁住了 job 记录，随后与 store 断连。',
      waits: '两张表的 resolved ts 都正常，却都在等待。owner 没有收到 DDL，但那把锁意味着可能会有。',
      resolved: '锁超过 TTL，被 capture 回滚，所有表恢复同步。',
      again: '链路恢复，该节点以更晚的 commit ts 完成 DDL。',
    },
  },
  'ddl-lost-alter': {
    english: '141a733a',
    title: '丢失的 ALTER',
    shows:
      'owner 把 checkpoint 推进到一条 DDL，还没发给 MySQL 就宕机了。新 owner 无法确定是否执行过，必须再次执行；若从 checkpoint 之后开始，这条 DDL 就永远丢了。',
    beats: {
      start: ROLES_CAPTION,
      sent: 'checkpoint 已到达 ADD COLUMN 并存入 etcd。owner 发出 DDL 时，与 MySQL 的链路断开。',
      dies: 'owner 宕机。checkpoint 只能说明 DDL 之前的数据已同步，无法说明 DDL 是否执行。',
      again: '新 owner 发现保存的 barrier 等于 checkpoint，于是重发这条 DDL。',
      drained: '新列及相关数据都已同步到 MySQL。',
    },
  },
  'ddl-paused-midway': {
    english: 'cc42f9d',
    title: 'TRUNCATE 途中暂停',
    shows:
      'owner 正在处理 TRUNCATE 时 changefeed 被暂停。恢复后必须按 etcd 中的状态重新初始化，若沿用旧的表清单，就永远不会同步 TRUNCATE 生成的新表。',
    beats: {
      start: ROLES_CAPTION,
      sent: 'TRUNCATE 更换了流水表的 table ID。owner 发出 DDL 时，与 MySQL 的链路断开。',
      paused: '暂停 changefeed，1 秒后恢复。',
      again: 'owner 重新拉取并执行 TRUNCATE，为新表分配 span。',
      drained: 'TRUNCATE 之后写入的数据都已同步到 MySQL。',
    },
  },
  'ddl-truncated-twice': {
    english: 'e44104c8',
    title: '重复执行 TRUNCATE',
    shows:
      'TRUNCATE 之后的数据已写入 MySQL，但 owner 退位时 checkpoint 还停在这条 DDL。新 owner 根据保存的 barrier 得知已经执行过，否则再执行一次会清掉新数据。',
    beats: {
      start: 'capture-a 是 owner，负责执行 DDL。capture-b 写入数据，其进度上报稍后会变慢。',
      truncated: 'MySQL 已执行 TRUNCATE。owner 先保存推进后的 barrier，再放行后续数据。',
      resigns: '新数据已写入 MySQL，checkpoint 仍停在 TRUNCATE。新 owner 读取 barrier，不再重复执行。',
      drained: '流水表只被清空一次，之后的数据完整。',
    },
  },
  'ddl-column-first': {
    english: '831efcb0',
    title: '新列比 DDL 先到',
    shows:
      'Canal-JSON 只把 DDL 写入分区 0，其他分区的消费者可能先遇到新列，必须能够处理。加列之前写入的行按默认值读取。',
    beats: {
      start: '数据按主键分发到 3 个分区。',
      column: 'ADD COLUMN 只写入分区 0，另外两个分区中会直接出现带新列的行。',
      backlog: '消费者恢复后逐个分区读取积压，先遇到新列，之后才读到对应的 DDL。',
      several: '5 条 DDL 同时执行，按 commit ts 逐条发送，顺序与 schema 版本号不同。',
      drained: '每条消息的列都与其 commit ts 时的表结构一致。',
    },
  },
} satisfies StoryTranslations;
